package safetycmd

import (
	"cmp"
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// IncidentCmd groups the commands for incidents.
type IncidentCmd struct {
	Add    incidentAddCmd    `cmd:"" help:"Report a problem with a stay, a match or a person. Type what happened when asked, or send it to standard input."`
	List   incidentListCmd   `cmd:"" help:"List the incidents that you can read."`
	Show   incidentShowCmd   `cmd:"" help:"Show an incident and its notes."`
	Take   incidentTakeCmd   `cmd:"" help:"Become the owner of an incident, or pass it to someone else."`
	Share  incidentShareCmd  `cmd:"" help:"Let a lead or coordinator who appointed themselves read an earlier incident."`
	Note   incidentNoteCmd   `cmd:"" help:"Add a note. Type the note when asked, or send it to standard input."`
	Close  incidentCloseCmd  `cmd:"" help:"Close an incident. Type the outcome when asked, or send it to standard input. This does not resume placements."`
	Reopen incidentReopenCmd `cmd:"" help:"Reopen a closed incident. Type the reason when asked, or send it to standard input."`

	Correct incidentCorrectCmd `cmd:"" help:"Record that an incident was filed on the wrong person or booking. Only a coordinator can do this. Type the reason when asked, or send it to standard input. This does not resume placements."`
}

type incidentAddCmd struct {
	Booking string      `placeholder:"ID" help:"The booking that the problem is about."`
	Pairing string      `placeholder:"ID" help:"The match that the problem is about."`
	Person  string      `placeholder:"PERSON" help:"The member, arrival or room that the problem is about. Only leads and coordinators can use this."`
	Kind    safety.Kind `required:"" enum:"safety,behaviour,home,money,other" placeholder:"KIND" help:"The type of problem: safety, behaviour, home, money or other. If a lead or coordinator records a safety incident about a host or volunteer, placements with that person stop."`
	About   string      `enum:",host,volunteer,guest" default:"" placeholder:"WHO" help:"Enter guest to record a problem that a host or volunteer has with their guest. Default: the host or volunteer, unless that is you."`
	AtRisk  bool        `help:"The guest named with --person is the person at risk. Without this, Settle warns leads before they place the guest."`
}

var errAtRiskNeedsGuest = cli.UsageError{Err: errors.New("use --at-risk with --person, to name the guest who is at risk")}

// Run records the incident.
func (c *incidentAddCmd) Run(e *cli.Env) error {
	switch {
	case cli.Btoi(c.Booking != "")+cli.Btoi(c.Pairing != "")+cli.Btoi(c.Person != "") != 1:
		return cli.UsageError{Err: errors.New("use one of --booking, --pairing or --person to choose what the problem is about")}
	case c.About != "" && c.Person != "":
		return cli.UsageError{Err: errors.New("use --about with --booking or --pairing")}
	case c.AtRisk && c.Person == "":
		return errAtRiskNeedsGuest
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		report, err := c.report(e, s)
		if err != nil {
			return err
		}
		briefing, err := safety.Read(e.Ctx, s, safety.BriefingFor, report)
		if err != nil {
			return err
		}
		stops := c.Kind == safety.KindSafety && briefing.Stops != ""
		sayBriefing(e, briefing, stops)
		if c.About == "host" && c.Pairing != "" {
			e.Warn("A report on a match cannot be filed on a host, so this one will be filed on " + briefing.About +
				". Name the host in your description. A coordinator can then correct who it is about.")
		}
		if briefing.AsksAtRisk && !c.AtRisk {
			e.Warn("This report will warn leads before they place the guest. If the guest is the person at risk, use --at-risk.")
		}
		receipt, err := e.DoTyped(s, "description of what happened", func(text string) command.Command {
			report.Text = text
			return report
		})
		if err != nil {
			return err
		}
		if stops {
			e.SayStopped(s, briefing.About)
		}
		id := receipt.Began[0]
		return e.Answer(struct {
			Incident string `json:"incident"`
			Stopped  bool   `json:"placements_stopped"`
			Unread   bool   `json:"nobody_can_read,omitempty"`
		}{id.String(), stops, briefing.Unread}, func(p *cli.Paper) {
			p.Printf("%s  Your report about %s has been saved%s.\n", cli.ShortID(id), cli.OneLine(briefing.About),
				cli.If(briefing.Unread, ", but nobody can read it yet"))
		})
	})
}

func (c *incidentAddCmd) report(e *cli.Env, s *sqlite.Store) (r safety.Report, err error) {
	r = safety.Report{Kind: c.Kind, AboutGuest: c.About == "guest", AtRisk: c.AtRisk}
	switch {
	case c.Booking != "":
		r.Booking, err = e.Booking(s, c.Booking)
	case c.Pairing != "":
		r.Pairing, err = e.Pairing(s, c.Pairing)
	default:
		r.Person, err = cli.PickAny(s, "a person or room", c.Person, e.Person, e.Arrival, e.Room)
	}
	return r, err
}

