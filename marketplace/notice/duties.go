package notice

import (
	"fmt"

	"settle.example/settle/marketplace"
)

// duties tells someone who may never open Settle what the help involves, and how to get what an email cannot contain.
// It may be empty.
func (n *Notice) duties() (text string) {
	asks, confirms := n.Key.Kind == marketplace.TaskAnswerPairing, n.Key.Kind == kindConfirmed
	switch {
	case n.Help == marketplace.OfferBuddy && (asks || confirms):
		text = fmt.Sprintf(" A buddy helps a new colleague settle in, by getting in touch once a week for %d weeks.", marketplace.BuddyDays/7)
	case n.Help == marketplace.OfferPickup && asks:
		text = " You would meet them at the airport and take them to where they are staying."
	}
	if !confirms {
		return text
	}
	text += " We do not put names in emails."
	switch {
	case n.Help == marketplace.OfferPickup:
		return text + " Before the day, ask the recruitment lead for your colleague’s name and flight number, " +
			"and agree the meeting point."
	case n.Room.IsZero():
		return text + " Ask the recruitment lead who you will be helping, and how to contact them."
	case n.UsesSettle:
		return text + " Open Settle to see who your guest is."
	}
	return text + " To find out who your guest is, reply and ask the recruitment lead to phone you."
}
