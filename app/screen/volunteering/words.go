package volunteering

import (
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/core"
)

// joinFacts puts the facts that are not empty on one line.
func joinFacts(facts ...string) string {
	return strings.Join(slices.DeleteFunc(facts, func(fact string) bool { return fact == "" }), " · ")
}

// when says on which days and until when.
func when(f core.OfferFacts) string {
	words := standing.OfferDays(f.Days)
	if !f.From.IsZero() {
		words += " from " + f.From.Short()
	}
	if !f.Until.IsZero() {
		words += " until " + f.Until.Short()
	}
	return words
}

// where says the places of an offer by their codes; nothing for anywhere.
func where(f core.OfferFacts) string {
	places := f.Outcodes
	if f.Kind == core.OfferPickup && len(f.Airports) > 0 {
		places = f.Airports
	}
	if len(places) > 4 {
		return strings.Join(places[:3], ", ") + " and " + strconv.Itoa(len(places)-3) + " more"
	}
	return strings.Join(places, ", ")
}
