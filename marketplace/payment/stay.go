// Package payment records who pays the rent of a stay, and works out what a trust owes its hosts. It moves no money.
package payment

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace"
)

// Source is the queries that a stay's terms are read from.
type Source interface {
	PaymentFacts(ctx context.Context, org string) (marketplace.PaymentFacts, error)
	Bookings(ctx context.Context, f marketplace.BookingFilter) ([]marketplace.BookingRow, error)
}

// Stay says who pays for one booking. The zero Stay has nothing recorded.
type Stay struct {
	Booking   marketplace.ID
	Trust     string                   // the name of the guest's organisation
	Terms     marketplace.PaymentTerms // Nights counts from the first night of this stay
	Own       bool                     // the terms were set for this stay, instead of the trust's default
	Deposit   marketplace.Pence
	MayChange bool

	nights  marketplace.Range
	priced  marketplace.Stay
	entries []*marketplace.Entry
	// A default counts a person's nights over all their rooms, so that moving does not start it again.
	firstEver    marketplace.Date
	nightsBefore int
}

// HostSource is a [Source] that can answer for a host, who cannot list their guest's bookings in other rooms.
type HostSource interface {
	WhoPays(ctx context.Context, booking marketplace.ID) (Stay, error)
}

// Read returns who pays for a booking.
func Read(ctx context.Context, from Source, b *marketplace.BookingDetail) (Stay, error) {
	if store, ok := from.(HostSource); ok && b.Side == marketplace.SideHost {
		return store.WhoPays(ctx, b.Booking)
	}
	facts, err := from.PaymentFacts(ctx, b.GuestOrg)
	if err != nil {
		return Stay{}, err
	}
	return readWith(ctx, from, facts, b)
}

func readWith(ctx context.Context, from Source, facts marketplace.PaymentFacts, b *marketplace.BookingDetail) (Stay, error) {
	if b.Arrival.IsZero() || len(facts.Entries) == 0 {
		return Of(facts, b, nil), nil
	}
	others, err := from.Bookings(ctx, marketplace.BookingFilter{Arrival: b.Arrival, GuestOrg: b.GuestOrg})
	if err != nil {
		return Stay{}, err
	}
	return Of(facts, b, others), nil
}

// Of returns who pays for a booking, given all the bookings of its first guest.
func Of(facts marketplace.PaymentFacts, b *marketplace.BookingDetail, others []marketplace.BookingRow) Stay {
	s := newStay(facts, &b.BookingRow)
	s.priced = marketplace.Stay{Week: b.Week, Earlier: b.Fold.Earlier, Began: s.nights.From}
	for i := range others {
		s.follow(&others[i])
	}
	s.resolve()
	return s
}

func newStay(facts marketplace.PaymentFacts, b *marketplace.BookingRow) Stay {
	nights := nightsOf(b)
	return Stay{Booking: b.Booking, Trust: facts.OrgName, MayChange: facts.MayChange, entries: facts.Entries, nights: nights, firstEver: nights.From}
}

// follow counts the nights that the same person had before, in another booking.
func (s *Stay) follow(other *marketplace.BookingRow) {
	before := nightsOf(other).Clip(marketplace.Range{From: marketplace.MinDate, To: s.nights.From})
	if other.Booking != s.Booking && goesAhead(other.State) && before.Nights() > 0 {
		s.firstEver, s.nightsBefore = min(s.firstEver, before.From), s.nightsBefore+before.Nights()
	}
}

// nightsOf returns the nights as they happened, or else as they are booked.
func nightsOf(b *marketplace.BookingRow) marketplace.Range {
	return marketplace.Range{From: cmp.Or(b.ArrivedOn, b.Dates.From), To: cmp.Or(b.LeftOn, b.Dates.To)}
}

func goesAhead(state marketplace.BookingState) bool {
	return state.In(marketplace.StateConfirmed, marketplace.StateArrived, marketplace.StateCompleted, marketplace.StateEndedEarly, marketplace.StateMoved)
}

func (s *Stay) resolve() {
	own := ownTerms(s.entries, s.Booking)
	s.Terms, s.Deposit, s.Own = own.Terms, own.Deposit, own.Terms.Payer != marketplace.PayerUnset
	if s.Own {
		return
	}
	s.Terms = defaultOn(s.entries, s.firstEver).Terms
	if s.Terms.Nights > 0 {
		if s.Terms.Nights = max(0, s.Terms.Nights-s.nightsBefore); s.Terms.Nights == 0 {
			s.Terms.Payer = marketplace.PayerGuest
		}
	}
}

