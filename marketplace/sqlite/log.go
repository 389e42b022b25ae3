package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
)

// An entry's row id combines its device's number in this file with its seq. Projections refer to entries by row id, so
// that lists can join the text table without the device table.
const seqBits = 40

// maxSeq is the greatest seq that the file can hold, a million million.
const maxSeq = 1<<seqBits - 1

func rowID(device int64, seq uint64) int64 { return device<<seqBits | int64(seq) }

func deviceOfRow(row int64) int64 { return row >> seqBits }

func seqOfRow(row int64) uint64 { return uint64(row & maxSeq) }

// entryRow returns the row id of the entry at ref. For an unknown device it returns zero, which matches no row.
func entryRow(ctx context.Context, q querier, ref core.Ref) (int64, error) {
	if ref.Seq == 0 || ref.Seq > maxSeq {
		return 0, nil
	}
	device, err := deviceNumber(ctx, q, ref.Device)
	if device == 0 || err != nil {
		return 0, err
	}
	return rowID(device, ref.Seq), nil
}

// refOfRow returns the ref of the entry in a row, or zero for row 0.
func refOfRow(ctx context.Context, q querier, row int64) (core.Ref, error) {
	if row == 0 {
		return core.Ref{}, nil
	}
	id, err := deviceKey(ctx, q, deviceOfRow(row))
	if id.IsZero() || err != nil {
		return core.Ref{}, err
	}
	return core.Ref{Device: id, Seq: seqOfRow(row)}, nil
}

// deviceNumbers caches the devices' numbers for one connection. A committed number never changes.
type deviceNumbers struct {
	keys map[int64]core.DeviceID
	ids  map[core.DeviceID]int64
}

func newDeviceNumbers() *deviceNumbers {
	return &deviceNumbers{keys: map[int64]core.DeviceID{}, ids: map[core.DeviceID]int64{}}
}

func (n *deviceNumbers) of(id core.DeviceID) (int64, bool) {
	number, ok := n.ids[id]
	return number, ok
}

func (n *deviceNumbers) key(number int64) (core.DeviceID, bool) {
	id, ok := n.keys[number]
	return id, ok
}

func (n *deviceNumbers) put(number int64, id core.DeviceID) {
	n.ids[id], n.keys[number] = number, id
}

// deviceNumber returns a device's number, or zero if it is unknown.
func deviceNumber(ctx context.Context, q querier, id core.DeviceID) (number int64, err error) {
	known := deviceNumbersOf(q)
	if n, ok := known.of(id); ok {
		return n, nil
	}
	found, err := one(ctx, q, `SELECT id FROM device WHERE key = ?`, []any{id}, &number)
	if found && err == nil {
		known.put(number, id)
	}
	return number, err
}

// deviceKey returns the device with a number, or zero if there is none.
func deviceKey(ctx context.Context, q querier, number int64) (id core.DeviceID, err error) {
	known := deviceNumbersOf(q)
	if id, ok := known.key(number); ok {
		return id, nil
	}
	found, err := one(ctx, q, `SELECT key FROM device WHERE id = ?`, []any{number}, &id)
	if found && err == nil {
		known.put(number, id)
	}
	return id, err
}

// loadDeviceNumbers fills an empty cache with one query, before most of it is needed.
func loadDeviceNumbers(ctx context.Context, q querier) error {
	known := deviceNumbersOf(q)
	if len(known.keys) > 0 {
		return nil
	}
	keys, err := deviceKeys(ctx, q)
	for number, id := range keys {
		known.put(number, id)
	}
	return err
}

// deviceNumbersOf returns the connection's cache of device numbers. A rollback clears it, because it may remove a device.
func deviceNumbersOf(q querier) *deviceNumbers {
	switch q := q.(type) {
	case *tx:
		return q.numbers
	case reader:
		if q.Cache == nil {
			q.Cache = newDeviceNumbers()
		}
		return q.Cache.(*deviceNumbers)
	}
	return newDeviceNumbers()
}

