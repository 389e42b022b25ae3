package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
	"settle.example/settle/internal/plural"
)

// plot is a chart's frame: labels, axis, legend, and one highlighted category that the pointer or the arrow keys move.
type plot struct {
	control
	// Labels name the categories, one for each value of a series.
	Labels []string
	// Series are drawn beside one another.
	Series []Series
	// Format writes a figure; nil writes it with commas.
	Format func(float64) string
	// Unit follows the figures of the tooltip, such as "nights".
	Unit string
	// capacity is the capacity drawn behind the series.
	capacity Series
	// pending is drawn on top of the first series.
	pending Series

	at int
}

func (p *plot) format(v float64) string {
	if p.Format != nil {
		return p.Format(v)
	}
	return figure(v)
}

func (p *plot) scale() scale {
	most := 0.0
	for i := range p.Labels {
		most = max(most, p.capacity.value(i), p.pendingTop(i))
		for _, s := range p.Series {
			most = max(most, s.value(i))
		}
	}
	return niceScale(most)
}

// Disabled reports whether the chart is empty.
func (p *plot) Disabled() bool { return p.disabled || len(p.Labels) == 0 }

// Table returns the data as text.
func (p *plot) Table() Table {
	t := Table{Head: []string{""}}
	for _, s := range p.Series {
		t.Head = append(t.Head, s.Name)
	}
	if p.pending.Values != nil {
		t.Head = append(t.Head, p.pending.Name)
	}
	if p.capacity.Values != nil {
		t.Head = append(t.Head, p.capacity.Name)
	}
	for i, l := range p.Labels {
		row := []string{l}
		for _, s := range p.Series {
			row = append(row, p.format(s.value(i)))
		}
		if p.pending.Values != nil {
			row = append(row, p.format(p.pending.value(i)))
		}
		if p.capacity.Values != nil {
			row = append(row, p.format(p.capacity.value(i)))
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// tip returns a category's tooltip.
func (p *plot) tip(i int) string {
	words := p.Labels[i] + ": "
	for n, s := range p.Series {
		if n > 0 {
			words += ", "
		}
		words += p.format(s.value(i))
		if p.capacity.Values != nil {
			words += " of " + p.format(p.capacity.value(i))
		}
		if len(p.Series) > 1 {
			words += " " + s.Name
		}
	}
	if p.Unit != "" {
		words += " " + p.Unit
	}
	if n := p.pending.value(i); n > 0 {
		words += ". " + p.pending.Name + ": " + p.format(n)
	}
	return words
}

// pendingTop returns the value at which a category's pending bar ends, or 0 if it has none.
func (p *plot) pendingTop(i int) float64 {
	if len(p.Series) == 0 || p.pending.value(i) <= 0 {
		return 0
	}
	return p.Series[0].value(i) + p.pending.value(i)
}

// AccessibilityLabel describes the highlighted category.
func (p *plot) AccessibilityLabel() string {
	if p.at < 0 || p.at >= len(p.Labels) {
		return "Chart of " + plural.Count(len(p.Labels), "value", "values")
	}
	return p.tip(p.at)
}

// AccessibilityRole says that a chart is text.
func (p *plot) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

func (p *plot) highlight(i int) {
	if i >= len(p.Labels) {
		i = len(p.Labels) - 1
	}
	if i != p.at {
		p.at = i
		p.Refresh()
	}
}

// FocusGained highlights the first category.
func (p *plot) FocusGained() {
	p.at = max(0, p.at)
	p.control.FocusGained()
}

// FocusLost removes the highlight.
func (p *plot) FocusLost() {
	p.at = -1
	p.control.FocusLost()
}

// TypedKey moves the highlight.
func (p *plot) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	switch {
	case ev.Name == fyne.KeyLeft:
		p.highlight(max(0, p.at-1))
	case ev.Name == fyne.KeyRight:
		p.highlight(p.at + 1)
	case ev.Name == fyne.KeyHome:
		p.highlight(0)
	case ev.Name == fyne.KeyEnd:
		p.highlight(len(p.Labels) - 1)
	default:
		forwardKey(p.self, ev)
	}
}

// MouseIn highlights what is under the pointer.
func (p *plot) MouseIn(ev *desktop.MouseEvent) { p.MouseMoved(ev) }

// MouseMoved highlights what is under the pointer.
func (p *plot) MouseMoved(ev *desktop.MouseEvent) { p.highlight(p.categoryAt(ev.Position)) }

// MouseOut removes the highlight.
func (p *plot) MouseOut() {
	if !p.focused {
		p.highlight(-1)
	}
}

// area is where the figures are drawn: right of the axis, above the labels.
type area struct{ x, y, w, h float32 }

var axisFont = font{12, false}

const (
	plotFoot   float32 = 26
	plotLegend float32 = 30
)

func (p *plot) legend() bool {
	return len(p.Series) > 1 || p.capacity.Name != "" || p.pending.Name != ""
}

func (p *plot) area(size fyne.Size) area {
	left := float32(0)
	for _, v := range p.scale().ticks() {
		left = max(left, axisFont.advance(p.format(v)))
	}
	a := area{x: ceil(left) + 10, y: 12, h: size.Height - 12 - plotFoot}
	if p.legend() {
		a.y, a.h = a.y+plotLegend, a.h-plotLegend
	}
	a.w = max(1, size.Width-a.x)
	a.h = max(1, a.h)
	return a
}

// categoryAt returns the category under a point, or -1.
func (p *plot) categoryAt(pos fyne.Position) int {
	a := p.area(p.Size())
	if len(p.Labels) == 0 || pos.X < a.x || pos.X >= a.x+a.w || pos.Y < a.y {
		return -1
	}
	return min(len(p.Labels)-1, int((pos.X-a.x)/(a.w/float32(len(p.Labels)))))
}

// axes draws the grid lines, the figures at the left, the labels below and the
// legend above.
type axes struct {
	lines   []*canvas.Rectangle
	figures []*canvas.Text
	labels  []*canvas.Text
	keys    []*canvas.Rectangle
	names   []*canvas.Text
	ring    focusRing
}

// growTexts resizes s to n texts. New ones get the given font.
func growTexts(s []*canvas.Text, n int, p font, align fyne.TextAlign) []*canvas.Text {
	for len(s) < n {
		t := newText(p.size, p.bold)
		t.Alignment = align
		s = append(s, t)
	}
	return s[:n]
}

// growRects returns s with n rectangles, adding new ones with a radius.
func growRects(s []*canvas.Rectangle, n int, radius float32) []*canvas.Rectangle {
	for len(s) < n {
		r := canvas.NewRectangle(noColour)
		r.CornerRadius = radius
		s = append(s, r)
	}
	return s[:n]
}

func (x *axes) refresh(p *plot) []fyne.CanvasObject {
	ticks := p.scale().ticks()
	x.lines = growRects(x.lines, len(ticks), 0)
	x.figures = growTexts(x.figures, len(ticks), axisFont, fyne.TextAlignTrailing)
	x.labels = growTexts(x.labels, len(p.Labels), axisFont, fyne.TextAlignCenter)
	entries := p.legendEntries()
	x.keys = growRects(x.keys, len(entries), 3)
	x.names = growTexts(x.names, len(entries), cellMutedFont, fyne.TextAlignLeading)
	if x.ring.frame == nil {
		x.ring = newFocusRing()
	}
	all := x.ring.objects()
	for i, v := range ticks {
		paint(x.lines[i], p.themeColour(look.ColorGridLine), nil, 0)
		write(x.figures[i], p.format(v), p.themeColour(look.ColorSecondary))
		all = append(all, x.lines[i], x.figures[i])
	}
	for i := range p.Labels {
		x.labels[i].Color = p.themeColour(look.ColorSecondary)
		all = append(all, x.labels[i])
	}
	for i, e := range entries {
		paint(x.keys[i], p.themeColour(e.color), nil, 0)
		if e.color == look.ColorGhost || e.color == look.ColorPending {
			paint(x.keys[i], p.themeColour(e.color), p.themeColour(look.SeriesColor(0)), ghostOutline)
		}
		write(x.names[i], e.name, p.themeColour(look.ColorSecondary))
		all = append(all, x.keys[i], x.names[i])
	}
	x.ring.paint(&p.control)
	return all
}

type legendEntry struct {
	name  string
	color fyne.ThemeColorName
}

func (p *plot) legendEntries() []legendEntry {
	if !p.legend() {
		return nil
	}
	var all []legendEntry
	for i, s := range p.Series {
		all = append(all, legendEntry{s.Name, look.SeriesColor(i)})
	}
	if p.pending.Name != "" {
		all = append(all, legendEntry{p.pending.Name, look.ColorPending})
	}
	if p.capacity.Name != "" {
		all = append(all, legendEntry{p.capacity.Name, look.ColorGhost})
	}
	return all
}

func (x *axes) layout(p *plot, size fyne.Size) {
	a := p.area(size)
	x.ring.layout(size)
	top := p.scale().top
	for i, v := range p.scale().ticks() {
		y := a.y + a.h - a.h*float32(v/top)
		setBounds(x.lines[i], a.x, y, a.w, 1)
		setTextBounds(x.figures[i], 0, y-8, a.x-10, 18)
	}
	step := a.w / float32(max(1, len(p.Labels)))
	every := 1
	for every < len(p.Labels) && float32(every)*step < p.widestLabel()+8 {
		every++
	}
	for i, t := range x.labels {
		t.Hidden = i%every != 0
		t.Text = axisFont.display(p.Labels[i], step*float32(every))
		mid := a.x + step*(float32(i)+0.5)
		setTextBounds(t, mid-step*float32(every)/2, size.Height-plotFoot+4, step*float32(every), 20)
		t.Refresh()
	}
	at := float32(0)
	for i := range x.keys {
		setBounds(x.keys[i], at, 5, 12, 12)
		w := ceil(x.names[i].MinSize().Width)
		setTextBounds(x.names[i], at+18, 0, w, 22)
		at += 18 + w + look.Space16
	}
}

func (p *plot) widestLabel() float32 {
	var w float32
	for _, l := range p.Labels {
		w = max(w, axisFont.advance(l))
	}
	return min(w, 90)
}
