package payment

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// Books returns an organisation's stays and exported lists. Only its leads and coordinators may ask.
func (d *Desk) Books(org string) (*Books, error) {
	if !d.ActsFor(org) {
		return nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can see how much the "+
			"trust owes. Ask one of them.", command.OrgLabel(org))
	}
	return d.booksFor(org, core.ID{}), nil
}

// Lists returns books that have an organisation's lists, and no stays or terms.
func (d *Desk) Lists(org string) *Books {
	current := d.Sys.OrgOn(org, d.Today)
	b := &Books{Facts: bookings.PaymentFacts{Org: current}, Orgs: d.CodesOf(current), Today: d.Today}
	if d.View.Index().IsPartial() {
		b.Listed = d.Listed(org)
		return b
	}

	b.Exports = d.statementsBy(org, core.RentExported{})
	b.Paid = d.statementsBy(org, core.RentPaid{})
	if len(b.Exports) > 0 {
		b.Payees = d.statementsBy(current, core.PayeePaid{})
		b.Merges = d.merges()
		b.Rooms = d.payeesAt(b.Orgs)
	}
	return b
}

// Listed returns what hosts have been told of an organisation's lists.
func (d *Desk) Listed(org string) []*core.RentListed {
	return LatestListed(d.store.Copies(core.RentListed{}, org))
}

func (d *Desk) statementsBy(org string, kind core.Fact) []*core.Entry {
	return d.factsIn(d.store.StatementsOf(kind), org).Entries
}

// payeesAt only folds the few rooms that have changed hands.
func (d *Desk) payeesAt(orgs []string) map[core.ID]*core.Room {
	rooms := map[core.ID]*core.Room{}
	booked := d.store.PayeesAt(orgs)
	for i := range booked {
		row := &booked[i]
		rooms[row.Booking] = &row.Room
		if !row.HasFormerHost {
			continue
		}
		if folded := d.room(row.Room.ID); folded != nil {
			rooms[row.Booking] = folded
		}
	}
	return rooms
}

// booksFor only reads the stays of a host's or room's guests, including those in other rooms. A zero host means
// everyone. Its caller checks who is asking.
func (d *Desk) booksFor(org string, host core.ID) *Books {
	b := d.Lists(org)
	b.Facts = d.Facts(org)
	d.addOtherNights(&b.Facts) // a host's facts have none
	b.Bookings = d.store.BookingsAt(b.Orgs, host)
	b.Landings = d.store.LateLandings()

	b.Stays = make([]nights.Stay, 0, len(b.Bookings))
	b.Hidden = map[core.ID]core.Date{}
	addStay := func(s *nights.Stay) { d.addStay(b, s) }
	d.store.EachRoomAt(b.Orgs, host, func(r *core.Room) {
		nights.EachStay(d.Sys, r, d.Today, addStay)
		for _, booking := range r.Bookings {
			if !d.store.IsMasked(booking.ID) {
				b.AddOverdue(r, booking)
			}
		}
	})
	return b
}

// addStay notes a stay that the user may not see, so that nobody exports a list without knowing that it is short.
func (d *Desk) addStay(b *Books, s *nights.Stay) {
	switch {
	case !d.store.IsMasked(s.Booking):
		b.Stays = append(b.Stays, *s)
	case s.Paid.Nights() > 0 && slices.Contains(b.Orgs, s.GuestOrg):
		b.Hidden[s.Booking] = s.Paid.From
	default:
		b.Hidden[s.Booking] = 0
	}
}

// Review is what Home says about an organisation's rent.
type Review struct {
	Changes  []Change // to the months that have been exported
	Months   Months
	Estimate Estimate // of the rent that is waiting for arrivals to be recorded
	NoPayers bool     // guests stayed before this month, in a system where nobody has ever recorded who pays
}

// Review is zero unless the user may export the organisation's lists.
func (d *Desk) Review(org string) (r Review) {
	hasMerged := d.Sys.OrgOn(org, d.Today) != org
	if hasMerged || !d.ActsFor(org) {
		return r
	}

	lastMonthEnd := d.Today - core.Date(d.Today.Time().Day())
	if !d.store.HasTermsToSend(lastMonthEnd) {
		r.NoPayers = d.store.HasStaysWithRent(d.CodesOf(org), lastMonthEnd)
		return r
	}
	r.Months, r.Changes, r.Estimate = d.booksFor(org, core.ID{}).ReviewWithEstimate()
	return r
}

// PayeeName is empty if the user cannot read the name.
func (d *Desk) PayeeName(payee Payee) string {
	switch {
	case payee.Org != "":
		return d.store.OrgName(payee.Org)
	case d.Sys.Persons[payee.ID] != nil:
		return d.store.PersonName(payee.ID)
	}
	return d.store.ListedName(payee.ID)
}
