package sqlite_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

func TestAChangeOfContactDetailsIsEmailedToTheOldAddress(t *testing.T) {
	p := newMailing(t)
	host := p.person(p.host)
	p.do(p.host, amend.SetContact{Phone: new("07700 900322")})
	expect.Len(t, p.due(), 0, "she made that change herself")
	p.do(p.founder, amend.SetContact{Person: host, Email: new("other@example.org"), Phone: new("07700 900999"), Mail: core.SwitchOff})
	expect.Lacks(t, p.due()[0].Body, "other@example.org")
	p.sends("sian@example.org", "contact details have been changed", "your email address, your phone number, whether you get emails")
	p.do(p.founder, amend.SetContact{Person: host, Phone: new("07700 900998")})
	expect.Len(t, p.due(), 0, "emails are off")
}

func TestAnUpgradeOnlyTellsOfRecentChangesOfAccess(t *testing.T) {
	founder, c := found(t)
	dir := t.TempDir()
	lead := invite(t, founder, c, dir, "Tom Price", "RA2", core.RoleLead)
	even(t, founder, lead)
	person := sure(lead.Me(t.Context())).Person
	change := func(roles core.Roles, thenDays time.Duration) {
		c.now = c.now.Add(time.Minute)
		do(t, founder, members.ChangeRoles{Person: person, Org: "RA2", Roles: roles})
		even(t, founder, lead)
		c.now = c.now.Add(thenDays * 24 * time.Hour)
	}
	change(core.RoleLead|core.RoleHost, 400)
	change(core.RoleLead|core.RoleVolunteer, 60)
	expect.NoError(t, lead.Close())
	tamper(t, dir, "DROP TABLE arrival_access; UPDATE projection SET hash = '', tables = replace(tables, 'arrival_access', '')")
	lead = sure(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
	t.Cleanup(closing(t, lead))
	tasks := sure(lead.Agenda(t.Context(), today.Query{Kind: "your_roles_changed", Limit: 9})).Tasks
	expect.Len(t, tasks, 1)
	expect.Equal(t, strings.Contains(tasks[0].Detail, "from host and lead"), true, tasks[0].Detail)
}
