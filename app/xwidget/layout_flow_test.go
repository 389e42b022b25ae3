package xwidget_test

import (
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestFlowBeginsNewLines(t *testing.T) {
	newApp(t, look.Light)
	f := xwidget.Flow(10, block(80, 20), block(80, 20), block(80, 20))
	if got := xwidget.HeightFor(f, 300); got != 20 {
		t.Errorf("height %v on one line, want 20", got)
	}
	if got := xwidget.HeightFor(f, 200); got != 50 {
		t.Errorf("height %v on two lines, want 50", got)
	}
	f.Objects[0].Hide()
	if got := xwidget.HeightFor(f, 200); got != 20 {
		t.Errorf("height %v without the hidden one, want 20", got)
	}
}
