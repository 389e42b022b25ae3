package arrivals

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

const (
	assumedStart = 7  // days from the landing to a first working day that nobody has recorded
	lookBack     = 28 // days before a journey was begun for which steps are still asked for
)

// JourneyOf works out one person's plan. No plan is stored, so due days follow the flight. Private steps are left out for a
// reader who cannot open the arrival or its private ticks.
func JourneyOf(in JourneyInput) (Journey, error) {
	a, today := in.Arrival, in.Now.Date()
	p := planner{in: in, log: &a.Journey, landing: a.Facts.At.Date(), facts: a.Facts, Journey: Journey{
		Arrival: a.ID, Org: a.Facts.Org, Lands: a.Facts.At, Today: today, Home: a.Journey.Home, Days: map[string]core.Date{}, Begun: a.JourneyBegun(),
		Stopped: a.Closed || today > a.Facts.At.Date()+guests.JourneyLasts, Short: in.Template.IsShort(), InUK: a.InUK(),
		MayTick: a.LookedAfterBy(in.System, in.Reader, today), Leads: in.System.ActsFor(in.Reader, a.Facts.Org, today),
		Closed: a.Closed, Erased: a.Erased,
	}}
	if a.Resident { // they have no first year, so help is followed for as long as their details are kept
		p.Colleague, p.Stopped = true, a.Closed || a.Erased || today > a.Facts.KeptUntil(in.System)
	}
	p.Confidant = p.MayTick && (in.System.IsLeadAt(in.Reader, a.Facts.Org, today) || in.Reader.Person == a.Pastoral())
	if in.Open == nil || !p.MayTick {
		p.in.Open = guests.OpenNothing
	}
	if err := p.unseal(); err != nil {
		return Journey{}, err
	}
	if !p.MayTick && !in.Brief && in.Open != nil && a.WasLedBy(in.System, in.Reader, today) {
		copies, err := passOn(a, in.System, today, in.Open)
		if p.PassOn = len(copies) > 0; err != nil {
			return Journey{}, err
		}
	}
	if err := p.readLeaving(); err != nil {
		return Journey{}, err
	}
	p.Tries = triesIn(p.log, p.ticks)
	p.plan = PlanOf(in)
	p.BedNeed = p.plan.need()
	p.readDays()
	p.readStage()
	p.readInheritance()
	if err := p.readBeds(); err != nil {
		return Journey{}, err
	}
	p.MovedIn = p.anyBed(p.showsMovingIn)
	p.readPairings()
	p.readHosting()
	p.Providers = p.providers()
	p.readWord()
	p.endMatchedRequests()
	if err := p.readHelp(); err != nil {
		return Journey{}, err
	}
	steps := p.stepsToPlan()
	if !in.Brief || slices.ContainsFunc(steps, p.needsSealedFacts) {
		if err := p.unsealFacts(); err != nil {
			return Journey{}, err
		}
	}
	p.Steps = make([]PlannedStep, 0, len(steps))
	for _, s := range steps {
		if p.applies(s) {
			p.Steps = append(p.Steps, p.answer(s))
		}
	}
	p.MustMoveOn = p.mustMoveOn()
	for i := range p.Steps {
		p.schedule(&p.Steps[i])
	}
	slices.SortStableFunc(p.Steps, func(x, y PlannedStep) int {
		if x.Phase != y.Phase {
			return slices.Index(Phases, x.Phase) - slices.Index(Phases, y.Phase)
		}
		return cmp.Compare(cmp.Or(x.Due, core.MaxDate), cmp.Or(y.Due, core.MaxDate))
	})
	return p.Journey, nil
}

type planner struct {
	Journey
	in       JourneyInput
	log      *core.JourneyLog
	landing  core.Date
	facts    core.ArrivalFacts // with the sealed ones
	unsealed bool
	ticks    map[string][]core.Authored[core.StepTicked]

	ticksHidden bool // so the state of private steps is not known
	isHistory   bool // their stay ended by [JourneyInput.CallsWidened], so whatever ended their first call still does
}

func (p *planner) unsealFacts() error {
	fields, err := p.in.Arrival.OpenedBy(p.in.Reader, p.in.Open)
	p.facts = p.facts.Unsealed(fields)
	_, p.unsealed = fields[core.FieldGivenName]
	return err
}

