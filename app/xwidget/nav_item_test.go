package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestNavItem(t *testing.T) {
	chosen := 0
	n := xwidget.NewNavItem(look.IconBookings, "Bookings", func() { chosen++ })
	show(t, n, 220, 60)
	test.Tap(n)
	n.TypedKey(key(fyne.KeySpace))
	if chosen != 2 {
		t.Errorf("chosen %d times, want 2", chosen)
	}
	n.SetCount(3)
	n.SetSelected(true)
	if got, want := n.AccessibilityLabel(), "Bookings, 3 waiting, current page"; got != want {
		t.Errorf("label %q, want %q", got, want)
	}
	wide := n.MinSize().Width
	n.SetCollapsed(true)
	if n.MinSize().Width >= wide {
		t.Error("a collapsed item is no narrower")
	}
}
