package importer

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/written"
)

// firstRows is the numbers of so many rows of a plan.
type firstRows int

func (n firstRows) Len() int           { return int(n) }
func (firstRows) At(i int) (int, bool) { return i, true }

// previewGrid shows the first rows as parsed, with the source text beneath where it differs.
func (s *screen) previewGrid(rows int) *xwidget.Grid {
	// The grid may be drawn after the screen has dropped the plan.
	of := &screen{desk: s.desk, kind: s.kind, planned: s.planned, b: s.b}
	var columns []xwidget.Column[int]
	for j, c := range s.kind.preview {
		columns = append(columns, xwidget.Column[int]{Title: c.title, Flex: c.flex, Cell: func(i int) xwidget.Cell {
			cell := xwidget.Cell{Text: c.text(of, of.plan.Commands[i]), Bold: j == 0}
			if source := of.sourceText(i, c.fields); written.Fold(source) != written.Fold(cell.Text) {
				cell.Secondary = source
			}
			return cell
		}})
	}
	return xwidget.NewTwoLineGrid(columns, firstRows(min(rows, len(s.plan.Commands))))
}

// previewButtons open the whole of each list that is longer than its preview.
func (s *screen) previewButtons() (buttons []fyne.CanvasObject) {
	for _, list := range append([]*screen{s}, s.parts()...) {
		if list.plan != nil && len(list.plan.Commands) > previewRows {
			label := "Preview all " + list.kind.count(len(list.plan.Commands))
			buttons = append(buttons, xwidget.NewIconButton(xwidget.Secondary, look.IconEye, label, func() { s.previewAll(list) }))
		}
	}
	return buttons
}

// previewAll gives the page to the rows of s or of one of its parts.
func (s *screen) previewAll(list *screen) {
	back := xwidget.NewIconButton(xwidget.Secondary, look.IconArrowLeft, "Back to summary", func() { s.show(nil) })
	header := xwidget.NewPageHeader(s.kind.title, list.counts(), append([]fyne.CanvasObject{back}, s.action()...)...)
	grid := list.previewGrid(len(list.plan.Commands))
	s.root.Objects = []fyne.CanvasObject{xwidget.NewTablePage(header, nil, xwidget.NewPlainCard(grid))}
	s.root.Refresh()
	s.desk.Window().Canvas().Focus(grid.FocusTarget())
}
