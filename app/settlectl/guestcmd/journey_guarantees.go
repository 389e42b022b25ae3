package guestcmd

import (
	"errors"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

type guaranteesCmd struct {
	Out string `placeholder:"FILE" type:"path" help:"Also save the list. The name must end in .csv or .xlsx."`
}

type guaranteeOut struct {
	Arrival   string    `json:"arrival"`
	Name      string    `json:"name"`
	Org       string    `json:"org"`
	Guarantor string    `json:"guarantor"`
	From      core.Date `json:"from,omitzero"`
	Left      core.Date `json:"left_on,omitzero"`
}

// Run lists the guarantees.
func (c *guaranteesCmd) Run(e *cli.Env) error {
	if format := report.FormatOf(c.Out); c.Out != "" && format != "csv" && format != "xlsx" {
		return cli.UsageError{Err: errors.New("the file name for --out must end in .csv or .xlsx")}
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		ref, err := s.Reference(e.Ctx)
		if err != nil {
			return err
		}
		all, err := payment.ReadGuarantees(e.Ctx, s)
		r := payment.GuaranteesReport(all, ref, e.Time()).MadeBy(me)
		if err == nil && c.Out != "" {
			err = e.ExportFile(accesslog.Of(accesslog.Guarantees, len(all)), c.Out, payment.GuaranteesWriter(r, c.Out))
		}
		if err != nil {
			return err
		}
		out := []guaranteeOut{}
		for _, g := range all {
			out = append(out, guaranteeOut{g.Arrival.String(), g.Name, g.Home.Org, g.Home.Guarantor.String(), g.Home.From, g.Left})
		}
		return e.Answer(out, func(p *cli.Paper) {
			if len(all) == 0 {
				p.Printf("No guarantees have been recorded for the people you are responsible for.\n")
				return
			}
			rows := cli.PrintedRows(r.Sections[0].Table)
			cli.Table(p, strings.ToUpper(strings.Join(rows[0], "|")), rows[1:])
		})
	})
}
