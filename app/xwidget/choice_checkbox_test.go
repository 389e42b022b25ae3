package xwidget_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
)

func TestCheckBox(t *testing.T) {
	var told []bool
	c := xwidget.NewCheckBox("Wi-Fi", func(v bool) { told = append(told, v) })
	w := show(t, c, 200, 40)
	test.Tap(c)
	if focused(w) != fyne.Focusable(c) {
		t.Error("a click does not give the box the keyboard")
	}
	c.TypedKey(key(fyne.KeySpace))
	c.SetChecked(true)
	c.Disable()
	test.Tap(c)
	c.TypedKey(key(fyne.KeySpace))
	if !slices.Equal(told, []bool{true, false}) || !c.Checked {
		t.Errorf("told %v, ticked %v", told, c.Checked)
	}
	if got := c.AccessibilityLabel(); got != "Wi-Fi, ticked" {
		t.Errorf("label %q", got)
	}
}

func TestCheckGroup(t *testing.T) {
	var told []string
	g := xwidget.NewCheckGroup(xwidget.Options("Wi-Fi", "Desk", "Lock"), true, func(v []string) { told = v })
	w := show(t, xwidget.VBox(0, g), 600, 200)
	g.SetValues("Lock")
	w.Canvas().Focus(g.FocusTarget())
	press(w, fyne.KeySpace)
	if !slices.Equal(told, []string{"Wi-Fi", "Lock"}) {
		t.Errorf("told %v", told)
	}
	if xwidget.NewCheckGroup(nil, false, nil).FocusTarget() != nil {
		t.Error("an empty group has something to focus")
	}
}
