package markettest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

const oneDay core.Instant = 24 * 60 * 60

// helpKinds is the help that leads look for: one-off and ongoing, of both versions of an offer.
var helpKinds = []core.OfferKind{
	core.OfferPickup, core.OfferBuddy, core.OfferKeys, core.OfferExam,
	core.OfferNI, core.OfferShopping, core.OfferFamily, core.OfferKit,
}

// need is the diary's record that Settle has taken on finding a volunteer.
type need struct {
	who  core.ID
	kind core.OfferKind
}

// beginHelp has the hosts volunteer. A coordinator's computer keeps some offers, so no one computer decides for a person.
func (y *year) beginHelp() {
	for _, c := range y.staff {
		if c.home.IsZero() {
			continue
		}
		r := y.random(c.n, 1)
		for _, kind := range helpKinds {
			if chance(r, 60) {
				keeper := oneOf(r, []*colleague{c, y.staff[1]})
				facts := core.OfferFacts{Kind: kind, Volunteer: c.d.Person, Org: c.org, Capacity: 1 + r.IntN(3)}
				y.offers[keeper.d.Do(volunteers.MakeOffer{Facts: facts}).Began[0]] = c
			}
		}
		y.describe(c, r)
	}
	both := y.staff[len(y.staff)-1] // a host who can read what is sealed for leads
	y.manage(members.ChangeRoles{Person: both.d.Person, Org: both.org, Roles: core.RoleLead | core.RoleHost | core.RoleVolunteer})
}

// drawHelp adds the events that concern volunteers.
func (y *year) drawHelp(r *rand.Rand, add func(core.Date, string, func(*year, *rand.Rand))) {
	for _, n := range y.newcomers {
		before := func(days int) core.Date { return n.lands.Date() - core.Date(1+r.IntN(days)) }
		add(before(14), n.name+" has a welcome call", func(y *year, r *rand.Rand) { y.welcomeCall(n, r) })
		add(n.lands.Date()+core.Date(r.IntN(n.nights)), n.name+" wants to move", func(y *year, _ *rand.Rand) { y.wishToMove(n) })
		switch p := r.IntN(100); {
		case p < 10:
			add(before(10), n.name+" will land at Stansted", func(y *year, _ *rand.Rand) {
				y.correct(n, func(f *core.ArrivalFacts) { f.Airport = "STN" })
			})
		case p < 20:
			add(before(10), n.name+" will bring a partner", func(y *year, _ *rand.Rand) {
				y.correct(n, func(f *core.ArrivalFacts) { f.Needs |= core.NeedCouple })
			})
		}
	}
	for _, e := range []struct {
		everyDays int
		text      string
		happen    func(*year, *rand.Rand)
	}{
		{8, "Leads match everyone who is waiting", (*year).matchCohorts},
		{8, "A volunteer stops", (*year).stopHelping},
		{25, "A volunteer changes their limit", func(y *year, r *rand.Rand) { y.describe(y.offers[oneOf(r, sorted(y.offers))], r) }},
		{40, "A colleague who came years ago wants exam practice", (*year).recordColleague},
		{40, "A lead adds an event to the directory", (*year).listEvent},
	} {
		for range y.days / e.everyDays {
			add(y.anyDay(r), e.text, e.happen)
		}
	}
}

func (y *year) describe(c *colleague, r *rand.Rand) {
	away := y.Today() + core.Date(r.IntN(40))
	profile := volunteers.VolunteerProfile{Limit: 1 + r.IntN(4), Away: []core.Range{{From: away, To: away + 5}}, FromAbroad: chance(r, 50)}
	if y.here(c) && y.try(c, volunteers.DescribeVolunteer{Profile: profile}) {
		c.limit = profile.Limit
	}
}

func (y *year) correct(n *newcomer, change func(*core.ArrivalFacts)) {
	if lead := y.leadOf(n.org); lead.knows(n) {
		facts := lead.d.replica().arrivals[n.id].Facts
		change(&facts)
		y.try(lead, arrivals.ChangeArrival{Arrival: n.id, Facts: facts})
	}
}

