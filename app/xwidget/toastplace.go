package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

func (b band) overlaps(other band) bool {
	return b.top < other.top+other.height && other.top < b.top+b.height
}

// keepClear moves the toasts off the page's buttons, and off the control that the keyboard is on. They stay still if
// they can, because the user may be reaching for Undo.
func (t *Toasts) keepClear() {
	if len(t.cards) == 0 || slices.ContainsFunc(t.cards, (*toastCard).held) {
		return
	}
	focus := t.focusBeneath()
	main, others := t.buttonsBeneath()
	for _, avoid := range [][]band{slices.Concat(focus, main, others), slices.Concat(focus, main), focus} {
		if lift, found := t.liftClearOf(avoid); found {
			t.liftTo(lift)
			return
		}
	}
}

func (t *Toasts) liftTo(lift float32) {
	if lift != t.lift {
		t.lift = lift
		t.Refresh()
	}
}

// liftClearOf returns the present lift if it covers none of the bands, or else the least that does not.
func (t *Toasts) liftClearOf(avoid []band) (lift float32, found bool) {
	foot, height := t.Size().Height-toastEdge(t.Size()), -toastGap
	for _, o := range t.parts() {
		height += o.Size().Height + toastGap
	}
	lifts := []float32{t.lift, 0}
	for _, b := range avoid {
		lifts = append(lifts, max(0, foot-b.top+toastGap))
	}
	slices.Sort(lifts[1:])
	for _, lift := range lifts {
		covered := band{foot - lift - height, height}
		if covered.top >= 0 && !slices.ContainsFunc(avoid, covered.overlaps) {
			return lift, true
		}
	}
	return 0, false
}

func (t *Toasts) focusBeneath() []band {
	path := pathTo(keyboard.canvas.Focused(), keyboard.canvas.Content())
	if path == nil || keyboard.unused {
		return nil
	}
	var at fyne.Position
	for _, o := range path {
		at = at.Add(o.Position())
	}
	if at.X+path[0].Size().Width <= t.cards[0].Position().X {
		return nil
	}
	part := band{0, path[0].Size().Height}
	if list, ok := path[0].(tall); ok {
		part = list.cursorBand()
	}
	return []band{{at.Y + part.top, part.height}}
}

// buttonsBeneath returns the heights of the buttons in the toasts' column.
func (t *Toasts) buttonsBeneath() (main, others []band) {
	eachPlaced(keyboard.canvas.Content(), fyne.Position{}, func(o fyne.CanvasObject, at fyne.Position) bool {
		b, ok := o.(*Button)
		switch {
		case !ok, at.X+b.Size().Width <= t.cards[0].Position().X:
		case b.Kind == Primary:
			main = append(main, band{at.Y, b.Size().Height})
		default:
			others = append(others, band{at.Y, b.Size().Height})
		}
		return o != t
	})
	return main, others
}

// toastEdge returns the margin between the toasts and the window's edges.
func toastEdge(window fyne.Size) float32 {
	if window.Width < toastWidth+2*look.Space24 {
		return look.Space8
	}
	return look.Space24
}
