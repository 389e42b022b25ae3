package volunteers

import (
	"cmp"

	"settle.example/settle/marketplace/core"
)

// taskWords are keyed by the type's code.
var taskWords = map[string]string{
	"pickup": "meet someone at the airport", "buddy": "be a buddy", "mentor": "be a mentor", "coach": "be a career coach",
	"tour": "give a local tour", "bank": "help open a bank account", "gp": "help with GP registration", "sim": "help with a UK SIM card",
	"school": "help with schools", "worship": "help find a place of worship", "transport": "help with public transport",
	"dialect": "help with dialect and ward language", "ni": "help with a National Insurance number", "shopping": "help with shopping",
	"family": "support a family", "keys": "help with keys and the first evening", "kit": "provide a starter kit", "exam": "help with exam practice",
	"housing": "help find a home",
}

// TaskWords completes "They have been asked to".
func TaskWords(kind core.OfferKind) string { return cmp.Or(taskWords[kind.String()], "help") }
