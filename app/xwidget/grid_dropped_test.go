package xwidget_test

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestGridDropsColumnsWhenNarrow(t *testing.T) {
	g := xwidget.NewGrid(roomColumns, &rooms{n: 5})
	w := show(t, g, 800, 440)
	if s := textOf(g); !strings.Contains(s, "Town") || !strings.Contains(s, "Chertsey") {
		t.Errorf("a wide grid shows %q", s)
	}
	w.Resize(fyne.NewSize(500, 440))
	if s := textOf(g); strings.Contains(s, "Town") || strings.Contains(s, "Chertsey") {
		t.Errorf("a narrow grid shows %q", s)
	}
}

func TestColumnsThatWouldRunOverTheEdgeAreOffered(t *testing.T) {
	columns := slices.Repeat([]xwidget.Column[string]{{Title: "Phone", Text: strings.ToUpper}}, 8)
	grid := xwidget.NewGrid(columns, xwidget.RowsOf(&[]string{"a"}))
	show(t, grid, 620, 300)
	expect.Contains(t, textOf(grid), "To see 2 more columns")
}
