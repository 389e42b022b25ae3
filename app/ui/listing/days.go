package listing

import (
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
)

// Days writes a set of weekdays: "Any day", "Weekdays", "Weekends" or "Mon, Wed".
func Days(d core.Weekdays) string {
	const mondayToFriday, weekend = 0x1f, 0x60
	switch d {
	case 0, mondayToFriday | weekend:
		return "Any day"
	case mondayToFriday:
		return "Weekdays"
	case weekend:
		return "Weekends"
	}
	var names []string
	for i := range 7 {
		if d&(1<<i) != 0 {
			names = append(names, time.Weekday((i + 1) % 7).String()[:3])
		}
	}
	return strings.Join(names, ", ")
}
