package safetycmd

import (
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// PlacementsCmd groups the commands for stops.
type PlacementsCmd struct {
	Stop    placementsStopCmd    `cmd:"" help:"Stop all placements with a host or volunteer, for every trust. Settle does not tell them or cancel anything."`
	Resume  placementsResumeCmd  `cmd:"" help:"Resume placements, or take a neighbour’s room out of a stop. Only coordinators can do this. Type a note when asked, or send it to standard input."`
	Stopped placementsStoppedCmd `cmd:"" help:"List the people and rooms whose placements are stopped."`
	Resumed placementsResumedCmd `cmd:"" help:"List the stops that have ended, with their notes. Only coordinators can see these."`

	ConfirmComputer placementsConfirmCmd `cmd:"" help:"Confirm that a lead really has the computer that a stopped or reported person added for them."`
}

// subjectArg is the person or room that a stop is about.
type subjectArg struct {
	Person string `arg:"" help:"The ID of the host, the volunteer or a room. You can enter just the first 6 characters."`
}

func (a subjectArg) subject(e *cli.Env, s *sqlite.Store) (core.ID, error) {
	return cli.PickAny(s, "a person or room", a.Person, e.Person, e.Room)
}

// stopOn returns the stop on a person, on a room, or on the room's host. For a neighbour, it has their room's ID and name.
// It is zero if the user knows of none.
func stopOn(v command.View, subject core.ID) (safety.Stop, error) {
	all, err := safety.Stops(v)
	candidates := []core.ID{subject}
	if room, err := v.Room(subject); err == nil {
		candidates = append(candidates, room.HostPerson())
	}
	for _, id := range candidates {
		if i := slices.IndexFunc(all, func(s safety.Stop) bool { return s.Subject() == id }); i >= 0 {
			return all[i], err
		}
	}
	for _, stop := range all {
		for _, n := range stop.Neighbours {
			if n.Room == subject || n.Host == subject {
				stop.Person, stop.Room, stop.Name = core.ID{}, n.Room, n.Name
				return stop, err
			}
		}
	}
	return safety.Stop{}, err
}

type stopOut struct {
	Person string `json:"person"` // empty for a room without a private host
	Room   string `json:"room,omitempty"`
	Name   string `json:"name"`
	Since  string `json:"since"`
	By     string `json:"by"`
}

func stopRow(s safety.Stop) stopOut {
	return stopOut{cli.IDText(s.Person), cli.IDText(s.Room), s.Name, cli.InstantText(s.Since), s.ByName}
}

type placementsStopCmd struct {
	subjectArg
	Why bool `help:"Also open a safety incident. Type the reason when asked, or send it to standard input."`
}

// Run stops them.
func (c *placementsStopCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		id, err := c.subject(e, s)
		if err != nil {
			return err
		}
		incident, err := c.stop(e, s, id)
		if err != nil {
			return err
		}
		stop, err := safety.Read(e.Ctx, s, stopOn, id)
		if err != nil {
			return err
		}
		e.Say("%s", cli.AfterStopping)
		e.WarnOfLeaks(s)
		return e.Answer(struct {
			stopOut
			Incident string `json:"incident,omitempty"`
		}{stopRow(stop), cli.IDText(incident)}, func(p *cli.Paper) {
			p.Printf("Placements with %s are stopped until a coordinator resumes them.\n", cli.OneLine(stop.Name))
			if !incident.IsZero() {
				p.Printf("A safety incident has been opened. To view it, run: %s\n", cli.ShellLine("incident show", cli.ShortID(incident)))
			}
		})
	})
}

// stop returns the incident that --why opens.
func (c *placementsStopCmd) stop(e *cli.Env, s *sqlite.Store, subject core.ID) (incident core.ID, _ error) {
	if !c.Why {
		_, err := e.Do(s, safety.StopPlacements{Subject: subject})
		return incident, err
	}
	briefing, unbriefed := safety.Read(e.Ctx, s, safety.BriefingFor, safety.Report{Person: subject})
	sayBriefing(e, briefing, true)
	receipt, err := e.DoTyped(s, "reason for stopping placements", func(why string) command.Command {
		return safety.StopPlacements{Subject: subject, Why: why}
	})
	if err == nil {
		return receipt.Began[0], nil
	}
	if unbriefed == nil {
		e.Say("This command has not stopped placements. To stop them without giving a reason, leave out --why.")
	}
	return incident, err
}

