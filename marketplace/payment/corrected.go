package payment

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Corrected returns the stay as it would be with a booking's rents, other nights and any terms among some drafts.
func (s Stay) Corrected(b *marketplace.Booking, nights marketplace.Range, drafts []marketplace.Draft) Stay {
	s.guests = slices.Clone(s.guests)
	for i := range s.guests {
		if g := &s.guests[i]; g.firstEver == s.nights.From { // another first night can have another default
			g.firstEver = nights.From
		}
	}
	s.nights, s.priced = nights, marketplace.Stay{Week: b.Week, Earlier: b.Earlier, Began: nights.From}
	for _, d := range drafts {
		if set, ok := d.Fact.(*marketplace.PaymentSet); ok {
			s.entries = append(slices.Clip(s.entries), &marketplace.Entry{Fact: set})
		}
	}
	s.resolve()
	return s
}
