package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

func TestALeadOnlyUnblocksNightsThatALeadBlocked(t *testing.T) {
	w := markettest.NewWorld(t)
	host, lead := w.Join("Siân Rees", "RXX", core.RoleHost), w.Join("Lea Lead", "RXX", core.RoleLead)
	room := host.Room()
	byLead := []core.Range{{From: w.Today() + 10, To: w.Today() + 17}}
	byHost := []core.Range{{From: w.Today() + 17, To: w.Today() + 20}}
	host.Do(rooms.BlockDates{Room: room, Ranges: byHost})
	lead.Do(rooms.BlockDates{Room: room, Ranges: byLead})

	_, err := lead.Try(rooms.OpenDates{Room: room, Ranges: byHost})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	lead.Do(rooms.OpenDates{Room: room, Ranges: byLead})
	expect.Equal(t, rooms.BlockedNights(w.Room(room)), byHost)
}
