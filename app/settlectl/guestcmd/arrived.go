package guestcmd

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// plannedFlags choose what happened as planned.
type plannedFlags struct {
	IDs    []string `arg:"" optional:"" name:"id" help:"The IDs of arrivals, bookings or pickups. Without these or --all, Settle only lists what is due."`
	All    bool     `xor:"all" help:"Record everything that is due, unless Settle has a reason to doubt it."`
	Except []string `xor:"except" placeholder:"ID" help:"Leave out these arrivals, bookings or pickups."`
	Undo   bool     `xor:"all,except" help:"Undo the records for these bookings and pickups."`
}

type (
	// ArrivedCmd records that people arrived and were met on their planned dates.
	ArrivedCmd struct{ plannedFlags }
	// LeftCmd records that people left their rooms on their planned dates.
	LeftCmd struct{ plannedFlags }
)

// Run records stays and pickups.
func (c *ArrivedCmd) Run(e *cli.Env) error { return c.run(e, asplanned.Arrival, "arrived") }

// Run records departures.
func (c *LeftCmd) Run(e *cli.Env) error { return c.run(e, asplanned.Departure, "left") }

type plannedOut struct {
	ID       string         `json:"id"`
	Kind     asplanned.Kind `json:"kind"`
	On       string         `json:"on"`
	Words    string         `json:"words"`
	Doubt    string         `json:"doubt,omitempty"`
	Note     string         `json:"note,omitempty"`
	Recorded bool           `json:"recorded"`
}

func (c *plannedFlags) run(e *cli.Env, kind asplanned.Kind, commandName string) error {
	if c.All && len(c.IDs) > 0 || c.Undo && len(c.IDs) == 0 {
		return cli.UsageError{Err: errors.New("give IDs with --undo, and none with --all")}
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if c.Undo {
			return c.undo(e, s, kind)
		}
		only, err := plannedIDs(e, s, c.IDs)
		if err != nil {
			return err
		}
		except, err := plannedIDs(e, s, c.Except)
		if err != nil {
			return err
		}
		due, err := asplanned.Due(e.Ctx, s, kind, only, core.InstantOf(e.Time()))
		if err != nil {
			return err
		}
		var chosen []asplanned.Event
		out := []plannedOut{}
		for _, x := range due {
			wanted := (slices.Contains(only, x.ID) || x.Presumed() && (c.All || len(only) > 0)) && !x.Involves(except)
			if out = append(out, plannedOut{x.ID.String(), x.Kind, x.On.String(), x.Words, x.Doubt, x.Note, wanted}); wanted {
				chosen = append(chosen, x)
			}
		}
		if record, _ := asplanned.Commands(chosen); len(chosen) > 0 {
			if _, err := e.Do(s, record); err != nil {
				return err
			}
		}
		return e.Answer(out, func(p *cli.Paper) { printPlanned(p, out, asplanned.Count(chosen), commandName) })
	})
}

func printPlanned(p *cli.Paper, all []plannedOut, count, command string) {
	var recorded []string
	for _, x := range all {
		id, state := x.ID[:cli.ShortDigits], "Not recorded"
		if x.Recorded {
			state, recorded = "Recorded", append(recorded, id)
		}
		p.Printf("%s  %s: %s\n", id, state, cli.OneLine(strings.TrimSpace(x.Words+". "+strings.TrimSpace(x.Doubt+" "+x.Note))))
	}
	switch {
	case len(all) == 0:
		p.Printf("%s\n", asplanned.NothingDue)
	case len(recorded) == 0:
		p.Printf("To record these, run %s with the ID at the start of each line. "+
			"Or use --all for those that are not in doubt.\n", cli.ShellLine(command))
	default:
		if len(recorded) < len(all) {
			p.Printf("To record any of the others, run %s with the ID shown.\n", cli.ShellLine(command))
		}
		p.Printf("You have recorded %s. To undo this, run:\n%s\n", count, cli.ShellLine(command, "--undo", strings.Join(recorded, " ")))
	}
}

func plannedIDs(e *cli.Env, s *sqlite.Store, typed []string) (all []core.ID, _ error) {
	for _, text := range typed {
		id, err := e.Booking(s, text)
		if core.CodeOf(err) == core.NotFound {
			id, err = e.Pairing(s, text)
		}
		if core.CodeOf(err) == core.NotFound {
			id, err = e.Arrival(s, text)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, id)
	}
	return all, nil
}

func (c *plannedFlags) undo(e *cli.Env, s *sqlite.Store, kind asplanned.Kind) error {
	ids, err := plannedIDs(e, s, c.IDs)
	if err != nil {
		return err
	}
	var events []asplanned.Event
	for _, id := range ids {
		matches, err := s.Pairings(e.Ctx, volunteers.PairingFilter{IDPrefix: id.String()})
		if err != nil {
			return err
		}
		x := asplanned.Event{Kind: kind, ID: id}
		if len(matches) > 0 && kind == asplanned.Arrival {
			x.Kind = asplanned.Pickup
		}
		events = append(events, x)
	}
	_, undo := asplanned.Commands(events)
	if _, err := e.Do(s, undo); err != nil {
		return err
	}
	return e.Answer(map[string]int{"undone": len(events)}, func(p *cli.Paper) { p.Printf("You have undone %s.\n", asplanned.Count(events)) })
}
