package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
)

func TestRadioGroup(t *testing.T) {
	var told []string
	g := xwidget.NewRadioGroup([]xwidget.Option{{Value: "a", Label: "Yes", Note: "With a hint"}, {Value: "b", Label: "No"}, {Value: "c", Label: "Both"}},
		func(o xwidget.Option) { told = append(told, o.Value) })
	w := show(t, xwidget.VBox(0, g), 300, 200)
	if g.AccessibilityLabel() != "Nothing selected" {
		t.Errorf("label %q", g.AccessibilityLabel())
	}
	w.Canvas().FocusNext()
	press(w, fyne.KeyDown, fyne.KeyDown, fyne.KeyUp, fyne.KeyUp, fyne.KeyUp)
	if got := strings.Join(told, ""); got != "abacb" {
		t.Errorf("arrows chose %q", got)
	}
	test.TapAt(g, fyne.NewPos(10, 10))
	if g.Value() != "a" {
		t.Errorf("a click chose %q, want the first", g.Value())
	}
	test.TapAt(g, fyne.NewPos(10, 56+4+10))
	if g.Value() != "b" {
		t.Errorf("a click chose %q, want the second", g.Value())
	}
	g.SetValue("none of these")
	if g.Value() != "" {
		t.Errorf("an unknown value chose %q", g.Value())
	}
	g.Disable()
	test.TapAt(g, fyne.NewPos(10, 10))
	if g.Value() != "" {
		t.Error("a disabled group chooses")
	}
}
