package marketplace

import (
	"cmp"
	"slices"
	"strings"
)

// JourneyLasts is how many days after the landing a journey stops.
const JourneyLasts = 366

const (
	assumedStart = 7  // days from the landing to a first working day that nobody has recorded
	lookBack     = 28 // days before a journey was begun for which steps are still asked for
)

// JourneyBed is a booking as a journey reads it.
type JourneyBed struct {
	PlannedBed
	InHome      bool // not in a residence
	RightToRent bool // seen
	NoAddress   bool
	Undated     bool    // the room has no safety check dates
	WayInAt     Instant // see [Booking]

	Stopped     bool // so the guest must not be sent there
	StoppedOn   Date // if they are staying there
	Accepted    Instant
	Outcode     string
	RentChanged Instant
	Host        ID
	Home        ID // zero if the room has no address
	News        BedNews
}

// JourneyPairing is a pairing of any kind as a journey reads it.
type JourneyPairing struct {
	PlannedPickup
	Kind      OfferKind
	Volunteer ID
	Answered  Instant
	Noted     Instant // when its sealed details last changed. For a pickup, they are the driver's number
	Heard     Date    // the last contact
	Tried     int     // missed contacts since then
	Logged    Date    // the last contact, missed or not

	Stopped      bool    // so a pack leaves the volunteer out
	Dropped      Instant // when the volunteer stopped, or the lead cancelled
	Confidential bool    // see [IsConfidentialHelp]
}

// JourneyInput is all that a plan is worked out from.
type JourneyInput struct {
	System   *System
	Reader   Actor
	Now      Instant
	Template Template
	Arrival  *Arrival
	Beds     []JourneyBed
	Pairings []JourneyPairing
	KeptAway []ID                                // people who no longer see this journey, so that no step waits for them
	Open     func(Ref) (map[Field]string, error) // nil opens nothing
	// Brief works out only what tasks, gaps and counts need today. It leaves out other steps and the team's sealed
	// details, so it often has nothing to decrypt.
	Brief bool
	// OnlyStarted also leaves out the steps that are counted but are nobody's task. See [Journey.HasStarted].
	OnlyStarted bool

	Imported []Range // finished stays from lists
	Misfits  []Gap   // see [Room.MisfitOf] and [Offer.MisfitOf]

	// Upgraded is when this computer began to phone every guest. Stays that had ended by then start nothing.
	Upgraded   Date
	MeeterLeft bool // see [Arrival.MeeterHasLeft]
	// CallsWidened is when it began to phone guests with a bed outside Settle, and to count only a call since the landing.
	CallsWidened Date
}

// JourneyOf works out one person's plan. No plan is stored, so due days follow the flight. Private steps are left out for a
// reader who cannot open the arrival or its private ticks.
func JourneyOf(in JourneyInput) (Journey, error) {
	a, today := in.Arrival, in.Now.Date()
	p := planner{in: in, log: &a.journey, landing: a.Facts.At.Date(), facts: a.Facts, Journey: Journey{
		Arrival: a.ID, Org: a.Facts.Org, Lands: a.Facts.At, Today: today, Home: a.journey.home, Days: map[string]Date{}, Begun: a.JourneyBegun(),
		Stopped: a.Closed || today > a.Facts.At.Date()+JourneyLasts, Short: in.Template.IsShort(), InUK: a.InUK(),
		MayTick: a.LookedAfterBy(in.System, in.Reader, today), Leads: in.System.actsFor(in.Reader, a.Facts.Org, today),
		Closed: a.Closed,
	}}
	if a.Resident { // they have no first year, so help is followed for as long as their details are kept
		p.Colleague, p.Stopped = true, a.Closed || a.Erased || today > a.Facts.keptUntil(in.System)
	}
	p.Confidant = p.MayTick && (in.System.IsLeadAt(in.Reader, a.Facts.Org, today) || in.Reader.Person == a.Pastoral())
	if in.Open == nil || !p.MayTick {
		p.in.Open = openNothing
	}
	if err := p.unseal(); err != nil {
		return Journey{}, err
	}
	if !p.MayTick && !in.Brief && in.Open != nil && a.wasLedBy(in.System, in.Reader, today) {
		copies, err := a.passOn(in.System, today, in.Open)
		if p.PassOn = len(copies) > 0; err != nil {
			return Journey{}, err
		}
	}
	if err := p.readLeaving(); err != nil {
		return Journey{}, err
	}
	p.Tries = p.log.tries(p.ticks)
	p.plan = PlanOf(in)
	p.need = p.plan.need()
	p.readDays()
	p.readStage()
	if err := p.readBeds(); err != nil {
		return Journey{}, err
	}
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
		return cmp.Compare(cmp.Or(x.Due, MaxDate), cmp.Or(y.Due, MaxDate))
	})
	return p.Journey, nil
}

