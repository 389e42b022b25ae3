package members_test

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

func TestOrgOn(t *testing.T) {
	w := markettest.NewWorld(t)
	before, after := core.NewDate(2026, time.March, 31), core.NewDate(2026, time.April, 1)
	w.Founder.Do(members.RecordOrganisation{Code: "LOOP1", Name: "One", ValidTo: before, Successors: []string{"LOOP2"}})
	w.Founder.Do(members.RecordOrganisation{Code: "LOOP2", Name: "Two", ValidTo: before, Successors: []string{"LOOP1"}})
	w.Founder.Do(members.RecordOrganisation{Code: "CLOSED", Name: "Closed", ValidTo: before})
	cases := []struct {
		name, code string
		on         core.Date
		want       string
	}{
		{"on its last day", "QXU", before, "QXU"},
		{"succeeded", "QXU", after, "S9B9J"},
		{"still there", "RA2", after, "RA2"},
		{"closed without a successor", "CLOSED", after, "CLOSED"},
		{"not recorded", "XXX", after, "XXX"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if got := w.System().OrgOn(c.code, c.on); got != c.want {
				t.Errorf("%s on %s is %s, want %s", c.code, c.on, got, c.want)
			}
		})
	}
	if got := w.System().OrgOn("LOOP1", after); got != "LOOP1" && got != "LOOP2" {
		t.Errorf("a circle of successors ends at %s", got)
	}
}

func TestOrganisationIsAmended(t *testing.T) {
	w := markettest.NewWorld(t)
	w.Founder.Do(members.RecordOrganisation{Code: " ryd ", Name: "Ambulances"})
	last := core.NewDate(2027, time.March, 31)
	w.Founder.Do(members.RecordOrganisation{Code: "RYD", Name: "Ambulances", ValidTo: last, Successors: []string{"RA2"}})
	if got := w.System().OrgOn("RYD", last+1); got != "RA2" {
		t.Errorf("after the merger RYD is %s", got)
	}
	_, err := w.Founder.Try(members.RecordOrganisation{Code: "RYD", Name: "Ambulances", Successors: []string{"RYD"}})
	if want := "RYD is this organisation's own code. Enter the code of the organisation that replaced it."; err == nil || err.Error() != want {
		t.Errorf("it says %v", err)
	}
	w.CheckRefold(1, 4)
}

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

func TestFoundingIsChecked(t *testing.T) {
	cases := []struct {
		name string
		edit func(*rooms.SystemFounding)
		want string
	}{
		{"sound", func(*rooms.SystemFounding) {}, ""},
		{"no name", func(f *rooms.SystemFounding) { f.System = "" }, "Enter the name of the system."},
		{"nobody", func(f *rooms.SystemFounding) { f.Person = " " }, "Enter the name."},
		{"an unknown organisation", func(f *rooms.SystemFounding) { f.Org = "RDU" }, "There is no organisation with the code RDU in the list. Choose one of the 5 organisations listed."},
		{"no organisation", func(f *rooms.SystemFounding) { f.Org = "" }, `"" is not an organisation code. Enter the ODS code in capital letters and numbers, like RA2.`},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			f := markettest.Founding(20000)
			c.edit(&f)
			got := ""
			if err := f.Check(); err != nil {
				got = err.Error()
			}
			if got != c.want {
				t.Errorf("it says %q", got)
			}
		})
	}
}
