package marketplace

import (
	"slices"

	"settle.example/settle/internal/plural"
)

// PaymentFacts is what one organisation has stated about who pays.
type PaymentFacts struct {
	Org       string // its code today, after any merger
	OrgName   string
	WhenPaid  string   // its own sentence on when hosts are paid, without links; it may be empty
	MayChange bool     // the reader is one of its leads, or a coordinator
	Entries   []*Entry // oldest first

	ImportedNights map[ID][]Range // of each guest's finished stays from lists; must not be changed

	// These are for guests whose records were merged. Entries then has the [ArrivalJoined] too.
	MergedNights map[ID][]Range // by record: the nights on the same person's other records
	Exported     []RentRow      // every row that the trust has been asked to pay for their bookings

	orgOn func(code string, on Date) string
}

// PaymentFactsOf picks out an organisation's statements, and those of its predecessors. It leaves OrgName empty.
// It adds the defaults of a trust that this one is due to join, so that a pack stays true on the day of the merger.
func PaymentFactsOf(sys *System, reader Actor, all []*Entry, org string, today Date) PaymentFacts {
	f := PaymentFacts{Org: sys.OrgOn(org, today), MayChange: sys.actsFor(reader, org, today), orgOn: sys.OrgOn}
	successor := sys.OrgOn(org, MaxDate)
	for _, e := range all {
		s, ok := e.Fact.(statementFact)
		_, isDefault := e.Fact.(*PaymentDefaultSet)
		if ok && (sys.OrgOn(s.owner(), today) == f.Org || isDefault && s.owner() == successor) {
			f.Entries = append(f.Entries, e)
		}
	}
	return f
}

// OrgOn is [System.OrgOn]. Facts that do not come from [PaymentFactsOf] know of no mergers.
func (f PaymentFacts) OrgOn(code string, on Date) string {
	if f.orgOn == nil {
		return code
	}
	return f.orgOn(code, on)
}

// SetFor returns the latest statement about a whole booking, or zero.
func (f PaymentFacts) SetFor(booking ID) PaymentSet {
	for _, e := range slices.Backward(f.Entries) {
		if set, ok := e.Fact.(*PaymentSet); ok && set.Booking == booking {
			return *set
		}
	}
	return PaymentSet{}
}

// Agreed returns the terms that a guest has on a booking in place of the default. First is the booking itself unless they
// came from another.
func (f PaymentFacts) Agreed(booking, guest ID) TermsCarried {
	own := TermsCarried{Booking: booking, Arrival: guest, First: booking}
	for _, e := range slices.Backward(f.Entries) {
		switch fact := e.Fact.(type) {
		case *TermsCarried:
			if fact.Booking == booking && fact.Arrival == guest {
				return *fact
			}
		case *PaymentSet:
			if fact.Booking == booking {
				own.Terms = fact.Terms
				return own
			}
		}
	}
	return own
}

// PayerWords says who pays, as part of a sentence.
func (t PaymentTerms) PayerWords() string {
	switch {
	case t.Payer != PayerTrust:
		return "the guest pays"
	case t.Nights > 0:
		return "the trust pays for up to " + plural.Of(t.Nights, "night")
	case !t.Until.IsZero():
		return "the trust pays up to and including " + t.Until.Long()
	}
	return "the trust pays for every night"
}

// After returns the terms that are left for a stay that begins on a night. Only earlier nights count as used, and each
// counts once, because bookings overlap until a move is recorded.
func (t PaymentTerms) After(used []Range, from Date) PaymentTerms {
	left := t.Nights
	for _, nights := range joinRanges(used) {
		left -= max(0, int(min(nights.To, from)-nights.From))
	}
	switch {
	case left > 0:
		t.Nights = left
	case t.Nights > 0 || !t.Until.IsZero() && t.Until < from:
		t.Payer, t.Nights, t.Until = PayerGuest, 0, 0
	}
	return t
}
