package guestcmd

import (
	"cmp"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/sqlite"
)

type noAnswerCmd struct {
	arrivalArg
	Undo bool `help:"Undo the latest unanswered call."`
}

// Run records the call, and says how often they have been tried.
func (c *noAnswerCmd) Run(e *cli.Env) error {
	return withJourneys(e, []string{c.Arrival}, func(_ *sqlite.Store, j *arrivals.Journey) ([]command.Command, error) {
		return []command.Command{arrivals.RecordNoAnswer{Arrival: j.Arrival, Remove: c.Undo}}, nil
	}, func(j *arrivals.Journey) error {
		return e.Answer(struct {
			Arrival string `json:"arrival"`
			TriesOut
		}{cli.IdText(j.Arrival), TriesOf(j.Tries)}, func(p *cli.Paper) {
			p.F("%s\n", cmp.Or(j.Tries.Words(j.Today), "There are no unanswered calls."))
		})
	})
}
