package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// A move, a replacement, a new sharer and reinstating all make a second booking for one stay. This file decides which
// booking a new one continues, and what it keeps.

// longestBreak is how many nights can separate two parts of one stay, such as in a hotel or after a postponed flight.
const longestBreak = 31

// Continuation is what one guest brings to a new booking from their nearest other booking with the same trust.
type Continuation struct {
	Agreed core.TermsCarried // on that booking; zero if they have none
	Left   core.PaymentTerms // of those terms, on the new booking's first night
	Keeps  bool              // false if Settle cannot tell that it is the same stay

	from    stayPart
	deposit core.Pence // if they have not moved in, and so may not have paid it
}

// stayPart is one of a guest's bookings.
type stayPart struct {
	*core.Booking
	room   *core.Room
	nights core.Range // that the guest has had, or is confirmed for
}

// ContinuationOf answers for one guest of a request. instead is the booking that the request replaces, if the lead named one.
func ContinuationOf(v command.View, request *core.BookingFacts, guest, instead core.ID) (c Continuation, _ error) {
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
		hasOwn := agreed.First == p.ID && agreed.Terms.Payer != core.PayerUnset
		return p.ID != instead && p.ConfirmedAt.IsZero() && p.ArrivedOn.IsZero() && !hasOwn
	})
	if len(candidates) == 0 {
		return c, nil
	}
	c.from = nearestPart(candidates, request.Dates, instead)
	c.Agreed = facts.Agreed(c.from.ID, guest)
	var used []core.Range
	for _, p := range parts {
		if facts.Agreed(p.ID, guest).First == c.Agreed.First {
			used = append(used, p.nights)
		}
	}
	c.Left = c.Agreed.Terms.After(used, request.Dates.From)
	c.Keeps = c.from.ID == instead || c.from.leadsTo(request.Dates, c.Agreed.Terms)
	if !c.from.nights.Overlaps(core.Range{From: core.MinDate, To: request.Dates.From}) {
		c.deposit = facts.SetFor(c.from.ID).Deposit
	}
	return c, nil
}

// stayParts returns a guest's bookings with their present trust.
func stayParts(v command.View, guest core.ID) (all []stayPart, _ error) {
	beds, err := v.Index().BedsOf(guest)
	if err != nil || len(beds) == 0 {
		return nil, err
	}
	a, err := v.Arrival(guest)
	if err != nil {
		return nil, err
	}
	sys, now := v.System(), core.InstantOf(v.Now())
	for _, bed := range beds {
		r, b, err := BookingOf(v, bed.Booking)
		if core.CodeOf(err) == core.NotFound { // hidden from a stopped lead, who must not learn from an error that it exists
			continue
		}
		if err != nil {
			return nil, err
		}
		if sys.OrgOn(b.Facts.GuestOrg, now.Date()) != sys.OrgOn(a.Facts.Org, now.Date()) {
			continue
		}
		part := stayPart{Booking: b, room: r}
		if b.State == core.StateConfirmed || !b.ArrivedOn.IsZero() {
			part.nights = OwnNights(NightsInUse(b, now), guest, b.GuestsLeft)
		}
		all = append(all, part)
	}
	return all, nil
}

// AgreedTerms reads the statements that [PaymentFacts.Agreed] needs.
func AgreedTerms(v command.View, org string) (PaymentFacts, error) {
	set, errSet := v.Statements(core.PaymentSet{}.Kind())
	carried, err := v.Statements(core.TermsCarried{}.Kind())
	var entries []*core.Entry
	for _, s := range slices.Concat(set, carried) {
		entries = append(entries, s.Entry)
	}
	slices.SortFunc(entries, core.CompareEntries)
	return PaymentFactsOf(v.System(), v.Actor(), entries, org, core.DateOf(v.Now())), cmp.Or(errSet, err)
}

