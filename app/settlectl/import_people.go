package main

import (
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/sqlite"
)

// join merges two arrivals and returns the one that remains.
func (e *env) join(s *sqlite.Store, id core.ID, other string) (core.ID, error) {
	twin, err := e.arrival(s, other)
	if err != nil {
		return id, err
	}
	var choices written.Choices
	r, err := s.Do(e.ctx, amend.SamePerson{Arrival: id, Other: twin, Choices: &choices})
	if err != nil {
		return id, err
	}
	e.nameDropped(&choices)
	return r.Subjects[0], nil // the remaining arrival is changed first
}

// nameDropped reports the values that a merge has not kept.
func (e *env) nameDropped(choices *written.Choices) {
	for _, d := range choices.Found {
		e.warn(d.Sentence())
	}
}

// printChanges prints an import's changes and possible duplicates.
func (e *env) printChanges(p *intake.Plan) {
	for i, c := range p.Changes {
		if i == maxPrinted {
			e.say("There are %d more changes.", len(p.Changes)-maxPrinted)
			break
		}
		e.say("Line %d: %s", c.Line, line(c.String()))
	}
	for i, a := range p.Alike {
		if i == maxPrinted {
			e.say("There are %d more possible duplicates.", len(p.Alike)-maxPrinted)
			break
		}
		e.say("Line %d: %s%s", a.Line, line(a.String()), joining(a))
	}
}

// joining returns the command line that merges two duplicates, once both are stored.
func joining(a intake.Alike) string {
	if a.Arrival.IsZero() {
		return ""
	}
	return " To merge them, run: settlectl arrival " + short(a.Arrival) + " --same-as " + short(a.Known.Arrival)
}
