package thanks

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
)

// Helped reports whether a match in this state has finished, with its help given.
func Helped(state marketplace.PairingState) bool {
	return state == marketplace.PairingDone || state == marketplace.PairingEnded
}

// Volunteer drafts the thanks for a finished match.
func Volunteer(ctx context.Context, src safety.Source, pairing marketplace.ID) (Email, error) {
	return safety.Read(ctx, src, forVolunteer, pairing)
}

var deeds = map[marketplace.OfferKind]string{
	marketplace.OfferPickup: "meeting a new colleague at the airport",
	marketplace.OfferBuddy:  "being a buddy to a new colleague",
	marketplace.OfferTour:   "helping us to welcome new colleagues",
}

func forVolunteer(v marketplace.View, pairing marketplace.ID) (Email, error) {
	offer, err := v.OfferOfPairing(pairing)
	if err != nil {
		return Email{}, err
	}
	p, ok := offer.PairingByID(pairing)
	if !ok {
		return Email{}, marketplace.ErrNotFound
	}
	a := &notice.Agreement{ID: pairing, Person: offer.Facts.Volunteer, Org: offer.Facts.Org, GuestOrg: p.Facts.GuestOrg}
	if err := address(v, a); err != nil {
		return Email{}, err
	}
	if !Helped(p.State) {
		return Email{}, marketplace.Errorf(marketplace.Refused, "You can thank the volunteer once their help is recorded as done or finished.")
	}
	clearance, err := offer.Clearance(v)
	if err != nil {
		return Email{}, err
	}
	warnings, err := concerns(v, a, clearance)
	text := "Thank you for " + cmp.Or(deeds[offer.Facts.Kind], "helping a colleague") + ". We are grateful for your time."
	return write(v, a, "Thank you for volunteering", text, "Would you like to help again?", warnings), err
}
