package xwidget_test

import (
	"fmt"
	"strconv"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

// newSheet has 8 columns, of which 4 fit. It records what is opened.
func newSheet(t *testing.T) (g *xwidget.Grid, w fyne.Window, opened *[]string) {
	t.Helper()
	var columns []xwidget.Column[int]
	for _, title := range []string{"Name", "B", "C", "D", "E", "F", "G", "H"} {
		columns = append(columns, xwidget.Column[int]{Title: title, Width: 100, Sort: title, Text: func(i int) string { return "in" + title + strconv.Itoa(i) }})
	}
	g, opened = xwidget.NewGrid(columns, &rooms{n: 5}), new([]string)
	g.OnActivated = func(row int) { *opened = append(*opened, fmt.Sprint("row ", row)) }
	g.AsSheet(func(row, column int) { *opened = append(*opened, fmt.Sprint(row, column)) })
	return g, show(t, g, 500, 300), opened
}

func focusedNode(n *access.Node) *access.Node {
	for _, child := range n.Children {
		if found := focusedNode(child); found != nil {
			return found
		}
	}
	if n.Is(access.Focused) {
		return n
	}
	return nil
}

func TestASheetsCellsOpenAndAreAnnouncedByKeyboard(t *testing.T) {
	g, w, opened := newSheet(t)
	w.Canvas().Focus(g.FocusTarget())
	press := func(keys ...fyne.KeyName) string {
		for _, name := range keys {
			g.FocusTarget().TypedKey(&fyne.KeyEvent{Name: name})
		}
		return focusedNode(xwidget.Describe(w.Canvas())).Name
	}
	expect.Contains(t, press(fyne.KeyLeft, fyne.KeyReturn), "Name inName0, B inB0", "the whole row")
	expect.Equal(t, press(fyne.KeyRight, fyne.KeyDown), "B inB1, inName1")
	expect.Lacks(t, textOf(g), "inF1")
	expect.Equal(t, press(fyne.KeyRight, fyne.KeyRight, fyne.KeyRight, fyne.KeyRight, fyne.KeyReturn), "F inF1, inName1")
	expect.Equal(t, *opened, []string{"row 0", "1 5"})

	shown := textOf(g)
	expect.Contains(t, shown, "inF1", "it has scrolled")
	expect.Contains(t, shown, "inName1", "the first column stays")
	expect.Lacks(t, shown, "inB1")
}

func TestASheetsCellsOpenAndScrollByMouse(t *testing.T) {
	g, w, opened := newSheet(t)
	const header, firstRow = 14, 28 + 20
	expect.Contains(t, textOf(g), "4 more ›")
	test.TapCanvas(w.Canvas(), fyne.NewPos(150, firstRow))
	test.TapCanvas(w.Canvas(), fyne.NewPos(480, header))
	expect.Contains(t, textOf(g), "‹ 3 more")
	expect.Equal(t, g.Column(), 0, "its cell is out of sight")
	test.TapCanvas(w.Canvas(), fyne.NewPos(150, firstRow+44))
	test.TapCanvas(w.Canvas(), fyne.NewPos(110, header))
	test.TapCanvas(w.Canvas(), fyne.NewPos(30, firstRow+88))
	expect.Equal(t, *opened, []string{"0 1", "1 4", "row 2"})
	expect.Contains(t, textOf(g), "inB1")
	expect.Equal(t, g.Sort, "", "a link does not sort")
}
