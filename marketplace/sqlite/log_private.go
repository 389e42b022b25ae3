package sqlite

import (
	"context"
	"encoding/binary"
	"errors"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
)

// eachSize calls f with the size of each part of a pack. Size 0 means that the part is not in the pack.
func eachSize(first int64, sizes []byte, f func(row int64, size int) error) error {
	for row := first; len(sizes) > 0; row++ {
		size, n := binary.Uvarint(sizes)
		if n <= 0 || size > oplog.MaxEntry {
			return db.ErrDamaged
		}
		if err := f(row, int(size)); err != nil {
			return err
		}
		sizes = sizes[n:]
	}
	return nil
}

// eachPacked walks the parts of a pack.
func eachPacked(first int64, sizes, bytes []byte, f func(row int64, part []byte) error) error {
	err := eachSize(first, sizes, func(row int64, size int) error {
		if size > len(bytes) {
			return db.ErrDamaged
		}
		part := bytes[:size:size]
		bytes = bytes[size:]
		if size == 0 {
			return nil
		}
		return f(row, part)
	})
	if err == nil && len(bytes) > 0 {
		return db.ErrDamaged
	}
	return err
}

// packsOver selects the packs that overlap the entries from ?1 to ?2.
const packsOver = ` FROM pack WHERE entry BETWEEN ifnull((SELECT max(entry) FROM pack WHERE entry <= ?1), ?1) AND ?2 AND last >= ?1`

// eachPart calls f with the state and bytes of each private part in a range of entries, including missing parts. The
// order is undefined.
func eachPart(ctx context.Context, q querier, from, to int64, f func(row int64, state oplog.PrivateState, part []byte) error) error {
	var row, state int64
	var part []byte
	columns := []any{&row, &state, &part} // see readRun
	err := q.each(ctx, `SELECT entry, state, bytes FROM part WHERE entry BETWEEN ? AND ?`, []any{from, to}, func(scan scanner) error {
		if err := scan(columns...); err != nil {
			return err
		}
		return f(row, oplog.PrivateState(state), part)
	})
	if err != nil {
		return err
	}
	return q.each(ctx, `SELECT entry, sizes, bytes`+packsOver, []any{from, to}, func(scan scanner) error {
		var first int64
		var sizes, bytes []byte
		if err := scan(&first, &sizes, &bytes); err != nil {
			return err
		}
		return eachPacked(first, sizes, bytes, func(row int64, part []byte) error {
			if row < from || row > to {
				return nil
			}
			return f(row, oplog.Present, part)
		})
	})
}

// packedPart is where a private part is in a pack. Its size is 0 if no pack has it.
type packedPart struct{ pack, offset, size int64 }

func findPacked(ctx context.Context, q querier, row int64) (p packedPart, intact bool, err error) {
	var sizes []byte
	var length, total int64
	if _, err := one(ctx, q, `SELECT entry, sizes, length(bytes)`+packsOver, []any{row, row}, &p.pack, &sizes, &length); err != nil {
		return p, false, err
	}
	err = eachSize(p.pack, sizes, func(at int64, size int) error {
		if at == row {
			p.offset, p.size = total, int64(size)
		}
		total += int64(size)
		return nil
	})
	return p, total == length, err
}

// partAt returns an entry's private part and its state. It does not copy the rest of a pack, because a catch-up reads
// a part for every booking.
func partAt(ctx context.Context, q querier, row int64) (part []byte, state oplog.PrivateState, err error) {
	p, intact, err := findPacked(ctx, q, row)
	switch {
	case err != nil:
	case !intact:
		err = db.ErrDamaged
	case p.size == 0:
		_, err = one(ctx, q, `SELECT state, bytes FROM part WHERE entry = ?`, []any{row}, &state, &part)
	default:
		state = oplog.Present
		_, err = one(ctx, q, `SELECT substr(bytes, ?, ?) FROM pack WHERE entry = ?`, []any{p.offset + 1, p.size, p.pack}, &part)
	}
	return part, state, err
}

// partState returns the state of an entry's private part without reading the part.
func partState(ctx context.Context, q querier, row int64) (state oplog.PrivateState, err error) {
	if found, err := one(ctx, q, `SELECT state FROM part WHERE entry = ?`, []any{row}, &state); found || err != nil {
		return state, err
	}
	p, _, err := findPacked(ctx, q, row)
	if p.size > 0 {
		state = oplog.Present
	}
	return state, err
}

