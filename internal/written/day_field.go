package written

import "time"

// DayField is the days that a field is for. It chooses the year of a date that was typed without one.
type DayField struct {
	Min, Max time.Time // both included; zero is no bound
	Soonest  bool      // it wants the first such day from Min on, as the end of a period does
}

// slipDays is how far outside its field a day is still taken for a slip, rather than for another year. So "arrived
// tomorrow" is refused, instead of adding a year of nights.
const slipDays = 14

// Read is [Moment], but a date without a year is the nearest to today that the field allows.
// The caller still checks the bounds.
func (f DayField) Read(text string, order DayOrder, today time.Time) (time.Time, error) {
	best, _, err := Moment(text, order, today)
	if next, _, unread := Moment(text, order, today.AddDate(0, 0, 1)); err == nil && unread == nil && next.Day() != best.Day() {
		return best, nil // "tomorrow" has no other year
	}
	starts := []time.Time{today.AddDate(-1, 0, 0)}
	if !f.Min.IsZero() {
		f.Min = f.Min.AddDate(0, 0, -slipDays)
		starts = append(starts, f.Min)
	}
	if !f.Max.IsZero() {
		f.Max = f.Max.AddDate(0, 0, slipDays)
		starts = append(starts, f.Max.AddDate(-1, 0, 1))
	}
	for _, start := range starts {
		day, _, unread := Moment(text, order, start)
		if unread == nil && (err != nil || f.prefers(day, best, today)) { // a weekday may fit only one of the years
			best, err = day, nil
		}
	}
	return best, err
}

func (f DayField) prefers(day, other, today time.Time) bool {
	switch {
	case f.allows(day) != f.allows(other):
		return f.allows(day)
	case f.Soonest:
		return day.Before(other)
	}
	return day.Sub(today).Abs() < other.Sub(today).Abs()
}

func (f DayField) allows(day time.Time) bool {
	return !day.Before(f.Min) && (f.Max.IsZero() || !day.After(f.Max))
}