// deviceLog is how far a device's log is held.
type deviceLog struct {
	number int64
	tip    oplog.Tip
	anchor uint64 // seq of the last permanent head
	since  int64  // bytes of the entries after the anchor
}

// findLog returns the state of a device's log, or zero if it is unknown. The transaction caches it.
func (t *tx) findLog(ctx context.Context, id core.DeviceID) (l deviceLog, err error) {
	l, known := t.logs[id]
	if known {
		return l, nil
	}
	found, err := one(ctx, t, `SELECT id, seq, hash, clock, anchor, since FROM device WHERE key = ?`, []any{id},
		&l.number, &l.tip.Seq, &l.tip.Hash, &l.tip.Clock, &l.anchor, &l.since)
	if found && err == nil {
		t.logs[id] = l
	}
	return l, err
}

// log is like findLog, but creates the row of a new device.
func (t *tx) log(ctx context.Context, id core.DeviceID) (deviceLog, error) {
	l, err := t.findLog(ctx, id)
	if err != nil || l.number != 0 {
		return l, err
	}
	l.number, err = t.insert(ctx, `INSERT INTO device (key, seq, hash, clock) VALUES (?, 0, zeroblob(32), 0)`, id)
	if err == nil {
		t.numbers.put(l.number, id)
		t.logs[id] = l
	}
	return l, err
}

// putHead stores a device's newest signed head; size is the bytes of entries since the previous head. It deletes the
// previous head if all entries since the anchor still fit in one run (oplog.MaxRun).
func (t *tx) putHead(ctx context.Context, l *deviceLog, head oplog.SignedHead, clock oplog.Clock, size int) error {
	last := l.tip.Seq
	fits := l.since+int64(size) <= oplog.MaxRun && head.Seq-l.anchor <= oplog.MaxRunEntries
	switch {
	case last == 0:
	case fits && last != l.anchor:
		if err := t.exec(ctx, `DELETE FROM head WHERE device = ? AND seq = ?`, l.number, last); err != nil {
			return err
		}
	case !fits:
		l.anchor, l.since = last, 0
	}
	l.since += int64(size)
	l.tip = oplog.Tip{Seq: head.Seq, Hash: head.Hash, Clock: clock}
	t.logs[core.DeviceID(head.Device)] = *l
	if core.DeviceID(head.Device) != t.meta.self {
		t.logsMoved()
		t.received[l.number] = head.Seq
	}
	if t.grown != nil {
		t.grown[head.Device] = oplog.Held{Device: head.Device, Seq: head.Seq, Hash: head.Hash}
	}
	if err := t.exec(ctx, `INSERT INTO head (device, seq, signature) VALUES (?, ?, ?)`, l.number, head.Seq, head.Signature); err != nil {
		return err
	}
	return t.exec(ctx, `UPDATE device SET seq = ?, hash = ?, clock = ?, anchor = ?, since = ?, revision = ? WHERE id = ?`,
		head.Seq, head.Hash, clock, l.anchor, l.since, t.nextRevision(), l.number)
}

// storedEntry is an entry from the database, decoded for a fold.
type storedEntry struct {
	row         int64
	hash        oplog.Hash
	entry       *core.Entry
	aggregate   core.AggregateKind // the aggregate of its kind; unknown for a kind of a newer version
	birth       bool               // this entry creates its aggregate
	malformed   bool               // the kind is known, but the facts do not fit it
	outcome     core.Outcome
	why         string
	deleteAfter core.Date // of the private part; not filled in for an entry that is being appended
}

// whyAhead marks a future-dated entry: its clock is more than oplog.FutureLimit ahead of this machine's. Folds skip it
// until it is due.
const whyAhead = "ahead"

func (e *storedEntry) futureDated() bool {
	return e.outcome == core.Waiting && e.why == whyAhead
}

