package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func threeTabs(chosen *[]string) *xwidget.Tabs {
	return xwidget.NewTabs(xwidget.Options("Board", "List", "Timeline"), "List", func(v string) { *chosen = append(*chosen, v) })
}

func TestTabsAreWorkedByKeyboard(t *testing.T) {
	var chosen []string
	tabs, after := threeTabs(&chosen), xwidget.NewLink("After", nil)
	w := show(t, xwidget.VBox(8, tabs, after), 600, 200)
	w.Canvas().FocusNext()
	expect.Equal(t, tabs.AccessibilityLabel(), "List, tab 2 of 3, selected")
	press(w, fyne.KeyReturn, fyne.KeyRight)
	expect.Equal(t, tabs.AccessibilityLabel(), "Timeline, tab 3 of 3")
	expect.Equal(t, len(chosen), 0)
	press(w, fyne.KeyReturn, fyne.KeyRight, fyne.KeySpace, fyne.KeyLeft, fyne.KeyReturn, fyne.KeyHome, fyne.KeyReturn)
	expect.Equal(t, strings.Join(chosen, " "), "Timeline Board Timeline Board")
	expect.Equal(t, tabs.Current, "List")
	w.Canvas().FocusNext()
	expect.Equal(t, focused(w), fyne.Focusable(after))
}

func TestTabsWrapAndAreClickedWhereTheyAre(t *testing.T) {
	var chosen []string
	tabs := threeTabs(&chosen)
	show(t, xwidget.VBox(8, tabs), 160, 200)
	line := tabs.HeightFor(600)
	expect.Equal(t, tabs.Size().Height, 2*line)
	for _, at := range []fyne.Position{{X: 10, Y: line + 10}, {X: 150, Y: line + 10}, {X: 90, Y: 10}, {X: 10, Y: 10}} {
		test.TapAt(tabs, at)
	}
	expect.Equal(t, strings.Join(chosen, " "), "Timeline Board")
}

func TestTheKeyboardStaysOnTheTabsOfANewPage(t *testing.T) {
	first, second := threeTabs(nil), threeTabs(nil)
	page := xwidget.VBox(8, first)
	w := show(t, page, 600, 200)
	first.OnChosen = func(v string) {
		second.Current, page.Objects = v, []fyne.CanvasObject{second}
		page.Refresh()
		w.Canvas().Unfocus()
	}
	w.Canvas().FocusNext()
	press(w, fyne.KeyEnd, fyne.KeyReturn)
	expect.Equal(t, focused(w), fyne.Focusable(second))
	expect.Equal(t, second.AccessibilityLabel(), "Timeline, tab 3 of 3, selected")
}
