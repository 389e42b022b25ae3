package nights

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/report"
)

// format is one way to write the report.
type format struct {
	name, label, note string
	write             func(io.Writer, report.Report) error
}

var formats = []format{
	{"xlsx", "Excel workbook", "real numbers, a sheet a table", report.WriteXLSX},
	{"csv", "CSV", "for any other program", func(w io.Writer, r report.Report) error { return report.WriteCSV(w, r, report.CSV{BOM: true}) }},
	{"pdf", "PDF", "to print or send", report.WritePDF},
	{"html", "Web page", "reads best with a screen reader", report.WriteHTML},
}

// export asks for the format, and a coordinator whether every figure is wanted.
func (s *screen) export() {
	options := []xwidget.Option{}
	for _, f := range formats {
		options = append(options, xwidget.Option{Value: f.name, Label: f.label, Note: f.note})
	}
	choose := xwidget.NewRadioGroup(options, nil)
	choose.SetValue(formats[0].name)
	parts := []fyne.CanvasObject{xwidget.NewField("Write it as", "", choose)}
	internal := xwidget.NewCheckBox("Internal report with every figure: not to be shared", nil)
	if s.desk.Me().Roles.Has(marketplace.RoleCoordinator) {
		parts = append(parts, internal)
	}
	parts = append(parts, xwidget.NewInsetText("Figures with fewer than eight people, or a single room, behind them are written as a star, so that nobody can be recognised. "+
		"An internal report has them all, and says so on every page."))
	if stars := s.stars(); stars != "" {
		parts = append(parts, xwidget.NewText(xwidget.Strong, stars))
	}
	s.desk.Dialog("Export the nights", xwidget.VBox(look.Space16, parts...),
		ui.Verb{Text: "Choose where to save", Kind: xwidget.Primary, Do: func() bool {
			for _, f := range formats {
				if f.name == choose.Value() {
					s.warn(f, internal.Checked)
				}
			}
			return true
		}},
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary, Do: func() bool { return true }})
}

// stars counts the rows that a shared report would suppress.
func (s *screen) stars() string {
	rows, _, n := s.ledger(false).Published()
	if n == 0 {
		return ""
	}
	return fmt.Sprintf("In this period that puts stars in %d of %s.", n, plural.Of(len(rows), "row"))
}

// warn warns, before the file dialog, if every figure would be suppressed.
func (s *screen) warn(f format, internal bool) {
	if !s.ledger(internal).Withheld() {
		s.save(f, internal)
		return
	}
	words := report.AllWithheld
	if s.desk.Me().Roles.Has(marketplace.RoleCoordinator) {
		words += " An internal report has every figure."
	}
	s.desk.Dialog("Every figure would be a star", xwidget.NewText(xwidget.Body, words),
		ui.Verb{Text: "Back", Kind: xwidget.Primary, Do: func() bool { return true }},
		ui.Verb{Text: "Save it all the same", Kind: xwidget.Secondary, Do: func() bool {
			s.save(f, internal)
			return true
		}})
}

func (s *screen) save(f format, internal bool) {
	s.desk.Save("Save the report", s.ledger(internal).FileName()+"."+f.name, func(path string) {
		if i := slices.IndexFunc(formats, func(o format) bool { return o.name == report.FormatOf(path) }); i >= 0 {
			f = formats[i] // the name that was typed decides
		} else {
			path += "." + f.name
		}
		ledger := s.ledger(internal)
		filter, by := s.f, s.by
		s.desk.Long("Writing "+filepath.Base(path), func(ctx context.Context, progress func(done, total int)) error {
			got, err := s.addUp(ctx, filter, by)
			if err != nil {
				return err
			}
			progress(1, 2)
			ledger.Rows, ledger.Whole = got.rows, got.total
			return ui.WriteWhole(ctx, path, "The report", func(w io.Writer) error { return f.write(w, report.Nights(ledger)) })
		}, func(err error) {
			if err != nil {
				s.desk.Fail(err)
				return
			}
			s.desk.Toast("The report is saved as “"+filepath.Base(path)+"” in "+filepath.Dir(path)+".", nil)
		})
	})
}

// ledger returns the report of what the page shows; its figures are read again when it is written.
func (s *screen) ledger(internal bool) report.Ledger {
	return report.Ledger{
		By: s.by, From: s.f.From, To: s.f.To, System: s.desk.Me().System, Made: s.desk.Now(), Internal: internal, Org: s.orgs.Name, Group: s.desk.Reference().StaffGroupLabel,
		HostOrg: s.f.HostOrg, GuestOrg: s.f.GuestOrg, Rehearsal: s.desk.Me().Rehearsal, Rows: s.got.rows, Whole: s.got.total,
	}
}
