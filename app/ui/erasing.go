package ui

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Erasing is the confirmation dialog for an erasure, with its command. The lists of erased and kept data are short
// lines without a full stop.
type Erasing struct {
	Title, Verb string
	Note        string // what else to know; may be empty
	Goes, Stays []string
	Command     command.Command
}

// OwnWords returns the note for a user who can erase only what they wrote. It is empty for a coordinator.
func OwnWords(me command.Me) string {
	if me.Roles.Has(core.RoleCoordinator) {
		return ""
	}
	return "This only erases the details that you entered. If a colleague entered some of the details, ask a coordinator " +
		"to erase them."
}

// Ask shows the dialog, which stays open on an error. done runs after the erasure and may be nil. There is no undo.
func (e Erasing) Ask(desk Desk, done func()) {
	form := ActForm{
		Title: e.Title, Verb: e.Verb, Cancel: "Cancel", Destructive: true,
		Toast: "The details have been erased from this computer. Other computers will erase them when they next connect.",
		Body: "You cannot undo this or get the details back from another computer. " +
			"The details will still be in any backups and files that have already been saved.",
		Content: []fyne.CanvasObject{
			lines("These details will be erased from each computer, unless it has been removed", e.Goes), lines("These details will be kept", e.Stays),
		},
		Command: func() command.Command { return e.Command },
	}
	if e.Note != "" {
		form.Content = append(form.Content, xwidget.NewText(xwidget.Muted, e.Note))
	}
	if done != nil {
		form.Done = func(command.Receipt) { done() }
	}
	form.Show(desk)
}

// lines returns a heading over short lines, each with a dash.
func lines(heading string, words []string) fyne.CanvasObject {
	box := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, heading))
	for _, w := range words {
		box.Add(parts.Point(look.IconMinus, w))
	}
	return box
}
