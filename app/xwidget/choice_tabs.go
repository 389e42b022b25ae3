package xwidget

import (
	"fmt"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*Tabs)(nil)
	_ fyne.Focusable  = (*Tabs)(nil)
	_ fyne.Accessible = (*Tabs)(nil)
	_ WidthAware      = (*Tabs)(nil)
)

// Tabs changes a page's view. The Tab key reaches the row, the arrow keys move along it, and Enter or Space opens a
// view. In a narrow window the row wraps.
type Tabs struct {
	control
	Options []Option
	// Current is the value of the view that is shown. The page sets it, because it may refuse to leave a view.
	Current string
	// OnChosen is called when the user asks for another view.
	OnChosen func(value string)

	cursor, over int
}

// NewTabs returns a row of tabs. None is underlined if none has the current value.
func NewTabs(options []Option, current string, chosen func(value string)) *Tabs {
	t := &Tabs{Options: options, Current: current, OnChosen: chosen, over: -1}
	t.extend(t)
	return t
}

// SetCurrent underlines the tab with a value, without calling OnChosen.
func (t *Tabs) SetCurrent(value string) {
	t.Current = value
	t.Refresh()
}

func (t *Tabs) selected() int {
	return slices.IndexFunc(t.Options, func(o Option) bool { return o.Value == t.Current })
}

// FocusGained puts the focus on the current tab.
func (t *Tabs) FocusGained() {
	t.cursor = max(0, t.selected())
	t.control.FocusGained()
}

// Tapped opens the view under the pointer.
func (t *Tabs) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	t.choose(t.at(ev.Position))
}

// MouseMoved shows which tab is under the pointer.
func (t *Tabs) MouseMoved(ev *desktop.MouseEvent) {
	if over := t.at(ev.Position); over != t.over {
		t.over = over
		t.Refresh()
	}
}

// MouseOut clears the hover state.
func (t *Tabs) MouseOut() {
	t.over = -1
	t.control.MouseOut()
}

// Cursor returns a hand over a tab.
func (t *Tabs) Cursor() desktop.Cursor {
	if t.over < 0 {
		return desktop.DefaultCursor
	}
	return desktop.PointerCursor
}

// TypedKey moves along the tabs, or opens the one with the focus.
func (t *Tabs) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	n := max(1, len(t.Options))
	switch ev.Name {
	case fyne.KeyRight:
		t.cursor = (t.cursor + 1) % n
	case fyne.KeyLeft:
		t.cursor = (t.cursor + n - 1) % n
	case fyne.KeyHome:
		t.cursor = 0
	case fyne.KeyEnd:
		t.cursor = n - 1
	case fyne.KeySpace, fyne.KeyReturn, fyne.KeyEnter:
		c := canvasOf(t)
		t.choose(t.cursor)
		refocusTabs(c)
	default:
		forwardKey(t, ev)
	}
	t.Refresh()
}

// refocusTabs keeps the keyboard on the tabs when the chosen view is a new page that has not taken the focus.
func refocusTabs(c fyne.Canvas) {
	if c == nil || !FocusIsFree(c) || c.Overlays().Top() != nil {
		return
	}
	eachPart(c.Content(), func(o fyne.CanvasObject) {
		if t, ok := o.(*Tabs); ok {
			c.Focus(t)
		}
	})
}

func (t *Tabs) choose(i int) {
	if t.disabled || i < 0 || i >= len(t.Options) || i == t.selected() || t.OnChosen == nil {
		return
	}
	commitFocused(canvasOf(t))
	t.cursor = i
	t.OnChosen(t.Options[i].Value)
}

// AccessibilityLabel names the tab with the focus, or else the current one.
func (t *Tabs) AccessibilityLabel() string {
	i := max(0, t.selected())
	if t.focused {
		i = t.cursor
	}
	if i >= len(t.Options) {
		return "Tabs"
	}
	label := fmt.Sprintf("%s, tab %d of %d", t.Options[i].Label, i+1, len(t.Options))
	if i == t.selected() {
		label += ", selected"
	}
	return label
}

// AccessibilityRole says that this is a button. Fyne has no role for a tab.
func (t *Tabs) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

const tabHeight, tabSide float32 = 36, 12

