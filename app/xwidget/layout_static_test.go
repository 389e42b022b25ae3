package xwidget_test

import (
	"testing"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestAStaticRowStillWrapsAtEachWidth(t *testing.T) {
	text := body("Provide bedding, towels and food for the first evening")
	row := xwidget.Static(text)
	show(t, row, 600, 200)
	for _, width := range []float32{600, 150, 600} {
		expect.Equal(t, xwidget.HeightFor(row, width), xwidget.HeightFor(text, width))
	}
}
