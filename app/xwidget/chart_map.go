package xwidget

import (
	"math"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
)

// MapPoint is a named position, in kilometres from the centre of an [AreaMap].
type MapPoint struct {
	East, North float64
	Label       string
}

// KM returns the distance from the centre.
func (p MapPoint) KM() float64 { return math.Hypot(p.East, p.North) }

// MapPin marks one or more things at a position. Its label is shown when it is current or under the pointer.
type MapPin struct {
	MapPoint
	Count int
}

var (
	_ fyne.Widget     = (*AreaMap)(nil)
	_ fyne.Focusable  = (*AreaMap)(nil)
	_ fyne.Accessible = (*AreaMap)(nil)
)

// AreaMap draws a place with distance rings, town names and pins. North is up, and it needs no tiles. The arrow keys
// step through the pins, Enter and a click choose one, and + and - zoom.
type AreaMap struct {
	control
	// OnChosen is called with the index of a pin.
	OnChosen func(pin int)

	centre        string
	towns         []MapPoint
	pins          []MapPin
	zoom          int // steps in mapRadii from the radius that fits every pin
	current, over int
}

// mapRadii are the radii that a map can show, in miles, with the distance between rings.
var mapRadii = []struct{ miles, ring float64 }{
	{1, 1}, {2, 1}, {3, 1}, {4, 2}, {6, 2}, {10, 5}, {15, 5}, {20, 5}, {30, 10}, {40, 10}, {60, 20}, {100, 25}, {200, 50}, {400, 100},
}

func mapRadiusKM(level int) float64 { return mapRadii[level].miles * measure.MileKM }

const mapMargin, mapPinRadius float32 = 20, 10

// NewAreaMap returns an empty map.
func NewAreaMap() *AreaMap {
	m := &AreaMap{current: -1, over: -1}
	m.extend(m)
	return m
}

// Set replaces what is shown. Towns come most important first, because names that would overlap are left out.
func (m *AreaMap) Set(centre string, towns []MapPoint, pins []MapPin) {
	if centre != m.centre {
		m.zoom = 0
	}
	m.centre, m.towns, m.pins, m.current, m.over = centre, towns, pins, -1, -1
	m.Refresh()
}

// Select highlights a pin, or none for -1. It zooms out if the pin is out of view.
func (m *AreaMap) Select(pin int) {
	m.current = pin
	for pin >= 0 && m.zoom < 0 && m.pins[pin].KM() > mapRadiusKM(m.level()) {
		m.zoom++
	}
	m.Refresh()
}

// Zoom shows a smaller area for steps above zero, and a larger one for steps below.
func (m *AreaMap) Zoom(steps int) {
	m.zoom = max(0, min(m.level()-steps, len(mapRadii)-1)) - m.fittingLevel()
	m.Refresh()
}

func (m *AreaMap) fittingLevel() (level int) {
	for _, p := range m.pins {
		for level < len(mapRadii)-1 && p.KM() > mapRadiusKM(level) {
			level++
		}
	}
	return max(level, 2)
}

func (m *AreaMap) level() int { return max(0, min(m.fittingLevel()+m.zoom, len(mapRadii)-1)) }

// mapView converts kilometres to positions in the widget.
type mapView struct {
	size  fyne.Size
	perKM float32
}

func (m *AreaMap) view() mapView {
	size := m.Size()
	return mapView{size, max(1, min(size.Width, size.Height)/2-mapMargin) / float32(mapRadiusKM(m.level()))}
}

// locate returns where a point is drawn, and whether that is in view.
func (v mapView) locate(p MapPoint) (at fyne.Position, inView bool) {
	at = fyne.NewPos(v.size.Width/2+float32(p.East)*v.perKM, v.size.Height/2-float32(p.North)*v.perKM)
	return at, min(at.X, at.Y, v.size.Width-at.X, v.size.Height-at.Y) >= mapPinRadius
}

// pinAt returns the pin nearest to a position, or -1 if none is close.
func (m *AreaMap) pinAt(pos fyne.Position) int {
	view, nearest, least := m.view(), -1, float64(mapPinRadius+4)
	for i, p := range m.pins {
		at, inView := view.locate(p.MapPoint)
		if d := math.Hypot(float64(at.X-pos.X), float64(at.Y-pos.Y)); inView && d < least {
			nearest, least = i, d
		}
	}
	return nearest
}

func (m *AreaMap) choose(pin int) {
	if m.Select(pin); pin >= 0 && m.OnChosen != nil {
		m.OnChosen(pin)
	}
}

// Tapped chooses the pin under the pointer.
func (m *AreaMap) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	m.choose(m.pinAt(ev.Position))
}

// MouseMoved labels the pin under the pointer.
func (m *AreaMap) MouseMoved(ev *desktop.MouseEvent) {
	if over := m.pinAt(ev.Position); over != m.over {
		m.over = over
		m.Refresh()
	}
}

// MouseOut removes the label.
func (m *AreaMap) MouseOut() {
	m.over = -1
	m.control.MouseOut()
}

// Cursor returns a hand over a pin.
func (m *AreaMap) Cursor() desktop.Cursor {
	if m.over >= 0 {
		return desktop.PointerCursor
	}
	return desktop.DefaultCursor
}

// TypedKey steps through the pins and chooses one.
func (m *AreaMap) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	switch last := len(m.pins) - 1; {
	case ev.Name == fyne.KeyRight, ev.Name == fyne.KeyDown:
		m.Select(min(m.current+1, last))
	case ev.Name == fyne.KeyLeft, ev.Name == fyne.KeyUp:
		m.Select(min(max(m.current-1, 0), last))
	case activates(ev):
		m.choose(m.current)
	default:
		forwardKey(m, ev)
	}
}

// TypedRune zooms with + and -.
func (m *AreaMap) TypedRune(r rune) {
	defer fault.Recover()
	switch r {
	case '+', '=':
		m.Zoom(1)
	case '-':
		m.Zoom(-1)
	}
}

// AccessibilityLabel describes the map and its current pin.
func (m *AreaMap) AccessibilityLabel() string {
	said := "Map of the area within " + measure.Miles(mapRadiusKM(m.level())) + " of " + m.centre + ", " +
		plural.Count(len(m.pins), "marker", "markers")
	if m.current >= 0 {
		said += ". " + m.pins[m.current].Label
	}
	return said
}

// AccessibilityRole says that this is a button.
func (m *AreaMap) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer is called by Fyne.
func (m *AreaMap) CreateRenderer() fyne.WidgetRenderer {
	return &areaMapRenderer{m: m, tip: newTooltip()}
}

func (m *AreaMap) pinColours(pin int) (fill, ink fyne.ThemeColorName) {
	if pin == m.current {
		return look.ColorFocus, look.ColorFocusText
	}
	return look.ColorLink, look.ColorCard
}
