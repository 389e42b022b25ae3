package people

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/profile"
	"settle.example/settle/marketplace/query"
)

// activate opens the page of a host or volunteer, or anyone else's sheet.
func (m *memberList) activate(i int) {
	if i >= 0 && i < len(m.rows) && profile.HasPage(&m.rows[i], m.s.desk.Me().Roles) {
		m.s.desk.Go(ui.ToID(ui.PagePeople, m.rows[i].Person.ID))
		return
	}
	m.open(i)
}

// open shows a person's roles, computers and actions in a sheet.
func (m *memberList) open(i int) {
	if i < 0 || i >= len(m.rows) {
		return
	}
	r := m.rows[i]
	if !m.s.safeguards() {
		m.sheet(r, memberStanding{})
		return
	}
	m.s.withStanding(r.Person.ID, func(p memberStanding) { m.sheet(r, p) })
}

func (m *memberList) sheet(r query.MemberRow, p memberStanding) {
	d := &drawer{hasMore: m.s.safeguards() && profile.HasPage(&r, m.s.desk.Me().Roles)}
	parts := xwidget.VBox(look.Space24, m.about(r))
	if contact := m.contact(r, d); contact != nil {
		parts.Add(contact)
	}
	if m.s.safeguards() {
		parts.Objects = append(parts.Objects, m.s.standingParts(r.Person.ID, nameOf(r), p, d)...)
	}
	acts := xwidget.Flow(look.Space8)
	if m.s.manages() {
		d.addRare(acts, xwidget.Secondary, "Change roles", func() { m.change(r) })
		invite := "Add a computer"
		if r.This {
			invite = "Add another computer"
		} else if len(r.Devices) == 0 {
			invite = "Invite to Settle"
		}
		d.addRare(acts, xwidget.Secondary, invite, func() { m.s.invite(&r) })
	}
	if m.s.mayRecordLeaving(r) {
		d.addRare(acts, xwidget.Secondary, leftLabel, func() { m.s.left(r) })
	}
	if len(acts.Objects) > 0 {
		parts.Add(acts)
	}
	parts.Add(m.computers(r, d.then))
	if !m.s.manages() {
		words := "If a role is wrong, ask your coordinator or Settle registrar (who manages access) to change it."
		if r.This {
			words = "To change your roles or add another computer, ask your coordinator or Settle registrar (who manages access)."
		}
		parts.Add(xwidget.NewText(xwidget.Muted, words))
	}
	if duplicates := m.duplicates(r, d); duplicates != nil {
		parts.Add(duplicates)
	}
	if rights := m.s.rights(r, d); len(rights.Objects) > 0 {
		parts.Add(rights)
	}
	if d.hasMore {
		top := xwidget.Flow(look.Space8, append(d.common, xwidget.NewMoreButton(d.more...))...)
		parts.Objects = append([]fyne.CanvasObject{top}, parts.Objects...)
	}
	d.close = m.s.desk.Sheet(nameOf(r), parts)
}

// about shows a person's organisation and roles.
func (m *memberList) about(r query.MemberRow) fyne.CanvasObject {
	return xwidget.VBox(12, labelled("Organisation", m.s.all.orgs.Name(r.Person.Org)), labelled("Roles", rolesOrLeft(r)))
}

// computers returns the computers of a person, each with the way to remove it.
func (m *memberList) computers(r query.MemberRow, then func(func()) func()) fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, c := range m.s.all.computers {
		if c.Person == r.Person.ID {
			rows = append(rows, m.computer(r, c, then))
		}
	}
	if len(rows) == 0 {
		rows = append(rows, xwidget.NewText(xwidget.Body, m.computersText(r)))
	}
	return xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Caption, "Computers"), xwidget.Ruled(rows...))
}

// computer is one computer of a person: since when, when it was last heard of, and the way to remove it.
func (m *memberList) computer(r query.MemberRow, c query.ComputerRow, then func(func()) func()) fyne.CanvasObject {
	title, note := c.SeenAt(m.s.now()), "Joined on "+c.Joined.Date().Long()
	if c.AlwaysOn {
		note += ". Always-on computer"
	}
	if c.Revoked {
		title, note = "Removed", "Joined on "+c.Joined.Date().Long()
	}
	if c.Named {
		note += ". Used for calendars and emails"
	}
	note += ". ID starts with " + c.Device.String()[:4]
	row := []fyne.CanvasObject{
		xwidget.Grow(xwidget.VBox(2, xwidget.NewText(xwidget.Body, title), xwidget.NewText(xwidget.Caption, note))),
	}
	if !c.Revoked && !c.Here && (m.s.manages() || r.This) {
		remove := ui.CompactButton(xwidget.Secondary, "Remove", then(func() { m.s.remove(r, c) }))
		row = append(row, remove)
	}
	if c.Revoked && m.s.manages() {
		date := ui.CompactButton(xwidget.Quiet, "Enter the date it was lost", then(func() { m.s.date(c) }))
		row = append(row, date)
	}
	if name := m.nodeButton(c, then); name != nil {
		return xwidget.VBox(look.Space8, xwidget.Row(12, row...), name)
	}
	return xwidget.Row(12, row...)
}

// change asks for new roles or another organisation.
func (m *memberList) change(r query.MemberRow) {
	org, held := m.orgs(r.Person.Org), newRoleGroup(r.Person.Roles)
	atOnce := xwidget.NewCheckBox("Apply this change immediately", nil)
	body := "Changing their roles will not affect the work they have already done."
	if !r.Person.Roles.Has(core.FullRoles) {
		body += " With any role except host or volunteer, their computer will get every booking, including those of their former guests."
	}
	var change members.ChangeRoles
	ui.ActForm{
		Title: nameOf(r), Verb: "Save", Cancel: "Cancel", Toast: nameOf(r) + "’s roles have been saved.",
		Body: body,
		Box:  xwidget.WideBox(look.Space16),
		Content: []fyne.CanvasObject{xwidget.Columns(2, 400, look.Space24,
			xwidget.NewField("Roles", "", held).WithKey("roles"),
			xwidget.VBox(look.Space16, xwidget.NewField("Organisation", "", org).WithKey("org"), atOnce,
				xwidget.NewText(xwidget.Caption, "Select this if you no longer trust this person. "+
					"Settle may reject any of their work that has not reached this computer yet.")),
		)},
		Command: func() command.Command {
			change = members.ChangeRoles{Person: r.Person.ID, Org: org.Value(), Roles: rolesIn(held), AtOnce: atOnce.Checked}
			return change
		},
		Done: func(command.Receipt) {
			if advice := change.AccessAdvice(m.s.desk.Me().Roles, r.Person); advice != "" {
				m.s.desk.Dialog("Access to earlier records", xwidget.NewText(xwidget.Body, advice), ui.Verb{Text: "Done", Kind: xwidget.Secondary})
			}
		},
	}.Show(m.s.desk)
}
