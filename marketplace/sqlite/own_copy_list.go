package sqlite

import (
	"context"
	"errors"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/oplog"
)

// looseEntries selects the entries e that are held without their logs d: those beyond its head.
const looseEntries = " FROM device d CROSS JOIN entry e ON e.id > (d.id << 40 | d.seq) AND e.id < (d.id + 1) << 40"

// Holdings counts the entries that are here, and the computers that wrote them. Unlike [Store.Vector], it includes a partial
// computer's loose entries.
func (s *Store) Holdings(ctx context.Context) (entries uint64, writers int, _ error) {
	err := s.readers.look(ctx, func(q querier) error {
		_, err := one(ctx, q, `SELECT ifnull(sum(held), 0), count(*) FILTER (WHERE held > 0) FROM (SELECT d.seq +
			(SELECT count(*) FROM entry e WHERE e.id > (d.id << 40 | d.seq) AND e.id < (d.id + 1) << 40) AS held FROM device d)`,
			nil, &entries, &writers)
		return err
	})
	return entries, writers, err
}

// FillList adds to a list the entries that this computer holds singly, the private parts that it lacks in whole logs, and
// its lost keys.
func (s *Store) FillList(ctx context.Context, held *excerpt.List) error {
	return s.readers.look(ctx, func(q querier) error {
		m, err := readMeta(ctx, q)
		former, failed := readNote[[]formerKey](ctx, q, settingFormer)
		for _, k := range former.What {
			if k.Lost && len(held.Former) < excerpt.MaxFew {
				held.Former = append(held.Former, k.Device)
			}
		}
		if err = errors.Join(err, failed); err != nil || !m.partial {
			return err
		}
		const isOwed = "p.state = {part: owed} AND (p.delete_after IS NULL OR p.delete_after >= :today)"
		today := oplog.DayOf(s.now())
		held.Owed, err = collect(ctx, q, `SELECT d.key, p.entry - (d.id << 40) FROM part p CROSS JOIN device d ON d.id = p.entry >> 40
			WHERE `+isOwed+` AND p.entry <= (d.id << 40 | d.seq) ORDER BY p.entry DESC LIMIT :maxFew`, params{"today": today, "maxFew": excerpt.MaxFew}.Args(),
			func(at *oplog.Place) []any { return []any{&at.Device, &at.Seq} })
		if err != nil {
			return err
		}
		// A part that is not in the table is in a pack, or there is none. Either way an erasure should be sent.
		return q.each(ctx, `SELECT d.key, e.id, e.body, CASE WHEN `+isOwed+` THEN :owed WHEN p.entry IS NULL OR p.bytes IS NOT NULL THEN :present END`+
			looseEntries+` LEFT JOIN part p ON p.entry = e.id ORDER BY d.id, e.id`, params{"today": today, "owed": oplog.Owed, "present": oplog.Present}.Args(), func(scan scanner) error {
			var at oplog.Place
			var row int64
			var body []byte
			var state oplog.PrivateState
			err := scan(&at.Device, &row, &body, &state)
			at.Seq = seqOfRow(row)
			held.Loose = excerpt.Add(held.Loose, at.Device, excerpt.Item{Seq: at.Seq, Sum: shortSum(m.system, at, body), State: state})
			return err
		})
	})
}

// NoteList keeps a member's signed list, so that later files can answer it. It ignores one that is older than the last,
// unless that was dated after now.
func (s *Store) NoteList(ctx context.Context, held *excerpt.List, signed []byte, now time.Time) error {
	return s.writeLazy(ctx, func(t *tx) error {
		if _, isMember := t.sys.ActorOf(core.DeviceID(held.From)); !isMember || t.meta.partial {
			return nil
		}
		return t.exec(ctx, `INSERT INTO partial_list (device, made, list) VALUES (:from, :made, :signed)
			ON CONFLICT DO UPDATE SET made = :made, list = :signed WHERE made <= :made OR made > :unixNano`, params{"from": held.From, "made": held.Made, "signed": signed, "unixNano": now.UnixNano()})
	})
}

// Listed returns the computers whose lists have been kept.
func (s *Store) Listed(ctx context.Context) (map[oplog.DeviceID]bool, error) {
	return get(ctx, s.readers.look, func(q querier) (map[oplog.DeviceID]bool, error) {
		return collectMap[oplog.DeviceID, bool](ctx, q, "SELECT device, 1 FROM partial_list", nil)
	})
}

// lastListOf returns an empty list if none has been kept.
func lastListOf(ctx context.Context, q querier, device core.DeviceID) (*excerpt.List, error) {
	var signed []byte
	_, err := one(ctx, q, "SELECT list FROM partial_list WHERE device = ?", []any{device}, &signed)
	if held, damaged := excerpt.ReadList(signed); damaged == nil {
		return held, err
	}
	return &excerpt.List{}, err
}
