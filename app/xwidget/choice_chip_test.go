package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestChipTurnsOver(t *testing.T) {
	var told []bool
	c := xwidget.NewChip(look.IconWifi, "Wi-Fi", func(on bool) { told = append(told, on) })
	w := show(t, xwidget.Flow(8, c), 400, 80)
	before := c.Size()
	test.Tap(c)
	w.Canvas().FocusNext()
	press(w, fyne.KeySpace, fyne.KeyReturn)
	if !c.On || len(told) != 3 || told[0] != true || told[1] != false {
		t.Errorf("on is %v after three turns, told %v", c.On, told)
	}
	if c.Size() != before || c.MinSize() != before {
		t.Errorf("turned on it is %v, was %v", c.Size(), before)
	}
	if c.AccessibilityLabel() != "Wi-Fi, on" {
		t.Errorf("reads %q", c.AccessibilityLabel())
	}
	c.SetOn(false)
	c.Disable()
	test.Tap(c)
	if c.On || len(told) != 3 {
		t.Error("SetOn tells, or a disabled chip turns over")
	}
}
