package notice

import (
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

const askForContact = " Ask the recruitment lead to put you in touch."

const agreeHowLong = " You agree together how long to continue."

const numberForDriver = " If we have your colleague’s phone number, we will call you with it before the flight."

// duties tells someone who may never open Settle what the help involves, and how to get what this email does not contain.
// It may be empty.
func (n *Notice) duties() (text string) {
	asks, confirms := n.Key.Kind == command.TaskAnswerPairing, n.Key.Kind == kindConfirmed || n.Key.Kind == kindIntroduction
	switch {
	case n.Help == core.OfferBuddy && (asks || confirms):
		text = fmt.Sprintf(" A buddy helps a new colleague settle in, by getting in touch once a week for %d weeks.", volunteers.BuddyDays/7)
	case n.Help == core.OfferMentor && (asks || confirms):
		text = " A mentor meets a colleague from overseas every few weeks, to share their experience of the NHS." + agreeHowLong
	case n.Help == core.OfferCoach && (asks || confirms):
		text = " A coach meets a colleague from overseas regularly, to help them plan their career." + agreeHowLong
	case n.isOpenPickup() && asks:
		text = " You would take them to where they are staying."
	case n.Help == core.OfferPickup && asks:
		text = " You would meet them at the airport and take them to where they are staying."
	}
	switch named := len(n.Introduction.Guests) > 0; {
	case !confirms:
		return text
	case named && n.Help == core.OfferPickup:
		return text + numberForDriver
	case named && n.Room.IsZero() && !n.Help.OneOff():
		return text + " We do not email contact details, so the recruitment lead will phone to put you in touch."
	case named && n.Room.IsZero() && waiting.IsOuting(n.Help):
		return text + " Please check that the recruitment lead knows where to meet you. They will pass on the time and place."
	case named && n.Room.IsZero():
		return text + askForContact
	case named:
		return text
	case n.UsesSettle && n.Introduction.Version == "" && n.Room.IsZero():
		return text + " Open Settle to see who you will be helping."
	case n.UsesSettle && n.Introduction.Version == "":
		return text + " Open Settle to see who your guest is."
	case n.Help == core.OfferPickup:
		return text + " We will give you your colleague’s name and flight number separately."
	case n.Room.IsZero():
		return text + " We will tell you separately who you will be helping."
	}
	return text + " If you do not already know your guest, we will give you their name separately."
}

func (n *Notice) whoMakesContact() []string {
	if ask := waiting.MakeContact(n.Help); ask != "" && (n.Key.Kind == kindConfirmed || n.Key.Kind == kindIntroduction) {
		return []string{ask}
	}
	return nil
}
