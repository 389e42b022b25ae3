package room_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestSuspending(t *testing.T) {
	q := newQuietRoom(t)
	w := q.open(q.route())
	w.press(t, "Suspend this room")
	uitest.Answer(t, w.Desk, "Suspend room")
	uitest.Wants(t, w.LastDialog().Content, "Error: Select a reason.", "Stop placements")
	uitest.Lacks(t, w.LastDialog().Content, core.ReasonSafety.Label())
	uitest.Choose(t, w.Desk, core.ReasonHomeRepairs.Label())
	uitest.Answer(t, w.Desk, "Suspend room")
	expect.Equal(t, w.LastDialog().Closed, true)
	w.reload()
	uitest.Wants(t, w.Page(), "A coordinator has suspended this room. Reason: repairs in the home.")
	w.press(t, "Lift suspension")
	expect.Equal(t, q.Listing(q.id).StateNow, core.RoomLive)
}

func TestARefusedSuspension(t *testing.T) {
	q := newQuietRoom(t)
	w := q.open(q.route())
	w.press(t, "Suspend this room")
	q.Do(q.Founder, rooms.SetListingState{Room: q.id, To: core.RoomSuspended, Reason: core.ReasonOther})
	uitest.Choose(t, w.Desk, core.ReasonPrice.Label())
	uitest.Answer(t, w.Desk, "Suspend room")
	uitest.Wants(t, w.LastDialog().Content, "This listing’s status is already “Suspended”.")
	expect.Equal(t, w.LastDialog().Closed, false)
}
