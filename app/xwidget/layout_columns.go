package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
)

// Columns lays objects out in equal columns, gap apart. It uses fewer than maxColumns if one would be narrower than
// minWidth. Objects in one line are equally high.
func Columns(maxColumns int, minWidth, gap float32, objs ...fyne.CanvasObject) *fyne.Container {
	return container.New(&columns{maxColumns: max(1, maxColumns), minWidth: minWidth, gap: gap}, objs...)
}

// MainAside puts aside at the right of main. If main would fall below its minimum width, aside goes underneath.
func MainAside(mainMinWidth, asideWidth, gap float32, main, aside fyne.CanvasObject) *fyne.Container {
	return container.New(&mainAside{minWidth: mainMinWidth, aside: asideWidth, gap: gap}, main, aside)
}

// FormColumn aligns an object left and limits its width.
func FormColumn(maxWidth float32, o fyne.CanvasObject) *fyne.Container {
	return container.New(&formColumn{maxWidth: maxWidth}, o)
}

type columns struct {
	maxColumns    int
	minWidth, gap float32
	width         float32
}

// count returns the number of columns for n objects. If not all columns fit, it balances the lines: four objects become
// two and two, not three and one.
func (c *columns) count(width float32, n int) int {
	fit := int((width + c.gap) / (c.minWidth + c.gap))
	wide := max(1, min(c.maxColumns, fit, n))
	if fit >= c.maxColumns {
		return wide
	}
	lines := (n + wide - 1) / wide
	return (n + lines - 1) / lines
}

func (c *columns) cell(width float32, n int) float32 {
	return (width - float32(n-1)*c.gap) / float32(n)
}

func (c *columns) MinSize(objs []fyne.CanvasObject) fyne.Size {
	width := c.width
	if width <= 0 {
		width = float32(c.maxColumns)*(c.minWidth+c.gap) - c.gap
	}
	return fyne.NewSize(minWidth(objs), c.heightFor(objs, width))
}

func (c *columns) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	var total float32
	for i, h := range c.heights(visible(objs), width) {
		total += h
		if i > 0 {
			total += c.gap
		}
	}
	return total
}

// heights returns the height of each line.
func (c *columns) heights(shown []fyne.CanvasObject, width float32) []float32 {
	n := c.count(width, max(1, len(shown)))
	w := c.cell(width, n)
	var hs []float32
	for i, o := range shown {
		if i%n == 0 {
			hs = append(hs, 0)
		}
		hs[len(hs)-1] = max(hs[len(hs)-1], HeightFor(o, w))
	}
	return hs
}

func (c *columns) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	c.width = size.Width
	shown := visible(objs)
	n := c.count(size.Width, max(1, len(shown)))
	w, hs := c.cell(size.Width, n), c.heights(shown, size.Width)
	if len(hs) == 1 {
		hs[0] = max(hs[0], size.Height)
	}
	y := float32(0)
	for i, o := range shown {
		if i > 0 && i%n == 0 {
			y += hs[i/n-1] + c.gap
		}
		setBounds(o, float32(i%n)*(w+c.gap), y, w, hs[i/n])
	}
}

type mainAside struct {
	minWidth, aside, gap float32
	width                float32
}

// split returns the width of main, and whether aside is shown beside it.
func (m *mainAside) split(width float32) (float32, bool) {
	if main := width - m.aside - m.gap; main >= m.minWidth {
		return main, true
	}
	return width, false
}

func (m *mainAside) MinSize(objs []fyne.CanvasObject) fyne.Size {
	width := m.width
	if width <= 0 {
		width = m.minWidth + m.gap + m.aside
	}
	return fyne.NewSize(minWidth(objs), m.heightFor(objs, width))
}

func (m *mainAside) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	w, beside := m.split(width)
	if beside {
		return max(HeightFor(objs[0], w), HeightFor(objs[1], m.aside))
	}
	return HeightFor(objs[0], w) + m.gap + HeightFor(objs[1], w)
}

func (m *mainAside) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	m.width = size.Width
	w, beside := m.split(size.Width)
	h := HeightFor(objs[0], w)
	if beside {
		setBounds(objs[0], 0, 0, w, max(h, size.Height))
		setBounds(objs[1], w+m.gap, 0, m.aside, HeightFor(objs[1], m.aside))
		return
	}
	setBounds(objs[0], 0, 0, w, h)
	setBounds(objs[1], 0, h+m.gap, w, HeightFor(objs[1], w))
}

type formColumn struct {
	maxWidth float32
}

func (f *formColumn) MinSize(objs []fyne.CanvasObject) fyne.Size {
	return (&grow{}).MinSize(objs)
}

func (f *formColumn) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	return (&grow{}).heightFor(objs, min(f.maxWidth, width))
}

func (f *formColumn) preferredWidth(objs []fyne.CanvasObject) float32 {
	return min(f.maxWidth, (&grow{}).preferredWidth(objs))
}

func (f *formColumn) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objs {
		setBounds(o, 0, 0, min(f.maxWidth, size.Width), size.Height)
	}
}

// CentreColumn centres an object and limits its width.
func CentreColumn(maxWidth float32, o fyne.CanvasObject) *fyne.Container {
	return container.New(&centreColumn{formColumn{maxWidth: maxWidth}}, o)
}

type centreColumn struct{ formColumn }

// Layout centres the column that FormColumn aligns left.
func (c *centreColumn) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	c.formColumn.Layout(objs, size)
	for _, o := range objs {
		o.Move(fyne.NewPos(snap((size.Width-o.Size().Width)/2), o.Position().Y))
	}
}
