package giveaway

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/guests"
)

// Each line of the file has its private details in braces.
func TestDescriptions(t *testing.T) {
	file, err := os.ReadFile("testdata/descriptions.txt")
	expect.NoError(t, err)
	private := regexp.MustCompile(`\{.*?\}`)
	for line := range strings.Lines(string(file)) {
		got, _ := Hide(strings.NewReplacer("{", "", "}", "").Replace(line), true)
		_, left := Hide(got, true)
		if got != private.ReplaceAllString(line, guests.RemovedMark) || left != nil {
			t.Errorf("%q became %q", line, got)
		}
	}
}

func TestATrustsBuildingMayGiveItsAddress(t *testing.T) {
	_, found := Hide("4 Elm Road, GU2 7XX. Reception 01632 960123. Door code 4821.", false)
	expect.Equal(t, found, []string{"4821"})
}

func TestAKnownAddress(t *testing.T) {
	for _, c := range []struct{ address, text, want string }{
		{"88 The Meadows, GU2 7XH", "At 88, the meadows by the green", "At [removed] by the green"},
		{"88, The Meadows Guildford", "88 The Meadows, not 188 The Meadows", "[removed], not 188 The Meadows"},
		{"Flat 2, 22 Kingsway", "Flat 2 is at 22 Kingsway", "Flat 2 is at [removed]"},
		{"Dunroamin, Mill Lane", "Dunroamin is off Mill Lane", "[removed] is off Mill Lane"},
		{"Rose Cottage, Shere", "'Rose Cottage' in Shere", "[removed] in Shere"},
		{"Guildford, Surrey", "In Guildford. Ring the bell", "In Guildford. Ring the bell"},
		{"The Annexe, 3 Horseshoe Lane", "The annexe is behind 3 Horseshoe Lane", "The annexe is behind [removed]"},
		{"Annex, Rose Cottage, Shere", "The annex of Rose Cottage", "The annex of [removed]"},
		{"The Annexe House, Shere", "At the Annexe House", "At [removed]"},
		{"22 Kingsway", "Room 22\nKingsway is near", "Room 22\nKingsway is near"},
	} {
		got, _ := Hide(c.text, true, Known{Address: c.address, DoorNotes: "bell"})
		expect.Equal(t, got, c.want)
	}
	expect.Equal(t, MayNumberHouse("We are at 22b Kingsway"), true)
	expect.Equal(t, MayNumberHouse("Built in 1930. Only 5 Minutes away"), false)
}
