package core_test

import (
	"testing"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
)

func TestWhoIsInvitedAgainIsTheSamePerson(t *testing.T) {
	p := fixture.NewPlanned(t)
	key := func(n byte) [32]byte { return [32]byte{n} }
	invite := members.InvitePerson{Name: "Bob Lead", Org: "RXX", Roles: core.RoleLead, Key: key(1)}
	first := p.Founder.Do(invite)
	before := len(p.System().Persons)
	invite.Key, invite.Roles = key(2), core.RoleLead|core.RoleHost
	p.Founder.Do(invite)
	if n := len(p.System().Persons); n != before {
		t.Errorf("%d people instead of %d", n, before)
	}
	if i, _ := p.System().InvitationByRef(first.Refs[0]); i.Withdrawn {
		t.Error("who took up the first invitation without a word yet is put out")
	}
	if got := p.System().Persons[core.PersonOf(first.Refs[0])].Roles; got != invite.Roles {
		t.Errorf("the roles are %s", got)
	}
	invite.Key, invite.Org = key(3), "RTP"
	p.Founder.Do(invite)
	if n := len(p.System().Persons); n != before+1 {
		t.Errorf("somebody of the name at another trust makes %d people", n)
	}
}
