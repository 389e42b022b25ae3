package sqlite

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

// aggregate is a subject's row, with its entries once the transaction has loaded them.
type aggregate struct {
	id          int64
	subject     core.ID
	kind        core.AggregateKind
	projectedAs core.AggregateKind // the kind under which it was last projected
	born        bool               // its first entry is stored
	loaded      bool
	entries     []storedEntry
	// unsaved is true until the row is inserted. The insert waits for the state hash, which saves an update.
	unsaved bool
	state   []byte // the latest state hash, until the row is inserted
}

// pending holds the aggregates that a transaction still has to fold, and caches those that it has looked up.
type pending struct {
	system      bool
	wholeSystem bool          // more has happened to the system than that it gained ofSystem
	ofSystem    []storedEntry // its new entries

	rows    map[int64]*aggregate
	cached  map[core.ID]*aggregate // nil for a subject that is known to have no row
	unsaved []*aggregate
}

func newPending() pending {
	return pending{rows: map[int64]*aggregate{}, cached: map[core.ID]*aggregate{}}
}

// aggregate returns a subject's row, or nil if there is none.
func (t *tx) aggregate(ctx context.Context, subject core.ID) (*aggregate, error) {
	if a, cached := t.pending.cached[subject]; cached {
		return a, nil
	}
	a := &aggregate{subject: subject}
	found, err := one(ctx, t, `SELECT id, kind, born FROM aggregate WHERE subject = ?`, []any{subject}, &a.id, &a.kind, &a.born)
	if err != nil || !found {
		return nil, err
	}
	a.projectedAs = a.kind
	t.pending.cached[subject] = a
	return a, nil
}

var prefetchQuery = `SELECT id, subject, kind, born FROM aggregate WHERE subject IN (?` + strings.Repeat(", ?", db.BatchSize-1) + `)`

// minPrefetch is the number of entries below which single lookups are as fast as a batch.
const minPrefetch = 4

// prefetch finds the rows of many entries' subjects, db.BatchSize by one statement, before aggregate is asked for each of them.
func (t *tx) prefetch(ctx context.Context, entries []decoded) error {
	if len(entries) < minPrefetch {
		return nil
	}
	asked := make([]any, 0, db.BatchSize)
	for batch := range slices.Chunk(entries, db.BatchSize) {
		asked = asked[:0]
		for i := range batch {
			subject := batch[i].entry.Subject
			if _, cached := t.pending.cached[subject]; !cached {
				asked = append(asked, subject)
				t.pending.cached[subject] = nil
			}
		}
		if len(asked) == 0 {
			continue
		}
		for len(asked) < db.BatchSize {
			asked = append(asked, nil)
		}
		err := t.each(ctx, prefetchQuery, asked, func(scan scanner) error {
			a := new(aggregate)
			err := scan(&a.id, &a.subject, &a.kind, &a.born)
			a.projectedAs = a.kind
			t.pending.cached[a.subject] = a
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// aggregateRow returns the aggregate with a row id. A missing row means that the file is damaged.
func (t *tx) aggregateRow(ctx context.Context, id int64) (*aggregate, error) {
	if err := t.flush(); err != nil {
		return nil, err
	}
	var subject core.ID
	if _, err := one(ctx, t, `SELECT subject FROM aggregate WHERE id = ?`, []any{id}, &subject); err != nil {
		return nil, err
	}
	a, err := t.aggregate(ctx, subject)
	if err == nil && a == nil {
		err = db.ErrDamaged
	}
	return a, err
}

// ensureAggregate returns the row of a new entry's subject, creating it if necessary.
func (t *tx) ensureAggregate(ctx context.Context, e *storedEntry) (*aggregate, error) {
	a, err := t.aggregate(ctx, e.entry.Subject)
	switch {
	case err != nil:
		return nil, err
	case a != nil:
		return a, t.classify(ctx, a, e)
	}
	a = &aggregate{subject: e.entry.Subject, loaded: true, unsaved: true}
	a.kind, a.born = a.kindWith(e)
	if a.id, err = t.nextRowID(ctx, `SELECT max(id) FROM aggregate`); err != nil {
		return nil, err
	}
	t.pending.cached[a.subject] = a
	t.pending.unsaved = append(t.pending.unsaved, a)
	return a, nil
}

var aggregateInsert = db.NewInsert("aggregate", "id", "subject", "kind", "born", "state", "revision")

// queueAggregates queues the rows of the aggregates that this transaction created.
func (t *tx) queueAggregates() error {
	for _, a := range t.pending.unsaved {
		if err := t.queue(aggregateInsert, a.id, a.subject[:], int64(a.kind), a.born, a.state, t.nextRevision()); err != nil {
			return err
		}
		a.unsaved, a.state = false, nil
	}
	t.pending.unsaved = nil
	return nil
}

// load reads the aggregate's entries, unless they are loaded already.
func (t *tx) load(ctx context.Context, a *aggregate) error {
	if a.loaded {
		return nil
	}
	entries, err := t.entriesOf(ctx, a.id)
	if err != nil {
		return err
	}
	a.entries, a.loaded = entries, true
	return nil
}

// touch marks the aggregate to be folded.
func (t *tx) touch(a *aggregate) {
	if a.kind == core.AggregateSystem {
		t.touchSystem()
		return
	}
	t.pending.rows[a.id] = a
}

// kindWith returns the aggregate's kind once e is added. The birth entry decides. Until it arrives, the lowest kind
// among the other entries is used, so that the order of arrival does not matter.
func (a *aggregate) kindWith(e *storedEntry) (kind core.AggregateKind, born bool) {
	switch {
	case e.birth:
		return e.aggregate, true
	case !a.born && e.aggregate != 0 && (a.kind == 0 || e.aggregate < a.kind):
		return e.aggregate, false
	}
	return a.kind, a.born
}

// classify updates the aggregate's kind for a new entry.
func (t *tx) classify(ctx context.Context, a *aggregate, e *storedEntry) error {
	kind, born := a.kindWith(e)
	if kind == a.kind && born == a.born {
		return nil
	}
	if a.kind == core.AggregateSystem {
		t.touchSystem()
	}
	a.kind, a.born = kind, born
	if a.unsaved {
		return nil
	}
	return t.exec(ctx, `UPDATE aggregate SET kind = ?, born = ? WHERE id = ?`, a.kind, a.born, a.id)
}
