package progressreport

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
)

var cancel = ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}

func muted(text string) fyne.CanvasObject { return xwidget.NewText(xwidget.Muted, text) }

func choiceRow(fields ...fyne.CanvasObject) fyne.CanvasObject {
	return xwidget.FormColumn(440*float32(len(fields)), xwidget.Columns(len(fields), 220, look.Space16, fields...))
}

// selectOf offers choices. none, unless empty, labels the choice of nothing.
func selectOf(none string, choices []progress.Choice, current string) *xwidget.Select {
	var options []xwidget.Option
	if none != "" {
		options = append(options, xwidget.Option{Label: none})
	}
	for _, c := range choices {
		options = append(options, xwidget.Option{Value: c.Key, Label: c.Label})
	}
	choose := xwidget.NewSelect(none, options, nil)
	choose.SetValue(current)
	return choose
}

func textField(text string) *xwidget.TextField {
	f := xwidget.NewTextField("")
	f.SetText(text)
	return f
}

func (s *screen) sectionCard(section report.Section, actions ...fyne.CanvasObject) fyne.CanvasObject {
	content := xwidget.VBox(look.Space8)
	for _, text := range section.Paragraphs {
		content.Objects = append(content.Objects, muted(text))
	}
	if section.Table != nil {
		content.Objects = append(content.Objects, s.tableOrList(section.Table))
	}
	return xwidget.NewTitledCard(section.Heading, content, actions...)
}

func (s *screen) sectionCards(sections []report.Section) (cards []fyne.CanvasObject) {
	for _, section := range sections {
		cards = append(cards, s.sectionCard(section))
	}
	return cards
}

// tableOrList lists each row's cells under one another if the window is too narrow for columns.
func (s *screen) tableOrList(t *report.Table) fyne.CanvasObject {
	const margins, columnWidth = 160, 110
	if s.desk.Window().Canvas().Size().Width >= float32(margins+columnWidth*len(t.Columns)) {
		return wrappingTable(t)
	}
	var rows []fyne.CanvasObject
	for _, cells := range t.Rows {
		row := []fyne.CanvasObject{xwidget.NewText(xwidget.Strong, cells[0].String())}
		for i, cell := range cells {
			if i > 0 && cell.String() != "" {
				row = append(row, xwidget.NewText(xwidget.Body, t.Columns[i].Title+": "+cell.String()))
			}
		}
		rows = append(rows, xwidget.VBox(look.Space4, row...))
	}
	return xwidget.Ruled(rows...)
}

// wrappingTable shows a short table in full. Unlike a grid, it wraps long headings such as the names of trusts.
func wrappingTable(t *report.Table) fyne.CanvasObject {
	row := func(style xwidget.TextStyle, cells []report.Cell) fyne.CanvasObject {
		var shown []fyne.CanvasObject
		for i, column := range t.Columns {
			text := xwidget.NewText(style, cells[i].String())
			tone, rated := cellTones[cells[i].Tone()]
			switch {
			case rated:
				shown = append(shown, xwidget.Row(0, xwidget.NewTag(tone, cells[i].String())))
			case column.Align == report.AlignRight:
				text.Align = fyne.TextAlignTrailing
				shown = append(shown, text)
			case i > 0 && t.Columns[i-1].Align == report.AlignRight: // or the two would touch
				shown = append(shown, xwidget.Inset(0, 0, 0, look.Space16, text))
			default:
				shown = append(shown, text)
			}
		}
		return xwidget.Columns(len(shown), 1, look.Space4, shown...)
	}
	var titles []report.Cell
	for _, column := range t.Columns {
		titles = append(titles, report.Text(column.Title))
	}
	rows := []fyne.CanvasObject{row(xwidget.Strong, titles)}
	for _, cells := range t.Rows {
		rows = append(rows, xwidget.NewRule(), row(xwidget.Body, cells))
	}
	return xwidget.VBox(look.Space4, rows...)
}

var cellTones = map[report.Tone]look.Tone{report.Red: look.Danger, report.Amber: look.Warning, report.Green: look.Success}

func refusalOn(field, sentence string) error {
	return core.Errorf(core.Invalid, "%s", sentence).On(field)
}
