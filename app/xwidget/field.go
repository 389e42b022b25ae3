package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*Field)(nil)
	_ fyne.Accessible = (*Field)(nil)
)

// Field is a form control with its label, hint and validation error.
type Field struct {
	composite
	Label string
	// Hint says what to enter, under the label.
	Hint string
	// Error, when set, shows under the hint with a red bar at the left.
	Error string
	// Control is the input.
	Control Input
	// Key is the name by which a refusal points at this field. It may be empty.
	Key string

	label, hint, err *Text
	bar              *Surface
	body             *inset
}

// NewField returns a form group. Hint may be "".
func NewField(label, hint string, control Input) *Field {
	f := &Field{
		Label: label, Hint: hint, Control: control,
		label: NewText(Strong, label), hint: NewText(Muted, hint), err: NewText(Strong, ""), bar: NewSurface(look.Danger.Line()),
	}
	f.err.Color = look.ColorError
	f.bar.Least = fyne.NewSize(look.ButtonEdge, 1)
	body := Inset(0, 0, 0, 0, VBox(0, f.label, f.hint, f.err, Inset(6, 0, 0, 0, container.New(&fixedWidth{}, control))))
	if g, ok := control.(*RadioGroup); ok && g.Inline {
		body.Objects[0] = container.New(&headerLayout{least: choiceLeast, centred: true, share: 0.55}, VBox(0, f.label, f.hint, f.err), g)
	}
	f.body = body.Layout.(*inset)
	if label != "" {
		ask(control, func() string { return f.Label })
		if e, ok := control.FocusTarget().(*entry); ok && e.question != nil {
			e.label = func() string { return f.withNotes(e.question()) }
		}
	}
	f.sync = f.fill
	f.compose(f, container.New(&barred{}, f.bar, body))
	return f
}

// SetError shows a validation error; "" clears it. The form's first invalid field is focused and scrolled into view.
func (f *Field) SetError(sentence string) {
	if f.Error != "" || sentence != "" { // the same words may now be about another part
		f.Error = sentence
		f.Control.SetInvalid(sentence != "")
		f.Refresh()
	}
	if sentence != "" {
		focusFirstError(canvasOf(f))
	}
}

// clearError removes the error of a choice that has been changed, or the new answer would seem to be refused.
func clearError(choice Input) {
	for _, outer := range pathInWindow(choice) {
		if f, ok := outer.(interface{ asField() *Field }); ok && f.asField().Control == choice && f.asField().Error != "" {
			f.asField().SetError("")
			relayoutAround(outer)
		}
	}
}

// WithKey sets Key and returns f.
func (f *Field) WithKey(key string) *Field {
	f.Key = key
	return f
}

// Check shows or clears err's message, and reports whether err is nil.
func (f *Field) Check(err error) bool {
	if err != nil {
		f.SetError(err.Error())
		return false
	}
	f.SetError("")
	return true
}

// Focus focuses the control and scrolls the whole field into view.
func (f *Field) Focus() {
	if c := canvasOf(f); c != nil && f.Error != "" {
		unfoldErrors(frontOf(c))
	}
	focusOn(f.Control.FocusTarget())
	if o, ok := f.Control.FocusTarget().(fyne.CanvasObject); ok {
		reveal(o) // even if it had the focus
	}
}

// Tapped focuses the control as Tab does, after a click on its label or hint.
func (f *Field) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) || isDisabled(f.Control.FocusTarget()) {
		return
	}
	useKeyboard(false)
	focusClicked(f.Control.FocusTarget())
	if input, ok := f.Control.FocusTarget().(*entry); ok {
		input.selectLine()
	}
}

// TappedSecondary offers to copy the label, hint or error.
func (f *Field) TappedSecondary(ev *fyne.PointEvent) {
	defer fault.Recover()
	offerCopy(f, ev)
}

func (f *Field) fill() {
	f.label.Content = f.Label
	f.hint.Content, f.hint.Hidden = f.Hint, f.Hint == ""
	f.err.Content, f.err.Hidden = "Error: "+f.Error, f.Error == ""
	f.bar.Hidden = f.Error == ""
	f.body.left = 0
	if f.Error != "" {
		f.body.left = look.Space16
	}
}

// AccessibilityLabel reads out the label, the hint and the error.
func (f *Field) AccessibilityLabel() string { return f.withNotes(f.Label) }

func (f *Field) withNotes(s string) string {
	if f.Hint != "" {
		s += ". " + f.Hint
	}
	if f.Error != "" {
		s += ". Error: " + f.Error
	}
	return s
}

// AccessibilityRole says that this is a container.
func (f *Field) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleContainer }

// fixedWidth gives an input its preferred width, or else the full width.
type fixedWidth struct{ grow }

func (l *fixedWidth) of(o fyne.CanvasObject, width float32) float32 {
	if n, ok := o.(narrow); ok && n.fixedWidth() > 0 {
		return min(width, n.fixedWidth())
	}
	return width
}

func (l *fixedWidth) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	return HeightFor(objs[0], l.of(objs[0], width))
}

func (l *fixedWidth) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	setBounds(objs[0], 0, 0, l.of(objs[0], size.Width), size.Height)
}

// barred draws its first object as a bar along the left of its second.
type barred struct{}

func (barred) MinSize(objs []fyne.CanvasObject) fyne.Size { return objs[1].MinSize() }

func (barred) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	return HeightFor(objs[1], width)
}

func (barred) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	setBounds(objs[0], 0, 0, look.ButtonEdge, size.Height)
	setBounds(objs[1], 0, 0, size.Width, size.Height)
}
