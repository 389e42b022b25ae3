package forms

import (
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

// HelperLabel is the dialog's title, and the button that opens it.
const HelperLabel = "Name a buddy or mentor"

// AskForHelper asks for the name and number of a buddy or mentor who has already agreed to help.
// It starts with what the note already has. saved may be nil.
func AskForHelper(desk ui.Desk, note match.NoteHelper, saved func(command.Receipt)) {
	kind := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: core.OfferBuddy.String(), Label: "Buddy"}, {Value: core.OfferMentor.String(), Label: "Mentor"},
	}, nil)
	kind.SetValue(note.Kind.String())
	name, phone := xwidget.NewTextField(""), xwidget.NewTextField("")
	name.MaxLength, phone.MaxLength = core.MaxName, core.MaxName
	name.SetText(note.Name)
	phone.SetText(note.Phone)
	askName, askPhone := xwidget.NewField("Full name", "", name), xwidget.NewField("Phone", "", phone).WithKey("helper_phone")
	fields := []*xwidget.Field{askName, askPhone}
	if note.Name == "" {
		fields = append(fields, xwidget.NewField("How will they help?", "", kind))
	}
	ui.ActForm{
		Title: HelperLabel, Verb: "Save", Cancel: "Cancel", Toast: "The name has been saved.", Fields: fields, Done: saved,
		Body: "They will not be in the pack, or get the guest’s details, until they are added and approved.",
		Command: func() command.Command {
			note.Kind, _ = core.ParseOfferKind(kind.Value()) // the values are kinds
			if note.Name = strings.TrimSpace(name.Text()); note.Name == "" {
				askName.SetError("Enter their name")
			}
			if note.Phone = strings.TrimSpace(phone.Text()); note.Phone == "" {
				askPhone.SetError("Enter their phone number")
			}
			return note
		},
	}.Show(desk)
}
