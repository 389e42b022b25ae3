package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*RadioGroup)(nil)
	_ fyne.Focusable  = (*RadioGroup)(nil)
	_ fyne.Accessible = (*RadioGroup)(nil)
	_ Input           = (*RadioGroup)(nil)
)

// RadioGroup selects one of a few visible options. Tab reaches the group, and the arrow keys select.
type RadioGroup struct {
	control
	Options []Option
	// Selected is the index of the chosen option, -1 for none.
	Selected int
	// OnChanged is called after a choice by the user.
	OnChanged func(Option)
	// Inline puts short options on one line, beside the label of their [Field]. Set it before making the field.
	Inline bool

	invalid bool
	over    int
}

// NewRadioGroup returns a group with nothing chosen.
func NewRadioGroup(options []Option, changed func(Option)) *RadioGroup {
	g := &RadioGroup{Options: options, Selected: -1, OnChanged: changed, over: -1}
	g.extend(g)
	return g
}

// Value returns the chosen option's value, or "" for none.
func (g *RadioGroup) Value() string {
	if g.Selected < 0 || g.Selected >= len(g.Options) {
		return ""
	}
	return g.Options[g.Selected].Value
}

// SetValue chooses the option with a value, or none, without calling OnChanged.
func (g *RadioGroup) SetValue(value string) {
	g.Selected = slices.IndexFunc(g.Options, func(o Option) bool { return o.Value == value })
	g.Refresh()
}

// FocusTarget returns the group itself.
func (g *RadioGroup) FocusTarget() fyne.Focusable { return g }

// SetInvalid gives the circles a red border, or removes it.
func (g *RadioGroup) SetInvalid(v bool) {
	g.invalid = v
	g.Refresh()
}

// Tapped chooses what is under the pointer.
func (g *RadioGroup) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) || g.disabled {
		return
	}
	focusClicked(g)
	g.choose(g.at(ev.Position))
}

// MouseMoved shows which option is under the pointer.
func (g *RadioGroup) MouseMoved(ev *desktop.MouseEvent) {
	if over := g.at(ev.Position); over != g.over {
		g.over = over
		g.Refresh()
	}
}

// MouseOut clears the hover state.
func (g *RadioGroup) MouseOut() {
	g.over = -1
	g.control.MouseOut()
}

// Cursor returns a hand.
func (g *RadioGroup) Cursor() desktop.Cursor {
	if g.disabled {
		return desktop.DefaultCursor
	}
	return desktop.PointerCursor
}

// TypedKey moves the choice with the arrow keys; Space chooses the first.
func (g *RadioGroup) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	switch {
	case g.disabled || len(g.Options) == 0:
		forwardKey(g, ev)
	case ev.Name == fyne.KeyDown || ev.Name == fyne.KeyRight:
		g.chooseByKey((g.Selected + 1) % len(g.Options))
	case ev.Name == fyne.KeyUp || ev.Name == fyne.KeyLeft:
		g.chooseByKey((max(0, g.Selected) + len(g.Options) - 1) % len(g.Options))
	case ev.Name == fyne.KeySpace:
		g.chooseByKey(max(0, g.Selected))
	default:
		forwardKey(g, ev)
	}
}

func (g *RadioGroup) chooseByKey(i int) {
	g.choose(i)
	reveal(g)
}

func (g *RadioGroup) choose(i int) {
	if i == g.Selected || i < 0 || i >= len(g.Options) {
		return
	}
	g.Selected = i
	clearError(g)
	g.Refresh()
	if g.OnChanged != nil {
		g.OnChanged(g.Options[i])
	}
	if g.Inline { // the answer may reveal another field
		relayoutAround(g)
	}
}

// at returns the option at a point, or -1.
func (g *RadioGroup) at(p fyne.Position) int {
	for i := range g.Options {
		corner, size := g.place(i, g.Size().Width)
		inColumn := !g.Inline || p.X < corner.X+size.Width
		if inColumn && p.Y >= corner.Y && p.Y < corner.Y+size.Height {
			return i
		}
	}
	return -1
}

