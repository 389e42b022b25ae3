package xwidget_test

import (
	"slices"
	"strings"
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

func TestACardsButtonsSayWhatTabHasPassed(t *testing.T) {
	w := show(t, xwidget.NewCard(xwidget.VBox(0, body("Pickup"), xwidget.NewJourneyStrip(xwidget.JourneyStep{Title: "Met", Note: "06:05"}),
		xwidget.NewButton(xwidget.Primary, "Accept", nil), xwidget.NewButton(xwidget.Quiet, "Decline", nil))), 600, 400)
	expect.Contains(t, everythingIn(readerOf(w).Refresh()), "Accept. Pickup. Step 1, to do: Met. 06:05\nDecline. Pickup\n")
}

func TestARebuiltButtonIsNotRepeatedAndALostOneIsExplained(t *testing.T) {
	button := xwidget.NewButton(xwidget.Primary, "Accept", nil)
	page := xwidget.VBox(0, xwidget.NewTitle("Ben"), button)
	w := show(t, page, 600, 400)
	defer xwidget.FollowKeyboard(w.Canvas())()
	tabOnto(w, button)
	reader := readerOf(w)
	id := reader.Refresh().Focus.ID
	for range 2 {
		page.Objects[1] = xwidget.NewButton(xwidget.Primary, "Accept", nil)
		expect.Equal(t, reader.Refresh().Focus.ID, id)
	}
	page.Objects[1].Hide()
	expect.Equal(t, reader.Refresh().Focus.Hint, "The page has changed while you were on “Accept”.")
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

func TestAToastKeepsOffTheFocus(t *testing.T) {
	top, bottom, toasts := xwidget.NewCheckBox("Top", nil), xwidget.NewCheckBox("End", nil), xwidget.NewToasts(nil)
	w := show(t, xwidget.Stack(xwidget.Frame(xwidget.Edges{Top: top, Bottom: bottom}, xwidget.VBox(0)), toasts), 683, 320)
	defer xwidget.FollowKeyboard(w.Canvas())()
	toasts.Add(xwidget.Toast{Message: "Saved", Action: "Undo"})
	expect.Contains(t, newsIn(w), "Saved. Undo: press Ctrl+Z")
	corner := readerOf(w).Refresh().Root.Child(2).Bounds
	for _, box := range []*xwidget.CheckBox{top, bottom} {
		tabOnto(w, box)
		toast := readerOf(w).Refresh().Root.Child(2).Bounds
		expect.Equal(t, toast.Max.Y < corner.Max.Y, box == bottom)
	}
}

func TestThePaletteGoesToAButtonWithoutPressingIt(t *testing.T) {
	button := xwidget.NewButton(xwidget.Primary, "Record an incident", func() { t.Error("pressed") })
	w := show(t, xwidget.VBox(0, button), 600, 400)
	xwidget.NewCommandPalette("Search", xwidget.ButtonCommands(w.Content())).ShowIn(w.Canvas())
	typed(w, "incident")
	press(w, fyne.KeyReturn)
	expect.Equal(t, w.Canvas().Focused() == button, true)
}

func TestTabStopsAtACodeAndSpellsIt(t *testing.T) {
	w := show(t, xwidget.VBox(0, xwidget.NewCode(xwidget.Figure, "AB-C")), 600, 400)
	w.Canvas().FocusNext()
	expect.Contains(t, readerOf(w).Refresh().Focus.Name, "A, B, dash, C")
}

func TestColumnsThatWouldRunOverTheEdgeAreOffered(t *testing.T) {
	columns := slices.Repeat([]xwidget.Column[string]{{Title: "Phone", Text: strings.ToUpper}}, 8)
	grid := xwidget.NewGrid(columns, xwidget.RowsOf(&[]string{"a"}))
	show(t, grid, 620, 300)
	expect.Contains(t, textOf(grid), "To see 2 more columns")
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