type planner struct {
	Journey
	in       JourneyInput
	log      *journeyLog
	landing  Date
	facts    ArrivalFacts // with the sealed ones
	unsealed bool
	ticks    map[string][]signed[StepTicked]

	ticksHidden bool // so the state of private steps is not known
	isHistory   bool // their stay ended by [JourneyInput.CallsWidened], so whatever ended their first call still does
}

func openNothing(Ref) (map[Field]string, error) { return nil, nil }

func (p *planner) unsealFacts() error {
	fields, err := p.in.Arrival.OpenedBy(p.in.Reader, p.in.Open)
	p.facts = p.facts.Unsealed(fields)
	_, p.unsealed = fields[FieldGivenName]
	return err
}

// unseal reads the answers, the ticks and the team.
func (p *planner) unseal() (err error) {
	a, sys, open := p.in.Arrival, p.in.System, p.in.Open
	if p.Answers, err = p.log.readAnswers(open); err != nil {
		return err
	}
	if p.ticks, err = p.log.readTicks(open); err != nil {
		return err
	}
	if p.Messages, err = p.log.readMessages(open, p.in.Reader.Person, p.ticks); err != nil {
		return err
	}
	p.ticksHidden = p.log.hidesTicks(p.ticks) && (!p.Confidant || !a.appointedByAnother(sys, p.in.Reader.Person, p.Today))
	if p.in.Brief {
		open = openNothing
	}
	for role := range teamRoles {
		if p.Team[role], err = p.log.readMember(open, role); err != nil {
			return err
		}
		p.Team[role].Gone = sys.HasLeft(p.Team[role].Person, 0)
	}
	lead := &p.Team[TeamLead]
	lead.Person, lead.Named = a.Lead(), !a.Lead().IsZero()
	lead.Gone = lead.Named && !sys.canLead(lead.Person, p.Org, p.Today)
	for role, m := range p.Team {
		p.noteName(m.Person)
		if !m.Gone && sys.Reachable(m.Person) && !slices.Contains(p.in.KeptAway, m.Person) {
			p.reachable[role] = m.Person
		}
	}
	if by := sys.Persons[a.By]; by != nil && by.Org != p.Org && p.log.team[TeamLead].ref.IsZero() {
		p.reachable[TeamLead] = ID{} // a coordinator recorded it for the trust's own leads
	}
	p.told = Told{Lands: p.Lands, Airport: a.Facts.Airport, Lead: lead.Person, Pastoral: p.identity(TeamPastoral), Manager: p.identity(TeamManager)}
	copies, err := a.passOn(sys, p.Today, open)
	p.PassOn = len(copies) > 0
	return err
}

// identity distinguishes the holders of a role without their sealed names.
func (p *planner) identity(role TeamRole) ID {
	if m := p.Team[role]; !m.Named || !m.Person.IsZero() {
		return m.Person
	}
	return SubjectOf(p.log.team[role].ref)
}

