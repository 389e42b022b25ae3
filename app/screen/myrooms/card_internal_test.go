package myrooms

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestOnlyALiveRoomCanBeRequested(t *testing.T) {
	expect.Contains(t, lacks(rooms.RoomRow{State: core.RoomLive, Pending: true}), "can request")
	for _, state := range []core.RoomState{core.RoomPaused, core.RoomSuspended, core.RoomRetired} {
		expect.Lacks(t, lacks(rooms.RoomRow{State: state, Pending: true}), "can request")
		expect.Lacks(t, lacks(rooms.RoomRow{State: state, Reprice: true}), "appears in searches")
	}
}
