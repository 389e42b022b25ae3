package xwidget

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
)

// toastPlace is at the foot or top of the window, so that toasts are never across the middle of a page.
type toastPlace struct {
	left float32 // 0 at the right edge, and 1 at the left
	top  bool
}

// toastPlaces has the best first.
var toastPlaces = []toastPlace{{}, {left: 0.5}, {left: 0.5, top: true}, {left: 1}}

// How much it matters to cover something.
const (
	coversNumber = 1
	coversButton = 10
	coversMain   = 100
	coversFocus  = 1000
)

// obstacle is a part of the page that toasts should not cover.
type obstacle struct {
	mapBox
	harm int
}

// keepClear moves the toasts off the keyboard's control, buttons, phone numbers and figures. They stay still if no
// place is better, because the user may be reaching for Undo.
func (t *Toasts) keepClear() {
	if len(t.cards) == 0 || slices.ContainsFunc(t.cards, (*toastCard).held) {
		return
	}
	obstacles := append(t.obstacles(), focusObstacle()...)
	harm := func(place toastPlace) (sum int) {
		covered := t.boxAt(place)
		for _, o := range obstacles {
			if covered.overlaps(o.mapBox) {
				sum += o.harm
			}
		}
		return sum
	}
	t.moveTo(slices.MinFunc(append([]toastPlace{t.place}, toastPlaces...), func(a, b toastPlace) int { return harm(a) - harm(b) }))
}

func (t *Toasts) moveTo(place toastPlace) {
	if place != t.place {
		t.place = place
		t.Refresh()
	}
}

// boxAt returns what the toasts would cover.
func (t *Toasts) boxAt(place toastPlace) mapBox {
	window, edge := t.Size(), toastEdge(t.Size())
	box := mapBox{w: min(toastWidth, window.Width-2*edge), h: -toastGap}
	for _, o := range t.parts() {
		box.h += HeightFor(o, box.w) + toastGap
	}
	box.x, box.y = edge+ceil((window.Width-2*edge-box.w)*(1-place.left)), window.Height-edge-box.h
	if place.top {
		box.y = min(box.y, look.Space8)
	}
	return box
}

func focusObstacle() []obstacle {
	path := pathTo(keyboard.canvas.Focused(), keyboard.canvas.Content())
	if path == nil || keyboard.unused {
		return nil
	}
	var at fyne.Position
	for _, o := range path {
		at = at.Add(o.Position())
	}
	part := band{0, path[0].Size().Height}
	if list, ok := path[0].(tall); ok {
		part = list.cursorBand()
	}
	return []obstacle{{mapBox{at.X, at.Y + part.top, path[0].Size().Width, part.height}, coversFocus}}
}

func (t *Toasts) obstacles() (all []obstacle) {
	eachPlaced(keyboard.canvas.Content(), fyne.Position{}, func(o fyne.CanvasObject, at fyne.Position) bool {
		if harm := harmOfCovering(o); harm > 0 {
			all = append(all, obstacle{mapBox{at.X, at.Y, o.Size().Width, o.Size().Height}, harm})
		}
		return o != t
	})
	return all
}

func harmOfCovering(o fyne.CanvasObject) int {
	var words string
	switch o := o.(type) {
	case *Button:
		if o.Kind == Primary {
			return coversMain
		}
		return coversButton
	case *NavItem:
		return coversButton
	case *Text:
		words = o.Content
	case *canvas.Text:
		words = o.Text
	case tall: // a list, whose rows usually have figures
		return coversNumber
	}
	if strings.ContainsAny(words, "0123456789") {
		return coversNumber
	}
	return 0
}

// toastEdge returns the margin between the toasts and the window's edges.
func toastEdge(window fyne.Size) float32 {
	if window.Width < toastWidth+2*look.Space24 {
		return look.Space8
	}
	return look.Space24
}
