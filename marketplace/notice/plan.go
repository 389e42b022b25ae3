package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// The plan_ files work out what a host or volunteer has agreed to do next. Package coming has the result, and its words.

// PlanOf returns the plan of a booking or pairing, without its texts. It is empty if there is none.
func (d *Desk) PlanOf(agreement core.ID) coming.Plan {
	if agreement.IsZero() {
		return coming.Plan{}
	}
	scope := &Scope{About: agreement}
	plans := d.stayPlans(d.store.BookingRows(scope))
	if len(plans) == 0 {
		plans = d.helpPlans(d.store.PairingRows(scope))
	}
	if len(plans) == 0 {
		return coming.Plan{}
	}
	return plans[0]
}

// StayPlan returns the described plan of a booking, for someone who manages it.
func (d *Desk) StayPlan(booking core.ID) coming.Plan {
	p := d.PlanOf(booking)
	if p.ID.IsZero() {
		return p
	}
	if p.Person == d.Me.Person {
		p.Untold = d.asBooked(booking)
	}
	d.DescribePlan(&p)
	return p
}

// OwnHelp returns the described plan of help that the user has accepted or is asked for. Otherwise it is empty.
func (d *Desk) OwnHelp(pairing core.ID) coming.Plan {
	if pairing.IsZero() {
		return coming.Plan{}
	}
	own := slices.DeleteFunc(d.store.PairingRows(&Scope{About: pairing}), func(p PairingRow) bool {
		isOpen := p.State == core.PairingAsked || p.State == core.PairingAccepted
		return !isOpen || p.Volunteer != d.Me.Person
	})
	plans := d.helpPlans(own)
	if len(plans) == 0 {
		return coming.Plan{}
	}
	d.DescribePlan(&plans[0])
	return plans[0]
}

// OwnPlansAhead returns what the user has agreed to and has yet to do, the soonest first.
func (d *Desk) OwnPlansAhead() []coming.Plan {
	stays := slices.DeleteFunc(d.store.BookingsOfHost(d.Me.Person, d.Today+1), func(b BookingRow) bool {
		return b.IsSuspended || !b.State.In(core.StateAccepted, core.StateConfirmed)
	})
	help := slices.DeleteFunc(d.store.PairingsOfVolunteer(d.Me.Person), func(p PairingRow) bool {
		hasADay := !p.Meeting.IsZero() || p.Help == core.OfferBuddy
		isPast := max(p.Meeting, p.Guest.Lands) <= d.Now-day
		return p.State != core.PairingAccepted || !hasADay || isPast
	})
	return coming.Ahead(append(d.stayPlans(stays), joinOutings(d.helpPlans(help))...), d.Now)
}

// OwnCurrentPlans returns the stays in the rooms that the user manages, and their help, unless those are over.
func (d *Desk) OwnCurrentPlans() []coming.Plan {
	stays := slices.DeleteFunc(d.store.BookingsOfHost(d.Me.Person, d.Today), func(b BookingRow) bool { return !b.IsClaimed })
	return append(d.stayPlans(stays), d.helpPlans(d.store.PairingsOfVolunteer(d.Me.Person))...)
}

var planStates = map[core.BookingState]coming.State{
	core.StateRequested: coming.Asked,
	core.StateAccepted:  coming.Accepted,
	core.StateConfirmed: coming.Confirmed,
	core.StateArrived:   coming.Started,
	core.StateCancelled: coming.Cancelled,
	core.StateWithdrawn: coming.Cancelled,
}

func (d *Desk) stayPlans(rows []BookingRow) (all []coming.Plan) {
	for i := range rows {
		b := &rows[i]
		p := coming.Plan{ID: b.ID, Person: b.Host, GuestOrg: b.GuestOrg, Agreed: b.AcceptedAt, Room: b.Room, Dates: b.Dates, Week: b.Week}
		p.Dates.From = cmp.Or(b.ArrivedOn, b.Dates.From)
		if b.LeftOn > b.ArrivedOn {
			p.Dates.To = b.LeftOn
		}
		p.AgreedDates, p.AgreedWeek = p.Dates, p.Week
		if b.Deadline.IsZero() || b.Deadline >= d.Now {
			p.State = planStates[b.State]
		}
		d.chooseLead(&p, LeadChoice{Guest: b.Guest.Arrival, Named: b.Guest.leadAt(b.GuestOrg), Asked: b.Lead})

		for _, guest := range d.store.PartyOf(b.ID) {
			p.Guests = append(p.Guests, d.hostsGuest(&p, &guest))
		}
		if len(p.Guests) > 0 {
			p.FirstNight = d.store.FirstNight(p.ID, p.Dates, p.Guests[0].Lands, 0)
		}
		all = append(all, p)
	}
	return all
}

