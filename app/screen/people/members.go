package people

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/profile"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

// memberList is the view of people.
type memberList struct {
	s    *screen
	rows []query.MemberRow
	grid *xwidget.Grid
	card *xwidget.Card
}

func newMemberList(s *screen) *memberList {
	m := &memberList{s: s}
	last := xwidget.Column[query.MemberRow]{Title: "Computers", Width: 190, HideBelow: 640, Cell: m.computersCell}
	if s.safeguards() {
		last.Title, last.Cell = "Status", m.statusCell
	}
	m.grid = xwidget.NewTwoLineGrid([]xwidget.Column[query.MemberRow]{
		{Title: "Name", Flex: 2, Cell: func(r query.MemberRow) xwidget.Cell {
			name := nameOf(r)
			if r.This {
				name += " (you)"
			}
			return xwidget.Cell{Text: name, Secondary: s.all.orgs.Name(r.Person.Org), Bold: true}
		}},
		{Title: "Contact", Flex: 2, HideBelow: 820, Cell: m.contactCell},
		{Title: "Roles", Flex: 2, HideBelow: 520, Text: rolesOrLeft},
		last,
	}, xwidget.RowsOf(&m.rows))
	m.grid.OnActivated = m.activate
	m.card = xwidget.NewPlainCard(m.grid)
	return m
}

// show returns the people that match, or why there are none. The current row stays with its person.
func (m *memberList) show(all pageData, text, role string) fyne.CanvasObject {
	var was core.ID
	if i := m.grid.Current(); i >= 0 && i < len(m.rows) {
		was = m.rows[i].Person.ID
	}
	held, _ := core.ParseRoles(role)
	m.rows = nil
	listed := all.members
	if role == holdsCopy {
		listed = slices.DeleteFunc(slices.Concat(all.members, all.alwaysOn), func(r query.MemberRow) bool {
			return all.copies[r.Person.ID] == safety.CopiesHeld{}
		})
	}
	contact, payee := profile.ParseSearch(text), payment.ParsePayeeReference(text)
	for _, r := range listed {
		d := all.contacts[r.Person.ID]
		found := contact.Matches(d.Phone, d.Email) || matches(text, r.Name, m.s.all.orgs.Name(r.Person.Org), d.Email) ||
			payee != "" && payee == payment.PayeeReference(r.Person.ID)
		if found && (held == 0 || r.Person.Roles.Has(held)) {
			m.rows = append(m.rows, r)
		}
	}
	if len(m.rows) == 0 {
		return xwidget.Middle(xwidget.NewEmptyState(look.IconPeople, "No people found", "Check the name, or select another role.",
			xwidget.NewButton(xwidget.Secondary, "Show everyone", m.s.clearFilters)))
	}
	m.grid.Reload()
	if i := slices.IndexFunc(m.rows, func(r query.MemberRow) bool { return r.Person.ID == was }); !was.IsZero() && i != m.grid.Current() {
		m.grid.Select(i)
	}
	return m.card
}

func nameOf(r query.MemberRow) string { return cmp.Or(r.Name, "Someone") }

// statusCell shows computers to someone who has asked who holds a copy, and for members who need no approval and have none.
func (m *memberList) statusCell(r query.MemberRow) xwidget.Cell {
	standing := m.s.safety.statuses[r.Person.ID]
	if m.s.role.Value() == holdsCopy || standing == 0 && len(r.Devices) == 0 {
		return m.computersCell(r)
	}
	return statusCells[standing]
}

func (m *memberList) computersCell(r query.MemberRow) xwidget.Cell {
	if m.s.role.Value() != holdsCopy {
		return xwidget.Cell{Text: m.computersText(r)}
	}
	held := m.s.all.copies[r.Person.ID]
	cell := xwidget.Cell{Text: held.Computers()}
	if held.Invitations > 0 {
		cell.Secondary = plural.Count(held.Invitations, "unused invitation", "unused invitations")
	}
	return cell
}

// computersText counts a person's active computers. Only users who may invite see invitations.
func (m *memberList) computersText(r query.MemberRow) string {
	n := 0
	for _, d := range r.Devices {
		if !d.Revoked {
			n++
		}
	}
	invited := slices.ContainsFunc(m.s.all.invited, func(i query.InvitationRow) bool {
		return i.Person == r.Person.ID && i.State == core.InvitationOpen
	})
	switch {
	case n > 0:
		return plural.Count(n, "computer", "computers")
	case invited:
		return "Invited, not joined yet"
	case hasLeft(r):
		return "None"
	}
	return "No computer of their own"
}

// hasLeft reports whether someone has no computer, and either has no role or had a computer removed because they left.
func hasLeft(r query.MemberRow) bool {
	return !slices.ContainsFunc(r.Devices, func(d core.Device) bool { return !d.Revoked }) &&
		(r.Person.Roles == 0 || slices.ContainsFunc(r.Devices, func(d core.Device) bool { return d.Left }))
}

func rolesOrLeft(r query.MemberRow) string {
	if hasLeft(r) {
		return "Has left"
	}
	return rolesText(r.Person.Roles)
}
