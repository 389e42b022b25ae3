package notice

import (
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/rooms"
)

// OutOfHoursTopic is the key of the pack text that holds the phone number that a trust answers day and night.
const OutOfHoursTopic = "out_of_hours"

// OutOfHoursText returns the trust's English text, else the system's, if it has a phone number. Every member can read it.
func OutOfHoursText(v command.View, org string) (string, error) {
	return numberText(v, org, OutOfHoursTopic)
}

// officeTopic is the key of the pack text that holds the recruitment team's own number.
const officeTopic = "phone"

// WhoToPhone is for a host or volunteer whose question is about no booking or match, and so has no lead of its own.
func WhoToPhone(v command.View) (string, error) {
	org := v.Actor().Org
	office, err := numberText(v, org, officeTopic)
	if err != nil {
		return "", err
	}
	said := "If you have a question, ask " + rooms.LeadsToAsk(v, org) + "."
	if office != "" {
		said += " Recruitment team: " + strings.TrimSuffix(CleanText(office), ".") + "."
	}

	urgent, err := OutOfHoursText(v, org)
	if urgent != "" {
		said += " " + coming.OutOfHoursLabel + CleanText(urgent)
	}
	return said, err
}

func numberText(v command.View, org, topic string) (string, error) {
	all, err := v.Statements(core.WordsSet{}.Kind())
	words := command.WordsOf(v.System(), all, org, core.DateOf(v.Now()))
	for _, owner := range []string{org, ""} {
		if text := written.WithoutMistyped(words.Current(owner, topic, command.English).Text); written.DialableNumber.MatchString(text) {
			return text, err
		}
	}
	return "", err
}
