package profile_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/profile"
)

func TestEverySpellingOfANumberFindsEveryOther(t *testing.T) {
	for _, spellings := range [][]string{
		{"07700 900123", "7700900123", "+44 7700 900 123", "+44 (0)7700-900123", "0044 7700 900123", "447700900123", "tel:07700.900.123"},
		{"+234 803 555 0100", "0803 555 0100", "002348035550100", "+234 (0) 803 555 0100"},
	} {
		for _, typed := range spellings {
			for _, saved := range spellings {
				expect.Equal(t, profile.ParseSearch(typed).Matches(saved, ""), true, typed, saved)
			}
		}
	}
}

func TestPartsAndNearMisses(t *testing.T) {
	for typed, want := range map[string]bool{
		"900123": true, "07700": true, "+44 7700 90": true, "01632 960001": true,
		"0123": false, "01700 900123": false, "07700 900124": false, "+44": false, "": false,
		"MEENA.patel@example.org": true, "meena.pat": true, "Mrs P <meena.patel@example.org>;": true, "mailto:meena.patel@example.org": true,
		"example": false, "meena@example.org": false, "@": false, "a @": false,
	} {
		expect.Equal(t, profile.ParseSearch(typed).Matches("07700 900123 or 01632 960001", "Meena.Patel@example.org"), want, typed)
	}
}
