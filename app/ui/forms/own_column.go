package forms

import (
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// AddOwnColumnLabel is the title of a dialog, and the button that opens it.
const AddOwnColumnLabel = "Add your own column"

const whoReadsOwnColumns = "Only the trust’s leads and the coordinators can see this."

// OwnColumns opens the dialogs for one guest's cells in the lead's own columns.
type OwnColumns struct {
	Arrival core.ID
	Name    string
	Cells   guests.OwnColumns
}

// Edit asks for the text under one heading.
func (o OwnColumns) Edit(desk ui.Desk, heading string) {
	text := cellInput(o.Cells.Text(heading))
	ui.ActForm{
		Title: heading + " for " + o.Name, Verb: "Save", Cancel: "Cancel", Toast: "Your change has been saved.",
		Fields:  []*xwidget.Field{xwidget.NewField(heading, whoReadsOwnColumns, text).WithKey("text")},
		Command: func() command.Command { return o.set(heading, text.Text()) },
	}.Show(desk)
}

// Add asks for a heading and its text.
func (o OwnColumns) Add(desk ui.Desk) {
	heading, text := xwidget.NewTextField(""), cellInput("")
	heading.MaxLength = core.MaxName
	askHeading := xwidget.NewField("Heading", "Every guest will have this column in Arrivals.", heading).WithKey("heading")
	askText := xwidget.NewField("Text for "+o.Name, whoReadsOwnColumns, text).WithKey("text")
	ui.ActForm{
		Title: AddOwnColumnLabel, Verb: "Add column", Cancel: "Cancel", Toast: "The column has been added.",
		Fields: []*xwidget.Field{askHeading, askText},
		Command: func() command.Command {
			if o.Cells.Text(heading.Text()) != "" {
				askHeading.SetError("This guest already has this column. Enter another heading.")
			}
			if strings.TrimSpace(text.Text()) == "" {
				askText.SetError("Enter the text for this guest")
			}
			return o.set(heading.Text(), text.Text())
		},
	}.Show(desk)
}

func (o OwnColumns) set(heading, text string) command.Command {
	return arrivals.SetOwnColumns{Arrival: o.Arrival, Cells: guests.OwnColumns{{Heading: heading, Text: text}}}
}

// cellInput has several lines only if the text has, so that Enter usually saves.
func cellInput(text string) *xwidget.TextField {
	input := xwidget.NewTextField("")
	if strings.Contains(text, "\n") {
		input = xwidget.NewTextArea(4, 0)
	}
	input.SetText(text)
	return input
}
