package forms

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

const (
	saveListLabel = "Save this list"
	calendarLabel = "Save landings for your calendar"
	wardsLabel    = "Save a sheet for each ward manager"
	wardsHint     = "Each sheet only has their own starters’ names, jobs, first working days and leads."
	privateLabel  = "Include hosts, hotels, drivers, buddies and all your own columns"
	privateHint   = "Only for your own use, because it says where people live. A PDF never has them."
)

// ListReader reads every row of a list. It runs in the background, so it must not use anything that the page changes.
type ListReader func(context.Context) (savefile.List, error)

// SaveList is "Save this list", which saves or copies one page's list.
type SaveList struct {
	Desk ui.Desk
	Kind savefile.Kind
	// Capture takes a copy of the page's filters and order.
	Capture func() ListReader
	// Ticked is Capture for the ticked rows. It may be nil.
	Ticked func() (rows int, read ListReader)
}

// SaveListButton returns the action for a list without ticks.
func SaveListButton(desk ui.Desk, kind savefile.Kind, capture func() ListReader) *xwidget.Button {
	return SaveList{Desk: desk, Kind: kind, Capture: capture}.Button()
}

// listOutput is a verb of the dialog.
type listOutput int

const (
	toPDF listOutput = iota
	toExcel
	toClipboard
)

// Button returns the action's button, which also answers Ctrl+P and Ctrl+C.
func (a SaveList) Button() *xwidget.Button {
	b := xwidget.NewButton(xwidget.Secondary, saveListLabel, func() { a.ask(saveListLabel, toExcel) })
	b.OnShortcut(ui.PrintKey, func() { a.ask("Save this list to print it", toPDF) })
	b.OnShortcut(&fyne.ShortcutCopy{}, func() { a.ask("Copy this list", toClipboard) })
	return b
}

func (a SaveList) ask(title string, usual listOutput) {
	question, rows := a.whichRows()
	content := xwidget.VBox(look.Space16, question, xwidget.NewText(xwidget.Body,
		"The list includes personal details, so keep it private. Saving or copying it is recorded in the access log."))
	private := xwidget.NewCheckBox(privateLabel, nil)
	private.Hint = privateHint
	if a.Kind == savefile.ArrivalList && usual != toPDF {
		content.Add(private)
		private.Disable() // as the links are
		defer private.Enable()
	}
	var dismiss func()
	if a.Kind == savefile.ArrivalList && usual == toExcel {
		offer := func(label, hint string, save func(ListReader)) *xwidget.Link {
			link := xwidget.NewLink(label, func() {
				dismiss()
				save(rows())
			})
			link.Disable() // while the dialog opens, or it would take the focus and so Enter
			content.Add(xwidget.VBox(0, xwidget.Row(0, link), xwidget.NewText(xwidget.Muted, hint)))
			return link
		}
		defer offer(calendarLabel, savefile.CalendarWarning, a.saveCalendar).Enable()
		defer offer(wardsLabel, wardsHint, a.saveWardSheets).Enable()
	}
	verbs := []ui.Verb{
		toPDF:       closingVerb("Save as PDF", func() { a.save("pdf", rows()) }),
		toExcel:     closingVerb("Save for Excel", func() { a.save("xlsx", withExtra(rows(), private.Checked)) }),
		toClipboard: closingVerb("Copy", func() { a.copy(withExtra(rows(), private.Checked)) }),
	}
	verbs[usual].Kind = xwidget.Primary
	dismiss = a.Desk.Dialog(title, content, slices.Insert(verbs, 0, ui.Verb{Text: "Cancel", Kind: xwidget.Secondary})...)
}

// withExtra reads a list with the columns that only a spreadsheet has room for.
func withExtra(read ListReader, private bool) ListReader {
	return func(ctx context.Context) (savefile.List, error) {
		list, err := read(ctx)
		if private {
			return list.With(list.PrivateExtra), err
		}
		return list.With(list.Extra), err
	}
}

func closingVerb(text string, do func()) ui.Verb {
	return ui.Verb{Text: text, Kind: xwidget.Secondary, Do: func() bool {
		do()
		return true
	}}
}

// whichRows offers the ticked rows, if there are any, and otherwise says that all are included.
func (a SaveList) whichRows() (question fyne.CanvasObject, answer func() ListReader) {
	all := a.Capture()
	count, ticked := 0, all
	if a.Ticked != nil {
		count, ticked = a.Ticked()
	}
	if count == 0 {
		return xwidget.NewText(xwidget.Body, "You will get every row that matches your search and filters."), func() ListReader { return all }
	}
	only := xwidget.NewCheckBox("Only include the "+plural.Of(count, "selected row"), nil)
	only.Checked = true
	return only, func() ListReader {
		if only.Checked {
			return ticked
		}
		return all
	}
}

// FilterWords describes a search and what is selected beside it. A select may be nil.
func FilterWords(search string, selects ...*xwidget.Select) (words []string) {
	for _, s := range selects {
		if s != nil && s.Selected >= 0 {
			words = append(words, s.Options[s.Selected].Label)
		}
	}
	if search != "" {
		words = append(words, "Search: "+search)
	}
	return words
}

// CellWords returns both lines of a grid's cell as one text.
func CellWords(c xwidget.Cell) string {
	lines := []string{cmp.Or(c.Tag, c.Text), c.Warning, c.Secondary}
	if lines[0] == core.StateAccepted.Label() {
		lines[0] = "To confirm" // as released: people's spreadsheets filter by it
	}
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), " · ")
}
