package xwidget_test

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func readerOf(w fyne.Window) *access.Source {
	return access.NewSource(func() *access.Node { return xwidget.Describe(w.Canvas()) }, func(f func()) { f() })
}

func everythingIn(tree *access.Tree) (all string) {
	for n := range tree.Root.All() {
		all += access.Sentences(n.Name, n.Value, n.Hint, n.News) + "\n"
	}
	return all
}

func numberGrid(rows int) *xwidget.Grid {
	numbers := make([]int, rows)
	for i := range numbers {
		numbers[i] = i + 1
	}
	column := xwidget.Column[int]{Title: "Nights", Text: func(n int) string { return fmt.Sprint(n) }}
	return xwidget.NewGrid([]xwidget.Column[int]{column}, xwidget.RowsOf(&numbers))
}

func TestAReaderGetsAFieldsQuestionErrorAndCaret(t *testing.T) {
	input := xwidget.NewTextArea(3, 12)
	field := xwidget.NewField("Address", "Include the town", input)
	reader := readerOf(show(t, xwidget.VBox(0, field), 400, 300))
	field.SetError("Enter an address.")
	n := reader.Refresh().Focus
	expect.Equal(t, []string{n.Name, n.Hint}, []string{"Address", "Error: Enter an address. Include the town"})
	expect.NoError(t, reader.SetValue(n.ID, "1 Rd\nGuildford"))
	expect.NoError(t, reader.SetCaret(n.ID, 7))
	n = reader.Refresh().Focus
	expect.Equal(t, []any{input.Text(), n.Caret, n.Lines}, []any{"1 Rd\nGuildfo", 7, []int{5}})
}

func TestAReaderGetsNothingHidden(t *testing.T) {
	passphrase := xwidget.NewPasswordField()
	passphrase.SetText("secret words")
	w := show(t, xwidget.VBox(0, xwidget.NewField("Passphrase", "", passphrase),
		xwidget.NewDetails("More", xwidget.NewText(xwidget.Body, "secret note"))), 600, 400)
	xwidget.ReadPage(w.Canvas(), w.Content(), false)
	t.Cleanup(func() { xwidget.CloseOverlays(w.Canvas()) })
	all := everythingIn(readerOf(w).Refresh())
	expect.Contains(t, all, "Passphrase. ••••")
	expect.Lacks(t, all, "secret")
}

func TestADialogGivesItsTermsAndCoversThePage(t *testing.T) {
	w := show(t, xwidget.NewButton(xwidget.Primary, "Delete", func() { t.Error("pressed behind a dialog") }), 600, 400)
	reader := readerOf(w)
	behind := reader.Refresh().Root.Child(0).ID
	xwidget.NewQuestion("Accept?", "The rent is £110.", xwidget.Primary, "Accept", "Not now", nil).ShowIn(w.Canvas())
	expect.NoError(t, reader.Press(behind), "it is refused when its turn comes")
	expect.Equal(t, reader.Refresh().Focus.Parent.Hint, "The rent is £110.")
}

func TestAReaderFollowsTheHighlightInASearchableList(t *testing.T) {
	towns := xwidget.NewSelect("", xwidget.Options(strings.Fields("A B C D E F G H I J")...), nil)
	w := show(t, xwidget.VBox(0, xwidget.NewField("Town", "", towns)), 600, 600)
	reader := readerOf(w)
	w.Canvas().Focus(towns)
	press(w, fyne.KeyDown, fyne.KeyDown)
	n := reader.Refresh().Focus
	expect.Equal(t, []any{n.Name, n.Position, n.Count}, []any{"B", 2, 10})
	expect.NoError(t, reader.Press(n.ID))
	n = reader.Refresh().Focus
	expect.Equal(t, []string{n.Name, n.Value}, []string{"Town", "B"})
}

func TestALongListDescribesOnlyTheRowsInView(t *testing.T) {
	grid := numberGrid(5000)
	w := show(t, grid, 600, 300)
	w.Canvas().Focus(grid.FocusTarget())
	press(w, fyne.KeyEnd)
	grid.ScrollToTop()
	n := readerOf(w).Refresh().Focus
	expect.Equal(t, []any{n.Name, n.Position, n.Is(access.Offscreen)}, []any{"Nights 5000", 5000, true})
	expect.AtMost(t, len(n.Parent.Children), 10)
}

