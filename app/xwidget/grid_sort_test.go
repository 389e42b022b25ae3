package xwidget_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestAGridSortsRowsInMemoryByValue(t *testing.T) {
	for _, want := range [][]string{
		{"ann", "Bea", "Room 9", "Room 10", ""},
		{"£95.00", "£110.50", "£1,020.00"},
		{"30 December 2026", "4 Jan 2027", "February 2027"},
	} {
		stored := slices.Clone(want)
		slices.Reverse(stored)
		rows := stored
		grid := xwidget.NewGrid([]xwidget.Column[string]{{Title: "Value", Text: func(s string) string { return s }}}, xwidget.RowsOf(&rows))
		test.TapCanvas(show(t, grid, 600, 400).Canvas(), fyne.NewPos(30, 10))
		expect.Equal(t, rows, want)
		expect.Equal(t, stored[0], want[len(want)-1], "the owner's data is not changed")
		rows = stored
		grid.Reload()
		expect.Equal(t, rows, want)
	}
}
