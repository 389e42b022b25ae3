package xwidget

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/fault"
)

// PageHolder surrounds whichever page is open, and gives its widgets what only the shell knows.
type PageHolder struct {
	composite
	// Back, while it is set, gives each [PageHeader] a Back button.
	Back func()

	copyable   func() Copyable
	writeEmail func(address string)
}

// holder is the window's, or nil outside the shell. A widget cannot ask Fyne for its parent.
var holder *PageHolder

// HoldPages returns the window's holder, which applies until it is released.
func HoldPages(content fyne.CanvasObject, copyable func() Copyable, writeEmail func(address string)) *PageHolder {
	holder = &PageHolder{copyable: copyable, writeEmail: writeEmail}
	holder.compose(holder, content)
	return holder
}

// Release is for when the holder leaves the window.
func (h *PageHolder) Release() {
	if holder == h {
		holder = nil
	}
}

// TappedSecondary offers to copy the text under the pointer.
func (h *PageHolder) TappedSecondary(ev *fyne.PointEvent) {
	defer fault.Recover()
	offerCopy(h, ev)
}

// Title returns the page's title, or "".
func (h *PageHolder) Title() string {
	if title := firstHeading(h); title != nil {
		return title.text.Content
	}
	return ""
}

// Press runs what a button on the page does for a shortcut, and reports whether there is one.
func (h *PageHolder) Press(key fyne.Shortcut) bool {
	for _, stop := range tabStops(h) {
		if b, ok := stop.control.(*Button); ok && b.shortcuts[key.ShortcutName()] != nil {
			b.shortcuts[key.ShortcutName()]()
			return true
		}
	}
	return false
}

// Bookmark records the focus and the place in each list, for a page that will be shown again. Fyne forgets how far a
// list had scrolled once it has been out of sight for a minute.
func (h *PageHolder) Bookmark(c fyne.Canvas) (restore func()) {
	focus, offsets := c.Focused(), map[*listView]float32{}
	if FocusIsFree(c) { // a click on the menu has just removed it
		focus = lastStops[c.Content()].control
	}
	eachShown(h, func(o fyne.CanvasObject) {
		if l, ok := o.(*listView); ok {
			l.full.hide()
			offsets[l], l.pinned = l.GetScrollOffset(), false
		}
	})
	return func() {
		for l, offset := range offsets {
			l.ScrollToOffset(offset)
			l.Refresh()
		}
		if path := pathTo(focus, h); path != nil {
			path[1].Refresh() // Fyne does not look inside a field's theme until that has a renderer again
			focusInPlace(c, focus)
		}
	}
}