func newsIn(w fyne.Window) (all string) {
	for n := range xwidget.Describe(w.Canvas()).All() {
		all = access.Sentences(all, n.News)
	}
	return all
}

func TestTheSpaceThatOpensADialogIsNotTyped(t *testing.T) {
	input, open := xwidget.NewTextField("Name"), xwidget.NewButton(xwidget.Primary, "Open", nil)
	w := show(t, open, 600, 400)
	open.OnTapped = func() { xwidget.NewDialog("Name", input).ShowIn(w.Canvas()) }
	open.KeyDown(key(fyne.KeySpace))
	open.TypedKey(key(fyne.KeySpace))
	typed(w, "  ") // a held key repeats
	open.KeyUp(key(fyne.KeySpace))
	typed(w, "a b")
	expect.Equal(t, input.Text(), "a b")
}

func TestARowsButtonSaysWhoItIsFor(t *testing.T) {
	w := show(t, xwidget.Row(0, xwidget.NewText(xwidget.Body, "Ben has no bed"), xwidget.NewButton(xwidget.Quiet, "Find", nil)), 600, 400)
	expect.Contains(t, everythingIn(readerOf(w).Refresh()), "Find. Ben has no bed")
}

func TestAChangedTotalIsSpokenAndStaysInView(t *testing.T) {
	w, total := show(t, xwidget.VBox(0), 683, 320), xwidget.NewLiveText(xwidget.Muted, "£400")
	d := xwidget.NewDialog("Change", xwidget.VBox(0, xwidget.NewTextArea(20, 99), total), xwidget.Verb{Text: "Send", Kind: xwidget.Primary})
	d.ShowIn(w.Canvas())
	total.SetContent("£440")
	expect.Equal(t, newsIn(w), "£440")
	expect.Contains(t, everythingIn(readerOf(w).Refresh()), "Send. £440")
	var pinned string
	for _, o := range test.WidgetRenderer(d).Objects() {
		if text, ok := o.(*xwidget.Text); ok && text.Visible() {
			pinned += text.Content
		}
	}
	expect.Equal(t, pinned, "£440")
}

func TestProblemsAreSpokenInFull(t *testing.T) {
	summary := xwidget.NewErrorSummary()
	w := show(t, xwidget.VBox(0, summary, xwidget.NewBanner(xwidget.BannerError, "Not available.", "Move the guest.")), 600, 400)
	summary.Update("Enter a date.")
	expect.Equal(t, newsIn(w), "There is a problem. Enter a date. Important: Not available. Move the guest.")
}

func TestNoResultsWaitsForTheSearch(t *testing.T) {
	w, p := show(t, xwidget.VBox(0), 600, 400), xwidget.NewCommandPalette("Search", nil)
	p.OnSearch = func(string) {}
	p.ShowIn(w.Canvas())
	p.Search("Ben")
	expect.Equal(t, newsIn(w), "")
	p.SetFound(nil)
	expect.Equal(t, newsIn(w), "No results for “Ben”.")
}

func TestATableOffersItsDroppedColumns(t *testing.T) {
	cell := func(s string) xwidget.Cell { return xwidget.Cell{Text: s, Secondary: "b"} }
	grid := xwidget.NewTwoLineGrid([]xwidget.Column[string]{{Title: "Month", Cell: cell}, {Title: "Rent", Cell: cell, HideBelow: 1200}},
		xwidget.RowsOf(&[]string{"a"}))
	w := show(t, grid, 1100, 300)
	w.Canvas().Focus(grid.FocusTarget())
	press(w, fyne.KeyDown)
	expect.Contains(t, textOf(grid), "To see 1 more column")
	expect.Contains(t, textOf(grid), "Rent: a, b")
	expect.Equal(t, readerOf(w).Refresh().Focus.Name, "Month a, b, Rent a, b")
}

