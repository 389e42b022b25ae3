package support

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Record is an arrival as the store holds it.
type Record struct {
	arrivals.JourneyInput
	OpenDetails func(core.Ref) (map[core.Field]string, error) // for who met them

	// The rest is only for a closed record.
	AddedOn, ClosedOn core.Date
	CalledOff         map[core.ID]core.Date // when each accepted pairing was withdrawn
}

// Came reports whether the person counts in reports. Closing a record must not take away someone who was let down.
func (r *Record) Came() bool {
	a := r.Arrival
	switch {
	case !a.Closed:
		return true
	case !a.JoinedTo.IsZero(), a.Reason == core.ReasonAddedByMistake:
		return false
	case slices.ContainsFunc(r.Beds, func(b arrivals.JourneyBed) bool { return !b.ArrivedOn.IsZero() && !b.Shared }):
		return true
	case r.ClosedOn < a.Facts.At.Date():
		return false
	case a.Reason == core.ReasonOther: // a list of past stays closes each record at once, and says nothing of support
		return a.JourneyBegun() || r.AddedOn < r.ClosedOn
	}
	return a.Reason == core.ReasonLeft || r.foundHome()
}

func isStay(b arrivals.JourneyBed) bool {
	return b.State == core.StateConfirmed || !b.ArrivedOn.IsZero()
}

// IsNoShow reports whether someone did not come to their only stay, and nothing since shows that they are here.
func (r *Record) IsNoShow() (bool, error) {
	a, landed := r.Arrival, r.Arrival.Facts.At.Date()
	missed := func(b arrivals.JourneyBed) bool { // not for a flight that has since been moved
		return b.State == core.StateNoShow && b.Ended.Date() >= landed
	}
	if !slices.ContainsFunc(r.Beds, missed) || a.Closed && a.Reason != core.ReasonOther {
		return false, nil
	}
	in := r.JourneyInput
	in.Open = nil
	j, err := arrivals.JourneyOf(in)
	hasBed := slices.ContainsFunc(r.Beds, isStay) || len(r.Imported) > 0 || a.ArrangedFor(core.GapBed)
	wasMet := slices.ContainsFunc(r.Pairings, func(h arrivals.JourneyPairing) bool { return h.State == core.PairingDone })
	wasHelped := slices.ContainsFunc(j.Steps, func(s arrivals.PlannedStep) bool {
		return s.Status == arrivals.StatusDone && min(s.On, s.Due) > landed
	})
	return !hasBed && !wasMet && !wasHelped && j.Heard.IsZero(), err
}

func (r *Record) foundHome() bool {
	return r.Arrival.Reason == core.ReasonFoundOwnHome || r.Arrival.Reason == core.ReasonAlreadyPlaced
}

// until returns the day on which their support ended, or today.
func (r *Record) until() core.Date {
	return cmp.Or(r.Arrival.LeftOn(), r.ClosedOn, r.Now.Date())
}

// Person works out how someone who came counts.
func (r *Record) Person(detail Detail) (p Person, err error) {
	a := r.Arrival
	switch detail {
	case Steps:
		p, err = r.steps()
	case Wishes:
		p, err = r.wishes()
	case Private:
		p, err = r.private()
	case DatesOnly:
	}
	p.Arrival, p.Closed = a.ID, a.Closed
	p.Org, p.Landed = r.System.OrgOn(a.Facts.Org, r.Now.Date()), a.Facts.At.Date()
	if a.Closed && a.Reason == core.ReasonLeft {
		p.Left = r.until()
	}
	return p, err
}

// steps opens nothing encrypted, so that every computer counts the same. Only outsidePickup cannot do without.
func (r *Record) steps() (Person, error) {
	in := r.beforeClosing()
	in.Open = nil
	j, err := arrivals.JourneyOf(in)
	if err != nil {
		return Person{}, err
	}
	p := Of(&j, r.until())
	if r.Arrival.Closed && (r.foundHome() || p.Unhoused == r.until()) {
		p.Unhoused = 0
	}
	if in, stopped := withoutStops(in); stopped {
		if j, err = arrivals.JourneyOf(in); err != nil {
			return Person{}, err
		}
		p.Steps = slices.Concat(slices.DeleteFunc(p.Steps, func(s Step) bool { return s.Key != StepBed }),
			slices.DeleteFunc(Of(&j, r.until()).Steps, func(s Step) bool { return s.Key == StepBed }))
	}
	p.Guest = slices.ContainsFunc(r.Beds, isStay)
	pickup, err := r.outsidePickup(j.Step(stepPickup))
	if pickup != NotDue {
		p.Steps = append(p.Steps, Step{stepPickup, pickup})
	}
	return p, err
}

const stepPickup = "pickup_arranged"

// StepBed is the only step that a stop can lower, because a stopped room is no bed. Other support was still arranged, and
// its figures must not show that someone was stopped.
const StepBed = "bed_confirmed"

func withoutStops(in arrivals.JourneyInput) (_ arrivals.JourneyInput, stopped bool) {
	in.Beds, in.Pairings = slices.Clone(in.Beds), slices.Clone(in.Pairings)
	for i, b := range in.Beds {
		stopped = stopped || b.Stopped
		in.Beds[i].Stopped, in.Beds[i].StoppedOn = false, 0
	}
	for i, h := range in.Pairings {
		stopped = stopped || h.Stopped
		in.Pairings[i].Stopped = false
	}
	return in, stopped
}

// outsidePickup says whether a colleague or taxi was there for someone who has landed. Their journey has that as not needed,
// like making their own way.
func (r *Record) outsidePickup(step *arrivals.PlannedStep) (Outcome, error) {
	a := r.Arrival
	isOutside := step != nil && !step.Optional && step.Status == arrivals.StatusNotNeeded && a.ArrangedFor(core.GapPickup)
	if !isOutside || step.BeforeSettle || core.LandedBy(a.Facts.At) > r.Now {
		return NotDue, nil
	}
	fields, err := a.Opened(r.OpenDetails)
	personal := guests.PersonalOf(fields)
	if colleague, _ := personal.Meeter(); colleague != "" || personal.TaxiWords() != "" {
		return Received, err
	}
	isGone := a.Erased || a.Facts.ExpiredBy(r.System, r.Now.Date()) // for every reader alike
	if _, readable := fields[core.FieldGivenName]; !readable && !isGone && a.Facts.Airport != "" {
		return Unknown, err
	}
	return NotDue, err
}

// beforeClosing restores the beds and help that were only cancelled because the person had gone.
func (r *Record) beforeClosing() arrivals.JourneyInput {
	in := r.JourneyInput
	if !r.Arrival.Closed {
		return in
	}
	in.Beds, in.Pairings = slices.Clone(in.Beds), slices.Clone(in.Pairings)
	for i, b := range in.Beds {
		if b.State == core.StateCancelled && b.By == core.SideGuest && b.Ended.Date() >= r.until() {
			in.Beds[i].State = core.StateConfirmed
		}
	}
	for i, h := range in.Pairings {
		if r.CalledOff[h.Pairing] >= r.until() {
			in.Pairings[i].State, in.Pairings[i].Gone = core.PairingAccepted, false
		}
	}
	return in
}
