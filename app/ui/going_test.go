package ui_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
)

func TestAnotherPageDoesNotDiscardADialogsText(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Dialog("Approve", xwidget.NewField("Evidence", "", xwidget.NewTextField("")))
	b.typeIn("Seen in person")
	b.Go(ui.To(ui.PageFind))
	b.at(ui.To(ui.PageHome))
	b.click("Discard")
	b.at(ui.To(ui.PageFind))
}

func TestASavedFormLeadsToAnotherPageWithoutAQuestion(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Dialog("Approve", xwidget.NewField("Evidence", "", xwidget.NewTextField("")),
		ui.Verb{Text: "Save", Kind: xwidget.Primary, Do: func() bool {
			b.Act(amend.SetContact{Phone: new("07700 900123")}, "", func(command.Receipt) { b.Go(ui.To(ui.PageFind)) })
			return false
		}})
	b.typeIn("Seen in person")
	b.press(fyne.KeyReturn)
	b.at(ui.To(ui.PageFind))
}

func TestQuittingAsksOnlyAboutUnsavedWork(t *testing.T) {
	b, ended := newBench(t, everything, ui.InlineWork()), 0
	end := func() { ended++ }
	expect.Equal(t, b.Quit(end), false)

	b.page.unsaved = "The draft is not saved."
	expect.Equal(t, b.Quit(end), true)
	b.click("Continue editing")

	b.page.unsaved = ""
	b.Dialog("Approve", xwidget.NewField("Evidence", "", xwidget.NewTextField("")))
	b.typeIn("Seen in person")
	expect.Equal(t, b.Quit(end), true)
	expect.Equal(t, ended, 1)
	b.click("Close Settle")
	expect.Equal(t, ended, 2)
}
