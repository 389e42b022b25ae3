package safety

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Displaced is a guest who is staying with someone who is stopped, or is booked or matched with them.
type Displaced struct {
	Subject core.ID // of the stop
	Org     string  // of the guest
	Guests  []core.ID

	Room    *core.Room
	Booking *core.Booking
	Nights  core.Range // that need another bed

	Offer   *core.Offer
	Pairing *core.Pairing

	// CameEarly is set if a guest who has landed does not feel safe there, although the booking has not begun.
	CameEarly bool
	// Unseen is set if a stopped lead requested it, or if no lead of the guest can see the stop.
	Unseen bool
	// StoppedLead names someone whom the stop covers, if they made the request or are a lead at the guest's trust.
	StoppedLead string
	// Warning names the leads whose computers may still pass the guest's new details to the person who is stopped.
	Warning string
}

// DisplacedGuests returns the placements that the stops affect, for all trusts.
func DisplacedGuests(v command.View) ([]Displaced, error) {
	return withDesk(v, func(d *desk) ([]Displaced, error) { return d.displaced(), nil })
}

func (d *desk) displaced() (all []Displaced) {
	stops := d.stops().all
	if len(stops) == 0 {
		return nil
	}
	filter := d.stops().filter
	filter.Booked = true
	for _, row := range d.rooms(filter) {
		s := stops[slices.IndexFunc(stops, func(s *stop) bool { return s.covers(row) })]
		all = append(all, d.displacedFrom(s, row.ID)...)
	}
	for _, person := range filter.Hosts {
		if s := d.stops().about(person)[0]; s.person == person { // not again for a merged record
			all = append(all, d.displacedBy(s)...)
		}
	}
	return all
}

// stillNeeds returns the nights for which a booking's guests would need another bed.
func (d *desk) stillNeeds(b *core.Booking) (nights core.Range, ok bool) {
	state, tonight := b.StateAt(d.now), max(b.Dates.From, d.today)
	staying := !b.ArrivedOn.IsZero() && b.LeftOn.IsZero()
	planned := state.In(core.StateRequested, core.StateAccepted, core.StateConfirmed) && b.Dates.To > d.today
	if staying { // until someone records that they have left
		tonight = d.today
	}
	return core.Range{From: tonight, To: max(b.Dates.To, tonight+1)}, staying || planned && b.LeftOn.IsZero()
}

func (d *desk) displacedFrom(s *stop, room core.ID) (all []Displaced) {
	r, err := d.Room(room)
	if !d.found(err) {
		return nil
	}
	for _, b := range r.Bookings {
		// Most arrivals are never recorded, so the end of a booking does not show that its guest has got away.
		mayBeThere := b.ArrivalOverdue(d.today) && s.since.Date() >= b.Dates.From && s.since.Date() <= b.Dates.To
		if nights, ok := d.stillNeeds(b); (ok || mayBeThere) && !b.Facts.People[0].IsZero() { // zero if the actor is kept from the guest
			x := Displaced{Subject: s.subject(), Guests: b.Guests(), Room: r, Booking: b, Nights: nights, CameEarly: d.cameEarly(r, b)}
			all = append(all, d.withLeads(x, s, b.Facts.GuestOrg, b.Began))
		}
	}
	return all
}

func (d *desk) cameEarly(r *core.Room, b *core.Booking) bool {
	if b.State != core.StateConfirmed || b.Dates.From <= d.today || bookings.FirstLanding(d.View, b) > d.now {
		return false
	}
	return slices.ContainsFunc(d.feedback(r, b).Given, func(a GivenAnswers) bool {
		return a.From == core.SideGuest && a.Safe == core.WishNo && !a.Misfiled
	})
}

func (d *desk) displacedBy(s *stop) (all []Displaced) {
	offers, err := d.index.OffersBy(s.person)
	d.found(err)
	for _, id := range offers {
		o, err := d.Offer(id)
		if !d.found(err) {
			continue
		}
		for _, p := range o.Pairings {
			if p.Facts.Arrival.IsZero() { // the actor is kept from this guest
				continue
			}
			over := o.Facts.Kind.OneOff() && p.Facts.At.Date() < d.today
			if state := p.StateAt(d.now); !over && (state == core.PairingAsked || state == core.PairingAccepted) {
				x := Displaced{Subject: s.person, Guests: ids(p.Facts.Arrival), Offer: o, Pairing: p}
				all = append(all, d.withLeads(x, s, p.Facts.GuestOrg, p.Asked))
			}
		}
	}
	return all
}

