package arrivals

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// This file alone decides who is waiting for a volunteer. Pickups are gaps in a plan instead: see [GapsOf].

// helpDays is how long after the landing help is due if it has no step, and how long a volunteer has to get in touch.
const helpDays = 28

// HelpState is how far a wish for help has got.
type HelpState uint8

// The states, in order.
const (
	HelpNeeded    HelpState = iota // nobody is being asked
	HelpRequested                  // a volunteer has yet to answer
	HelpSilent                     // a volunteer accepted 4 weeks ago, and no contact is recorded
	HelpArranged                   // accepted, given or ticked
)

// WantedHelp is a kind of help that someone has asked for, or whose volunteer is silent.
type WantedHelp struct {
	Kind     core.OfferKind
	State    HelpState
	Due      core.Date // for a silent volunteer, the day on which the lead is asked
	Reopened core.Date // when a volunteer last declined or dropped out

	Pairing, Volunteer core.ID // if there is one
	OrCoach            bool    // a colleague has not said whether they want a mentor or a coach
	MayBeTicked        bool    // its step is private, and the reader cannot open every private tick
}

// Label names the help.
func (h WantedHelp) Label() string {
	if h.OrCoach {
		return "Mentor or coach"
	}
	return h.Kind.Label()
}

// WantedHelp is [Journey.Help] without the rest of the journey. The template only decides when help is due.
func (p *GuestPlan) WantedHelp(t Template, open func(core.Ref) (map[core.Field]string, error)) (_ []WantedHelp, err error) {
	a := p.arrival
	brief := planner{in: JourneyInput{Arrival: a, Now: p.now, Template: t, Open: open}, log: &a.Journey, landing: a.Facts.At.Date(), facts: a.Facts}
	brief.plan, brief.Today, brief.Days = *p, p.now.Date(), map[string]core.Date{}
	if brief.Answers, err = guests.ReadAnswers(&a.Journey, open); err != nil {
		return nil, err
	}
	if brief.ticks, err = a.Journey.ReadTicks(open); err != nil {
		return nil, err
	}
	brief.readDays()
	err = brief.readHelp()
	return brief.Help, err
}

func (p *planner) readHelp() error {
	wishes, err := p.wishes()
	if err != nil {
		return err
	}
	if lost := p.lostBuddy(); !lost.IsZero() {
		wishes[core.OfferBuddy] = lost
	}
	for _, x := range p.plan.pairings {
		if p.in.Arrival.Resident && x.isAbandoned() { // colleagues have no questionnaire
			wishes[x.Kind] = p.Today
		}
	}
	for kind, asked := range wishes {
		h := WantedHelp{Kind: kind}
		p.applyStep(&h)
		if h.Due = max(h.Due, asked); p.in.Arrival.Resident { // they have no landing to wait for
			h.Due = asked
		}
		p.applyPairings(&h)
		p.Help = append(p.Help, h)
	}
	if len(wishes) == 0 && p.in.Arrival.Resident {
		h := WantedHelp{Kind: core.OfferMentor, OrCoach: true, Due: p.landing}
		p.applyPairings(&h)
		p.Help = append(p.Help, h)
	}
	p.noteSilences()
	slices.SortStableFunc(p.Help, func(x, y WantedHelp) int { return cmp.Compare(x.Kind, y.Kind) })
	return nil
}

// isAbandoned reports whether ongoing help is still open, although its volunteer has left.
func (x *JourneyPairing) isAbandoned() bool {
	return x.Gone && x.State == core.PairingAccepted && x.Kind.IsFollowedUp() && !x.Kind.OneOff() && !x.Confidential
}

// wishes returns the day since which each kind of help has been wanted.
func (p *planner) wishes() (map[core.OfferKind]core.Date, error) {
	if p.Answers.Buddy != core.WishYes && p.Answers.Texts[core.FieldHelp] == "" {
		return map[core.OfferKind]core.Date{}, nil
	}
	since, buddySince := map[core.OfferKind]core.Date{}, p.log.Answers[0].Clock.Instant().Date()
	for _, entry := range p.log.Answers {
		fields, err := p.log.Read(p.in.Open, entry.Ref)
		if err != nil {
			return nil, err
		}
		day := entry.Clock.Instant().Date()
		if _, namesHelp := fields[core.FieldHelp]; !namesHelp {
			buddySince = day // the fold does not say which of these asked for one
			continue
		}
		before := since
		since = map[core.OfferKind]core.Date{}
		for name := range strings.SplitSeq(fields[core.FieldHelp], ",") {
			if kind, err := core.ParseOfferKind(name); err == nil && kind.IsFollowedUp() {
				since[kind] = cmp.Or(before[kind], day)
			}
		}
	}
	if p.Today > max(p.landing, since[core.OfferKeys])+nearLanding { // their first evening is over
		delete(since, core.OfferKeys)
	}
	if p.Answers.Buddy == core.WishYes {
		since[core.OfferBuddy] = buddySince
	}
	return since, nil
}

