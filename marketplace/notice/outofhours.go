package notice

import (
	"regexp"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Topic is the key of the pack text that holds the phone number that a trust answers day and night.
const Topic = "out_of_hours"

// Dialable finds a whole number that can be dialled from outside a hospital: not 999, an extension or opening hours.
var Dialable = regexp.MustCompile(`\+(?:[\p{Zs}\p{Pd}().]{0,3}\d){10,}|\(?\b0(?:[\p{Zs}\p{Pd}().]{0,3}\d){9,}`)

// Text returns the trust's English text, else the system's, if it has a phone number. Every member can read it.
func Text(v command.View, org string) (string, error) {
	all, err := v.Statements(core.WordsSet{}.Kind())
	words := command.WordsOf(v.System(), all, org, core.DateOf(v.Now()))
	for _, owner := range []string{org, ""} {
		if text := written.WithoutMistyped(words.Current(owner, Topic, command.English).Text); Dialable.MatchString(text) {
			return text, err
		}
	}
	return "", err
}