// unseal reads the answers, the ticks and the team.
func (p *planner) unseal() (err error) {
	a, sys, open := p.in.Arrival, p.in.System, p.in.Open
	if p.Answers, err = guests.ReadAnswers(p.log, open); err != nil {
		return err
	}
	if p.ticks, err = p.log.ReadTicks(open); err != nil {
		return err
	}
	if p.Messages, err = readMessages(p.log, open, p.in.Reader.Person, p.ticks); err != nil {
		return err
	}
	p.ticksHidden = p.log.HidesTicks(p.ticks) && (!p.Confidant || !a.AppointedByAnother(sys, p.in.Reader.Person, p.Today))
	if p.in.Brief {
		open = guests.OpenNothing
	}
	for role := range core.TeamRoles {
		if p.Team[role], err = p.log.ReadMember(open, role); err != nil {
			return err
		}
		p.Team[role].Gone = sys.HasLeft(p.Team[role].Person, 0)
	}
	lead := &p.Team[core.TeamLead]
	lead.Person, lead.Named = a.Lead(), !a.Lead().IsZero()
	lead.Gone = lead.Named && !members.CanLead(sys, lead.Person, p.Org, p.Today)
	for role, m := range p.Team {
		p.noteName(m.Person)
		isKeptAway := slices.Contains(p.in.KeptAway, m.Person)
		isOldHost := core.TeamRole(role) == core.TeamPastoral && p.hasLeftHost(m.Person) // who hears no more of the guest
		if !m.Gone && sys.Reachable(m.Person) && !isKeptAway && !isOldHost {
			p.reachable[role] = m.Person
		}
	}
	if by := sys.Persons[a.By]; by != nil && by.Org != p.Org && p.log.Team[core.TeamLead].Ref.IsZero() {
		p.reachable[core.TeamLead] = core.ID{} // a coordinator recorded it for the trust's own leads
	}
	p.told = core.Told{Lands: p.Lands, Airport: a.Facts.Airport, Lead: lead.Person, Pastoral: p.identity(core.TeamPastoral), Manager: p.identity(core.TeamManager)}
	copies, err := passOn(a, sys, p.Today, open)
	p.PassOn = len(copies) > 0
	return err
}

// identity distinguishes the holders of a role without their sealed names.
func (p *planner) identity(role core.TeamRole) core.ID {
	if m := p.Team[role]; !m.Named || !m.Person.IsZero() {
		return m.Person
	}
	return core.SubjectOf(p.log.Team[role].Ref)
}

func (p *planner) readDays() {
	for _, key := range JourneyDays {
		if t := p.tick(key).Fact; t.State == core.StepPlanned {
			p.Days[key] = t.On
		}
	}
	p.told.Start = p.Days[core.DayStart]
}

// wentBackFrom reports whether the guest moved from a bed to an earlier one, which adds no booking to show the change.
func (p *planner) wentBackFrom(b JourneyBed) bool {
	return b.State == core.StateMoved && !b.LeftOn.IsZero() && p.anyBed(func(first JourneyBed) bool {
		return first.Dates.From < b.Dates.From && !first.ArrivedOn.IsZero() && first.Nights().To > b.LeftOn
	})
}

func (p *planner) readBeds() (err error) {
	p.beds = p.plan.heldBeds()
	isFirm := func(b JourneyBed) bool { return b.State != core.StateAccepted && !(b.Stopped && b.ArrivedOn.IsZero()) }
	// Stored ticks count a booking that was replaced before it began. On its own, it must not look like a bed.
	onlyReplaced := !p.anyBed(func(b JourneyBed) bool { return isFirm(b) && (b.State != core.StateMoved || !b.LeftOn.IsZero()) })
	for _, b := range p.beds {
		p.StayEnds = max(p.StayEnds, b.Nights().To)
		if onlyReplaced || !isFirm(b) || p.wentBackFrom(b) {
			continue
		}
		p.told.LastBed, p.told.InAll = b.Booking, p.told.InAll+b.Dates.Nights()
		p.noteName(b.Host)
		p.told.WayIn = max(p.told.WayIn, b.WayInAt)
		if p.told.Bed.IsZero() {
			p.told.Bed, p.told.Nights = b.Booking, b.Dates
		}
	}
	for _, b := range p.plan.OpenBeds() {
		if b.State == core.StateRequested {
			p.asked = core.JoinRanges(append(p.asked, b.Dates))
		}
	}
	for _, x := range p.in.Arrival.Arranged {
		if x.Gap == core.GapBed {
			p.told.OwnBed += x.Days.Nights()
		}
		if x.Gap == core.GapBed && (p.Home.State != core.HomeFound || !p.in.Arrival.StandsForHome(x)) {
			p.StayEnds = max(p.StayEnds, x.Days.To)
		}
	}
	if len(p.beds) == 0 {
		p.OwnHome, err = p.in.Arrival.HasOwnHome(p.in.Open)
	}
	return err
}

