package written

import (
	"cmp"
	"slices"
	"strings"
)

// Closest returns the names most similar to a text, the best first: "Frimly Helth" is like "Frimley Health". It omits
// names with little in common.
func Closest(text string, names []string, most int) []string {
	if len(text) > maxValue {
		return nil
	}
	type likeness struct {
		name string
		of   float64
	}
	var all []likeness
	said := pairs(text)
	for _, name := range names {
		has, same := pairs(name), 0
		for pair := range said {
			if has[pair] {
				same++
			}
		}
		// A name may be longer than what people type, so the text has more weight.
		if of := float64(3*same) / float64(2*len(said)+len(has)+1); of >= 0.4 {
			all = append(all, likeness{name, of})
		}
	}
	slices.SortStableFunc(all, func(a, b likeness) int { return cmp.Compare(b.of, a.of) })
	var closest []string
	for _, l := range all[:min(most, len(all))] {
		closest = append(closest, l.name)
	}
	return closest
}

// pairs returns the bigrams of a text's words, including the start of each word.
func pairs(text string) map[string]bool {
	all := map[string]bool{}
	for word := range strings.FieldsSeq(Fold(text)) {
		before := ' '
		for _, r := range word {
			all[string([]rune{before, r})] = true
			before = r
		}
	}
	return all
}