func (p *planner) readDays() {
	for _, key := range JourneyDays {
		if t := p.tick(key).fact; t.State == StepPlanned {
			p.Days[key] = t.On
		}
	}
	p.told.Start = p.Days[DayStart]
}

// wentBackFrom reports whether the guest moved from a bed to an earlier one, which adds no booking to show the change.
func (p *planner) wentBackFrom(b JourneyBed) bool {
	return b.State == StateMoved && !b.LeftOn.IsZero() && p.anyBed(func(first JourneyBed) bool {
		return first.Dates.From < b.Dates.From && !first.ArrivedOn.IsZero() && first.nights().To > b.LeftOn
	})
}

func (p *planner) readBeds() (err error) {
	p.beds = p.plan.heldBeds()
	isFirm := func(b JourneyBed) bool { return b.State != StateAccepted && !(b.Stopped && b.ArrivedOn.IsZero()) }
	// Stored ticks count a booking that was replaced before it began. On its own, it must not look like a bed.
	onlyReplaced := !p.anyBed(func(b JourneyBed) bool { return isFirm(b) && (b.State != StateMoved || !b.LeftOn.IsZero()) })
	for _, b := range p.beds {
		p.StayEnds = max(p.StayEnds, b.nights().To)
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
		if b.State == StateRequested {
			p.asked = joinRanges(append(p.asked, b.Dates))
		}
	}
	for _, x := range p.in.Arrival.Arranged {
		if x.Gap == GapBed {
			p.told.OwnBed += x.Days.Nights()
		}
		if x.Gap == GapBed && (p.Home.State != HomeFound || !p.in.Arrival.standsForHome(x)) {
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
		if h.Kind == OfferPickup && h.State != PairingAsked && !h.Stopped && (p.told.Pickup.IsZero() || !p.plan.isSpareDriver(h.Pairing)) {
			p.told.Pickup = h.Pairing
			p.noteName(h.Volunteer)
		}
		if h.Kind == OfferBuddy && h.State == PairingAccepted && !h.Stopped && (p.told.Buddy.IsZero() || h.Heard > p.Contact.Since) {
			p.told.Buddy = h.Pairing
			p.Contact = h.ContactAfter(p.landing)
		}
	}
	p.told.OwnWay = p.told.Pickup.IsZero() && p.in.Arrival.ArrangedFor(GapPickup)
	heard := max(p.Days[DayHeard], p.Days[DayAway], p.doneOn("checkin_1"), p.doneOn("checkin_7"), p.doneOn("checkin_28"))
	p.keepSilence(heard)
	p.Contact.Since = max(p.Contact.Since, heard)
	if heard >= p.Contact.logged {
		p.Contact.Tried = 0
	}
}

// keepSilence goes on counting from a former buddy's last contact, until someone else has heard from the newcomer.
func (p *planner) keepSilence(heard Date) {
	for _, h := range p.in.Pairings {
		former := h.Kind == OfferBuddy && p.told.Buddy.IsZero() && (h.State == PairingEnded || h.State == PairingAccepted)
		if !former || p.Answers.Buddy == WishNo {
			continue
		}
		if last := h.ContactAfter(p.landing); last.Since >= max(heard, p.Contact.Since) {
			p.Contact = Contact{Since: last.Since, Until: last.Until}
		}
	}
}

// paired finds a pairing of a kind in one of some states; nil where there is none.
func (j *Journey) paired(kind string, states ...PairingState) *JourneyPairing {
	for i := range j.pairings {
		if h := &j.pairings[i]; h.Kind.String() == kind && slices.Contains(states, h.State) && !(h.Stopped && h.State == PairingAsked) {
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

// countingTick picks among concurrent ticks: done beats not needed, which beats planned. Between two that are done, the
// one with the current details wins, then the earlier day. Otherwise the later entry wins.
func countingTick(ticks []signed[StepTicked], now Told) (best signed[StepTicked]) {
	rank := func(f *StepTicked) int {
		if f.State == StepDone && f.Told == now {
			return 4
		}
		return slices.Index([]StepState{StepOpen, StepPlanned, StepNotNeeded, StepDone}, f.State)
	}
	for _, t := range ticks {
		if lead := rank(&t.fact) - rank(&best.fact); lead > 0 || lead == 0 && (t.fact.State != StepDone || t.fact.On < best.fact.On) {
			best = t
		}
	}
	return best
}

func (p *planner) tick(key string) signed[StepTicked] {
	if len(p.ticks[key]) == 0 {
		return signed[StepTicked]{}
	}
	return countingTick(p.ticks[key], p.told.by(key))
}

func (p *planner) doneOn(key string) Date {
	if t := p.tick(key).fact; t.State == StepDone {
		return t.On
	}
	return 0
}

func (p *planner) applies(s *JourneyStep) bool {
	f := &p.facts
	member := func(group string) bool {
		towardsGMC := f.Route == RouteMSW || f.Route == RouteRefugee && f.Group == "doctor"
		return group == f.Group || group == groupRefugee && f.Route == RouteRefugee || group == "msw" && towardsGMC
	}
	switch {
	case s.Off, s.Private && (!p.unsealed || p.ticksHidden), len(s.Groups) > 0 && !slices.ContainsFunc(s.Groups, member):
		return false
	case s.If == "", p.tick(s.Key).fact.State != StepOpen, slices.Contains(p.Answers.Help(), s.Helper):
		return true
	}
	housed := f.Route > RouteInternational && p.Home.State == HomeNotNeeded
	resident := p.InUK || f.Route == RouteDomestic || f.Airport == "" && (member(groupRefugee) || f.Route == RouteReturning || housed)
	switch s.If {
	case "lands from abroad":
		return !resident
	case "route=international":
		return !resident && f.Route <= RouteInternational
	case "wants a buddy": // a no shows as not needed
		return true
	case "has a buddy":
		return p.paired("buddy", PairingAccepted, PairingEnded) != nil
	case "lodges in a home":
		return p.anyBed(func(b JourneyBed) bool { return b.InHome })
	case "clinical work":
		return f.Group != "admin" && f.Group != "estates"
	case "not registered yet":
		return f.Route != RouteDomestic && cmp.Or(p.Days[DayRegistration], MaxDate) > p.landing
	case "children come":
		return f.Needs&NeedChildren != 0 || !p.Days[DayChildren].IsZero()
	case "family comes later":
		return p.Days[DayChildren] > p.landing
	case "rents on their own":
		return p.Home.State != HomeNotNeeded && p.Home != NextHome{}
	case "drives":
		return f.Needs&NeedParking != 0
	}
	return false
}

// answer works out whether a step is answered, by what Settle knows or by a tick.
func (p *planner) answer(step *JourneyStep) PlannedStep {
	s, t := PlannedStep{JourneyStep: *step, Status: StatusOpen, Untracked: !p.tracks(step)}, p.tick(step.Key)
	s.Floor = s.Floor && !s.Untracked
	ticked := t.fact.State == StepDone || t.fact.State == StepNotNeeded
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
	case t.fact.State == StepPlanned:
		s.Due, s.Planned = t.fact.On, true
	case ticked:
		s.Status, s.On, s.By = StatusDone, t.fact.On, t.by
		if t.fact.State == StepNotNeeded {
			s.Status = StatusNotNeeded
		}
		s.Changed = t.fact.Told.changes(s.Key, p.told.by(s.Key), p.InUK)
		if edits := p.editsSince(&t.fact); edits != "" {
			s.Changed, p.packEdited = strings.TrimPrefix(s.Changed+"; "+edits, "; "), true
		}
		if update := p.stayUpdate(&t.fact); update != "" {
			if p.Today > p.landing { // the rest was about the journey here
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
	stepRoles      = map[string]TeamRole{"named_lead": TeamLead, "named_pastoral": TeamPastoral, "supervisor_named": TeamSupervisor}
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
	case "bed_confirmed": // which includes sending the address
		return !p.told.Bed.IsZero() && p.awaitsAddress() == nil || len(p.in.Imported) > 0
	case "pickup_arranged":
		return !p.told.Pickup.IsZero()
	case "buddy_named":
		return !p.told.Buddy.IsZero() || p.paired("buddy", PairingEnded) != nil && p.Today >= p.landing+BuddyDays
	case "buddy_contact":
		return p.Today >= p.landing+BuddyDays && slices.ContainsFunc(p.pairings, func(h JourneyPairing) bool {
			return h.Kind == OfferBuddy && h.Heard+silentDays >= p.landing+BuddyDays
		})
	case "right_to_rent":
		return p.anyBed(func(b JourneyBed) bool { return b.RightToRent })
	case "keys", "room_ready":
		return p.anyBed(func(b JourneyBed) bool { return !b.ArrivedOn.IsZero() }) || len(p.in.Imported) > 0
	case "osce_sat":
		return !p.doneOn("osce_passed").IsZero()
	case "img_guide":
		return !slices.ContainsFunc(inductionParts, func(key string) bool { return p.doneOn(key).IsZero() && p.tick(key).fact.State != StepNotNeeded })
	case "next_home":
		return p.hasNextHome()
	case "guarantor":
		return p.Home.Guarantor == GuarantorAgreed
	}
	return s.Who == "volunteer" && p.paired(s.Helper, PairingDone, PairingEnded) != nil
}

// hasNextHome is true with a home that begins in time, or with a further stay that lies ahead.
func (p *planner) hasNextHome() bool {
	if p.Home.State == HomeFound {
		return p.StayEnds.IsZero() || p.Home.From <= max(p.StayEnds, p.Today)
	}
	last := len(p.beds) - 1
	return last > 0 && p.beds[last].Dates.From > p.Today && p.beds[last].Dates.To > p.facts.Wanted().To ||
		!p.homeFrom.IsZero() && p.Home.State != HomeNotNeeded
}

// MoveOnAhead is how many days before the end of a stay a missing next home has a task of its own.
const MoveOnAhead = 14

// mustMoveOn does not depend on which steps the trust uses, or on anyone having started them.
func (p *planner) mustMoveOn() bool {
	ticked := p.tick("next_home").fact.State == StepDone || p.tick("next_home").fact.State == StepNotNeeded
	unhoused := p.Home.State == HomeLooking || p.Home.State == HomeFound
	// With no number of nights, a hotel for the first one closes the gap. The second cannot wait until they have landed.
	firstNightOnly := len(p.beds) == 0 && p.facts.Nights == 0 && p.StayEnds == p.wanted.To
	switch {
	case p.StayEnds.IsZero(), p.StayEnds > p.Today+MoveOnAhead, p.Today < p.landing && !firstNightOnly, p.in.Arrival.Closed:
		return false
	case p.hasNextHome(), p.knownNotNeeded("next_home"), ticked && !unhoused:
		return false
	case p.wanted.To > max(p.StayEnds, p.Today): // those nights are a gap
		return false
	}
	// An import or an upgrade must not revive old stays.
	recent := p.StayEnds > max(p.Today-lookBack, p.log.recorded)
	return unhoused || p.Short && p.Begun || recent
}

func (p *planner) knownNotNeeded(key string) bool {
	switch key {
	case "bed_booked", "bed_confirmed", "keys", "room_ready":
		return p.OwnHome || len(p.beds) == 0 && p.in.Arrival.ArrangedFor(GapBed)
	case "pickup_arranged", "met":
		return p.in.Arrival.ArrangedFor(GapPickup)
	case "buddy_named":
		return p.Answers.Buddy == WishNo
	case "next_home":
		return p.Home.State == HomeNotNeeded
	case "guarantor":
		return p.Home.Guarantor == GuarantorNotNeeded
	}
	return false
}

// schedule adds when a step is due, whose turn it is and from when they are reminded. It alone decides what is late:
// a step that is past its day, that someone is reminded of, and that is still worth doing.
func (p *planner) schedule(s *PlannedStep) {
	if s.Due, s.About = p.due(s, 0); s.Due.IsZero() {
		s.Waits = cmp.Or(anchorWaits[s.From], "due date depends on an earlier step")
	}
	s.Turn = p.turnFor(s)
	if s.Answered() || s.Untracked || s.Due.IsZero() || p.isOver(s.Key) || s.Key == "buddy_named" && p.Answers.Buddy != WishYes {
		return
	}
	switch {
	case (s.Who == "host" || s.Who == "volunteer") && !s.Planned && !slices.Contains(p.Answers.Help(), s.Helper):
	case p.Today > p.lastUseful(s):
	case s.Changed != "":
		s.Chased = min(s.Due, p.Today)
	case s.From == fromStayEnd, (s.Floor || p.HasStarted(s.Key)) && p.isRecent(s.Key, s.Due):
		if s.Chased = max(s.Due, p.log.recorded); s.Chased < p.Today { // nothing is late before it was entered
			s.Status = StatusLate
		}
	}
}

var anchorWaits = map[string]string{DayRegistration: "due after professional registration", fromStayEnd: "due date will be set once they have a bed", fromChildren: "due after the children arrive"}

// lastUseful returns the last day on which doing the step still helps.
func (p *planner) lastUseful(s *PlannedStep) Date {
	switch s.Key {
	case StepPack:
		if p.StayUpdate == "" {
			return p.landing
		}
	case "pickup_arranged", "met", "peers", "evisa":
		return p.landing
	case "welcome_call":
		if p.Short { // the first day's call takes its place
			return p.landing
		}
	case "manager_ready":
		return cmp.Or(p.start(), p.landing+assumedStart)
	case "bed_booked", "bed_confirmed":
		return p.facts.Wanted().To
	case "buddy_named":
		return p.landing + BuddyDays
	case "next_home":
		if p.Short && p.Begun { // only an answer shows that they are housed; an import or upgrade revives nothing
			return MaxDate
		}
	}
	if s.From == fromStayEnd {
		return max(p.StayEnds, s.Due) + bedBehind
	}
	return MaxDate
}

// start returns the first working day. It is zero where none is recorded, or the flight has moved past it.
func (p *planner) start() Date {
	return p.facts.firstWorkingDay(p.Days[DayStart])
}

func (p *planner) due(s *PlannedStep, depth int) (due Date, about bool) {
	if s.Planned {
		return s.Due, false
	}
	var from Date
	start := cmp.Or(p.start(), p.landing+assumedStart)
	switch s.From {
	case fromLanding:
		from = p.landing
	case DayStart:
		from, about = start, p.start().IsZero()
	case DayRegistration: // who comes registered counts from the first working day
		if from = cmp.Or(p.doneOn("osce_passed"), p.doneOn("register_hcpc"), p.doneOn("register_gmc"), p.Days[DayRegistration]); !from.IsZero() {
			from = max(from, start)
		}
	case fromChildren:
		if from = p.Days[DayChildren]; p.facts.Needs&NeedChildren != 0 {
			from = cmp.Or(from, p.landing)
		}
	case fromStayEnd:
		if !p.StayEnds.IsZero() { // a short stay makes nothing due before the landing
			return max(p.StayEnds+Date(s.Days), p.landing), false
		}
	default:
		other := p.Step(s.From)
		if from = p.doneOn(s.From); from.IsZero() && other != nil && (other.Planned || other.Answered()) && depth < len(p.Steps) {
			from, about = p.due(other, depth+1)
		}
	}
	if from.IsZero() {
		return 0, false
	}
	return from + Date(s.Days), about
}