func (d *Desk) hostsGuest(p *coming.Plan, row *GuestRow) coming.Guest {
	g := coming.Guest{Arrival: row.Arrival, Closed: row.Closed, Airport: row.Airport}
	g.Lands = d.landingForHost(p.ID, row.Arrival, row.Lands, p.Dates.From)
	if !p.Agreed.IsZero() && !g.Lands.IsZero() {
		news := Agreement{ID: p.ID, Arrival: g.Arrival, Room: p.Room, Stage: Confirmed, Since: p.Agreed, Lands: g.Lands, Moved: row.moved()}
		d.keepLandingNews(&news)
		if news.Arrival == g.Arrival {
			g.Moved = news.Moved
		}
	}

	landsLongBefore := g.Lands.Date() < p.Dates.From-1
	if g.Moved.IsZero() && landsLongBefore {
		g.Lands = 0
	}
	if p.State == coming.Confirmed && !g.Lands.IsZero() {
		g.Pickup = d.pickupOf(p, &g)
	}
	return g
}

// helpPlans leaves out the help of volunteers who have left.
func (d *Desk) helpPlans(rows []PairingRow) (all []coming.Plan) {
	for i := range rows {
		row := &rows[i]
		if row.VolunteerHasLeft {
			continue
		}
		p := coming.Plan{
			ID: row.ID, Person: row.Volunteer, GuestOrg: row.GuestOrg, State: coming.Asked, Agreed: row.AnsweredAt,
			Help: row.Help, Offer: row.Offer, Meeting: cmp.Or(row.Meeting, row.Guest.Lands),
		}
		guest := volunteersGuest(row)
		if row.State == core.PairingAccepted {
			p.State = coming.Confirmed
		}
		if p.State == coming.Confirmed && p.Help == core.OfferPickup {
			guest.Redirected = d.redirected(p.ID, guest.Arrival, p.Meeting, p.Agreed)
		}
		p.Guests = []coming.Guest{guest}
		d.chooseLead(&p, LeadChoice{Guest: guest.Arrival, Named: row.Guest.leadAt(row.GuestOrg), Asked: row.Lead})
		all = append(all, p)
	}
	return all
}

// volunteersGuest only gives a driver the landing.
func volunteersGuest(p *PairingRow) coming.Guest {
	row := &p.Guest
	g := coming.Guest{Arrival: row.Arrival, Pairing: p.ID, Closed: row.Closed, Airport: row.Airport, NewAirport: row.AirportSince > p.AskedAt}
	if p.Help != core.OfferPickup {
		return g
	}

	g.Lands = p.Meeting
	if row.HasRecord {
		g.Lands = row.Lands
	}
	if row.LandsSince >= p.AskedAt && g.Lands != p.Meeting {
		g.Moved = row.LandsSince
	}
	if g.NewAirport {
		g.Moved = max(g.Moved, row.AirportSince)
	}
	return g
}

// chooseLead takes the helper, and when they agreed, from the plan.
func (d *Desk) chooseLead(p *coming.Plan, choice LeadChoice) {
	choice.Helper, choice.Agreed = p.Person, p.Agreed
	lead := d.LeadOf(choice)
	p.Lead, p.LeadChanged = lead.Person, lead.Changed
	p.LeadPhoneIn = d.PhoneIn(lead)
}

// joinOutings makes one plan of each outing's guests who have the same lead and are still expected.
func joinOutings(plans []coming.Plan) (joined []coming.Plan) {
	for _, p := range plans {
		outing := waiting.OutingKeyOf(p.Help, p.Offer, p.Meeting)
		i := slices.IndexFunc(joined, func(first coming.Plan) bool {
			isSameOuting := outing.Same(waiting.OutingKeyOf(first.Help, first.Offer, first.Meeting))
			return isSameOuting && p.Lead == first.Lead && p.GuestOrg == first.GuestOrg && p.InDoubt() == first.InDoubt()
		})
		if i < 0 {
			joined = append(joined, p)
			continue
		}
		joined[i].Guests = append(joined[i].Guests, p.Guests...)
		joined[i].LeadChanged = max(joined[i].LeadChanged, p.LeadChanged)
	}
	return joined
}