func TestAnErrorGoesToTheDateThatIsWrong(t *testing.T) {
	dates := xwidget.NewDateRangeField(nil)
	field := xwidget.NewField("Stay", "", dates)
	reader := readerOf(show(t, xwidget.VBox(0, field), 600, 400))
	for _, c := range [][3]string{
		{"5/12/2026", "1/12/2026", "Leaving"}, {"x", "x", "Arrival"}, {"5/12/2026", "x", "Leaving"}, {"", "1/12/2026", "Arrival"},
	} {
		dates.Arrive.SetText(c[0])
		dates.Leave.SetText(c[1])
		_, _, err := dates.Value()
		field.Check(err)
		n := reader.Refresh().Focus
		expect.Contains(t, n.Name, c[2])
		expect.Contains(t, n.Hint, "Error:")
	}
}

func TestChoosingClearsTheError(t *testing.T) {
	options := []xwidget.Option{{Value: "a", Label: "Away"}}
	for _, choice := range []xwidget.Input{
		xwidget.NewRadioGroup(options, nil), xwidget.NewSelect("", options, nil),
		xwidget.NewCheckBox("Away", nil), xwidget.NewCheckGroup(options, false, nil),
		xwidget.NewLookup("", func(string) []xwidget.Option { return options }, nil),
	} {
		field := xwidget.NewField("Reason", "", choice)
		c := show(t, xwidget.VBox(0, field), 600, 400).Canvas()
		field.SetError("Select a reason.")
		for _, key := range []fyne.KeyName{fyne.KeySpace, fyne.KeyDown, fyne.KeyReturn} {
			c.Focused().TypedKey(&fyne.KeyEvent{Name: key})
		}
		expect.Equal(t, field.Error, "")
	}
}

func TestTabStaysInASearchWithNoResults(t *testing.T) {
	w := show(t, xwidget.VBox(0), 600, 400)
	p := xwidget.NewCommandPalette("Search", []xwidget.Command{{Title: "Home"}})
	p.ShowIn(w.Canvas())
	p.Search("zzz")
	w.Canvas().FocusNext()
	expect.Equal(t, readerOf(w).Refresh().Focus.Value, "zzz")
}

func TestLinksBelowFactsDoNotRepeatTheFirstLabel(t *testing.T) {
	card := xwidget.NewTitledCard("Details", xwidget.VBox(0,
		xwidget.NewText(xwidget.Caption, "Type"), xwidget.NewText(xwidget.Body, "Safety"),
		xwidget.NewText(xwidget.Caption, "Owner"), xwidget.NewText(xwidget.Body, "Lea"),
		xwidget.NewLink("View booking", nil), xwidget.NewLink("View room", nil)))
	expect.Contains(t, everythingIn(readerOf(show(t, card, 600, 400)).Refresh()), "View booking. Type. Safety. Owner. Lea\nView room\n")
}

func TestATextWithItsOwnNewsIsNotRepeated(t *testing.T) {
	limit := xwidget.NewLiveText(xwidget.Body, "Up to £120. You could earn £4.")
	limit.News = "Up to £120."
	w := show(t, limit, 600, 400)
	expect.Equal(t, newsIn(w), "Up to £120.")
	limit.SetContent("Up to £120. You could earn £44.")
	expect.Equal(t, newsIn(w), "")
	expect.Contains(t, everythingIn(readerOf(w).Refresh()), "£44")
	limit.News = "Up to £135."
	expect.Equal(t, newsIn(w), "Up to £135.")
}

func TestACardsButtonsSayWhatTabHasPassed(t *testing.T) {
	w := show(t, xwidget.NewCard(xwidget.VBox(0, body("Pickup"), xwidget.NewJourneyStrip(xwidget.JourneyStep{Title: "Met", Note: "06:05"}),
		xwidget.NewButton(xwidget.Primary, "Accept", nil), xwidget.NewButton(xwidget.Quiet, "Decline", nil))), 600, 400)
	expect.Contains(t, everythingIn(readerOf(w).Refresh()), "Accept. Pickup. Step 1, to do: Met. 06:05\nDecline. Pickup\n")
}
