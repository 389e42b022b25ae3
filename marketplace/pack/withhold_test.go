package pack

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestContactsTypedIntoAListingAreRemoved(t *testing.T) {
	var s stay
	s.HostName, s.room.Address, s.room.DoorNotes = "Megan Ellis", "Rose Cottage, Shere", "Key under the pot (left)"
	for typed, want := range map[string]string{
		"Room at 14b Old Elm Road, gu2 7ab":              "Room at [removed], [removed]",
		"Text 07700 900123 or megan@example.org if late": "Text [removed] or [removed] if late",
		"See https://example.org/map or 51.2362, -0.570": "See [removed] or [removed]",
		"Door code 4821. The key safe is C1234X":         "Door code [removed]. The key safe is [removed]",
		"Ask Megan Ellis or Mr Ellis":                    "Ask Megan or Mr E",
		"Loft at rose cottage. Key under the pot (left)": "Loft at [removed]. [removed]",
	} {
		expect.Equal(t, s.withoutContacts(typed), want)
	}
	for _, harmless := range []string{
		"Quiet from 22.00 - 07.00", "No guests after 10pm, up to 2am at weekends", "A 10 minute walk from the park",
		"Room 2 in GU2, £95 a week",
	} {
		expect.Equal(t, s.withoutContacts(harmless), harmless)
	}
}
