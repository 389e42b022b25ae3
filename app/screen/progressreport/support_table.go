package progressreport

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/support"
)

const (
	allTrusts = "" // in place of an organisation's code

	besideTable = 316 // the menu and margins
	cellLeast   = 170
	cellHeight  = 26
	barWidth    = 40
	barHeight   = 8
)

// supportTables has a column for each trust. If they do not all fit, the worst come first and the rest continue below.
func (s *screen) supportTables() fyne.CanvasObject {
	orgs := s.orgs()
	across := max(2, (int(s.desk.Window().Canvas().Size().Width)-besideTable)/cellLeast-1)
	switch {
	case len(orgs) == 1:
	case len(orgs) < across:
		orgs = append(orgs, allTrusts)
	default:
		orgs = slices.Insert(s.worstFirst(orgs), across-1, allTrusts)
	}
	tables := xwidget.VBox(look.Space24)
	for some := range slices.Chunk(orgs, across) {
		tables.Objects = append(tables.Objects, s.supportTable(some, across))
	}
	return tables
}

func (s *screen) worstFirst(orgs []string) []string {
	worst := map[string]support.Count{}
	for _, org := range orgs {
		worst[org] = s.worstGap(org).Count
	}
	return slices.SortedStableFunc(slices.Values(orgs), func(a, b string) int { return worst[a].Compare(worst[b]) })
}

func (s *screen) supportTable(orgs []string, across int) fyne.CanvasObject {
	var rows []fyne.CanvasObject
	row := func(label fyne.CanvasObject, cell func(org string) fyne.CanvasObject) {
		cells := []fyne.CanvasObject{xwidget.Row(0, block("", 0, cellHeight), xwidget.Grow(label))}
		for _, org := range orgs {
			cells = append(cells, cell(org))
		}
		rows = append(rows, xwidget.Columns(across+1, 1, look.Space4, cells...), xwidget.NewRule())
	}
	row(xwidget.NewText(xwidget.Caption, "Support arranged"), func(org string) fyne.CanvasObject {
		return xwidget.Row(0, xwidget.Grow(xwidget.NewText(xwidget.Strong, s.columnName(org))), block("", look.Space16, 0))
	})
	for _, step := range s.steps() {
		row(xwidget.NewText(xwidget.Body, step.Label), func(org string) fyne.CanvasObject { return s.supportCell(step.Key, org) })
	}
	row(xwidget.NewText(xwidget.Strong, "Left their job"), s.leaversCell)
	return xwidget.VBox(look.Space4, rows...)
}

func (s *screen) columnName(org string) string {
	if org == allTrusts {
		return "All trusts"
	}
	return s.progress.Name(org)
}

func (s *screen) cellText(style xwidget.TextStyle, org, text string) fyne.CanvasObject {
	return xwidget.InColumn(s.columnName(org), xwidget.NewLine(style, text))
}

func (s *screen) supportCell(step, org string) fyne.CanvasObject {
	count := s.dueFor(step).At(org).Count(step)
	switch {
	case step == support.Mentor && !s.progress.Leads(org):
		return xwidget.Row(0, s.cellText(xwidget.Muted, org, "Private"))
	case step == support.Mentor && count.Due == 0: // this computer may lack the key
		return xwidget.Row(0, s.cellText(xwidget.Muted, org, "None known"))
	case s.dueFor(step).At(org).With(step, support.Unknown) != nil:
		return xwidget.Row(0, s.cellText(xwidget.Muted, org, "Not known"))
	case count.Due == 0:
		return xwidget.Row(0, s.cellText(xwidget.Muted, org, "Nobody due"))
	}
	figure := outOf(count.Received, count.Due)
	cell := xwidget.Row(look.Space8, shareBar(count, look.ColorSecondary), s.cellText(xwidget.Body, org, figure))
	if count.Low() {
		cell = xwidget.Row(look.Space8, shareBar(count, look.Warning.Figure()), s.cellText(xwidget.Strong, org, figure), xwidget.NewTag(look.Warning, "Low"))
	}
	return clickable(s.fitted(cell, org), s.opener(step, org))
}

// fitted takes the bar from the start of a cell if its column's figures need the room.
func (s *screen) fitted(cell *fyne.Container, org string) fyne.CanvasObject {
	if len(s.cover.People().At(org)) >= 100 && len(s.orgs()) > 1 {
		cell.Objects = cell.Objects[1:]
	}
	return cell
}

func (s *screen) leaversCell(org string) fyne.CanvasObject {
	people, style := s.cover.People().At(org), xwidget.Body
	left := len(people.Leavers())
	if left > 0 {
		style = xwidget.Strong
	}
	cell := xwidget.Row(look.Space8, block("", barWidth, barHeight), s.cellText(style, org, outOf(left, len(people))))
	return clickable(s.fitted(cell, org), s.opener(listLeavers, org))
}

func shareBar(count support.Count, colour fyne.ThemeColorName) fyne.CanvasObject {
	filled := barWidth * float32(count.Received) / float32(count.Due)
	return xwidget.Row(0, block(colour, filled, barHeight), block(look.ColorBorder, barWidth-filled, barHeight))
}

func block(colour fyne.ThemeColorName, width, height float32) fyne.CanvasObject {
	surface := xwidget.NewSurface(colour)
	surface.Least = fyne.NewSize(width, height)
	return surface
}

// clickArea is a shortcut for the mouse. Tab does not stop at every cell, because the list that the heading's button
// opens can show any of them.
type clickArea struct {
	widget.BaseWidget
	open func()
}

func clickable(cell fyne.CanvasObject, open func()) fyne.CanvasObject {
	area := &clickArea{open: open}
	area.ExtendBaseWidget(area)
	return xwidget.Stack(cell, area)
}

// Tapped implements [fyne.Tappable].
func (c *clickArea) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if xwidget.SecondClick(ev) {
		return
	}
	c.open()
}

// Cursor implements [desktop.Cursorable].
func (*clickArea) Cursor() desktop.Cursor { return desktop.PointerCursor }

// CreateRenderer is called by Fyne.
func (*clickArea) CreateRenderer() fyne.WidgetRenderer {
	return widget.NewSimpleRenderer(container.NewWithoutLayout())
}
