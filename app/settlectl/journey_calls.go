package main

import (
	"cmp"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

type noAnswerCmd struct {
	arrivalArg
	Undo bool `help:"Undo the latest unanswered call."`
}

// Run records the call, and says how often they have been tried.
func (c *noAnswerCmd) Run(e *env) error {
	return e.withJourneys([]string{c.Arrival}, func(_ *sqlite.Store, j *marketplace.Journey) ([]marketplace.Command, error) {
		return []marketplace.Command{marketplace.RecordNoAnswer{Arrival: j.Arrival, Remove: c.Undo}}, nil
	}, func(j *marketplace.Journey) error {
		return e.answer(struct {
			Arrival string `json:"arrival"`
			triesOut
		}{idText(j.Arrival), triesOf(j.Tries)}, func(p *paper) {
			p.f("%s\n", cmp.Or(j.Tries.Words(j.Today), "There are no unanswered calls."))
		})
	})
}