func (d *desk) withLeads(x Displaced, s *stop, agreedBy string, request core.Ref) Displaced {
	x.Org = agreedBy
	var ours []core.ID // sharers may now be at different trusts, and each finds a bed for its own
	for i, guest := range x.Guests {
		switch a, err := d.Arrival(guest); {
		case !d.found(err):
		case d.sys.IsLeadAt(d.me, a.Facts.Org, d.today):
			x.Org, ours = a.Facts.Org, append(ours, guest)
		case i == 0:
			x.Org = a.Facts.Org
		}
	}
	if len(ours) > 0 && !d.isCoordinator() {
		x.Guests = ours
	}
	isTheirLead := func(r reader) bool { return d.sys.IsLeadAt(r.Actor, x.Org, d.today) }
	_, asker := d.sys.StandingOf(request)
	x.Unseen = slices.Contains(s.hidden, asker.Person) || !slices.ContainsFunc(d.readersFor(x.Org, s.hidden), isTheirLead)
	for _, r := range d.leadsAndCoordinators() {
		if slices.Contains(s.hidden, r.Person) && (isTheirLead(r) || r.Person == asker.Person) {
			x.StoppedLead = d.personName(r.Person)
		}
	}
	x.Warning = d.unheardWarning(x.Org, s.hidden)
	return x
}

// Attention is what a lead or coordinator needs to do. Package today words it.
type Attention struct {
	Incidents []IncidentDue
	Corrected []Incident // the actor's own reports, whatever their role
	Displaced []Displaced
	Stops     []Stop // for a coordinator to review
	Awaited   bool   // see [StopsAwaited]

	Vacancies   []arrivals.NameTeam // roles for guests that a stopped person still holds
	Avoided     []arrivals.NameTeam // other roles, held by one of the guest's [AvoidedMembers]
	Unconfirmed []core.ID           // see [ConfirmComputers]
	Unheard     map[core.ID]string  // by guest; as [Displaced.Warning]
	Lengthened  []LaterDeparture

	Renewals  []Approval // that expire within 60 days, or expired as recently
	Unchecked int        // people who are waiting, if approval is required

	ChangedHomes []ChangedHome

	UnhappyHosts  []GivenAnswers // see [FollowUpHost]
	UnhappyGuests []GivenAnswers // see [FollowUpGuest]

	OwnStops  []OwnStop
	Oversight Oversight
}

// IncidentDue is an open incident that needs the actor.
type IncidentDue struct {
	Incident
	First   bool         // it goes before every other task
	Quiet   core.Instant // the time of its last note, if that is over 7 days ago
	Passed  bool         // someone has passed it to the actor, and there has been no note since
	Deleted bool         // it will soon be deleted
}

const (
	day       core.Instant = 24 * 60 * 60
	quietDays              = 7
	newsDays               = 14
)

// AttentionOf returns what needs the actor. orgs are the trusts that they are responsible for.
func AttentionOf(v command.View, orgs []string) (Attention, error) {
	return withDesk(v, func(d *desk) (a Attention, _ error) {
		a.Corrected = d.correctedReports()
		if !isStaff(d.me) {
			return a, nil
		}
		a.Incidents = d.incidentsDue(orgs)
		a.Awaited = d.stops().awaited
		a.Unconfirmed = d.unconfirmedOwners()
		a.Displaced = slices.DeleteFunc(d.displaced(), func(x Displaced) bool {
			booked := x.Booking != nil && slices.Contains(orgs, x.Booking.Facts.GuestOrg) // only they can end it
			return !booked && !slices.Contains(orgs, x.Org) && !(x.Unseen && d.isCoordinator())
		})
		if d.isCoordinator() {
			a.Stops = d.stopsToReview()
		}
		a.Vacancies, a.Unheard = d.vacancies(orgs), d.unheard(orgs)
		a.Avoided = d.avoidedContacts(orgs, a.Vacancies)
		a.Lengthened = d.laterDepartures()
		a.Renewals, a.Unchecked, a.ChangedHomes = d.approvalsDue(orgs)
		a.UnhappyHosts, a.UnhappyGuests = d.unhappy(orgs)
		a.OwnStops, a.Oversight = d.ownStops(), d.oversight()
		return a, nil
	})
}

