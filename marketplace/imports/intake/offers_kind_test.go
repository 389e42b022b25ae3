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

func TestNoSpareRoomIsNotTheOfferOfARoom(t *testing.T) {
	for said, want := range map[string]struct {
		room bool
		help int
	}{
		"No spare room sorry but can do airport pickups": {false, 1},
		"Sorry, I don’t have a room, but can be a buddy": {false, 1},
		"No room. Buddy":              {false, 1},
		"No spare room":               {false, 0},
		"No room until March":         {true, 0},
		"A spare room but no lifts":   {true, 0},
		"Buddy (cannot offer a room)": {false, 1},
		"Not able to host":            {false, 0},
		"Spare room: no":              {false, 0},
		"No lifts, buddy":             {false, 1},
	} {
		expect.Equal(t, namesRoom(said), want.room, said)
		expect.Equal(t, len(ticked(said)), want.help, said)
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