func (p *planner) readPairings() {
	p.pairings = p.plan.help()
	for _, h := range p.pairings {
		if h.Kind == core.OfferPickup && h.State != core.PairingAsked && !h.Stopped && (p.told.Pickup.IsZero() || !p.plan.isSpareDriver(h.Pairing)) {
			p.told.Pickup = h.Pairing
			p.noteName(h.Volunteer)
		}
		if h.Kind == core.OfferBuddy && h.State == core.PairingAccepted && !h.Stopped && (p.told.Buddy.IsZero() || h.Heard > p.Contact.Since) {
			p.told.Buddy = h.Pairing
			p.Contact = h.ContactAfter(p.landing)
		}
	}
	p.told.OwnWay = p.told.Pickup.IsZero() && p.in.Arrival.ArrangedFor(core.GapPickup)
	heard := max(p.Days[core.DayHeard], p.Days[core.DayAway], p.doneOn("checkin_1"), p.doneOn("checkin_7"), p.doneOn("checkin_28"))
	p.keepSilence(heard)
	p.Contact.Since = max(p.Contact.Since, heard)
	if heard >= p.Contact.logged {
		p.Contact.Tried = 0
	}
}

// keepSilence goes on counting from a former buddy's last contact, until someone else has heard from the newcomer.
func (p *planner) keepSilence(heard core.Date) {
	for _, h := range p.in.Pairings {
		former := h.Kind == core.OfferBuddy && p.told.Buddy.IsZero() && (h.State == core.PairingEnded || h.State == core.PairingAccepted)
		if !former || p.Answers.Buddy == core.WishNo {
			continue
		}
		if last := h.ContactAfter(p.landing); last.Since >= max(heard, p.Contact.Since) {
			p.Contact = Contact{Since: last.Since, Until: last.Until}
		}
	}
}

// paired finds a pairing of a kind in one of some states; nil where there is none.
func (j *Journey) paired(kind string, states ...core.PairingState) *JourneyPairing {
	for i := range j.pairings {
		if h := &j.pairings[i]; h.Kind.String() == kind && slices.Contains(states, h.State) && !(h.Stopped && h.State == core.PairingAsked) {
			return h
		}
	}
	return nil
}

// awaitsAddress returns the first confirmed bed if it has no address and the guest has not arrived.
func (j *Journey) awaitsAddress() *JourneyBed {
	for i := range j.beds {
		if b := &j.beds[i]; b.Booking == j.told.Bed && b.NoAddress && b.ArrivedOn.IsZero() {
			return b
		}
	}
	return nil
}

func (p *planner) anyBed(is func(JourneyBed) bool) bool { return slices.ContainsFunc(p.beds, is) }

// CountingTick picks among concurrent ticks: done beats not needed, which beats planned. Between two that are done, the
// one with the current details wins, then the earlier day. Otherwise the later entry wins.
func CountingTick(ticks []core.Authored[core.StepTicked], now core.Told) (best core.Authored[core.StepTicked]) {
	rank := func(f *core.StepTicked) int {
		if f.State == core.StepDone && f.Told == now {
			return 4
		}
		return slices.Index([]core.StepState{core.StepOpen, core.StepPlanned, core.StepNotNeeded, core.StepDone}, f.State)
	}
	for _, t := range ticks {
		if lead := rank(&t.Fact) - rank(&best.Fact); lead > 0 || lead == 0 && (t.Fact.State != core.StepDone || t.Fact.On < best.Fact.On) {
			best = t
		}
	}
	return best
}

func (p *planner) tick(key string) core.Authored[core.StepTicked] {
	if len(p.ticks[key]) == 0 {
		return core.Authored[core.StepTicked]{}
	}
	return CountingTick(p.ticks[key], toldBy(p.told, key))
}

func (p *planner) doneOn(key string) core.Date {
	if t := p.tick(key).Fact; t.State == core.StepDone {
		return t.On
	}
	return 0
}

