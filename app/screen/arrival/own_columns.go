package arrival

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
)

// ownColumns is nil until the guest has a cell. The More menu adds the first.
func (s *screen) ownColumns() fyne.CanvasObject {
	if len(s.detail.Own) == 0 {
		return nil
	}
	head := xwidget.Row(0, xwidget.Grow(xwidget.NewText(xwidget.Heading, "Your columns")))
	if s.detail.Mine {
		head.Add(ui.CompactButton(xwidget.Quiet, "Add column", s.addOwnColumn))
	}

	rows := []fyne.CanvasObject{head}
	for _, cell := range s.detail.Own {
		row := parts.List(parts.Fact{Label: cell.Heading, Value: cell.Text})
		if s.detail.Mine {
			edit := ui.CompactButton(xwidget.Quiet, "Change", func() { s.ownDialogs().Edit(s.desk, cell.Heading) })
			row = xwidget.Row(0, xwidget.Grow(row), edit)
		}
		rows = append(rows, row)
	}
	return parts.Card(rows...)
}

func (s *screen) addOwnColumn() { s.ownDialogs().Add(s.desk) }

func (s *screen) ownDialogs() forms.OwnColumns {
	return forms.OwnColumns{Arrival: s.detail.Arrival, Name: name(s.detail), Cells: s.detail.Own}
}
