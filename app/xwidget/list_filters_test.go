package xwidget_test

import (
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestFiltersKeepToOneLineUnlessTheyAreSet(t *testing.T) {
	newApp(t, look.Light)
	search, town := xwidget.NewSearchField("Search"), xwidget.NewTextField("")
	past := xwidget.NewChip(look.Icon{}, "Include past", nil)
	bar := xwidget.NewFilterBar(xwidget.Sized(300, search), xwidget.Prefixed(300, "Town", town), past)
	page := xwidget.NewScroll(xwidget.VBox(0, bar))
	w := show(t, page, 800, 300)
	expect.Equal(t, textOf(bar), "Search Town Include past")

	w.Resize(w.Canvas().Size().SubtractWidthHeight(300, 0))
	expect.Equal(t, bar.Size().Height, look.InputHeight)
	expect.Equal(t, textOf(bar), "Search More filters")
	more := findAll[*xwidget.Button](bar)[0]
	more.Tapped(nil)
	expect.Equal(t, textOf(bar), "Search Town Include past Fewer filters")

	town.SetText("Woking")
	more.Tapped(nil)
	expect.Equal(t, textOf(bar), "Search Woking Town More filters")
	expect.Equal(t, bar.Size().Height, 2*look.InputHeight+look.Space8)

	town.SetText("") // it may be about to be typed again
	page.Refresh()
	expect.Equal(t, textOf(bar), "Search Town More filters")
}
