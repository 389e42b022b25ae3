package ui_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

// titles is what the open palette offers, as a screen reader hears it while the user goes down the list.
func (b *bench) titles() string {
	b.t.Helper()
	p, ok := b.top().(*xwidget.CommandPalette)
	if !ok {
		b.t.Fatalf("no palette is open, but %T", b.top())
	}
	var titles []string
	for {
		title, listed := strings.CutPrefix(p.AccessibilityLabel(), "Commands: ")
		if !listed || len(titles) > 0 && title == titles[len(titles)-1] {
			break
		}
		titles = append(titles, title)
		b.press(fyne.KeyDown)
	}
	for range titles {
		b.press(fyne.KeyUp)
	}
	return strings.Join(titles, ", ")
}

func TestKeysThatWorkEverywhere(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Go(ui.To(ui.PageFind))
	b.ctrl(fyne.KeyF)
	if b.w.Canvas().Focused() != b.page.search.FocusTarget() {
		t.Error("Ctrl+F did not go to the search box")
	}
	b.press(fyne.KeyF1)
	expect.Contains(t, b.over(), "Help: Find a room What this is All about find.")
	expect.Contains(t, b.over(), "K Search for a page, person or action")
	b.chord(fyne.KeyLeft, fyne.KeyModifierAlt)
	b.ctrl(fyne.KeyK)
	b.press(fyne.KeyF1)
	expect.Contains(t, b.over(), "Help: Find a room")
	b.press(fyne.KeyEscape)
	if b.top() != nil {
		t.Error("Escape did not close the help")
	}
	b.w.Canvas().Unfocus()
	b.chord(fyne.KeyLeft, fyne.KeyModifierAlt)
	b.at(ui.To(ui.PageHome))
}

func TestEscapeClosesADialogInWhichNothingHasTheKeyboard(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Toast("Said.", nil)
	b.Dialog("Change", xwidget.NewText(xwidget.Body, "Words"))
	b.w.Canvas().Unfocus()
	b.press(fyne.KeyEscape)
	if b.top() != nil {
		t.Error("it is still open")
	}
	expect.Contains(t, b.all(), "Said.")
}
