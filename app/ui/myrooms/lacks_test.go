package myrooms

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestOnlyALiveRoomCanBeRequested(t *testing.T) {
	expect.Contains(t, lacks(m.RoomRow{State: m.RoomLive, Pending: true}), "can request")
	for _, state := range []m.RoomState{m.RoomPaused, m.RoomSuspended, m.RoomRetired} {
		expect.Lacks(t, lacks(m.RoomRow{State: state, Pending: true}), "can request")
		expect.Lacks(t, lacks(m.RoomRow{State: state, Reprice: true}), "appears in searches")
	}
}
