package marketplace

import (
	"cmp"
	"slices"
)

// Limits for an arrival's fields.
const (
	maxNights    = 1200
	maxShortCode = 24 // a staff group, a site, an outcode
	maxLanguages = 24
)

// FoldArrival folds an arrival's entries. The arrival is nil while no birth is in effect.
func FoldArrival(sys *System, entries []*Entry) (*Arrival, []Verdict) {
	var a *Arrival
	m := newMerger(&arrivalShape, sys, entries)
	verdicts := foldEach(sys, withoutRetracted(sys, entries), func(e *Entry, actor Actor) (Outcome, string) {
		if birth, ok := e.Fact.(*ArrivalRecorded); ok {
			return recordArrival(sys, &a, e, actor, birth)
		}
		if birth, ok := e.Fact.(*ColleagueRecorded); ok {
			return recordArrival(sys, &a, e, actor, (*ArrivalRecorded)(birth))
		}
		if fact, ok := e.Fact.(journeyFact); ok && a != nil {
			return a.takeJourney(sys, e, actor, fact)
		}
		switch {
		case a == nil:
			return Waiting, "birth"
		case !sys.actsFor(actor, a.Facts.Org, e.date()):
			return Void, "not_allowed"
		}
		switch fact := e.Fact.(type) {
		case *ArrivalChanged:
			return a.change(sys, e, actor, &fact.Facts, &m)
		case *RecordEdited:
			return m.judge(e)
		case *ArrivalStep:
			return a.takeStep(e, fact)
		case *ArrivalCall:
			return a.openCall(e, fact)
		case *CallTurn:
			return a.takeTurn(e, fact)
		case *ArrivalJoined:
			return a.takeJoin(fact)
		case *ArrivalErased:
			return a.takeErasure(e, fact)
		case *ArrivalClosed:
			if a.Closed {
				return Void, "closed"
			}
			a.Closed, a.Reason = true, fact.Reason
			return Applied, ""
		case *ArrivalReopened:
			if !a.Closed {
				return Void, "open"
			}
			a.Closed, a.Reason, a.JoinedTo = false, ReasonOther, ID{}
			return Applied, ""
		}
		return Void, "misplaced"
	})
	return a, verdicts
}

func recordArrival(sys *System, a **Arrival, e *Entry, actor Actor, fact *ArrivalRecorded) (Outcome, string) {
	switch {
	case e.Subject != SubjectOf(e.Ref) || *a != nil:
		return Void, "born_already"
	case !fact.Facts.valid():
		return Void, "invalid"
	case !sys.actsFor(actor, fact.Facts.Org, e.date()):
		return Void, "not_allowed"
	}
	*a = &Arrival{ID: e.Subject, Facts: fact.Facts.clone(), Last: e.Ref, By: actor.Person, journey: journeyLog{recorded: e.date()}}
	_, (*a).Resident = e.Fact.(*ColleagueRecorded)
	return Applied, ""
}

// change applies the values that the author edited. An older version does not list them, so its change replaces
// everything. The import key never changes.
func (a *Arrival) change(sys *System, e *Entry, actor Actor, next *ArrivalFacts, m *merger) (Outcome, string) {
	switch {
	case !next.valid():
		return Void, "invalid"
	case !sys.actsFor(actor, next.Org, e.date()):
		return Void, "not_allowed"
	}
	m.begin(a.Last)
	facts := mergeChange(m, e, actor.Person, a.Facts, *next, func(merged *ArrivalFacts) bool {
		merged.Org = next.Org
		return true
	})
	next = &facts
	if next.At != a.Facts.At {
		a.LandsSince = e.Clock.Instant()
	}
	if next.Airport != a.Facts.Airport {
		a.AirportSince = e.Clock.Instant()
	}
	if next.Org != a.Facts.Org {
		a.orgSince = e.Clock.Instant()
	}
	a.changes++
	key := a.Facts.Import
	state := m.mergeState(e.Ref).Value()
	a.Facts, a.Last, a.Apart, a.Heads, a.Replaced = next.clone(), e.Ref, state.Apart, state.Heads, state.Replaced
	a.Facts.Import = key
	return Applied, ""
}

func (f *ArrivalFacts) clone() ArrivalFacts {
	c := *f
	c.Languages = slices.Clone(f.Languages)
	return c
}

func (f *ArrivalFacts) valid() bool {
	return validOrgCode(f.Org) && f.At.Valid() && f.Group != "" && len(f.Group) <= maxShortCode && len(f.Site) <= maxShortCode &&
		len(f.Airport) <= maxShortCode && f.Nights >= 0 && f.Nights <= maxNights && f.Budget >= 0 && f.Budget <= maxWeek &&
		validLanguages(f.Languages)
}

func validLanguages(codes []string) bool {
	if len(codes) > maxLanguages {
		return false
	}
	for _, c := range codes {
		if len(c) < 2 || len(c) > 12 {
			return false
		}
	}
	return true
}

