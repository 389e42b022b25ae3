package people

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/query"
)

// listActions returns the buttons that act on everyone who is listed.
func (m *memberList) listActions() fyne.CanvasObject {
	save := forms.SaveListButton(m.s.desk, savefile.PeopleList, m.capture)
	emails := xwidget.NewButton(xwidget.Secondary, "Copy email addresses", m.copyEmails)
	save.Compact, emails.Compact = true, true
	emails.Hidden = !m.s.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator)
	return xwidget.Inset(look.Space4, 0, 0, 0, xwidget.Row(look.Space8, save, emails))
}

func (m *memberList) capture() forms.ListReader {
	list := savefile.List{
		Filters:  forms.FilterWords(m.s.text.Text(), m.s.role),
		Headings: []string{"Name", "Organisation", "Email address", "Phone number", "Roles", "Computers"},
	}
	for _, r := range m.rows {
		contact := m.s.all.contacts[r.Person.ID]
		list.Rows = append(list.Rows, savefile.TextCells(nameOf(r), m.s.all.orgs.Name(r.Person.Org), contact.Email, contact.Phone,
			rolesOrLeft(r), forms.CellWords(m.computersCell(r))))
	}
	return func(context.Context) (savefile.List, error) { return list, nil }
}

// recipients returns each address once, and a line for each reason why people are left out.
func recipients(rows []query.MemberRow, contacts map[core.ID]members.ContactDetails) (addresses, leftOut []string) {
	names, seen := map[string][]string{}, map[string]bool{}
	for _, r := range rows {
		contact := contacts[r.Person.ID]
		if why := whyNotEmailed(r, contact); why != "" {
			names[why] = append(names[why], nameOf(r))
		} else if address := strings.ToLower(contact.Email); !seen[address] {
			seen[address] = true
			addresses = append(addresses, contact.Email)
		}
	}
	const mostNames = 40
	for why, people := range names {
		if more := len(people) - mostNames; more > 0 {
			people = append(people[:mostNames], plural.Number(more)+" more")
		}
		leftOut = append(leftOut, why+": "+plural.And(people)+".")
	}
	slices.Sort(leftOut)
	return addresses, leftOut
}

func whyNotEmailed(r query.MemberRow, contact members.ContactDetails) string {
	switch {
	case hasLeft(r):
		return "No longer a member"
	case contact.MailOff:
		return "Emails are turned off"
	case contact.Email != "":
		return ""
	case contact.EmailIn.IsZero():
		return "No email address"
	}
	return "You cannot see their address"
}

// copyEmails fills the clipboard only once the access log has recorded it.
func (m *memberList) copyEmails() {
	desk := m.s.desk
	addresses, leftOut := recipients(m.rows, m.s.all.contacts)
	ui.RunLong(desk, "Copying email addresses", func(ctx context.Context, _ func(int, int)) error {
		return desk.RecordExport(ctx, accesslog.Of(accesslog.EmailAddresses, len(addresses)))
	}, func() {
		title, content := "There are no email addresses to copy", xwidget.VBox(look.Space16)
		if len(addresses) > 0 {
			fyne.CurrentApp().Clipboard().SetContent(strings.Join(addresses, "; "))
			title = plural.Count(len(addresses), "email address", "email addresses") + " copied"
			content.Add(xwidget.NewText(xwidget.Body, "Paste into the Bcc field of your email, so that nobody sees anyone else’s address."))
		}
		if len(leftOut) > 0 {
			content.Add(xwidget.NewText(xwidget.Strong, "These people are not included"))
			content.Add(xwidget.NewText(xwidget.Body, strings.Join(leftOut, "\n")))
		}
		desk.Dialog(title, content, ui.Verb{Text: "Close", Kind: xwidget.Secondary})
	})
}
