package guestcmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/settlectl/safetycmd"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/sqlite"
)

// HistoryOut is a line of History. Its words may change between versions.
type HistoryOut struct {
	safetycmd.StepOut
	About string `json:"about,omitempty"`
}

func HistoryOf(lines []history.Line) []HistoryOut {
	out := make([]HistoryOut, len(lines))
	for i, l := range lines {
		out[i] = HistoryOut{safetycmd.StepOut{At: cli.Instant(l.At), Who: l.Who, What: l.What}, l.About}
	}
	return out
}

func PersonWithHistory(e *cli.Env, s *sqlite.Store, typed string) (person core.ID, lines []history.Line, _ error) {
	ref, err := e.Reference()
	if err != nil {
		return person, nil, err
	}
	person, isMember, err := safetycmd.DataSubject(e, s, typed)
	switch {
	case err != nil:
	case isMember:
		lines, err = history.OfMember(e.Ctx, s, person)
	default:
		lines, err = history.OfGuest(e.Ctx, s, ref, person)
	}
	return person, lines, err
}

func ShowHistory(p *cli.Paper, lines []history.Line) {
	if len(lines) > 0 {
		p.F("\nHistory\n")
	}
	for _, l := range lines {
		p.F("%s  %s %s%s\n", l.At, cli.Line(l.Who), cli.Line(l.What), cli.Known(l.About != "", " · "+cli.Line(l.About)))
	}
}
