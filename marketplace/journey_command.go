package marketplace

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// lookedAfter returns the arrival for its leads, a coordinator and its pastoral person.
func lookedAfter(v View, id ID) (*Arrival, error) {
	if a, err := v.Arrival(id); err != nil || a.LookedAfterBy(v.System(), v.Actor(), DateOf(v.Now())) {
		return a, err
	}
	return arrivalToChange(v, id)
}

// journeyDraft seals fields for the arrival's leads. A pastoral person gets a copy: see [Arrival.CopiesDue].
func (a *Arrival) journeyDraft(sys *System, on Date, fact Fact, fields map[Field]string) Draft {
	return a.journeyDraftFor(sys, fact, fields, func() []ID { return a.confidants(sys, on) })
}

// journeyDraftFor is journeyDraft with a choice of who reads a confidence.
func (a *Arrival) journeyDraftFor(sys *System, fact Fact, fields map[Field]string, confidants func() []ID) Draft {
	if len(fields) == 0 {
		return Draft{Fact: fact}
	}
	to := []Audience{{Ring: RingLeads, Org: a.Facts.Org}, {Ring: RingRecovery, Org: a.Facts.Org}}
	if c, ok := fact.(*JourneyCopied); ok && !c.For.Person.IsZero() {
		to = []Audience{{Ring: RingPerson, Person: c.For.Person}}
	} else if isConfidence(fields) {
		return Draft{Fact: fact, Private: a.confide(sys, confidants(), fields), DeleteAfter: a.Facts.keptUntil(sys)}
	}
	return Draft{Fact: fact, Private: Private{Seal: []Seal{{Class: ClassB, To: to, Fields: fields}}}, DeleteAfter: a.Facts.keptUntil(sys)}
}

// sealAnew is journeyDraft for what a person typed. It refuses what would be deleted at once.
func (a *Arrival) sealAnew(v View, fact Fact, fields map[Field]string) ([]Draft, error) {
	d := a.journeyDraft(v.System(), DateOf(v.Now()), fact, fields)
	if len(fields) > 0 && d.DeleteAfter < DateOf(v.Now()) {
		return nil, Errorf(Invalid, "You can no longer record private details for this person. "+
			"%s could only keep these details until %s.", OrgLabel(a.Facts.Org), d.DeleteAfter.Long())
	}
	if len(fields) > 0 && !a.Last.IsZero() {
		if text, err := v.Text(a.Last); err != nil || len(text) == 0 || a.Erased {
			return nil, cmp.Or(err, error(Errorf(Invalid, "You cannot record private details for this person. "+
				"Their personal details have been erased, or have not reached this computer yet.")))
		}
	}
	return []Draft{d}, nil
}

// NameTeam says who has a role for an arrival. Without Person and Name the role is vacant.
type NameTeam struct {
	Arrival ID
	Role    TeamRole
	Person  ID     // a member; required for a lead
	Name    string // of a non-member
	Contact string
}

