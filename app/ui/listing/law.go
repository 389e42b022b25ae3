package listing

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// LawNotes shows what the law says, each note under its heading.
func LawNotes(notes ...rooms.LawNote) *fyne.Container {
	box := xwidget.VBox(look.Space16)
	for _, n := range notes {
		box.Add(xwidget.VBox(2, xwidget.NewText(xwidget.Strong, n.Title), xwidget.NewText(xwidget.Body, n.Text)))
	}
	return box
}

// Declining returns what a host reads before saying no to a guest.
func Declining(guest string, today core.Date) fyne.CanvasObject {
	return xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, "You can decline this request. "+
		"The lead will look for another room for "+guest+"."),
		Law("The law on discrimination", today, "discrimination"))
}

// Law folds rules of law away under a summary, for a form.
func Law(summary string, today core.Date, rules ...string) fyne.CanvasObject {
	text := xwidget.NewText(xwidget.Body, rooms.RuleText(today, rules...))
	return xwidget.NewDetails(summary, Dated(xwidget.VBox(look.Space8, text), today))
}

// Dated adds a warning under a page's legal information once it may be out of date.
func Dated(law *fyne.Container, today core.Date) *fyne.Container {
	if note := rooms.StaleRuleNote(today); note != "" {
		law.Add(xwidget.NewText(xwidget.Muted, note))
	}
	return law
}