// place returns where an option is in a group of some width, including the gap after it.
func (g *RadioGroup) place(i int, width float32) (fyne.Position, fyne.Size) {
	if g.onOneLine(width) {
		return fyne.NewPos(g.left(i), 0), fyne.NewSize(g.left(i+1)-g.left(i), choiceHeight)
	}
	top := g.topAt(i, width)
	return fyne.NewPos(0, top), fyne.NewSize(width, g.topAt(i+1, width)-top)
}

// onOneLine takes a width of zero to mean as much as is needed.
func (g *RadioGroup) onOneLine(width float32) bool {
	return g.Inline && (width == 0 || width >= g.preferredWidth())
}

// left returns where an option begins on one line.
func (g *RadioGroup) left(i int) (x float32) {
	for _, o := range g.Options[:i] {
		x += ceil(choiceWidth(o.Label, o.Note)) + look.Space24
	}
	return x
}

// typed makes a dialog ask before it discards a list of answers.
func (g *RadioGroup) typed() string {
	if !g.Inline || g.disabled {
		return ""
	}
	return g.Value()
}

const choiceGap float32 = 4

// top returns where an option begins.
func (g *RadioGroup) top(i int) float32 { return g.topAt(i, g.Size().Width) }

func (g *RadioGroup) cursorBand() band {
	if g.onOneLine(g.Size().Width) {
		return band{0, choiceHeight}
	}
	i := max(0, min(g.Selected, len(g.Options)))
	return band{g.top(i), max(0, g.top(min(i+1, len(g.Options)))-g.top(i)-choiceGap)}
}

// HeightFor returns the height of the options at a width.
func (g *RadioGroup) HeightFor(width float32) float32 {
	if g.onOneLine(width) {
		return choiceHeight
	}
	return max(0, g.topAt(len(g.Options), width)-choiceGap)
}

func (g *RadioGroup) topAt(i int, width float32) float32 {
	var y float32
	for _, o := range g.Options[:i] {
		y += choiceHeightFor(o.Label, o.Note, width) + choiceGap
	}
	return y
}

// AccessibilityLabel returns the question and what is chosen.
func (g *RadioGroup) AccessibilityLabel() string { return g.withQuestion(g.answer()) }

func (g *RadioGroup) answer() string {
	if g.Selected < 0 || g.Selected >= len(g.Options) {
		return "Nothing selected"
	}
	return g.Options[g.Selected].Label + ", selected"
}

// AccessibilityRole says that this is a button.
func (g *RadioGroup) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// CreateRenderer is called by Fyne.
func (g *RadioGroup) CreateRenderer() fyne.WidgetRenderer {
	r := &radioRenderer{g: g}
	r.Refresh()
	return r
}

type radioRenderer struct {
	objects
	g     *RadioGroup
	marks []*choiceMarks
}

func (r *radioRenderer) MinSize() fyne.Size {
	return fyne.NewSize(min(r.g.preferredWidth(), choiceLeast), r.g.HeightFor(0))
}

func (g *RadioGroup) preferredWidth() (w float32) {
	if g.Inline {
		return g.left(len(g.Options))
	}
	for _, o := range g.Options {
		w = max(w, choiceWidth(o.Label, o.Note))
	}
	return w
}

func (r *radioRenderer) Layout(size fyne.Size) {
	r.objects = nil
	for i, m := range r.marks {
		at, space := r.g.place(i, size.Width)
		m.layout(at.Y, space.Width)
		for _, o := range m.objects() {
			o.Move(o.Position().AddXY(at.X, 0))
		}
		r.objects = append(r.objects, m.objects()...)
	}
}

func (r *radioRenderer) Refresh() {
	g := r.g
	for len(r.marks) < len(g.Options) {
		r.marks = append(r.marks, newChoiceMarks(true))
	}
	r.marks = r.marks[:len(g.Options)]
	for i, o := range g.Options {
		focused := g.marked() && (i == g.Selected || g.Selected < 0 && i == 0)
		r.marks[i].paint(g.Theme(), o.Label, o.Note, choiceState{
			focused: focused, hovered: i == g.over, on: i == g.Selected,
			invalid: g.invalid, disabled: g.disabled, round: true,
		})
	}
	r.Layout(g.Size())
	canvas.Refresh(g)
}
