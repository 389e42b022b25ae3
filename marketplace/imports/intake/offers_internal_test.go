package intake

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

func TestHelpFindingAHomeIsNotTheOfferOfARoom(t *testing.T) {
	for said, want := range map[string]bool{
		"Help finding a flat": true, "House-hunting": true, "Finding a home": true, "housing": true,
		"A room in my home": false, "A spare flat": false,
	} {
		kind, _ := offerKind(said)
		expect.Equal(t, kind == core.OfferHousing, want, said)
	}
}

func TestSensitiveHelpIsConfidentialButASpecialtyIsNot(t *testing.T) {
	for title, want := range map[string]bool{
		"LGBTQ+ support": true, "Bereavement support": true, "Mental health": true, "Help with my health": true,
		"Domestic abuse": true, "Debt advice": true, "Addiction": true, "Faith group": true, "Asylum claims": true,
		"Mentor for mental health nurses": false, "Mentor for bereavement midwives": false, "Coaching with Faith": false,
		"Mentor for health support workers": false, "Mentor in public health": false, "Transport advice": false,
	} {
		expect.Equal(t, volunteers.IsConfidentialHelp(title), want, title)
	}
}
