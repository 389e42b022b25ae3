package main

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/sqlite"
)

// historyOut is a line of History. Its words may change between versions.
type historyOut struct {
	stepOut
	About string `json:"about,omitempty"`
}

func historyOf(lines []history.Line) []historyOut {
	out := make([]historyOut, len(lines))
	for i, l := range lines {
		out[i] = historyOut{stepOut{instant(l.At), l.Who, l.What}, l.About}
	}
	return out
}

func (e *env) personWithHistory(s *sqlite.Store, typed string) (person core.ID, lines []history.Line, _ error) {
	ref, err := e.reference()
	if err != nil {
		return person, nil, err
	}
	person, isMember, err := e.dataSubject(s, typed)
	switch {
	case err != nil:
	case isMember:
		lines, err = history.OfMember(e.ctx, s, person)
	default:
		lines, err = history.OfGuest(e.ctx, s, ref, person)
	}
	return person, lines, err
}

func showHistory(p *paper, lines []history.Line) {
	if len(lines) > 0 {
		p.f("\nHistory\n")
	}
	for _, l := range lines {
		p.f("%s  %s %s%s\n", l.At, line(l.Who), line(l.What), known(l.About != "", " · "+line(l.About)))
	}
}
