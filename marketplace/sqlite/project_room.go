package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace"
)

var rooms = newProjection("room", "room", "room", "id", "sum", "ranges_sum", "home", "host", "host_org", "supply", "outcode", "lat", "lon", "area", "included",
	"bed", "bathroom", "shared", "features", "guests", "min_nights", "max_nights", "notice_days", "gap_days", "week", "state",
	"lapses", "pending", "photo", "text_entry", "sealed", "import_key", "keeper", "checked_until", "host_left")

// keptRoom is what stands of a room.
type keptRoom struct {
	stands         bool
	sum, rangesSum []byte
	spot           spot
}

// roomRows is what a room's projection says, but for the numbers of its rows. To make it takes no connection.
type roomRows struct {
	room           *marketplace.Room
	left           bool // its host has
	row            row  // without its key
	sum, rangesSum []byte
	busy           []marketplace.Range
	bookings       []bookingRows
	err            error // of a value that cannot be stored
}

func rowsOf(sys *marketplace.System, r *marketplace.Room) *roomRows {
	left := sys.HasLeft(r.Facts.Host, marketplace.RoleHost)
	rows := &roomRows{room: r, left: left, row: append(roomRow(r), left), busy: busyRanges(r)}
	rows.err = rows.row.settle()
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

// projectRoom replaces the rows of a room, its calendar and its bookings; nil removes them; bare tells that there are
// none. An act changes little of a room, so each part is written only where it differs from what stands.
func projectRoom(ctx context.Context, t *tx, a *aggregate, rows *roomRows, bare bool) error {
	was := keptRoom{spot: spot{tie: tieOf(a.subject)}}
	if !bare {
		if err := findKeptRoom(ctx, t, a.id, &was); err != nil {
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
		if err := rooms.write(ctx, t, !was.stands, append(row{a.id, a.subject[:], rows.sum, rows.rangesSum}, rows.row...)); err != nil {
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
		if err := projectPhotos(ctx, t, a.id, was.stands, r); err != nil {
			return err
		}
	}
	if !sameRanges {
		if err := projectRanges(ctx, t, a.id, was.stands, r, rows.busy); err != nil {
			return err
		}
	}
	if err := projectBookings(ctx, t, a.id, was.stands, rows.bookings); err != nil {
		return err
	}
	return projectStays(ctx, t, a.id, was.stands, r)
}

func findKeptRoom(ctx context.Context, t *tx, room int64, was *keptRoom) (err error) {
	var state marketplace.RoomState
	var left bool
	was.stands, err = one(ctx, t, "SELECT sum, ranges_sum, state, lat, lon, week, features, host_left FROM room WHERE room = ?", []any{room},
		&was.sum, &was.rangesSum, &state, &was.spot.cell.Lat, &was.spot.cell.Lon, &was.spot.week, &was.spot.features, &left)
	was.spot.listed = was.stands && state == marketplace.RoomLive && !left
	return err
}

func dropRoom(ctx context.Context, t *tx, room int64, was keptRoom) error {
	if !was.stands {
		return nil
	}
	if err := projectSpot(ctx, t, room, was.spot, nil); err != nil {
		return err
	}
	if err := projectBookings(ctx, t, room, true, nil); err != nil {
		return err
	}
	return t.execEach(ctx, room, "DELETE FROM block WHERE room = ?", "DELETE FROM busy WHERE room = ?", "DELETE FROM stay WHERE room = ?",
		"DELETE FROM photo WHERE room = ?", "DELETE FROM room WHERE room = ?")
}

func roomRow(r *marketplace.Room) row {
	var photo any
	if len(r.Photos) > 0 {
		photo = r.Photos[0].Blob
	}
	f := &r.Facts
	return row{
		orNull(f.Home), orNull(f.Host), f.HostOrg, f.Supply, f.Outcode, f.Cell.Lat, f.Cell.Lon, f.Area, f.Included & marketplace.PricedServices,
		f.Bed, f.Bathroom, f.Shared, f.Features, max(f.Guests, 1), f.MinNights, f.MaxNights, f.NoticeDays, f.GapDays, r.Week, r.State,
		r.ConfirmedUntil() + 1, f.Pending, photo, r.Text, r.Sealed, orNull(f.Import), r.Keeper[:], r.CheckedUntil,
	}
}

// photosOf is what projectPhotos writes, for a sum.
func photosOf(r *marketplace.Room) row {
	all := make(row, 0, len(r.Photos))
	for _, p := range r.Photos {
		all = append(all, p.Blob)
	}
	return all
}

// projectPhotos replaces the photos that a room shows; stands tells whether it has a row yet.
func projectPhotos(ctx context.Context, t *tx, room int64, stands bool, r *marketplace.Room) error {
	if stands {
		if err := t.exec(ctx, "DELETE FROM photo WHERE room = ?", room); err != nil {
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
