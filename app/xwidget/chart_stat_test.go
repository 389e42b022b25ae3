package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestStatTileIsSkippedUnlessItOpensSomething(t *testing.T) {
	opened := 0
	plain := xwidget.NewStatTile(look.Info, "Rooms available tonight", "38", "of 112 offered", nil)
	open := xwidget.NewStatTile(look.Danger, "Waiting", "7", "", func() { opened++ })
	w := show(t, xwidget.Columns(2, 200, 20, plain, open), 600, 160)
	w.Canvas().FocusNext()
	if w.Canvas().Focused() != fyne.Focusable(open) {
		t.Fatal("Tab does not go to the tile that opens something")
	}
	open.TypedKey(key(fyne.KeyReturn))
	test.Tap(plain)
	if opened != 1 {
		t.Errorf("opened %d times, want 1", opened)
	}
	if got, want := plain.AccessibilityLabel(), "Rooms available tonight: 38, of 112 offered"; got != want {
		t.Errorf("label %q, want %q", got, want)
	}
	if plain.AccessibilityRole() == open.AccessibilityRole() {
		t.Error("a plain tile and an opening one have the same role")
	}
	plain.Set(look.Success, "40", "of 115 offered")
	if got, want := plain.AccessibilityLabel(), "Rooms available tonight: 40, of 115 offered"; got != want {
		t.Errorf("label %q, want %q", got, want)
	}
}
