package safetycmd

import (
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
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
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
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
			e.Say("The access log has been saved as %s. It contains members’ names, so keep it private.", cli.OneLine(c.Out))
		}
		return printLog(e, log)
	})
}

func printLog(e *cli.Env, log accesslog.Log) error {
	out := make([]eventOut, len(log))
	for i, x := range log {
		out[i] = eventOut{cli.InstantText(x.At), x.Kind, x.By, cli.IDText(x.ByID), x.What, x.About, cli.IDText(x.AboutID), x.Org, x.Computer.String()}
	}
	return e.Answer(out, func(p *cli.Paper) {
		var rows [][]string
		for _, x := range log {
			rows = append(rows, []string{x.At.String(), x.By, x.About, x.Org, x.What})
		}
		if len(rows) > 0 {
			cli.Table(p, "WHEN|DONE BY|ABOUT|ORGANISATION|WHAT HAPPENED", rows)
		}
		p.Printf("%s.\n", plural.Of(len(log), "event"))
	})
}
