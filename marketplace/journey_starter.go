package marketplace

// Starter is what a ward asks about someone who is joining it.
type Starter struct {
	Lead, Manager TeamMember
	FirstDay      Date // at work; zero if it is not known
}

// Starter reads these details without working out the whole [Journey]. The caller adds the names of members.
func (a *Arrival) Starter(open func(Ref) (map[Field]string, error)) (Starter, error) {
	s := Starter{Lead: TeamMember{Person: a.Lead(), Named: !a.Lead().IsZero()}}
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
