package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"
)

// NewLiveText returns a paragraph that nobody should miss, such as a total. Screen readers speak it when it appears or
// changes, and a dialog in a low window keeps it in view.
func NewLiveText(style TextStyle, content string) *Text {
	t := NewText(style, content)
	t.live = true
	return t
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
