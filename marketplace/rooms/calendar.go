package rooms

import (
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// BlockDates blocks nights of a room's calendar. On the device that keeps the calendar it takes effect at once;
// elsewhere it asks that device. Nights that are blocked already are left as they are.
type BlockDates struct {
	Room   core.ID
	Ranges []core.Range
}

// Decide implements [command.Command].
func (c BlockDates) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToWithhold(v, c.Room)
	if err != nil {
		return nil, err
	}
	if err := checkRanges(c.Ranges); err != nil {
		return nil, err
	}
	ranges := core.SubtractRanges(core.JoinRanges(c.Ranges), BlockedNights(r))
	for _, b := range r.Bookings {
		if b.Held.Nights() > 0 && core.OverlapsAny(ranges, b.Held) {
			return nil, core.Errorf(core.NotFree, "A guest has a booking from %s. Choose other dates, or end that booking first.", b.Held).On("dates")
		}
	}
	return WithholdDrafts(v, r, ranges, false), nil
}

// OpenDates opens blocked nights. It frees the nights of a lost request, but never those of a booking.
type OpenDates struct {
	Room   core.ID
	Ranges []core.Range
}

// Decide implements [command.Command].
func (c OpenDates) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToWithhold(v, c.Room)
	if err != nil {
		return nil, err
	}
	if err := checkRanges(c.Ranges); err != nil {
		return nil, err
	}
	ranges := StillBlocked(r, c.Ranges)
	if IsForHost(v, r) {
		return openForHost(v, r, ranges)
	}
	lost, late := LostRequestsIn(v, r, ranges)
	if late.Nights() > 0 {
		return nil, RefuseLateRequest(late)
	}
	drafts := CalendarDrafts(v, r, ranges, true)
	if KeptBy(r, v.Actor().Device) {
		drafts = append(ReleaseLost(r, lost, ranges), drafts...)
	}
	return drafts, nil
}

// undoDates undoes what BlockDates or OpenDates did to the calendar, as long as it was the last thing done to it.
type undoDates struct {
	room core.ID
	act  core.Ref
}

// Decide implements [command.Command].
func (c undoDates) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToWithhold(v, c.room)
	if err != nil {
		return nil, err
	}
	if last := r.LastAct; last.Ref == c.act || last.Asked == c.act {
		return WithholdDrafts(v, r, last.Ranges, !last.Open), nil
	}
	for _, a := range r.Asks {
		if a.Ref == c.act {
			return WithholdDrafts(v, r, a.Ranges, !a.Open), nil
		}
	}
	return nil, core.Errorf(core.Changed, "You cannot undo this because the calendar has changed since then. "+
		"Correct the dates in the calendar yourself.")
}

// CalendarDrafts drafts the entry that blocks or opens nights, or asks the keeper to. It returns nil for no nights.
func CalendarDrafts(v command.View, r *core.Room, ranges []core.Range, open bool) []core.Draft {
	if len(ranges) == 0 {
		return nil
	}
	ranges = core.SplitRanges(ranges)
	d := core.Draft{Subject: r.ID}
	switch {
	case !KeptBy(r, v.Actor().Device):
		d.Fact = &core.RoomBlockAsked{Ranges: ranges, Open: open}
	case open:
		d.Fact = &core.KeeperOpened{Ranges: ranges}
	default:
		d.Fact = &core.KeeperBlocked{Ranges: ranges}
	}
	return []core.Draft{d}
}

// KeptBy reports whether the device decides on the room's nights now.
func KeptBy(r *core.Room, device core.DeviceID) bool { return device == r.Keeper && r.Kept.Begun }

// StillBlocked returns those of some nights that are blocked.
func StillBlocked(r *core.Room, nights []core.Range) []core.Range {
	joined := core.JoinRanges(nights)
	return core.SubtractRanges(joined, core.SubtractRanges(joined, BlockedNights(r)))
}

// BlockedNights returns the nights blocked by the keeper.
func BlockedNights(r *core.Room) []core.Range {
	blocked := make([]core.Range, len(r.Blocks))
	for i, b := range r.Blocks {
		blocked[i] = b.Range
	}
	return blocked
}

func checkRanges(ranges []core.Range) error {
	if len(ranges) == 0 {
		return core.Errorf(core.Invalid, "Select the nights first.").On("dates")
	}
	if len(ranges) > core.MaxRanges {
		return core.Errorf(core.Invalid, "You can only change 2,000 date ranges at a time, and you entered %s. "+
			"Split them into smaller groups.", plural.Number(len(ranges))).On("dates")
	}
	for _, r := range ranges {
		if err := CheckDates(r); err != nil {
			return err
		}
	}
	return nil
}

// CheckDates says what is wrong with a first and last date.
func CheckDates(r core.Range) error {
	switch {
	case !r.From.Valid() || !r.To.Valid():
		return core.Errorf(core.Invalid, "Enter the first night and the leaving date.").On("dates")
	case r.To <= r.From:
		return core.Errorf(core.Invalid, "The leaving date (%s) must be after the first night (%s).", r.To.Long(), r.From.Long()).On("dates")
	case !r.Valid():
		return core.Errorf(core.Invalid, "You can choose up to 1,200 nights at a time. The dates you entered (%s) cover %s nights.", r, plural.Number(r.Nights())).On("dates")
	}
	return nil
}

// Undo implements [command.Undoable].
func (c BlockDates) Undo(r command.Receipt) (command.Command, bool) {
	return undoDates{c.Room, r.Refs[0]}, true
}

// Undo implements [command.Undoable].
func (c OpenDates) Undo(r command.Receipt) (command.Command, bool) {
	return undoDates{c.Room, r.Refs[len(r.Refs)-1]}, true
}
