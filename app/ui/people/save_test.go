package people

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestCopyingEmailAddressesSaysWhoIsLeftOut(t *testing.T) {
	var rows []marketplace.MemberRow
	contacts := map[marketplace.ID]marketplace.ContactDetails{}
	add := func(name string, roles marketplace.Roles, contact marketplace.ContactDetails) {
		id := marketplace.ID{name[0]}
		rows = append(rows, marketplace.MemberRow{Name: name, Person: marketplace.Person{ID: id, Roles: roles}})
		contacts[id] = contact
	}
	add("Ann", marketplace.RoleHost, marketplace.ContactDetails{Email: "home@example.org"})
	add("Ben", marketplace.RoleHost, marketplace.ContactDetails{Email: "Home@example.org"})
	add("Cy", marketplace.RoleHost, marketplace.ContactDetails{})
	add("Di", marketplace.RoleHost, marketplace.ContactDetails{Email: "di@example.org", MailOff: true})
	add("Ed", marketplace.RoleHost, marketplace.ContactDetails{EmailIn: marketplace.Ref{Seq: 1}})
	add("Flo", 0, marketplace.ContactDetails{Email: "flo@example.org"})
	addresses, leftOut := recipients(rows, contacts)
	expect.Equal(t, addresses, []string{"home@example.org"})
	expect.Equal(t, leftOut, []string{
		"Emails are turned off: Di.", "No email address: Cy.", "No longer a member: Flo.", "You cannot see their address: Ed.",
	})
}
