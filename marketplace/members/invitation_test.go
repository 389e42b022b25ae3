package members_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
)

func TestInvitePersonIsRefused(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	now := core.InstantOf(w.Now())
	cases := []struct {
		name string
		by   *markettest.Device
		c    members.InvitePerson
		want string
	}{
		{"by a lead", lead, members.InvitePerson{Name: "Ann Lee", Org: "RXX", Roles: 1}, "Only a Settle registrar (who manages access) or a coordinator can add people. Ask one of them."},
		{"run out", w.Founder, members.InvitePerson{Name: "Ann Lee", Org: "RXX", Roles: 1, Until: now}, "The invitation’s expiry date is in the past. Choose a later date."},
		{"for ever and a day", w.Founder, members.InvitePerson{Name: "Ann Lee", Org: "RXX", Roles: 1, Until: 1 << 60}, "The invitation’s expiry date is in the past. Choose a later date."},
		{"another computer for nobody", w.Founder, members.InvitePerson{Person: core.ID{1}, Key: [32]byte{1}}, "Settle cannot find this person. This computer may not be up to date. Check the list of members."},
		{"another computer without a key", w.Founder, members.InvitePerson{Person: lead.Person}, "This person is already a member. To add another computer for them, create a new invitation."},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if _, err := c.by.Try(c.c); err == nil || err.Error() != c.want {
				t.Errorf("it says %v", err)
			}
		})
	}
}

func TestAnInvitationForAnotherComputer(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	until := core.InstantOf(w.Now().Add(24 * time.Hour))
	invited := w.Founder.Do(members.InvitePerson{Person: lead.Person, Key: [32]byte{9}, Until: until}).Refs[0]
	second := w.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: invited})
	if second.Person != lead.Person {
		t.Fatalf("the second computer is of %v", second.Person)
	}
	w.Advance(25 * time.Hour)
	late := w.Founder.Do(members.InvitePerson{Person: lead.Person, Key: [32]byte{8}, Until: core.InstantOf(w.Now().Add(time.Hour))}).Refs[0]
	w.Advance(2 * time.Hour)
	if d := w.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: late}); !d.Person.IsZero() {
		t.Error("an invitation that had run out admitted a computer")
	}
	w.CheckRefold(1, 4)
}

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

func TestInvitationUsedTwice(t *testing.T) {
	w := markettest.NewWorld(t)
	key := [32]byte{1, 2, 3}
	until := w.Instant() + 86400
	ref := w.Founder.Do(members.InvitePerson{Name: "Tom Price", Org: "RXX", Roles: core.RoleLead, Key: key, Until: until}).Refs[0]
	state := func() core.InvitationState {
		t.Helper()
		for _, i := range w.System().Invitations {
			if i.Ref == ref {
				return i.StateAt(w.Instant())
			}
		}
		t.Fatal("the invitation is not listed")
		return 0
	}
	if got := state(); got != core.InvitationOpen {
		t.Errorf("at first it is %v", got)
	}
	join := &core.MemberJoined{Proof: core.ProofInvitation, Invitation: ref}
	first := w.Stranger(join)
	if _, ok := w.System().ActorOf(first.ID); !ok || state() != core.InvitationUsed {
		t.Errorf("used once it is %v", state())
	}
	_, err := w.Founder.Try(members.ChooseInvitee{Device: first.ID})
	fixture.ExpectError(t, err, core.Refused, "do not need to choose")
	again := *join
	second := w.Stranger(&again)
	third := w.Stranger(&again)
	for _, d := range []*markettest.Device{first, second, third} {
		if _, ok := w.System().ActorOf(d.ID); ok {
			t.Error("used more than once it lets somebody in")
		}
	}
	if state() != core.InvitationUsedTwice {
		t.Errorf("used more than once it is %v", state())
	}
	_, err = w.Join("Eve", "RA2", core.RoleHost).Try(members.ChooseInvitee{Device: second.ID})
	fixture.ExpectError(t, err, core.NotAllowed, "can confirm which computer the invitation was meant for")
	w.Founder.Do(members.ChooseInvitee{Device: second.ID})
	if a, ok := w.System().ActorOf(second.ID); !ok || a.Org != "RXX" {
		t.Error("the one chosen is not in")
	}
	if _, ok := w.System().ActorOf(first.ID); ok || state() != core.InvitationUsed {
		t.Errorf("the other is in, and the invitation %v", state())
	}
	gone := w.System().Gone
	expect.Len(t, gone, 2)
	expect.Equal(t, slices.ContainsFunc(gone, func(d core.Device) bool { return d.ID == first.ID }), true)
	late := w.Founder.Do(members.InvitePerson{Name: "Ann", Org: "RXX", Roles: core.RoleLead, Key: [32]byte{4}, Until: w.Instant() + 86400}).Refs[0]
	w.Advance(48 * time.Hour)
	i := w.System().Invitations[len(w.System().Invitations)-1]
	expect.Equal(t, i.Ref, late)
	expect.Equal(t, i.StateAt(w.Instant()), core.InvitationRunOut)
	w.CheckRefold(1, 10)
}
