package notice

import (
	"strings"

	"settle.example/settle/marketplace/arrivals"
)

// The questions in a request from the support page. Pages that have been published contain them, so they never change.
const (
	SupportNamePrompt  = "My full name:"
	SupportPhonePrompt = "My phone number:"
	supportJobPrompt   = "My job and where I work:"

	supportPrompts = SupportNamePrompt + " \n" + supportJobPrompt + " \n" + SupportPhonePrompt + " \n"
)

// OneQuestionALine undoes the joining of a request's lines, which some mail apps do.
var OneQuestionALine = strings.NewReplacer(SupportNamePrompt, "\n"+SupportNamePrompt, supportJobPrompt, "\n"+supportJobPrompt, SupportPhonePrompt, "\n"+SupportPhonePrompt).Replace

// SupportLinks is the links on the support page. They have no tag, because anyone may use them.
var SupportLinks = []GuestLink{
	{arrivals.MessageMentor, "I would like a mentor (support page)", supportPrompts},
	{arrivals.MessageCoach, "I would like a coach (support page)", supportPrompts},
	{arrivals.MessageBuddy, "I would like a buddy (support page)", supportPrompts},
}
