package main

import (
	"errors"
	"slices"
	"strings"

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
	arrivedCmd struct{ plannedFlags }
	leftCmd    struct{ plannedFlags }
)

// Run records stays and pickups.
func (c *arrivedCmd) Run(e *env) error { return c.run(e, asplanned.Arrival, "arrived") }

// Run records departures.
func (c *leftCmd) Run(e *env) error { return c.run(e, asplanned.Departure, "left") }

type plannedOut struct {
	ID       string         `json:"id"`
	Kind     asplanned.Kind `json:"kind"`
	On       string         `json:"on"`
	Words    string         `json:"words"`
	Doubt    string         `json:"doubt,omitempty"`
	Note     string         `json:"note,omitempty"`
	Recorded bool           `json:"recorded"`
}

func (c *plannedFlags) run(e *env, kind asplanned.Kind, theCommand string) error {
	if c.All && len(c.IDs) > 0 || c.Undo && len(c.IDs) == 0 {
		return usageError{errors.New("give IDs with --undo, and none with --all")}
	}
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		if c.Undo {
			return c.undo(e, s, kind)
		}
		only, err := e.plannedIDs(s, c.IDs)
		if err != nil {
			return err
		}
		except, err := e.plannedIDs(s, c.Except)
		if err != nil {
			return err
		}
		due, err := asplanned.Due(e.ctx, s, kind, only, core.InstantOf(e.time()))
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
			if _, err := e.do(s, record); err != nil {
				return err
			}
		}
		return e.answer(out, func(p *paper) { printPlanned(p, out, asplanned.Count(chosen), theCommand) })
	})
}

func printPlanned(p *paper, all []plannedOut, count, command string) {
	var recorded []string
	for _, x := range all {
		id, state := x.ID[:shortDigits], "Not recorded"
		if x.Recorded {
			state, recorded = "Recorded", append(recorded, id)
		}
		p.f("%s  %s: %s\n", id, state, line(strings.TrimSpace(x.Words+". "+strings.TrimSpace(x.Doubt+" "+x.Note))))
	}
	switch {
	case len(all) == 0:
		p.f("%s\n", asplanned.NothingDue)
	case len(recorded) == 0:
		p.f("To record these, run %s with the ID at the start of each line. "+
			"Or use --all for those that are not in doubt.\n", words(command))
	default:
		if len(recorded) < len(all) {
			p.f("To record any of the others, run %s with the ID shown.\n", words(command))
		}
		p.f("You have recorded %s. To undo this, run:\n%s\n", count, words(command, "--undo", strings.Join(recorded, " ")))
	}
}

func (e *env) plannedIDs(s *sqlite.Store, typed []string) (all []core.ID, _ error) {
	for _, text := range typed {
		id, err := e.booking(s, text)
		if core.CodeOf(err) == core.NotFound {
			id, err = e.pairing(s, text)
		}
		if core.CodeOf(err) == core.NotFound {
			id, err = e.arrival(s, text)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, id)
	}
	return all, nil
}

func (c *plannedFlags) undo(e *env, s *sqlite.Store, kind asplanned.Kind) error {
	ids, err := e.plannedIDs(s, c.IDs)
	if err != nil {
		return err
	}
	var events []asplanned.Event
	for _, id := range ids {
		matches, err := s.Pairings(e.ctx, volunteers.PairingFilter{IDPrefix: id.String()})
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
	if _, err := e.do(s, undo); err != nil {
		return err
	}
	return e.answer(map[string]int{"undone": len(events)}, func(p *paper) { p.f("You have undone %s.\n", asplanned.Count(events)) })
}
