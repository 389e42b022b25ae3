package arrivals

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
)

// lookedAfter returns the arrival for its leads, a coordinator and its pastoral person.
func lookedAfter(v command.View, id core.ID) (*core.Arrival, error) {
	if a, err := v.Arrival(id); err != nil || a.LookedAfterBy(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return a, err
	}
	return guests.ArrivalToChange(v, id)
}

// journeyDraft seals fields for the arrival's leads. A pastoral person gets a copy: see [CopiesDue].
func journeyDraft(a *core.Arrival, sys *core.System, on core.Date, fact core.Fact, fields map[core.Field]string) core.Draft {
	return JourneyDraftFor(a, sys, fact, fields, func() []core.ID { return confidants(a, sys, on) })
}

// JourneyDraftFor is journeyDraft with a choice of who reads a confidence.
func JourneyDraftFor(a *core.Arrival, sys *core.System, fact core.Fact, fields map[core.Field]string, confidants func() []core.ID) core.Draft {
	if len(fields) == 0 {
		return core.Draft{Fact: fact}
	}
	to := []core.Audience{{Ring: core.RingLeads, Org: a.Facts.Org}, {Ring: core.RingRecovery, Org: a.Facts.Org}}
	if c, ok := fact.(*core.JourneyCopied); ok && !c.For.Person.IsZero() {
		to = []core.Audience{{Ring: core.RingPerson, Person: c.For.Person}}
	} else if isConfidence(fields) {
		return core.Draft{Fact: fact, Private: confide(a, sys, confidants(), fields), DeleteAfter: a.Facts.KeptUntil(sys)}
	}
	return core.Draft{Fact: fact, Private: core.Private{Seal: []core.Seal{{Class: core.ClassB, To: to, Fields: fields}}}, DeleteAfter: a.Facts.KeptUntil(sys)}
}

// SealAnew is journeyDraft for what a person typed. It refuses what would be deleted at once.
func SealAnew(v command.View, a *core.Arrival, fact core.Fact, fields map[core.Field]string) ([]core.Draft, error) {
	d := journeyDraft(a, v.System(), core.DateOf(v.Now()), fact, fields)
	if len(fields) > 0 && d.DeleteAfter < core.DateOf(v.Now()) {
		return nil, core.Errorf(core.Invalid, "You can no longer record private details for this person. "+
			"%s could only keep these details until %s.", command.OrgLabel(a.Facts.Org), d.DeleteAfter.Long())
	}
	if len(fields) > 0 && !a.Last.IsZero() {
		if text, err := v.Text(a.Last); err != nil || len(text) == 0 || a.Erased {
			return nil, cmp.Or(err, error(core.Errorf(core.Invalid, "You cannot record private details for this person. "+
				"Their personal details have been erased, or have not reached this computer yet.")))
		}
	}
	return []core.Draft{d}, nil
}

// NameTeam says who has a role for an arrival. Without Person and Name the role is vacant.
type NameTeam struct {
	Arrival core.ID
	Role    core.TeamRole
	Person  core.ID // a member; required for a lead
	Name    string  // of a non-member
	Contact string
}

