package core_test

import (
	"slices"
	"testing"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

func TestFreeRanges(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	id := host.Room(func(c *rooms.ListRoom) { c.Facts.MinNights = 7 })
	d := w.Today()
	host.Do(rooms.BlockDates{Room: id, Ranges: []core.Range{{From: d, To: d + 30}}})
	lead.Booked(host, id, lead.Arrival(), core.Range{From: d + 35, To: d + 63})
	asked := lead.Request(id, lead.Arrival(), core.Range{From: d + 70, To: d + 80})
	r := w.Room(id)
	if got, want := r.FreeRanges(core.Range{From: d + 10, To: d + 100}), []core.Range{{From: d + 30, To: d + 35}, {From: d + 63, To: d + 100}}; !slices.Equal(got, want) {
		t.Errorf("free are %v, want %v", got, want)
	}
	if from, ok := r.FreeFrom(d, 1); !ok || from != d+63 {
		t.Errorf("free for a week from %s, %v", from.Long(), ok)
	}
	busy := r.Busy(w.Instant())
	if len(busy) != 3 || busy[0].From != d || busy[1].State != core.StateConfirmed || busy[2].Booking != asked || busy[2].State != core.StateRequested {
		t.Errorf("busy is %+v", busy)
	}
	w.Advance(73 * 3600 * 1e9)
	if busy := w.Room(id).Busy(w.Instant()); len(busy) != 2 {
		t.Errorf("a request that lapsed is still there: %+v", busy)
	}
}