// sayBriefing says what someone must know before they type a report.
func sayBriefing(e *cli.Env, b safety.Briefing, stops bool) {
	e.Warn(b.Emergency, b.Readers, b.Warning, cli.If(stops && cli.AtTerminal(), b.Stops))
}

type incidentOut struct {
	Incident   string      `json:"incident"`
	Kind       safety.Kind `json:"kind"`
	State      string      `json:"state"`
	Title      string      `json:"title"`
	About      string      `json:"about"`
	Person     string      `json:"person,omitempty"`
	Room       string      `json:"room,omitempty"`
	Booking    string      `json:"booking,omitempty"`
	Pairing    string      `json:"pairing,omitempty"`
	Reported   string      `json:"reported_at"`
	ReportedBy string      `json:"reported_by"`
	Owner      string      `json:"owner,omitempty"`
	OwnerName  string      `json:"owner_name,omitempty"`
	Stopped    bool        `json:"placements_stopped"`
	Misfiled   bool        `json:"filed_by_mistake,omitempty"`
	AtRisk     bool        `json:"guest_at_risk,omitempty"`
}

func incidentRow(x *safety.Incident) incidentOut {
	return incidentOut{
		Incident: x.ID.String(), Kind: x.Kind, State: cmp.Or(cli.If(x.Open, "open"), "closed"), Title: x.Title, About: x.About,
		Person: cli.IDText(x.Person), Room: cli.IDText(x.Room), Booking: cli.IDText(x.Booking), Pairing: cli.IDText(x.Pairing),
		Reported: cli.InstantText(x.Reported), ReportedBy: x.ReportedBy, Owner: cli.IDText(x.Owner), OwnerName: x.OwnerName,
		Stopped: !x.Stopped.IsZero(), Misfiled: x.Misfiled, AtRisk: x.AtRisk,
	}
}

func incidentStatus(x *safety.Incident) string {
	return cmp.Or(cli.If(x.Open, "Open"), cli.If(x.Misfiled, "Filed by mistake"), "Closed")
}

// incidentOwner is empty for a reporter, who is not told the owner.
func incidentOwner(x *safety.Incident) string {
	return cli.If(!x.ReporterOnly, cmp.Or(x.OwnerName, "Nobody yet"))
}

type incidentListCmd struct{}

// Run lists the incidents without their text.
func (incidentListCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		all, err := safety.ReadAll(e.Ctx, s, safety.Incidents)
		if err != nil {
			return err
		}
		out, rows := []incidentOut{}, [][]string{}
		for _, x := range all {
			out = append(out, incidentRow(&x))
			rows = append(rows, []string{
				cli.ShortID(x.ID), x.Kind.Label(), incidentStatus(&x), x.Reported.Date().Short(), incidentOwner(&x), x.About,
			})
		}
		return e.Answer(out, func(p *cli.Paper) {
			if len(rows) == 0 {
				p.Printf("There are no incidents to show.\n")
				return
			}
			cli.Table(p, "INCIDENT|TYPE|STATUS|REPORTED|OWNER|ABOUT", rows)
		})
	})
}

// incidentArg is the incident that a command is about.
type incidentArg struct {
	Incident string `arg:"" name:"id" help:"The ID of the incident. You can enter just the first 6 characters."`
}

// showAfter applies change if it is not nil, and prints the incident.
func (a incidentArg) showAfter(e *cli.Env, change func(*sqlite.Store, core.ID) error) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		// Only readable incidents are searched, so a short ID reveals nothing about the others.
		id, err := cli.Pick("an incident", a.Incident, func(offset int) ([]core.ID, error) {
			if offset > 0 { // they come all at once
				return nil, nil
			}
			all, err := safety.ReadAll(e.Ctx, s, safety.Incidents)
			return cli.IDs(all, err, func(x safety.Incident) core.ID { return x.ID })
		})
		if err == nil && change != nil {
			err = change(s, id)
		}
		if err != nil {
			return err
		}
		x, err := safety.Read(e.Ctx, s, safety.IncidentByID, id)
		if err != nil {
			return err
		}
		return e.Answer(incidentDetail(&x), func(p *cli.Paper) { showIncident(p, &x) })
	})
}

// addText is showAfter for a command that needs text.
func (a incidentArg) addText(e *cli.Env, what string, commandFor func(id core.ID, text string) command.Command) error {
	return a.showAfter(e, func(s *sqlite.Store, id core.ID) error {
		_, err := e.DoTyped(s, what, func(text string) command.Command { return commandFor(id, text) })
		return err
	})
}

type incidentDetailOut struct {
	incidentOut
	Text      string            `json:"text"`
	Involves  string            `json:"involves,omitempty"`
	History   []incidentStepOut `json:"history"`
	Outcome   string            `json:"outcome,omitempty"`
	Closed    string            `json:"closed_at,omitempty"`
	KeptUntil string            `json:"kept_until"`
	Readers   []readerOut       `json:"readers"`
	NotShared []readerOut       `json:"not_shared_with,omitempty"`

	Correction string `json:"correction,omitempty"`
}

type incidentStepOut struct {
	cli.StepOut
	Text string `json:"text,omitempty"`
}