// Decide implements [Command].
func (c NameTeam) Decide(v View) ([]Draft, error) {
	find := lookedAfter
	if c.Role <= TeamPastoral {
		find = arrivalToChange
	}
	a, err := find(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	sys, member := v.System(), !c.Person.IsZero()
	if member {
		c.Name = ""
	}
	fields, err := tidyAll(fieldText{"name", c.Name, MaxLine, FieldName}, fieldText{"contact", c.Contact, MaxLine, FieldPhone})
	next := TeamMember{Named: member || fields[FieldName] != "", Person: c.Person, Name: fields[FieldName], Contact: fields[FieldPhone]}
	switch {
	case err != nil:
		return nil, err
	case c.Role >= teamRoles:
		return nil, Errorf(Invalid, "Choose a role: recruitment lead, pastoral support, manager or supervisor.")
	case member && (sys.Persons[c.Person] == nil || sys.HasLeft(c.Person, 0)):
		return nil, Errorf(Invalid, "This person no longer uses Settle. Choose someone else.").On(c.Role.String())
	case c.Role == TeamLead && next.Named && !sys.canLead(c.Person, a.Facts.Org, DateOf(v.Now())):
		return nil, Errorf(Invalid, "Choose a coordinator, or a recruitment lead who works for %s.", OrgLabel(a.Facts.Org)).On("lead")
	case !next.Named && next.Contact != "":
		return nil, Errorf(Invalid, "Enter the person’s name as well as their contact details.").On(c.Role.String())
	}
	unsaid := c.Role == TeamLead && a.journey.team[TeamLead].ref.IsZero()
	was, err := a.journey.readMember(v.Opened, c.Role)
	if err != nil || was == next && !unsaid {
		return nil, err
	}
	if err := cmp.Or(RefuseStopped(v, c.Person, c.Role.String()), CheckNumbers("contact", next.Contact, was.Contact)); err != nil {
		return nil, err
	}
	return a.sealAnew(v, &TeamNamed{Arrival: a.ID, Role: c.Role, Person: c.Person, Sealed: len(fields) > 0}, fields)
}

func (s *System) canLead(person ID, org string, on Date) bool {
	p := s.Persons[person]
	return p != nil && !s.HasLeft(person, 0) && s.actsFor(Actor{Person: person, Org: p.Org, Roles: p.Roles}, org, on)
}

// RecordAnswers notes answers of the questionnaire. What it leaves out stays; an empty text clears an answer.
type RecordAnswers struct {
	Arrival ID
	Buddy   Wish
	Texts   map[Field]string
}

// Decide implements [Command].
func (c RecordAnswers) Decide(v View) ([]Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if c.Buddy > WishNo {
		return nil, Errorf(Invalid, "Select “Yes” if they want a buddy, or “No” if they do not.").On("buddy")
	}
	was, err := a.journey.readAnswers(v.Opened)
	if err != nil {
		return nil, err
	}
	changed := map[Field]string{}
	for _, field := range []Field{FieldContactBy, FieldHelp, FieldMotives, FieldWorries, FieldCompanions, FieldMatchBy} {
		text, given := c.Texts[field]
		if text, err = tidy("answer", text, MaxProse); err == nil && field == FieldHelp {
			text, err = tidyHelp(text)
		} else if err == nil && field == FieldMatchBy {
			text, err = tidyMatchWishes(text)
		}
		if err != nil {
			return nil, err
		}
		if given && text != was.Texts[field] {
			changed[field] = text
		}
	}
	if c.Buddy == was.Buddy {
		c.Buddy = WishUnsaid
	}
	if c.Buddy == WishUnsaid && len(changed) == 0 {
		return nil, nil
	}
	// Coordinators need the practical answers to find volunteers, so the confidential ones get an entry of their own.
	var drafts []Draft
	for _, fields := range splitConfidences(changed) {
		more, err := a.sealAnew(v, &AnswersGiven{Arrival: a.ID, Buddy: c.Buddy}, fields)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, more...)
	}
	return drafts, nil
}

// tidyHelp puts kinds of help in their order, each once.
func tidyHelp(text string) (string, error) {
	bits, bad := bitsOf(text, HelpKinds)
	if bad != "" {
		return "", Errorf(Invalid, "There is no type of help called %q. Use one or more of these: %s.", clip(bad), strings.Join(HelpKinds, ", ")).On("help")
	}
	return strings.Join(bitNames(bits, HelpKinds), ","), nil
}

func tidyMatchWishes(text string) (string, error) {
	wishes := []string{MatchByLanguage, MatchByOrigin}
	bits, bad := bitsOf(text, wishes)
	if bad != "" {
		return "", Errorf(Invalid, "You cannot use %q to match volunteers. Enter “language”, “abroad” or both, separated "+
			"by a comma.", clip(bad)).On("match")
	}
	return strings.Join(bitNames(bits, wishes), ","), nil
}

// TickStep says that a step is done, not needed, planned for a day or open again. [Journey.Tick] fills it in.
type TickStep struct {
	Arrival ID
	Step    string // a key of the template, or one of JourneyDays
	State   StepState
	On      Date // zero is today
	Private bool // built-in private steps are sealed without it
	Told    Told
	Again   bool // record it even if the step is already in this state

	Edition string // of the pack's details, as the user saw them
	Payer   Clock  // the last change of who pays that the pack had
	Bills   string // what it said that the guest pays, in one word for each stay
}

