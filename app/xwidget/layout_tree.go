package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
)

// partsOf returns the objects directly inside o, in Tab order. Fyne has no public way to look inside a widget, so one
// that holds controls must be a composite or be listed here.
func partsOf(o fyne.CanvasObject) []fyne.CanvasObject {
	switch o := o.(type) {
	case *fyne.Container:
		return o.Objects
	case *container.ThemeOverride:
		return objects{o.Content}
	case *Scroll:
		return objects{o.content}
	case *Dialog:
		return objects{o.heading, o.scroll, o.row, o.cross}
	case *Sheet:
		return objects{o.heading, o.scroll, o.cross}
	case *popover:
		return objects{o.shield}
	case *CommandPalette:
		return objects{o.search, o.flush}
	case *photoView:
		return objects{o.caption, o.previous, o.after, o.cross}
	case interface{ parts() []fyne.CanvasObject }:
		return o.parts()
	case interface{ composedOf() fyne.CanvasObject }:
		return objects{o.composedOf()}
	}
	return nil
}

// eachShown calls f for o and for everything inside it that is not hidden.
func eachShown(o fyne.CanvasObject, f func(fyne.CanvasObject)) {
	if o == nil || !o.Visible() {
		return
	}
	f(o)
	for _, part := range partsOf(o) {
		eachShown(part, f)
	}
}

// eachPlaced is eachShown with positions, given that of o's parent. It looks inside an object only if f returns true.
func eachPlaced(o fyne.CanvasObject, origin fyne.Position, f func(o fyne.CanvasObject, at fyne.Position) bool) {
	if o == nil || !o.Visible() {
		return
	}
	at := origin.Add(o.Position())
	if !f(o, at) {
		return
	}
	for _, part := range partsOf(o) {
		eachPlaced(part, at, f)
	}
}

// pathTo returns o and the objects around it, outwards as far as root. It returns nil if o is hidden or elsewhere.
func pathTo(o any, root fyne.CanvasObject) []fyne.CanvasObject {
	if root == nil || !root.Visible() {
		return nil
	}
	if o == any(root) {
		return objects{root}
	}
	for _, part := range partsOf(root) {
		if path := pathTo(o, part); path != nil {
			return append(path, root)
		}
	}
	return nil
}

// pathInWindow is pathTo for whichever page or overlay shows o.
func pathInWindow(o fyne.CanvasObject) []fyne.CanvasObject {
	c := canvasOf(o)
	if c == nil {
		return nil
	}
	for _, overlay := range c.Overlays().List() {
		if path := pathTo(o, overlay); path != nil {
			return path
		}
	}
	return pathTo(o, c.Content())
}

// frontOf returns the topmost overlay, or the page if there is none.
func frontOf(c fyne.Canvas) fyne.CanvasObject {
	if top := c.Overlays().Top(); top != nil {
		return top
	}
	return c.Content()
}

// onTop reports whether o is shown in the layer that gets input.
func onTop(c fyne.Canvas, o fyne.CanvasObject) bool { return c != nil && pathTo(o, frontOf(c)) != nil }
