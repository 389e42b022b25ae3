package uitest

import (
	"testing"

	"settle.example/settle/app/xwidget"
)

// LastDialog returns the dialog that was opened last.
func (d *Desk) LastDialog() Shown { return d.Dialogs[len(d.Dialogs)-1] }

// Answer presses one of the last dialog's own buttons.
func Answer(t *testing.T, d *Desk, verb string) {
	t.Helper()
	for _, v := range d.LastDialog().Verbs {
		if v.Text == verb {
			v.Do()
			return
		}
	}
	t.Fatalf("%q has no button %q", d.LastDialog().Title, verb)
}

// Choose selects an option wherever the last dialog has it.
func Choose(t *testing.T, d *Desk, label string) {
	t.Helper()
	dialog, found := d.LastDialog(), false
	pick := func(options []xwidget.Option, set func(string), changed func(xwidget.Option)) {
		for _, option := range options {
			if option.Label != label {
				continue
			}
			found = true
			set(option.Value)
			if changed != nil {
				changed(option)
			}
		}
	}
	for _, s := range All[*xwidget.Select](dialog.Content) {
		pick(s.Options, s.SetValue, s.OnChanged)
	}
	for _, g := range All[*xwidget.RadioGroup](dialog.Content) {
		pick(g.Options, g.SetValue, g.OnChanged)
	}
	if !found {
		t.Fatalf("%q has no option %q", dialog.Title, label)
	}
}
