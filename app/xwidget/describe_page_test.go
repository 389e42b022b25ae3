package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestReadThisPageCopiesAllButConfidentialText(t *testing.T) {
	for confidential, want := range map[bool][]string{
		false: {"Stays", "'=SUM(A1)", "+44 (0)7700 900101", "Nights 30"}, true: {"", "", "", ""},
	} {
		w := show(t, xwidget.NewPage(xwidget.NewPageHeader("Stays", "=SUM(A1)"),
			xwidget.VBox(0, xwidget.NewText(xwidget.Body, "+44 (0)7700 900101"), numberGrid(30).Tall(2, 2))), 800, 500)
		clipboard := fyne.CurrentApp().Clipboard()
		clipboard.SetContent("")
		xwidget.ReadPage(w.Canvas(), w.Content(), confidential)
		t.Cleanup(func() { xwidget.CloseOverlays(w.Canvas()) })
		xwidget.ReadPage(w.Canvas(), w.Content(), confidential)
		expect.Len(t, w.Canvas().Overlays().List(), 1)
		for i, key := range []fyne.KeyName{fyne.KeyUp, fyne.KeyDown, fyne.KeyDown, fyne.KeyEnd} {
			press(w, key)
			w.Canvas().Focused().(fyne.Shortcutable).TypedShortcut(&fyne.ShortcutCopy{})
			expect.Equal(t, clipboard.Content(), want[i])
		}
		tree := readerOf(w).Refresh()
		expect.Equal(t, tree.Focus.Is(access.Offscreen), false)
		expect.Equal(t, strings.Contains(everythingIn(tree), "Copy all text"), !confidential)
	}
}

func TestReadThisPageSpellsSplitsAndForgets(t *testing.T) {
	name := body("Ben Obi")
	w := show(t, xwidget.VBox(0, name, body(strings.Repeat("A long story. ", 200))), 683, 320)
	defer xwidget.FollowKeyboard(w.Canvas())()
	xwidget.ReadPage(w.Canvas(), w.Content(), true)
	t.Cleanup(func() { xwidget.CloseOverlays(w.Canvas()) })
	reader := readerOf(w)
	press(w, fyne.KeyRight, fyne.KeyRight)
	expect.Equal(t, reader.Refresh().Focus.Name, "e")
	xwidget.Enter(func() { name.SetContent("Erased") })
	expect.Lacks(t, everythingIn(reader.Refresh()), "Ben")
	stories := 0
	for _, line := range reader.Tree().Focus.Parent.Children {
		expect.AtMost(t, line.Bounds.Dy(), 200)
		stories += strings.Count(line.Name, "A long story.")
	}
	expect.Equal(t, stories, 200)
}

func TestALineThatChangesIsSpokenWhole(t *testing.T) {
	name := body("Ben Obi")
	w := show(t, xwidget.VBox(0, name), 683, 320)
	defer xwidget.FollowKeyboard(w.Canvas())()
	xwidget.ReadPage(w.Canvas(), w.Content(), true)
	t.Cleanup(func() { xwidget.CloseOverlays(w.Canvas()) })
	reader := readerOf(w)
	before := reader.Refresh().Focus.ID
	xwidget.Enter(func() { name.SetContent("Erased") })
	expect.Equal(t, reader.Refresh().Focus.ID == before, false)
}