// welcomeCall starts a newcomer's journey, and asks for the help that they want.
func (y *year) welcomeCall(n *newcomer, r *rand.Rand) {
	lead := y.leadOf(n.org)
	y.try(lead, command.Batch{Commands: []command.Command{
		arrivals.RecordAnswers{Arrival: n.id, Buddy: core.WishYes, Texts: map[core.Field]string{
			core.FieldContactBy: "Message " + n.phone(), core.FieldWorries: n.worry(), core.FieldMatchBy: guests.MatchByOrigin,
		}},
		arrivals.NameTeam{Arrival: n.id, Role: core.TeamManager, Name: oneOf(r, y.staff).name},
		arrivals.TickStep{Arrival: n.id, Step: core.DayStart, State: core.StepPlanned, On: n.lands.Date() + 7},
		arrivals.PlanNextHome{Arrival: n.id, Home: core.NextHome{State: core.HomeLooking}},
	}})
	y.askInTurn(lead, match.Request{Need: match.Need{Arrival: n.id, Kind: oneOf(r, helpKinds[1:]), At: n.lands + oneDay/8}})
}

func (y *year) askInTurn(c *colleague, requests ...match.Request) (asked bool) {
	y.try(c, match.AskInTurn{Requests: requests, Each: func(i int, pairing core.ID, err error) {
		if err == nil {
			y.needs[need{requests[i].Arrival, requests[i].Kind}], asked = pairing, true
		}
	}})
	return asked
}

// matchCohorts has three leads match at once, some of them cut off until they next start work.
func (y *year) matchCohorts(r *rand.Rand) {
	kind := oneOf(r, helpKinds[:2])
	var leads []*colleague
	for range 3 {
		if c := y.someone(r, core.RoleLead); c != nil && y.here(c) {
			if leads = append(leads, c); chance(r, 40) {
				c.d.Offline()
			}
		}
	}
	for _, c := range leads {
		y.askInTurn(c, readAt(y, c, match.Propose, match.Choice{Kind: kind}).Ask(nil).Requests...)
	}
}

// readAt runs a query on a colleague's computer.
func readAt[Q, A any](y *year, c *colleague, query func(command.View, Q) (A, error), q Q) A {
	answer, err := match.Read(context.Background(), sourceOf(c.d), query, q)
	if err != nil {
		y.breaks("world", "%s cannot look up volunteers: %v", c.name, err)
	}
	return answer
}

func sourceOf(d *Device) match.Source {
	if source, ok := d.store.(match.Source); ok {
		return source
	}
	return d
}

// help is a pairing with its offer and volunteer.
type help struct {
	*core.Pairing
	offer *core.Offer
	by    *colleague
}

func (h help) need() need { return need{h.Facts.Arrival, h.offer.Facts.Kind} }

func (y *year) helpWhere(wanted func(help) bool) (all []help) {
	for _, id := range sorted(y.offers) {
		o, by := y.Offer(id), y.offers[id]
		for _, p := range o.Pairings {
			if h := (help{p, o, by}); wanted(h) {
				all = append(all, h)
			}
		}
	}
	return all
}

func (y *year) isHelping(h help) bool { return h.State == core.PairingAccepted && y.here(h.by) }

func (y *year) stopHelping(r *rand.Rand) {
	if all := y.helpWhere(y.isHelping); len(all) > 0 {
		if h := oneOf(r, all); y.try(h.by, volunteers.StopHelping{Pairing: h.ID}) {
			y.narrate("It is %s, for %s", h.by.name, y.inWords(h.need()))
			y.needs[h.need()] = h.ID
		}
	}
}

func (y *year) recordColleague(r *rand.Rand) {
	org := oneOf(r, trusts)
	lead := y.leadOf(org)
	y.Later()
	id := lead.d.Do(arrivals.RecordColleague{Org: org, Personal: core.Personal{Given: "Chipo", Family: fmt.Sprint(r.Uint32())}}).Began[0]
	y.askInTurn(lead, match.Request{Need: match.Need{Arrival: id, Kind: core.OfferExam}})
}

func (y *year) listEvent(r *rand.Rand) {
	org := oneOf(r, trusts)
	tea := directory.Details{Category: directory.Event, Name: "Welcome tea", Date: y.Today() + 14, Address: "Education centre"}
	y.leadOf(org).d.Do(directory.Of(y.System(), nil, org, y.Today()).Save(directory.Item{Details: tea}))
	y.try(y.leadOf(org), members.SetMailDomains{Domains: "example.org"})
}

