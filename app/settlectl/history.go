package main

import "settle.example/settle/internal/history"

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

func showHistory(p *paper, lines []history.Line) {
	if len(lines) > 0 {
		p.f("\nHistory\n")
	}
	for _, l := range lines {
		p.f("%s  %s %s%s\n", l.At, line(l.Who), line(l.What), known(l.About != "", " · "+line(l.About)))
	}
}
