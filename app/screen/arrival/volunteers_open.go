package arrival

import (
	"slices"

	"settle.example/settle/app/ui/forms"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// openDriver opens the dialog that the Pickup row would offer. After the landing, the page says what happened.
func (s *screen) openDriver() {
	driver, isAsked := s.openPairing(core.OfferPickup)
	switch {
	case isAsked && !s.landed() && !driver.Clearance.Stopped:
		s.changeDriver(driver)
	case !isAsked && (!s.landed() || s.detail.PickupArranged):
		s.askPickup()
	}
}

// openBuddy asks for a name, unless a volunteer has been asked. The page has that match and its buttons.
func (s *screen) openBuddy() {
	if _, isAsked := s.openPairing(core.OfferBuddy); isAsked {
		return
	}
	named := &s.detail.Personal
	forms.AskForHelper(s.desk, match.NoteHelper{Guest: s.detail.Arrival, Kind: core.OfferBuddy, Name: named.Buddy, Phone: named.BuddyPhone}, nil)
}

func (s *screen) openPairing(kind core.OfferKind) (_ volunteers.PairingRow, found bool) {
	i := slices.IndexFunc(s.detail.Pairings, func(p volunteers.PairingRow) bool { return p.Kind == kind && isOpen(p) })
	if i < 0 {
		return volunteers.PairingRow{}, false
	}
	return s.detail.Pairings[i], true
}