func (p *planner) applies(s *JourneyStep) bool {
	f := &p.facts
	member := func(group string) bool {
		towardsGMC := f.Route == core.RouteMSW || f.Route == core.RouteRefugee && f.Group == "doctor"
		return group == f.Group || group == core.GroupRefugee && f.Route == core.RouteRefugee || group == "msw" && towardsGMC
	}
	switch {
	case s.Off, s.Private && (!p.unsealed || p.ticksHidden), len(s.Groups) > 0 && !slices.ContainsFunc(s.Groups, member):
		return false
	case s.If == "", p.tick(s.Key).Fact.State != core.StepOpen, slices.Contains(p.Answers.Help(), s.Helper):
		return true
	}
	housed := f.Route > core.RouteInternational && p.Home.State == core.HomeNotNeeded
	resident := p.InUK || f.Route == core.RouteDomestic || f.Airport == "" && (member(core.GroupRefugee) || f.Route == core.RouteReturning || housed)
	switch s.If {
	case "lands from abroad":
		return !resident
	case "route=international":
		return !resident && f.Route <= core.RouteInternational
	case "wants a buddy": // a no shows as not needed
		return true
	case "has a buddy":
		return p.paired("buddy", core.PairingAccepted, core.PairingEnded) != nil
	case "lodges in a home":
		return p.anyBed(func(b JourneyBed) bool { return b.InHome })
	case "clinical work":
		return f.Group != "admin" && f.Group != "estates"
	case "not registered yet":
		return f.Route != core.RouteDomestic && cmp.Or(p.Days[core.DayRegistration], core.MaxDate) > p.landing
	case "children come":
		return f.Needs&core.NeedChildren != 0 || !p.Days[core.DayChildren].IsZero()
	case "family comes later":
		return p.Days[core.DayChildren] > p.landing
	case "rents on their own":
		return p.Home.State != core.HomeNotNeeded && p.Home != core.NextHome{}
	case "drives":
		return f.Needs&core.NeedParking != 0
	}
	return false
}

// answer works out whether a step is answered, by what Settle knows or by a tick.
func (p *planner) answer(step *JourneyStep) PlannedStep {
	s, t := PlannedStep{JourneyStep: *step, Status: StatusOpen, Untracked: !p.tracks(step)}, p.tick(step.Key)
	s.Floor = s.Floor && !s.Untracked
	ticked := t.Fact.State == core.StepDone || t.Fact.State == core.StepNotNeeded
	if gap := stepGaps[s.Key]; gap != 0 && !p.in.Arrival.ArrangedFor(gap) {
		ticked = false // it lapsed with the landing, or was taken back
	}
	if role, ok := stepRoles[s.Key]; ok && p.Team[role].Gone {
		ticked = false
	}
	if p.isForEarlierLanding(&t) {
		ticked, p.callsAgain = false, true
	}
	switch {
	case t.Fact.State == core.StepPlanned:
		s.Due, s.Planned = t.Fact.On, true
	case ticked:
		s.Status, s.On, s.By = StatusDone, t.Fact.On, t.By
		if t.Fact.State == core.StepNotNeeded {
			s.Status = StatusNotNeeded
		}
		s.Changed = toldChanges(t.Fact.Told, s.Key, toldBy(p.told, s.Key), p.InUK)
		if edits := p.editsSince(&t.Fact); edits != "" {
			s.Changed, p.packEdited = strings.TrimPrefix(s.Changed+"; "+edits, "; "), true
		}
		if update := p.stayUpdate(&t.Fact); update != "" {
			if p.Today > p.lastDayOfTravel() { // the rest was about the journey here
				s.Changed = ""
			}
			s.Changed, p.packEdited, p.StayUpdate = strings.TrimPrefix(s.Changed+"; "+update, "; "), true, update
		}
		if s.Changed != "" && p.Today <= p.lastUseful(&s) {
			s.Status = StatusOpen
		}
		return s
	}
	switch {
	case p.knownDone(step):
		s.Status, s.Known = StatusDone, true
	case p.knownNotNeeded(s.Key):
		s.Status, s.Known = StatusNotNeeded, true
	}
	return s
}

var (
	stepRoles      = map[string]core.TeamRole{"named_lead": core.TeamLead, "named_pastoral": core.TeamPastoral, "supervisor_named": core.TeamSupervisor}
	inductionParts = []string{"img_welcome", "img_practice", "img_records", "img_language"}
)

