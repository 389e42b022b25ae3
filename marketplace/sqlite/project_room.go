package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/db"
)

var roomProjection = newProjection("room", "room", "room", "id", "sum", "ranges_sum", "home", "host", "host_org", "supply", "outcode", "lat", "lon", "area", "included",
	"bed", "bathroom", "shared", "features", "guests", "min_nights", "max_nights", "notice_days", "gap_days", "week", "state",
	"lapses", "pending", "photo", "text_entry", "sealed", "import_key", "keeper", "checked_until", "owner", "safety_dated",
	"household_entry", "commutes", "rehosted", "adults", "children", "offered_at", "host_left")

// storedRoom holds the stored values that a room's new projection is compared with.
type storedRoom struct {
	exists         bool
	sum, rangesSum []byte
	spot           spot
}

// roomRows is a room's projection without row ids. Building it needs no connection.
type roomRows struct {
	room           *core.Room
	left           bool // its host has left
	row            row  // without its key
	sum, rangesSum []byte
	busy           []core.Range
	bookings       []bookingRows
	err            error // of a value that cannot be stored
}

func rowsOf(sys *core.System, r *core.Room) *roomRows {
	left := sys.HasLeft(r.HostPerson(), core.RoleHost)
	rows := &roomRows{room: r, left: left, row: append(roomRow(r), r.OfferedAt, left), busy: busyRanges(r)}
	rows.err = rows.row.convert()
	var err error
	rows.sum, err = append(slices.Clip(rows.row), photosOf(r)...).sum()
	rows.err = cmp.Or(rows.err, err)
	rows.rangesSum, err = rangesOf(r, rows.busy).sum()
	rows.err = cmp.Or(rows.err, err)
	rows.bookings = make([]bookingRows, len(r.Bookings))
	for i, b := range r.Bookings {
		rows.bookings[i], err = rowsOfBooking(r, b)
		rows.err = cmp.Or(rows.err, err)
	}
	return rows
}

// projectRoom replaces the rows of a room, its calendar and its bookings; nil removes them. isNew means that there are
// none yet. A command changes little of a room, so only the parts that differ are written.
func projectRoom(ctx context.Context, t *tx, a *aggregate, rows *roomRows, isNew bool) error {
	was := storedRoom{spot: spot{tie: tieOf(a.subject)}}
	if !isNew {
		if err := findStoredRoom(ctx, t, a.id, &was); err != nil {
			return err
		}
	}
	if rows == nil {
		return dropRoom(ctx, t, a.id, was)
	}
	if rows.err != nil {
		return rows.err
	}
	r := rows.room
	sameRow, sameRanges := bytes.Equal(rows.sum, was.sum), bytes.Equal(rows.rangesSum, was.rangesSum)
	if !sameRow || !sameRanges {
		if err := roomProjection.write(ctx, t, !was.exists, append(row{a.id, a.subject[:], rows.sum, rows.rangesSum}, rows.row...)); err != nil {
			return err
		}
	}
	if !sameRow {
		offered := r
		if rows.left {
			offered = nil
		}
		if err := projectSpot(ctx, t, a.id, was.spot, offered); err != nil {
			return err
		}
		for i := range rows.bookings {
			t.replan(rows.bookings[i].people...)
		}
		if err := projectPhotos(ctx, t, a.id, was.exists, r); err != nil {
			return err
		}
	}
	if !sameRanges {
		if err := projectRanges(ctx, t, a.id, was.exists, r, rows.busy); err != nil {
			return err
		}
	}
	if err := projectBookings(ctx, t, a.id, was.exists, rows.bookings); err != nil {
		return err
	}
	return projectStays(ctx, t, a.id, was.exists, r)
}

func findStoredRoom(ctx context.Context, t *tx, room int64, was *storedRoom) (err error) {
	var state core.RoomState
	var left bool
	was.exists, err = one(ctx, t, "SELECT sum, ranges_sum, state, lat, lon, week, features, host_left FROM room WHERE room = ?", []any{room},
		&was.sum, &was.rangesSum, &state, &was.spot.cell.Lat, &was.spot.cell.Lon, &was.spot.week, &was.spot.features, &left)
	was.spot.listed = was.exists && state == core.RoomLive && !left
	return err
}

func dropRoom(ctx context.Context, t *tx, room int64, was storedRoom) error {
	if !was.exists {
		return nil
	}
	if err := projectSpot(ctx, t, room, was.spot, nil); err != nil {
		return err
	}
	if err := projectBookings(ctx, t, room, true, nil); err != nil {
		return err
	}
	if err := dropPhotos(ctx, t, room, nil); err != nil {
		return err
	}
	return t.execEach(ctx, room, "DELETE FROM block WHERE room = ?", "DELETE FROM busy WHERE room = ?", "DELETE FROM stay WHERE room = ?",
		"DELETE FROM reopening WHERE room = ?", "DELETE FROM room WHERE room = ?")
}

