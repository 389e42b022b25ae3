package standing

import (
	"regexp"
	"time"

	"settle.example/settle/marketplace/core"
)

// nearDays is how far from today, either way, the weekday says more than the year.
const nearDays = 60

func isNear(now time.Time, d core.Date) bool {
	away := d - core.DateOf(now)
	return max(away, -away) <= nearDays
}

const nearLayout = "Monday 2 January"

// longDates also matches quotations, so that the dates inside them are passed over.
var longDates = regexp.MustCompile(`“[^”]*”|\b(?:[A-Z][a-z]+day )?([1-9]\d? [A-Z][a-z]+ \d{4})\b`)

// WithNearDates writes the near dates in a task's sentences as "Wednesday 6 January". Tasks keep the year, because
// scripts may store them. What someone typed is in quotation marks, and is not changed.
func WithNearDates(now time.Time, text string) string {
	return longDates.ReplaceAllStringFunc(text, func(match string) string {
		day, err := time.Parse("2 January 2006", longDates.FindStringSubmatch(match)[1])
		if err != nil || !isNear(now, core.NewDate(day.Date())) {
			return match
		}
		return day.Format(nearLayout)
	})
}
