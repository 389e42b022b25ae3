package forms

import (
	"context"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
)

// read refuses an empty list.
func (a SaveList) read(ctx context.Context, rows ListReader) (savefile.List, error) {
	list, err := rows(ctx)
	if err != nil {
		return list, err
	}
	if len(list.Rows) == 0 {
		return list, core.Errorf(core.Refused, "The list is empty. Change your search or filters.")
	}
	list.Kind = a.Kind
	return list, nil
}

func (a SaveList) fileName(format string) string {
	return strings.ToLower(a.Kind.Title) + "-" + core.DateOf(a.Desk.Now()).String() + "." + format
}

func (a SaveList) save(format string, rows ListReader) {
	me, now := a.Desk.Me(), a.Desk.Now()
	file := ui.FileToSave{Title: saveListLabel, Name: a.fileName(format), What: "The list"}
	file.Save(a.Desk, func(ctx context.Context, path string) error {
		list, err := a.read(ctx, rows)
		if err != nil {
			return err
		}
		return ui.WriteExport(ctx, a.Desk, list.Export(), path, file.What, list.Writer(format, me, now))
	})
}

func (a SaveList) saveCalendar(rows ListReader) {
	me, now := a.Desk.Me(), a.Desk.Now()
	file := ui.FileToSave{Title: calendarLabel, Name: a.fileName("ics"), What: "The calendar file"}
	file.Advice = "Open it to see the landings. If a landing appears twice, delete the older one."
	file.Save(a.Desk, func(ctx context.Context, path string) error {
		list, err := a.read(ctx, rows)
		if err != nil {
			return err
		}
		if len(list.Landings) == 0 {
			return core.Errorf(core.Refused, "Nobody in this list is due to land. Change your search or filters.")
		}
		write := func(w io.Writer) error { return list.WriteCalendar(w, me, now) }
		return ui.WriteExport(ctx, a.Desk, accesslog.Of(accesslog.ArrivalList, len(list.Landings)), path, file.What, write)
	})
}

// saveWardSheets writes separate files, so that sending one shows a manager nobody else's starters.
func (a SaveList) saveWardSheets(rows ListReader) {
	me, now := a.Desk.Me(), a.Desk.Now()
	a.Desk.Save("Save the sheets in a new folder", "starters-"+core.DateOf(now).String(), func(folder string) {
		var sheets []savefile.WardSheet
		var unmanaged int
		ui.RunLong(a.Desk, "Saving the sheets", func(ctx context.Context, _ func(int, int)) error {
			list, err := a.read(ctx, rows)
			if err != nil {
				return err
			}
			if sheets, unmanaged = list.WardSheets(); len(sheets) == 0 {
				return core.Errorf(core.Refused, "Settle does not know the manager of anyone in this list. Add one on each arrival’s page.")
			}
			if err := savefile.NewFolder(folder); err != nil {
				return err
			}
			if err := a.Desk.RecordExport(ctx, accesslog.Of(accesslog.ArrivalList, len(list.Starters)-unmanaged)); err != nil {
				return err
			}
			for _, sheet := range sheets {
				write := func(w io.Writer) error { return sheet.Write(w, me, now) }
				if err := savefile.Write(ctx, filepath.Join(folder, sheet.FileName), "The sheet", write); err != nil {
					return err
				}
			}
			return nil
		}, func() {
			saved := plural.Count(len(sheets), "sheet has", "sheets have") + " been saved in “" + filepath.Base(folder) + "”."
			if unmanaged > 0 {
				saved += " Settle left out " + plural.Count(unmanaged, "person", "people") + " whose manager is not known."
			}
			ui.Saved(a.Desk, saved, folder)
		})
	})
}

// copy fills the clipboard only once the access log has recorded it.
func (a SaveList) copy(rows ListReader) {
	var list savefile.List
	ui.RunLong(a.Desk, "Copying the list", func(ctx context.Context, _ func(int, int)) (err error) {
		list, err = a.read(ctx, rows)
		if err != nil {
			return err
		}
		return a.Desk.RecordExport(ctx, list.Export())
	}, func() {
		parts.CopyTable(clipboardTable(list), fyne.CurrentApp().Clipboard().SetContent)
		a.Desk.Toast(plural.Of(len(list.Rows), "row")+" copied. Press Ctrl+V in Excel or an email.", nil)
	})
}

func clipboardTable(list savefile.List) (table [][]parts.ClipboardCell) {
	for _, row := range slices.Concat([][]report.Cell{savefile.TextCells(list.Headings...)}, list.Rows) {
		cells := make([]parts.ClipboardCell, len(row))
		for i, cell := range row {
			cells[i] = parts.ClipboardCell{Text: cell.String(), Figure: cell.Kind() != report.KindText}
		}
		table = append(table, cells)
	}
	return table
}
