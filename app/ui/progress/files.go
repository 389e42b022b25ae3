package progress

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/deskwork"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/period"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/assess"
	"settle.example/settle/marketplace/intake"
	"settle.example/settle/marketplace/report"
)

var paperWriters = map[string]func(io.Writer, report.Report) error{
	"pdf": report.WritePDF, "html": report.WriteHTML, "xlsx": report.WriteXLSX,
}

func (s *screen) askForPaper() {
	format := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: "pdf", Label: "PDF", Note: "to print or send"},
		{Value: "html", Label: "Web page", Note: "designed for screen readers"},
		{Value: "xlsx", Label: "Excel workbook", Note: "also has the checklists and evidence"},
	}, nil)
	format.SetValue("pdf")
	today := marketplace.DateOf(s.desk.Now())
	dates := selectOf("Let Settle choose", periodChoices(today), s.route.Get("period"))
	content := xwidget.VBox(look.Space16,
		muted("The board paper covers every organisation in your system. "+
			"Its safety figures only cover your own trust, unless you are a coordinator. "+
			"Small numbers are hidden, but comparing papers whose dates overlap can reveal them. "+
			"If the paper mentions an incident, keep it to a private meeting. A host could work out who was reported. "+
			"Before you share the paper, check it against earlier ones and read the evidence and pledges."),
		xwidget.NewField("Format", "", format), xwidget.NewField("Period", "The paper covers whole months, up to the end "+
			"of last month.", dates))
	s.desk.Dialog("Create board paper", content, cancel, ui.Verb{Text: "Choose where to save", Kind: xwidget.Primary, Do: func() bool {
		s.savePaper(format.Value(), paperPeriod(dates.Value(), today))
		return true
	}})
}

// paperPeriod returns the whole months for one of [periodChoices].
func paperPeriod(key string, today marketplace.Date) assess.PaperPeriod {
	switch days := period.Days(key, today); key {
	case period.All:
		return assess.PaperPeriod{SinceStart: true}
	case period.LastQuarter:
		return assess.PaperPeriod{Months: 3, Before: days.To}
	case period.ThisYear, period.LastYear:
		return assess.PaperPeriod{Year: days.From}
	case period.Recent:
		return assess.PaperPeriod{Months: 12}
	}
	months, _ := strconv.Atoi(key) // zero lets the paper choose
	return assess.PaperPeriod{Months: months}
}

func (s *screen) savePaper(format string, months assess.PaperPeriod) {
	now := s.desk.Now()
	name := "board-paper-" + marketplace.DateOf(now).String() + "." + format
	file := deskwork.File{Title: "Save the board paper", Name: name, What: "The board paper"}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		p, err := assess.Read(ctx, s.data, now)
		if err != nil {
			return err
		}
		create := p.BoardPaper
		if format == "pdf" || format == "html" {
			create = p.PrintedPaper
		}
		paper, err := create(ctx, months)
		if err != nil {
			return err
		}
		return ui.WriteWhole(ctx, path, file.What, func(w io.Writer) error { return paperWriters[format](w, paper) })
	})
}

func (s *screen) saveTemplate() {
	year := s.desk.Now().Year()
	file := deskwork.File{Title: "Save a template", Name: "workforce-figures.xlsx", What: "The template"}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		return ui.WriteWhole(ctx, path, file.What, intake.FiguresTemplate(path, year))
	})
}

// Dropped reads a spreadsheet of workforce figures.
func (s *screen) Dropped(files []fyne.URI) {
	if len(files) > 0 && s.progress != nil {
		s.importFigures(files[0].Path(), 0)
	}
}

// importFigures shows what a file would store, and saves it once that is confirmed.
func (s *screen) importFigures(path string, year int) {
	save := assess.SaveFigures{Org: s.org}
	var notes []string
	s.desk.Long("Reading "+filepath.Base(path), func(context.Context, func(int, int)) (err error) {
		save.Years, notes, err = intake.ReadFigures(path, "", year)
		return err
	}, func(err error) {
		if refusal, ok := errors.AsType[*marketplace.Error](err); ok && refusal.Field == "year" {
			s.askForYear(path)
			return
		}
		if err != nil {
			s.desk.Fail(err)
			return
		}
		s.confirmImport(save, notes)
	})
}

func (s *screen) confirmImport(save assess.SaveFigures, notes []string) {
	years, err := s.progress.Preview(save)
	if err != nil {
		s.desk.Fail(err)
		return
	}
	var closeSheet func()
	confirm := xwidget.NewButton(xwidget.Primary, "Save figures", func() {
		s.desk.Act(save, "The figures have been saved.", func(marketplace.Receipt) { closeSheet() })
	})
	// The button comes first, because one year's figures can fill the window.
	content := xwidget.VBox(look.Space16, xwidget.Row(look.Space16,
		xwidget.Grow(muted("Nothing has been saved yet. Settle will store these rounded figures for "+s.progress.Name(s.org)+".")), confirm))
	for _, note := range notes {
		content.Add(xwidget.NewInsetText(note))
	}
	for _, y := range years {
		content.Add(s.sectionCard(y.Section()))
	}
	closeSheet = s.desk.Sheet("Check the figures", xwidget.Wide(content))
}

func (s *screen) askForYear(path string) {
	input := textField("")
	field := xwidget.NewField("Year", yearHint, input)
	s.desk.Dialog("Which year are these figures for?", field, cancel, ui.Verb{Text: "Continue", Kind: xwidget.Primary, Do: func() bool {
		year, err := assess.ParseYear(input.Text())
		if field.Check(err) {
			s.importFigures(path, year)
		}
		return err == nil
	}})
}
