package xwidget

import (
	"maps"
	"reflect"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

// A tabStop is a control that Tab reaches.
type tabStop struct {
	control fyne.Focusable
	index   int // in the Tab order
	purpose purpose
}

// purpose is the same for a control and for its replacement on a page that is built again.
type purpose struct {
	kind  reflect.Type
	name  string
	after string // the text before it, which tells one row's button from another's
}

func tabStops(layer fyne.CanvasObject) (all []tabStop) {
	text, fresh := "", true
	eachShown(layer, func(o fyne.CanvasObject) {
		switch o := o.(type) {
		case *heading:
		case *Scroll:
			fresh = true
		case *Text:
			if fresh {
				text = ""
			}
			text, fresh = text+o.Content, false
		case fyne.Focusable:
			if link, ok := o.(*Link); ok { // which may be the row's name
				text += link.Text
			} else {
				fresh = true
			}
			if !isDisabled(o) {
				all = append(all, tabStop{o, len(all), purpose{reflect.TypeOf(o), nameOf(o), text}})
			}
		}
	})
	return all
}

func isDisabled(o any) bool {
	d, ok := o.(fyne.Disableable)
	return ok && d.Disabled()
}

// nameOf returns a control's label without its state.
func nameOf(o fyne.Focusable) string {
	switch o := o.(type) {
	case *CheckBox:
		return o.Label
	case *Chip:
		return o.Text
	case *Select, *Lookup, *RadioGroup, *Tabs, *listView, *gridHeader:
	case fyne.Accessible:
		return o.AccessibilityLabel()
	}
	return ""
}

// lastStops holds where the focus last was, for the page and each overlay.
var lastStops = map[fyne.CanvasObject]tabStop{}

// focusArrived is called by every control that gains the focus.
func focusArrived(o fyne.CanvasObject) {
	reveal(o)
	noteClickFocus(o)
	c := keyboard.canvas
	if c == nil {
		return
	}
	maps.DeleteFunc(lastStops, func(layer fyne.CanvasObject, _ tabStop) bool {
		return layer != c.Content() && !slices.Contains(c.Overlays().List(), layer)
	})
	for _, stop := range tabStops(frontOf(c)) {
		if any(stop.control) == any(o) {
			lastStops[frontOf(c)] = stop
		}
	}
}

// keepFocus runs after each key and each result. If the focused control has gone, it focuses its replacement, or else the
// title. It never picks a neighbour, which a second Enter would press.
func keepFocus() {
	c := keyboard.canvas
	if c == nil {
		return
	}
	defer fault.Recover()
	if keyboard.toasts != nil {
		defer keyboard.toasts.keepClear()
	}
	layer, focused := frontOf(c), c.Focused()
	if !FocusIsFree(c) && !isDisabled(focused) && pathTo(focused, layer) != nil {
		return
	}
	if focused == nil && keyboard.unused { // the user has clicked elsewhere
		if delete(lastStops, layer); layer != c.Content() {
			return // so that Enter still gives a dialog's usual answer
		}
	}
	if last, ok := lastStops[layer]; ok {
		same := slices.DeleteFunc(tabStops(layer), func(s tabStop) bool { return s.purpose != last.purpose })
		if len(same) == 1 {
			keyboard.heir, keyboard.ancestor = same[0].control, keyOf(last.control)
			focusInPlace(c, same[0].control)
			return
		}
	}
	title := firstHeading(layer)
	if title != nil && focused != fyne.Focusable(title) {
		if title.gone = ""; keyboard.tabbed {
			title.gone = lastStops[layer].purpose.name
		}
		title.takeFocus(c)
	}
}

// keyOf returns what readers know a widget as.
func keyOf(o any) any {
	if o == keyboard.heir {
		return keyboard.ancestor
	}
	return o
}

// ResetFocus is for a new page. The focus goes to its title, unless the page puts it somewhere else.
func ResetFocus(c fyne.Canvas) {
	c.Unfocus()
	keyboard.onPage, keyboard.heir, keyboard.ancestor = false, nil, nil
	delete(lastStops, c.Content())
	if keyboard.toasts != nil {
		keyboard.toasts.moveTo(toastPlace{})
	}
	keepFocus()
}

// FocusIsFree reports whether a page that has just loaded may set the focus, because no control has it.
func FocusIsFree(c fyne.Canvas) bool {
	_, onTitle := c.Focused().(*heading)
	return onTitle || c.Focused() == nil
}

// focusRing marks a focused widget that is too large to fill yellow: a yellow frame with a dark bar below.
type focusRing struct {
	frame, bar *canvas.Rectangle
}

const focusRingGap float32 = 6

func newFocusRing() focusRing {
	f := focusRing{canvas.NewRectangle(noColour), canvas.NewRectangle(noColour)}
	f.frame.CornerRadius = look.ControlRadius
	return f
}

func (f focusRing) objects() []fyne.CanvasObject { return []fyne.CanvasObject{f.frame, f.bar} }

func (f focusRing) paint(c *control) {
	frame, bar := noColour, noColour
	if c.marked() {
		frame, bar = c.themeColour(look.ColorFocus), c.themeColour(look.ColorInputFocus)
	}
	paint(f.frame, noColour, frame, ringWidth)
	paint(f.bar, bar, nil, 0)
}

// layout fits the ring around a rectangle at the origin.
func (f focusRing) layout(size fyne.Size) {
	g := focusRingGap
	setStrokedBounds(f.frame, -g, -g, size.Width+2*g, size.Height+2*g)
	setBounds(f.bar, -g, size.Height+g-look.ButtonEdge, size.Width+2*g, look.ButtonEdge)
}
