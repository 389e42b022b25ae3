package xwidget_test

import (
	"testing"

	"settle.example/settle/app/xwidget"
)

func TestBanner(t *testing.T) {
	b := xwidget.NewBanner(xwidget.BannerError, "The file could not be read", "Choose another.")
	w := show(t, b, 500, 200)
	if got, want := b.AccessibilityLabel(), "Error: The file could not be read: Choose another."; got != want {
		t.Errorf("label %q, want %q", got, want)
	}
	w.Canvas().FocusNext()
	if w.Canvas().Focused() != nil {
		t.Error("a banner without actions takes the focus")
	}
	b.Set(xwidget.BannerOffline, "", "Working offline.")
	if got, want := b.AccessibilityLabel(), "Offline: Working offline."; got != want {
		t.Errorf("label %q, want %q", got, want)
	}
}
