package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

const (
	longName    = "Ashford and St Peter’s Hospitals NHS Foundation Trust"
	longWarning = "The guest asked for a women-only home"
)

// fullText returns what a list shows in full. Its rows draw no paragraphs.
func fullText(list fyne.CanvasObject) (text string) {
	for _, t := range findAll[*xwidget.Text](list) {
		text += t.Content
	}
	return text
}

func narrowGrid(rows *[]xwidget.Cell) *xwidget.Grid {
	return xwidget.NewTwoLineGrid([]xwidget.Column[xwidget.Cell]{
		{Title: "First", Width: 250, Cell: func(c xwidget.Cell) xwidget.Cell { return c }},
		{Title: "Second", Text: func(xwidget.Cell) string { return "Fits" }},
	}, xwidget.RowsOf(rows))
}

func TestACellThatIsCutShortCanBeReadByMouseAndKeyboard(t *testing.T) {
	rows := []xwidget.Cell{
		{Text: "Anu George"},
		{Text: longName, Secondary: "Fits"},
		{Text: "Anu George", Secondary: longName},
		{Text: "Anu George", Warning: longWarning},
		{Tag: longWarning},
		{Text: longName}, // which wraps
		{Text: longName + " " + longName},
		{Text: strings.Repeat("é", 60)},
	}
	want := []string{"", longName, longName, longWarning, longWarning, "", rows[6].Text, rows[7].Text}
	g := narrowGrid(&rows)
	w := show(t, g, 800, 440)
	for i := range rows {
		y := float32(28 + 44*i + 20)
		test.MoveMouse(w.Canvas(), fyne.NewPos(100, y))
		expect.Equal(t, fullText(g), want[i])
		test.MoveMouse(w.Canvas(), fyne.NewPos(500, y))
		expect.Equal(t, fullText(g), "")
	}
	expect.Contains(t, textOf(g), longName)
	w.Canvas().Focus(g.FocusTarget())
	for i := range rows[1:] {
		press(w, fyne.KeyDown)
		expect.Equal(t, fullText(g), want[i+1])
	}
}

func TestTheFullTextNeverOutlivesItsRow(t *testing.T) {
	rows := make([]xwidget.Cell, 40)
	for i := range rows {
		rows[i] = xwidget.Cell{Tag: longWarning}
	}
	g := narrowGrid(&rows)
	w := show(t, g, 800, 440)
	for name, change := range map[string]func(){
		"Escape":       func() { press(w, fyne.KeyEscape) },
		"losing focus": w.Canvas().Unfocus,
		"scrolling":    func() { g.ScrollToOffset(900) },
		"new content":  func() { rows[0].Tag = "Fits"; g.Reload() },
	} {
		rows[0].Tag = longWarning
		w.Canvas().Focus(g.FocusTarget())
		press(w, fyne.KeyHome)
		expect.Equal(t, fullText(g), longWarning)
		if change(); fullText(g) != "" {
			t.Errorf("it is still shown after %s", name)
		}
	}
}

func TestARowListNamesTheTagsThatItHasNoRoomFor(t *testing.T) {
	l := xwidget.NewRowList(&rooms{n: 3}, fakePhotos(5))
	w := show(t, l, 280, 400)
	expect.Equal(t, strings.Contains(textOf(l), "Instant"), false)
	w.Canvas().Focus(l.FocusTarget())
	press(w, fyne.KeyUp)
	expect.Contains(t, fullText(l), "Double room, own bathroom\nInstant")
}

func TestTagsDoNotCutATitleShort(t *testing.T) {
	l := xwidget.NewRowList(&rooms{n: 1}, fakePhotos(5))
	show(t, l, 520, 400)
	expect.Contains(t, textOf(l), "Double room, own bathroom", "Available", "Instant")
}

func TestATagWraps(t *testing.T) {
	tag := xwidget.NewTag(look.Warning, longWarning)
	show(t, xwidget.Flow(0, tag), 160, 200)
	tag.Resize(fyne.NewSize(160, tag.HeightFor(160)))
	expect.Equal(t, textOf(tag), longWarning)
	expect.Equal(t, tag.Size().Height, 42)
}

func TestATextWithNoRoomBesideAWarningIsLeftOut(t *testing.T) {
	const payer = "Paid by the trust"
	for width, isDrawn := range map[float32]bool{150: false, 200: true} {
		rows := []xwidget.Cell{{Text: "Mill Hotel", Warning: "Gap from 14 Jan", Secondary: payer}}
		columns := []xwidget.Column[xwidget.Cell]{{Title: "Tonight", Width: width, Cell: func(c xwidget.Cell) xwidget.Cell { return c }}}
		g := xwidget.NewTwoLineGrid(columns, xwidget.RowsOf(&rows))
		w := show(t, g, 800, 440)
		expect.Equal(t, strings.Contains(textOf(g), "P"), isDrawn, width)
		test.MoveMouse(w.Canvas(), fyne.NewPos(100, 48))
		expect.Equal(t, fullText(g), payer, width)
	}
}
