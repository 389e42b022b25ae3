package xwidget

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

// heading is the title of a page, dialog or sheet. It has the focus while no control does, but Tab does not stop at it.
type heading struct {
	control
	text    *Text
	invited bool
	gone    string // the control that had the focus, if it went without being used
}

// NewTitle returns the title for a page that has no [PageHeader].
func NewTitle(title string) fyne.CanvasObject { return newHeading(NewText(Title, title)) }

func newHeading(text *Text) *heading {
	h := &heading{text: text}
	h.extend(h)
	return h
}

func (h *heading) takeFocus(c fyne.Canvas) {
	if c.Focused() != fyne.Focusable(h) {
		h.invited = true
		c.Focus(h)
		h.invited = false
	}
}

// Disabled keeps the title out of the Tab order.
func (h *heading) Disabled() bool { return !h.invited && !h.focused }

// FocusGained does not scroll, so that the user keeps their place.
func (h *heading) FocusGained() {
	h.focused = true
	h.Refresh()
}

// AcceptsTab reports whether Tab continues from a control that has gone.
func (h *heading) AcceptsTab() bool {
	return keyboard.canvas != nil && lastStops[frontOf(keyboard.canvas)].control != nil
}

// TypedKey ignores an Enter that was meant for a control that has gone.
func (h *heading) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	switch {
	case ev.Name == fyne.KeyTab && h.AcceptsTab():
		layer := frontOf(keyboard.canvas)
		stops, next := tabStops(layer), lastStops[layer].index
		if shiftHeld() {
			next--
		}
		if len(stops) > 0 {
			keyboard.canvas.Focus(stops[max(0, min(next, len(stops)-1))].control)
		}
	case !isEnter(ev) || !h.AcceptsTab():
		forwardKey(h, ev)
	}
}

// AccessibilityLabel returns the title.
func (h *heading) AccessibilityLabel() string { return cmp.Or(h.text.Content, "Top of the page") }

// AccessibilityRole says that this is text.
func (h *heading) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// HeightFor returns the height that the title needs at a width.
func (h *heading) HeightFor(width float32) float32 { return HeightFor(h.text, width) }

func (h *heading) preferredWidth() float32       { return preferredWidth(h.text) }
func (h *heading) composedOf() fyne.CanvasObject { return h.text }

// CreateRenderer is called by Fyne.
func (h *heading) CreateRenderer() fyne.WidgetRenderer {
	mark := canvas.NewRectangle(noColour)
	r := &headingRenderer{objects{mark, h.text}, h, mark}
	r.Refresh()
	return r
}

type headingRenderer struct {
	objects
	h    *heading
	mark *canvas.Rectangle // in the margin
}

func (r *headingRenderer) MinSize() fyne.Size { return r.h.text.MinSize() }

func (r *headingRenderer) Layout(size fyne.Size) {
	r.h.text.Resize(size)
	setStrokedBounds(r.mark, -12, look.Space4, look.Space8, r.h.HeightFor(size.Width)-look.Space8)
}

func (r *headingRenderer) Refresh() {
	r.mark.Hidden = !r.h.marked()
	paint(r.mark, r.h.themeColour(look.ColorFocus), r.h.themeColour(look.ColorFocusText), 2)
	r.h.text.Refresh()
	r.Layout(r.h.Size())
}

// openAtTop shows a new dialog or sheet from its start. If that hides the focused control, the title takes the focus.
func (h *heading) openAtTop(c fyne.Canvas, s *Scroll) {
	if s.Offset() > 0 {
		h.takeFocus(c)
		delete(lastStops, frontOf(c))
		s.ScrollToTop()
	}
}

func firstHeading(layer fyne.CanvasObject) (title *heading) {
	eachShown(layer, func(o fyne.CanvasObject) {
		if h, ok := o.(*heading); ok && title == nil {
			title = h
		}
	})
	return title
}
