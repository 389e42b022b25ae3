package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"settle.example/settle/app/xwidget"
)

func TestFieldsAndListsShareTheAppsFonts(t *testing.T) {
	for _, control := range []fyne.CanvasObject{xwidget.NewSearchField("Name"), xwidget.NewGrid(roomColumns, &rooms{n: 3})} {
		show(t, control, 800, 440)
		findAll[*container.ThemeOverride](control)[0].Refresh() // reaches the texts that rows have added since
		texts, overridden := 0, 0
		for _, text := range findAll[*canvas.Text](control) {
			if texts++; theme.CurrentForWidget(text) != theme.Current() {
				overridden++
			}
		}
		if texts == 0 || overridden > 0 {
			t.Errorf("%T: Fyne would load its fonts again for %d of %d texts", control, overridden, texts)
		}
	}
}