// decodeFacts decodes an entry's facts. Fact is nil for an unknown kind, version or key. It is also nil for facts that do not
// fit their kind; such an entry is malformed and permanently void. A readable attached entry gets its record as its
// subject.
func decodeFacts(e *oplog.Entry) storedEntry {
	entry := core.Entry{
		Ref:     core.Ref{Device: core.DeviceID(e.Device), Seq: e.Seq},
		Clock:   core.Clock(e.Clock),
		Subject: core.ID(e.Subject),
		Kind:    e.Kind,
		Version: uint(e.Version),
	}
	s := storedEntry{entry: &entry}
	fact, aggregate, begins, ok := core.NewFact(e.Kind, uint(e.Version))
	if !ok {
		return s
	}
	about, attached := fact.(core.Attached)
	if !attached { // otherwise the record decides the kind
		s.aggregate = aggregate
	}
	s.birth = begins && e.Birth()
	if e.Newer {
		return s
	}
	switch err := oplog.Unmarshal(e.Facts, fact); {
	case err == nil && attached && (!e.Birth() || about.Record().IsZero()):
		s.malformed = true
	case err == nil && attached:
		entry.Fact, entry.Subject, s.aggregate = fact, about.Record(), aggregate
	case err == nil:
		entry.Fact = fact
	case !errors.Is(err, oplog.ErrUnknownField):
		s.malformed = true
	}
	return s
}

// decodeRow decodes a row of the entry table.
func decodeRow(row int64, device core.DeviceID, hash, body []byte, outcome core.Outcome, why string) (storedEntry, error) {
	e, err := oplog.DecodeBody(oplog.Position{Device: oplog.DeviceID(device), Seq: seqOfRow(row)}, body)
	if err != nil || len(hash) != len(oplog.Hash{}) {
		return storedEntry{}, errors.Join(db.ErrDamaged, err)
	}
	s := decodeFacts(&e)
	s.row, s.hash, s.outcome, s.why = row, oplog.Hash(hash), outcome, why
	s.deleteAfter = core.Date(e.DeleteAfter)
	return s, nil
}

// entriesOf reads all entries of an aggregate, in fold order.
func (t *tx) entriesOf(ctx context.Context, aggregate int64) ([]storedEntry, error) {
	return entriesWhere(ctx, t, `aggregate = ?`, aggregate)
}

// entriesWhere reads the matching entries, in fold order.
func entriesWhere(ctx context.Context, q querier, where string, args ...any) ([]storedEntry, error) {
	return entriesInto(ctx, q, nil, where, args...)
}

// entriesInto is like entriesWhere, but fills all, an empty list that may have room for them.
func entriesInto(ctx context.Context, q querier, all []storedEntry, where string, args ...any) ([]storedEntry, error) {
	err := q.each(ctx, `SELECT id, hash, body, outcome, why FROM entry WHERE `+where, args, func(scan scanner) error {
		e, err := scanEntry(ctx, q, scan)
		all = append(all, e)
		return err
	})
	if err != nil {
		return nil, err // the last element is invalid, so do not sort
	}
	sortEntries(all)
	return all, nil
}

func scanEntry(ctx context.Context, q querier, scan scanner) (storedEntry, error) {
	var row, outcome int64
	var hash, body []byte
	var why string
	if err := scan(&row, &hash, &body, &outcome, &why); err != nil {
		return storedEntry{}, err
	}
	device, err := deviceKey(ctx, q, deviceOfRow(row))
	if err != nil {
		return storedEntry{}, err
	}
	return decodeRow(row, device, hash, body, core.Outcome(outcome), why)
}

func sortEntries(all []storedEntry) {
	slices.SortFunc(all, func(a, b storedEntry) int { return compareEntries(a.entry, b.entry) })
}

func compareEntries(a, b *core.Entry) int {
	switch {
	case a.Before(b):
		return -1
	case b.Before(a):
		return 1
	}
	return 0
}

// entryAt reads the entry in that row. found is false where there is none.
func entryAt(ctx context.Context, q querier, row int64) (e storedEntry, found bool, err error) {
	err = q.each(ctx, `SELECT id, hash, body, outcome, why FROM entry WHERE id = ?`, []any{row}, func(scan scanner) error {
		found = true
		e, err = scanEntry(ctx, q, scan)
		return err
	})
	return e, found, err
}
