package payment

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// StaySource is the queries that a stay's terms are read from.
type StaySource interface {
	HostSource
	PaymentFacts(ctx context.Context, org string) (bookings.PaymentFacts, error)
	Bookings(ctx context.Context, f bookings.BookingFilter) ([]bookings.BookingRow, error)
}

// Stay says who pays for one booking. Its nights and sums follow a late landing, as the exports will. The zero Stay has nothing recorded.
type Stay struct {
	Booking   core.ID
	Trust     string            // the name of the guest's organisation
	Terms     core.PaymentTerms // Nights counts from the first night of this stay
	Own       bool              // the terms were set for this stay, instead of the trust's default
	Deposit   core.Pence
	MayChange bool

	days   bookings.StayDays
	dues   []core.Due
	nights core.Range
	priced nights.Stay
	facts  bookings.PaymentFacts
	org    string // the guests', as it was when they booked
	guests []sharer
	only   core.ID // see [Stay.For]

	provider  string // see [bookings.BookingDetail]
	included  core.Included
	left      bool
	bookedTo  core.Date
	enteredOn core.Date
}

// HostSource can answer for a host, who cannot list their guest's bookings in other rooms.
type HostSource interface {
	WhoPays(ctx context.Context, booking core.ID) (Stay, error)
}

// ReadStay returns who pays for a booking.
func ReadStay(ctx context.Context, from StaySource, b *bookings.BookingDetail) (Stay, error) {
	if b.Side == core.SideHost {
		return from.WhoPays(ctx, b.Booking)
	}
	facts, err := from.PaymentFacts(ctx, b.GuestOrg)
	if err != nil {
		return Stay{}, err
	}
	return readWith(ctx, from, facts, b)
}

func readWith(ctx context.Context, from StaySource, facts bookings.PaymentFacts, b *bookings.BookingDetail) (Stay, error) {
	if b.Arrival.IsZero() || len(facts.Entries) == 0 {
		return StayOf(facts, b, nil), nil
	}
	others, err := from.Bookings(ctx, bookings.BookingFilter{Arrival: b.Arrival, GuestOrg: b.GuestOrg})
	if err != nil {
		return Stay{}, err
	}
	s := StayOf(facts, b, others)
	if s.Shared() || len(others) > 1 || s.isCarried() || b.GuestOrg != facts.Org {
		// Rows do not say who shared or left early.
		known, err := from.WhoPays(ctx, b.Booking)
		if err != nil {
			return Stay{}, err
		}
		s.guests = known.guests
		s.resolve()
	}
	return s, nil
}

// StayOf returns who pays for a booking, given all the bookings of its first guest.
func StayOf(facts bookings.PaymentFacts, b *bookings.BookingDetail, others []bookings.BookingRow) Stay {
	all := make([]Booking, len(others))
	for i := range others {
		all[i] = Booking{BookingRow: others[i], Everyone: []core.ID{b.Arrival}}
	}
	return StayOfGuests(facts, b, all)
}

// StayOfGuests returns who pays for a booking, given the bookings of all its guests.
func StayOfGuests(facts bookings.PaymentFacts, b *bookings.BookingDetail, others []Booking) Stay {
	all := make([]*Booking, len(others))
	for i := range others {
		all[i] = &others[i]
	}
	own := &Booking{BookingRow: b.BookingRow, Everyone: b.Fold.Facts.People, Left: b.Fold.GuestsLeft, Dues: b.Fold.Dues}
	s := newStay(facts, own, func(core.ID) []*Booking { return all })
	s.priced.Earlier = b.Fold.Earlier
	s.included, s.bookedTo = b.Fold.Included, b.Dates.To
	s.provider = b.Provider
	s.enteredOn = b.Fold.RequestedAt.Date()
	s.left = !b.LeftOn.IsZero()
	return s
}

// WhoPays returns the terms of a booking, given the bookings of each guest. It prices every night at the latest rent.
func (b *Booking) WhoPays(facts bookings.PaymentFacts, byGuest map[core.ID][]*Booking) Stay {
	return newStay(facts, b, func(guest core.ID) []*Booking { return byGuest[guest] })
}

func newStay(facts bookings.PaymentFacts, b *Booking, bookingsOf func(core.ID) []*Booking) Stay {
	s := Stay{
		Booking: b.Booking, Trust: facts.OrgName, MayChange: facts.MayChange,
		facts: facts, org: b.GuestOrg, days: bookings.StayDaysOfRow(&b.BookingRow, b.Dues), dues: b.Dues,
	}
	s.nights, s.priced = s.days.Paid, nights.Stay{Week: b.Week, Began: s.days.Paid.From}
	s.seat(b, bookingsOf)
	s.resolve()
	return s
}

// isOnlyHeld reports whether a booking has no rent until it is confirmed. One that was entered late has its past nights.
func isOnlyHeld(b *bookings.BookingRow) bool {
	return b.State == core.StateAccepted && b.WholeStay() == b.Dates
}

func goesAhead(state core.BookingState) bool {
	return state.In(core.StateConfirmed, core.StateArrived, core.StateCompleted, core.StateEndedEarly, core.StateMoved)
}

