package guestcmd

import (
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
		}{cli.IdText(j.Arrival), !c.Undo}, func(p *cli.Paper) {
			if c.Undo {
				p.F("The message is a task again.\n")
			} else {
				p.F("You have marked the message as followed up.\n")
			}
		})
	})
}
