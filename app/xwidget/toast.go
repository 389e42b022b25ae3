package xwidget

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/look"
)

// Toast is a transient message.
type Toast struct {
	Kind    BannerKind
	Message string
	// Action, when set, is on a button that calls OnAction and removes the toast: "Undo", "Show it".
	Action   string
	Icon     look.Icon
	OnAction func()
	// NoShortcut keeps [Toasts.Act] away from an action that undoes nothing.
	NoShortcut bool
	// Stays keeps the toast until it is closed by the user, as an error should be.
	Stays bool
}

const (
	// ToastsSeen is how many toasts are shown at once.
	ToastsSeen = 3
	// ToastTime is how long one is shown; one with an action half as long again.
	ToastTime = 8 * time.Second

	toastWidth float32 = 400
	toastGap   float32 = 12
)

var _ fyne.Widget = (*Toasts)(nil)

// Toasts is a layer over the window. It stacks toasts at its edge, newest lowest, above pinned objects such as
// a [ProgressPanel]. It takes no focus, and clicks pass through its empty area.
type Toasts struct {
	widget.BaseWidget
	after  After
	cards  []*toastCard
	pinned []fyne.CanvasObject
	place  toastPlace // see keepClear
}

// NewToasts returns an empty layer. RealTime is the usual clock.
func NewToasts(after After) *Toasts {
	t := &Toasts{after: after}
	t.ExtendBaseWidget(t)
	return t
}

// Add shows a toast and returns a function that removes it. It replaces a toast with the same message.
func (t *Toasts) Add(toast Toast) (dismiss func()) {
	if i := slices.IndexFunc(t.cards, func(c *toastCard) bool { return c.toast.Message == toast.Message }); i >= 0 {
		t.remove(t.cards[i])
	}
	if len(t.cards) >= ToastsSeen {
		t.remove(t.oldest())
	}
	c := newToastCard(toast)
	c.close, c.presses = func() { t.remove(c) }, keyboard.presses
	t.cards = append(t.cards, c)
	t.arm(c)
	t.Refresh()
	if keyboard.canvas != nil {
		keyboard.toasts = t
		t.keepClear()
	}
	return c.close
}

// oldest returns the first toast that can expire, or else the first.
func (t *Toasts) oldest() *toastCard {
	if i := slices.IndexFunc(t.cards, func(c *toastCard) bool { return !c.toast.Stays }); i >= 0 {
		return t.cards[i]
	}
	return t.cards[0]
}

// arm starts a toast's timer. A hovered or focused toast does not expire.
func (t *Toasts) arm(c *toastCard) {
	if c.toast.Stays || t.after == nil {
		return
	}
	wait := ToastTime
	if c.toast.Action != "" {
		wait += ToastTime / 2
	}
	c.stop = t.after(wait, func() {
		if c.held() {
			t.arm(c)
			return
		}
		t.remove(c)
	})
}

func (t *Toasts) remove(c *toastCard) {
	i := slices.Index(t.cards, c)
	if i < 0 {
		return
	}
	if c.stop != nil {
		c.stop()
	}
	if on := canvasOf(t); on != nil && c.focused() {
		on.Unfocus()
	}
	t.cards = slices.Delete(t.cards, i, i+1)
	if len(t.cards) == 0 {
		t.place = toastPlace{}
	}
	t.Refresh()
}

// TurnPage removes the messages about the page that is closing. It keeps any that offers to undo or resume work, and the
// result of the press that turned the page. An error gets the usual time, because it may only just have appeared.
func (t *Toasts) TurnPage() {
	for _, c := range slices.Clone(t.cards) {
		switch {
		case c.presses == keyboard.presses, c.toast.Action != "" && (c.toast.Stays || !c.toast.NoShortcut):
		case c.toast.Stays:
			c.toast.Stays = false
			t.arm(c)
		default:
			t.remove(c)
		}
	}
}

// Act runs the action of the newest toast that has one, as Ctrl+Z should, and reports whether there was one.
func (t *Toasts) Act() bool {
	for _, c := range slices.Backward(t.cards) {
		if c.toast.Action != "" && !c.toast.NoShortcut {
			c.act()
			return true
		}
	}
	return false
}

// Dismiss removes the newest toast, as Escape should.
func (t *Toasts) Dismiss() {
	if n := len(t.cards); n > 0 {
		t.remove(t.cards[n-1])
	}
}

// Pin shows something in the corner until it is unpinned.
func (t *Toasts) Pin(o fyne.CanvasObject) {
	t.pinned = append(t.pinned, o)
	t.Refresh()
}

// Unpin removes what was pinned.
func (t *Toasts) Unpin(o fyne.CanvasObject) {
	if i := slices.Index(t.pinned, o); i >= 0 {
		t.pinned = slices.Delete(t.pinned, i, i+1)
		t.Refresh()
	}
}

func (t *Toasts) parts() (all []fyne.CanvasObject) {
	for _, c := range t.cards {
		all = append(all, c)
	}
	return append(all, t.pinned...)
}

// CreateRenderer is called by Fyne.
func (t *Toasts) CreateRenderer() fyne.WidgetRenderer {
	r := &toastsRenderer{t: t}
	r.Refresh()
	return r
}

type toastsRenderer struct {
	objects
	t *Toasts
}

func (r *toastsRenderer) MinSize() fyne.Size { return fyne.Size{} }

func (r *toastsRenderer) Layout(fyne.Size) {
	box := r.t.boxAt(r.t.place)
	for _, o := range r.objects {
		h := HeightFor(o, box.w)
		setBounds(o, box.x, box.y, box.w, h)
		box.y += h + toastGap
	}
}

func (r *toastsRenderer) Refresh() {
	r.objects = r.t.parts()
	for _, o := range r.objects {
		o.Refresh()
	}
	r.Layout(r.t.Size())
	if c := canvasOf(r.t); c != nil {
		c.Refresh(r.t)
	}
}
