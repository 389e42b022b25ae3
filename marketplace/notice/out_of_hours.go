package notice

import (
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// OutOfHoursTopic is the key of the pack text that holds the phone number that a trust answers day and night.
const OutOfHoursTopic = "out_of_hours"

// OutOfHoursText returns the trust's English text, else the system's, if it has a phone number. Every member can read it.
func OutOfHoursText(v command.View, org string) (string, error) {
	all, err := v.Statements(core.WordsSet{}.Kind())
	words := command.WordsOf(v.System(), all, org, core.DateOf(v.Now()))
	for _, owner := range []string{org, ""} {
		if text := written.WithoutMistyped(words.Current(owner, OutOfHoursTopic, command.English).Text); written.DialableNumber.MatchString(text) {
			return text, err
		}
	}
	return "", err
}
