package staycmd

import (
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// CallsCmd follows what place began.
type CallsCmd struct {
	Confirm bool     `xor:"act" help:"Confirm all accepted requests, except any that you need to check first."`
	Stop    []string `xor:"act" placeholder:"all|ARRIVAL" help:"Stop searching for beds for these people, and withdraw unanswered requests."`
}

type callOut struct {
	Arrival string             `json:"arrival"`
	Name    string             `json:"name"`
	Arrive  core.Date          `json:"arrive"`
	Leave   core.Date          `json:"leave"`
	State   bookings.CallState `json:"state"`
	Booking string             `json:"booking,omitempty"`
	Room    string             `json:"room,omitempty"`
	Words   string             `json:"words"`
	cli.ClearanceOut
}

// Run confirms or stops where asked to, and lists the calls.
func (c *CallsCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if c.Confirm || len(c.Stop) > 0 {
			if err := c.act(e, s); err != nil {
				return err
			}
		}
		calls, err := s.Calls(e.Ctx)
		if err != nil {
			return err
		}
		var out []callOut
		var rows [][]string
		for _, r := range calls {
			out = append(out, callOut{
				r.Arrival.String(), r.Name, r.Nights.From, r.Nights.To, r.State, cli.IDText(r.Booking), cli.IDText(r.Room), r.Words,
				cli.ClearanceOf(r.Clearance),
			})
			check := cli.If(!r.Clearance.Barred(), r.Clearance.Unapproved) // the words already say why it is barred
			rows = append(rows, []string{cli.ShortID(r.Arrival), r.Name, r.Nights.From.Short(), cli.ShortID(r.Booking), r.Words, check})
		}
		return e.Answer(cli.OrEmpty(out), func(p *cli.Paper) {
			if len(rows) == 0 {
				p.Printf("There are no requests to show. To send some, use settlectl place.\n")
				return
			}
			cli.Table(p, "ARRIVAL|NAME|FROM|BOOKING|PROGRESS|CHECK", rows)
		})
	})
}

func (c *CallsCmd) act(e *cli.Env, s *sqlite.Store) error {
	calls, err := s.Calls(e.Ctx)
	if err != nil {
		return err
	}
	var batch command.Batch
	var tally cohort.Tally
	var cautions caution.List
	switch {
	case c.Confirm:
		batch, cautions = tally.Batch(cohort.Confirmations(calls)), cautionsOfConfirming(calls)
	case slices.Contains(c.Stop, "all"):
		batch.Commands = cohort.Stops(calls)
	default:
		for _, typed := range c.Stop {
			id, err := e.Arrival(s, typed)
			if err != nil {
				return err
			}
			theirs := slices.DeleteFunc(slices.Clone(calls), func(r bookings.CallRow) bool { return !slices.Contains(r.With, id) })
			batch.Commands = append(append(batch.Commands, bookings.StopCalls{Arrival: id}), cohort.Stops(theirs)...)
		}
	}
	if _, err := e.DoWith(s, batch, cautions); err != nil || !c.Confirm {
		return err
	}
	e.Say("%s", cli.OneLine(tally.Words("booking", "confirmed")))
	for _, r := range calls {
		if r.Check != "" {
			e.Say("%s: %s To confirm, run: %s", cli.OneLine(r.Name), r.Check, cli.CommandLine(bookings.ConfirmBooking{Booking: r.Booking}))
		}
	}
	return nil
}

// cautionsOfConfirming saves checking every booking a second time.
func cautionsOfConfirming(calls []bookings.CallRow) (all caution.List) {
	for _, call := range calls {
		if call.State != bookings.CallAccepted || call.Check != "" {
			continue
		}
		for _, text := range call.Warnings {
			all = append(all, caution.Caution{Text: text, Guests: call.Name})
		}
	}
	return all
}
