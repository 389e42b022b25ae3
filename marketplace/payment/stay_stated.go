package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// A computer that lacks other people's stays is told what its guests had there, and works out the rest as any other does.

// Stated returns what the stay's host must be told.
func (s Stay) Stated() *core.RentStated {
	stated, asBooked := &core.RentStated{Org: s.org, Booking: s.Booking, PayerChanged: s.payerReplaced()}, s.AsRecorded()
	for i, g := range s.guests {
		earlier, booked := s.earlierOf(&g), asBooked.earlierOf(&asBooked.guests[i])
		if earlier != (core.EarlierNights{Guest: g.id}) {
			stated.Guests = append(stated.Guests, earlier)
		}
		if booked != earlier {
			stated.AsBooked = append(stated.AsBooked, booked)
		}
	}
	return stated
}

func (s Stay) earlierOf(g *sharer) core.EarlierNights {
	earlier := g.earlier
	if earlier.Guest, earlier.CarriedAt = g.id, s.carriedAt(g.id); g.carried {
		earlier.Carried = g.terms
	}
	// The date of another stay is only her business if it brings another default.
	if defaultFor(s.facts, earlier.Org, earlier.From).Terms == defaultFor(s.facts, s.org, s.nights.From).Terms {
		earlier.From, earlier.Org = 0, ""
	}
	return earlier
}

// carriedAt is zero unless the guest's terms come from another booking.
func (s Stay) carriedAt(guest core.ID) core.Clock {
	if s.facts.Agreed(s.Booking, guest).First == s.Booking {
		return 0
	}
	for _, e := range slices.Backward(s.facts.Entries) {
		if f, ok := e.Fact.(*core.TermsCarried); ok && f.Booking == s.Booking && f.Arrival == guest {
			return e.Clock
		}
	}
	return 0
}

// WithStated returns facts that take other stays from some statements, oldest first, instead of from their records.
func WithStated(facts bookings.PaymentFacts, statements []*core.Entry) bookings.PaymentFacts {
	facts.Stated = map[core.ID]*core.RentStated{}
	for _, e := range statements {
		if f, ok := e.Fact.(*core.RentStated); ok {
			facts.Stated[f.Booking] = f
		}
	}
	facts.Entries = slices.Clone(facts.Entries)
	for _, f := range facts.Stated {
		for _, g := range f.Guests {
			if g.CarriedAt != 0 {
				carried := &core.TermsCarried{Org: f.Org, Booking: f.Booking, Arrival: g.Guest, Terms: g.Carried}
				facts.Entries = append(facts.Entries, &core.Entry{Clock: g.CarriedAt, Fact: carried})
			}
		}
	}
	slices.SortStableFunc(facts.Entries, func(x, y *core.Entry) int { return cmp.Compare(x.Clock, y.Clock) })
	return facts
}

// statedFor returns what a guest had before the stay, and what that would be if no landing were late.
func (s *Stay) statedFor(guest core.ID) (earlier, asBooked core.EarlierNights) {
	stated := s.facts.Stated[s.Booking]
	if stated == nil {
		return earlier, asBooked
	}
	find := func(all []core.EarlierNights) (none core.EarlierNights) {
		if i := slices.IndexFunc(all, func(g core.EarlierNights) bool { return g.Guest == guest }); i >= 0 {
			return all[i]
		}
		return none
	}
	earlier = find(stated.Guests)
	return earlier, cmp.Or(find(stated.AsBooked), earlier)
}

// isAwaited reports whether the statement has yet to arrive. Any sum would be a guess, so the stay then has no payer.
func (s Stay) isAwaited() bool { return s.facts.Stated != nil && s.facts.Stated[s.Booking] == nil }

// noPayer returns some words about a missing payer, unless this computer cannot tell.
func (s Stay) noPayer(words string) string {
	if s.isAwaited() {
		return "Who pays the rent is not known yet. It will appear once a recruitment lead has opened Settle."
	}
	return words
}
