package progressreport

import (
	"context"
	"errors"
	"path/filepath"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/progress"
)

func (s *screen) saveTemplate() {
	year := s.desk.Now().Year()
	file := ui.FileToSave{Title: "Save a template", Name: "workforce-figures.xlsx", What: "The template"}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		return savefile.Write(ctx, path, file.What, intake.FiguresTemplate(path, year))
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
	save := progress.SaveFigures{Org: s.org}
	var notes []string
	s.desk.Long("Reading "+filepath.Base(path), func(context.Context, func(int, int)) (err error) {
		save.Years, notes, err = intake.ReadFigures(path, "", year)
		return err
	}, func(err error) {
		if refusal, ok := errors.AsType[*core.Error](err); ok && refusal.Field == "year" {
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

func (s *screen) confirmImport(save progress.SaveFigures, notes []string) {
	years, err := s.progress.Preview(save)
	if err != nil {
		s.desk.Fail(err)
		return
	}
	var closeSheet func()
	confirm := xwidget.NewButton(xwidget.Primary, "Save figures", func() {
		s.desk.Act(save, "The figures have been saved.", func(command.Receipt) { closeSheet() })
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
		year, err := progress.ParseYear(input.Text())
		if field.Check(err) {
			s.importFigures(path, year)
		}
		return err == nil
	}})
}
