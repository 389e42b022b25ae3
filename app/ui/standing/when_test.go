package standing_test

import (
	"testing"
	"time"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/core"
)

// now is Saturday 21 November 2026 at nine in the morning.
var now = time.Date(2026, 11, 21, 9, 0, 0, 0, time.UTC)

func at(day, hour int) core.Instant {
	return core.InstantOf(time.Date(2026, 11, day, hour, 0, 0, 0, time.UTC))
}

func TestDeadlinesAreToldAsPeopleDo(t *testing.T) {
	for _, c := range []struct {
		name     string
		at       core.Instant
		by, left string
	}{
		{"passed", at(21, 8), "today, 08:00", ""},
		{"in half an hour", at(21, 9) + 1800, "today, 09:30", "less than an hour left"},
		{"this evening", at(21, 18), "today, 18:00", "9 hours left"},
		{"in an hour", at(21, 10), "today, 10:00", "1 hour left"},
		{"tomorrow", at(22, 18), "tomorrow, 18:00", "1 day left"},
		{"within the week", at(24, 18), "Tuesday 24 November, 18:00", "3 days left"},
		{"a week on", at(28, 18), "Saturday 28 November, 18:00", "7 days left"},
		{"at the end of a day", at(25, 0) - 1, "Tuesday 24 November", "3 days left"},
		{"far off", at(100, 9), "8 February 2027, 09:00", "79 days left"},
		{"long ago", at(2, 18), "Monday 2 November, 18:00", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := standing.By(now, c.at); got != c.by {
				t.Errorf("by %q, want %q", got, c.by)
			}
			if got := standing.Left(now, c.at); got != c.left {
				t.Errorf("left %q, want %q", got, c.left)
			}
		})
	}
}
