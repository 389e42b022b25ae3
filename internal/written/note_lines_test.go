package written_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
)

func TestAddLines(t *testing.T) {
	for name, c := range map[string]struct{ note, text, want string }{
		"a first note":        {"", "Visa granted", "Visa granted"},
		"an empty cell":       {"Nut allergy", "", "Nut allergy"},
		"a new line":          {"Nut allergy", "Visa granted", "Nut allergy\nVisa granted"},
		"the same line":       {"Nut allergy\nVegan", "nut  allergy.", "Nut allergy\nVegan"},
		"joined lines":        {"Nut allergy\nVegan", "Nut allergy Vegan", "Nut allergy\nVegan"},
		"part of a line":      {"No nut allergy", "Nut allergy", "No nut allergy\nNut allergy"},
		"a cell that grows":   {"Vegan\nTall", "Vegan. Visa granted", "Vegan. Visa granted\nTall"},
		"a change of meaning": {"Nut allergy", "Nut allergy test due", "Nut allergy\nNut allergy test due"},
	} {
		expect.Equal(t, written.AddLines(c.note, c.text), c.want, name)
		expect.Equal(t, written.AddLines(c.want, c.text), c.want, name)
	}
}
