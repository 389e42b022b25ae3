package guestcmd

import (
	"errors"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/inherited"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

type beforeSettleCmd struct {
	Arrivals    []string `arg:"" optional:"" name:"arrival" help:"The IDs of the guests whose steps were done. Without these or --all, Settle only lists who is waiting."`
	All         bool     `xor:"all" help:"Confirm this for every guest in the list."`
	RightToRent bool     `xor:"checks" help:"Also record that their hosts checked their right to rent on the day they moved in. Each host must have kept a dated copy."`
	NotKnown    bool     `xor:"steps" help:"Leave their steps as not recorded, and stop asking about them."`
	Undo        bool     `xor:"all,checks,steps" help:"Ask about these guests again. This does not remove a right to rent check."`
}

type inheritedOut struct {
	Arrival  string              `json:"arrival"`
	Name     string              `json:"name"`
	Landed   core.Date           `json:"landed"`
	Steps    []string            `json:"steps"`
	Checks   []inheritedCheckOut `json:"right_to_rent"`
	Recorded bool                `json:"recorded"`
}

type inheritedCheckOut struct {
	Booking  string    `json:"booking"`
	On       core.Date `json:"on"`
	Recorded bool      `json:"recorded"`
}

// Run lists the guests, or records the answer for some of them.
func (c *beforeSettleCmd) Run(e *cli.Env) error {
	namesGuests := len(c.Arrivals) > 0
	givesAnswer := c.RightToRent || c.NotKnown
	switch {
	case c.All && namesGuests, c.Undo && !namesGuests:
		return cli.UsageError{Err: errors.New("give IDs with --undo, and none with --all")}
	case givesAnswer && !c.All && !namesGuests:
		return cli.UsageError{Err: errors.New("give the IDs of some guests, or add --all")}
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		var named []core.ID
		for _, typed := range c.Arrivals {
			id, err := e.Arrival(s, typed)
			if err != nil {
				return err
			}
			named = append(named, id)
		}
		if c.Undo {
			return undoBeforeSettle(e, s, named)
		}

		waiting, err := inherited.Waiting(e.Ctx, s)
		if err != nil {
			return err
		}
		answer, err := c.answerFor(waiting, named)
		if err != nil {
			return err
		}
		if len(answer.Guests) > 0 {
			if _, err := e.Do(s, answer.Command()); err != nil {
				return err
			}
		}
		return e.Answer(inheritedOutOf(waiting, answer), func(p *cli.Paper) { printInherited(p, waiting, answer) })
	})
}

func undoBeforeSettle(e *cli.Env, s *sqlite.Store, guests []core.ID) error {
	if _, err := e.Do(s, inherited.Undo(guests)); err != nil {
		return err
	}
	return e.Answer(map[string]int{"undone": len(guests)}, func(p *cli.Paper) {
		p.Printf("You have undone your answer for %s.\n", plural.Of(len(guests), "guest"))
	})
}

func (c *beforeSettleCmd) answerFor(waiting []inherited.Guest, named []core.ID) (inherited.Answer, error) {
	answer := inherited.Answer{WereDone: !c.NotKnown}
	for _, id := range named {
		if !hasGuest(waiting, id) {
			return answer, core.Errorf(core.Refused, "There is nothing to confirm for %s. To list who is waiting, run: %s",
				cli.ShortID(id), cli.ShellLine("journey before-settle"))
		}
	}
	for _, g := range waiting {
		if !c.All && !slices.Contains(named, g.Arrival) {
			continue
		}
		answer.Guests = append(answer.Guests, g)
		if c.RightToRent {
			answer.Checks = append(answer.Checks, g.Checks...)
		}
	}
	return answer, nil
}

func hasGuest(all []inherited.Guest, id core.ID) bool {
	return slices.ContainsFunc(all, func(g inherited.Guest) bool { return g.Arrival == id })
}

func inheritedOutOf(waiting []inherited.Guest, answer inherited.Answer) []inheritedOut {
	all := []inheritedOut{}
	for _, g := range waiting {
		out := inheritedOut{
			Arrival: g.Arrival.String(), Name: g.Name, Landed: g.Landed, Recorded: hasGuest(answer.Guests, g.Arrival),
			Steps: []string{}, Checks: []inheritedCheckOut{},
		}
		for _, step := range g.Steps {
			out.Steps = append(out.Steps, step.Key)
		}
		for _, check := range g.Checks {
			out.Checks = append(out.Checks, inheritedCheckOut{check.Booking.String(), check.On, slices.Contains(answer.Checks, check)})
		}
		all = append(all, out)
	}
	return all
}

func printInherited(p *cli.Paper, waiting []inherited.Guest, answer inherited.Answer) {
	switch {
	case len(waiting) == 0:
		p.Printf("%s\n", inherited.NobodyWaiting)
	case len(answer.Guests) > 0:
		p.Printf("%s\n", answer.Recorded())
		hasChecks := slices.ContainsFunc(answer.Guests, func(g inherited.Guest) bool { return len(g.Checks) > 0 })
		if hasChecks && len(answer.Checks) == 0 {
			p.Printf("Their right to rent checks are now tasks. To list them, run: %s\n", cli.ShellLine("today --kind right_to_rent"))
		}
	default:
		for _, g := range waiting {
			p.Printf("%s  %s\n", cli.ShortID(g.Arrival), cli.OneLine(g.Words()))
			for _, check := range g.Checks {
				p.Printf("    With --right-to-rent: %s\n", cli.OneLine(check.Words))
			}
		}
		p.Printf("If all these steps were done, run: %s\n", cli.ShellLine("journey before-settle --all"))
		p.Printf("If you are not sure, add --not-known. If the hosts have confirmed their checks, add --right-to-rent.\n")
	}
}
