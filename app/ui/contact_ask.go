package ui

import (
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// AskContact asks a new member how to reach them. They can skip it.
func AskContact(desk Desk) {
	email, phone := xwidget.NewTextField(""), xwidget.NewTextField("")
	email.MaxLength, phone.MaxLength = core.MaxName, core.MaxName
	emailField := xwidget.NewField("Email (optional)", "For emails about requests and changes, if your trust sends them", email)
	ActForm{
		Title: "How can colleagues contact you?", Verb: "Save details", Toast: "Your contact details have been saved.",
		Body:   "You only need to enter these details once. Only you, your trust’s leads and the coordinators can see them. " + phoneShared(desk.Me()),
		Fields: []*xwidget.Field{emailField, xwidget.NewField("Phone (optional)", "", phone)},
		Command: func() command.Command {
			if _, err := members.CheckEmail(email.Text()); err != nil {
				emailField.SetError(core.Sentence(err))
				return nil
			}
			return amend.SetContact{Email: unlessEmpty(email.Text()), Phone: unlessEmpty(phone.Text())}
		},
	}.Show(desk)
}

// phoneShared says who else gets the user's phone number.
func phoneShared(me command.Me) string {
	const shared = "When you accept a guest or an airport pickup, the guest and their leads also get your phone number."
	if me.Roles.Has(leads) {
		return shared + " Your arrivals see it in their packs and room pages, and their hosts and drivers get it too."
	}
	return shared
}

// unlessEmpty makes an empty box keep a detail that has arrived while the form was open.
func unlessEmpty(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}
