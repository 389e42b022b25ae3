package nightsreport

import (
	"context"
	"fmt"
	"io"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
)

// format is one way to write the report.
type format struct {
	name, label, note string
	write             func(io.Writer, report.Report) error
}

var formats = []format{
	{"xlsx", "Excel workbook", "one sheet for each table, with numbers you can use in formulas", report.WriteXLSX},
	{"csv", "CSV", "to open in other programs", func(w io.Writer, r report.Report) error { return report.WriteCSV(w, r, report.CSV{BOM: true}) }},
	{"pdf", "PDF", "to print or send", report.WritePDF},
	{"html", "Web page", "designed for screen readers", report.WriteHTML},
}

// exportChoice is what the dialog asks.
type exportChoice struct {
	format
	internal    bool
	monthlyHelp bool
}

// export asks for the format, and a coordinator whether every figure is wanted.
func (s *screen) export() {
	options := []xwidget.Option{}
	for _, f := range formats {
		options = append(options, xwidget.Option{Value: f.name, Label: f.label, Note: f.note})
	}
	choose := xwidget.NewRadioGroup(options, nil)
	choose.SetValue(formats[0].name)
	parts := []fyne.CanvasObject{xwidget.NewField("File format", "", choose)}
	stars := xwidget.NewText(xwidget.Strong, "")
	countStars := func(monthlyHelp bool) {
		words := s.stars(monthlyHelp)
		stars.Hidden = words == ""
		stars.SetContent(words + " A coordinator’s internal report has all the figures.")
	}
	countStars(false)
	monthly := xwidget.NewCheckBox("Show volunteers’ help for each month, not just totals", countStars)
	internal := xwidget.NewCheckBox("Internal report with all figures (for managers, not hosts)", nil)
	if s.isCoordinator() {
		parts = append(parts, internal)
	}
	if s.by == nights.ByMonth {
		parts = append(parts, monthly)
	}
	title, hidden := "Export nights", "To help protect people’s privacy, figures that cover fewer than 8 people or only one "+
		"room are replaced with a star (*). Numbers of people are rounded to the nearest 5. "+
		"All formats except CSV also include figures for help from volunteers."
	if s.showsHelp() {
		title, hidden = "Export volunteer figures", report.HelpSuppressed
	}
	parts = append(parts, stars, xwidget.NewInsetText(hidden+" "+report.CompareNote))
	if !stars.Hidden && s.desk.Me().Roles.Has(core.RoleLead|core.RoleCoordinator) {
		parts = append(parts, xwidget.NewText(xwidget.Body, "For a board meeting, go to the Progress page and select "+
			"“Create board paper”. Settle chooses the dates for the paper so that fewer figures are hidden."))
	}
	s.desk.Dialog(title, xwidget.VBox(look.Space16, parts...),
		ui.Verb{Text: "Choose where to save", Kind: xwidget.Primary, Do: func() bool {
			for _, f := range formats {
				if f.name == choose.Value() {
					s.warn(exportChoice{f, internal.Checked, monthly.Checked})
				}
			}
			return true
		}},
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary})
}

// stars counts the rows that a shared report would suppress.
func (s *screen) stars(monthlyHelp bool) string {
	shown, total, n := s.ledger(false).Published()
	rows := len(s.got.rows)
	if s.showsHelp() {
		help := exportedHelp(s.helpReport(false), monthlyHelp)
		_, _, n = help.Published()
		if n > 0 && help.Scope.By == 0 {
			return "For this period, at least one total will be hidden."
		}
		rows = len(help.Rows)
	} else if len(shown) < rows {
		return "There are too few guests or rooms for a breakdown, so the report only gives the total of " + total.Nights.String() + " nights."
	}
	if n == 0 {
		return ""
	}
	return fmt.Sprintf("For this period, figures will be hidden in %d of %s.", n, plural.Of(rows, "row"))
}

// warn warns, before the file dialog, if every figure would be suppressed.
func (s *screen) warn(c exportChoice) {
	ledger := s.ledger(c.internal)
	withheld, words := ledger.Withheld(), ledger.WhyWithheld()
	if s.showsHelp() {
		help := exportedHelp(s.helpReport(c.internal), c.monthlyHelp)
		withheld, words = help.Withheld(), help.WhyWithheld()
	}
	if !withheld {
		s.save(c)
		return
	}
	save := func(kind xwidget.ButtonKind, label string, internal bool) ui.Verb {
		return ui.Verb{Text: label, Kind: kind, Do: func() bool {
			c.internal = internal
			s.save(c)
			return true
		}}
	}
	verbs := []ui.Verb{{Text: "Back", Kind: xwidget.Primary}, save(xwidget.Secondary, "Save anyway", false)}
	words += "\n\n" + report.InternalHasAll
	if s.isCoordinator() {
		verbs[0].Kind = xwidget.Secondary
		verbs = append(verbs, save(xwidget.Primary, "Save internal report", true))
	} else {
		words += " " + report.AskForInternal
	}
	s.desk.Dialog("All the figures will be hidden", xwidget.NewText(xwidget.Body, words), verbs...)
}

func (s *screen) isCoordinator() bool { return s.desk.Me().Roles.Has(core.RoleCoordinator) }

func (s *screen) save(c exportChoice) {
	f, internal := c.format, c.internal
	name, onlyHelp := s.ledger(internal).FileName(), s.showsHelp()
	if onlyHelp {
		name = s.helpReport(internal).FileName()
	}
	ledger, filter, by := s.ledger(internal), s.f, s.by
	file := ui.FileToSave{Title: "Save the report", Name: name + "." + f.name, What: "The report"}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		got, err := s.addUp(ctx, filter, by)
		if err != nil {
			return err
		}
		counts, err := s.countHelp(ctx, filter, by)
		if err != nil {
			return err
		}
		ledger.Rows, ledger.Whole, ledger.Supply = got.rows, got.total, got.supply
		ledger.Caveats, ledger.UnrecordedByMonth = got.caveats.Caveats, got.caveats.ByMonth
		ledger.Hotels = got.hotels
		r, help := report.Nights(ledger), exportedHelp(report.Help{Scope: ledger, HelpCounts: counts}, c.monthlyHelp)
		if onlyHelp {
			r = help.Report()
			if f.name == "csv" && help.Scope.By == 0 {
				keepMonthColumn(r.Sections[0].Table)
			}
		} else if f.name != "csv" {
			r = help.AddTo(r)
		}
		return ui.WriteExport(ctx, s.desk, accesslog.OfReport(internal), path, file.What, func(w io.Writer) error { return f.write(w, r) })
	})
}

// ledger returns the report of what the page shows; its figures are read again when it is written.
func (s *screen) ledger(internal bool) report.Ledger {
	return report.Ledger{
		By: s.by, From: s.f.From, To: s.f.To, System: s.desk.Me().System, Made: s.desk.Now(), Internal: internal, Org: s.orgs.Name, Group: s.desk.Reference().StaffGroupLabel,
		HostOrg: s.f.HostOrg, GuestOrg: s.f.GuestOrg, Rehearsal: s.desk.Me().Rehearsal, Rows: s.got.rows, Whole: s.got.total,
		Supply: s.got.supply, SeveralTrusts: !s.desk.Me().OneTrust,
	}
}
