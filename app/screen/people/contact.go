package people

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
)

func (m *memberList) contactCell(r query.MemberRow) xwidget.Cell {
	d := m.s.all.contacts[r.Person.ID]
	if d.Email == "" {
		return xwidget.Cell{Text: d.Phone}
	}
	return xwidget.Cell{Text: d.Email, Secondary: d.Phone}
}

// contact shows how to reach a member, and what their lead can do for them. A registrar can only correct their name. It is
// nil for anyone else.
func (m *memberList) contact(r query.MemberRow, sheet *drawer) fyne.CanvasObject {
	desk, id := m.s.desk, r.Person.ID
	if !r.This && !desk.Me().Speaks(r.Person.Org) {
		if m.s.manages() {
			return xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Edit name", sheet.then(func() { m.rename(r) })))
		}
		return nil
	}
	d := m.s.all.contacts[id]
	email, phone := cmp.Or(d.Email, "No email address"), cmp.Or(d.Phone, "No phone number")
	hidden := "Not available on this computer"
	if d.Waiting && r.This {
		hidden = command.WaitingForContact
	}
	if !d.EmailIn.IsZero() {
		email = cmp.Or(d.Email, "Email address: "+hidden)
	}
	if !d.PhoneIn.IsZero() {
		phone = cmp.Or(d.Phone, "Phone number: "+hidden)
	}
	if d.MailOff {
		email += " (emails are turned off)"
	}
	acts := xwidget.Flow(look.Space8)
	sheet.add(acts, xwidget.Secondary, "Edit contact details", func() { ui.EditContact(desk, m.s.data, id, nameOf(r)) })
	button := func(label string, do func()) { sheet.addRare(acts, xwidget.Secondary, label, do) }
	if !slices.ContainsFunc(r.Devices, func(d core.Device) bool { return !d.Revoked }) {
		if r.Person.Roles.Has(core.RoleHost) {
			button("Offer their room", func() { desk.Go(ui.To(ui.PageListRoom).Set("for", id.String())) })
			button("Save income statement", func() { listing.SaveTaxStatement(desk, m.s.data, id) })
		}
		if r.Person.Roles.Has(core.RoleVolunteer) {
			button("Add their offer of help", func() { desk.Go(ui.To(ui.PageOffer).Set("volunteer", id.String())) })
		}
	}
	return xwidget.VBox(look.Space8, xwidget.VBox(2, xwidget.NewText(xwidget.Caption, "Contact details"),
		xwidget.NewText(xwidget.Body, email), xwidget.NewText(xwidget.Body, phone)), acts)
}

func (m *memberList) rename(r query.MemberRow) {
	name, nameField := ui.NameField(r.Name)
	ui.ActForm{
		Title: "Edit the name of " + nameOf(r), Verb: "Save name", Cancel: "Cancel", Toast: "The name has been saved.",
		Fields: []*xwidget.Field{nameField.WithKey("name")},
		Command: func() command.Command {
			return members.RenameMember{Person: r.Person.ID, Name: name.Text()}
		},
	}.Show(m.s.desk)
}

// openAsked opens the person whom the route names, once.
func (s *screen) openAsked() {
	id := s.route.GetID("person")
	if s.manages() && slices.ContainsFunc(s.all.alwaysOn, func(r query.MemberRow) bool { return r.Person.ID == id }) {
		s.route = s.route.Set("person", "")
		s.show(viewNode)
	}
	if i := slices.IndexFunc(s.members.rows, func(r query.MemberRow) bool { return r.Person.ID == id }); i >= 0 {
		s.route = s.route.Set("person", "")
		s.desk.Replace(s.route)
		s.members.open(i)
	}
}
