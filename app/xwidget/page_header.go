package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
)

var _ fyne.Widget = (*PageHeader)(nil)

// PageHeader is the top of a page: its title, a summary under it, and actions at the right. In a narrow window the
// actions go below.
type PageHeader struct {
	composite
	Title    string
	Subtitle string

	title, subtitle *Text
	actions         *fyne.Container
	given           []fyne.CanvasObject // the page's actions
	back            *Button
}

// NewPageHeader returns a header; the most important action comes last.
func NewPageHeader(title, subtitle string, actions ...fyne.CanvasObject) *PageHeader {
	h := &PageHeader{
		Title: title, Subtitle: subtitle, given: actions,
		title: NewText(Title, title), subtitle: NewText(Muted, subtitle),
	}
	h.actions = container.New(&lines{row{gap: 12}, flow{gap: 12}})
	words := VBox(-look.Space4, newHeading(h.title), h.subtitle) // the title's line has space of its own
	h.sync = func() {
		h.title.Content, h.subtitle.Content = h.Title, h.Subtitle
		h.subtitle.Hidden = h.Subtitle == ""
		h.actions.Objects = h.withBack()
	}
	h.compose(h, container.New(&headerLayout{least: headerWords, gap: look.Space16}, words, h.actions))
	return h
}

// withBack returns the actions, starting with Back on a record that has no such button of its own.
func (h *PageHeader) withBack() []fyne.CanvasObject {
	if holder == nil || holder.Back == nil || slices.ContainsFunc(h.given, goesBack) {
		return h.given
	}
	if h.back == nil {
		h.back = NewIconButton(Quiet, look.IconArrowLeft, "Back", holder.Back)
	}
	return append([]fyne.CanvasObject{h.back}, h.given...)
}

func goesBack(action fyne.CanvasObject) bool {
	b, ok := action.(*Button)
	return ok && b.Icon.Name() == look.IconArrowLeft.Name()
}

// SetTitle replaces the title and the line under it.
func (h *PageHeader) SetTitle(title, subtitle string) {
	grows := h.Subtitle == "" && subtitle != ""
	h.Title, h.Subtitle = title, subtitle
	if h.Refresh(); grows {
		relayoutAround(h)
	}
}

// SetActions replaces the actions.
func (h *PageHeader) SetActions(actions ...fyne.CanvasObject) {
	h.given = actions
	h.Refresh()
}

// WithActions puts actions at the right of content, or below it where the content would be narrower than least.
func WithActions(least float32, content fyne.CanvasObject, actions ...fyne.CanvasObject) fyne.CanvasObject {
	if len(visible(actions)) == 0 {
		return content
	}
	line := container.New(&lines{row{gap: look.Space8}, flow{gap: look.Space8}}, actions...)
	return container.New(&headerLayout{least: least, gap: look.Space8, centred: true}, content, line)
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

const (
	aboveTitle = 12
	// titleLine is as high as a button, so that a page does not move when its actions appear.
	titleLine = look.InputHeight + look.ButtonEdge
)

// headerLayout puts the title left and the actions right, or below if the title would get too narrow.
type headerLayout struct {
	width   float32
	least   float32 // width of the title
	gap     float32 // above actions that go below
	centred bool    // a short title is level with its actions
	share   float32 // of the width that the actions take at least, so that rows line up
}

const headerWords float32 = 320

func (l *headerLayout) actionsWidth(objs []fyne.CanvasObject, width float32) float32 {
	return max(preferredWidth(objs[1]), ceil(width*l.share))
}

func (l *headerLayout) below(objs []fyne.CanvasObject, width float32) bool {
	return width-l.actionsWidth(objs, width)-look.Space16 < min(l.least, preferredWidth(objs[0]))
}

func (l *headerLayout) wordsWidth(objs []fyne.CanvasObject, width float32) float32 {
	actions := l.actionsWidth(objs, width)
	if actions == 0 || l.below(objs, width) {
		return width
	}
	return width - actions - look.Space16
}

func (l *headerLayout) MinSize(objs []fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(minWidth(objs), l.heightFor(objs, max(l.width, minWidth(objs))))
}

func (l *headerLayout) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	words, actions := HeightFor(objs[0], l.wordsWidth(objs, width)), l.actionsWidth(objs, width)
	switch {
	case actions == 0:
		return max(words, titleLine)
	case l.below(objs, width):
		return words + l.gap + HeightFor(objs[1], width)
	}
	return max(words, HeightFor(objs[1], actions))
}

func (l *headerLayout) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	w := l.wordsWidth(objs, size.Width)
	words, actions := HeightFor(objs[0], w), l.actionsWidth(objs, size.Width)
	setBounds(objs[0], 0, 0, w, words)
	if l.below(objs, size.Width) {
		setBounds(objs[1], 0, words+l.gap, size.Width, HeightFor(objs[1], size.Width))
		return
	}
	height := HeightFor(objs[1], actions)
	if l.centred {
		setBounds(objs[0], 0, max(0, (height-words)/2), w, words)
	}
	setBounds(objs[1], size.Width-actions, max(0, (words-height)/2), actions, height)
}
