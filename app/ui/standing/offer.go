package standing

import (
	"fmt"
	"strings"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// OfferPlaces says how many people an offer takes. One-off help uses a place only at its time, so none count as taken.
func OfferPlaces(o volunteers.OfferRow) string {
	places := plural.Count(o.Facts.Capacity, "person", "people") + " at a time"
	switch {
	case o.Facts.Kind == core.OfferPickup:
		return plural.Count(o.Facts.Capacity, "passenger seat", "passenger seats")
	case o.Facts.Kind.OneOff() || o.Taken == 0:
		return places
	}
	return fmt.Sprintf("%s (currently helping %d)", places, o.Taken)
}

// OfferDays writes a set of weekdays: "Any day", "Weekdays", "Weekends" or "Mon, Wed".
func OfferDays(d core.Weekdays) string {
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
