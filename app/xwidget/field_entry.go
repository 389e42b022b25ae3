package xwidget

import (
	"runtime"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/desktop/fault"
)

// entry extends Fyne's entry. It reports focus and unhandled keys to its owner, and forwards the shell's shortcuts.
type entry struct {
	widget.Entry
	// label says what to enter, for screen readers.
	label func() string
	// question is the label without its hint and error. It may be nil.
	question func() string
	onFocus  func(bool)
	// onCommit is called when Enter or a button commits the text without moving the focus.
	onCommit func()
	// onKey reports whether it handled the key.
	onKey func(*fyne.KeyEvent) bool
	// takesTab sends Tab to onKey.
	takesTab bool
}

func newEntry(lines int) *entry {
	e := &entry{}
	e.Wrapping = fyne.TextWrap(fyne.TextTruncateClip)
	if lines > 1 {
		e.MultiLine = true
		e.Wrapping = fyne.TextWrapWord
		e.SetMinRowsVisible(lines)
	}
	e.ExtendBaseWidget(e)
	return e
}

// CreateRenderer draws as Fyne's entry does.
func (e *entry) CreateRenderer() fyne.WidgetRenderer {
	return withUnthemedParts(e.Entry.CreateRenderer())
}

// AccessibilityLabel names the field. It never reads out the text, which may be a passphrase.
func (e *entry) AccessibilityLabel() string { return e.label() }

// AccessibilityRole says that this is text. Fyne has no role for a field.
func (e *entry) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// AcceptsTab reports whether the owner handles Tab. Otherwise it goes to the next field.
func (e *entry) AcceptsTab() bool { return e.takesTab }

// selectLine leaves a longer text alone, because one key would then lose it all.
func (e *entry) selectLine() {
	if !e.MultiLine && e.Text != "" {
		e.Entry.TypedShortcut(&fyne.ShortcutSelectAll{})
	}
}

// FocusGained notifies the owner. After Tab, typing replaces a single line.
func (e *entry) FocusGained() {
	e.Entry.FocusGained()
	if keyboard.tabbed && !keyboard.unused {
		e.selectLine()
	}
	if e.onFocus != nil {
		e.onFocus(true)
	}
	focusArrived(e)
}

// FocusLost notifies the owner.
func (e *entry) FocusLost() {
	defer fault.Recover()
	e.Entry.FocusLost()
	if e.onFocus != nil {
		e.onFocus(false)
	}
}

// TypedRune edits the text, which notifies the owner.
func (e *entry) TypedRune(r rune) {
	defer fault.Recover()
	if r != ' ' || !keyboard.pressing {
		e.Entry.TypedRune(r)
	}
}

// TypedKey offers the key to the owner, then edits, then forwards it if unhandled.
func (e *entry) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	if e.onKey != nil && e.onKey(ev) {
		return
	}
	submits := isEnter(ev) && !e.MultiLine
	if submits && e.onCommit != nil {
		e.onCommit()
	}
	switch {
	case ev.Name == fyne.KeyEscape, ev.Name == fyne.KeyF1, submits && e.OnSubmitted == nil,
		!e.MultiLine && (ev.Name == fyne.KeyPageUp || ev.Name == fyne.KeyPageDown):
		forwardKey(e, ev)
	default:
		e.Entry.TypedKey(ev)
	}
}

// TypedShortcut handles editing shortcuts and forwards others, such as Ctrl+K, to the canvas.
func (e *entry) TypedShortcut(s fyne.Shortcut) {
	defer fault.Recover()
	if custom, ok := s.(*desktop.CustomShortcut); ok && !edits(custom) {
		if c, ok := canvasOf(e).(fyne.Shortcutable); ok {
			c.TypedShortcut(s)
		}
		return
	}
	e.Entry.TypedShortcut(s)
}

// edits reports whether a key with Ctrl or Alt moves in a text or changes it.
func edits(key *desktop.CustomShortcut) bool {
	switch key.KeyName {
	case fyne.KeyLeft: // Alt+Left goes back a page, but on macOS a word
		return key.Modifier != fyne.KeyModifierAlt || runtime.GOOS == "darwin"
	case fyne.KeyRight, fyne.KeyUp, fyne.KeyDown, fyne.KeyHome, fyne.KeyEnd,
		fyne.KeyBackspace, fyne.KeyDelete, fyne.KeyInsert:
		return true
	}
	return false
}
