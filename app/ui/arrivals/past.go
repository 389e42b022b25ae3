package arrivals

import (
	"strings"
	"time"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// A route gives a past period as its first and last months: 2026-07..2026-09.
const monthLayout, monthsSeparator = "2006-01", ".."

// pastPeriods returns the last 2 years, newest first. The quarters start with the present one.
func pastPeriods(today marketplace.Date) (quarters, months []xwidget.Option) {
	const monthsBack = 24
	thisMonth, _ := monthOf(today)
	for back := range monthsBack + 1 {
		first := thisMonth.Time().AddDate(0, -back, 0)
		if back > 0 {
			months = append(months, xwidget.Option{Value: formatMonths(first, first), Label: first.Format("January 2006")})
		}
		if first.Month()%3 == 1 {
			last := first.AddDate(0, 2, 0)
			label := first.Format("January") + " to " + last.Format("January 2006")
			quarters = append(quarters, xwidget.Option{Value: formatMonths(first, last), Label: label})
		}
	}
	return quarters, months
}

func formatMonths(first, last time.Time) string {
	return first.Format(monthLayout) + monthsSeparator + last.Format(monthLayout)
}

func parseMonths(period string) (days marketplace.Range, ok bool) {
	first, last, _ := strings.Cut(period, monthsSeparator)
	from, fromErr := marketplace.ParseDate(first + "-01")
	lastMonth, lastErr := marketplace.ParseDate(last + "-01")
	if fromErr != nil || lastErr != nil {
		return days, false
	}
	_, to := monthOf(lastMonth)
	return marketplace.Range{From: from, To: to}, from < to
}
