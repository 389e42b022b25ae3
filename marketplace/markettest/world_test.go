package markettest_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
)

func TestWorldIsFounded(t *testing.T) {
	w := markettest.NewWorld(t)
	sys := w.System()
	if len(sys.Orgs) != 5 || len(sys.Caps) != 1 || len(sys.Persons) != 1 || !sys.Rehearsal {
		t.Fatalf("the founded system has %d organisations, %d caps, %d persons", len(sys.Orgs), len(sys.Caps), len(sys.Persons))
	}
	a, ok := sys.ActorOf(w.Founder.ID)
	expect.Equal(t, ok, true)
	expect.Equal(t, a.Org, "RA2")
	expect.Equal(t, a.Roles.Has(core.RoleCoordinator), true)
	expect.Equal(t, a.Person, w.Founder.Person)
}

func TestJoin(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	second := host.Second()
	a, ok := w.System().ActorOf(second.ID)
	expect.Equal(t, ok, true)
	expect.Equal(t, a.Person, host.Person)
	expect.Equal(t, a.Org, "RXX")
	expect.Equal(t, a.Roles, core.RoleHost)
	w.CheckRefold(1, 5)
}

func TestOffline(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	lead.Offline()
	w.Founder.Do(members.InvitePerson{Name: "Ann Lee", Org: "RA2", Roles: core.RoleHost})
	if n := len(lead.View().System().Persons); n != 2 {
		t.Fatalf("offline, the lead sees %d persons", n)
	}
	lead.Online()
	if n := len(lead.View().System().Persons); n != 3 {
		t.Fatalf("online again, the lead sees %d persons", n)
	}
}
