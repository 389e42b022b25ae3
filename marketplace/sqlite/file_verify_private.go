package sqlite

import (
	"context"
	"errors"
	"maps"

	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
)

// privateCheck checks that each private part matches its entry's hash, and its rows in the table text. It takes
// consecutive entries in batches, because every backup runs it, and queries for each entry would double the time.
type privateCheck struct {
	first  int64        // the row of the batch's first entry
	hashes []oplog.Hash // of its private parts

	present, badParts, badTexts int
}

func (c *privateCheck) add(ctx context.Context, q querier, row int64, hash oplog.Hash) error {
	const batch = 2048
	if len(c.hashes) == 0 {
		c.first = row
	}
	if c.hashes = append(c.hashes, hash); len(c.hashes) < batch {
		return nil
	}
	return c.flush(ctx, q)
}

func (c *privateCheck) flush(ctx context.Context, q querier) error {
	defer func() { c.hashes = c.hashes[:0] }()
	last := c.first + int64(len(c.hashes)) - 1
	texts, err := textsBetween(ctx, q, c.first, last)
	if err != nil {
		return err
	}
	err = eachPart(ctx, q, c.first, last, func(row int64, state oplog.PrivateState, part []byte) error {
		if state != oplog.Present {
			return nil
		}
		c.present++
		if oplog.HashPrivate(part) != c.hashes[row-c.first] {
			c.badParts++
		} else if !maps.Equal(oplog.TextOf(part), texts[row]) {
			c.badTexts++
		}
		delete(texts, row)
		return nil
	})
	if errors.Is(err, db.ErrDamaged) {
		c.badParts++
		return nil
	}
	c.badTexts += len(texts) // their private parts are not here
	return err
}

func textsBetween(ctx context.Context, q querier, first, last int64) (map[int64]map[uint]string, error) {
	texts := map[int64]map[uint]string{}
	var row int64
	var field uint
	var value string
	columns := []any{&row, &field, &value}
	err := q.each(ctx, `SELECT entry, field, value FROM text WHERE entry BETWEEN ? AND ?`, []any{first, last}, func(scan scanner) error {
		if err := scan(columns...); err != nil {
			return err
		}
		if texts[row] == nil {
			texts[row] = map[uint]string{}
		}
		texts[row][field] = value
		return nil
	})
	return texts, err
}

// privates reports what the check of the logs found in their private parts.
func (v *verification) privates(context.Context) error {
	v.report.Private = v.parts.present
	if n := v.parts.badParts; n > 0 {
		v.problem(true, "%s been damaged or altered. %s",
			count(n, "address, message or other private detail has", "addresses, messages or other private details have"), adviceRestore)
	}
	if n := v.parts.badTexts; n > 0 {
		v.problem(true, "%s been damaged or altered. %s", count(n, "title or description has", "titles or descriptions have"), adviceRestore)
	}
	return nil
}
