package core_test

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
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
