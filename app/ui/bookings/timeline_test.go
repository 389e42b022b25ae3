package bookings_test

import (
	"context"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestTheTimelineKeepsOverlappingStaysApart(t *testing.T) {
	loft := func(b *m.BookingRow) { b.Room = m.ID{9} }
	f := &fake{rows: []m.BookingRow{
		row(1, "Joy Mathew", "Loft room", m.StateConfirmed, 2, 7, loft),
		row(2, "Kofi Mensah", "Loft room", m.StateRequested, 5, 7, loft),
		row(3, "Ana Cruz", "Loft room", m.StateConfirmed, 9, 7, loft),
		row(4, "Ben Okoro", "Loft room", m.StateCancelled, 20, 7, loft),
	}}
	d, _ := open(t, f, ui.To(ui.PageBookings).Set("view", "timeline"))
	uitest.Wants(t, d.Page(), "16 Nov", "23 Nov")
	chart := find[*xwidget.Timeline](t, d)
	rows := chart.Rows()
	expect.Len(t, rows, 2)
	expect.Equal(t, [2]int{rows[0].Bars[0].From, rows[0].Bars[0].To}, [2]int{7, 14})
	for _, key := range []fyne.KeyName{fyne.KeyDown, fyne.KeyRight, fyne.KeyReturn} {
		chart.FocusTarget().TypedKey(&fyne.KeyEvent{Name: key})
	}
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, f.rows[2].Booking)})
	uitest.Press(t, d, "Later")
	uitest.Wants(t, d.Page(), "No matching bookings")
	uitest.Press(t, d, "Today")
	uitest.Wants(t, d.Page(), "Loft room")
}

// withRooms has only other trusts' bookings.
type withRooms struct {
	fake
	rooms []m.RoomRow
}

func (w *withRooms) Rooms(context.Context, m.RoomFilter) ([]m.RoomRow, error) { return w.rooms, nil }

func (w *withRooms) Bookings(ctx context.Context, f m.BookingFilter) ([]m.BookingRow, error) {
	if f.Mine {
		return nil, nil
	}
	return w.fake.Bookings(ctx, f)
}

func TestTheTimelineHasEveryRoomAndShadesWhatCannotBeBooked(t *testing.T) {
	d, data := uitest.New(t), &withRooms{rooms: []m.RoomRow{
		{Room: m.ID{1}, Title: "Attic", State: m.RoomLive},
		{Room: m.ID{2}, Title: "Box room", State: m.RoomLive},
		{Room: m.ID{3}, Title: "Cabin", State: m.RoomPaused},
		{Room: m.ID{4}, Title: "Den", State: m.RoomLive, Clearance: m.Clearance{Stopped: true}},
		{Room: m.ID{5}, State: m.RoomRetired},
	}}
	data.rows = []m.BookingRow{row(1, "Joy Mathew", "Loft room", m.StateConfirmed, 2, 7, func(b *m.BookingRow) { b.Room = m.ID{2} })}
	d.Put(bookings.New(d, data, ui.To(ui.PageBookings).Set("view", "timeline").Set("whose", "mine")))
	rows := find[*xwidget.Timeline](t, d).Rows()
	expect.Len(t, rows, 4)
	expect.Len(t, rows[0].Closed, 0)
	expect.Equal(t, rows[1].Closed, []xwidget.TimelineBar{{From: 7, To: 14, Text: "Unavailable"}})
	expect.Contains(t, rows[2].Remark, "paused")
	expect.Len(t, rows[3].Closed, 1)
}
