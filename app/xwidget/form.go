package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
)

var _ fyne.Widget = (*Form)(nil)

// Form saves on Ctrl+S, and on Enter unless the focused widget handles it. In a dialog these keys trigger the Primary
// verb.
type Form struct {
	composite
	save func()
}

// NewForm returns a form around its fields.
func NewForm(save func(), content fyne.CanvasObject) *Form {
	f := &Form{save: save}
	f.compose(f, content)
	return f
}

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
		saveForm(o)
	}
}

// saveForm saves the form that contains o, and reports whether there is one.
func saveForm(o fyne.CanvasObject) bool {
	for _, outer := range pathInWindow(o) {
		if f, ok := outer.(*Form); ok {
			f.save()
			return true
		}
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
	if c == nil {
		return
	}
	unfoldErrors(frontOf(c))
	var first *Field
	var at fyne.Position
	eachShown(frontOf(c), func(o fyne.CanvasObject) {
		f, ok := o.(*Field)
		if !ok || f.Error == "" {
			return
		}
		if p := absolute(f); first == nil || p.Y < at.Y || p.Y == at.Y && p.X < at.X {
			first, at = f, p
		}
	})
	if first != nil {
		first.Focus()
	}
}
