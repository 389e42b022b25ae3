package xwidget

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

// NewTablePage returns a page that gives its height to body, a list that scrolls by itself. tabs may be nil.
//
// A laptop's screen has room for 12 rows if above is one [FilterBar], and there is at most one [Bar] or line of notes.
func NewTablePage(header, tabs, body fyne.CanvasObject, above ...fyne.CanvasObject) *Scroll {
	head := VBox(0, header)
	if tabs != nil {
		head.Add(tabs)
	}
	m := look.PageMargin
	top := VBox(look.Space8, append([]fyne.CanvasObject{head}, above...)...)
	return newListPage(CentreColumn(look.PageWidest, Inset(aboveTitle, m, look.Space8, m, top)),
		CentreColumn(look.PageWidest, Inset(0, m, look.Space4, m, body)))
}

// Bar returns the line of words and compact buttons above a list in its card, with a rule under it.
func Bar(content fyne.CanvasObject) fyne.CanvasObject {
	strut := NewSurface("")
	strut.Least = fyne.NewSize(0, rowPlain-3)
	return VBox(0, Inset(1, look.Space8, 1, look.Space16, Row(0, strut, Grow(content))), NewRule())
}
