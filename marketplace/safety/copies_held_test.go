package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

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
