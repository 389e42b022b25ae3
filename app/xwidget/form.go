package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/internal/fault"
)

var _ fyne.Widget = (*Form)(nil)

// Form saves on Ctrl+S, and on Enter unless the focused widget handles it. In a dialog these keys trigger the Primary
// verb.
type Form struct {
	composite
	// OnCtrlS, if set, handles Ctrl+S instead. A wizard needs it, because Enter goes to its next step.
	OnCtrlS func()

	save func()
}

// NewForm returns a form around its fields.
func NewForm(save func(), content fyne.CanvasObject) *Form {
	f := &Form{save: save}
	f.compose(f, content)
	return f
}

// CreateRenderer is called by Fyne.
func (f *Form) CreateRenderer() fyne.WidgetRenderer {
	forms[f] = struct{}{}
	return &formRenderer{f.composite.CreateRenderer(), f}
}

type formRenderer struct {
	fyne.WidgetRenderer
	f *Form
}

func (r *formRenderer) Destroy() { delete(forms, r.f) }

// forms and fields register what is shown, because a Fyne object does not know its parent. Only the UI goroutine uses
// them.
var (
	forms  = map[*Form]struct{}{}
	fields = map[*Field]struct{}{}
)

// SaveKey is the key for [Save], with Ctrl.
var SaveKey = &desktop.CustomShortcut{KeyName: fyne.KeyS, Modifier: fyne.KeyModifierShortcutDefault}

// Save triggers the open dialog's Primary verb, or saves the focused form.
func Save(c fyne.Canvas) {
	defer fault.Recover()
	commitFocused(c)
	if top := c.Overlays().Top(); top != nil {
		if d, ok := top.(*Dialog); ok {
			d.handleKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		}
		return
	}
	if o, ok := c.Focused().(fyne.CanvasObject); ok {
		saveForm(o, true)
	}
}

// saveForm saves the form that contains o, and reports whether there is one.
func saveForm(o fyne.CanvasObject, ctrl bool) bool {
	for f := range forms {
		if !f.Visible() || !within(o, f) {
			continue
		}
		if ctrl && f.OnCtrlS != nil {
			f.OnCtrlS()
		} else {
			f.save()
		}
		return true
	}
	return false
}

// commitFocused commits the focused field's text, as focus loss would. Pressing a button does not move the focus.
func commitFocused(c fyne.Canvas) {
	if c == nil {
		return
	}
	if e, ok := c.Focused().(*entry); ok && e.onCommit != nil {
		e.onCommit()
	}
}

// focusFirstError focuses the first invalid field and scrolls it into view.
func focusFirstError(c fyne.Canvas) {
	var first *Field
	var at fyne.Position
	for f := range fields {
		if f.Error == "" || !f.Visible() || !onTop(c, f) {
			continue
		}
		if p := absolute(f); first == nil || p.Y < at.Y || p.Y == at.Y && p.X < at.X {
			first, at = f, p
		}
	}
	if first != nil {
		first.Focus()
	}
}

// onTop reports whether o is in the topmost overlay, or on the page if no overlay is open.
func onTop(c fyne.Canvas, o fyne.CanvasObject) bool {
	if c == nil {
		return false
	}
	background := c.Content()
	if top := c.Overlays().Top(); top != nil {
		background = top
	}
	return background != nil && within(o, background)
}

// within reports whether o is inside another object, by testing whether it moves with it.
func within(o, outer fyne.CanvasObject) bool {
	at := outer.Position()
	before := absolute(o)
	outer.Move(at.AddXY(0, 1))
	after := absolute(o)
	outer.Move(at)
	return before != after
}
