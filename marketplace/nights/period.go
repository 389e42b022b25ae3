package nights

import "settle.example/settle/marketplace/core"

// Every report offers the same periods, so that a name means the same dates on every page.

// Keys of the periods, for routes.
const (
	PeriodAll         = "all"
	PeriodLastQuarter = "quarter"
	PeriodThisYear    = "this"
	PeriodLastYear    = "last"
	PeriodRecent      = "recent" // this month and the 11 before it
)

// Period is a period. That of all dates has no days.
type Period struct {
	Key, Label string
	Days       core.Range
}

// PeriodsOn returns the periods as they are on a day.
func PeriodsOn(today core.Date) []Period {
	year, month, _ := today.Time().Date()
	quarter := month - (month-1)%3
	financial := today.FinancialYear()
	return []Period{
		{PeriodAll, "All dates", core.Range{}},
		{PeriodLastQuarter, "Last quarter", core.Range{From: core.NewDate(year, quarter-3, 1), To: core.NewDate(year, quarter, 1)}},
		{PeriodThisYear, "This financial year", financial},
		{PeriodLastYear, "Last financial year", (financial.From - 1).FinancialYear()},
		{PeriodRecent, "Last 12 months", core.Range{From: core.NewDate(year-1, month+1, 1), To: core.NewDate(year, month+1, 1)}},
	}
}

// PeriodDays returns the days of a period. An unknown key gives all dates.
func PeriodDays(key string, today core.Date) core.Range {
	for _, p := range PeriodsOn(today) {
		if p.Key == key {
			return p.Days
		}
	}
	return core.Range{}
}

// PeriodWords describes some days, such as "1 July 2026 to 30 September 2026". They need no first day.
func PeriodWords(days core.Range) string {
	if days.From.IsZero() {
		return "up to " + (days.To - 1).Long()
	}
	return days.From.Long() + " to " + (days.To - 1).Long()
}
