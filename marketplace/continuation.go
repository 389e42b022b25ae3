package marketplace

import (
	"cmp"
	"slices"
)

// A move, a replacement, a new sharer and reinstating all make a second booking for one stay. This file decides which
// booking a new one continues, and what it keeps.

// longestBreak is how many nights can separate two parts of one stay, such as in a hotel or after a postponed flight.
const longestBreak = 31

// Continuation is what one guest brings to a new booking from their nearest other booking with the same trust.
type Continuation struct {
	Agreed TermsCarried // on that booking; zero if they have none
	Left   PaymentTerms // of those terms, on the new booking's first night
	Keeps  bool         // false if Settle cannot tell that it is the same stay

	from    stayPart
	deposit Pence // if they have not moved in, and so may not have paid it
}

// stayPart is one of a guest's bookings.
type stayPart struct {
	*Booking
	room   *Room
	nights Range // that the guest has had, or is confirmed for
}

// ContinuationOf answers for one guest of a request. instead is the booking that the request replaces, if the lead named one.
func ContinuationOf(v View, request *BookingFacts, guest, instead ID) (c Continuation, _ error) {
	parts, err := stayParts(v, guest)
	if err != nil || len(parts) == 0 {
		return c, err
	}
	facts, err := AgreedTerms(v, parts[0].Facts.GuestOrg)
	if err != nil {
		return c, err
	}
	// A request that came to nothing only matters if a lead gave it terms.
	candidates := slices.DeleteFunc(slices.Clone(parts), func(p stayPart) bool {
		agreed := facts.Agreed(p.ID, guest)
		hasOwn := agreed.First == p.ID && agreed.Terms.Payer != PayerUnset
		return p.ID != instead && p.ConfirmedAt.IsZero() && p.ArrivedOn.IsZero() && !hasOwn
	})
	if len(candidates) == 0 {
		return c, nil
	}
	c.from = nearestPart(candidates, request.Dates, instead)
	c.Agreed = facts.Agreed(c.from.ID, guest)
	var used []Range
	for _, p := range parts {
		if facts.Agreed(p.ID, guest).First == c.Agreed.First {
			used = append(used, p.nights)
		}
	}
	c.Left = c.Agreed.Terms.After(used, request.Dates.From)
	c.Keeps = c.from.ID == instead || c.from.leadsTo(request.Dates, c.Agreed.Terms)
	if !c.from.nights.Overlaps(Range{MinDate, request.Dates.From}) {
		c.deposit = facts.SetFor(c.from.ID).Deposit
	}
	return c, nil
}

// stayParts returns a guest's bookings with their present trust.
func stayParts(v View, guest ID) (all []stayPart, _ error) {
	beds, err := v.Index().BedsOf(guest)
	if err != nil || len(beds) == 0 {
		return nil, err
	}
	a, err := v.Arrival(guest)
	if err != nil {
		return nil, err
	}
	sys, now := v.System(), InstantOf(v.Now())
	for _, bed := range beds {
		r, b, err := bookingOf(v, bed.Booking)
		if CodeOf(err) == NotFound { // hidden from a stopped lead, who must not learn from an error that it exists
			continue
		}
		if err != nil {
			return nil, err
		}
		if sys.OrgOn(b.Facts.GuestOrg, now.Date()) != sys.OrgOn(a.Facts.Org, now.Date()) {
			continue
		}
		part := stayPart{Booking: b, room: r}
		if b.State == StateConfirmed || !b.ArrivedOn.IsZero() {
			part.nights = OwnNights(b.nightsInUse(now), guest, b.GuestsLeft)
		}
		all = append(all, part)
	}
	return all, nil
}

// AgreedTerms reads the statements that [PaymentFacts.Agreed] needs.
func AgreedTerms(v View, org string) (PaymentFacts, error) {
	set, errSet := v.Statements(PaymentSet{}.Kind())
	carried, err := v.Statements(TermsCarried{}.Kind())
	var entries []*Entry
	for _, s := range slices.Concat(set, carried) {
		entries = append(entries, s.Entry)
	}
	slices.SortFunc(entries, compareEntries)
	return PaymentFactsOf(v.System(), v.Actor(), entries, org, DateOf(v.Now())), cmp.Or(errSet, err)
}

