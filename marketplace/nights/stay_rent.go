package nights

import (
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// Rent returns the rent so far.
func (s *Stay) Rent() core.Pence {
	rent, _ := s.cost(s.Paid)
	return rent
}

// Saving returns the nights slept at the area average, less all the rent.
func (s *Stay) Saving() core.Pence {
	rent, average := s.cost(s.Paid)
	return average - rent
}

// cost returns the cost of some nights of the stay, at its rents and at the area average. All amounts for bookings,
// reports and tax years come from here. The nights at one rent are rounded once, so the parts of a stay always add up
// to the penny. An empty night is worth nothing at the average. If the average is unknown, the rent is used.
func (s *Stay) cost(nights core.Range) (rent, average core.Pence) {
	from := s.firstNight()
	add := func(week, avgWeek core.Pence, until core.Date) {
		paid := rentFrom(from, week, nights.Clip(core.Range{From: from, To: until}))
		rent += paid
		if first := max(from, s.EmptyUntil); avgWeek > 0 {
			s.eachSlept(nights.Clip(core.Range{From: first, To: until}), func(run core.Range) { average += rentFrom(first, avgWeek, run) })
		} else {
			average += paid
		}
		from = max(from, until)
	}
	for i := range s.Earlier {
		add(s.Earlier[i].Week, s.Earlier[i].AvgWeek, s.Earlier[i].Until)
	}
	add(s.Week, s.AvgWeek, core.MaxDate)
	return rent, average
}

// rentFrom returns what some nights add to the rent since an earlier night.
func rentFrom(first core.Date, week core.Pence, nights core.Range) core.Pence {
	if nights.Nights() <= 0 {
		return 0
	}
	return core.Rent(week, int(nights.To-first)) - core.Rent(week, int(nights.From-first))
}

// AtRent is consecutive nights at one weekly rent.
type AtRent struct {
	Nights core.Range
	Week   core.Pence
	Rent   core.Pence // differs from [core.Rent] of these nights by a penny at most, so that the parts of a stay add up
}

// ByRent divides some nights of the stay where the rent changes.
func (s *Stay) ByRent(nights core.Range) (all []AtRent) {
	s.eachRent(nights, func(r core.EarlierRent, in core.Range) {
		all = append(all, AtRent{in, r.Week, s.income(in)})
	})
	return all
}

// RentCalculation adds to a sum in words how an amount follows from its nights, which may be negative: "14 nights × £70.00 ÷ 7".
func RentCalculation(sum string, nights int, week, amount core.Pence) string {
	add := func(negative bool, term string) {
		if negative {
			term = "minus " + term
		} else if sum != "" {
			term = "plus " + term
		}
		sum = strings.TrimSpace(sum + " " + term)
	}
	n := max(nights, -nights)
	rent := core.Rent(week, n)
	if n > 0 {
		add(nights < 0, plural.Of(n, "night")+" × "+week.String()+" ÷ 7")
	}
	if nights < 0 {
		rent = -rent
	}
	if rounding := amount - rent; rounding != 0 {
		add(rounding < 0, max(rounding, -rounding).String()+" rounding")
	}
	return sum
}

// firstNight returns where the stay began before a filter clipped it.
func (s *Stay) firstNight() core.Date {
	switch {
	case !s.Began.IsZero():
		return s.Began
	case s.Paid.Nights() > 0:
		return s.Paid.From
	}
	return s.Planned.From
}
