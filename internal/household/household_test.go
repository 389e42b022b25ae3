package household_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/expect"
	"settle.example/settle/internal/household"
)

func TestEachNoteKeepsItsPlace(t *testing.T) {
	for _, notes := range []household.Notes{{}, {Pets: "Dog"}, {Availability: "Term time"}, {Pets: "Cat", Residents: "A couple"}} {
		expect.Equal(t, household.FromStored(notes.Stored()), notes)
	}
	expect.Equal(t, household.Notes{Pets: "Cat.", Residents: "A couple"}.Company(), "Who lives there: A couple. Pets: Cat.")
}

func TestNamesAreNotPublished(t *testing.T) {
	for words, want := range map[string]bool{
		"me and my husband 2 teenage sons": true, "lives alone": true, "me and my daughter lily": false, "me 07700 900123": false,
	} {
		expect.Equal(t, household.NamesNobody(strings.Fields(words)), want, words)
	}
}
