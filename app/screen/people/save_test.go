package people

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
)

func TestCopyingEmailAddressesSaysWhoIsLeftOut(t *testing.T) {
	var rows []query.MemberRow
	contacts := map[core.ID]members.ContactDetails{}
	add := func(name string, roles core.Roles, contact members.ContactDetails) {
		id := core.ID{name[0]}
		rows = append(rows, query.MemberRow{Name: name, Person: core.Person{ID: id, Roles: roles}})
		contacts[id] = contact
	}
	add("Ann", core.RoleHost, members.ContactDetails{Email: "home@example.org"})
	add("Ben", core.RoleHost, members.ContactDetails{Email: "Home@example.org"})
	add("Cy", core.RoleHost, members.ContactDetails{})
	add("Di", core.RoleHost, members.ContactDetails{Email: "di@example.org", MailOff: true})
	add("Ed", core.RoleHost, members.ContactDetails{EmailIn: core.Ref{Seq: 1}})
	add("Flo", 0, members.ContactDetails{Email: "flo@example.org"})
	addresses, leftOut := recipients(rows, contacts)
	expect.Equal(t, addresses, []string{"home@example.org"})
	expect.Equal(t, leftOut, []string{
		"Emails are turned off: Di.", "No email address: Cy.", "No longer a member: Flo.", "You cannot see their address: Ed.",
	})
}
