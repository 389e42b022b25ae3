package members_test

import (
	"testing"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
)

func TestChangeRolesIsRefused(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	cases := []struct {
		name string
		by   *markettest.Device
		c    command.Command
		want string
	}{
		{"by a lead", lead, members.ChangeRoles{Person: lead.Person, Org: "RXX", Roles: 255}, "Only a Settle registrar (who manages access) or a coordinator can change roles. Ask one of them."},
		{"the last registrar", w.Founder, members.ChangeRoles{Person: w.Founder.Person, Org: "RA2", Roles: core.RoleHost}, "This person is the only Settle registrar (who manages access), and the system must have one. Make someone else a registrar first."},
		{"nobody", w.Founder, members.ChangeRoles{Person: core.ID{1}, Org: "RA2"}, "Settle cannot find this person. This computer may not be up to date. Check the list of members."},
		{"nowhere", w.Founder, members.ChangeRoles{Person: lead.Person, Org: "ZZZ"}, `There is no organisation with the code "ZZZ" in this system. Check the code, or ask your coordinator to add the organisation.`},
		{"a person without a name", w.Founder, members.InvitePerson{Org: "RA2", Roles: 1}, "Enter the name."},
		{"a person without a role", w.Founder, members.InvitePerson{Name: "Ann Lee", Org: "RA2"}, "Choose at least one role for Ann Lee."},
		{"a name of two lines", w.Founder, members.InvitePerson{Name: "Ann\nLee", Org: "RA2", Roles: 1}, "Remove any line breaks or hidden characters from the name."},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if _, err := c.by.Try(c.c); err == nil || err.Error() != c.want {
				t.Errorf("it says %v", err)
			}
		})
	}
}
