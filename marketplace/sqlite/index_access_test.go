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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

func TestAChangeOfContactDetailsIsEmailedToTheOldAddress(t *testing.T) {
	p := storetest.NewMailing(t)
	host := p.Person(p.Host)
	p.Do(p.Host, amend.SetContact{Phone: new("07700 900322")})
	expect.Len(t, p.DueEmails(), 0, "she made that change herself")
	p.Do(p.Founder, amend.SetContact{Person: host, Email: new("other@example.org"), Phone: new("07700 900999"), Mail: core.SwitchOff})
	expect.Lacks(t, p.DueEmails()[0].Body, "other@example.org")
	wantEmail(p, "sian@example.org", "contact details have been changed", "your email address, your phone number, whether you get emails")
	p.Do(p.Founder, amend.SetContact{Person: host, Phone: new("07700 900998")})
	expect.Len(t, p.DueEmails(), 0, "emails are off")
}

func TestAnUpgradeOnlyTellsOfRecentChangesOfAccess(t *testing.T) {
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	lead := storetest.Invite(t, founder, c, dir, "Tom Price", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, lead)
	person := storetest.Must(lead.Me(t.Context())).Person
	change := func(roles core.Roles, thenDays time.Duration) {
		c.Time = c.Time.Add(time.Minute)
		storetest.Do(t, founder, members.ChangeRoles{Person: person, Org: "RA2", Roles: roles})
		storetest.Exchange(t, founder, lead)
		c.Time = c.Time.Add(thenDays * 24 * time.Hour)
	}
	change(core.RoleLead|core.RoleHost, 400)
	change(core.RoleLead|core.RoleVolunteer, 60)
	expect.NoError(t, lead.Close())
	tamper(t, dir, "DROP TABLE arrival_access; UPDATE projection SET hash = '', tables = replace(tables, 'arrival_access', '')")
	lead = storetest.Must(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
	t.Cleanup(storetest.Closing(t, lead))
	tasks := storetest.Must(lead.Agenda(t.Context(), today.Query{Kind: "your_roles_changed", Limit: 9})).Tasks
	expect.Len(t, tasks, 1)
	expect.Equal(t, strings.Contains(tasks[0].Detail, "from host and lead"), true, tasks[0].Detail)
}
