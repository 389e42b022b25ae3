package marketplace

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/written"
)

// includedNames are in the order of the bits of Included.
var includedNames = []string{"bills", "council tax", "internet", "linen", "cleaning", "breakfast", "meals", "laundry"}

// includedAs are other words for them.
var includedAs = map[string]string{
	"all bills": "bills", "utilities": "bills", "heating": "bills", "wifi": "internet", "wi fi": "internet", "broadband": "internet",
	"bed linen": "linen", "half board": "meals", "full board": "meals",
}

// Names lists what a rent includes.
func (in Included) Names() []string {
	var names []string
	for i, name := range includedNames {
		if in&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return names
}

// ParseIncluded reads a list such as "bills, council tax and internet", or "nothing".
func ParseIncluded(text string) (Included, error) {
	var in Included
	for part := range strings.FieldsFuncSeq(strings.ReplaceAll(strings.ToLower(text), " and ", ","), func(r rune) bool { return strings.ContainsRune(",;&+/", r) }) {
		name := written.Fold(part)
		if other, ok := includedAs[name]; ok {
			name = other
		}
		switch i := slices.Index(includedNames, name); {
		case i >= 0:
			in |= 1 << i
		case name != "" && name != "nothing" && name != "none":
			return 0, Errorf(Invalid, "%q is not known as part of a rent. Write nothing, or some of: %s.", clip(strings.TrimSpace(part)), strings.Join(includedNames, ", ")).On("includes")
		}
	}
	return in, nil
}
