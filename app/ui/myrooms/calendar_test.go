package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestNightsAreOnlyHeldOnceTheHostHasAccepted(t *testing.T) {
	f := busy()
	accepted := marketplace.Range{From: on(12, 20), To: on(12, 27)}
	f.detail.Busy = append(f.detail.Busy, marketplace.Busy{Range: accepted, Booking: marketplace.ID{52}, State: marketplace.StateAccepted})
	c := calendarOf(start(t, f, single))
	expect.Equal(t, c.State(on(12, 8).Time()).String(), "requested")
	expect.Equal(t, c.State(on(12, 21).Time()).String(), "held", "although these nights are also requested")
}

func TestTheCalendarNamesTheHostsOtherRoom(t *testing.T) {
	f, host := busy(), marketplace.ID{77}
	f.detail.Facts.Host = host
	area := f.detail.Facts.Outcode
	f.rooms = []marketplace.RoomRow{
		{Room: f.detail.ID, Title: "This very room", Outcode: area, Host: host},
		{Room: marketplace.ID{78}, Title: "Box room", Outcode: area, Host: host},
		{Room: marketplace.ID{79}, Title: "A neighbour’s room", Outcode: area, Owner: marketplace.ID{80}},
	}
	page := start(t, f, single).Page()
	uitest.Wants(t, page, "does not block them in", "Box room")
	uitest.Lacks(t, page, "This very room", "A neighbour’s room")

	f.rooms = f.rooms[:1]
	uitest.Lacks(t, start(t, f, single).Page(), "does not block them in")
}
