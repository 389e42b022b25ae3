package standing

import (
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// By returns a deadline in everyday form: "today, 18:00", "tomorrow, 18:00" or "Wednesday 6 January, 18:00". One at the
// end of its day has no time.
func By(now time.Time, at core.Instant) string {
	day := at.Date().Long()
	if today := core.DateOf(now); at.Date() == today || at.Date() == today+1 {
		day = Day(today, at.Date())
	} else if isNear(now, at.Date()) {
		day = at.Date().Time().Format(nearLayout)
	}
	if (at + 60).Date() > at.Date() {
		return day
	}
	return day + at.Time().In(core.London).Format(", 15:04")
}

// Left returns how much time there is until a deadline: "2 days left", "5 hours left", "less than an hour left";
// nothing once it has passed.
func Left(now time.Time, at core.Instant) string {
	switch left := at.Time().Sub(now); {
	case left <= 0:
		return ""
	case left < time.Hour:
		return "less than an hour left"
	}
	return remains(now, at) + " left"
}

// remains is the time until a deadline, short enough for a tag.
func remains(now time.Time, at core.Instant) string {
	switch left := at.Time().Sub(now); {
	case left <= 0:
		return "no time"
	case left < time.Hour:
		return "under 1 hour"
	case left < 24*time.Hour:
		return plural.Of(int(left/time.Hour), "hour")
	default:
		return plural.Of(int(left/(24*time.Hour)), "day")
	}
}

// Day returns how far a date is: "today", "tomorrow", "yesterday", "in 5 days", "5 days ago".
func Day(today, d core.Date) string {
	switch n := int(d - today); {
	case n == 0:
		return "today"
	case n == 1:
		return "tomorrow"
	case n == -1:
		return "yesterday"
	case n > 0:
		return "in " + plural.Count(n, "day", "days")
	default:
		return plural.Count(-n, "day", "days") + " ago"
	}
}