// lostBuddy returns when someone who was never asked about a buddy lost one. It only counts during their first 12 weeks,
// when everyone is offered a buddy.
func (p *planner) lostBuddy() (on core.Date) {
	if p.Answers.Buddy != core.WishUnsaid || p.in.Arrival.Resident || p.Today >= p.landing+volunteers.BuddyDays {
		return 0
	}
	for i := range p.plan.pairings {
		if x := &p.plan.pairings[i]; x.Kind == core.OfferBuddy && !x.Dropped.IsZero() {
			on = max(on, x.Dropped.Date())
		}
	}
	return on
}

// applyStep passes over steps for certain staff groups. A manager's study plan is no mentor, and its date would show who
// is a refugee.
func (p *planner) applyStep(h *WantedHelp) {
	h.Due = p.landing + helpDays
	steps, name := builtinSteps(), h.Kind.String()
	i := slices.IndexFunc(steps, func(s JourneyStep) bool { return s.Helper == name && len(s.Groups) == 0 })
	if i < 0 {
		return
	}
	tick, step := p.tick(steps[i].Key).Fact, p.in.Template.Step(steps[i].Key)
	h.MayBeTicked = (steps[i].Private || step.Private) && p.log.HidesTicks(p.ticks)
	switch {
	case tick.State == core.StepDone, tick.State == core.StepNotNeeded:
		h.State = HelpArranged
	case tick.State == core.StepPlanned:
		h.Due = tick.On
	case step.Key != "" && !step.Off:
		due, _ := p.due(&PlannedStep{JourneyStep: step}, 0)
		h.Due = cmp.Or(due, h.Due)
	}
}

func (p *planner) applyPairings(h *WantedHelp) {
	for i := range p.plan.pairings {
		x := &p.plan.pairings[i]
		counts := x.Kind == h.Kind || h.OrCoach && x.Kind.IsFollowedUp()
		if !counts || x.Confidential {
			continue
		}
		switch state := p.stateOf(x); {
		case state == HelpNeeded && h.State == HelpNeeded && x.isAbandoned():
			h.Pairing, h.Reopened = x.Pairing, p.Today // the day on which they left is not recorded
		case state == HelpNeeded:
			h.Reopened = max(h.Reopened, x.Answered.Date(), x.Dropped.Date())
		case state > h.State:
			h.State, h.Pairing, h.Volunteer = state, x.Pairing, x.Volunteer
		}
	}
}

func (p *planner) stateOf(x *JourneyPairing) HelpState {
	switch {
	case p.wasGiven(x):
		return HelpArranged
	case x.Stopped || !x.Expects(core.Span{From: p.in.Now}):
		return HelpNeeded
	case x.State == core.PairingAsked:
		return HelpRequested
	}
	return HelpArranged
}

// wasGiven is false if the volunteer stopped while their help was still needed.
func (p *planner) wasGiven(x *JourneyPairing) bool {
	if x.Kind != core.OfferBuddy {
		return x.State == core.PairingDone || x.State == core.PairingEnded && x.Dropped.IsZero()
	}
	lastWeek := x.ContactAfter(p.landing).Until - buddyAsked
	switch {
	case x.State != core.PairingEnded:
		return x.Heard >= lastWeek
	case x.Dropped.IsZero():
		return p.Today >= p.landing+volunteers.BuddyDays-buddyAsked
	}
	return x.Dropped.Date() >= lastWeek
}

// noteSilences also covers help that was arranged without a recorded wish. Buddies have their own reminders.
func (p *planner) noteSilences() {
	for _, x := range p.plan.pairings {
		ongoing := x.Kind.IsFollowedUp() && !x.Kind.OneOff() && x.Kind != core.OfferBuddy && !x.Confidential
		if !ongoing || x.State != core.PairingAccepted || x.Gone || x.Stopped || !x.Heard.IsZero() {
			continue
		}
		if due := max(p.landing, x.Answered.Date(), x.Logged) + helpDays; due <= p.Today {
			p.Help = append(p.Help, WantedHelp{Kind: x.Kind, State: HelpSilent, Due: due, Pairing: x.Pairing, Volunteer: x.Volunteer})
		}
	}
}

// AwaitedHelp returns the help that a lead still has to see to, until the journey stops.
func (j *Journey) AwaitedHelp() (all []WantedHelp) {
	for _, h := range j.Help {
		if h.State != HelpArranged && !j.Stopped && !j.CannotTell(h) {
			all = append(all, h)
		}
	}
	return all
}

// CannotTell reports whether a wish may only seem open to this reader. A lead has to see to it either way.
func (j *Journey) CannotTell(h WantedHelp) bool {
	return h.MayBeTicked && h.State == HelpNeeded && !j.Confidant && !j.Stopped
}
