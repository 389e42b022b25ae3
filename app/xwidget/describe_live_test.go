package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func body(text string) *xwidget.Text { return xwidget.NewText(xwidget.Body, text) }

func tabOnto(w fyne.Window, control desktop.Keyable) {
	control.KeyDown(key(fyne.KeyTab))
	w.Canvas().Focus(control)
	control.KeyUp(key(fyne.KeyTab))
}

func TestWhatTabCannotReachIsSpoken(t *testing.T) {
	w := show(t, xwidget.VBox(0), 600, 400)
	for want, content := range map[string]fyne.CanvasObject{
		"Information: Closed": xwidget.NewBanner(xwidget.BannerInfo, "", "Closed"),
		"Offline: Not sent":   xwidget.NewBanner(xwidget.BannerOffline, "", "Not sent"),
		"Removed. Ask again.": xwidget.NewEmptyState(look.IconLock, "Removed", "Ask again.", nil),
		"Not anonymous":       xwidget.NewInsetText("Not anonymous"),
		"Ben Obi. Nurse":      xwidget.NewPageHeader("Ben Obi", "Nurse"),
		"New message":         xwidget.Announced("New message", body("Hello")),
	} {
		w.SetContent(content)
		expect.Equal(t, newsIn(w), want)
	}
}

func TestTextThatChangesIsSpokenOnceThePageIsInUse(t *testing.T) {
	count, button := body(""), xwidget.NewButton(xwidget.Primary, "Count", nil)
	w := show(t, xwidget.VBox(0, count, button), 600, 400)
	defer xwidget.FollowKeyboard(w.Canvas())()
	count.SetContent("9 rooms")
	expect.Equal(t, newsIn(w), "")
	tabOnto(w, button)
	expect.Equal(t, newsIn(w), "")
	count.SetContent("2 rooms")
	expect.Equal(t, newsIn(w), "2 rooms")
}

func TestTabStopsAtACodeAndSpellsIt(t *testing.T) {
	w := show(t, xwidget.VBox(0, xwidget.NewCode(xwidget.Figure, "AB-C")), 600, 400)
	w.Canvas().FocusNext()
	expect.Contains(t, readerOf(w).Refresh().Focus.Name, "A, B, dash, C")
}