type readerOut struct {
	Person string `json:"person"`
	Name   string `json:"name"`
}

func incidentDetail(x *safety.Incident) incidentDetailOut {
	out := incidentDetailOut{
		incidentOut: incidentRow(x), Text: x.Text, Involves: x.Involves, History: []incidentStepOut{}, Outcome: x.Outcome,
		Closed: cli.InstantText(x.Closed), KeptUntil: x.KeptUntil.String(), Readers: []readerOut{}, Correction: x.Correction,
	}
	for _, step := range x.History {
		out.History = append(out.History, incidentStepOut{cli.StepOut{At: cli.InstantText(step.At), Who: step.By, What: step.What}, step.Text})
	}
	for _, r := range x.Readers {
		out.Readers = append(out.Readers, readerOut{r.Person.String(), r.Name})
	}
	for _, r := range x.NotShared {
		out.NotShared = append(out.NotShared, readerOut{r.Person.String(), r.Name})
	}
	return out
}

func showIncident(p *cli.Paper, x *safety.Incident) {
	var readers []string
	for _, r := range x.Readers {
		readers = append(readers, r.Name)
	}
	cli.Pairs(p, "Incident", x.ID.String(), "Type", x.Kind.Label(), "About", x.About,
		"Person at risk", cli.If(x.AtRisk, x.About), "Also involved", x.Involves,
		"Booking", cli.ShortID(x.Booking), "Match", cli.ShortID(x.Pairing), "Status", incidentStatus(x), "Owner", incidentOwner(x),
		"Who can read it", plural.And(readers), "Kept until", x.KeptUntil.Long(), "Correction", x.Correction)
	p.Printf("\n%s  %s reported it\n%s\n", x.Reported, cli.OneLine(x.ReportedBy), cli.Paragraph(x.Text, "  "))
	for _, step := range x.History {
		if p.Printf("\n%s  %s %s\n", step.At, cli.OneLine(step.By), cli.OneLine(step.What)); step.Text != "" {
			p.Printf("%s\n", cli.Paragraph(step.Text, "  "))
		}
	}
	for _, r := range x.NotShared {
		p.Printf("\n%s cannot read this incident, because they appointed themselves. To share it, run: %s\n",
			cli.OneLine(r.Name), cli.ShellLine("incident share", cli.ShortID(x.ID), "--with", cli.ShortID(r.Person)))
	}
	switch {
	case x.Unread != "":
		p.Printf("\n%s\n", x.Unread)
	case x.ReporterOnly:
		p.Printf("\nOnly the people dealing with your report can see its notes and outcome.\n")
	case !x.Stopped.IsZero():
		p.Printf("\nPlacements are stopped until a coordinator runs: %s\n", cli.ShellLine("placements resume", cli.ShortID(x.Stopped)))
	}
}

type (
	incidentShowCmd   struct{ incidentArg }
	incidentNoteCmd   struct{ incidentArg }
	incidentCloseCmd  struct{ incidentArg }
	incidentReopenCmd struct{ incidentArg }
	incidentTakeCmd   struct {
		incidentArg
		Owner string `placeholder:"PERSON" help:"The ID of the new owner, who must be able to read the incident. Default: you."`
	}
	incidentShareCmd struct {
		incidentArg
		With string `required:"" placeholder:"PERSON" help:"The ID of the lead or coordinator."`
	}
)

// Run shows the incident.
func (c *incidentShowCmd) Run(e *cli.Env) error { return c.showAfter(e, nil) }

// Run sets the owner.
func (c *incidentTakeCmd) Run(e *cli.Env) error {
	return c.showAfter(e, func(s *sqlite.Store, id core.ID) (err error) {
		take := safety.TakeIncident{Incident: id}
		if c.Owner != "" {
			if take.Owner, err = e.Person(s, c.Owner); err != nil {
				return err
			}
		}
		_, err = e.Do(s, take)
		return err
	})
}

// Run shares the incident.
func (c *incidentShareCmd) Run(e *cli.Env) error {
	return c.showAfter(e, func(s *sqlite.Store, id core.ID) error {
		with, err := e.Person(s, c.With)
		if err == nil {
			_, err = e.Do(s, safety.ShareIncident{Incident: id, With: with})
		}
		return err
	})
}

// Run adds the note.
func (c *incidentNoteCmd) Run(e *cli.Env) error {
	return c.addText(e, "note", func(id core.ID, text string) command.Command {
		return safety.AddNote{Incident: id, Text: text}
	})
}

// Run closes the incident.
func (c *incidentCloseCmd) Run(e *cli.Env) error {
	return c.addText(e, "description of the outcome", func(id core.ID, text string) command.Command {
		return safety.CloseIncident{Incident: id, Outcome: text}
	})
}

// Run reopens the incident.
func (c *incidentReopenCmd) Run(e *cli.Env) error {
	return c.addText(e, "reason for reopening", func(id core.ID, text string) command.Command {
		return safety.ReopenIncident{Incident: id, Text: text}
	})
}