// PayerChanged returns when it last changed who pays a booking's host, or zero. Naming the first payer is not a change.
func PayerChanged(facts marketplace.PaymentFacts, b *marketplace.BookingRow) (at marketplace.Instant) {
	s := newStay(facts, b)
	s.entries = nil
	for _, e := range facts.Entries {
		if own, ok := e.Fact.(*marketplace.PaymentSet); ok && own.Booking != b.Booking {
			continue
		}
		was := s.Terms
		s.entries = append(s.entries, e)
		s.resolve()
		if was.When = s.Terms.When; was != s.Terms && was.Payer != marketplace.PayerUnset {
			at = e.Clock.Instant()
		}
	}
	return at
}

func ownTerms(entries []*marketplace.Entry, booking marketplace.ID) marketplace.PaymentSet {
	for _, e := range slices.Backward(entries) {
		if f, ok := e.Fact.(*marketplace.PaymentSet); ok && f.Booking == booking {
			return *f
		}
	}
	return marketplace.PaymentSet{}
}

func defaultOn(entries []*marketplace.Entry, firstNight marketplace.Date) marketplace.PaymentDefaultSet {
	for _, e := range slices.Backward(entries) {
		if f, ok := e.Fact.(*marketplace.PaymentDefaultSet); ok && f.From <= firstNight {
			return *f
		}
	}
	return marketplace.PaymentDefaultSet{}
}

// Defaults returns the defaults that still apply to somebody, in the order of their dates. A newer one replaces all that
// start on or after its date.
func Defaults(facts marketplace.PaymentFacts) (all []marketplace.PaymentDefaultSet) {
	for _, e := range facts.Entries {
		if f, ok := e.Fact.(*marketplace.PaymentDefaultSet); ok {
			all = append(slices.DeleteFunc(all, func(old marketplace.PaymentDefaultSet) bool { return old.From >= f.From }), *f)
		}
	}
	return all
}

// Replaced returns the start dates of the later defaults that a new one from this date would replace.
func Replaced(facts marketplace.PaymentFacts, from marketplace.Date) (dates []marketplace.Date) {
	for _, d := range Defaults(facts) {
		if d.From > from {
			dates = append(dates, d.From)
		}
	}
	return dates
}

// DefaultOn returns the default for somebody whose first night is this one, or zero.
func DefaultOn(facts marketplace.PaymentFacts, night marketplace.Date) marketplace.PaymentDefaultSet {
	return defaultOn(facts.Entries, night)
}

// LatestDefault returns the default that was set last, or zero.
func LatestDefault(facts marketplace.PaymentFacts) marketplace.PaymentDefaultSet {
	return defaultOn(facts.Entries, marketplace.MaxDate)
}

// Recorded reports whether anybody has said who pays.
func (s Stay) Recorded() bool { return s.Terms.Payer != marketplace.PayerUnset }

// ChangedSince reports whether the terms or the deposit were different at an earlier time.
func (s Stay) ChangedSince(then marketplace.Clock) bool {
	was := s
	was.entries = slices.DeleteFunc(slices.Clone(s.entries), func(e *marketplace.Entry) bool { return e.Clock > then })
	was.resolve()
	return !s.Same(was)
}

// Same reports whether two readings of a stay have the same terms and deposit.
func (s Stay) Same(other Stay) bool { return s.Terms == other.Terms && s.Deposit == other.Deposit }

// Part is some nights and their rent.
type Part struct {
	Nights marketplace.Range
	Rent   marketplace.Pence
}

// Parts divides the stay between the trust and the guest. They add up to its rent exactly. Both are empty if nothing
// is recorded.
func (s Stay) Parts() (trust, guest Part) {
	if !s.Recorded() {
		return trust, guest
	}
	return s.divide(s.priced, s.nights)
}

// WhenIsOpen reports whether the guest has rent to pay, and nobody has said when.
func (s Stay) WhenIsOpen() bool {
	_, guest := s.Parts()
	return guest != Part{} && s.Terms.When == marketplace.FrequencyUnset
}

// divide prices nights as the reports do, so that months and payers add up to the penny.
func (s Stay) divide(priced marketplace.Stay, nights marketplace.Range) (trust, guest Part) {
	part := func(within marketplace.Range) Part {
		if priced.Slept = nights.Clip(within); priced.Slept.Nights() <= 0 {
			return Part{}
		}
		return Part{priced.Slept, priced.Rent()}
	}
	from := s.guestPaysFrom()
	return part(marketplace.Range{From: marketplace.MinDate, To: from}), part(marketplace.Range{From: from, To: marketplace.MaxDate})
}

func (s Stay) guestPaysFrom() marketplace.Date {
	switch t := s.Terms; {
	case t.Payer != marketplace.PayerTrust:
		return marketplace.MinDate
	case t.Nights > 0:
		return s.nights.From + marketplace.Date(t.Nights)
	case !t.Until.IsZero():
		return t.Until + 1
	}
	return marketplace.MaxDate
}
