package room_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestWhoKeepsTheCalendar(t *testing.T) {
	const kept = "This room’s calendar is managed by the host’s computer. Has not connected yet."
	q := newQuietRoom(t)
	uitest.Wants(t, open(q.Scheme, q.host, q.route()).Page(), "managed by this computer.")
	uitest.Lacks(t, open(q.Scheme, q.Join("Lea Lead", "RA2", core.RoleLead), q.route()).Page(), "calendar is managed by")

	registrar := q.open(q.route())
	uitest.Wants(t, registrar.Page(), kept, "Take over calendar")
	q.Online = []*storetest.Computer{q.Founder}
	q.Do(q.Founder, members.RevokeDevice{Device: q.host.Actor.Device, Reason: core.ReasonOther})
	registrar.reload()
	uitest.Wants(t, registrar.Page(), "Requests cannot be accepted until another computer takes over")

	registrar.SayYes = true
	registrar.press(t, "Take over calendar")
	expect.Equal(t, registrar.Asked[0].Verb, "Take over calendar")
	expect.Equal(t, q.Listing(q.id).Keeper, q.Founder.Actor.Device)
	registrar.reload()
	uitest.Wants(t, registrar.Page(), "managed by this computer.")
	uitest.Lacks(t, registrar.Page(), "Take over calendar")
}

func TestThePageSaysWhatTheRoomAcceptsByItself(t *testing.T) {
	q := newQuietRoom(t)
	uitest.Lacks(t, q.open(q.route()).Page(), "Automatic acceptance")
	q.Do(q.host, rooms.SetInstantRules{Room: q.id, RoomRules: core.RoomRules{On: true, For: core.InstantAny, MaxNights: 28}})
	uitest.Wants(t, q.open(q.route()).Page(), "Automatic acceptance",
		"Requests are accepted automatically for guests from any organisation, for stays of up to 28 nights.")
}
