package core_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAWishAboutAVolunteerIsFoundInTheNote(t *testing.T) {
	for note, want := range map[string]string{
		"Needs: female buddy please":              "female buddy please",
		"Needs: a woman\nNeeds: please":           "a woman",
		"Vegetarian\nWants to be met by a lady":   "Wants to be met by a lady",
		"Needs: no male drivers":                  "no male drivers",
		"Needs: a buddy who speaks Tagalog":       "a buddy who speaks Tagalog",
		"Needs: female household\nNeeds: a buddy": "",
		"Needs: airport pickup":                   "",
		"Her manager will be her mentor":          "",
	} {
		t.Run(note, func(t *testing.T) { expect.Equal(t, (&core.Personal{Note: note}).VolunteerWish(), want) })
	}
}
