package main

import (
	"cmp"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/sqlite"
)

type noAnswerCmd struct {
	arrivalArg
	Undo bool `help:"Undo the latest unanswered call."`
}

// Run records the call, and says how often they have been tried.
func (c *noAnswerCmd) Run(e *env) error {
	return e.withJourneys([]string{c.Arrival}, func(_ *sqlite.Store, j *arrivals.Journey) ([]command.Command, error) {
		return []command.Command{arrivals.RecordNoAnswer{Arrival: j.Arrival, Remove: c.Undo}}, nil
	}, func(j *arrivals.Journey) error {
		return e.answer(struct {
			Arrival string `json:"arrival"`
			triesOut
		}{idText(j.Arrival), triesOf(j.Tries)}, func(p *paper) {
			p.f("%s\n", cmp.Or(j.Tries.Words(j.Today), "There are no unanswered calls."))
		})
	})
}
