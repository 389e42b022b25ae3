package caution

import (
	"errors"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// notesQuoted is how many of a person's notes fit in a question.
const notesQuoted = 5

// openNotes quotes the notes that are not done, because any of them may say "do not book yet".
func openNotes(v command.View, people []core.ID) (quoted []string, _ error) {
	for _, person := range people {
		all, err := diary.About(v, person)
		if err != nil {
			return nil, err
		}
		open := diary.Open(all)
		for _, n := range open[:min(len(open), notesQuoted)] {
			quoted = append(quoted, "Note about "+n.AboutName+": “"+n.Excerpt()+"” "+n.Signature())
		}
		if more := len(open) - notesQuoted; more > 0 {
			quoted = append(quoted, open[0].AboutName+" also has "+plural.Of(more, "earlier note")+". Read their notes before you continue.")
		}
	}
	return quoted, nil
}

// Notes returns the colleagues' notes in a list.
func (l List) Notes() []string {
	return slices.DeleteFunc(slices.Clone(l), func(c Caution) bool { return !c.Note }).Sentences(Read)
}

// Warnings returns the rest. Only these are worth a question.
func (l List) Warnings() List {
	return slices.DeleteFunc(slices.Clone(l), func(c Caution) bool { return c.Note })
}

// callingHosts includes the hosts in reserve, because the search will ask them automatically.
func (c *checker) callingHosts(call bookings.CallHosts) error {
	request := core.BookingFacts{People: call.Arrivals, Dates: call.Nights}
	return errors.Join(c.keptTerms(&request, core.ID{}), c.warnAbout(call.Arrivals, call.Rooms...))
}
