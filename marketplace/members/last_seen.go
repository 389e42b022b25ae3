package members

import (
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// LastSeenWords formats when a device was last seen, as a suffix for its name.
func LastSeenWords(now, at core.Instant, linked bool) string {
	switch ago := time.Duration(now-at) * time.Second; {
	case linked:
		return ", which is connected now"
	case at.IsZero():
		return ", which has not connected yet"
	case ago < 2*time.Minute:
		return ", last connected a moment ago"
	case ago < time.Hour:
		return ", last connected " + plural.Of(int(ago/time.Minute), "minute") + " ago"
	case ago < 48*time.Hour:
		return ", last connected " + plural.Of(int(ago/time.Hour), "hour") + " ago"
	case ago < 14*24*time.Hour:
		return ", last connected " + plural.Of(int(ago/(24*time.Hour)), "day") + " ago"
	}
	return ", last connected on " + at.Date().Long()
}
