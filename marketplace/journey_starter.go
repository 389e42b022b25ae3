package marketplace

import "slices"

// StepInUK is the tick that marks someone as already in the UK. It is plain, so that reports can leave out their pickup
// without reading their route. Older versions pass over it.
const StepInUK = "already_in_uk"

// InUK reports whether this new colleague already lives here, so that [ArrivalFacts.At] is their first working day or first
// night. Recording an airport overrules it.
func (a *Arrival) InUK() bool {
	return a.Facts.Airport == "" && slices.ContainsFunc(a.journey.ticks, func(t signed[StepTicked]) bool {
		return t.fact.Step == StepInUK && t.fact.State == StepDone
	})
}

// OnlyStartsWork reports whether [ArrivalFacts.At] is a first working day, which says nothing about when they move in.
func (a *Arrival) OnlyStartsWork() bool {
	return a.InUK() && slices.ContainsFunc(a.journey.ticks, func(t signed[StepTicked]) bool {
		return t.fact.Step == DayStart && t.fact.On == a.Facts.At.Date()
	})
}

// Starter is what a ward asks about someone who is joining it.
type Starter struct {
	Lead, Manager TeamMember
	FirstDay      Date // at work; zero if it is not known
	InUK          bool // see [Arrival.InUK]
}

// Starter reads these details without working out the whole [Journey]. The caller adds the names of members.
func (a *Arrival) Starter(open func(Ref) (map[Field]string, error)) (Starter, error) {
	s := Starter{InUK: a.InUK(), Lead: TeamMember{Person: a.Lead(), Named: !a.Lead().IsZero()}}
	ticks, err := a.journey.readTicks(openNothing) // the day is not private
	if err != nil {
		return s, err
	}
	if day := countingTick(ticks[DayStart], Told{}).fact; day.State == StepPlanned {
		s.FirstDay = a.Facts.firstWorkingDay(day.On)
	}
	s.Manager, err = a.journey.readMember(open, TeamManager)
	return s, err
}

// firstWorkingDay returns the recorded day, or zero if their flight has moved to a later one.
func (f *ArrivalFacts) firstWorkingDay(recorded Date) Date {
	if recorded < f.At.Date() && f.Airport != "" {
		return 0
	}
	return recorded
}
