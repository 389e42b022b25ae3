package bookings

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// PaymentFacts is what one organisation has stated about who pays.
type PaymentFacts struct {
	Org       string // its code today, after any merger
	OrgName   string
	WhenPaid  string        // its own sentence on when hosts are paid, without links; it may be empty
	MayChange bool          // the reader is one of its leads, or a coordinator
	Entries   []*core.Entry // oldest first

	ImportedNights map[core.ID][]core.Range // of each guest's finished stays from lists; must not be changed

	// These are for guests whose records were merged. Entries then has the [core.ArrivalJoined] too.
	MergedNights map[core.ID][]core.Range // by record: the nights on the same person's other records
	Exported     []core.RentRow           // every row that the trust has been asked to pay for their bookings

	// Stated replaces those 3 on a computer that lacks other people's stays. It is by booking, and nil on any other computer.
	Stated map[core.ID]*core.RentStated

	orgOn func(code string, on core.Date) string
}

// PaymentFactsOf picks out an organisation's statements, and those of its predecessors. It leaves OrgName empty.
// It adds the defaults of a trust that this one is due to join, so that a pack stays true on the day of the merger.
func PaymentFactsOf(sys *core.System, reader core.Actor, all []*core.Entry, org string, today core.Date) PaymentFacts {
	f := PaymentFacts{Org: sys.OrgOn(org, today), MayChange: sys.ActsFor(reader, org, today), orgOn: sys.OrgOn}
	successor := sys.OrgOn(org, core.MaxDate)
	for _, e := range all {
		s, ok := e.Fact.(core.StatementFact)
		_, isDefault := e.Fact.(*core.PaymentDefaultSet)
		if ok && (sys.OrgOn(s.OwnerOrg(), today) == f.Org || isDefault && s.OwnerOrg() == successor) {
			f.Entries = append(f.Entries, e)
		}
	}
	return f
}

// OrgOn is [core.System.OrgOn]. Facts that do not come from [PaymentFactsOf] know of no mergers.
func (f PaymentFacts) OrgOn(code string, on core.Date) string {
	if f.orgOn == nil {
		return code
	}
	return f.orgOn(code, on)
}

// SetFor returns the latest statement about a whole booking, or zero.
func (f PaymentFacts) SetFor(booking core.ID) core.PaymentSet {
	for _, e := range slices.Backward(f.Entries) {
		if set, ok := e.Fact.(*core.PaymentSet); ok && set.Booking == booking {
			return *set
		}
	}
	return core.PaymentSet{}
}

// Agreed returns the terms that a guest has on a booking in place of the default. First is the booking itself unless they
// came from another.
func (f PaymentFacts) Agreed(booking, guest core.ID) core.TermsCarried {
	own := core.TermsCarried{Booking: booking, Arrival: guest, First: booking}
	for _, e := range slices.Backward(f.Entries) {
		switch fact := e.Fact.(type) {
		case *core.TermsCarried:
			if fact.Booking == booking && fact.Arrival == guest {
				return *fact
			}
		case *core.PaymentSet:
			if fact.Booking == booking {
				own.Terms = fact.Terms
				return own
			}
		}
	}
	return own
}
