package arrivals

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Starter is what a ward asks about someone who is joining it.
type Starter struct {
	Lead, Manager core.TeamMember
	FirstDay      core.Date // at work; zero if it is not known
	InUK          bool      // see [core.Arrival.InUK]
}

// StarterOf reads these details without working out the whole [Journey]. The caller adds the names of members.
func StarterOf(a *core.Arrival, open func(core.Ref) (map[core.Field]string, error)) (Starter, error) {
	s := Starter{InUK: a.InUK(), Lead: core.TeamMember{Person: a.Lead(), Named: !a.Lead().IsZero()}}
	ticks, err := a.Journey.ReadTicks(guests.OpenNothing) // the day is not private
	if err != nil {
		return s, err
	}
	if day := CountingTick(ticks[core.DayStart], core.Told{}).Fact; day.State == core.StepPlanned {
		s.FirstDay = firstWorkingDay(&a.Facts, day.On)
	}
	s.Manager, err = a.Journey.ReadMember(open, core.TeamManager)
	return s, err
}

// firstWorkingDay returns the recorded day, or zero if their flight has moved to a later one.
func firstWorkingDay(f *core.ArrivalFacts, recorded core.Date) core.Date {
	if recorded < f.At.Date() && f.Airport != "" {
		return 0
	}
	return recorded
}
