package guestcmd

import (
	"cmp"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/sqlite"
)

type followedUpCmd struct {
	arrivalArg
	Message string `arg:"" help:"The message’s key, as shown by settlectl today."`
	Undo    bool   `help:"Make the message a task again."`
}

// Run ends the task for an arrival's email.
func (c *followedUpCmd) Run(e *cli.Env) error {
	return withJourneys(e, []string{c.Arrival}, func(_ *sqlite.Store, j *arrivals.Journey) ([]command.Command, error) {
		return []command.Command{arrivals.FollowUpMessage{Arrival: j.Arrival, Key: c.Message, Reopen: c.Undo}}, nil
	}, func(j *arrivals.Journey) error {
		return e.Answer(struct {
			Arrival    string `json:"arrival"`
			FollowedUp bool   `json:"followed_up"`
		}{cli.IDText(j.Arrival), !c.Undo}, func(p *cli.Paper) {
			if c.Undo {
				p.Printf("The message is a task again.\n")
			} else {
				p.Printf("You have marked the message as followed up.\n")
			}
		})
	})
}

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
			cli.TriesOut
		}{cli.IDText(j.Arrival), cli.TriesOf(j.Tries)}, func(p *cli.Paper) {
			p.Printf("%s\n", cmp.Or(j.Tries.Words(j.Today), "There are no unanswered calls."))
		})
	})
}
