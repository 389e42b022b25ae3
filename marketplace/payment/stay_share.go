package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// Each night's rent is divided equally among the guests who have the room that night. Each guest's own terms then say
// who pays their part. Packs, agreements and rent owed are all sums of these parts.

// sharer is one guest of a stay.
type sharer struct {
	id     core.ID
	leaves core.Date // MaxDate if they stay to the end
	terms  core.PaymentTerms

	exception bool // a list of arrivals gave them another payer than the default's
	carried   bool // their terms were agreed for another booking
	isUsual   bool // nobody has agreed terms for them

	// Paid nights are counted over all a person's rooms, so that moving does not start them again.
	elsewhere []otherStay
	earlier   core.EarlierNights // what those add up to
	asBooked  core.EarlierNights // the same if no landing were late, on a computer that is only told the sums
}

// otherStay is a guest's nights on another booking with the same trust. An imported stay has no booking.
type otherStay struct {
	booking core.ID
	org     string
	nights  core.Range
	booked  core.Range // with any that a late landing will leave out once the arrival is recorded
}

var allNights = core.Range{From: core.MinDate, To: core.MaxDate}

// seat adds the booking's guests. bookingsOf returns at least the bookings that a person is on.
func (s *Stay) seat(b *Booking, bookingsOf func(core.ID) []*Booking) {
	for _, id := range b.people() {
		g := sharer{id: id, leaves: bookings.OwnNights(allNights, id, b.Left).To}
		if s.facts.Stated == nil {
			g.elsewhere = s.otherStays(id, bookingsOf(id))
		} else {
			g.earlier, g.asBooked = s.statedFor(id)
		}
		if g.leaves > s.nights.From {
			s.guests = append(s.guests, g)
		}
	}
}

func (s *Stay) otherStays(guest core.ID, booked []*Booking) (all []otherStay) {
	for _, other := range booked {
		if other.Booking == s.Booking || !other.usesNights() || !slices.Contains(other.people(), guest) || other.isMissedFor(s.nights) {
			continue
		}
		if s.facts.OrgOn(other.GuestOrg, s.nights.From) == s.facts.OrgOn(s.org, s.nights.From) {
			paid := bookings.StayDaysOfRow(&other.BookingRow, other.Dues).Paid
			all = append(all, otherStay{other.Booking, other.GuestOrg, bookings.OwnNights(paid, guest, other.Left), other.NightsUsed(guest)})
		}
	}
	for _, nights := range s.facts.ImportedNights[guest] {
		all = append(all, otherStay{org: s.org, nights: nights, booked: nights})
	}
	return all
}

func (b *Booking) people() []core.ID {
	if len(b.Everyone) == 0 {
		return []core.ID{b.Arrival}
	}
	return b.Everyone
}

// usesNights is false for a booking that its guest was moved from before they came.
func (b *Booking) usesNights() bool {
	return !b.ArrivedOn.IsZero() || goesAhead(b.State) && b.State != core.StateMoved
}

// isMissedFor reports whether a late flight will take the guest straight to another room, which has some of these nights.
func (b *Booking) isMissedFor(nights core.Range) bool {
	return b.Lands >= nights.From && b.Dates.Overlaps(nights) && len(b.people()) == 1
}

// findTerms gives a guest the terms that were agreed for them, or else the usual ones.
func (s *Stay) findTerms(g *sharer) {
	if s.facts.Stated == nil {
		g.earlier = s.addUp(g.elsewhere)
	}
	agreed := s.facts.Agreed(s.Booking, g.id)
	g.carried = agreed.First != s.Booking && agreed.Terms.Payer != core.PayerUnset
	switch {
	case g.carried && g.earlier.CarriedAt != 0: // stated, so the nights used have been taken off
		g.terms = g.earlier.Carried.Less(0, s.nights.From)
	case g.carried:
		var used []core.Range
		for _, other := range g.elsewhere {
			if s.facts.Agreed(other.booking, g.id).First == agreed.First {
				used = append(used, other.nights)
			}
		}
		g.terms = agreed.Terms.After(used, s.nights.From)
	case agreed.Terms.Payer != core.PayerUnset:
		g.terms = agreed.Terms
	default:
		g.terms, g.exception = s.usualTerms(g)
	}
	g.isUsual = agreed.Terms.Payer == core.PayerUnset
}

func (s Stay) isCarried() bool {
	return slices.ContainsFunc(s.guests, func(g sharer) bool { return g.carried })
}

// addUp counts the nights of other stays that came before this one, and finds the first of them.
func (s *Stay) addUp(others []otherStay) (earlier core.EarlierNights) {
	var used []core.Range
	for _, other := range others {
		used = append(used, other.nights)
		if other.nights.Nights() <= 0 || other.nights.From >= cmp.Or(earlier.From, s.nights.From) {
			continue
		}
		// A list can go back to before the trust's first default, which must not leave the guest without a payer.
		if !other.booking.IsZero() || defaultFor(s.facts, other.org, other.nights.From).Terms.Payer != core.PayerUnset {
			earlier.From, earlier.Org = other.nights.From, other.org
		}
	}
	earlier.Nights = core.NightsBefore(used, s.nights.From)
	return earlier
}

