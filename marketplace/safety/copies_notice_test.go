package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

func TestOnlyHostsAndVolunteersHaveAChoice(t *testing.T) {
	expect.Contains(t, safety.CopyNoticeForNew(" Hana ", core.RoleHost).String(), "Give Hana a copy of the records? They can then manage their own room")
	expect.Contains(t, safety.CopyNoticeForNew("", core.RoleVolunteer).String(), "their own offers of help")
	expect.Equal(t, safety.CopyNoticeForNew(core.AlwaysOnName, core.RoleVolunteer), safety.CopyNotice{})
	for _, role := range []core.Roles{core.RoleLead, core.RoleCoordinator, core.RoleRegistrar, core.RoleGuardian} {
		expect.Equal(t, safety.CopyNoticeForNew("Hana", core.RoleHost|role), safety.CopyNotice{})
	}
}

func TestTheNoticeGivesARemovalButNeverAStop(t *testing.T) {
	for _, roles := range []core.Roles{core.RoleHost, core.RoleHost | core.RoleLead} {
		t.Run(roles.String(), func(t *testing.T) {
			w := withHana(t, roles)
			reg := w.join("Reg", core.RoleRegistrar)
			notice := func(c *computer) string {
				return must(safety.Read(t.Context(), c, safety.CopyNoticeForMember, w.hana.Person)).String()
			}
			before := notice(reg)
			w.stop()
			expect.Equal(t, notice(reg), before)
			w.remove()
			expect.Contains(t, notice(reg), "Cora removed Hana’s computer on 29 January 2027. Check with Cora")
			expect.Lacks(t, notice(reg), "approved")
			expect.Contains(t, notice(w.cora), "You removed Hana’s computer")
		})
	}
}

func TestTheNoticeForAList(t *testing.T) {
	w := withHana(t, core.RoleHost)
	everyone := must(safety.ReadAll(t.Context(), w.cora, members.AllKnown))
	notice := func() string { return must(safety.Read(t.Context(), w.cora, safety.CopyNoticeForList, everyone)).Text }
	expect.Contains(t, notice(), "You cannot take a copy back. 1 of them is not approved")
	w.stop()
	w.remove()
	expect.Contains(t, notice(), "2 of them are not approved at the moment. You removed Hana’s computer")
}

func TestWhoHoldsACopy(t *testing.T) {
	member := func(id byte, devices ...core.Device) query.MemberRow {
		return query.MemberRow{Person: core.Person{ID: core.ID{id}}, Devices: devices}
	}
	invited := func(id byte, state core.InvitationState) query.InvitationRow {
		return query.InvitationRow{Invitation: core.Invitation{Person: core.ID{id}}, State: state}
	}
	old, next := core.DeviceID{1}, core.DeviceID{2}
	held := safety.CopyHolders([]query.MemberRow{
		member(1, core.Device{ID: old, Revoked: true}, core.Device{ID: next}),
		member(2, core.Device{ID: old, Revoked: true}, core.Device{ID: next, Of: old}),
		member(3),
		member(4),
	}, []query.InvitationRow{invited(1, core.InvitationUsed), invited(3, core.InvitationOpen), invited(3, core.InvitationWithdrawn)})
	expect.Equal(t, held, map[core.ID]safety.CopiesHeld{{1}: {Active: 1, Removed: 1}, {2}: {Active: 1}, {3}: {Invitations: 2}})
	expect.Equal(t, held[core.ID{1}].Computers(), "1 active, 1 removed")
}
