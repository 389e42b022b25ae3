package xwidget

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
)

var _ fyne.Widget = (*PageHeader)(nil)

// PageHeader is the top of a page: its title, a few words that say what matters today, and actions at the right. They
// share one line if there is room. In a narrow window the words, and then the actions, go below.
type PageHeader struct {
	composite
	Title    string
	Subtitle string

	title, subtitle *Text
	actions         *fyne.Container
}

// NewPageHeader returns a header; the most important action comes last.
func NewPageHeader(title, subtitle string, actions ...fyne.CanvasObject) *PageHeader {
	h := &PageHeader{
		Title: title, Subtitle: subtitle,
		title: NewText(Title, title), subtitle: NewText(Muted, subtitle),
	}
	h.actions = container.New(&lines{row{gap: 12}, flow{gap: 12}}, actions...)
	words := container.New(&titleLayout{vbox{gap: 2}}, h.title, h.subtitle)
	h.sync = func() {
		h.title.Content, h.subtitle.Content = h.Title, h.Subtitle
		h.subtitle.Hidden = h.Subtitle == ""
	}
	h.compose(h, container.New(&headerLayout{}, words, h.actions))
	return h
}

// SetTitle replaces the title and the line under it.
func (h *PageHeader) SetTitle(title, subtitle string) {
	h.Title, h.Subtitle = title, subtitle
	h.Refresh()
}

// SetActions replaces the actions.
func (h *PageHeader) SetActions(actions ...fyne.CanvasObject) {
	h.actions.Objects = actions
	h.Refresh()
}

// lines is a row where there is space for one, and a flow where there is not.
type lines struct {
	row  row
	flow flow
}

func (l *lines) fits(objs []fyne.CanvasObject, width float32) bool {
	return l.row.preferredWidth(objs) <= width
}

func (l *lines) MinSize(objs []fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(minWidth(objs), l.heightFor(objs, max(l.flow.width, minWidth(objs))))
}

func (l *lines) preferredWidth(objs []fyne.CanvasObject) float32 { return l.row.preferredWidth(objs) }

func (l *lines) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	if l.fits(objs, width) {
		return l.row.heightFor(objs, width)
	}
	return l.flow.heightFor(objs, width)
}

func (l *lines) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	l.row.width, l.flow.width = size.Width, size.Width
	if l.fits(objs, size.Width) {
		l.row.Layout(objs, size)
		return
	}
	l.flow.Layout(objs, size)
}

// titleLayout puts the subtitle beside the title if it takes no more than two lines there, and otherwise below.
type titleLayout struct{ vbox }

// titleLine is as high as a button, so that a page does not move when its actions appear.
const titleLine = look.InputHeight + look.ButtonEdge

// beside returns the subtitle's width beside the title, or 0.
func (l *titleLayout) beside(objs []fyne.CanvasObject, width float32) float32 {
	left := width - preferredWidth(objs[0]) - look.Space16
	if left < 1 || objs[1].Visible() && (left < objs[1].MinSize().Width || HeightFor(objs[1], left) > titleLine) {
		return 0
	}
	return left
}

func (l *titleLayout) MinSize(objs []fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(minWidth(objs), l.heightFor(objs, cmp.Or(l.width, look.PageWidest)))
}

func (l *titleLayout) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	if l.beside(objs, width) > 0 {
		return titleLine
	}
	return l.vbox.heightFor(objs, width)
}

func (l *titleLayout) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	left := l.beside(objs, size.Width)
	if left == 0 {
		l.vbox.Layout(objs, size)
		return
	}
	const lower = 5 // puts one line of the subtitle on the title's baseline
	w, h := preferredWidth(objs[0]), HeightFor(objs[1], left)
	setBounds(objs[0], 0, 2, w, HeightFor(objs[0], w))
	setBounds(objs[1], size.Width-left, min(titleLine-h, (titleLine-h)/2+lower), left, h)
}

// headerLayout puts the title left and the actions right, or below if the title would get too narrow.
type headerLayout struct {
	width float32
}

const headerWords float32 = 320

func (l *headerLayout) below(objs []fyne.CanvasObject, width float32) bool {
	return width-preferredWidth(objs[1])-look.Space16 < min(headerWords, preferredWidth(objs[0]))
}

func (l *headerLayout) wordsWidth(objs []fyne.CanvasObject, width float32) float32 {
	actions := preferredWidth(objs[1])
	if actions == 0 || l.below(objs, width) {
		return width
	}
	return width - actions - look.Space16
}

func (l *headerLayout) MinSize(objs []fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(minWidth(objs), l.heightFor(objs, max(l.width, minWidth(objs))))
}

func (l *headerLayout) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	words, actions := HeightFor(objs[0], l.wordsWidth(objs, width)), preferredWidth(objs[1])
	switch {
	case actions == 0:
		return words
	case l.below(objs, width):
		return words + look.Space16 + HeightFor(objs[1], width)
	}
	return max(words, HeightFor(objs[1], actions))
}

func (l *headerLayout) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	w := l.wordsWidth(objs, size.Width)
	words, actions := HeightFor(objs[0], w), preferredWidth(objs[1])
	setBounds(objs[0], 0, 0, w, words)
	if l.below(objs, size.Width) {
		setBounds(objs[1], 0, words+look.Space16, size.Width, HeightFor(objs[1], size.Width))
		return
	}
	height := HeightFor(objs[1], actions)
	setBounds(objs[1], size.Width-actions, max(0, (words-height)/2), actions, height)
}
