package sqlite

import (
	"context"
	"crypto/sha256"
	"database/sql/driver"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

// clearProjections empties every projection table, before a rebuild.
func clearProjections(ctx context.Context, t *tx) error {
	for _, table := range projections {
		if err := t.exec(ctx, "DELETE FROM "+table); err != nil {
			return err
		}
	}
	return nil
}

// upsert builds a statement that inserts a row or updates the one with the same key. Its arguments follow the order of
// columns.
func upsert(table, key string, columns ...string) string {
	sets := make([]string, 0, len(columns))
	for _, c := range columns {
		if c != key {
			sets = append(sets, c+" = excluded."+c)
		}
	}
	return fmt.Sprintf("INSERT INTO %s (%s) VALUES (%s) ON CONFLICT (%s) DO UPDATE SET %s", table, strings.Join(columns, ", "),
		strings.TrimSuffix(strings.Repeat("?, ", len(columns)), ", "), key, strings.Join(sets, ", "))
}

// projection holds the statements that write one row of a table. Their arguments follow the order of the columns.
type projection struct {
	insert *db.Insert // for a new key
	upsert string     // for a key that may exist
}

func newProjection(table, key string, columns ...string) projection {
	return projection{db.NewInsert(table, columns...), upsert(table, key, columns...)}
}

// write writes a row. isNew means that its key does not exist yet.
func (p projection) write(ctx context.Context, t *tx, isNew bool, r row) error {
	if err := r.resolveRefs(ctx, t); err != nil {
		return err
	}
	if isNew {
		return t.queue(p.insert, r...)
	}
	return t.exec(ctx, p.upsert, r...)
}

// row holds a projection row's values in column order. resolveRefs replaces each Ref with the entry's row id, and each
// list of them with a JSON array.
type row []any

// convert converts all values except refs to the driver's types.
func (r row) convert() error {
	for i, a := range r {
		switch a.(type) {
		case core.Ref, []core.Ref:
			continue
		}
		v, err := db.Value(a)
		if err != nil {
			return err
		}
		r[i] = v
	}
	return nil
}

// resolveRefs replaces refs with row ids.
func (r row) resolveRefs(ctx context.Context, q querier) error {
	for i, a := range r {
		switch a := a.(type) {
		case core.Ref:
			entry, err := entryRow(ctx, q, a)
			if err != nil {
				return err
			}
			r[i] = entry
		case []core.Ref:
			entries := make([]int64, len(a))
			for k, ref := range a {
				var err error
				if entries[k], err = entryRow(ctx, q, ref); err != nil {
					return err
				}
			}
			r[i] = list(entries)
		}
	}
	return nil
}

// sum hashes the row. The hash is stored with it, so that unchanged rows are not written again. It uses 16 bytes of
// SHA-256, because a peer must not be able to craft a collision.
func (r row) sum() ([]byte, error) {
	b := make([]byte, 0, 1024) // on the stack, and large enough for a room or a booking
	for _, a := range r {
		switch a := a.(type) {
		case core.Ref:
			b = appendRef(b, a)
		case []core.Ref:
			b = binary.BigEndian.AppendUint32(append(b, 8), uint32(len(a)))
			for _, ref := range a {
				b = appendRef(b, ref)
			}
		default:
			v, err := db.Value(a)
			if err != nil {
				return nil, err
			}
			b = appendValue(b, v)
		}
	}
	h := sha256.Sum256(b)
	return h[:16], nil
}

func appendRef(b []byte, ref core.Ref) []byte {
	b = append(append(b, 7), ref.Device[:]...)
	return binary.BigEndian.AppendUint64(b, ref.Seq)
}

func appendValue(b []byte, v driver.Value) []byte {
	switch v := v.(type) {
	case nil:
		return append(b, 0)
	case int64:
		return binary.BigEndian.AppendUint64(append(b, 1), uint64(v))
	case bool:
		if v {
			return append(b, 2)
		}
		return append(b, 3)
	case string:
		b = binary.BigEndian.AppendUint32(append(b, 4), uint32(len(v)))
		return append(b, v...)
	case []byte:
		b = binary.BigEndian.AppendUint32(append(b, 5), uint32(len(v)))
		return append(b, v...)
	default:
		return fmt.Append(append(b, 6), v)
	}
}

// ranges appends ranges of dates, for a sum.
func (r row) ranges(of []core.Range) row {
	r = append(r, len(of))
	for _, x := range of {
		r = append(r, x.From, x.To)
	}
	return r
}

// table holds the statements of a small projection that is replaced as a whole. list selects keys (as BLOB) and sums;
// write takes key, sum and the other columns; remove takes a key.
type table struct{ list, write, remove string }

// keyedRow is a row with its key.
type keyedRow struct {
	key []byte
	row row // without key and sum
}

// replace makes the table equal to want, writing only the differences.
func (t *tx) replace(ctx context.Context, in table, want []keyedRow) error {
	existing := map[string][]byte{}
	if err := t.each(ctx, in.list, nil, func(scan scanner) error {
		var key, sum []byte
		err := scan(&key, &sum)
		existing[string(key)] = sum
		return err
	}); err != nil {
		return err
	}
	for _, w := range want {
		sum, err := w.row.sum()
		if err != nil {
			return err
		}
		if !slices.Equal(existing[string(w.key)], sum) {
			if err := t.exec(ctx, in.write, append(row{w.key, sum}, w.row...)...); err != nil {
				return err
			}
		}
		delete(existing, string(w.key))
	}
	for key := range existing {
		if err := t.exec(ctx, in.remove, []byte(key)); err != nil {
			return err
		}
	}
	return nil
}

// execEach runs statements that each take one row number.
func (t *tx) execEach(ctx context.Context, row int64, statements ...string) error {
	for _, s := range statements {
		if err := t.exec(ctx, s, row); err != nil {
			return err
		}
	}
	return nil
}

// orNull returns the id or key, or NULL for none.
func orNull[T comparable](v T) any {
	if v == *new(T) {
		return nil
	}
	return v
}

var replacedInsert = db.NewInsert("replaced", "record", "place", "whose", "writer", "at", "what")

// projectReplaced records whose changes of a record were overwritten by a concurrent edit.
func projectReplaced(ctx context.Context, t *tx, a *aggregate, f *folded, isNew bool) error {
	if !isNew {
		if err := t.exec(ctx, "DELETE FROM replaced WHERE record = ?", a.id); err != nil {
			return err
		}
	}
	var all []core.Replaced
	switch {
	case f.arrival != nil:
		all = f.arrival.Replaced
	case f.room != nil:
		all = f.room.Merged.Value().Replaced
	case f.home != nil:
		all = f.home.Merged.Value().Replaced
	case f.offer != nil:
		all = f.offer.Merged.Value().Replaced
	}
	for i, r := range all {
		if err := t.queue(replacedInsert, a.id, int64(i), r.Whose[:], r.By[:], int64(r.At), strings.Join(r.What, ", ")); err != nil {
			return err
		}
	}
	return nil
}

var letterWrite = upsert("letter", "letter", "letter", "id", "entry", "at")

// projectLetter writes the row of a letter; nil removes it.
func projectLetter(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
	if e == nil {
		return t.exec(ctx, "DELETE FROM letter WHERE letter = ?", a.id)
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return err
	}
	return t.exec(ctx, letterWrite, a.id, a.subject, entry, e.Clock.Instant())
}
