package arrivals

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// schedule adds when a step is due, whose turn it is and from when they are reminded. It alone decides what is late:
// a step that is past its day, that someone is reminded of, and that is still worth doing.
func (p *planner) schedule(s *PlannedStep) {
	if s.Due, s.About = p.due(s, 0); s.Due.IsZero() {
		s.Waits = cmp.Or(anchorWaits[s.From], "due date depends on an earlier step")
	}
	s.Turn = p.turnFor(s)
	p.markBeforeSettle(s)

	isToDo := !s.Answered() && !s.Untracked && !s.NotRecorded
	isUnwanted := s.Key == "buddy_named" && p.Answers.Buddy != core.WishYes
	if !isToDo || isUnwanted || s.Due.IsZero() || p.isOver(s.Key) {
		return
	}
	switch {
	case (s.Who == "host" || s.Who == "volunteer") && !s.Planned && !slices.Contains(p.Answers.Help(), s.Helper):
	case p.Today > p.lastUseful(s):
	case s.Changed != "":
		s.Chased = min(s.Due, p.Today)
	case s.From == fromStayEnd, (s.Floor || p.HasStarted(s.Key)) && p.isRecent(s.Key, s.Due):
		if s.Chased = max(s.Due, p.log.Recorded); s.Chased < p.Today { // nothing is late before it was entered
			s.Status = StatusLate
		}
		if s.Key == firstCall && !s.Planned && p.canPhoneNow() {
			s.Chased = min(s.Chased, p.Today)
		}
	}
}

var anchorWaits = map[string]string{core.DayRegistration: "due after professional registration", fromStayEnd: "due date will be set once they have a bed", fromChildren: "due after the children arrive"}

// lastUseful returns the last day on which doing the step still helps.
func (p *planner) lastUseful(s *PlannedStep) core.Date {
	switch s.Key {
	case core.StepPack:
		if p.StayUpdate == "" {
			return p.lastDayOfTravel()
		}
	case "pickup_arranged", "met", "peers", "evisa":
		return p.lastDayOfTravel()
	case "welcome_call":
		if p.Short { // the first day's call takes its place
			return p.lastDayOfTravel()
		}
	case "manager_ready":
		return cmp.Or(p.start(), p.landing+assumedStart)
	case "bed_booked", "bed_confirmed":
		return p.facts.Wanted().To
	case "buddy_named":
		return p.landing + volunteers.BuddyDays
	case "next_home":
		if p.Short && p.Begun { // only an answer shows that they are housed; an import or upgrade revives nothing
			return core.MaxDate
		}
	}
	if s.From == fromStayEnd {
		return max(p.StayEnds, s.Due) + guests.BedBehind
	}
	return core.MaxDate
}

// lastDayOfTravel is the day of the landing, unless a recorded arrival shows that the travelling is already over.
func (p *planner) lastDayOfTravel() core.Date {
	if p.MovedIn {
		return min(p.landing, p.Today-1)
	}
	return p.landing
}

// start returns the first working day. It is zero where none is recorded, or the flight has moved past it.
func (p *planner) start() core.Date {
	return firstWorkingDay(&p.facts, p.Days[core.DayStart])
}

func (p *planner) due(s *PlannedStep, depth int) (due core.Date, about bool) {
	if s.Planned {
		return s.Due, false
	}
	var from core.Date
	start := cmp.Or(p.start(), p.landing+assumedStart)
	switch s.From {
	case fromLanding:
		from = p.landing
	case core.DayStart:
		from, about = start, p.start().IsZero()
	case core.DayRegistration: // who comes registered counts from the first working day
		if from = cmp.Or(p.doneOn("osce_passed"), p.doneOn("register_hcpc"), p.doneOn("register_gmc"), p.Days[core.DayRegistration]); !from.IsZero() {
			from = max(from, start)
		}
	case fromChildren:
		if from = p.Days[core.DayChildren]; p.facts.Needs&core.NeedChildren != 0 {
			from = cmp.Or(from, p.landing)
		}
	case fromStayEnd:
		if !p.StayEnds.IsZero() { // a short stay makes nothing due before the landing
			return max(p.StayEnds+core.Date(s.Days), p.landing), false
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
	return from + core.Date(s.Days), about
}