// Private parts of consecutive entries that arrive together share one row of the table pack. Single, missing and erased
// parts have a row each in the table part. Unpack a part before changing it.

// maxPack limits a pack's size in bytes, because reading one part reads the whole pack.
const maxPack = 16 << 10

// packing is a pack that is not in the file yet.
type packing struct {
	first       int64
	parts       [][]byte // nil for an entry without one
	size        int
	deleteAfter oplog.Day // the earliest; 0 for none
	sizes       []byte    // buffers that closePack reuses
	bytes       []byte
}

// pack adds a private part to the open pack, which closePack writes later.
func (t *tx) pack(row int64, part []byte, deleteAfter oplog.Day) error {
	if len(part) == 0 { // Settle writes no empty part; in a pack it would look absent
		return t.queue(partInsert, row, int64(oplog.Present), orNull(int64(deleteAfter)), []byte{})
	}
	p := &t.packing
	gap := row - p.first - int64(len(p.parts))
	if len(p.parts) > 0 && (gap < 0 || gap > 64 || p.size+len(part) > maxPack) {
		if err := t.closePack(); err != nil {
			return err
		}
	}
	if len(p.parts) == 0 {
		p.first, gap = row, 0
	}
	for range gap {
		p.parts = append(p.parts, nil)
	}
	p.parts = append(p.parts, part)
	p.size += len(part)
	if deleteAfter != 0 && (p.deleteAfter == 0 || deleteAfter < p.deleteAfter) {
		p.deleteAfter = deleteAfter
	}
	return nil
}

// closePack writes the open pack, or queues a plain row if it has only one part.
func (t *tx) closePack() error {
	p := &t.packing
	var err error
	deleteAfter := orNull(int64(p.deleteAfter))
	switch len(p.parts) {
	case 0:
	case 1:
		err = t.queue(partInsert, p.first, int64(oplog.Present), deleteAfter, p.parts[0])
	default:
		p.sizes, p.bytes = p.sizes[:0], p.bytes[:0]
		for _, part := range p.parts {
			p.sizes, p.bytes = binary.AppendUvarint(p.sizes, uint64(len(part))), append(p.bytes, part...)
		}
		err = t.Exec(`INSERT INTO pack (entry, last, delete_after, sizes, bytes) VALUES (?, ?, ?, ?, ?)`,
			[]any{p.first, p.first + int64(len(p.parts)) - 1, deleteAfter, p.sizes, p.bytes})
	}
	clear(p.parts)
	p.parts, p.size, p.deleteAfter = p.parts[:0], 0, 0
	return err
}

// unpack splits the packs that overlap a range of entries into one row per part.
func (t *tx) unpack(ctx context.Context, from, to int64) error {
	return t.unpackAll(ctx, `SELECT entry, sizes, bytes`+packsOver, from, to)
}

// unpackExpired unpacks the packs that contain an expired part.
func (t *tx) unpackExpired(ctx context.Context, today int64) error {
	return t.unpackAll(ctx, `SELECT entry, sizes, bytes FROM pack WHERE delete_after < ?`, today)
}

func (t *tx) unpackAll(ctx context.Context, packs string, args ...any) error {
	var emptied []int64
	err := t.each(ctx, packs, args, func(scan scanner) error {
		var first int64
		var sizes, bytes []byte
		if err := scan(&first, &sizes, &bytes); err != nil {
			return err
		}
		emptied = append(emptied, first)
		err := eachPacked(first, sizes, bytes, func(row int64, part []byte) error {
			var body []byte
			if _, err := one(ctx, t, `SELECT body FROM entry WHERE id = ?`, []any{row}, &body); err != nil {
				return err
			}
			e, err := oplog.DecodeBody(oplog.Position{Seq: seqOfRow(row)}, body)
			if err != nil {
				return db.ErrDamaged
			}
			return t.queue(partInsert, row, int64(oplog.Present), orNull(int64(e.DeleteAfter)), part)
		})
		if errors.Is(err, db.ErrDamaged) {
			return nil // keep the readable parts; Verify reports the damage
		}
		return err
	})
	if err != nil {
		return err
	}
	for _, first := range emptied {
		if err := t.exec(ctx, `DELETE FROM pack WHERE entry = ?`, first); err != nil {
			return err
		}
	}
	return t.flushRows()
}

