package safetycmd

import (
	"errors"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

// AuditCmd shows the access log.
type AuditCmd struct {
	Kind   accesslog.Kind   `enum:",invitation,computer,role,guardian,approval,erasure,export,move,merge" default:"" placeholder:"TYPE" help:"Only show one type: invitation, computer, role, guardian, approval, erasure, export, move or merge."`
	Person string           `placeholder:"PERSON" help:"Only show what was done by or to this member. Enter their ID."`
	Org    cli.Organisation `placeholder:"TRUST" help:"Only show what involves this organisation."`
	From   core.Date        `year:"past" placeholder:"DATE" help:"The first day to show."`
	To     core.Date        `year:"nearest" placeholder:"DATE" help:"The last day to show."`
	Out    string           `placeholder:"FILE" type:"path" help:"Also save the list to a file. The name must end in .csv or .xlsx."`
}

type eventOut struct {
	At       string         `json:"at"`
	Kind     accesslog.Kind `json:"kind"`
	By       string         `json:"by"`
	ByID     string         `json:"by_person,omitempty"`
	What     string         `json:"what"`
	About    string         `json:"about"`
	AboutID  string         `json:"about_person,omitempty"`
	Org      string         `json:"org,omitempty"`
	Computer string         `json:"computer"`
}

// Run prints it, and saves it if asked.
func (c *AuditCmd) Run(e *cli.Env) error {
	if c.From != 0 && c.To != 0 && c.To < c.From {
		return cli.UsageError{Err: errors.New("the date for --to must be the same as or after the date for --from")}
	}
	return e.With(func(s *sqlite.Store, me command.Me) error {
		log, err := accesslog.Read(e.Ctx, s)
		filter := accesslog.Filter{Kind: c.Kind, Org: string(c.Org), From: c.From, To: c.To}
		if err == nil && c.Person != "" {
			filter.Person, err = e.Person(s, c.Person)
		}
		if err != nil {
			return err
		}
		if log = log.Where(filter); c.Out != "" {
			write := log.Writer(report.FormatOf(c.Out), report.SystemOf(me), e.Time())
			if write == nil {
				return cli.UsageError{Err: errors.New("the file name for --out must end in .csv or .xlsx")}
			}
			if err := e.ExportFile(log.Export(), c.Out, write); err != nil {
				return err
			}
			e.Say("The access log has been saved as %s. It contains members’ names, so keep it private.", cli.Line(c.Out))
		}
		return printLog(e, log)
	})
}

func printLog(e *cli.Env, log accesslog.Log) error {
	out := make([]eventOut, len(log))
	for i, x := range log {
		out[i] = eventOut{cli.Instant(x.At), x.Kind, x.By, cli.IdText(x.ByID), x.What, x.About, cli.IdText(x.AboutID), x.Org, x.Computer.String()}
	}
	return e.Answer(out, func(p *cli.Paper) {
		var rows [][]string
		for _, x := range log {
			rows = append(rows, []string{x.At.String(), x.By, x.About, x.Org, x.What})
		}
		if len(rows) > 0 {
			cli.Table(p, "WHEN|DONE BY|ABOUT|ORGANISATION|WHAT HAPPENED", rows)
		}
		p.F("%s.\n", plural.Of(len(log), "event"))
	})
}

// MarkRead ends the task about a change of access whose id was typed.
func MarkRead(e *cli.Env, s *sqlite.Store, typed string) error {
	var reads []accesslog.MarkRead
	err := s.WithView(e.Ctx, func(v command.View) error {
		alerts, err := accesslog.Alerts(v, members.AffairsOf(v).Orgs)
		for _, a := range alerts {
			reads = append(reads, a.Read)
		}
		if err != nil {
			return err
		}
		news, err := leaver.NewsFor(v)
		for _, n := range news {
			reads = append(reads, accesslog.MarkRead{Changes: []core.Ref{n.Ref}})
		}
		return err
	})
	if err != nil {
		return err
	}
	id, err := cli.Pick("a task to mark as read", typed, func(offset int) ([]core.ID, error) {
		return cli.Ids(reads[min(offset, len(reads)):], nil, accesslog.MarkRead.ID)
	})
	if err != nil {
		return err
	}
	i := slices.IndexFunc(reads, func(c accesslog.MarkRead) bool { return c.ID() == id })
	if i < 0 {
		return core.Errorf(core.NotFound, "You have no task with that ID to mark as read. Run settlectl today to check.")
	}
	_, err = e.Do(s, reads[i])
	return err
}
