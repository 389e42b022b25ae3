package replylink

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace"
)

// GuestLink is a link in an arrival's pack. Packs that have been sent contain its subject and prompts, so they never change.
type GuestLink struct {
	Topic   marketplace.MessageTopic
	Subject string
	Prompts string // the start of the email's text
}

// IsPrompt reports whether a line is one of the prompts, without an answer.
func (l GuestLink) IsPrompt(line string) bool {
	return slices.ContainsFunc(strings.Split(l.Prompts, "\n"), func(prompt string) bool { return strings.TrimSpace(prompt) == line })
}

// GuestLinks is all of them.
var GuestLinks = []GuestLink{
	{marketplace.MessageAgreed, "I agree to this room", ""},
	{marketplace.MessageMove, "I would like another room", ""},
	{marketplace.MessageFlight, "My flight has changed", "New flight number: \nLanding date: \nLanding time (UK time): \nAirport: \n"},
	{marketplace.MessageBuddy, "I would like a buddy", ""},
	{marketplace.MessageMentor, "I would like a mentor", ""},
	{marketplace.MessageCoach, "I would like a coach", ""},
	{marketplace.MessageHome, "I need help finding my next home", ""},
	{marketplace.MessageWell, "Things are going well", ""},
	{marketplace.MessageTalk, "Things are not going well", ""},
	{marketplace.MessageCall, "Please call me", "My phone number: \nA good time to call: \n"},
}

// OfRoom returns the tag for a guest's answer about a room.
func OfRoom(booking marketplace.ID, dates marketplace.Range, week marketplace.Pence) Tag {
	return TagOf(booking, "guest", int64(dates.From), int64(dates.To), int64(week))
}
