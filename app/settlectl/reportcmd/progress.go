package reportcmd

import (
	"io"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

type ownOrgFlag struct {
	Org cli.Organisation `placeholder:"EMPLOYER" help:"The organisation, by name or code. Default: your organisation."`
}

// withProgress reads the progress of all organisations, and the code of the chosen one.
func withProgress(e *cli.Env, chosen cli.Organisation, f func(s *sqlite.Store, p *progress.Progress, org string) error) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		p, err := progress.Read(e.Ctx, s, e.Time())
		if err != nil {
			return err
		}
		org, err := p.OrgOrOwn(string(chosen))
		if err != nil {
			return err
		}
		return f(s, p, org)
	})
}

type documentFlags struct {
	Format string `enum:"auto,table,csv,json,xlsx,pdf,html" default:"auto" help:"The format: table, csv, json, xlsx, pdf or html. Default: based on the --out file name, or table if there is no file."`
	Out    string `placeholder:"FILE" type:"path" help:"Save the report to this file. Required for xlsx and pdf."`
}

func (c documentFlags) isFormat(name string) bool {
	return c.Format == name || c.Format == "auto" && report.FormatOf(c.Out) == name
}

func (c documentFlags) writeDocument(e *cli.Env, r report.Report, asJSON any) error {
	flags := reportFlags{Format: c.Format, Out: c.Out, Internal: r.Internal}
	if err := flags.chooseFormat(e); err != nil {
		return err
	}
	return flags.deliver(e, func(w io.Writer) error {
		if flags.Format == "json" {
			return (&cli.Env{Out: w, JSON: true}).Answer(asJSON, nil)
		}
		return flags.writeReport(w, r)
	})
}
