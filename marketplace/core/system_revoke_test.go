package core_test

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

func TestRevokeDevice(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, other := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Eve", "RA2", core.RoleHost)
	laptop := lead.Second()
	lead.Arrival()
	head := lead.View().Head(lead.ID)
	tooMany, none := head+1, uint64(0)
	_, err := other.Try(members.RevokeDevice{Device: lead.ID})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator")
	_, err = w.Founder.Try(members.RevokeDevice{Device: core.DeviceID{9}})
	fixture.ExpectError(t, err, core.NotFound, "has not joined this system")
	_, err = w.Founder.Try(members.RevokeDevice{Device: w.Founder.ID})
	fixture.ExpectError(t, err, core.Refused, "no other computer belongs to a Settle registrar")
	_, err = w.Founder.Try(members.RevokeDevice{Device: lead.ID, LastGood: &tooMany})
	fixture.ExpectError(t, err, core.Invalid, "Enter that number or a lower one")
	_, err = lead.Try(members.RevokeDevice{Device: lead.ID, LastGood: &none})
	fixture.ExpectError(t, err, core.Refused, "Use a different computer")
	laptop.Do(members.RevokeDevice{Device: lead.ID, Reason: core.ReasonOther}) // their own, lost
	d := w.System().Devices[lead.ID]
	expect.NotEqual(t, d, nil)
	expect.Equal(t, d.Revoked, true)
	expect.Equal(t, d.LastGood, head)
	if a := w.Arrival(w.ArrivalIDs()[0]); a == nil {
		t.Error("what it wrote before has gone")
	}
	if _, err := w.Founder.Try(members.RevokeDevice{Device: lead.ID}); core.CodeOf(err) != core.Refused {
		t.Errorf("revoked twice: %v", err)
	}
	w.Founder.Do(members.RevokeDevice{Device: lead.ID, LastGood: &none}) // earlier than first thought
	expect.Equal(t, w.System().Devices[lead.ID], nil)
	expect.Len(t, w.System().Gone, 1)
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
