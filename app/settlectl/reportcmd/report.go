package reportcmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

// reportFlags are the flags that the reports of nights and of help share.
type reportFlags struct {
	From     core.Date     `year:"nearest" xor:"from" placeholder:"DATE" help:"The start date for the report."`
	To       core.Date     `year:"nearest" xor:"to" placeholder:"DATE" help:"The end date for the report. This date is not included."`
	Year     financialYear `xor:"from,to" placeholder:"YEAR" help:"Cover the NHS financial year that starts on 1 April of this year."`
	By       nights.By     `placeholder:"WHAT" help:"How to group the figures: month, host_org, guest_org, area, staff_group or, for nights, supply (the type of room). Use commas to choose more than one."`
	Follow   bool          `help:"If an organisation has closed or merged, count it under the organisation that replaced it."`
	Format   string        `enum:"auto,table,csv,json,xlsx,pdf,html" default:"auto" help:"The format: table, csv, json, xlsx, pdf or html. Default: based on the --out file name, or table if there is no file."`
	Out      string        `placeholder:"FILE" type:"path" help:"Save the report to this file. Required for xlsx and pdf."`
	Internal bool          `help:"Show the low figures that are normally hidden to protect privacy. The report is for the scheme's managers, and no host should read it. Only coordinators can do this."`

	isCoordinator bool
}

// financialYear is typed as the year in which it starts.
type financialYear struct{ days core.Range }

// UnmarshalText reads "2026".
func (y *financialYear) UnmarshalText(text []byte) error {
	first, err := core.ParseDate(string(text) + "-04-01")
	if err != nil {
		return errors.New("enter the year in which the financial year starts, like 2026")
	}
	y.days = first.FinancialYear()
	return nil
}

func (c *reportFlags) filter() nights.Filter {
	return nights.Filter{From: c.From, To: c.To, By: c.By, Follow: c.Follow}
}

// withHelp checks the flags and the user's rights, and counts the help, which both reports include.
func (c *reportFlags) withHelp(e *cli.Env, write func(*sqlite.Store, report.Help) error) error {
	if err := c.chooseFormat(e); err != nil {
		return err
	}
	c.From, c.To = cmp.Or(c.From, c.Year.days.From), cmp.Or(c.To, c.Year.days.To)
	if c.From != 0 && c.To != 0 && c.To <= c.From {
		return core.Errorf(core.Invalid, "The end date must be after the start date. You entered %s to %s. "+
			"Enter a later date for --to.", c.From.Long(), c.To.Long())
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		c.isCoordinator = me.Roles.Has(core.RoleCoordinator)
		if c.Internal && !c.isCoordinator {
			return core.Errorf(core.NotAllowed, "Only a coordinator can see the low figures that are "+
				"normally hidden to protect privacy. Run the command again without --internal.")
		}
		orgs, err := s.Organisations(e.Ctx)
		if err != nil {
			return err
		}
		ref, err := e.Reference()
		if err != nil {
			return err
		}
		counts, err := nights.CountHelp(e.Ctx, s, c.filter())
		if err != nil {
			return err
		}
		names := members.OrgNames{Recorded: orgs}
		return write(s, report.Help{HelpCounts: counts, Scope: report.Ledger{
			By: c.By, From: c.From, To: c.To, System: me.System, Made: e.Time(), Internal: c.Internal, Rehearsal: me.Rehearsal,
			Org: names.Name, Group: ref.StaffGroupLabel, SeveralTrusts: !me.OneTrust,
		}})
	})
}

// pointToInternal follows a report whose figures are all hidden.
func (c *reportFlags) pointToInternal(e *cli.Env, why string) {
	how := report.AskForInternal
	if c.isCoordinator {
		how = "To create one, add --internal."
	}
	e.Say("%s %s %s", why, report.InternalHasAll, how)
}

// deliver writes to the file, or to standard output.
func (c *reportFlags) deliver(e *cli.Env, write func(io.Writer) error) error {
	if c.Format == "csv" && !c.Internal { // the file has no notes
		e.Say("%s", report.CompareNote)
	}
	if c.Out == "" {
		return write(e.Out)
	}
	var err error
	if c.Internal {
		err = e.ExportFile(accesslog.OfReport(true), c.Out, write)
	} else {
		err = e.WriteFile(c.Out, write)
	}
	if err != nil {
		return err
	}
	e.Say("The report has been saved as %s.", c.Out)
	if named := report.FormatOf(c.Out); named != "" && named != c.Format {
		e.Say("The file was saved in %s format, but its name ends in .%s. "+
			"Rename the file, or run the command again without --format.", c.Format, named)
	}
	return nil
}

func (c *reportFlags) writeReport(w io.Writer, r report.Report) error {
	switch c.Format {
	case "csv":
		return report.WriteCSV(w, r, report.CSV{BOM: isFile(w)}) // other programs read what is piped
	case "xlsx":
		return report.WriteXLSX(w, r)
	case "pdf":
		return report.WritePDF(w, r)
	case "html":
		return report.WriteHTML(w, r)
	}
	return report.WriteTable(w, r)
}

// isFile reports whether w is a file on a disk, also one that the shell opened.
func isFile(w io.Writer) bool {
	f, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && disk.IsOrdinaryFile(info.Mode())
}

func (c *reportFlags) chooseFormat(e *cli.Env) error {
	if c.Format == "auto" {
		c.Format = cmp.Or(report.FormatOf(c.Out), "table")
	}
	if e.JSON && c.Format == "table" {
		c.Format = "json"
	}
	if c.Out == "" && (c.Format == "xlsx" || c.Format == "pdf") {
		return cli.UsageError{Err: fmt.Errorf("use --out FILE to choose where to save the %s file", c.Format)}
	}
	return nil
}