// Tick returns the command for a step of this plan, with the details that the user saw.
func (j *Journey) Tick(key string, state StepState, on Date) TickStep {
	c := TickStep{Arrival: j.Arrival, Step: key, State: state, On: on}
	if s := j.Step(key); s != nil {
		c.Private = s.Private
	}
	if state == StepDone && !c.Private {
		c.Told, c.Again = j.told.by(key), key == StepPack && j.packEdited || key == firstCall && j.callsAgain
	}
	if state == StepDone && key == StepPack {
		c.Edition, c.Payer, c.Bills = j.edition(), j.lastPayerChange().Payer, strings.Join(j.bills(), " ")
	}
	return c
}

// stepGaps is the steps that a person ticks by saying that the matter is taken care of outside Settle.
var stepGaps = map[string]GapKind{"bed_booked": GapBed, "bed_confirmed": GapBed, "pickup_arranged": GapPickup}

// Decide implements [Command].
func (c TickStep) Decide(v View) ([]Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	today, day := DateOf(v.Now()), slices.Contains(JourneyDays, c.Step)
	fact := &StepTicked{Arrival: a.ID, Step: c.Step, State: c.State, On: cmp.Or(c.On, today), Told: c.Told}
	if day && c.State == StepDone {
		fact.State = StepPlanned
	}
	if err := a.refuseIfClosed(v, isCheckIn(c.Step)); err != nil {
		return nil, err
	}
	switch {
	case !fact.valid() || day && c.State == StepNotNeeded:
		return nil, Errorf(Invalid, "Choose one of this arrival's steps, and a date from 2000 to 2199.").On("step")
	case c.State == StepPlanned && c.On.IsZero():
		return nil, Errorf(Invalid, "Enter the date this step is planned for.").On("on")
	case fact.On > today && (fact.State != StepPlanned || c.Step == DayHeard):
		return nil, Errorf(Invalid, "%s is in the future. Enter today or an earlier date, or plan the step for that date instead.", fact.On.Long()).On("on")
	}
	arranged, err := c.arrange(v, a)
	if err != nil {
		return nil, err
	}
	ticks, err := a.journey.readTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	if was := countingTick(ticks[c.Step], c.Told).fact; was.covers(fact) && !c.Again &&
		(c.Step != DayHeard || len(a.journey.unanswered(ticks)) == 0) {
		return arranged, nil
	}
	for _, t := range ticks[c.Step] {
		fact.Undoes = append(fact.Undoes, t.ref)
	}
	var fields map[Field]string
	if c.Private || day && c.Step != DayStart || slices.ContainsFunc(builtinSteps(), func(s JourneyStep) bool { return s.Key == c.Step && s.Private }) {
		fields = fact.sealed()
		fact = &StepTicked{Arrival: a.ID, Undoes: fact.Undoes}
	}
	drafts, err := a.sealAnew(v, fact, fields)
	for part := range strings.FieldsSeq(c.Edition) {
		drafts = append(drafts, Draft{Fact: &StepTicked{Arrival: a.ID, Step: editionKey + part, State: StepDone, On: today}})
	}
	for bill := range strings.FieldsSeq(c.Bills) {
		drafts = append(drafts, Draft{Fact: &StepTicked{Arrival: a.ID, Step: billKey + bill, State: StepDone, On: today}})
	}
	if c.Payer != 0 && len(ticks[payerTick(c.Payer)]) == 0 {
		drafts = append(drafts, Draft{Fact: &StepTicked{Arrival: a.ID, Step: payerTick(c.Payer), State: StepDone, On: today}})
	}
	return append(drafts, arranged...), err
}

// sealed returns the fields of a private tick. They are padded, because the length would reveal the step.
func (f *StepTicked) sealed() map[Field]string {
	return map[Field]string{fieldTick: fmt.Sprintf("%-48s %d %d", f.Step, f.State, f.On)}
}