// nearestPart returns the named booking, or else the latest that was planned for the first night, or else the closest.
func nearestPart(all []stayPart, nights core.Range, instead core.ID) stayPart {
	if i := slices.IndexFunc(all, func(p stayPart) bool { return p.ID == instead }); i >= 0 {
		return all[i]
	}
	first := core.Range{From: nights.From, To: nights.From + 1}
	return slices.MinFunc(all, func(x, y stayPart) int {
		return cmp.Or(cmp.Compare(x.breakTo(nights), y.breakTo(nights)), cmp.Compare(x.breakTo(first), y.breakTo(first)),
			cmp.Compare(y.RequestedAt, x.RequestedAt), cmp.Compare(y.nights.From, x.nights.From))
	})
}

// breakTo counts the nights between the booking and some others, or is -1 if they overlap. It includes nights that were
// given up, because a lead may shorten a booking before finding the next room.
func (p stayPart) breakTo(nights core.Range) core.Date {
	from, to := min(p.Facts.Dates.From, p.Dates.From), max(p.Facts.Dates.To, p.Dates.To)
	return max(nights.From-to, from-nights.To, -1)
}

// leadsTo reports whether some nights belong to the same stay. Paying for a whole booking is no promise to pay for the next.
func (p stayPart) leadsTo(nights core.Range, terms core.PaymentTerms) bool {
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

// WithTerms adds what the guests keep on each booking that a command begins. It needs all the command's drafts, because a
// booking's ID comes from its place among them.
func WithTerms(v command.View, drafts []core.Draft, instead core.ID) ([]core.Draft, error) {
	for i, d := range drafts {
		var terms []core.Draft
		var err error
		switch f := d.Fact.(type) {
		case *core.BookingRequested:
			terms, err = carryTerms(v, cmp.Or(f.Booking, core.SubjectOf(v.Next(i))), d.Subject, &f.Facts, instead)
		case *core.StayNoted:
			if f.Booking.IsZero() {
				terms, err = carryTerms(v, core.SubjectOf(v.Next(i)), f.Room, &f.Facts, instead)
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
func carryTerms(v command.View, booking, room core.ID, request *core.BookingFacts, instead core.ID) (drafts []core.Draft, _ error) {
	if !v.System().ActsFor(v.Actor(), request.GuestOrg, core.DateOf(v.Now())) { // a host who records past nights
		return nil, nil
	}
	whole := &core.PaymentSet{Org: request.GuestOrg, Booking: booking}
	for i, guest := range request.People {
		c, err := ContinuationOf(v, request, guest, instead)
		switch {
		case err != nil:
			return nil, err
		case c.Agreed.Booking == booking: // a draft that has its own terms
			return nil, nil
		case !c.Keeps && (c.from.Booking == nil || c.Agreed.Terms.Payer != core.PayerUnset):
			continue
		}
		if i == 0 && c.Keeps {
			whole.Terms = c.Left
			whole.Deposit, err = c.depositIn(v, room, request)
			if err != nil {
				return nil, err
			}
		}
		if kept := c.Agreed; kept.Terms.Payer != core.PayerUnset || whole.Terms.Payer != core.PayerUnset {
			kept.Org, kept.Booking = request.GuestOrg, booking
			drafts = append(drafts, core.Draft{Fact: &kept})
		}
	}
	if whole.Terms.Payer == core.PayerUnset && whole.Deposit == 0 {
		return drafts, nil
	}
	return slices.Insert(drafts, 0, core.Draft{Fact: whole}), nil
}

// depositIn returns the deposit that is still due in a room. Another host has not asked for one, and a cheaper room has a
// lower legal limit.
func (c Continuation) depositIn(v command.View, room core.ID, request *core.BookingFacts) (core.Pence, error) {
	if c.deposit == 0 || c.from.room.ID == room {
		return c.deposit, nil
	}
	r, err := v.Room(room)
	if err != nil || r.HostPerson().IsZero() || r.HostPerson() != c.from.room.HostPerson() {
		return 0, err
	}
	return min(c.deposit, request.Week*core.Pence(command.RuleOn("deposit_cap", core.DateOf(v.Now())).Number)), nil
}

// NightsInUse returns the nights that were slept, or are requested or agreed.
func NightsInUse(b *core.Booking, now core.Instant) core.Range {
	if b.ArrivedOn.IsZero() && b.StateAt(now).In(core.StateRequested, core.StateAccepted, core.StateConfirmed, core.StateConflict) {
		return b.Dates
	}
	return b.Stay(nil)
}