func (d *desk) incidentsDue(orgs []string) (all []IncidentDue) {
	for _, x := range d.incidents() {
		if x.ended || x.reporterOnly {
			continue
		}
		owner := d.ownerOf(x)
		isMine := owner == d.me.Person
		oversees := x.kind == KindSafety && !d.leavesToCoordinator(x)

		due := IncidentDue{Deleted: d.nearsDeletion(x)}
		if !owner.IsZero() && d.now >= x.lastEvent()+quietDays*day {
			due.Quiet = x.lastEvent()
		}
		last := x.read[len(x.read)-1]
		due.Passed = isMine && last.fields[fieldAct] == actTake && last.by != owner

		// A lead who reported a safety incident has done their part, and has the task of moving the guest.
		// There is no such task if her bed is outside Settle.
		hasActed := x.reporter() == d.me.Person && (x.kind != KindSafety || !x.place().IsZero())
		isForMyTrust := slices.Contains(orgs, x.thread.org) && !hasActed
		shouldTake := d.isCoordinator() || oversees || isForMyTrust
		untaken := owner.IsZero() && shouldTake

		isNeglected := due.Deleted || !due.Quiet.IsZero()
		mustSaveIt := due.Deleted && d.isCoordinator()
		answersForIt := isMine || oversees || mustSaveIt
		chased := isNeglected && answersForIt

		if untaken || chased || due.Passed {
			due.Incident = d.describeIncident(x)
			due.First = oversees && (untaken || !due.Quiet.IsZero())
			all = append(all, due)
		}
	}
	return all
}

// stopsToReview returns the stops that began, or whose incident closed, recently, unless an incident about them is open.
func (d *desk) stopsToReview() (all []Stop) {
	var listed []core.ID
	for _, s := range slices.Backward(d.stops().all) {
		if slices.Contains(listed, s.subject()) {
			continue
		}
		listed = append(listed, s.subject())
		if d.needsReview(s) {
			all = append(all, d.describeStop(s))
		}
	}
	return all
}

// ownStops returns the user's stops of the last week. A computer that is silent for longer warns its own user.
func (d *desk) ownStops() (all []OwnStop) {
	for _, s := range d.stops().all {
		if s.by != d.me.Person || s.since.Date() < d.today-7 {
			continue
		}
		own := OwnStop{Subject: s.subject(), Name: d.describeStop(s).Name, Since: s.since, HiddenFrom: s.hidden}
		own.Entries = []core.Ref{s.read[0].entries[0].Ref}
		all = append(all, own)
	}
	return all
}

func (d *desk) needsReview(s *stop) bool {
	var latest core.Instant
	if s.by != d.me.Person || s.namesake {
		latest = s.since
	}
	for _, x := range d.incidents() {
		if x.place() != s.subject() || x.kind != KindSafety || x.reporterOnly {
			continue
		}
		if !x.ended {
			return false
		}
		latest = max(latest, x.lastEvent())
	}
	return d.now < latest+newsDays*day
}

func (d *desk) approvalsDue(orgs []string) (renewals []Approval, unchecked int, changed []ChangedHome) {
	required := d.policy().Required
	anyApproved := cached(d, ListApprovals, d.readAllApprovals)
	if !required && !anyApproved {
		return nil, 0, nil
	}
	mine := func(p *core.Person) bool {
		return p.ID != d.me.Person && slices.Contains(orgs, p.Org) && !d.stops().people[p.ID]
	}
	for _, a := range d.approvals(mine) {
		switch {
		case a.State != Waiting && max(a.Until-d.today, d.today-a.Until) <= renewalDays:
			a.Name = d.personName(a.Person)
			renewals = append(renewals, a)
		case a.State != Approved && required:
			unchecked++
		}
	}
	return renewals, unchecked, d.changedHomes(mine)
}

// OwnStop is a stop that the user made recently.
type OwnStop struct {
	Subject    core.ID
	Name       string
	Since      core.Instant
	Entries    []core.Ref
	HiddenFrom []core.ID
}