// covers reports whether next adds nothing. Of two days on which a step was done the earlier counts.
func (f *StepTicked) covers(next *StepTicked) bool {
	return f.State == next.State && f.Told == next.Told && (f.On == next.On || f.On < next.On && f.State != StepPlanned)
}

// arrange keeps the gaps in step with a tick on bed or pickup.
func (c TickStep) arrange(v View, a *Arrival) ([]Draft, error) {
	gap := stepGaps[c.Step]
	switch {
	case gap == 0 || c.State == StepPlanned:
		return nil, nil
	case c.State == StepOpen:
		return Unarrange{Arrival: a.ID, Gap: gap}.Decide(v)
	case gap == GapBed:
		if booked, err := v.BookedElsewhere(a.ID, a.Facts.Wanted(), ID{}); err != nil || !booked.IsZero() {
			return nil, cmp.Or(err, error(Errorf(Invalid, "This person already has a booking, so Settle will mark this "+
				"step as done automatically.").
				Instead(v, Way{Label: "Confirm booking", Do: ConfirmBooking{Booking: booked}})))
		}
	}
	return Arrange{Arrival: a.ID, Gap: gap}.Decide(v)
}

// Undo implements [Undoable].
func (c TickStep) Undo(Receipt) (Command, bool) {
	return TickStep{Arrival: c.Arrival, Step: c.Step, Private: c.Private}, c.State == StepDone || c.State == StepNotNeeded
}

// PlanNextHome records the state of a newcomer's next home and its guarantor.
type PlanNextHome struct {
	Arrival ID
	Home    NextHome
}

// Decide implements [Command].
func (c PlanNextHome) Decide(v View) ([]Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if c.Home.Guarantor == GuarantorNone || c.Home.Guarantor == GuarantorNotNeeded {
		c.Home.Org = ""
	}
	switch {
	case err != nil || c.Home == a.journey.home && c.Home.State != HomeLooking: // a home may have come and gone since
		return nil, err
	case !c.Home.valid():
		return nil, Errorf(Invalid, "Select whether this person is looking for a home, has found one or does not need one. "+
			"Then select whether a guarantor has been asked or is needed.")
	}
	was := a.journey.home
	if was.isSettled() && !c.Home.isSettled() && c.Home.From == was.From { // or it would pass for the date of the next home
		c.Home.From = 0
	}
	drafts := []Draft{{Fact: &NextHomePlanned{Arrival: a.ID, Home: c.Home}}}
	if !c.Home.givesUp(was) || !v.System().actsFor(v.Actor(), a.Facts.Org, DateOf(v.Now())) {
		return drafts, nil
	}
	// The fold drops the beds that look like the old home. Those with an address are real.
	kept, err := a.sealAddresses(v, a.Facts.Org, a.standsForHome)
	return append(drafts, kept...), err
}

// PassOnJourney seals answers and private steps for the leads of the trust to which a newcomer has moved. It is no duty,
// because the newcomer has to agree.
type PassOnJourney struct{ Arrival ID }

// Decide implements [Command].
func (c PassOnJourney) Decide(v View) ([]Draft, error) {
	a, err := v.Arrival(c.Arrival)
	if err == nil && !a.wasLedBy(v.System(), v.Actor(), DateOf(v.Now())) {
		a, err = lookedAfter(v, c.Arrival)
	}
	if err != nil {
		return nil, err
	}
	return a.passOn(v.System(), DateOf(v.Now()), v.Opened)
}

func (a *Arrival) passOn(sys *System, on Date, open opener) ([]Draft, error) {
	leads := CopyReader{Org: a.Facts.Org}
	return a.copiesFor(sys, open, leads, a.journey.uncopied(leads, 0), func(Ref) ([]ID, error) {
		if readers := a.copyReaders(sys, on, nil); len(readers) > 0 {
			return readers, nil
		}
		return a.confidants(sys, on), nil // the trust has nobody else who could share them later
	})
}