func (p *planner) knownDone(s *JourneyStep) bool {
	if role, ok := stepRoles[s.Key]; ok {
		return p.Team[role].Named && !p.Team[role].Gone
	}
	if slices.Contains(inductionParts, s.Key) {
		return !p.doneOn("img_guide").IsZero()
	}
	switch s.Key {
	case "questionnaire":
		return p.Answers.Given
	case "checkin_1":
		return p.Short && p.wasReached()
	case "bed_booked":
		return len(p.beds)+len(p.in.Imported) > 0
	case "bed_confirmed": // a guest cannot be sent to a bed that has no address
		return !p.told.Bed.IsZero() && p.awaitsAddress() == nil || len(p.in.Imported) > 0
	case "pickup_arranged":
		return !p.told.Pickup.IsZero()
	case "buddy_named":
		return !p.told.Buddy.IsZero() || p.paired("buddy", core.PairingEnded) != nil && p.Today >= p.landing+volunteers.BuddyDays
	case "buddy_contact":
		return p.Today >= p.landing+volunteers.BuddyDays && slices.ContainsFunc(p.pairings, func(h JourneyPairing) bool {
			return h.Kind == core.OfferBuddy && h.Heard+silentDays >= p.landing+volunteers.BuddyDays
		})
	case "right_to_rent":
		return p.anyBed(func(b JourneyBed) bool { return b.RightToRent })
	case "keys", "room_ready":
		return p.anyBed(func(b JourneyBed) bool { return !b.ArrivedOn.IsZero() }) || len(p.in.Imported) > 0
	case "osce_sat":
		return !p.doneOn("osce_passed").IsZero()
	case "img_guide":
		return !slices.ContainsFunc(inductionParts, func(key string) bool { return p.doneOn(key).IsZero() && p.tick(key).Fact.State != core.StepNotNeeded })
	case "next_home":
		return p.hasNextHome()
	case "guarantor":
		return p.Home.Guarantor == core.GuarantorAgreed
	}
	return s.Who == "volunteer" && p.paired(s.Helper, core.PairingDone, core.PairingEnded) != nil
}

// hasNextHome is true with a home that begins in time, or with a further stay that lies ahead.
func (p *planner) hasNextHome() bool {
	if p.Home.State == core.HomeFound {
		return p.StayEnds.IsZero() || p.Home.From <= max(p.StayEnds, p.Today)
	}
	last := len(p.beds) - 1
	return last > 0 && p.beds[last].Dates.From > p.Today && p.beds[last].Dates.To > p.facts.Wanted().To ||
		!p.HomeFrom.IsZero() && p.Home.State != core.HomeNotNeeded
}

// MoveOnAhead is how many days before the end of a stay a missing next home has a task of its own.
const MoveOnAhead = 14

// mustMoveOn does not depend on which steps the trust uses, or on anyone having started them.
func (p *planner) mustMoveOn() bool {
	ticked := p.tick("next_home").Fact.State == core.StepDone || p.tick("next_home").Fact.State == core.StepNotNeeded
	unhoused := p.Home.State == core.HomeLooking || p.Home.State == core.HomeFound
	// With no number of nights, a hotel for the first one closes the gap. The second cannot wait until they have landed.
	firstNightOnly := len(p.beds) == 0 && p.facts.Nights == 0 && p.StayEnds == p.Wanted.To
	switch {
	case p.StayEnds.IsZero(), p.StayEnds > p.Today+MoveOnAhead, p.Today < p.landing && !firstNightOnly, p.in.Arrival.Closed:
		return false
	case p.hasNextHome(), p.knownNotNeeded("next_home"), ticked && !unhoused:
		return false
	case p.Wanted.To > max(p.StayEnds, p.Today): // those nights are a gap
		return false
	}
	// An import or an upgrade must not revive old stays.
	recent := p.StayEnds > max(p.Today-lookBack, p.log.Recorded)
	isFollowedUp := p.Short && p.Begun && p.StayEnds >= p.Inherited
	return unhoused || isFollowedUp || recent
}

func (p *planner) knownNotNeeded(key string) bool {
	switch key {
	case "bed_booked", "bed_confirmed", "keys", "room_ready":
		return p.OwnHome || len(p.beds) == 0 && p.in.Arrival.ArrangedFor(core.GapBed)
	case "pickup_arranged", "met":
		return p.in.Arrival.ArrangedFor(core.GapPickup)
	case "buddy_named":
		return p.Answers.Buddy == core.WishNo
	case "next_home":
		return p.Home.State == core.HomeNotNeeded
	case "guarantor":
		return p.Home.Guarantor == core.GuarantorNotNeeded
	}
	return false
}
