package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// foldKey names one state of an aggregate.
type foldKey struct {
	id       core.ID
	revision int64
	state    string
}

// keptFold is a fold that is kept between queries, so that Home only folds what has changed. Erasure clears it,
// because its journey may have sealed details. Queries share it and must not change it.
type keptFold struct {
	foldKey
	arrival  *core.Arrival
	brief    *keptJourney // of the arrival
	overseen *keptJourney // the same with nothing unsealed, which a coordinator's Home reads between visits to Arrivals
	bills    *keptBills   // of the arrival
	room     *core.Room
	reader   core.Actor // of the room; see hideConcerns
}

// foldArrivals adds to a.folded, reading only the arrivals that have changed since an earlier query.
func (a *asking) foldArrivals(ctx context.Context, people []traveller) error {
	if a.folded == nil {
		a.folded = make(map[core.ID]*core.Arrival, len(people))
	}
	var changed []foldKey
	var rows []int64
	for _, p := range people {
		if kept, _ := a.keptFolds().get(p.id); kept.foldKey == p.foldKey {
			a.folded[p.id] = kept.arrival
		} else {
			changed, rows = append(changed, p.foldKey), append(rows, p.row)
		}
	}
	entries := make([][]storedEntry, len(rows))
	err := a.each(ctx, "SELECT e.id, e.hash, e.body, e.outcome, e.why, j.key FROM json_each(?) j CROSS JOIN entry e ON e.aggregate = j.value",
		[]any{list(rows)}, func(scan scanner) error {
			var i int
			e, err := scanEntry(ctx, a.querier, func(dest ...any) error { return scan(append(dest, &i)...) })
			entries[i] = append(entries[i], e)
			return err
		})
	if err != nil {
		return err
	}
	for i, key := range changed {
		sortEntries(entries[i])
		a.folded[key.id], _ = core.FoldArrival(a.sys, foldable(entries[i]))
		a.keptFolds().put(key.id, keptFold{foldKey: key, arrival: a.folded[key.id]})
	}
	return nil
}

// keptBooking returns a booking and its room from a kept fold. Both are nil if the booking is not here.
func (a *asking) keptBooking(ctx context.Context, id core.ID) (*core.Room, *core.Booking, error) {
	var key foldKey
	found, err := one(ctx, a, "SELECT g.subject, g.revision, hex(g.state) FROM booking b CROSS JOIN aggregate g ON g.id = b.room WHERE b.id = ?",
		[]any{id}, &key.id, &key.revision, &key.state)
	if !found || err != nil {
		return nil, nil, err
	}
	kept, _ := a.keptFolds().get(key.id)
	if kept.foldKey != key || kept.reader != a.me {
		f, err := a.fold(ctx, key.id, core.AggregateRoom)
		if err != nil || f.room == nil {
			return nil, nil, err
		}
		kept = keptFold{foldKey: key, room: f.room, reader: a.me}
		a.keptFolds().put(key.id, kept)
	}
	if b, ok := kept.room.BookingByID(id); ok {
		return kept.room, b, nil
	}
	return nil, nil, nil
}

// seriesFolds are the records that a series of queries has folded.
type seriesFolds struct {
	store    *Store
	revision int64
	folds    map[aggregateOfKind]folded
}

// joinSeries reuses the folds of earlier queries in a series, unless something has been written since.
func (a *asking) joinSeries(ctx context.Context) {
	memory := command.SeriesOf(ctx)
	if memory == nil {
		return
	}
	kept, _ := memory.Kept.(seriesFolds)
	if kept.store != a.s || kept.revision != a.revision {
		kept = seriesFolds{a.s, a.revision, map[aggregateOfKind]folded{}}
		memory.Kept = kept
	}
	a.folds = kept.folds
}
