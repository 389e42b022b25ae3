package notice

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

// GuestLink is a link in an arrival's pack. Packs that have been sent contain its subject and prompts, so they never change.
type GuestLink struct {
	Topic   arrivals.MessageTopic
	Subject string
	Prompts string // the start of the email's text
}

// IsPrompt reports whether a line is one of the prompts, without an answer.
func (l GuestLink) IsPrompt(line string) bool {
	return slices.ContainsFunc(strings.Split(l.Prompts, "\n"), func(prompt string) bool { return strings.TrimSpace(prompt) == line })
}

// GuestLinks is all of them.
var GuestLinks = append([]GuestLink{
	{arrivals.MessageAgreed, "I agree to this room", ""},
	{arrivals.MessageMove, "I would like another room", ""},
	{arrivals.MessageFlight, "My flight has changed", "New flight number: \nLanding date: \nLanding time (UK time): \nAirport: \n"},
	{arrivals.MessageBuddy, "I would like a buddy", ""},
	{arrivals.MessageMentor, "I would like a mentor", ""},
	{arrivals.MessageCoach, "I would like a coach", ""},
	{arrivals.MessageHome, "I need help finding my next home", ""},
	{arrivals.MessageWell, "Things are going well", ""},
	{arrivals.MessageTalk, "Things are not going well", ""},
	{arrivals.MessageCall, "Please call me", "My phone number: \nA good time to call: \n"},
}, helpLinks()...)

func helpLinks() (all []GuestLink) {
	for _, topic := range arrivals.PracticalHelp() {
		all = append(all, GuestLink{Topic: topic, Subject: "I would like help with " + topic.HelpWith()})
	}
	return all
}

// TagOfRoom returns the tag for a guest's answer about a room.
func TagOfRoom(booking core.ID, dates core.Range, week core.Pence) Tag {
	return TagOf(booking, "guest", int64(dates.From), int64(dates.To), int64(week))
}
