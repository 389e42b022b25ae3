package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

// tickWidth is the space that the boxes take at the left of a grid.
const tickWidth = choiceMark + 12

// gridTicks connects a grid's boxes to the owner's selection.
type gridTicks struct {
	ticked func(row int) bool
	tick   func(first, last int, on bool)
	anchor int // the row ticked last, from which Shift extends; -1 for none
}

// AddTicks gives every row a box. Call it before the grid is shown. A click on a box or Space calls tick for that
// row, and with Shift for every row since the one ticked last. The owner keeps the selection.
func (g *Grid) AddTicks(ticked func(row int) bool, tick func(first, last int, on bool)) {
	g.ticks = &gridTicks{ticked: ticked, tick: tick, anchor: -1}
	g.list.space = func(row int) bool {
		g.Tick(row, shiftHeld())
		return true
	}
}

// Tick toggles a row's box, as a click does. With extend it also sets the rows since the one ticked last.
func (g *Grid) Tick(row int, extend bool) {
	t, from := g.ticks, row
	if extend && t.anchor >= 0 && t.anchor < g.Len() {
		from = t.anchor
	}
	t.anchor = row
	t.tick(min(from, row), max(from, row), !t.ticked(row))
	g.list.refill()
}

func shiftHeld() bool {
	d, ok := fyne.CurrentApp().Driver().(desktop.Driver)
	return ok && d.CurrentKeyModifiers()&fyne.KeyModifierShift != 0
}

// rowTick is the box of one row.
type rowTick struct {
	box  *canvas.Rectangle
	mark *canvas.Image
	on   bool
}

func newRowTick() *rowTick {
	t := &rowTick{box: canvas.NewRectangle(noColour), mark: newIconImage()}
	t.box.CornerRadius = look.ControlRadius
	return t
}

func (r *gridRow) drawTick() {
	if r.tick == nil {
		return
	}
	border, icon := look.ColorInputBorder, look.Icon{}
	if r.tick.on {
		border, icon = look.ColorMark, look.IconCheck
	}
	fill := r.themeColour(look.ColorInput)
	if r.state.current && r.state.focused {
		fill, border = noColour, look.ColorFocusText // a dark fill would look ticked
	}
	words, _ := r.colours()
	paint(r.tick.box, fill, r.themeColour(border), look.InputBorder)
	drawIcon(r.tick.mark, icon, words)
	y := (r.Size().Height - choiceMark) / 2
	setStrokedBounds(r.tick.box, gridSide, y, choiceMark, choiceMark)
	setBounds(r.tick.mark, gridSide+4, y+4, 20, 20)
}

// Tapped ticks the row if the click was on its box, and otherwise opens it, or the cell of a sheet.
func (r *gridRow) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	if r.tick == nil || ev == nil || ev.Position.X >= gridSide+tickWidth {
		if r.g.sheet != nil && ev != nil {
			r.g.SelectColumn(r.g.columnAt(ev.Position.X, r.Size().Width))
		}
		r.rowBase.Tapped(ev)
		return
	}
	row := r.index // scrolling to it may reuse this widget for another row
	focusClicked(r.list)
	r.list.setCurrent(row)
	r.g.Tick(row, shiftHeld())
}
