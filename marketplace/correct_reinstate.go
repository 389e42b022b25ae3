package marketplace

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/fit"
)

// A booking that was called off is reinstated as a new one, because an older keeper releases a cancelled booking's nights.

// IsCalledOff reports whether the booking was cancelled, withdrawn or declined.
func (b *Booking) IsCalledOff() bool {
	return b.State.In(StateCancelled, StateWithdrawn, StateDeclined)
}

// ReinstatedUntil returns until when another booking has taken this one's place, so that its end is no news. It may be zero.
func (r *Room) ReinstatedUntil(b *Booking) Instant {
	if b.Corrected.ReinstatedAs.IsZero() {
		return 0
	}
	switch next, ok := r.BookingByID(b.Corrected.ReinstatedAs); {
	case !ok, next.IsCalledOff() && next.AcceptedAt.IsZero():
		return 0
	default:
		return cmp.Or(next.Lapses(), startOf(MaxDate))
	}
}

// bookAgain requests the same room for the same guests. Past nights count as slept, whatever the host answers.
func (x *correcting) bookAgain(r *Room, old *Booking) error {
	if next, ok := r.BookingByID(old.Corrected.ReinstatedAs); ok && next.nightsInUse(x.now).Nights() > 0 {
		return Errorf(Refused, "This booking has already been reinstated. Open the guest’s record to see the new booking.")
	}
	nights := cmp.Or(old.stay(nil), old.Dates)
	nights = Range{cmp.Or(x.Dates.From, nights.From), cmp.Or(x.Dates.To, nights.To)}
	if old.stay(nil).Nights() > 0 { // the guest came anyway, and those nights move to the new booking
		if err := x.batch.decide(MarkLeft{Booking: old.ID, On: old.ArrivedOn}); err != nil {
			return err
		}
	}
	if x.Agreed && old.blocksNights() && r.keptBy(x.batch.Actor().Device) { // this computer blocked them
		x.batch.take(r.calendarDrafts(x.batch, []Range{old.Dates}, true))
	}
	v := released{x.batch, old.ID}
	drafts, err := x.requestAgain(v, r, old, nights)
	if err != nil {
		return err
	}
	request := SubjectOf(v.Next(0))
	_, asks := drafts[0].Fact.(*BookingRequested)
	begun := asks && nights.From < x.now.Date()
	if begun { // the arrival adds the past nights to the request, so they need no stay of their own
		drafts = drafts[:len(drafts)-1]
	}
	drafts = append(drafts, Draft{Fact: &BookingReinstated{Room: r.ID, Booking: old.ID, As: request}})
	drafts, err = withTerms(x.batch, drafts, old.ID)
	if err != nil {
		return err
	}
	x.batch.take(drafts)
	switch {
	case asks && x.Agreed:
		return x.agreeAgain(v, request, nights)
	case begun:
		x.batch.take([]Draft{movedIn(r.ID, request, nights.From)})
	}
	return nil
}

func (x *correcting) requestAgain(v View, r *Room, old *Booking, nights Range) ([]Draft, error) {
	opened, err := v.Opened(old.NamesIn())
	if err != nil {
		return nil, err
	}
	// Older versions only see a rent that has been listed. If this one cannot be, the link alone carries it.
	week := old.Facts.Week
	prices, err := (&StayImported{Nights: old.Dates, Week: old.Week}).listRent(v, r)
	if err == nil {
		week = old.Week
		x.batch.take(prices)
	} else if !isRefusal(err) {
		return nil, err
	}
	waived := fit.Waivable | fit.Untold
	if !old.AcceptedAt.IsZero() {
		waived |= fit.TooLong | fit.NotLive.If(r.State == RoomPaused || r.State == RoomLive)
	}
	drafts, err := RequestBooking{Room: r.ID, Arrivals: old.Guests(), Dates: nights, Note: opened[FieldNote]}.decide(v, waived)
	for _, d := range drafts {
		switch f := d.Fact.(type) {
		case *BookingRequested:
			f.Facts.Week = week
		case *StayNoted:
			if f.Booking.IsZero() {
				f.Facts.Week = week
			}
		}
	}
	return drafts, err
}

// agreeAgain accepts for the host. It confirms a booking that was confirmed before, unless the lead has something to check.
func (x *correcting) agreeAgain(v View, id ID, nights Range) error {
	r, b, err := bookingOf(v, id)
	if err != nil {
		return err
	}
	begun := nights.From < b.Dates.From
	if err := r.placing(b, b.Dates).refuse(v, fit.Barred.If(begun)); err != nil {
		return err
	}
	doubt := (&StayImported{Nights: nights}).checkWarnings(v, r, b)
	if doubt != nil && !isRefusal(doubt) {
		return doubt
	}
	confirms, waits := begun || doubt == nil && !x.was.ConfirmedAt.IsZero(), !r.keptBy(v.Actor().Device)
	if confirms && waits {
		x.batch.take([]Draft{{Fact: &StayAgreed{Org: b.Facts.GuestOrg, Booking: id, Room: r.ID, From: nights.From}}})
	}
	accepted, err := AcceptBooking{Booking: id, Via: ViaPhone}.Decide(v)
	if err != nil {
		return err
	}
	x.batch.take(accepted)
	if !confirms || waits {
		return nil
	}
	confirmed, err := confirmStay(v, id, nights.From)
	x.batch.take(confirmed)
	return err
}

// released shows a booking's nights as free. A keeper that has not heard of its end releases them before it answers.
type released struct {
	View
	booking ID
}

func (v released) Unwrap() View { return v.View }

func (v released) Room(id ID) (*Room, error) { return v.without(v.View.Room(id)) }

func (v released) RoomOfBooking(id ID) (*Room, error) { return v.without(v.View.RoomOfBooking(id)) }

// LodgersIn need not leave out the new booking, because that is not stored yet.
func (v released) LodgersIn(home ID, dates Range, _ ID) (int, error) {
	return v.View.LodgersIn(home, dates, v.booking)
}

func (v released) without(r *Room, err error) (*Room, error) {
	if err != nil {
		return nil, err
	}
	free := *r
	free.Bookings = slices.DeleteFunc(slices.Clone(r.Bookings), func(b *Booking) bool { return b.ID == v.booking })
	return &free, nil
}
