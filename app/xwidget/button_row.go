package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
)

// ButtonRow ends a form. The main button is at the right, as in a [Dialog], and Tab reaches it first.
func ButtonRow(main fyne.CanvasObject, others ...fyne.CanvasObject) *fyne.Container {
	return container.New(&verbRow{mainFirst: true}, append(objects{main}, others...)...)
}

// WithButtons keeps a form's [ButtonRow] in view at the foot of its page.
func WithButtons(page, buttons fyne.CanvasObject) *fyne.Container {
	m := look.PageMargin
	return Frame(Edges{Bottom: Inset(look.Space8, m, look.Space16, m, CentreColumn(look.PageWidest, buttons))}, page)
}

// verbRow aligns buttons right, the main one outermost. If they do not fit, it stacks them with the main one on top.
type verbRow struct{ mainFirst bool }

const verbGap float32 = 12

func (*verbRow) MinSize(objs []fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(minWidth(objs), (&row{gap: verbGap}).heightFor(objs, 1e6))
}

func (l *verbRow) fits(objs []fyne.CanvasObject, width float32) bool {
	return (&row{gap: verbGap}).preferredWidth(objs) <= width
}

func (l *verbRow) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	if l.fits(objs, width) {
		return l.MinSize(objs).Height
	}
	return (&vbox{gap: verbGap}).heightFor(objs, width)
}

func (l *verbRow) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	objs = slices.Clone(visible(objs))
	if !l.mainFirst {
		slices.Reverse(objs)
	}
	if l.fits(objs, size.Width) {
		x := size.Width
		for _, o := range objs {
			m := o.MinSize()
			setBounds(o, x-m.Width, 0, m.Width, m.Height)
			x -= m.Width + verbGap
		}
		return
	}
	y := float32(0)
	for _, o := range objs {
		h := o.MinSize().Height
		setBounds(o, 0, y, size.Width, h)
		y += h + verbGap
	}
}
