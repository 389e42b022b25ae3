package payment

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Corrected returns the stay as it would be with a booking's rents, other nights and any terms among some drafts.
func (s Stay) Corrected(b *marketplace.Booking, nights marketplace.Range, drafts []marketplace.Draft) Stay {
	s.nights, s.priced = nights, marketplace.Stay{Week: b.Week, Earlier: b.Earlier, Began: nights.From}
	for _, d := range drafts {
		switch d.Fact.(type) {
		case *marketplace.PaymentSet, *marketplace.TermsCarried:
			s.facts.Entries = append(slices.Clip(s.facts.Entries), &marketplace.Entry{Fact: d.Fact})
		}
	}
	s.resolve()
	return s
}

// Of returns the stay with the nights and rents of another reading of its booking.
func (s Stay) Of(b *marketplace.Booking) Stay {
	return s.Corrected(b, nightsOf(&marketplace.BookingRow{Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}), nil)
}