// usualTerms returns the trust's default, less the nights that the guest has already had, unless they have another payer.
func (s *Stay) usualTerms(g *sharer) (_ core.PaymentTerms, isException bool) {
	t := defaultFor(s.facts, cmp.Or(g.earlier.Org, s.org), cmp.Or(g.earlier.From, s.nights.From)).Terms
	if own := ownPayer(s.facts.Entries, g.id); own != core.PayerUnset && own != t.Payer {
		return core.PaymentTerms{Payer: own, When: t.When, ViaTrust: t.ViaTrust && own == core.PayerGuest}, true
	}
	return t.Less(g.earlier.Nights, s.nights.From), false
}

func (g *sharer) paysFrom(firstNight core.Date) core.Date {
	switch t := g.terms; {
	case t.Payer != core.PayerTrust:
		return core.MinDate
	case t.Nights > 0:
		return firstNight + core.Date(t.Nights)
	case !t.Until.IsZero():
		return t.Until + 1
	}
	return core.MaxDate
}

// For returns the stay as it is for one guest, with only their nights, rent and terms.
func (s Stay) For(guest core.ID) Stay {
	if s.Shared() {
		s.only = guest
		s.resolve()
	}
	return s
}

// Shared reports whether several guests divide the rent of some nights.
func (s Stay) Shared() bool { return len(s.guests) > 1 }

// Rent returns the rent of the stay, whoever pays it.
func (s Stay) Rent() core.Pence { return s.part(byTrust | viaTrust | byGuest).Rent }

// Direct returns the rent for some slept nights that does not come through the trust: what guests pay to the host, and
// what nobody is recorded as paying.
func (s Stay) Direct(slept nights.Stay, nights core.Range) (fromGuests, noPayer core.Pence) {
	slept.Began = slept.Paid.From
	for _, g := range s.guests {
		s.only = g.id
		for _, at := range s.paid(byGuest, slept, nights) {
			if g.terms.Payer == core.PayerUnset {
				noPayer += at.Rent
			} else {
				fromGuests += at.Rent
			}
		}
	}
	return fromGuests, noPayer
}

// route is a set of ways in which rent reaches the host.
type route uint8

const (
	byTrust  route = 1 << iota
	viaTrust       // from the guest
	byGuest
)

func (s Stay) routeOn(night core.Date, g *sharer) route {
	switch {
	case !s.only.IsZero() && s.only != g.id:
		return 0
	case night < g.paysFrom(s.nights.From):
		return byTrust
	case g.terms.ViaTrust:
		return viaTrust
	}
	return byGuest
}

func (s Stay) part(routes route) (p Part) {
	for i, at := range s.paid(routes, s.priced, s.nights) {
		if i == 0 {
			p.Nights.From = at.Nights.From
		}
		p.Nights.To, p.Rent = at.Nights.To, p.Rent+at.Rent
	}
	return p
}

// paid returns what is paid by some routes for some nights, divided where the weekly amount changes. It shares out
// running totals, so that guests, payers and months add up to the penny.
func (s Stay) paid(routes route, priced nights.Stay, dates core.Range) (all []nights.AtRent) {
	rentBefore := func(night core.Date) core.Pence {
		priced.Paid = core.Range{From: priced.Began, To: night}
		return priced.Rent()
	}
	for _, at := range priced.ByRent(dates) {
		for rest := at.Nights; rest.Nights() > 0; {
			run, present := s.unchanged(rest)
			next, place := nights.AtRent{Nights: run}, present
			for i := range s.guests {
				g := &s.guests[i]
				if g.leaves <= run.From {
					continue
				}
				if place--; s.routeOn(run.From, g)&routes != 0 {
					next.Week += (at.Week + place) / present
					next.Rent += (rentBefore(run.To)+place)/present - (rentBefore(run.From)+place)/present
				}
			}
			if last := len(all) - 1; last >= 0 && all[last].Nights.To == run.From && all[last].Week == next.Week {
				all[last].Nights.To, all[last].Rent = run.To, all[last].Rent+next.Rent
			} else if next.Week > 0 || next.Rent > 0 {
				all = append(all, next)
			}
			rest.From = run.To
		}
	}
	return all
}

// unchanged returns the first of the nights on which nobody leaves or starts to pay, and how many guests have them.
func (s Stay) unchanged(nights core.Range) (_ core.Range, present core.Pence) {
	for i := range s.guests {
		g := &s.guests[i]
		if g.leaves <= nights.From {
			continue
		}
		present, nights.To = present+1, min(nights.To, g.leaves)
		if from := g.paysFrom(s.nights.From); from > nights.From {
			nights.To = min(nights.To, from)
		}
	}
	return nights, present
}
