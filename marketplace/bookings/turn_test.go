package bookings_test

import (
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestTurnIsSaidInASentence(t *testing.T) {
	const now = core.Instant(1_800_000_000) // 15 January 2027
	keeper := command.KeeperRow{Hosts: true, Person: "Siân Rees", OrgName: "Royal Surrey"}
	with := func(change func(*command.KeeperRow)) bookings.Turn {
		k := keeper
		change(&k)
		return bookings.Turn{For: core.WaitsForKeeper, Keeper: k}
	}
	seen := func(ago core.Instant) bookings.Turn {
		return with(func(k *command.KeeperRow) { k.Seen = now - ago })
	}
	cases := []struct {
		name string
		s    bookings.Turn
		want string
	}{
		{"nobody", bookings.Turn{Keeper: keeper}, ""},
		{"the guest's lead", bookings.Turn{For: core.WaitsForGuest, Keeper: keeper}, ""},
		{"just now", seen(60), "Waiting for the host’s computer, last connected a moment ago."},
		{"by a clock that is ahead", seen(-3600), "Waiting for the host’s computer, last connected a moment ago."},
		{"minutes", seen(5 * 60), "Waiting for the host’s computer, last connected 5 minutes ago."},
		{"an hour", seen(3600), "Waiting for the host’s computer, last connected 1 hour ago."},
		{"hours", seen(2 * 3600), "Waiting for the host’s computer, last connected 2 hours ago."},
		{"days", seen(3 * 86400), "Waiting for the host’s computer, last connected 3 days ago."},
		{"weeks", seen(30 * 86400), "Waiting for the host’s computer, last connected on 16 December 2026."},
		{"never", with(func(*command.KeeperRow) {}), "Waiting for the host’s computer, which has not connected yet."},
		{"here", with(func(k *command.KeeperRow) { k.Here = true }), ""},
		{"a node", with(func(k *command.KeeperRow) { k.Hosts, k.AlwaysOn = false, true }), "Waiting for Royal Surrey’s always-on computer, which has not connected yet."},
		{"a lead's", with(func(k *command.KeeperRow) { k.Hosts = false }), "Waiting for Siân Rees’s computer at Royal Surrey, which has not connected yet."},
		{"of somebody without an organisation", bookings.Turn{For: core.WaitsForKeeper, Keeper: command.KeeperRow{Person: "Siân Rees"}}, "Waiting for Siân Rees’s computer, which has not connected yet."},
		{"unknown", bookings.Turn{For: core.WaitsForKeeper}, "Waiting for another computer, which has not connected yet."},
		{"revoked", with(func(k *command.KeeperRow) { k.Revoked = true }), "The computer that managed this room’s calendar has been removed. Ask your Settle registrar (who manages access) to choose another computer."},
		{"the host", bookings.Turn{For: core.WaitsForHost, HostName: "Siân Rees", HostSeen: now - 2*3600}, "Waiting for Siân Rees to answer. Their computer was last connected 2 hours ago."},
		{"the host, seen now", bookings.Turn{For: core.WaitsForHost, HostName: "Siân Rees", HostSeen: now}, "Waiting for Siân Rees to answer. Their computer was last connected a moment ago."},
		{"connected", seen(2 * 3600).Linked(func(core.DeviceID) bool { return true }), "Waiting for the host’s computer, which is connected now."},
		{"not connected", seen(2 * 3600).Linked(func(core.DeviceID) bool { return false }), "Waiting for the host’s computer, last connected 2 hours ago."},
		{"the host, connected", bookings.Turn{For: core.WaitsForHost, HostName: "Siân Rees", HostSeen: now - 3600, HostDevices: []core.DeviceID{{1}, {2}}}.
			Linked(func(d core.DeviceID) bool { return d == core.DeviceID{2} }), "Waiting for Siân Rees to answer. Their computer is connected now."},
		{"the host, never seen", bookings.Turn{For: core.WaitsForHost}, "Waiting for the host to answer."},
		{"the host at this computer", bookings.Turn{For: core.WaitsForHost, HostHere: true}, ""},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if got := c.s.Sentence(now); got != c.want {
				t.Errorf("it says %q", got)
			}
		})
	}
	if got := (command.KeeperRow{Here: true}).Label(); got != "this computer" {
		t.Errorf("it is %q", got)
	}
}
