package intake

import (
	"testing"

	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace"
)

func TestHelpFindingAHomeIsNotTheOfferOfARoom(t *testing.T) {
	for said, want := range map[string]bool{
		"Help finding a flat": true, "House-hunting": true, "Finding a home": true, "housing": true,
		"A room in my home": false, "A spare flat": false,
	} {
		kind, _ := offerKind(said)
		expect.Equal(t, kind == marketplace.OfferHousing, want, said)
	}
}
