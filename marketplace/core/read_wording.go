package core

import (
	"cmp"
	"strings"
)

var trailWords = func() *strings.Replacer {
	pairs := []string{
		"asked for the room", "requested the room",
		"said no to the change", "declined the change",
		"could not change the booking: the nights are taken", "could not change the booking because the nights are not available",
		"released the nights: not confirmed in time", "released the nights because the booking was not confirmed in time",
		"gave the nights back: not confirmed in time", "released the nights because the booking was not confirmed in time",
		"took the nights back", "withdrew their offer of these nights",
		"accepted by phone", "recorded that the host accepted by phone or email",
		"agreed by phone", "recorded that the host agreed by phone or email",
		" by the host's rules", " automatically",
		"took over the acceptance", "held the nights for the accepted booking",
		"found the nights taken", "found that the nights were no longer available",
		notedStep + "came on", "recorded that the guest arrived on",
		notedStep, "recorded that the guest ",
		"marked the arrival on", "recorded that the guest arrived on",
		"marked the departure on", "recorded that the guest left on",
		"check made by", "check done by",
		"saw the right to rent check", "recorded a right to rent check",
		"said that the guest", "recorded that the guest",
	}
	for _, reason := range reasonSet {
		if kept, ok := trailReasons[reason.Name]; ok {
			pairs = append(pairs, ": "+LowerFirst(kept), ": "+LowerFirst(reason.Label))
		}
	}
	return strings.NewReplacer(pairs...)
}()

// StepWords returns the What of a [Step] or [bookings.StepRow] as people read it.
func StepWords(what string) string { return cmp.Or(bareSteps[what], trailWords.Replace(what)) }

var bareSteps = map[string]string{
	"agreed": "agreed to the request", "accepted": "accepted the request", "declined": "declined the request",
	"confirmed": "confirmed the booking", "cancelled": "cancelled the booking",
}

var shownFields = map[string]string{
	"telephone number":         "phone number",
	"phone":                    "phone number",
	"e-mail":                   "email",
	"site":                     "workplace",
	"who vouches":              "person who vouches for the host",
	"name of who vouches":      "name of the person who vouches for the host",
	"note on safety":           "safety note",
	"door notes":               "instructions for getting in",
	"paragraph":                "pack text",
	"step":                     "name of the step",
	"what it has":              "features",
	"least nights":             "minimum stay",
	"most nights":              "maximum stay",
	"what it needs to go live": "answers about furniture, shared space and safety",
}

// FieldWords returns the name of a field as people read it.
func FieldWords(field string) string { return cmp.Or(shownFields[field], field) }

// ReplacedWords rewords the names in [Replaced.What], joined by commas.
func ReplacedWords(names string) string {
	all := strings.Split(names, ", ")
	for i, name := range all {
		all[i] = FieldWords(name)
	}
	return strings.Join(all, ", ")
}
