package marketplace

import (
	"slices"
	"strings"
)

// EarlierRent is a rent that held until another was agreed.
type EarlierRent struct {
	Until   Date // the first night at the next rent
	Week    Pence
	Cap     Ref   // the cap policy version under which it was set
	AvgWeek Pence // in a [Stay], the area average of that version
}

// rentsBefore is the booking's earlier rents once week is agreed on a day.
func (b *Booking) rentsBefore(week Pence, on Date) []EarlierRent {
	if n := len(b.Earlier); week == b.Week || n > 0 && b.Earlier[n-1].Until >= on {
		return b.Earlier
	}
	return append(slices.Clip(b.Earlier), EarlierRent{Until: on, Week: b.Week, Cap: b.Cap})
}

// Total is the rent of the nights agreed.
func (b *Booking) Total() Pence { return b.TotalIf(b.Dates, b.Week, 0) }

// TotalIf is what Total becomes if dates and week are agreed on a day. Nights before that day keep their rent.
func (b *Booking) TotalIf(dates Range, week Pence, on Date) Pence {
	s := Stay{Week: week, Earlier: b.rentsBefore(week, on), Planned: dates}
	rent, _ := s.cost(dates)
	return rent
}

// SleptBy is the nights slept before a day and their rent, as reports and the tax page count them.
func (b *Booking) SleptBy(today Date) (nights int, rent Pence) {
	EachStay(&System{}, &Room{Bookings: []*Booking{b}}, today, func(s *Stay) {
		nights += s.Slept.Nights()
		rent += s.Rent()
	})
	return nights, rent
}

// Rents says each rent of the stay: "£100.00 a week, then £90.00 a week from 20 April 2026".
func (b *Booking) Rents() string {
	first := b.Dates.From
	if !b.ArrivedOn.IsZero() {
		first = min(first, b.ArrivedOn)
	}
	var rents []string
	from := ""
	for _, r := range b.Earlier {
		if r.Until > first {
			rents = append(rents, r.Week.Week()+from)
			from = " from " + r.Until.Long()
		}
	}
	return strings.Join(append(rents, b.Week.Week()+from), ", then ")
}

// Rent is the rent of the nights slept.
func (s *Stay) Rent() Pence {
	rent, _ := s.cost(s.Slept)
	return rent
}

// Saving is the nights slept at the area average, less their rent.
func (s *Stay) Saving() Pence {
	rent, average := s.cost(s.Slept)
	return average - rent
}

// cost is what some nights add to the stay, at its rents and at the area average. Every amount of a booking, a report
// and a tax year comes from here. The nights at one rent are rounded once, so parts add up to the penny however the stay
// is cut. The rent stands in for an unknown average.
func (s *Stay) cost(nights Range) (rent, average Pence) {
	from := s.firstNight()
	add := func(week, avgWeek Pence, until Date) {
		if avgWeek <= 0 {
			avgWeek = week
		}
		if in := nights.Clip(Range{from, until}); in.Nights() > 0 {
			rent += Rent(week, int(in.To-from)) - Rent(week, int(in.From-from))
			average += Rent(avgWeek, int(in.To-from)) - Rent(avgWeek, int(in.From-from))
		}
		from = max(from, until)
	}
	for i := range s.Earlier {
		add(s.Earlier[i].Week, s.Earlier[i].AvgWeek, s.Earlier[i].Until)
	}
	add(s.Week, s.AvgWeek, MaxDate)
	return rent, average
}

// firstNight is where the stay began before a filter clipped it.
func (s *Stay) firstNight() Date {
	switch {
	case !s.Began.IsZero():
		return s.Began
	case s.Slept.Nights() > 0:
		return s.Slept.From
	}
	return s.Planned.From
}
