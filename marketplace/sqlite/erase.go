package sqlite

import (
	"context"
	"path/filepath"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/speakup/letterrows"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
)

// erase removes the private parts that an erasure names from the database, its WAL and its free pages. It also records
// them, so that parts which arrive later are dropped.
func (t *tx) erase(ctx context.Context, e *core.Erasure, at time.Time) error {
	if err := t.flush(); err != nil {
		return err
	}
	for _, ref := range e.Refs {
		if ref.Seq > maxSeq {
			continue
		}
		log, err := t.log(ctx, ref.Device)
		if err != nil {
			return err
		}
		row := rowID(log.number, ref.Seq)
		if known, err := one(ctx, t, `SELECT 1 FROM erased WHERE entry = ?`, []any{row}, nil); err != nil || known {
			if err != nil {
				return err
			}
			continue
		}
		if err := t.exec(ctx, `INSERT INTO erased (entry) VALUES (?)`, row); err != nil {
			return err
		}
		t.anyErased = nil
		if err := t.discardCopiesOf(ctx, row, at); err != nil {
			return err
		}
		if err := t.erasePart(ctx, row); err != nil {
			return err
		}
	}
	return nil
}

func (t *tx) erasePart(ctx context.Context, row int64) error {
	if err := t.dropTaken(ctx, `device = ?1 >> 40 AND seq = ?2 OR EXISTS (SELECT 1 FROM entry JOIN aggregate a ON a.id = entry.aggregate
		WHERE entry.id = ?1 AND (a.subject = taken.subject OR instr(taken.body, a.subject)))`, row, seqOfRow(row)); err != nil {
		return err
	}
	var aggregate int64
	e, here, err := entryAt(ctx, t, row)
	if err != nil || !here || !erasable(e.entry.Kind) {
		return err
	}
	if err := t.unpack(ctx, row, row); err != nil {
		return err
	}
	kept, err := one(ctx, t, `SELECT entry.aggregate FROM part JOIN entry ON entry.id = part.entry
		WHERE part.entry = ? AND (part.state = {part: owed} OR part.bytes IS NOT NULL)`, []any{row}, &aggregate)
	if err != nil || !kept {
		return err
	}
	if err := t.noteLosses(ctx, row, row, letterrows.Erased); err != nil {
		return err
	}
	if err := t.exec(ctx, `DELETE FROM text WHERE entry = ?`, row); err != nil {
		return err
	}
	if err := t.exec(ctx, `UPDATE part SET state = ?, bytes = NULL WHERE entry = ?`, oplog.Erased, row); err != nil {
		return err
	}
	t.truncate, t.erased = true, true
	a, err := t.aggregateRow(ctx, aggregate)
	if err == nil {
		t.touch(a)
	}
	return err
}

// erasable reports whether an entry's private part may be erased on request. Ring keys may not, because others need
// them to read. Nor may the names in the founding entry.
func erasable(kind string) bool {
	switch kind {
	case core.SystemFounded{}.Kind(), core.RingMade{}.Kind(), core.RingGranted{}.Kind():
		return false
	}
	return true
}

// wasErased reports whether an earlier erasure names an incoming entry.
func (t *tx) wasErased(ctx context.Context, row int64, kind string) (bool, error) {
	if t.anyErased == nil {
		any, err := one(ctx, t, `SELECT 1 FROM erased LIMIT 1`, nil, nil)
		if err != nil {
			return false, err
		}
		t.anyErased = &any
	}
	if !*t.anyErased || !erasable(kind) {
		return false, nil
	}
	return one(ctx, t, `SELECT 1 FROM erased WHERE entry = ?`, []any{row}, nil)
}

// keepErased repeats in the backup s the erasures of the file that it will replace, as far as that can be read. Otherwise
// the details would be back until it next connects.
func (s *Store) keepErased(ctx context.Context) error {
	if !Exists(s.dir) {
		return nil
	}
	present, err := db.Connect(filepath.Join(s.dir, fileName), "mode=ro")
	if err != nil {
		return nil // it is damaged
	}
	refs, _ := collect(ctx, reader{Conn: present}, `SELECT key, entry - (device.id << 40) FROM erased JOIN device ON device.id = entry >> 40`,
		nil, func(r *core.Ref) []any { return []any{&r.Device, &r.Seq} })
	if err := present.Close(); err != nil || len(refs) == 0 {
		return err
	}
	return s.write(ctx, func(t *tx) error {
		known := slices.DeleteFunc(refs, func(r core.Ref) bool { return t.sys.Devices[r.Device] == nil })
		if err := t.erase(ctx, &core.Erasure{Refs: known}, time.Time{}); err != nil {
			return err
		}
		return t.fold(ctx)
	})
}
