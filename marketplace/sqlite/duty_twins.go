package sqlite

import (
	"context"
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// twinSearch is the duty to look for records that this computer and another both imported.
type twinSearch struct {
	ctx context.Context // of the transaction
	t   *tx
}

// watchTwins schedules the search when another device's imported record arrives or a replaced room changes.
// Call it before the record is projected.
func (t *tx) watchTwins(ctx context.Context, a *aggregate, f *folded, isNew bool) (err error) {
	foreign := func(key [16]byte, by core.Ref) bool { return key != [16]byte{} && by.Device != t.meta.self }
	arrives := f.arrival != nil && foreign(f.arrival.Facts.Import, f.arrival.Last) || f.offer != nil && foreign(f.offer.Facts.Import, f.offer.Text) ||
		f.room != nil && foreign(f.room.Facts.Import, f.room.Text)
	known := false
	if arrives && !isNew { // a third computer's change can come before the record itself
		known, err = one(ctx, t, `SELECT 1 FROM room WHERE room = ?1 UNION ALL SELECT 1 FROM arrival WHERE arrival = ?1
			UNION ALL SELECT 1 FROM offer WHERE offer = ?1`, []any{a.id}, nil)
	}
	if arrives && !known || f.room != nil && f.room.Reason == core.ReasonReplaced {
		t.dutySources[dutyKey{turn: twinTurn}] = twinSearch{ctx, t}
	}
	return err
}

// Duties implements dutySource.
func (s twinSearch) Duties(v command.View) ([]core.Draft, error) {
	device, err := deviceNumber(s.ctx, s.t, s.t.meta.self)
	if err != nil || !v.Actor().Roles.Has(core.RoleLead|core.RoleCoordinator) {
		return nil, err
	}
	var all []imports.Twins
	for _, of := range []struct {
		kind              core.AggregateKind
		table, open, each string
	}{
		{core.AggregateArrival, "arrival", "o.closed = f.closed", "o.id"},
		{core.AggregateRoom, "room", "1", "o.id, f.id"}, // the first may be a neighbour's
		{core.AggregateOffer, "offer", "1", "o.id"},
	} {
		// The search starts from this computer's own log, so that a first catch-up costs nothing.
		err := s.t.each(s.ctx, fmt.Sprintf(`SELECT min(f.id), o.id, min(e.id) FROM entry e CROSS JOIN %[1]s o ON o.%[1]s = e.aggregate
			CROSS JOIN %[1]s f ON f.import_key = o.import_key AND f.id < o.id WHERE e.id BETWEEN ? AND ? AND %[2]s GROUP BY %[3]s`, of.table, of.open, of.each),
			[]any{rowID(device, 1), rowID(device, maxSeq)}, func(scan scanner) error {
				t := imports.Twins{Kind: of.kind}
				var row int64
				err := scan(&t.First, &t.Other, &row)
				if t.Other == core.SubjectOf(core.Ref{Device: s.t.meta.self, Seq: uint64(row - rowID(device, 0))}) {
					all = append(all, t)
				}
				return err
			})
		if err != nil {
			return nil, err
		}
	}
	var due []core.Draft
	merged := map[core.ID]bool{}
	for _, t := range all {
		if merged[t.Other] {
			continue
		}
		more, err := t.Duties(v)
		if err != nil {
			return nil, err
		}
		due, merged[t.Other] = append(due, more...), len(more) > 0
	}
	return due, nil
}
