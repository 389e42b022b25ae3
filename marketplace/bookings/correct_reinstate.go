package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// bookAgain requests the same room for the same guests. Past nights count as slept, whatever the host answers.
func (x *correcting) bookAgain(r *core.Room, old *core.Booking) error {
	if next, ok := r.BookingByID(old.Corrected.ReinstatedAs); ok && NightsInUse(next, x.now).Nights() > 0 {
		return core.Errorf(core.Refused, "This booking has already been reinstated. Open the guest’s record to see the new booking.")
	}
	nights := cmp.Or(old.Stay(nil), old.Dates)
	nights = core.Range{From: cmp.Or(x.Dates.From, nights.From), To: cmp.Or(x.Dates.To, nights.To)}
	if old.Stay(nil).Nights() > 0 { // the guest came anyway, and those nights move to the new booking
		if err := x.batch.Decide(MarkLeft{Booking: old.ID, On: old.ArrivedOn}); err != nil {
			return err
		}
	}
	v := released{View: x.batch, booking: old.ID}
	if x.Agreed && rooms.IsWithdrawn(old) {
		v.unblocked = rooms.StillBlocked(r, []core.Range{old.Dates})
		x.batch.Take(unblockDrafts(x.batch, r, v.unblocked))
	}
	drafts, err := x.requestAgain(v, r, old, nights)
	if err != nil {
		return err
	}
	request := core.SubjectOf(v.Next(0))
	_, asks := drafts[0].Fact.(*core.BookingRequested)
	begun := asks && nights.From < x.now.Date()
	if begun { // the arrival adds the past nights to the request, so they need no stay of their own
		drafts = drafts[:len(drafts)-1]
	}
	drafts = append(drafts, core.Draft{Fact: &core.BookingReinstated{Room: r.ID, Booking: old.ID, As: request}})
	drafts, err = WithTerms(x.batch, drafts, old.ID)
	if err != nil {
		return err
	}
	x.batch.Take(drafts)
	switch {
	case asks && x.Agreed:
		return x.agreeAgain(v, request, nights)
	case begun:
		x.batch.Take([]core.Draft{movedIn(r.ID, request, nights.From)})
	}
	return nil
}

// unblockDrafts opens nights at once on the keeper, so that it can accept in the same command. Elsewhere it asks the keeper.
func unblockDrafts(v command.View, r *core.Room, nights []core.Range) []core.Draft {
	if rooms.KeptBy(r, v.Actor().Device) {
		return rooms.CalendarDrafts(v, r, nights, true)
	}
	return rooms.WithholdDrafts(v, r, nights, true)
}

func (x *correcting) requestAgain(v command.View, r *core.Room, old *core.Booking, nights core.Range) ([]core.Draft, error) {
	opened, err := v.Opened(old.NamesIn())
	if err != nil {
		return nil, err
	}
	// Older versions only see a rent that has been listed. If this one cannot be, the link alone carries it.
	week := old.Facts.Week
	prices, err := listRent(v, (&core.StayImported{Nights: old.Dates, Week: old.Week}), r)
	if err == nil {
		week = old.Week
		x.batch.Take(prices)
	} else if !command.IsRefusal(err) {
		return nil, err
	}
	waived := rooms.WaivableFindings | rooms.Untold
	if !old.AcceptedAt.IsZero() {
		waived |= rooms.TooLong | rooms.NotLive.If(r.State == core.RoomPaused || r.State == core.RoomLive)
	}
	drafts, err := RequestBooking{Room: r.ID, Arrivals: old.Guests(), Dates: nights, Note: opened[core.FieldNote]}.decide(v, waived)
	for _, d := range drafts {
		switch f := d.Fact.(type) {
		case *core.BookingRequested:
			f.Facts.Week = week
		case *core.StayNoted:
			if f.Booking.IsZero() {
				f.Facts.Week = week
			}
		}
	}
	return drafts, err
}

// agreeAgain accepts for the host. It confirms a booking that was confirmed before, unless the lead has something to check.
func (x *correcting) agreeAgain(v command.View, id core.ID, nights core.Range) error {
	r, b, err := BookingOf(v, id)
	if err != nil {
		return err
	}
	begun := nights.From < b.Dates.From
	if err := Placing(r, b, b.Dates).refuse(v, rooms.Barred.If(begun)); err != nil {
		return err
	}
	doubt := checkWarnings(v, (&core.StayImported{Nights: nights}), r, b)
	if doubt != nil && !command.IsRefusal(doubt) {
		return doubt
	}
	confirms, waits := begun || doubt == nil && !x.was.ConfirmedAt.IsZero(), !rooms.KeptBy(r, v.Actor().Device)
	if confirms && waits {
		x.batch.Take([]core.Draft{{Fact: &core.StayAgreed{Org: b.Facts.GuestOrg, Booking: id, Room: r.ID, From: nights.From}}})
	}
	accepted, err := AcceptBooking{Booking: id, Via: core.ViaPhone}.Decide(v)
	if err != nil {
		return err
	}
	x.batch.Take(accepted)
	if !confirms || waits {
		return nil
	}
	confirmed, err := ConfirmStay(v, id, nights.From)
	x.batch.Take(confirmed)
	return err
}

// released shows a booking's nights as free. A keeper that has not heard of its end releases them before it answers.
type released struct {
	command.View
	booking   core.ID
	unblocked []core.Range // the keeper has been asked to open these, and also does that first
}

func (v released) Unwrap() command.View { return v.View }

func (v released) Room(id core.ID) (*core.Room, error) { return v.without(v.View.Room(id)) }

func (v released) RoomOfBooking(id core.ID) (*core.Room, error) {
	return v.without(v.View.RoomOfBooking(id))
}

// LodgersIn need not leave out the new booking, because that is not stored yet.
func (v released) LodgersIn(home core.ID, dates core.Range, _ core.ID) (int, error) {
	return v.View.LodgersIn(home, dates, v.booking)
}

func (v released) without(r *core.Room, err error) (*core.Room, error) {
	if err != nil {
		return nil, err
	}
	free := *r
	free.Bookings = slices.DeleteFunc(slices.Clone(r.Bookings), func(b *core.Booking) bool { return b.ID == v.booking })
	free.Blocks = nil
	for _, nights := range core.SubtractRanges(rooms.BlockedNights(r), v.unblocked) {
		free.Blocks = append(free.Blocks, core.Block{Range: nights})
	}
	return &free, nil
}