// tabWidth leaves space for bold text, so that opening a view moves nothing.
func tabWidth(o Option) float32 { return ceil(font{look.TextBody, true}.advance(o.Label)) + 2*tabSide }

// places returns the top left corner of each tab at a width. A row without a width yet has room for all of them.
func (t *Tabs) places(width float32) []fyne.Position {
	all, next := make([]fyne.Position, len(t.Options)), fyne.Position{}
	for i, o := range t.Options {
		if width > 0 && next.X > 0 && next.X+tabWidth(o) > width {
			next = fyne.NewPos(0, next.Y+tabHeight)
		}
		all[i], next = next, next.AddXY(tabWidth(o), 0)
	}
	return all
}

// at returns the tab at a position, or -1.
func (t *Tabs) at(p fyne.Position) int {
	for i, corner := range t.places(t.Size().Width) {
		if in := p.Subtract(corner); in.X >= 0 && in.X < tabWidth(t.Options[i]) && in.Y >= 0 && in.Y < tabHeight {
			return i
		}
	}
	return -1
}

// HeightFor returns the height of the tabs at a width.
func (t *Tabs) HeightFor(width float32) float32 {
	if len(t.Options) == 0 {
		return 0
	}
	return t.places(width)[len(t.Options)-1].Y + tabHeight
}

func (t *Tabs) preferredWidth() (w float32) {
	for _, o := range t.Options {
		w += tabWidth(o)
	}
	return w
}

// CreateRenderer is called by Fyne.
func (t *Tabs) CreateRenderer() fyne.WidgetRenderer {
	r := &tabsRenderer{t: t, rule: canvas.NewRectangle(noColour)}
	r.Refresh()
	return r
}

type tabsRenderer struct {
	objects
	t     *Tabs
	rule  *canvas.Rectangle
	faces []tabFace
}

type tabFace struct {
	background, bar *canvas.Rectangle
	text            *canvas.Text
}

func (r *tabsRenderer) MinSize() fyne.Size {
	var widest float32
	for _, o := range r.t.Options {
		widest = max(widest, tabWidth(o))
	}
	return fyne.NewSize(widest, r.t.HeightFor(r.t.Size().Width))
}

func (r *tabsRenderer) Layout(size fyne.Size) {
	setBounds(r.rule, 0, r.t.HeightFor(size.Width)-1, size.Width, 1)
	for i, p := range r.t.places(size.Width)[:min(len(r.faces), len(r.t.Options))] {
		f, w := r.faces[i], tabWidth(r.t.Options[i])
		setBounds(f.background, p.X, p.Y, w, tabHeight)
		setBounds(f.bar, p.X, p.Y+tabHeight-look.ButtonEdge, w, look.ButtonEdge)
		setTextBounds(f.text, p.X, p.Y, w, tabHeight-2)
	}
}

func (r *tabsRenderer) Refresh() {
	t, selected := r.t, r.t.selected()
	for len(r.faces) < len(t.Options) {
		r.faces = append(r.faces, tabFace{canvas.NewRectangle(noColour), canvas.NewRectangle(noColour), newText(look.TextBody, false)})
	}
	r.objects = objects{r.rule}
	paint(r.rule, t.themeColour(look.ColorBorder), nil, 0)
	for i, o := range t.Options {
		background, bar, words := noColour, noColour, t.themeColour(look.ColorLink)
		switch {
		case t.marked() && i == t.cursor:
			background, words = t.themeColour(look.ColorFocus), t.themeColour(look.ColorFocusText)
			bar = words
		case i == selected:
			bar, words = t.themeColour(look.ColorMark), t.themeColour(look.ColorText)
		case i == t.over:
			bar, words = t.themeColour(look.ColorBorder), t.themeColour(look.ColorLinkHover)
		}
		f := r.faces[i]
		paint(f.background, background, nil, 0)
		paint(f.bar, bar, nil, 0)
		f.text.Alignment, f.text.TextStyle.Bold = fyne.TextAlignCenter, i == selected
		write(f.text, o.Label, words)
		r.objects = append(r.objects, f.background, f.bar, f.text)
	}
	r.Layout(t.Size())
	canvas.Refresh(t)
}