// nearestPart returns the named booking, or else the latest that was planned for the first night, or else the closest.
func nearestPart(all []stayPart, nights Range, instead ID) stayPart {
	if i := slices.IndexFunc(all, func(p stayPart) bool { return p.ID == instead }); i >= 0 {
		return all[i]
	}
	first := Range{nights.From, nights.From + 1}
	return slices.MinFunc(all, func(x, y stayPart) int {
		return cmp.Or(cmp.Compare(x.breakTo(nights), y.breakTo(nights)), cmp.Compare(x.breakTo(first), y.breakTo(first)),
			cmp.Compare(y.RequestedAt, x.RequestedAt), cmp.Compare(y.nights.From, x.nights.From))
	})
}

// breakTo counts the nights between the booking and some others, or is -1 if they overlap. It includes nights that were
// given up, because a lead may shorten a booking before finding the next room.
func (p stayPart) breakTo(nights Range) Date {
	from, to := min(p.Facts.Dates.From, p.Dates.From), max(p.Facts.Dates.To, p.Dates.To)
	return max(nights.From-to, from-nights.To, -1)
}

// leadsTo reports whether some nights belong to the same stay. Paying for a whole booking is no promise to pay for the next.
func (p stayPart) leadsTo(nights Range, terms PaymentTerms) bool {
	switch gap := p.breakTo(nights); {
	case gap < 0:
		return true
	case gap > longestBreak:
		return false
	case p.nights.Nights() <= 0 && !p.State.Open():
		return true
	}
	return nights.From > p.Dates.From && (terms.Nights > 0 || !terms.Until.IsZero())
}

// withTerms adds what the guests keep on each booking that a command begins. It needs all the command's drafts, because a
// booking's ID comes from its place among them.
func withTerms(v View, drafts []Draft, instead ID) ([]Draft, error) {
	for i, d := range drafts {
		var terms []Draft
		var err error
		switch f := d.Fact.(type) {
		case *BookingRequested:
			terms, err = carryTerms(v, cmp.Or(f.Booking, SubjectOf(v.Next(i))), d.Subject, &f.Facts, instead)
		case *StayNoted:
			if f.Booking.IsZero() {
				terms, err = carryTerms(v, SubjectOf(v.Next(i)), f.Room, &f.Facts, instead)
			}
		}
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, terms...)
	}
	return drafts, nil
}

// carryTerms gives a booking its first guest's terms, then lets each guest keep their own.
func carryTerms(v View, booking, room ID, request *BookingFacts, instead ID) (drafts []Draft, _ error) {
	if !v.System().actsFor(v.Actor(), request.GuestOrg, DateOf(v.Now())) { // a host who records past nights
		return nil, nil
	}
	whole := &PaymentSet{Org: request.GuestOrg, Booking: booking}
	for i, guest := range request.People {
		c, err := ContinuationOf(v, request, guest, instead)
		switch {
		case err != nil:
			return nil, err
		case c.Agreed.Booking == booking: // a draft that has its own terms
			return nil, nil
		case !c.Keeps && (c.from.Booking == nil || c.Agreed.Terms.Payer != PayerUnset):
			continue
		}
		if i == 0 && c.Keeps {
			whole.Terms = c.Left
			whole.Deposit, err = c.depositIn(v, room, request)
			if err != nil {
				return nil, err
			}
		}
		if kept := c.Agreed; kept.Terms.Payer != PayerUnset || whole.Terms.Payer != PayerUnset {
			kept.Org, kept.Booking = request.GuestOrg, booking
			drafts = append(drafts, Draft{Fact: &kept})
		}
	}
	if whole.Terms.Payer == PayerUnset && whole.Deposit == 0 {
		return drafts, nil
	}
	return slices.Insert(drafts, 0, Draft{Fact: whole}), nil
}

// depositIn returns the deposit that is still due in a room. Another host has not asked for one, and a cheaper room has a
// lower legal limit.
func (c Continuation) depositIn(v View, room ID, request *BookingFacts) (Pence, error) {
	if c.deposit == 0 || c.from.room.ID == room {
		return c.deposit, nil
	}
	r, err := v.Room(room)
	if err != nil || r.HostPerson().IsZero() || r.HostPerson() != c.from.room.HostPerson() {
		return 0, err
	}
	return min(c.deposit, request.Week*Pence(RuleOn("deposit_cap", DateOf(v.Now())).Number)), nil
}
