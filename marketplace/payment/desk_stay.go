package payment

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

// TermKinds are the statements that decide who pays.
var TermKinds = []core.Fact{core.TermsCarried{}, core.PaymentDefaultSet{}, core.GuestPayerSet{}, core.PaymentSet{}}

// WhoPays returns a booking's rent, and who pays it. It counts the guests' nights in rooms that the user may not see.
// It is zero if the booking is not here.
func (d *Desk) WhoPays(booking core.ID) Stay {
	return d.WhoPaysBefore(booking, bookings.EarlyDeparture{})
}

// WhoPaysBefore is WhoPays as if an early departure had not happened. That is what a host sees until a lead has told her.
func (d *Desk) WhoPaysBefore(booking core.ID, departure bookings.EarlyDeparture) Stay {
	all := d.bookingsOfSameGuests(booking)
	own := slices.IndexFunc(all, func(b Booking) bool { return b.Booking == booking })
	if own < 0 {
		return Stay{}
	}

	detail := d.detailOf(&all[own])
	detail.Fold.GuestsLeft = departure.Others(detail.Fold.GuestsLeft)
	if departure.EndsStay() {
		detail.State, detail.LeftOn = core.StateArrived, 0
	}

	kinds := TermKinds
	if len(all) == 1 { // no other booking's terms can matter
		kinds = []core.Fact{core.PaymentDefaultSet{}, core.GuestPayerSet{}}
	}
	facts := d.factsIn(d.store.TermsAround(booking, kinds...), detail.GuestOrg)
	d.addWords(&facts)
	d.addOtherNights(&facts)
	return StayOfGuests(facts, &detail, all)
}

// AgreedStay is WhoPays with any change that both sides have agreed, and that the calendar has yet to make.
func (d *Desk) AgreedStay(booking core.ID) Stay {
	stay := d.WhoPays(booking)
	if stay.Booking.IsZero() {
		return stay
	}
	if _, b := d.store.Booking(booking); b != nil && b.AwaitsCalendar() {
		return stay.Of(b.AsAgreed())
	}
	return stay
}

// WhoPaysEach is WhoPays for many bookings, at their latest rents. It is much quicker, because it folds no room.
func (d *Desk) WhoPaysEach(wanted []core.ID) (stays []Stay) {
	all := d.bookingsOfSameGuests(wanted...)
	byGuest := map[core.ID][]*Booking{}
	for i := range all {
		for _, guest := range all[i].Everyone {
			byGuest[guest] = append(byGuest[guest], &all[i])
		}
	}
	isWanted := map[core.ID]bool{}
	for _, id := range wanted {
		isWanted[id] = true
	}

	statements := d.store.StatementsOf(TermKinds...)
	byOrg := map[string]bookings.PaymentFacts{}
	for _, b := range all {
		if !isWanted[b.Booking] {
			continue
		}
		facts, isKnown := byOrg[b.GuestOrg]
		if !isKnown {
			facts = d.factsIn(statements, b.GuestOrg)
			d.addOtherNights(&facts)
			byOrg[b.GuestOrg] = facts
		}
		stays = append(stays, b.WhoPays(facts, byGuest))
	}
	return stays
}

// Facts returns what an organisation has stated about who pays, as far as the user may see it.
func (d *Desk) Facts(org string) bookings.PaymentFacts {
	facts := d.factsIn(d.store.StatementsOf(TermKinds...), org)
	facts.Entries = d.store.WithoutOthersTerms(facts.Entries)
	if d.store.SeesAll(visibility.Stays) || d.View.Index().IsPartial() { // any other host asks WhoPays
		d.addOtherNights(&facts)
	}
	d.addWords(&facts)
	return facts
}

func (d *Desk) factsIn(statements []*core.Entry, org string) bookings.PaymentFacts {
	return bookings.PaymentFactsOf(d.Sys, d.Me, statements, org, d.Today)
}

func (d *Desk) addWords(facts *bookings.PaymentFacts) {
	facts.OrgName = d.store.OrgName(facts.Org)
	facts.WhenPaid = d.store.WhenPaid(facts.Org)
}

// bookingsOfSameGuests adds when the guests come, where a landing can still move the nights.
func (d *Desk) bookingsOfSameGuests(ids ...core.ID) []Booking {
	all := d.store.BookingsOfSameGuests(ids...)
	var awaited []core.ID
	for i := range all {
		if all[i].ArrivedOn.IsZero() && all[i].State.Open() {
			awaited = append(awaited, all[i].Booking)
		}
	}

	dues := d.store.Dues(awaited...)
	for i := range all {
		all[i].Dues = dues[all[i].Booking]
	}
	return all
}

// detailOf adds a booking's fold to its row, if the room is here.
func (d *Desk) detailOf(row *Booking) bookings.BookingDetail {
	detail := bookings.BookingDetail{BookingRow: row.BookingRow}
	detail.Fold.Facts.People, detail.Fold.GuestsLeft = row.Everyone, row.Left
	if room, b := d.store.Booking(row.Booking); b != nil {
		detail.Fold, detail.Provider = *b, d.Provider(room)
	}

	detail.Fold.Dues = row.Dues
	if !row.ArrivedOn.IsZero() {
		detail.Fold.Dues = d.store.Dues(row.Booking)[row.Booking]
	}
	return detail
}

// Provider names the organisation that lets a room. It is empty for a room in someone's home.
func (d *Desk) Provider(r *core.Room) string {
	lister := d.Sys.Orgs[r.Facts.HostOrg]
	isListedByUniversity := lister != nil && lister.Type == core.OrgUniversity
	switch {
	case r.Facts.Supply == core.SupplyHome:
		return ""
	case r.Facts.Supply == core.SupplyUniversity && !isListedByUniversity:
		return "the university"
	}
	return d.store.OrgName(d.Sys.OrgOn(r.Facts.HostOrg, d.Today))
}