// text returns the class A text of the entry at ref. It is empty if there is none or it was erased.
func (s *Store) text(ctx context.Context, q querier, ref core.Ref) (map[core.Field]string, error) {
	fields := map[core.Field]string{}
	row, err := entryRow(ctx, q, ref)
	if err != nil || row == 0 {
		return fields, err
	}
	err = q.each(ctx, `SELECT field, value FROM text WHERE entry = ?`, []any{row}, func(scan scanner) error {
		var field int64
		var value string
		err := scan(&field, &value)
		fields[core.Field(field)] = value
		return err
	})
	return fields, err
}

// private reads an entry's private part. ok is false if it is missing or this version cannot decode it.
func (s *Store) private(ctx context.Context, q querier, row int64) (p oplog.Private, ok bool, err error) {
	part, state, err := partAt(ctx, q, row)
	if err != nil || state != oplog.Present {
		return oplog.Private{}, false, err
	}
	if p.UnmarshalBinary(part) != nil {
		return oplog.Private{}, false, nil
	}
	return p, true, nil
}

// Owed returns up to limit entries whose private part is missing and may be on a peer. Each call continues after the
// last, so that parts which no peer has do not block the rest.
func (s *Store) Owed(ctx context.Context, limit int) ([]oplog.Place, error) {
	var refs []oplog.Place
	after := s.owedAfter.Load()
	err := s.readers.look(ctx, func(q querier) error {
		today := oplog.DayOf(s.now())
		from := func(after int64) error {
			return q.each(ctx, `SELECT entry FROM part WHERE state = {part: owed} AND entry > ? AND (delete_after IS NULL OR delete_after >= ?) ORDER BY entry LIMIT ?`,
				[]any{after, today, limit - len(refs)}, func(scan scanner) error {
					var row int64
					if err := scan(&row); err != nil {
						return err
					}
					id, err := deviceKey(ctx, q, deviceOfRow(row))
					refs = append(refs, oplog.Place{Device: oplog.DeviceID(id), Seq: seqOfRow(row)})
					s.owedAfter.Store(row)
					return err
				})
		}
		if err := from(after); err != nil {
			return err
		}
		if len(refs) < limit && after > 0 { // wrap around once; a few duplicates do no harm
			s.owedAfter.Store(0)
			return from(0)
		}
		return nil
	})
	return refs, err
}

// Part returns an entry's private part, or false if it is missing or erased. A hidden part is returned, because the
// receiver goes by its own date.
func (s *Store) Part(ctx context.Context, at oplog.Place) (part []byte, ok bool, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		row, err := entryRow(ctx, q, core.Ref{Device: core.DeviceID(at.Device), Seq: at.Seq})
		if err != nil || row == 0 {
			return err
		}
		var state oplog.PrivateState
		part, state, err = partAt(ctx, q, row)
		ok = state == oplog.Present || len(part) > 0
		return err
	})
	return part, ok, err
}

// PutPart stores a private part that was owed. It ignores a part that is already stored, erased or expired. It fails
// with Invalid if the part does not match its entry.
func (s *Store) PutPart(ctx context.Context, at oplog.Place, part []byte) error {
	return s.write(ctx, func(t *tx) error {
		row, err := entryRow(ctx, t, core.Ref{Device: core.DeviceID(at.Device), Seq: at.Seq})
		if err != nil || row == 0 {
			return err
		}
		if err := t.advanceTime(ctx); err != nil { // an expired part is no longer owed
			return err
		}
		var body []byte
		owed, err := one(ctx, t, `SELECT entry.body FROM part JOIN entry ON entry.id = part.entry
			WHERE part.entry = ? AND part.state = ?`, []any{row, oplog.Owed}, &body)
		if err != nil || !owed {
			return err
		}
		e, err := oplog.DecodeBody(oplog.Position{Device: at.Device, Seq: at.Seq}, body)
		if err != nil {
			return db.ErrDamaged
		}
		if len(body)+len(part) > oplog.MaxEntry || e.CheckPrivate(part) != nil {
			return core.Errorf(core.Invalid, "Another computer sent an address, message or other private "+
				"detail that has been damaged or altered. Settle did not save it.")
		}
		if err := t.showPart(ctx, row, part); err != nil {
			return err
		}
		if err := t.fold(ctx); err != nil {
			return err
		}
		return t.closeWithDuties(ctx)
	})
}