func (s *Stay) resolve() {
	own := s.facts.SetFor(s.Booking)
	s.Terms, s.Deposit = own.Terms, own.Deposit
	s.Own = own.Terms.Payer != core.PayerUnset
	if len(s.guests) > 0 {
		s.Terms = core.PaymentTerms{}
	}
	if s.isAwaited() {
		return
	}
	s.guests = slices.Clone(s.guests) // copies of a Stay share them
	for i := range s.guests {
		s.findTerms(&s.guests[i])
	}
	for i := range s.guests {
		g := &s.guests[i]
		s.countOtherRecords(g)
		if g.id == s.only || s.only.IsZero() && !s.Recorded() {
			s.Terms = g.terms
		}
	}
}

// PayerChanged returns when it last changed who pays the host, or when that was first recorded. It may be zero.
func (s Stay) PayerChanged() core.Instant {
	var named core.Instant
	if e := s.lastChange(func(was, now Stay) bool { return was.lacksPayer() == now.lacksPayer() }); e != nil {
		named = e.Clock.Instant()
	}
	return max(named, s.payerReplaced())
}

// payerReplaced leaves out the first payer, which a host's computer can work out for itself.
func (s Stay) payerReplaced() core.Instant {
	if stated := s.facts.Stated[s.Booking]; stated != nil {
		return stated.PayerChanged
	}
	same := func(was, now sharer) bool {
		was.terms.When = now.terms.When
		return was.terms == now.terms || was.terms.Payer == core.PayerUnset
	}
	if e := s.lastChange(func(was, now Stay) bool { return slices.EqualFunc(was.guests, now.guests, same) }); e != nil {
		return e.Clock.Instant()
	}
	return 0
}

// LackedPayerBefore reports whether nobody had said who pays for one of the guests, just before a time.
func (s Stay) LackedPayerBefore(at core.Instant) bool {
	return s.AsOf(core.LastClockOf(at - 1)).lacksPayer()
}

// LastChange returns the entry that last changed the terms or the deposit, or nil.
func (s Stay) LastChange() *core.Entry { return s.lastChange(Stay.Same) }

func (s Stay) lastChange(same func(was, now Stay) bool) *core.Entry {
	for i, e := range slices.Backward(s.facts.Entries) {
		if !s.mayChangeWith(e.Fact) {
			continue
		}
		after := s
		s.facts.Entries = s.facts.Entries[:i]
		s.resolve()
		if !same(s, after) {
			return e
		}
	}
	return nil
}

// mayChangeWith leaves out carried terms, because they only keep what a guest already had.
func (s Stay) mayChangeWith(fact core.Fact) bool {
	switch f := fact.(type) {
	case *core.PaymentDefaultSet:
		return true
	case *core.PaymentSet:
		return f.Booking == s.Booking
	case *core.GuestPayerSet:
		return slices.ContainsFunc(s.guests, func(g sharer) bool { return g.id == f.Arrival })
	case *core.ArrivalJoined:
		return slices.ContainsFunc(s.guests, func(g sharer) bool { return g.isIn(f) })
	}
	return false
}

func ownPayer(entries []*core.Entry, guest core.ID) core.Payer {
	for _, e := range slices.Backward(entries) {
		if f, ok := e.Fact.(*core.GuestPayerSet); ok && f.Arrival == guest {
			return f.Payer
		}
	}
	return core.PayerUnset
}

// Recorded reports whether anybody has said who pays.
func (s Stay) Recorded() bool { return s.Terms.Payer != core.PayerUnset }

// lacksPayer is also true if only some of the sharers have a payer.
func (s Stay) lacksPayer() bool {
	return !s.Recorded() || slices.ContainsFunc(s.guests, func(g sharer) bool { return g.terms.Payer == core.PayerUnset })
}

// ChangedSince reports whether the terms or the deposit were different at an earlier time.
func (s Stay) ChangedSince(then core.Clock) bool { return !s.Same(s.AsOf(then)) }

// AsOf returns the stay with the terms and deposit of an earlier time.
func (s Stay) AsOf(then core.Clock) Stay {
	s.facts.Entries = slices.DeleteFunc(slices.Clone(s.facts.Entries), func(e *core.Entry) bool { return e.Clock > then })
	s.resolve()
	return s
}

// Nights returns them as they happened, or else as they are expected.
func (s Stay) Nights() core.Range { return s.nights }

// Days returns the stay's 3 first days.
func (s Stay) Days() bookings.StayDays { return s.days }

// HasLeft reports whether a departure is recorded.
func (s Stay) HasLeft() bool { return s.left }

// Same reports whether two readings of a stay have the same terms and deposit.
func (s Stay) Same(other Stay) bool { return s.Terms == other.Terms && s.Deposit == other.Deposit }

// Part is some nights and their rent.
type Part struct {
	Nights core.Range
	Rent   core.Pence
}

// Parts divides the stay between the trust and the guest. They add up to its rent exactly. Both are empty if nothing
// is recorded.
func (s Stay) Parts() (trust, guest Part) {
	if !s.Recorded() {
		return trust, guest
	}
	return s.part(byTrust), s.part(viaTrust | byGuest)
}

// WhenIsOpen reports whether the guest has rent to pay, and nobody has said when.
func (s Stay) WhenIsOpen() bool {
	_, guest := s.Parts()
	return guest != Part{} && s.Terms.When == core.FrequencyUnset
}
