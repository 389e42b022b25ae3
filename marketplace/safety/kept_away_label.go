package safety

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// FieldSealLabel is the plain text that holds a [SealLabel].
const FieldSealLabel core.Field = 179

// SealLabel goes with an entry that was sealed to single computers, because someone who is kept away holds the shared key.
// It lets the entry's key be passed to leads who join later, and to that person once the stops have ended.
type SealLabel struct {
	Stops []core.ID
	For   []core.Audience // the leads of a trust, or one of them
}

// String returns the stored form, which [ParseSealLabel] reads.
func (l SealLabel) String() string {
	var words []string
	for _, id := range l.Stops {
		words = append(words, "note:"+id.String())
	}
	for _, a := range l.For {
		if a.Ring == core.RingLeads {
			words = append(words, "leads:"+a.Org)
		} else {
			words = append(words, "person:"+a.Person.String())
		}
	}
	slices.Sort(words)
	return strings.Join(slices.Compact(words), " ")
}

// ParseSealLabel returns an empty label, which passes nothing on, if any of the text is wrong.
func ParseSealLabel(text string) (l SealLabel) {
	for word := range strings.FieldsSeq(text) {
		kind, value, _ := strings.Cut(word, ":")
		switch id, err := core.ParseID(value); {
		case kind == "leads":
			l.For = append(l.For, core.Audience{Ring: core.RingLeads, Org: value})
		case kind == "person" && err == nil:
			l.For = append(l.For, core.Audience{Ring: core.RingPerson, Person: id})
		case kind == "note" && err == nil:
			l.Stops = append(l.Stops, id)
		default:
			return SealLabel{}
		}
	}
	return l
}

// Explains reports whether this computer knows of each stop on a label, given the entry's limit today. Until it does, it
// cannot tell who was left out on purpose.
func (r *KeptAwayRule) Explains(l SealLabel, today DraftLimit) bool {
	return !slices.ContainsFunc(l.Stops, func(id core.ID) bool { return !r.Ended[id] && !slices.Contains(today.Stops, id) })
}
