package core_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
)

func TestNobodyIsLeftToNobody(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, second := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ola Berg", "RXX", core.RoleLead)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	stands := func(d *markettest.Device) core.Affairs {
		a, _ := w.System().ActorOf(d.ID)
		return w.System().StandsFor(a, w.Today())
	}
	has := func(a core.Affairs, org string) bool { return slices.Contains(a.Orgs, org) }
	a := stands(lead)
	expect.Equal(t, has(a, "RXX"), true)
	expect.Equal(t, has(a, "RTP"), false)
	expect.Len(t, a.People, 1)
	if a := stands(w.Founder); !has(a, "RA2") || has(a, "RXX") {
		t.Errorf("a coordinator stands for %+v", a)
	}
	expect.Len(t, stands(host).Orgs, 0)
	w.Founder.Do(members.RevokeDevice{Device: host.ID, Reason: core.ReasonLost})
	a = stands(lead) // the lead stands in for a host without a computer
	expect.Len(t, a.People, 2)
	expect.Equal(t, a.People[1], host.Person)
	w.Founder.Do(members.RevokeDevice{Device: lead.ID, Reason: core.ReasonLeft})
	if a := stands(w.Founder); has(a, "RXX") {
		t.Errorf("while another lead is there the coordinator stands for %+v", a)
	}
	w.Founder.Do(members.ChangeRoles{Person: second.Person, Org: "RTP", Roles: core.RoleLead})
	a = stands(w.Founder) // without any lead the coordinator stands in
	expect.Equal(t, has(a, "RXX"), true)
	expect.Len(t, a.People, 3)
	if a := stands(second); has(a, "RXX") || !has(a, "RTP") {
		t.Errorf("who went to another trust stands for %+v", a)
	}
}
