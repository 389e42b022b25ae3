package reply_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestNotesAreGroupedAndConditionsAreNot(t *testing.T) {
	o := newOffice(t)
	for body, grouped := range map[string]bool{
		"Happy to help! Nora":                                                   true,
		"Looking forward to it\nNora":                                           true,
		signature + "Chat with me on Teams":                                     true,
		signature + "Sent from my iPhone, please excuse typos":                  true,
		signature + "Have you had your flu jab? Book on the intranet.":          true,
		"Nora Field\nFinance Business Partner\nChat with me on Teams":           true,
		signature + "For urgent referrals please call the hub on ext 2210.":     true,
		signature + "I will need to ask the landlord before anything is agreed": false,
		signature + "My working days are Mon, Tue, Thu (am only)":               true,
		"Sorry!":                                false,
		"Nope":                                  false,
		"Unable to help":                        false,
		"Vegetarian household\nNora":            false,
		"Nora\n\nMy brother will drive instead": false,
		signature + "We have a dog":             false,
		signature + "Who pays?":                 false,
		signature + "Rent: £120":                false,
		signature + "Women only":                false,
		signature + "I work that day":           false,
		signature + "No":                        false,
		signature + "👎":                         false,
	} {
		it := o.preview(o.email("Accept TAG", body)).Items[0]
		expect.Equal(t, [2]bool{it.WithNote(), it.SignatureOnly()}, [2]bool{grouped, false}, body)
	}
	sorry := o.email("Decline TAG", "Sorry!")
	expect.Equal(t, o.preview(sorry).Items[0].WithNote(), true)
	expect.Equal(t, o.preview(sorry, o.email("Accept TAG", "")).Items[0].WithNote(), false)
	expect.Equal(t, o.preview(strings.Replace(sorry, "Nora@", "other@", 1)).Items[0].WithNote(), false)
}

func TestARefusalMayGiveReasonsButNotMakeAnOffer(t *testing.T) {
	o := newOffice(t)
	for body, grouped := range map[string]bool{
		"Sorry, not this time.\nNora":                     true,
		"I can't, as we are away and my son has the room": true,
		"I could do it from 1 April":                      false,
		"Pressed the wrong one, I can take her":           false,
		"Is there a later guest?":                         false,
	} {
		expect.Equal(t, o.preview(o.email("Decline TAG", body)).Items[0].WithNote(), grouped, body)
	}
}

func TestAConditionInTheSubjectIsShownWithTheAnswer(t *testing.T) {
	o := newOffice(t)
	for _, subject := range []string{"Decline TAG weekdays only", "Decline weekdays only TAG"} {
		it := o.preview(o.email(subject, "")).Items[0]
		expect.Equal(t, it.Doubtful(), "Subject: Decline weekdays only")
		expect.Equal(t, it.Choice(), "decline")
		expect.Equal(t, it.WithNote() || it.SignatureOnly(), false)
	}
}