// Decide implements [command.Command].
func (c NameTeam) Decide(v command.View) ([]core.Draft, error) {
	find := lookedAfter
	if c.Role <= core.TeamPastoral {
		find = guests.ArrivalToChange
	}
	a, err := find(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	sys, member := v.System(), !c.Person.IsZero()
	if member {
		c.Name = ""
	}
	fields, err := command.TidyAll(command.FieldText{Name: "name", Value: c.Name, MaxLen: core.MaxLine, Field: core.FieldName}, command.FieldText{Name: "contact", Value: c.Contact, MaxLen: core.MaxLine, Field: core.FieldPhone})
	next := core.TeamMember{Named: member || fields[core.FieldName] != "", Person: c.Person, Name: fields[core.FieldName], Contact: fields[core.FieldPhone]}
	switch {
	case err != nil:
		return nil, err
	case c.Role >= core.TeamRoles:
		return nil, core.Errorf(core.Invalid, "Choose a role: recruitment lead, pastoral support, manager or supervisor.")
	case member && (sys.Persons[c.Person] == nil || sys.HasLeft(c.Person, 0)):
		return nil, core.Errorf(core.Invalid, "This person no longer uses Settle. Choose someone else.").On(c.Role.String())
	case c.Role == core.TeamLead && next.Named && !members.CanLead(sys, c.Person, a.Facts.Org, core.DateOf(v.Now())):
		return nil, core.Errorf(core.Invalid, "Choose a coordinator, or a recruitment lead who works for %s.", command.OrgLabel(a.Facts.Org)).On("lead")
	case !next.Named && next.Contact != "":
		return nil, core.Errorf(core.Invalid, "Enter the person’s name as well as their contact details.").On(c.Role.String())
	}
	unsaid := c.Role == core.TeamLead && a.Journey.Team[core.TeamLead].Ref.IsZero()
	was, err := a.Journey.ReadMember(v.Opened, c.Role)
	if err != nil || was == next && !unsaid {
		return nil, err
	}
	if err := cmp.Or(command.RefuseStopped(v, c.Person, c.Role.String()), command.CheckNumbers("contact", next.Contact, was.Contact)); err != nil {
		return nil, err
	}
	return SealAnew(v, a, &core.TeamNamed{Arrival: a.ID, Role: c.Role, Person: c.Person, Sealed: len(fields) > 0}, fields)
}

// RecordAnswers notes answers of the questionnaire. What it leaves out stays; an empty text clears an answer.
type RecordAnswers struct {
	Arrival core.ID
	Buddy   core.Wish
	Texts   map[core.Field]string
}

// Decide implements [command.Command].
func (c RecordAnswers) Decide(v command.View) ([]core.Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if c.Buddy > core.WishNo {
		return nil, core.Errorf(core.Invalid, "Select “Yes” if they want a buddy, or “No” if they do not.").On("buddy")
	}
	was, err := guests.ReadAnswers(&a.Journey, v.Opened)
	if err != nil {
		return nil, err
	}
	changed := map[core.Field]string{}
	for _, field := range []core.Field{core.FieldContactBy, core.FieldHelp, core.FieldMotives, core.FieldWorries, core.FieldCompanions, core.FieldMatchBy} {
		text, given := c.Texts[field]
		if text, err = command.Tidy("answer", text, core.MaxProse); err == nil && field == core.FieldHelp {
			text, err = tidyHelp(text)
		} else if err == nil && field == core.FieldMatchBy {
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
		c.Buddy = core.WishUnsaid
	}
	if c.Buddy == core.WishUnsaid && len(changed) == 0 {
		return nil, nil
	}
	// Coordinators need the practical answers to find volunteers, so the confidential ones get an entry of their own.
	var drafts []core.Draft
	for _, fields := range splitConfidences(changed) {
		more, err := SealAnew(v, a, &core.AnswersGiven{Arrival: a.ID, Buddy: c.Buddy}, fields)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, more...)
	}
	return drafts, nil
}

// tidyHelp puts kinds of help in their order, each once.
func tidyHelp(text string) (string, error) {
	bits, bad := core.ParseBits(text, HelpKinds)
	if bad != "" {
		return "", core.Errorf(core.Invalid, "There is no type of help called %q. Use one or more of these: %s.", core.Excerpt(bad), strings.Join(HelpKinds, ", ")).On("help")
	}
	return strings.Join(core.BitNames(bits, HelpKinds), ","), nil
}

func tidyMatchWishes(text string) (string, error) {
	wishes := []string{guests.MatchByLanguage, guests.MatchByOrigin}
	bits, bad := core.ParseBits(text, wishes)
	if bad != "" {
		return "", core.Errorf(core.Invalid, "You cannot use %q to match volunteers. Enter “language”, “abroad” or both, separated "+
			"by a comma.", core.Excerpt(bad)).On("match")
	}
	return strings.Join(core.BitNames(bits, wishes), ","), nil
}

// TickStep says that a step is done, not needed, planned for a day or open again. [Journey.Tick] fills it in.
type TickStep struct {
	Arrival core.ID
	Step    string // a key of the template, or one of JourneyDays
	State   core.StepState
	On      core.Date // zero is today
	Private bool      // built-in private steps are sealed without it
	Told    core.Told
	Again   bool // record it even if the step is already in this state

	Edition string     // of the pack's details, as the user saw them
	Payer   core.Clock // the last change of who pays that the pack had
	Bills   string     // what it said that the guest pays, in one word for each stay
}

// Tick returns the command for a step of this plan, with the details that the user saw.
func (j *Journey) Tick(key string, state core.StepState, on core.Date) TickStep {
	c := TickStep{Arrival: j.Arrival, Step: key, State: state, On: on}
	if s := j.Step(key); s != nil {
		c.Private = s.Private
		c.Again = state == core.StepOpen && (s.NotRecorded || s.Confirmed) // no tick yet says that it is still to do
	}
	if state == core.StepDone && !c.Private {
		c.Told, c.Again = toldBy(j.told, key), key == core.StepPack && j.packEdited || key == firstCall && j.callsAgain
	}
	if state == core.StepDone && key == core.StepPack {
		c.Edition, c.Payer, c.Bills = j.edition(), j.lastPayerChange().Payer, strings.Join(j.bills(), " ")
	}
	return c
}

// stepGaps is the steps that a person ticks by saying that the matter is taken care of outside Settle.
var stepGaps = map[string]core.GapKind{"bed_booked": core.GapBed, "bed_confirmed": core.GapBed, "pickup_arranged": core.GapPickup}

// Decide implements [command.Command].
func (c TickStep) Decide(v command.View) ([]core.Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	today, day := core.DateOf(v.Now()), slices.Contains(JourneyDays, c.Step)
	fact := &core.StepTicked{Arrival: a.ID, Step: c.Step, State: c.State, On: cmp.Or(c.On, today), Told: c.Told}
	if day && c.State == core.StepDone {
		fact.State = core.StepPlanned
	}
	if err := refuseIfClosed(v, a, core.IsCheckIn(c.Step)); err != nil {
		return nil, err
	}
	switch {
	case !fact.Valid() || day && c.State == core.StepNotNeeded:
		return nil, core.Errorf(core.Invalid, "Choose one of this arrival's steps, and a date from 2000 to 2199.").On("step")
	case c.State == core.StepPlanned && c.On.IsZero():
		return nil, core.Errorf(core.Invalid, "Enter the date this step is planned for.").On("on")
	case fact.On > today && (fact.State != core.StepPlanned || c.Step == core.DayHeard):
		return nil, core.Errorf(core.Invalid, "%s is in the future. Enter today or an earlier date, or plan the step for that date instead.", fact.On.Long()).On("on")
	}
	arranged, err := c.arrange(v, a)
	if err != nil {
		return nil, err
	}
	ticks, err := a.Journey.ReadTicks(v.Opened)
	if err != nil {
		return nil, err
	}
	if was := CountingTick(ticks[c.Step], c.Told).Fact; tickCovers(&was, fact) && !c.Again &&
		(c.Step != core.DayHeard || len(a.Journey.Unanswered(ticks)) == 0) {
		return arranged, nil
	}
	for _, t := range ticks[c.Step] {
		fact.Undoes = append(fact.Undoes, t.Ref)
	}
	var fields map[core.Field]string
	if c.Private || day && c.Step != core.DayStart || slices.ContainsFunc(builtinSteps(), func(s JourneyStep) bool { return s.Key == c.Step && s.Private }) {
		fields = tickFields(fact)
		fact = &core.StepTicked{Arrival: a.ID, Undoes: fact.Undoes}
	}
	drafts, err := SealAnew(v, a, fact, fields)
	for part := range strings.FieldsSeq(c.Edition) {
		drafts = append(drafts, core.Draft{Fact: &core.StepTicked{Arrival: a.ID, Step: EditionKey + part, State: core.StepDone, On: today}})
	}
	for bill := range strings.FieldsSeq(c.Bills) {
		drafts = append(drafts, core.Draft{Fact: &core.StepTicked{Arrival: a.ID, Step: core.BillKey + bill, State: core.StepDone, On: today}})
	}
	if c.Payer != 0 && len(ticks[payerTick(c.Payer)]) == 0 {
		drafts = append(drafts, core.Draft{Fact: &core.StepTicked{Arrival: a.ID, Step: payerTick(c.Payer), State: core.StepDone, On: today}})
	}
	return append(drafts, arranged...), err
}

// tickFields returns the fields of a private tick. They are padded, because the length would reveal the step.
func tickFields(f *core.StepTicked) map[core.Field]string {
	return map[core.Field]string{core.FieldTick: fmt.Sprintf("%-48s %d %d", f.Step, f.State, f.On)}
}

// tickCovers reports whether next adds nothing. Of two days on which a step was done the earlier counts.
func tickCovers(f *core.StepTicked, next *core.StepTicked) bool {
	return f.State == next.State && f.Told == next.Told && (f.On == next.On || f.On < next.On && f.State != core.StepPlanned)
}

// arrange keeps the gaps in step with a tick on bed or pickup.
func (c TickStep) arrange(v command.View, a *core.Arrival) ([]core.Draft, error) {
	gap := stepGaps[c.Step]
	switch {
	case gap == 0 || c.State == core.StepPlanned:
		return nil, nil
	case c.State == core.StepOpen:
		return Unarrange{Arrival: a.ID, Gap: gap}.Decide(v)
	case gap == core.GapBed:
		if booked, err := v.BookedElsewhere(a.ID, a.Facts.Wanted(), core.ID{}); err != nil || !booked.IsZero() {
			return nil, cmp.Or(err, error(command.SuggestInstead(v, core.Errorf(core.Invalid, "This person already has a booking, so Settle will mark this "+
				"step as done automatically."), command.Way{Label: "Confirm booking", Do: bookings.ConfirmBooking{Booking: booked}})))
		}
	}
	return Arrange{Arrival: a.ID, Gap: gap}.Decide(v)
}

// Undo implements [command.Undoable].
func (c TickStep) Undo(command.Receipt) (command.Command, bool) {
	return TickStep{Arrival: c.Arrival, Step: c.Step, Private: c.Private}, c.State == core.StepDone || c.State == core.StepNotNeeded
}

// PlanNextHome records the state of a newcomer's next home and its guarantor.
type PlanNextHome struct {
	Arrival core.ID
	Home    core.NextHome
}

// Decide implements [command.Command].
func (c PlanNextHome) Decide(v command.View) ([]core.Draft, error) {
	a, err := lookedAfter(v, c.Arrival)
	if c.Home.Guarantor == core.GuarantorNone || c.Home.Guarantor == core.GuarantorNotNeeded {
		c.Home.Org = ""
	}
	switch {
	case err != nil || c.Home == a.Journey.Home && c.Home.State != core.HomeLooking: // a home may have come and gone since
		return nil, err
	case !c.Home.Valid():
		return nil, core.Errorf(core.Invalid, "Select whether this person is looking for a home, has found one or does not need one. "+
			"Then select whether a guarantor has been asked or is needed.")
	}
	was := a.Journey.Home
	if was.IsSettled() && !c.Home.IsSettled() && c.Home.From == was.From { // or it would pass for the date of the next home
		c.Home.From = 0
	}
	drafts := []core.Draft{{Fact: &core.NextHomePlanned{Arrival: a.ID, Home: c.Home}}}
	if !c.Home.GivesUp(was) || !v.System().ActsFor(v.Actor(), a.Facts.Org, core.DateOf(v.Now())) {
		return drafts, nil
	}
	// The fold drops the beds that look like the old home. Those with an address are real.
	kept, err := sealAddresses(v, a, a.Facts.Org, a.StandsForHome)
	return append(drafts, kept...), err
}
