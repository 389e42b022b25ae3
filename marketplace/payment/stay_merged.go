package payment

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// A guest's paid nights are counted over all their merged records. That takes back nothing that has been exported.

// NightsUsed returns the nights of a booking that count towards those that the trust pays for a guest. They may be empty.
func (b *Booking) NightsUsed(guest core.ID) core.Range {
	if !b.usesNights() {
		return core.Range{}
	}
	return bookings.OwnNights(bookings.StayDaysOfRow(&b.BookingRow, nil).Paid, guest, b.Left)
}

func (g *sharer) isIn(merge *core.ArrivalJoined) bool {
	return g.id == merge.Arrival || g.id == merge.Other
}

// countOtherRecords needs every sharer's terms to have been found.
func (s *Stay) countOtherRecords(g *sharer) {
	isMerge := func(e *core.Entry) bool {
		merge, ok := e.Fact.(*core.ArrivalJoined)
		return ok && g.isIn(merge)
	}
	merged := s.facts.MergedNights[g.id]
	if len(merged) == 0 || !g.isUsual || !slices.ContainsFunc(s.facts.Entries, isMerge) {
		return
	}
	alone, both := *g, slices.Clone(g.elsewhere)
	for _, nights := range merged {
		both = append(both, otherStay{org: s.org, nights: nights})
	}
	g.earlier = s.addUp(both)
	g.terms, g.exception = s.usualTerms(g)
	first := s.nights.From
	for night := max(first, g.paysFrom(first)); night < min(alone.paysFrom(first), s.nights.To); night++ {
		if s.wasExportedFor(g, night) {
			g.terms = alone.terms
			g.exception = alone.exception
			g.earlier = alone.earlier
			g.terms.Nights = int(night-first) + 1
			g.earlier.Nights += max(alone.terms.Nights-g.terms.Nights, 0)
		}
	}
}

// wasExportedFor reports whether a list has had a guest's part of a night. Rows name no guests, so in a shared room it
// looks for more than the other sharers' parts, allowing for a change of rent.
func (s *Stay) wasExportedFor(g *sharer, night core.Date) bool {
	var present, othersPaidFor core.Pence
	for i := range s.guests {
		if other := &s.guests[i]; other.leaves > night {
			present++
			if other.id != g.id && night < other.paysFrom(s.nights.From) {
				othersPaidFor++
			}
		}
	}
	return slices.ContainsFunc(s.facts.Exported, func(r core.RentRow) bool {
		hasNight := r.Booking == s.Booking && r.From <= night && night < r.From+core.Date(r.Nights)
		return hasNight && (othersPaidFor == 0 || r.Week*present > s.priced.Week*othersPaidFor+s.priced.Week/2)
	})
}
