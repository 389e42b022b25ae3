package listing

import (
	"context"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
)

// OwnContact reads the user's contact details.
func OwnContact(ctx context.Context, data ui.ContactSource, me command.Me) (members.ContactDetails, error) {
	if !me.Person.IsZero() {
		return data.Contact(ctx, me.Person)
	}
	return members.ContactDetails{}, nil
}

// ContactFields shows the user's phone number and email address in a form, so that they only enter them once.
type ContactFields struct {
	Phone, Email *xwidget.Field

	phone, email *xwidget.TextField
	saved        members.ContactDetails
}

// NewContactFields returns empty fields. phoneHint says who gets the number.
func NewContactFields(phoneHint string) *ContactFields {
	c := &ContactFields{phone: xwidget.NewTextField(""), email: xwidget.NewTextField("")}
	c.phone.MaxLength, c.email.MaxLength = core.MaxName, core.MaxName
	c.Phone = xwidget.NewField("Phone", phoneHint, c.phone)
	c.Email = xwidget.NewField("Email", "Your trust uses this to tell you about requests.", c.email)
	return c
}

// Fill shows the saved details.
func (c *ContactFields) Fill(saved members.ContactDetails) {
	const unreadable = "Your trust already has this. Leave it blank unless it has changed."
	c.saved = saved
	c.phone.SetText(saved.Phone)
	c.email.SetText(saved.Email)
	if saved.Phone == "" && !saved.PhoneIn.IsZero() {
		c.Phone.Hint += " " + unreadable
	}
	if saved.Email == "" && !saved.EmailIn.IsZero() {
		c.Email.Hint = unreadable
	}
}

// Change returns the command that saves what was edited. It is zero if nothing was.
func (c *ContactFields) Change() (change amend.SetContact) {
	if phone := strings.TrimSpace(c.phone.Text()); phone != c.saved.Phone {
		change.Phone = &phone
	}
	if email := strings.TrimSpace(c.email.Text()); email != c.saved.Email {
		change.Email = &email
	}
	return change
}

// Of returns a new member with these details.
func (c *ContactFields) Of(name, org string) imports.ImportPerson {
	return imports.ImportPerson{
		Name: strings.TrimSpace(name), Org: org, Phone: strings.TrimSpace(c.phone.Text()), Email: members.BareEmail(c.email.Text()),
	}
}

// Check shows an error at an email address that is not valid.
func (c *ContactFields) Check() {
	c.Email.SetError("")
	if _, err := members.CheckEmail(c.email.Text()); err != nil {
		c.Email.SetError(core.Sentence(err))
	}
}