func (a *Arrival) copiesFor(sys *System, open opener, to CopyReader, of []origin, readers readerChoice) (drafts []Draft, err error) {
	for _, o := range of {
		fields, err := a.journey.read(open, o.ref)
		if err != nil {
			return nil, err
		}
		// Reopening a record must not pass on why they left.
		if len(fields) == 0 || !to.Person.IsZero() && fields[fieldLeavingReason] != "" {
			continue
		}
		people, err := readers(o.ref)
		if err != nil {
			return nil, err
		}
		copied := &JourneyCopied{Arrival: a.ID, Of: o.ref, For: to}
		drafts = append(drafts, a.journeyDraftFor(sys, copied, fields, func() []ID { return people }))
	}
	return drafts, nil
}

// renewAfter is by how many days a stay is put off before its journey is sealed again, with a later deletion date.
const renewAfter = MinRetention / 2

// CopiesDue seals a journey again when the stay was put off. It also seals name, contacts, answers and private steps for a
// pastoral person who is not among the arrival's leads, and confidences for a new lead.
func (a *Arrival) CopiesDue(v View) ([]Draft, error) {
	if a.Erased {
		return nil, nil
	}
	if due, err := a.confidencesDue(v); err != nil || len(due) > 0 {
		return due, err
	}
	sys, today := v.System(), DateOf(v.Now())
	if a.Closed || today > min(a.Facts.At.Date()+JourneyLasts, a.Facts.keptUntil(sys)) || !sys.actsFor(v.Actor(), a.Facts.Org, today) {
		return nil, nil
	}
	to, ends := CopyReader{Org: a.Facts.Org}, a.Facts.Wanted().To-renewAfter
	withheld := a.journey.uncopied(to, 0) // see PassOnJourney
	owed := func() []origin {
		return slices.DeleteFunc(a.journey.uncopied(to, ends), func(o origin) bool { return slices.Contains(withheld, o) })
	}
	due, err := a.copiesFor(sys, v.Opened, to, owed(), a.laterReaders(v))
	p := sys.Persons[a.Pastoral()]
	if err != nil || len(due) > 0 || !sys.Reachable(a.Pastoral()) || (Actor{Org: p.Org, Roles: p.Roles}).Speaks(a.Facts.Org) {
		return due, err
	}
	to = sys.readerOf(p.ID)
	if withheld, err = a.withheldFrom(v, p.ID); err != nil {
		return nil, err
	}
	due, err = a.copiesFor(sys, v.Opened, to, owed(), a.laterReaders(v))
	if err != nil || a.journey.copied(Ref{}, to, a.changes, 0) {
		return due, err
	}
	fields, err := a.Opened(v.Opened)
	if _, named := fields[FieldGivenName]; named {
		fields = maps.Clone(fields)
		delete(fields, FieldNote)
		delete(fields, FieldReference)
		delete(fields, fieldVolunteerWish)
		delete(fields, fieldWomensRoom)
		due = append(due, a.journeyDraft(sys, today, &JourneyCopied{Arrival: a.ID, For: to, Changes: a.changes}, fields))
	}
	return due, err
}

// ErasuresDue erases what an erasure could not reach, because a colleague wrote it or it was on its way: everything
// about an erased person, and copies of erased entries. Each computer erases what its person may.
func (a *Arrival) ErasuresDue(v View, erased []Ref) (due []Draft, err error) {
	switch {
	case a.Erased:
		due, err = EraseSubject{Subject: a.ID}.Decide(v)
	case len(erased) > 0:
		whole := slices.Contains(erased, a.Last) // by an older version
		due, err = erase(v, a.ID, func(e *Entry) bool {
			c, copied := e.Fact.(*JourneyCopied)
			return whole && ofJourney(e) || copied && slices.Contains(erased, c.Of)
		})
	}
	if code := CodeOf(err); code == NotFound || code == NotAllowed {
		return nil, nil
	}
	return due, err
}

// Reachable reports whether a person has a role and a computer.
func (s *System) Reachable(person ID) bool {
	p := s.Persons[person]
	return p != nil && p.present && p.Roles != 0
}
