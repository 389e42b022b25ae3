package welcome

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/marketplace"
)

// joinFacts puts the facts that are not empty on one line.
func joinFacts(facts ...string) string {
	return strings.Join(slices.DeleteFunc(facts, func(fact string) bool { return fact == "" }), " · ")
}

func labelled(label, value string) string {
	if value == "" {
		return ""
	}
	return label + value
}

// when says on which days and until when.
func when(f marketplace.OfferFacts) string {
	words := days(f.Days)
	if !f.From.IsZero() {
		words += " from " + f.From.Short()
	}
	if !f.Until.IsZero() {
		words += " until " + f.Until.Short()
	}
	return words
}

// days formats weekdays compactly: "any day", "weekdays", "weekends", "Mon, Wed".
func days(d marketplace.Weekdays) string {
	switch d {
	case 0, 0x7f:
		return "any day"
	case 0x1f:
		return "weekdays"
	case 0x60:
		return "weekends"
	}
	var names []string
	for i := range 7 {
		if d&(1<<i) != 0 {
			names = append(names, time.Weekday((i + 1) % 7).String()[:3])
		}
	}
	return strings.Join(names, ", ")
}

// where says the places of an offer by their codes; nothing for anywhere.
func where(f marketplace.OfferFacts) string {
	places := f.Outcodes
	if f.Kind == marketplace.OfferPickup && len(f.Airports) > 0 {
		places = f.Airports
	}
	if len(places) > 4 {
		return strings.Join(places[:3], ", ") + " and " + strconv.Itoa(len(places)-3) + " more"
	}
	return strings.Join(places, ", ")
}
