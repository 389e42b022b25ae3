package copies_test

import (
	"testing"

	"settle.example/settle/app/internal/copies"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func TestOnlyHostsAndVolunteersHaveAChoice(t *testing.T) {
	expect.Contains(t, copies.ForNew(" Hana ", m.RoleHost).String(), "Give Hana a copy of the records? They can then manage their own room")
	expect.Contains(t, copies.ForNew("", m.RoleVolunteer).String(), "their own offers of help")
	expect.Equal(t, copies.ForNew(m.AlwaysOnName, m.RoleVolunteer), copies.Notice{})
	for _, role := range []m.Roles{m.RoleLead, m.RoleCoordinator, m.RoleRegistrar, m.RoleGuardian} {
		expect.Equal(t, copies.ForNew("Hana", m.RoleHost|role), copies.Notice{})
	}
}

func TestTheNoticeGivesARemovalButNeverAStop(t *testing.T) {
	for _, roles := range []m.Roles{m.RoleHost, m.RoleHost | m.RoleLead} {
		t.Run(roles.String(), func(t *testing.T) {
			w := withHana(t, roles)
			reg := w.join("Reg", m.RoleRegistrar)
			notice := func(c *computer) string {
				return must(safety.Read(t.Context(), c, copies.ForMember, w.hana.Person)).String()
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
	w := withHana(t, m.RoleHost)
	everyone := must(safety.ReadAll(t.Context(), w.cora, m.KnownMembers))
	notice := func() string { return must(safety.Read(t.Context(), w.cora, copies.ForList, everyone)).Text }
	expect.Contains(t, notice(), "You cannot take a copy back. 1 of them is not approved")
	w.stop()
	w.remove()
	expect.Contains(t, notice(), "2 of them are not approved at the moment. You removed Hana’s computer")
}

func TestWhoHoldsACopy(t *testing.T) {
	member := func(id byte, devices ...m.Device) m.MemberRow {
		return m.MemberRow{Person: m.Person{ID: m.ID{id}}, Devices: devices}
	}
	invited := func(id byte, state m.InvitationState) m.InvitationRow {
		return m.InvitationRow{Invitation: m.Invitation{Person: m.ID{id}}, State: state}
	}
	old, next := m.DeviceID{1}, m.DeviceID{2}
	held := copies.Holders([]m.MemberRow{
		member(1, m.Device{ID: old, Revoked: true}, m.Device{ID: next}),
		member(2, m.Device{ID: old, Revoked: true}, m.Device{ID: next, Of: old}),
		member(3),
		member(4),
	}, []m.InvitationRow{invited(1, m.InvitationUsed), invited(3, m.InvitationOpen), invited(3, m.InvitationWithdrawn)})
	expect.Equal(t, held, map[m.ID]copies.Held{{1}: {Active: 1, Removed: 1}, {2}: {Active: 1}, {3}: {Invitations: 2}})
	expect.Equal(t, held[m.ID{1}].Computers(), "1 active, 1 removed")
}
