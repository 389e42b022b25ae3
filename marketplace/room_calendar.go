package marketplace

import (
	"cmp"
	"slices"
)

// horizon is how many days ahead FreeFrom searches.
const horizon = 730

// Busy returns every range of nights of the room that is blocked, held for a booking or asked for, in order.
func (r *Room) Busy(now Instant) []Busy {
	var busy []Busy
	for _, b := range r.Blocks {
		busy = append(busy, Busy{Range: b.Range})
	}
	for _, b := range r.Bookings {
		for _, nights := range b.Unheld() {
			busy = append(busy, Busy{Range: nights, Booking: b.ID, State: b.StateAt(now)})
		}
		switch state := b.StateAt(now); {
		case b.Held.Nights() > 0:
			busy = append(busy, Busy{Range: b.Held, Booking: b.ID, State: state})
		case state == StateRequested || state == StateConflict:
			busy = append(busy, Busy{Range: b.Dates, Booking: b.ID, State: state})
		}
	}
	slices.SortStableFunc(busy, func(a, b Busy) int {
		return cmp.Or(compareRanges(a.Range, b.Range), slices.Compare(a.Booking[:], b.Booking[:]))
	})
	return busy
}

// taken returns every range of nights that is blocked or held, joined.
func (r *Room) taken() []Range {
	var taken []Range
	for _, b := range r.Blocks {
		taken = append(taken, b.Range)
	}
	for _, b := range r.Bookings {
		taken = append(taken, b.Held)
	}
	return joinRanges(taken)
}

// FreeRanges returns the ranges of nights within dates that nothing blocks or holds, in order.
func (r *Room) FreeRanges(within Range) []Range {
	if within.Nights() <= 0 {
		return nil
	}
	return subtractRanges([]Range{within}, r.taken())
}

// FreeFrom returns the first date, from today, on which the room is free for that many nights and for its minimum stay.
// ok is false if there is none within two years.
func (r *Room) FreeFrom(today Date, nights int) (from Date, ok bool) {
	for _, free := range r.FreeRanges(Range{today, today + horizon}) {
		if free.Nights() >= max(1, nights, r.Facts.MinNights) {
			return free.From, true
		}
	}
	return 0, false
}

// BlockDates blocks nights of a room's calendar. On the device that keeps the calendar it takes effect at once;
// elsewhere it asks that device. Nights that are blocked already are left as they are.
type BlockDates struct {
	Room   ID
	Ranges []Range
}

// Decide implements [Command].
func (c BlockDates) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if CodeOf(err) == NotAllowed && answersForHostOf(v, c.Room) {
		return nil, Errorf(NotAllowed, "Only the host can block these dates. Ask them to do this on their computer. "+
			"Until then, add a note on the host’s page, which your trust’s leads will see before they request the room. "+
			"A coordinator can also suspend the listing.")
	}
	if err != nil {
		return nil, err
	}
	if err := checkRanges(c.Ranges); err != nil {
		return nil, err
	}
	ranges := subtractRanges(joinRanges(c.Ranges), r.blocked())
	for _, b := range r.Bookings {
		if b.Held.Nights() > 0 && overlapsAny(ranges, b.Held) {
			return nil, Errorf(NotFree, "A guest has a booking from %s. Choose other dates, or end that booking first.", b.Held).On("dates")
		}
	}
	return r.calendarDrafts(v, ranges, false), nil
}

// answersForHostOf reports whether the actor takes calls from a room's host, who has a computer of their own.
func answersForHostOf(v View, room ID) bool {
	r, err := v.Room(room)
	return err == nil && v.System().Reachable(r.Facts.Host) && r.mayAnswer(v.System(), v.Actor(), DateOf(v.Now()))
}

// OpenDates opens blocked nights. It frees the nights of a lost request, but never those of a booking.
type OpenDates struct {
	Room   ID
	Ranges []Range
}

// Decide implements [Command].
func (c OpenDates) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if err := checkRanges(c.Ranges); err != nil {
		return nil, err
	}
	asked := joinRanges(c.Ranges)
	ranges := subtractRanges(asked, subtractRanges(asked, r.blocked()))
	lost, late := r.lostIn(v, ranges)
	if late.Nights() > 0 {
		return nil, errLate(late)
	}
	drafts := r.calendarDrafts(v, ranges, true)
	if r.keptBy(v.Actor().Device) {
		drafts = append(r.releaseLost(lost, ranges), drafts...)
	}
	return drafts, nil
}

// undoDates undoes what BlockDates or OpenDates did to the calendar, as long as it was the last thing done to it.
type undoDates struct {
	room ID
	act  Ref
}

// Decide implements [Command].
func (c undoDates) Decide(v View) ([]Draft, error) {
	r, err := roomToChange(v, c.room)
	if err != nil {
		return nil, err
	}
	if last := r.LastAct; last.Ref == c.act || last.Asked == c.act {
		return r.calendarDrafts(v, last.Ranges, !last.Open), nil
	}
	for _, a := range r.Asks {
		if a.Ref == c.act {
			return r.calendarDrafts(v, a.Ranges, !a.Open), nil
		}
	}
	return nil, Errorf(Changed, "You cannot undo this because the calendar has changed since then. "+
		"Correct the dates in the calendar yourself.")
}

// calendarDrafts drafts the entry that blocks or opens nights, or asks the keeper to. It returns nil for no nights.
func (r *Room) calendarDrafts(v View, ranges []Range, open bool) []Draft {
	if len(ranges) == 0 {
		return nil
	}
	ranges = splitRanges(ranges)
	d := Draft{Subject: r.ID}
	switch {
	case !r.keptBy(v.Actor().Device):
		d.Fact = &RoomBlockAsked{Ranges: ranges, Open: open}
	case open:
		d.Fact = &KeeperOpened{Ranges: ranges}
	default:
		d.Fact = &KeeperBlocked{Ranges: ranges}
	}
	return []Draft{d}
}

// keptBy reports whether the device decides on the room's nights now.
func (r *Room) keptBy(device DeviceID) bool { return device == r.Keeper && r.Kept.Begun }

// blocked returns the nights blocked by the keeper.
func (r *Room) blocked() []Range {
	blocked := make([]Range, len(r.Blocks))
	for i, b := range r.Blocks {
		blocked[i] = b.Range
	}
	return blocked
}

func checkRanges(ranges []Range) error {
	if len(ranges) == 0 {
		return Errorf(Invalid, "Select the nights first.").On("dates")
	}
	if len(ranges) > maxRanges {
		return Errorf(Invalid, "You can only change 2,000 date ranges at a time, and you entered %s. "+
			"Split them into smaller groups.", thousands(len(ranges))).On("dates")
	}
	for _, r := range ranges {
		if err := checkDates(r); err != nil {
			return err
		}
	}
	return nil
}

// checkDates says what is wrong with a first and last date.
func checkDates(r Range) error {
	switch {
	case !r.From.Valid() || !r.To.Valid():
		return Errorf(Invalid, "Enter the first night and the leaving date.").On("dates")
	case r.To <= r.From:
		return Errorf(Invalid, "The leaving date (%s) must be after the first night (%s).", r.To.Long(), r.From.Long()).On("dates")
	case !r.Valid():
		return Errorf(Invalid, "You can choose up to 1,200 nights at a time. The dates you entered (%s) cover %s nights.", r, thousands(r.Nights())).On("dates")
	}
	return nil
}
