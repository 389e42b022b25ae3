package thanks

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
)

// Helped reports whether a match in this state has finished, with its help given.
func Helped(state core.PairingState) bool {
	return state == core.PairingDone || state == core.PairingEnded
}

// Volunteer drafts the thanks for a finished match.
func Volunteer(ctx context.Context, src safety.Source, pairing core.ID) (Email, error) {
	return safety.Read(ctx, src, forVolunteer, pairing)
}

var deeds = map[core.OfferKind]string{
	core.OfferPickup: "meeting a new colleague at the airport",
	core.OfferBuddy:  "being a buddy to a new colleague",
	core.OfferTour:   "helping us to welcome new colleagues",
}

func forVolunteer(v command.View, pairing core.ID) (Email, error) {
	offer, err := v.OfferOfPairing(pairing)
	if err != nil {
		return Email{}, err
	}
	p, ok := offer.PairingByID(pairing)
	if !ok {
		return Email{}, core.ErrNotFound
	}
	a := &notice.Agreement{ID: pairing, Person: offer.Facts.Volunteer, Org: offer.Facts.Org, GuestOrg: p.Facts.GuestOrg}
	if err := address(v, a); err != nil {
		return Email{}, err
	}
	if !Helped(p.State) {
		return Email{}, core.Errorf(core.Refused, "You can thank the volunteer once their help is recorded as done or finished.")
	}
	clearance, err := command.OfferClearance(v, offer)
	if err != nil {
		return Email{}, err
	}
	warnings, err := concerns(v, a, clearance)
	text := "Thank you for " + cmp.Or(deeds[offer.Facts.Kind], "helping a colleague") + ". We are grateful for your time."
	return write(v, a, "Thank you for volunteering", text, "Would you like to help again?", warnings), err
}