type placementsResumeCmd struct{ subjectArg }

// Run resumes them.
func (c *placementsResumeCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		id, err := c.subject(e, s)
		if err != nil {
			return err
		}
		stop, err := safety.Read(e.Ctx, s, stopOn, id)
		if err != nil {
			return err
		}
		warning, err := safety.Read(e.Ctx, s, safety.ResumeWarning, stop.Subject())
		if err != nil {
			return err
		}
		e.Warn(warning)
		_, err = e.DoTyped(s, "note on why placements can resume", func(note string) command.Command {
			return safety.ResumePlacements{Subject: id, Note: note}
		})
		if err != nil {
			return err
		}
		return e.Answer(struct {
			stopOut
			Resumed bool `json:"resumed"`
		}{stopRow(stop), true}, func(p *cli.Paper) { p.Printf("Placements with %s have been resumed.\n", cli.OneLine(stop.Name)) })
	})
}

type placementsStoppedCmd struct{}

// Run lists the stops. What it prints never depends on a stop about the user.
func (placementsStoppedCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		all, err := safety.ReadAll(e.Ctx, s, safety.Stops)
		if err != nil {
			return err
		}
		attention, err := safety.Read(e.Ctx, s, safety.AttentionOf, []string(nil))
		if err != nil {
			return err
		}
		e.Warn(cli.If(attention.Awaited, safety.StopsAwaited))
		out, rows := []stopOut{}, [][]string{}
		for _, stop := range all {
			out = append(out, stopRow(stop))
			rows = append(rows, []string{cli.ShortID(stop.Subject()), stop.Name, stop.Since.Date().Short(), stop.ByName})
		}
		return e.Answer(out, func(p *cli.Paper) {
			switch {
			case !me.Roles.Has(core.RoleLead | core.RoleCoordinator):
				p.Printf("Only recruitment leads and coordinators can see this list.\n")
			case len(rows) == 0:
				p.Printf("There are no stopped placements to show.\n")
			default:
				cli.Table(p, "ID|PERSON OR ROOM|SINCE|STOPPED BY", rows)
			}
			for _, stop := range all {
				for _, n := range stop.Neighbours {
					p.Printf("\n%s If it is another home, run: %s\n", cli.OneLine(n.Why(stop.Name)), cli.ShellLine("placements resume", cli.ShortID(n.Room)))
				}
			}
		})
	})
}

type placementsResumedCmd struct{}

// Run lists the resumptions.
func (placementsResumedCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		if !me.Roles.Has(core.RoleCoordinator) {
			return core.Errorf(core.NotAllowed, "Only a coordinator can see why placements were resumed.")
		}
		all, err := safety.ReadAll(e.Ctx, s, safety.Resumptions)
		if err != nil {
			return err
		}
		type resumptionOut struct {
			Subject string `json:"subject"`
			Name    string `json:"name"`
			At      string `json:"resumed_at"`
			By      string `json:"by"`
			Note    string `json:"note"`
		}
		out := []resumptionOut{}
		for _, r := range all {
			out = append(out, resumptionOut{r.Subject.String(), r.Name, cli.InstantText(r.At), r.ByName, r.Note})
		}
		return e.Answer(out, func(p *cli.Paper) {
			if len(all) == 0 {
				p.Printf("There are no resumed placements to show.\n")
			}
			for _, r := range all {
				p.Printf("%s  %s resumed placements with %s\n%s\n", r.At, cli.OneLine(r.ByName), cli.OneLine(r.Name), cli.Paragraph(r.Note, "  "))
			}
		})
	})
}

type placementsConfirmCmd struct {
	Person string `arg:"" help:"The ID of the lead or coordinator. You can enter just the first 6 characters."`
}

// Run confirms their computers.
func (c *placementsConfirmCmd) Run(e *cli.Env) error {
	return e.WithID(e.Person, c.Person, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, safety.ConfirmComputers{Person: id}); err != nil {
			return err
		}
		return e.Answer(struct {
			Person string `json:"person"`
		}{id.String()}, func(p *cli.Paper) {
			p.Printf("The computer has been confirmed. It will get the records when it next connects.\n")
		})
	})
}
