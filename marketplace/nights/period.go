package nights

import "settle.example/settle/marketplace/core"

// Every report offers the same periods, so that a name means the same dates on every page.

// Keys of the periods, for routes.
const (
	All         = "all"
	LastQuarter = "quarter"
	ThisYear    = "this"
	LastYear    = "last"
	Recent      = "recent" // this month and the 11 before it
)

// Named is a period. That of all dates has no days.
type Named struct {
	Key, Label string
	Days       core.Range
}

// On returns the periods as they are on a day.
func On(today core.Date) []Named {
	year, month, _ := today.Time().Date()
	quarter := month - (month-1)%3
	financial := today.FinancialYear()
	return []Named{
		{All, "All dates", core.Range{}},
		{LastQuarter, "Last quarter", core.Range{From: core.NewDate(year, quarter-3, 1), To: core.NewDate(year, quarter, 1)}},
		{ThisYear, "This financial year", financial},
		{LastYear, "Last financial year", (financial.From - 1).FinancialYear()},
		{Recent, "Last 12 months", core.Range{From: core.NewDate(year-1, month+1, 1), To: core.NewDate(year, month+1, 1)}},
	}
}

// Days returns the days of a period. An unknown key gives all dates.
func Days(key string, today core.Date) core.Range {
	for _, p := range On(today) {
		if p.Key == key {
			return p.Days
		}
	}
	return core.Range{}
}

// Words describes some days, such as "1 July 2026 to 30 September 2026". They need no first day.
func Words(days core.Range) string {
	if days.From.IsZero() {
		return "up to " + (days.To - 1).Long()
	}
	return days.From.Long() + " to " + (days.To - 1).Long()
}
