package bookinglist

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// readRooms returns the rooms that have a row even without a stay. Leads book at every trust, so they start with all rooms.
func (t *timeline) readRooms(ctx context.Context, c choices) ([]rooms.RoomRow, error) {
	me := t.s.desk.Me()
	f := rooms.RoomFilter{Text: c.text, Mine: !placesGuests(me), Limit: timelineStays}
	switch c.whose {
	case whoseGuests, whoseTrust + c.trust():
		return nil, nil
	case whoseRooms:
		f.HostOrg = me.Org
	}
	listed, err := t.s.data.Rooms(ctx, f)
	for i, r := range listed {
		if cmp.Or(r.Host, r.Owner) != me.Person { // as its bookings name it
			listed[i].Title = rooms.RoomName(r.Title, r.HostName)
		}
	}
	slices.SortStableFunc(listed, func(a, b rooms.RoomRow) int {
		return cmp.Or(cmp.Compare(a.Outcode, b.Outcode), cmp.Compare(a.Title, b.Title))
	})
	return listed, err
}

func hasNoRow(r rooms.RoomRow) bool {
	return r.State == core.RoomDraft || r.State == core.RoomRetired || r.CalendarHidden
}

// readClosed returns the nights that cannot be booked. They include stays that the filters hide, which must not look available.
func (t *timeline) readClosed(ctx context.Context, got stays, everyStay []bookings.BookingRow) (map[core.ID][]core.Range, error) {
	closed := map[core.ID][]core.Range{}
	rooms, shown := map[core.ID]bool{}, map[core.ID]bool{}
	for _, b := range got.rows {
		rooms[b.Room], shown[b.Booking] = true, true
	}
	for _, r := range got.rooms {
		rooms[r.Room] = true
		if unavailable(r) != "" {
			closed[r.Room] = []core.Range{{From: t.today(), To: core.MaxDate}}
		}
	}
	for _, b := range everyStay {
		if !shown[b.Booking] && b.State != core.StateRequested && bookings.ShownNights(b) > 0 {
			closed[b.Room] = append(closed[b.Room], bookings.ShownDates(b))
		}
	}
	blocked, err := t.s.data.ClosedNights(ctx, slices.Collect(maps.Keys(rooms)), got.period)
	for room, nights := range blocked {
		closed[room] = append(closed[room], nights...)
	}
	return closed, err
}

// unavailable says why a room cannot be requested for any night, or nothing if it can.
func unavailable(r rooms.RoomRow) string {
	switch {
	case r.State != core.RoomLive:
		return listing.Lower(standing.Word(r.State))
	case r.Clearance.Stopped, r.Clearance.Barred() && !r.Clearance.MayRequest:
		return "not available"
	case r.Reprice:
		return "over the cap"
	}
	return ""
}
