package xwidget

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
)

var _ fyne.Widget = (*FilterBar)(nil)

// FilterBar keeps filters on one line, and puts those that do not fit behind "More filters". It never hides a filter
// that is set, or anything that is not an input, so it takes a second line if it must.
type FilterBar struct {
	composite
	// Always is how many of the first filters are never hidden. It is 1 at first.
	Always int
	// Noun names the filters on the button. Default: "filters".
	Noun string

	cells  []*fyne.Container // one around each filter, so that its owner can still hide it
	wasSet map[*fyne.Container]bool
	more   *Button
	open   bool
	width  float32
}

// NewFilterBar returns a bar of filters, the most useful first.
func NewFilterBar(filters ...fyne.CanvasObject) *FilterBar {
	b := &FilterBar{Always: 1, wasSet: map[*fyne.Container]bool{}}
	b.more = NewButton(Quiet, "", func() {
		b.open = !b.open
		clear(b.wasSet)
		b.Refresh()
		relayoutAround(b)
	})
	b.more.Compact = true
	root := container.New(filterLayout{b})
	for _, f := range filters {
		cell := Stack(f)
		b.cells, root.Objects = append(b.cells, cell), append(root.Objects, cell)
	}
	root.Objects = append(root.Objects, b.more)
	b.sync = func() {
		noun := cmp.Or(b.Noun, "filters")
		b.more.Text, b.more.Icon = "More "+noun, look.IconChevronDown
		if b.open {
			b.more.Text, b.more.Icon = "Fewer "+noun, look.IconChevronUp
		}
	}
	b.compose(b, root)
	return b
}

// Sized gives a filter a width.
func Sized(width float32, filter fyne.CanvasObject) *fyne.Container {
	return container.NewGridWrap(fyne.NewSize(width, HeightFor(filter, width)), filter)
}

// Prefixed returns a text, date or number field as a filter of a width, with its label inside it.
func Prefixed(width float32, label string, f *TextField) *fyne.Container {
	Named(label, f).Prefix = label
	return Sized(width, f.self)
}

// canHide reports whether o is an input that is empty or has its first option.
func canHide(o fyne.CanvasObject) bool {
	switch v := o.(type) {
	case *fyne.Container:
		return len(v.Objects) > 0 && canHide(v.Objects[0])
	case *Field:
		return canHide(v.Control)
	case *Chip:
		return !v.On
	case *CheckBox:
		return !v.Checked
	case *Select:
		return v.Selected <= 0
	case *Lookup:
		return v.Chosen.Value == ""
	case interface{ Text() string }:
		return v.Text() == ""
	}
	return false
}

// shown returns the filters to show at a width, and the button if it is needed.
func (b *FilterBar) shown(width float32) (all []fyne.CanvasObject) {
	left := width + look.Space8
	var optional []fyne.CanvasObject
	for i, cell := range b.cells {
		if !cell.Objects[0].Visible() {
			continue
		}
		all, left = append(all, cell), left-preferredWidth(cell)-look.Space8
		if i >= b.Always && !b.wasSet[cell] && canHide(cell) {
			optional = append(optional, cell)
		}
	}
	if left >= 0 || len(optional) == 0 {
		return all
	}
	left -= preferredWidth(b.more) + look.Space8
	for _, cell := range slices.Backward(optional) {
		if b.open || left >= 0 {
			break
		}
		all = slices.DeleteFunc(all, func(o fyne.CanvasObject) bool { return o == cell })
		left += preferredWidth(cell) + look.Space8
	}
	return append(all, b.more)
}

// filterLayout is a flow whose objects line up with the inputs, under any labels.
type filterLayout struct{ b *FilterBar }

func (l filterLayout) MinSize(objs []fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(minWidth(objs), l.heightFor(objs, cmp.Or(l.b.width, look.PageWidest)))
}

func (l filterLayout) heightFor(_ []fyne.CanvasObject, width float32) float32 {
	return (&flow{gap: look.Space8}).each(l.b.shown(width), width, nil)
}

func (l filterLayout) Layout(_ []fyne.CanvasObject, size fyne.Size) {
	b := l.b
	if size.Width <= 0 {
		return
	}
	b.width = size.Width
	shown := b.shown(size.Width)
	for _, cell := range b.cells {
		cell.Hidden = !slices.Contains(shown, fyne.CanvasObject(cell))
		b.wasSet[cell] = b.wasSet[cell] || !canHide(cell) // so it does not vanish as it is cleared
	}
	b.more.Hidden = !slices.Contains(shown, fyne.CanvasObject(b.more))
	heights, f := map[float32]float32{}, &flow{gap: look.Space8} // of each line, by its top
	f.each(shown, size.Width, func(_ int, _, y, _, h float32) { heights[y] = max(heights[y], h) })
	f.each(shown, size.Width, func(i int, x, y, w, h float32) {
		under := max(0, min(heights[y], look.InputHeight)-h) / 2
		setBounds(shown[i], x, y+heights[y]-h-under, w, h)
	})
}
