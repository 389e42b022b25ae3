package rooms

import (
	"fmt"
	"slices"

	"settle.example/settle/internal/measure"
)

const (
	// CommuteNotChecked stands wherever an answer would.
	CommuteNotChecked = "Travel time not checked"
	// DistanceBasis explains a list of distances.
	DistanceBasis = "Distances are straight lines, usually from the middle of the room’s postcode district. " +
		"The room itself may be several miles from there."
)

// TravelMode is a way of travelling.
type TravelMode struct{ Code, Label, phrase string }

// TravelModes are the choices, in the order in which they are offered.
var TravelModes = []TravelMode{
	{TravelWalk, "Walk", " on foot"},
	{TravelCycle, "Cycle", " by bike"},
	{TravelBus, "Bus", " by bus"},
	{TravelTrain, "Train or tram", " by train or tram"},
	{TravelShuttle, "Staff shuttle", " by staff shuttle"},
	{TravelUnstated, "Another way, or a mixture", ""},
	{TravelNone, "It is only possible by car or taxi", ""},
}

// TravelModeOf returns the way with a code, or zero.
func TravelModeOf(code string) TravelMode {
	if i := slices.IndexFunc(TravelModes, func(w TravelMode) bool { return w.Code == code }); i >= 0 {
		return TravelModes[i]
	}
	return TravelMode{}
}

// Label is the answer in a few words: "25 minutes by bus".
func (a CommuteAnswer) Label() string {
	switch a.By {
	case "":
		return CommuteNotChecked
	case TravelNone:
		return "Car or taxi only"
	}
	return fmt.Sprintf("%d minutes%s", a.Minutes, TravelModeOf(a.By).phrase)
}

// Away is a distance in a few words, with what it is measured to: "About 3 miles to the middle of GU2".
func (o TripOrigin) Away(km float64) string {
	if o.isDistrict() {
		return "About " + measure.Miles(km) + " to the middle of " + o.Outcode
	}
	return "About " + measure.Miles(km) + " away in " + o.Outcode
}

// Distance says in sentences how far the workplace is, and what that is measured from.
func (t Trip) Distance() string {
	line := " is about " + measure.Miles(t.KM) + " from " + t.To + " in a straight line."
	if t.From.isDistrict() {
		return "The middle of the " + t.From.Outcode + " postcode district" + line + " The room may be much further away."
	}
	return "The room" + line
}

// Sentence gives the answer in full, or else the distance.
func (t Trip) Sentence() string {
	switch {
	case t.To == "":
		return CommuteNotChecked + "."
	case t.By == "":
		return CommuteNotChecked + ". " + t.Distance()
	case t.By == TravelNone:
		return "The listing says that a car or taxi is needed to reach " + t.To + " for 7am on some or all days."
	}
	return "The listing says that it takes about " + t.Label() + " to reach " + t.To + " for 7am, including on Sundays."
}

// Warning is what a lead must know about the trip. It is usually empty.
func (t Trip) Warning() string {
	switch {
	case t.By == TravelNone:
		return t.Sentence() + " Check how the guest would get to work."
	case t.IsLong():
		return "Travel to " + t.To + " takes over an hour (" + t.Label() + "). Check that the guest can manage this."
	case t.NeedsChecking():
		return t.Sentence() + " Ask the host how to get there without a car for 7am on a Sunday."
	}
	return ""
}