// answerInOwnTime is a volunteer who may take days to answer, on whichever computer they have.
func (y *year) answerInOwnTime(c *colleague, o *core.Offer, p *core.Pairing, r *rand.Rand) {
	switch state := p.StateAt(y.Instant()); {
	case state == core.PairingAsked && p.ConsentAt.IsZero() && chance(r, 35):
		if !chance(r, 75) || !y.try(c, volunteers.AcceptPairing{Pairing: p.ID, Phone: "01632 960 001"}) {
			y.try(c, volunteers.AnswerPairing{Pairing: p.ID})
		}
	case state != core.PairingAccepted:
	case o.Facts.Kind.OneOff():
		if p.Facts.At < y.Instant() {
			y.try(c, volunteers.FinishPairing{Pairing: p.ID, To: core.PairingDone})
		} else if a := c.d.replica().arrivals[p.Facts.Arrival]; a != nil && o.Facts.Kind == core.OfferPickup && volunteers.IsPickupOutdated(a, p) {
			y.try(c, volunteers.StillGo{Pairing: p.ID, Lands: a.Facts.At, Airport: a.Facts.Airport})
		}
	case max(p.AnsweredAt, c.d.replica().arrivals[p.Facts.Arrival].Facts.At) < y.Instant()-(volunteers.BuddyDays-3)*oneDay:
		y.try(c, volunteers.FinishPairing{Pairing: p.ID, To: core.PairingEnded})
		delete(y.needs, need{p.Facts.Arrival, o.Facts.Kind})
	case chance(r, 3):
		y.try(c, volunteers.LogContact{Pairing: p.ID})
	}
}

// followSearches has a lead, now and then, restart or stop the searches that have run out.
func (y *year) followSearches(c *colleague, affairs core.Affairs) {
	if len(affairs.Orgs) == 0 || (int(y.Today())+c.n)%14 != 0 {
		return
	}
	for _, s := range readAt(y, c, match.Searches, nil) {
		if s.State == bookings.CallRanOut && slices.Contains(affairs.Orgs, s.Org) && !y.askInTurn(c, match.Request{Need: s.Need}) {
			y.try(c, match.StopSearch{Arrival: s.Arrival, Kind: s.Kind})
			delete(y.needs, need{s.Arrival, s.Kind})
		}
	}
}

// performDuties has a lead's computer do what is due, as a store does whenever it is used.
func (y *year) performDuties(c *colleague) {
	r := c.d.replica()
	actor, ok := r.sys.ActorOf(c.d.ID)
	if !ok || c.revoked || !actor.Roles.Has(core.RoleLead) {
		return
	}
	if c.d.store != nil {
		c.d.Do(looking(func(command.View) {}))
		return
	}
	if y.noteHolding(c.d); y.safety {
		y.doSafetyDuties(c)
	}
	ours := func(p *core.Pairing) bool { return y.isOpen(p) && actor.Speaks(p.Facts.GuestOrg) }
	for _, id := range idsWhere(r.offers, func(o *core.Offer) bool { return slices.ContainsFunc(o.Pairings, ours) }) {
		c.d.Do(deciding(func(v command.View) ([]core.Draft, error) { return duty.OfOffer(v, r.offers[id]) }))
	}
	recent := func(call core.Call) bool { return !call.Ended || call.At > y.Instant()-3*oneDay }
	for _, id := range idsWhere(r.arrivals, func(a *core.Arrival) bool { return slices.ContainsFunc(a.Calls, recent) }) {
		c.d.Do(bookings.AdvanceCalls{Arrival: id, Again: new(core.Instant)})
	}
	c.d.TakeTurns()
}

func (y *year) isOpen(p *core.Pairing) bool {
	return p.State == core.PairingAccepted || p.StateAt(y.Instant()) == core.PairingAsked
}

// deciding is a function as a command.
type deciding func(command.View) ([]core.Draft, error)

// Decide implements [command.Command].
func (f deciding) Decide(v command.View) ([]core.Draft, error) { return f(v) }
