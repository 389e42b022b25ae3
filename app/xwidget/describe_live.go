package xwidget

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/desktop/fault"
)

// NewLiveText returns a paragraph that nobody should miss, such as a total. Screen readers speak it when it appears or
// changes, and a dialog in a low window keeps it in view.
func NewLiveText(style TextStyle, content string) *Text {
	t := NewText(style, content)
	t.live = true
	return t
}

// announced is the layout of [Announced].
type announced struct {
	vbox
	news string
}

// Announced has screen readers speak news when content appears, and again whenever a page is built with other news.
func Announced(news string, content fyne.CanvasObject) fyne.CanvasObject {
	return container.New(&announced{news: news}, content)
}

// InColumn gives screen readers the title of the column that a text is in, for a table that is not a [Grid].
func InColumn(title string, t *Text) *Text {
	t.column = title + ": "
	return t
}

// code is text that Tab stops at.
type code struct{ heading }

// NewCode returns text that somebody has to write down. Tab stops at it, and screen readers spell it out.
func NewCode(style TextStyle, text string) fyne.CanvasObject {
	c := &code{heading{text: NewText(style, text), invited: true}}
	c.extend(c)
	return c
}

// AcceptsTab lets Tab move on as usual.
func (*code) AcceptsTab() bool { return false }

// FocusGained scrolls to the code.
func (c *code) FocusGained() { c.control.FocusGained() }

// TypedKey leaves keys to the page.
func (c *code) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	forwardKey(c, ev)
}

// isNews reports whether to speak the text. Besides live text, that is any which changes once the page is in use.
func (t *Text) isNews() bool {
	if t.described != t.Content {
		t.described, t.answers = t.Content, keyboard.onPage
	}
	return t.live || t.answers
}

// takeNews returns the words to announce, if any.
func (t *Text) takeNews() string {
	if t.News != "" && t.News == t.announced {
		return ""
	}
	t.announced = t.News
	return cmp.Or(t.News, t.Content)
}

// spelled names each character, with pauses between them.
func spelled(text string) string {
	names := map[string]string{" ": "space", "-": "dash", ".": "dot", ",": "comma", "@": "at", "_": "underscore", ":": "colon"}
	all := strings.Split(text, "")
	for i, c := range all {
		all[i] = cmp.Or(names[c], c)
	}
	return strings.Join(all, ", ")
}

// Refresh redraws the text.
func (t *Text) Refresh() {
	t.BaseWidget.Refresh()
	if d := t.echo; d != nil && d.echo.Content != t.shownContent() {
		d.echo.Content = t.shownContent()
		d.Refresh()
	}
}

func (t *Text) shownContent() string {
	if t.Hidden {
		return ""
	}
	return t.Content
}

// echoLiveText makes the dialog follow the first live text in o, and reports whether there is one.
func (d *Dialog) echoLiveText(o fyne.CanvasObject) bool {
	if t, ok := o.(*Text); ok && t.live {
		t.echo, d.echo.Content = d, t.shownContent()
		return true
	}
	return slices.ContainsFunc(partsOf(o), d.echoLiveText)
}
