package app

import (
	"context"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/sqlite"
)

// data wraps the store for screens. It adds which computers are connected, and requests missing photos from peers.
type data struct {
	*sqlite.Store
	status func() replication.Status
	want   func(core.BlobID) // asks the others for a photo
}

// linked reports which devices are connected with this computer.
func linked(status replication.Status) func(core.DeviceID) bool {
	now := map[core.DeviceID]bool{}
	for _, p := range status.Peers {
		now[core.DeviceID(p.Device)] = p.Linked
	}
	return func(id core.DeviceID) bool { return now[id] }
}

// connected notes in rows which computers are connected with this one.
func connected(rows []query.ComputerRow, status replication.Status) []query.ComputerRow {
	now := linked(status)
	for i := range rows {
		rows[i].Linked = now(rows[i].Device)
	}
	return rows
}

// Turns returns whom each booking waits for, and which of their computers are connected.
func (d data) Turns(ctx context.Context, bookings []core.ID) (map[core.ID]bookings.Turn, error) {
	turns, err := d.Store.Turns(ctx, bookings)
	now := linked(d.status())
	for id, t := range turns {
		turns[id] = t.Linked(now)
	}
	return turns, err
}

// BookingDetail returns a booking's page, with whose computers are connected now.
func (d data) BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error) {
	b, err := d.Store.BookingDetail(ctx, id)
	b.Turn = b.Turn.Linked(linked(d.status()))
	return b, err
}

// RoomDetail returns a room's page, with whether the computer that keeps its calendar is connected now.
func (d data) RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error) {
	r, err := d.Store.RoomDetail(ctx, id)
	r.KeptBy.Linked = linked(d.status())(r.KeptBy.Device)
	return r, err
}

// Computers returns the members' computers, and which are connected.
func (d data) Computers(ctx context.Context) ([]query.ComputerRow, error) {
	rows, err := d.Store.Computers(ctx)
	return connected(rows, d.status()), err
}

// LastShared returns the last local entry that another computer has confirmed, over the network or in a transfer file.
func (d data) LastShared(ctx context.Context) core.Ref {
	last := replication.LastShared(ctx, d.Store)
	if live := d.status(); core.DeviceID(live.Device) == last.Device {
		last.Seq = max(last.Seq, live.Shared)
	}
	return last
}

// Photo returns a photo's bytes.
func (d data) Photo(ctx context.Context, id core.BlobID) ([]byte, error) {
	jpeg, err := d.Store.Photo(ctx, id)
	if err != nil && core.CodeOf(err) == core.NotFound {
		d.want(id)
	}
	return jpeg, err
}

// concernsWaiting keeps one inbox, so that each count only tries the letters that are new.
func concernsWaiting(src speakup.Source, now func() time.Time) func(context.Context) (int, error) {
	inbox := speakup.ForGuardian(src)
	return func(ctx context.Context) (int, error) { return inbox.Waiting(ctx, core.DateOf(now())) }
}
