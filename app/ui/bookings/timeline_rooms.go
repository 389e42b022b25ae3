package bookings

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/app/internal/optional"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/internal/feature/stayed"
	"settle.example/settle/marketplace"
)

// readRooms returns the rooms that have a row even without a stay. Leads book at every trust, so they start with all rooms.
func (t *timeline) readRooms(ctx context.Context, c choices) ([]marketplace.RoomRow, error) {
	me := t.s.desk.Me()
	f := marketplace.RoomFilter{Text: c.text, Mine: !me.Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator)}
	switch c.whose {
	case whoseGuests, whoseTrust + c.trust():
		return nil, nil
	case whoseRooms:
		f.HostOrg = me.Org
	}
	rooms, err := t.s.data.Rooms(ctx, f)
	slices.SortStableFunc(rooms, func(a, b marketplace.RoomRow) int {
		return cmp.Or(cmp.Compare(a.Outcode, b.Outcode), cmp.Compare(a.Title, b.Title))
	})
	return slices.DeleteFunc(rooms, func(r marketplace.RoomRow) bool {
		return r.State == marketplace.RoomDraft || r.State == marketplace.RoomRetired || r.CalendarHidden
	}), err
}

// readClosed returns the nights that cannot be booked. They include stays that the filters hide, which must not look available.
func (t *timeline) readClosed(ctx context.Context, got stays, everyStay []marketplace.BookingRow) (map[marketplace.ID][]marketplace.Range, error) {
	closed := map[marketplace.ID][]marketplace.Range{}
	rooms, shown := map[marketplace.ID]bool{}, map[marketplace.ID]bool{}
	for _, b := range got.rows {
		rooms[b.Room], shown[b.Booking] = true, true
	}
	for _, r := range got.rooms {
		rooms[r.Room] = true
		if unavailable(r) != "" {
			closed[r.Room] = []marketplace.Range{{From: marketplace.DateOf(t.s.desk.Now()), To: marketplace.MaxDate}}
		}
	}
	for _, b := range everyStay {
		if !shown[b.Booking] && b.State != marketplace.StateRequested && stayed.Nights(b) > 0 {
			closed[b.Room] = append(closed[b.Room], stayed.Dates(b))
		}
	}
	data, ok := t.s.data.(optional.ClosedNights)
	if !ok {
		return closed, nil
	}
	blocked, err := data.ClosedNights(ctx, slices.Collect(maps.Keys(rooms)), got.period)
	for room, nights := range blocked {
		closed[room] = append(closed[room], nights...)
	}
	return closed, err
}

// unavailable says why a room cannot be requested for any night, or nothing if it can.
func unavailable(r marketplace.RoomRow) string {
	switch {
	case r.State != marketplace.RoomLive:
		return standing.Word(r.State)
	case r.Clearance.Stopped, r.Clearance.Barred() && !r.Clearance.MayRequest:
		return "Not available"
	case r.Reprice:
		return "Over the cap"
	}
	return ""
}
