package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

func TestEachNoteKeepsItsPlace(t *testing.T) {
	for _, notes := range []rooms.HouseholdNotes{{}, {Pets: "Dog"}, {Availability: "Term time"}, {Pets: "Cat", Residents: "A couple"}} {
		expect.Equal(t, rooms.HouseholdFromStored(notes.Stored()), notes)
	}
	expect.Equal(t, rooms.HouseholdNotes{Pets: "Cat.", Residents: "A couple"}.Company(), "Who lives there: A couple. Pets: Cat.")
}

func TestNamesAreNotPublished(t *testing.T) {
	for words, want := range map[string]bool{
		"me and my husband 2 teenage sons": true, "lives alone": true, "me and my daughter lily": false, "me 07700 900123": false,
	} {
		expect.Equal(t, rooms.NamesNobody(words), want, words)
	}
}

func TestOnlyThePetsArePublished(t *testing.T) {
	for answer, want := range map[string]string{
		"Yes - 2 small dogs": "Yes - 2 small dogs", "Dog (was her late husband's) and a rabbit": "Dog, rabbit",
		"No but my daughter's dog stays": "Possibly, so ask the host", "No, only outside": "", "key safe 4471": "",
	} {
		expect.Equal(t, rooms.PublishablePets(answer), want, answer)
	}
}
