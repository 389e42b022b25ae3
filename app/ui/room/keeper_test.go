package room_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestWhoKeepsTheCalendar(t *testing.T) {
	as := func(roles marketplace.Roles) func(*uitest.Desk) {
		return func(d *uitest.Desk) { d.Person.Roles, d.SayYes = roles, true }
	}
	m := quietRoom()
	m.room.Mine = false
	m.room.KeptBy = marketplace.KeeperRow{Hosts: true}
	const kept = "This room’s calendar is managed by the host’s computer. Has not connected yet."
	_, _, page := open(t, m, route, as(marketplace.RoleLead))
	uitest.Lacks(t, page, kept)
	m.room.KeptBy.TakeOver = marketplace.Way{Label: "Take over calendar", Do: marketplace.TakeKeeper{Room: id(1)}}
	d, s, page := open(t, m, route, as(marketplace.RoleRegistrar))
	uitest.Wants(t, page, kept)
	tap(t, page, "Take over calendar")
	expect.Len(t, d.Done, 1)
	expect.Equal[any](t, d.Done[0], marketplace.TakeKeeper{Room: id(1)})
	expect.Equal(t, d.Asked[0].Verb, "Take over calendar")
	m.room.KeptBy.Revoked = true
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, page, "Requests cannot be accepted until another computer takes over")
	m.room.KeptBy = marketplace.KeeperRow{Here: true}
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, page, "managed by this computer.")
	uitest.Lacks(t, page, "Take over calendar")

	m.room.Mine = true
	_, _, page = open(t, m, route, as(marketplace.RoleHost))
	uitest.Wants(t, page, "managed by this computer.")
}

func TestThePageSaysWhatTheRoomAcceptsByItself(t *testing.T) {
	m := quietRoom()
	_, _, page := open(t, m, route)
	uitest.Lacks(t, page, "Automatic acceptance")
	m.room.Instant.RoomRules = marketplace.RoomRules{On: true, For: marketplace.InstantAny, MaxNights: 28}
	_, _, page = open(t, m, route)
	uitest.Wants(t, page, "Automatic acceptance", "Requests are accepted automatically for guests from any organisation, for stays of up to 28 nights.")
}
