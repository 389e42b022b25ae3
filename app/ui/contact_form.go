package ui

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// ContactSource reads how to reach a member.
type ContactSource interface {
	Contact(ctx context.Context, person core.ID) (members.ContactDetails, error)
}

// EditContact loads a member's contact details and opens them in a dialog.
func EditContact(desk Desk, source ContactSource, person core.ID, name string) {
	Load(desk.Work(), new(Latest), func(ctx context.Context) (members.ContactDetails, error) { return source.Contact(ctx, person) },
		func(was members.ContactDetails, err error) {
			if err != nil {
				desk.Fail(err)
				return
			}
			contactForm(desk, was, name).Show(desk)
		})
}

// OwnContactButton opens the user's own contact details.
func OwnContactButton(desk Desk, source ContactSource) *xwidget.Button {
	return xwidget.NewButton(xwidget.Secondary, "Your contact details", func() { EditContact(desk, source, desk.Me().Person, "") })
}

func contactForm(desk Desk, was members.ContactDetails, name string) ActForm {
	me := desk.Me()
	email, phone := xwidget.NewTextField(""), xwidget.NewTextField("")
	email.MaxLength, phone.MaxLength = core.MaxName, core.MaxName
	email.SetText(was.Email)
	phone.SetText(was.Phone)
	options := []xwidget.Option{{Value: "mail", Label: "Email them about requests and changes"}}
	f := ActForm{
		Title: "Contact details for " + name, Verb: "Save details", Toast: "The contact details have been saved.",
		Body: "Only this person, their trust’s leads and the coordinators can see the email address and phone number. " +
			"If their trust sends emails from Settle, the computer that sends them can also read the email address. " +
			"When they accept a guest or an airport pickup, the guest and their leads also get the phone number.",
	}
	own := was.Person == me.Person
	if own {
		f.Title, f.Body = "Your contact details", "Only you, your trust’s leads and the coordinators can see your contact "+
			"details. Any computer that sends your trust’s emails from Settle can read your email address. "+phoneShared(me)
		options[0].Label = "Email me about requests and changes"
		name = me.Name
		f.Done = func(command.Receipt) { // so that the box on the pack's page shows what the pack will say
			if was.Phone != "" && desk.Setting(SettingPhone) == was.Phone {
				desk.SetSetting(SettingPhone, phone.Text())
			}
		}
	}
	choices := xwidget.NewCheckGroup(options, false, nil)
	if !was.MailOff {
		choices.SetValues("mail")
	}
	emailField := xwidget.NewField("Email (optional)", unreadableHint(was.Email, was.EmailIn, was.Waiting), email)
	phoneField := xwidget.NewField("Phone (optional)", unreadableHint(was.Phone, was.PhoneIn, was.Waiting), phone)
	confirmsPhone := own && was.PhoneBeforeLead && was.Phone != ""
	if confirmsPhone {
		phoneField.Hint = "Saving makes this your number as a lead. Change it if it is private."
	}
	newName, nameField := NameField(name)
	f.Fields = []*xwidget.Field{emailField, nameField, phoneField, xwidget.NewField("Preferences", "", choices)}
	whoAnswers := whoAnswersChoice(was)
	if own {
		f.Fields = append(f.Fields, xwidget.NewField("Can your recruitment leads answer requests for you?",
			"Nobody else can change your choice.", whoAnswers))
	}
	if own { // the first 2 fields share a line, so that the longer form fits a small screen
		f.Content = []fyne.CanvasObject{xwidget.Columns(2, 200, look.Space16, f.Fields[0], f.Fields[1])}
		for _, field := range f.Fields[2:] {
			f.Content = append(f.Content, field)
		}
	}
	f.Command = func() command.Command {
		if _, err := members.CheckEmail(email.Text()); err != nil {
			emailField.SetError(core.Sentence(err))
			return nil
		}
		c := amend.SetContact{Person: was.Person, Mail: members.SwitchTo(slices.Contains(choices.Values(), "mail"))}
		if email.Text() != was.Email { // a value that this computer cannot read must stay
			c.Email = new(email.Text())
		}
		if phone.Text() != was.Phone || confirmsPhone {
			c.Phone = new(phone.Text())
		}
		if own && whoAnswers.Value() != "" {
			c.LeadsAnswer = members.SwitchTo(whoAnswers.Value() == "leads")
		}
		if newName.Text() == name {
			return c
		}
		return command.Batch{Commands: []command.Command{members.RenameMember{Person: was.Person, Name: newName.Text()}, c}}
	}
	return f
}

// NameField edits a member's name.
func NameField(name string) (*xwidget.TextField, *xwidget.Field) {
	box := xwidget.NewTextField("")
	box.MaxLength = core.MaxName
	box.SetText(name)
	return box, xwidget.NewField("Name (seen by everyone)", "", box)
}

// whoAnswersChoice starts empty until the member has chosen, so that saving an email address chooses nothing.
func whoAnswersChoice(was members.ContactDetails) *xwidget.RadioGroup {
	choice := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: "leads", Label: "Yes, and they can see my address if I am a host"},
		{Value: "me", Label: "No, I will answer in Settle"},
	}, nil)
	if was.OwnChoice && was.LeadsAnswer {
		choice.SetValue("leads")
	} else if was.OwnChoice {
		choice.SetValue("me")
	}
	return choice
}

// unreadableHint explains an empty field whose value is stored, such as one that was entered before its person joined.
func unreadableHint(value string, in core.Ref, waiting bool) string {
	if value != "" || in.IsZero() {
		return ""
	}
	if waiting {
		return command.WaitingForContact + ". Leave the box empty if you do not want to change it"
	}
	return "This has already been saved, but cannot be shown on this computer. Leave the box empty if you do not want to change it"
}
