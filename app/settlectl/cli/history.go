package cli

import "settle.example/settle/marketplace/history"

// HistoryOut is a line of History. Its words may change between versions.
type HistoryOut struct {
	StepOut
	About string `json:"about,omitempty"`
}

// HistoryOf converts lines for JSON output, and never returns nil.
func HistoryOf(lines []history.Line) []HistoryOut {
	out := make([]HistoryOut, len(lines))
	for i, l := range lines {
		out[i] = HistoryOut{StepOut{At: InstantText(l.At), Who: l.Who, What: l.What}, l.About}
	}
	return out
}

// ShowHistory prints the lines under a heading, or nothing if there are none.
func ShowHistory(p *Paper, lines []history.Line) {
	if len(lines) > 0 {
		p.Printf("\nHistory\n")
	}
	for _, l := range lines {
		p.Printf("%s  %s %s%s\n", l.At, OneLine(l.Who), OneLine(l.What), If(l.About != "", " · "+OneLine(l.About)))
	}
}

// StepOut is a step in the history of a booking, an incident or a person.
type StepOut struct {
	At   string `json:"at"`
	Who  string `json:"who"`
	What string `json:"what"`
}
