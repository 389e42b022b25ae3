package giveaway

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestTheAddressInATitle(t *testing.T) {
	for title, want := range map[string]string{
		"Loft at 8 Sample Street West": "8 Sample Street West",
		"Flat 1 Invented Court":        "Flat 1 Invented Court",
		"Room in Flat 2, 14 Mill Lane": "Flat 2, 14 Mill Lane",
		"Double room (41 Beech Grove)": "41 Beech Grove",
		"27 Mill Lane, key safe 4821":  "27 Mill Lane",
		"5 Ash Road - ladies only":     "5 Ash Road",
		"5 Ash Road - Flat 2":          "5 Ash Road, Flat 2",
		"5 Ash Road, Flat 2, GU2 7XX":  "5 Ash Road, Flat 2, GU2 7XX",
		"Room near 10 Sample Street":   "",
		"Loft, ring 07700 900123":      "",
	} {
		expect.Equal(t, AddressIn(title), want)
	}
}
