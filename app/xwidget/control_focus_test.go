package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func followed(t *testing.T, content fyne.CanvasObject, height float32) fyne.Canvas {
	c := show(t, content, 683, height).Canvas()
	t.Cleanup(xwidget.FollowKeyboard(c))
	return c
}

func focusedLabel(c fyne.Canvas) string { return c.Focused().(fyne.Accessible).AccessibilityLabel() }

func TestYellowAppearsOnlyWhileTheKeyboardIsUsed(t *testing.T) {
	newApp(t, look.Light)
	b := xwidget.NewButton(xwidget.Primary, "Save", nil)
	c := followed(t, xwidget.VBox(0, b), 80)
	yellow := func() bool {
		return same(c.Capture().At(int(position(b).X)+8, int(position(b).Y)+8), look.New(look.Light).Color(look.ColorFocus, 0))
	}
	c.Focus(b)
	b.KeyDown(key(desktop.KeyAltLeft))
	expect.Equal(t, yellow(), false)
	b.KeyDown(key(fyne.KeyDown))
	expect.Equal(t, yellow(), true)
	b.MouseDown(nil)
	expect.Equal(t, yellow(), false)
}

func TestTheFocusStaysWithItsRowAndNeverPassesToAnother(t *testing.T) {
	newApp(t, look.Light)
	body, accept := xwidget.VBox(0), map[string]*xwidget.Button{}
	c := followed(t, xwidget.NewPage(xwidget.NewPageHeader("Requests", ""), body), 600)
	load := func(guests ...string) {
		xwidget.Enter(func() {
			body.Objects = nil
			for _, guest := range guests {
				accept[guest] = xwidget.NewButton(xwidget.Primary, "Accept", nil)
				body.Add(xwidget.Row(0, xwidget.NewText(xwidget.Body, guest), accept[guest]))
			}
		})
	}
	load("Ada", "Joy")
	expect.Equal(t, focusedLabel(c), "Requests")
	c.Focus(accept["Ada"])
	load("Li", "Ada", "Joy")
	expect.Equal(t, c.Focused() == accept["Ada"], true)
	load("Li", "Joy")
	expect.Equal(t, focusedLabel(c), "Requests")
	c.Focused().TypedKey(key(fyne.KeyTab))
	expect.Equal(t, c.Focused() == accept["Joy"], true, "Tab continues from the same place")
}

func TestTheHeaderComesFirstAndKeysReachTheEndOfThePage(t *testing.T) {
	for height, headerStays := range map[float32]bool{768: true, 320: false} {
		newApp(t, look.Light)
		export, last := xwidget.NewButton(xwidget.Primary, "Export", nil), xwidget.NewText(xwidget.Body, "The end")
		body := xwidget.VBox(0, xwidget.NewTextField(""), block(1, 2000), last)
		c := followed(t, xwidget.NewPage(xwidget.NewPageHeader("Nights", "", export), body), height)
		c.FocusNext()
		expect.Equal(t, focusedLabel(c), "Export")
		export.TypedKey(key(fyne.KeyEnd))
		expect.Equal(t, position(last).Y < height, true)
		expect.Equal(t, position(export).Y > 0, headerStays)
	}
}

func TestADialogOpensAtItsTerms(t *testing.T) {
	newApp(t, look.Light)
	c, terms := followed(t, xwidget.VBox(0), 320), block(1, 600)
	xwidget.NewDialog("Accept this guest?", xwidget.VBox(0, terms, xwidget.NewTextField("Note"))).ShowIn(c)
	expect.AtLeast(t, position(terms).Y, 40)
	expect.Equal(t, focusedLabel(c), "Accept this guest?")
	c.FocusNext()
	expect.Equal(t, focusedLabel(c), "Note")
}

func TestEachPartOfAFieldIsNamedByItsQuestion(t *testing.T) {
	newApp(t, look.Light)
	c := followed(t, xwidget.VBox(0, xwidget.NewField("Host", "", xwidget.NewSelect("All organisations", nil, nil)),
		xwidget.NewField("Stay", "", xwidget.NewDateRangeField(nil))), 400)
	for _, want := range []string{
		"Host: All organisations", "Stay, Arrival date", "Stay, Arrival date: Open the calendar", "Stay, Leaving date",
	} {
		c.FocusNext()
		expect.Equal(t, focusedLabel(c), want)
	}
}

func TestAnOptionIsFoundWithoutItsAccents(t *testing.T) {
	for _, others := range [][]string{{"Nguyi"}, {"Nguyi", "B", "C", "D", "E", "F", "G", "H"}} {
		newApp(t, look.Light)
		s := xwidget.NewSelect("", xwidget.Options(append(others, "Nguyễn Thị Phượng")...), nil)
		c := followed(t, xwidget.VBox(0, s), 400)
		s.Tapped(nil)
		test.Type(c.Focused(), "Nguyen")
		c.Focused().TypedKey(key(fyne.KeyReturn))
		expect.Equal(t, s.Value(), "Nguyễn Thị Phượng")
	}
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