func roomRow(r *core.Room) row {
	var photo any
	if len(r.Photos) > 0 {
		photo = r.Photos[0].Blob
	}
	commutes := ""
	if len(r.Commutes) > 0 {
		commutes = list(r.Commutes)
	}
	f := &r.Facts
	return row{
		orNull(f.Home), orNull(f.Host), f.HostOrg, f.Supply, f.Outcode, f.Cell.Lat, f.Cell.Lon, f.Area, f.Included & rooms.PricedServices,
		f.Bed, f.Bathroom, f.Shared, f.Features, max(f.Guests, 1), f.MinNights, f.MaxNights, f.NoticeDays, f.GapDays, r.Week, r.State,
		rooms.ConfirmedUntil(r) + 1, f.Pending, photo, r.Text, r.Sealed, orNull(f.Import), r.Keeper[:], r.CheckedUntil, orNull(r.Owner),
		!f.Lacks().SafetyDates, r.HouseholdEntry(), commutes, r.HasFormerHost(), f.Household.Adults, f.Household.Children,
	}
}

// photosOf returns what projectPhotos writes, for a sum.
func photosOf(r *core.Room) row {
	all := make(row, 0, len(r.Photos))
	for _, p := range r.Photos {
		all = append(all, p.Blob)
	}
	return all
}

// projectPhotos replaces the photos that a room shows. exists means that the room already has a row.
func projectPhotos(ctx context.Context, t *tx, room int64, exists bool, r *core.Room) error {
	if exists {
		if err := dropPhotos(ctx, t, room, r); err != nil {
			return err
		}
	}
	for _, p := range r.Photos {
		if err := t.exec(ctx, "INSERT OR REPLACE INTO photo (room, blob) VALUES (?, ?)", room, p.Blob[:]); err != nil {
			return err
		}
	}
	return nil
}

var homeProjection = newProjection("home", "home", "home", "id", "host", "org", "lodger_limit", "allowance", "last_entry", "owner", "house")

// projectHome replaces the row of a home; nil removes it.
func projectHome(ctx context.Context, t *tx, a *aggregate, h *core.Home, isNew bool) error {
	if h == nil {
		return t.exec(ctx, "DELETE FROM home WHERE home = ?", a.id)
	}
	if !isNew { // the guests' leads may need the new address
		if err := t.touchWhere(ctx, "SELECT r.room FROM room r CROSS JOIN booking b ON b.room = r.room WHERE r.home = ? AND b.state IN ({booking: accepted, confirmed, arrived})", h.ID); err != nil {
			return err
		}
	}
	return homeProjection.write(ctx, t, isNew, row{
		a.id, a.subject, orNull(h.Facts.Host), h.Facts.Org, h.Facts.LodgerLimit, h.Facts.Allowance, h.Last,
		orNull(h.Owner), orNull(h.House),
	})
}

var busyInsert = db.NewInsert("busy", "room", "starts", "ends")

// projectRanges replaces a room's blocked and busy nights. exists means that the room already has a row.
func projectRanges(ctx context.Context, t *tx, room int64, exists bool, r *core.Room, busy []core.Range) error {
	if exists {
		if err := t.execEach(ctx, room, "DELETE FROM block WHERE room = ?", "DELETE FROM busy WHERE room = ?",
			"DELETE FROM reopening WHERE room = ?"); err != nil {
			return err
		}
	}
	for _, b := range r.Blocks {
		if err := t.exec(ctx, "INSERT OR REPLACE INTO block (room, starts, ends) VALUES (?, ?, ?)", room, b.From, b.To); err != nil {
			return err
		}
	}
	for _, u := range reopeningRows(r) {
		if err := t.exec(ctx, "INSERT OR IGNORE INTO reopening (starts, ends, until, room) VALUES (?, ?, ?, ?)", append(u, room)...); err != nil {
			return err
		}
	}
	for _, b := range busy {
		if err := t.queue(busyInsert, room, int64(b.From), int64(b.To)); err != nil {
			return err
		}
	}
	return nil
}

// rangesOf returns all that projectRanges writes, for a sum.
func rangesOf(r *core.Room, busy []core.Range) row {
	all := make(row, 0, 8+2*len(r.Blocks)+2*len(r.Bookings))
	all = append(all, len(r.Blocks))
	for _, b := range r.Blocks {
		all = append(all, b.From, b.To)
	}
	return append(all.ranges(busy), slices.Concat(reopeningRows(r)...)...)
}

func reopeningRows(r *core.Room) (rows []row) {
	gap := core.Date(r.Facts.GapDays)
	for _, b := range r.Bookings {
		if nights, until := b.Reopening(); !until.IsZero() {
			rows = append(rows, row{nights.From - gap, nights.To + gap, until.Date()})
		}
	}
	return rows
}

// busyRanges returns the nights closed to new stays, as sorted ranges that neither overlap nor touch. They are the
// blocked nights, and the held nights with the host's gap days before and after.
func busyRanges(r *core.Room) []core.Range {
	var all []core.Range
	for _, b := range r.Blocks {
		all = append(all, b.Range)
	}
	gap := core.Date(max(r.Facts.GapDays, 0))
	for _, b := range r.Bookings {
		all = append(all, b.Unheld()...)
		if b.Held.Nights() > 0 {
			all = append(all, core.Range{From: b.Held.From - gap, To: b.Held.To + gap})
		}
	}
	slices.SortFunc(all, func(a, b core.Range) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To)) })
	joined := all[:0]
	for _, x := range all {
		if n := len(joined); n > 0 && x.From <= joined[n-1].To {
			joined[n-1].To = max(joined[n-1].To, x.To)
			continue
		}
		joined = append(joined, x)
	}
	return joined
}