// StepState is the state of a step of an arrival's journey.
type StepState uint8

// StepNotNeeded means that the step is arranged outside Settle.
const StepNotNeeded StepState = 2

// ArrivalStep sets the state of one step of an arrival's journey, or undoes that. It is attached to its arrival.
// Unknown steps and states have no effect.
type ArrivalStep struct {
	Arrival ID        `cbor:"1,keyasint"`
	Step    string    `cbor:"2,keyasint,omitempty"`
	State   StepState `cbor:"3,keyasint,omitzero"`
	Days    Range     `cbor:"4,keyasint,omitzero"` // the days that it applies to
	Undoes  Ref       `cbor:"5,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *ArrivalStep) Record() ID { return f.Arrival }

// Kind implements [Fact].
func (ArrivalStep) Kind() string { return "arrival.step" }

// Version implements [Fact].
func (ArrivalStep) Version() uint { return 1 }

// gapSteps maps each kind of gap to the step that closes it.
var gapSteps = map[GapKind]string{GapBed: "bed_booked", GapPickup: "pickup_arranged", GapAstray: "bed_dates"}

const maxArrangements = 32

// Arrangement is something that a lead has taken care of outside Settle: a hotel, a cousin, the train.
type Arrangement struct {
	Gap  GapKind
	Days Range // nights with a bed; for the others the day of the landing, so that it lapses when the flight moves
	Said Ref
}

// Label describes it for the user.
func (a Arrangement) Label() string {
	switch a.Gap {
	case GapBed:
		return "A bed has been arranged from " + a.Days.String()
	case GapPickup:
		return "Travel from the airport has been arranged for " + a.Days.From.Long()
	default:
		return "The booking dates are correct for a flight landing on " + a.Days.From.Long()
	}
}

func (a *Arrival) takeStep(e *Entry, fact *ArrivalStep) (Outcome, string) {
	if !fact.Undoes.IsZero() {
		a.Arranged = slices.DeleteFunc(a.Arranged, func(x Arrangement) bool { return x.Said == fact.Undoes })
		return Applied, ""
	}
	for kind, step := range gapSteps {
		if step != fact.Step || fact.State != StepNotNeeded {
			continue
		}
		if !fact.Days.Valid() {
			return Void, "invalid"
		}
		a.Arranged = newest(append(a.Arranged, Arrangement{kind, fact.Days, e.Ref}), maxArrangements)
	}
	return Applied, ""
}

// ArrangedFor reports whether an arrangement covers a kind of gap for the current landing.
func (a *Arrival) ArrangedFor(kind GapKind) bool {
	days := a.daysOf(kind)
	return slices.ContainsFunc(a.Arranged, func(x Arrangement) bool { return x.Gap == kind && x.Days.Overlaps(days) })
}

func (a *Arrival) daysOf(kind GapKind) Range {
	if kind == GapBed {
		return a.Facts.Wanted()
	}
	return Range{a.Facts.At.Date(), a.Facts.At.Date() + 1}
}

// Arrange says that something which an arrival lacks is taken care of outside Settle.
type Arrange struct {
	Arrival ID
	Gap     GapKind // GapBed, GapPickup or GapAstray
	Nights  Range   // for a bed; a zero end defaults to that of the nights wanted
}

// Decide implements [Command].
func (c Arrange) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	step, days := gapSteps[c.Gap], a.daysOf(c.Gap)
	if step == "" {
		return nil, Errorf(Invalid, "Choose what you want to mark as arranged. You can choose the bed, the pickup or the dates.")
	}
	if c.Gap == GapBed {
		days = Range{cmp.Or(c.Nights.From, days.From), cmp.Or(c.Nights.To, days.To)}
	}
	if err := checkDates(days); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(a.Arranged, func(x Arrangement) bool { return x.Gap == c.Gap && x.Days == days }) {
		return nil, nil
	}
	return []Draft{{Fact: &ArrivalStep{Arrival: a.ID, Step: step, State: StepNotNeeded, Days: days}}}, nil
}

// Undo implements [Undoable].
func (c Arrange) Undo(r Receipt) (Command, bool) {
	return Unarrange{Arrival: c.Arrival, Gap: c.Gap, Said: r.Refs[0]}, true
}

// Unarrange undoes [Arrange].
type Unarrange struct {
	Arrival ID
	Gap     GapKind
	Said    Ref // zero is all of that kind
}

// Decide implements [Command].
func (c Unarrange) Decide(v View) ([]Draft, error) {
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	var drafts []Draft
	for _, x := range a.Arranged {
		if x.Gap == c.Gap && (c.Said.IsZero() || x.Said == c.Said) {
			drafts = append(drafts, Draft{Fact: &ArrivalStep{Arrival: a.ID, Undoes: x.Said}})
		}
	}
	return drafts, nil
}
