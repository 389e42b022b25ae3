package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func calendarOf(d *uitest.Desk) *xwidget.OccupancyCalendar {
	return first[*xwidget.OccupancyCalendar](d.Page())
}

func selectNights(d *uitest.Desk, nights core.Range) {
	c := calendarOf(d)
	c.SetRange(nights.From.Time(), nights.To.Time())
	c.OnRange(nights.From.Time(), nights.To.Time())
}

func TestNightsAreOnlyHeldOnceTheHostHasAccepted(t *testing.T) {
	h := newHosted(t)
	h.Request(h.room, h.Guest("Amara", 16), 16)
	h.Do(h.host, bookings.AcceptBooking{Booking: h.Request(h.room, h.Guest("Jaya", 30), 30)})
	c := calendarOf(h.open(pageOf(h.room)))
	expect.Equal(t, c.State((h.Today() + 17).Time()).String(), "requested")
	expect.Equal(t, c.State((h.Today() + 31).Time()).String(), "held", "although these nights are also requested")
}

func TestTheCalendarNamesTheHostsOtherRoom(t *testing.T) {
	const warning = "does not block them in"
	s := smallscheme.New(t)
	nora := s.Member("Nora Field")
	room := s.Room(nora, titled("This very room"))
	s.Room(s.Member("Tom Hale"), titled("A neighbour’s room"))
	uitest.Lacks(t, open(s, s.Founder, pageOf(room)).Page(), warning)

	s.Room(nora, titled("Box room"))
	d := open(s, s.Founder, pageOf(room))
	uitest.Wants(t, d.Page(), warning)
	uitest.Wants(t, cardWith(d, warning), "Box room")
	uitest.Lacks(t, cardWith(d, warning), "This very room", "A neighbour’s room")
}

func TestNightsAreBlockedAndOpened(t *testing.T) {
	const block, unblock = "Block these nights", "Unblock these nights"
	h, nights := newHosted(t), core.Range{From: on(1, 11), To: on(1, 14)}
	d := h.open(pageOf(h.room))
	press := func(button, not string) {
		t.Helper()
		uitest.Lacks(t, d.Page(), block, unblock)
		selectNights(d, nights)
		uitest.Lacks(t, d.Page(), not)
		uitest.Press(t, d, button)
		expect.Equal(t, calendarOf(d).From.IsZero(), true)
	}
	press(block, unblock)
	blocks := h.Listing(h.room).Blocks
	expect.Len(t, blocks, 1)
	expect.Equal(t, blocks[0].Range, nights)

	press(unblock, block)
	expect.Len(t, h.Listing(h.room).Blocks, 0)
	expect.Equal(t, d.Toasts, []string{"Nights blocked: 11 to 13 January.", "Nights unblocked: 11 to 13 January."})
}

func TestNightsOfAGuestOfferNothing(t *testing.T) {
	h := newHosted(t)
	h.MoveIn(h.room, h.Guest("Jaya", 1))
	d := h.open(pageOf(h.room))
	selectNights(d, core.Range{From: h.Today() - 1, To: h.Today() + 3})
	uitest.Wants(t, d.Page(), "All of these nights are already booked or requested.")
	uitest.Lacks(t, d.Page(), "Block these nights")
}
