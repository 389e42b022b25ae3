package sqlite

import (
	"context"
	"slices"
	"strings"
	"sync"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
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

// numberOf selects the row id of the aggregate with a given subject. Its projection uses the same id.
const numberOf = "(SELECT id FROM aggregate WHERE subject = ?)"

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

// cache keeps recently used values in two generations. When the young one is full, the old one is dropped.
type cache[K comparable, V any] struct {
	mu         sync.Mutex
	young, old map[K]V
}

const cacheHalf = 8192

func (c *cache[K, V]) get(key K) (V, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if v, ok := c.young[key]; ok {
		return v, true
	}
	v, ok := c.old[key]
	if ok {
		c.keep(key, v)
	}
	return v, ok
}

func (c *cache[K, V]) put(key K, v V) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.keep(key, v)
}

func (c *cache[K, V]) keep(key K, v V) {
	if len(c.young) >= cacheHalf || c.young == nil {
		c.old, c.young = c.young, make(map[K]V)
	}
	c.young[key] = v
}

func (c *cache[K, V]) clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.young, c.old = nil, nil
}

// complete reports whether the log of ref's device is stored up to ref, or up to its fork point. It need not check
// whether ref is future-dated: the entry that names ref has a later clock and is being folded. No log reaches an entry
// past maxSeq.
func (t *tx) complete(ctx context.Context, ref core.Ref) (bool, error) {
	switch {
	case ref.Seq > maxSeq:
		return false, nil
	case ref.Device == t.meta.self:
		return true, nil
	}
	return one(ctx, t, `SELECT 1 FROM device LEFT JOIN fork ON fork.device = device.id WHERE device.key = ? AND (device.seq >= ? OR device.seq >= fork.at)`,
		[]any{ref.Device, ref.Seq}, nil)
}

// recordAwaited records which logs this device needs before it can become an aggregate's keeper. Those logs may grow without
// touching the aggregate. The table is nearly always empty, which is checked once per transaction.
func (t *tx) recordAwaited(ctx context.Context, id core.ID, f *folded) error {
	if t.awaiting == nil {
		waits, err := one(ctx, t, `SELECT 1 FROM awaited`, nil, nil)
		if err != nil {
			return err
		}
		t.awaiting = &waits
	}
	if *t.awaiting {
		if err := t.exec(ctx, `DELETE FROM awaited WHERE subject = ?`, id); err != nil {
			return err
		}
	}
	for _, last := range f.awaited(t.meta.self) {
		*t.awaiting = true
		if err := t.exec(ctx, `INSERT INTO awaited (subject, device, seq) VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET seq = max(seq, ?3)`,
			id, last.Device, min(last.Seq, maxSeq+1)); err != nil {
			return err
		}
	}
	return nil
}

// awaited returns the entries that this device must hold before it starts as the aggregate's keeper.
func (f *folded) awaited(self core.DeviceID) []core.Ref {
	switch {
	case f.room != nil && f.room.Keeper == self && !f.room.Kept.Begun:
		return f.room.Kept.After
	case f.offer != nil && f.offer.Keeper == self && !f.offer.Kept.Begun:
		return f.offer.Kept.After
	}
	return nil
}

// logsMoved notes that another device's log grew or ended at a fork, which may unblock an aggregate.
func (t *tx) logsMoved() { t.awaitedCheckedAt, t.awaitedChecked = 0, false }

// checkAwaited schedules the duties of aggregates that no longer wait for a log. It skips the query if no log has changed
// and no other process has written since the last check.
func (t *tx) checkAwaited(ctx context.Context) error {
	if t.awaitedCheckedAt != t.metaBefore.revision {
		ids, err := t.unblocked(ctx)
		if err != nil {
			return err
		}
		for _, id := range ids {
			if t.dutySources[dutyKey{recordTurn, id}] != nil {
				continue
			}
			if err := t.scheduleDuties(ctx, id); err != nil {
				return err
			}
		}
	}
	t.awaitedChecked = true
	return nil
}

// unblocked returns the aggregates whose awaited logs are all complete. A seq of 0 means that no entry is needed.
func (t *tx) unblocked(ctx context.Context) ([]core.ID, error) {
	return collectColumn[core.ID](ctx, t, `SELECT subject FROM awaited
		LEFT JOIN device ON device.key = awaited.device LEFT JOIN fork ON fork.device = device.id
		GROUP BY subject HAVING min(awaited.seq = 0 OR awaited.seq <= ?1 AND
			(awaited.device = ?2 OR coalesce(device.seq >= min(awaited.seq, coalesce(fork.at, awaited.seq)), 0)))`,
		[]any{maxSeq, t.meta.self})
}

// scheduleDuties folds an unblocked aggregate again and schedules its duties.
func (t *tx) scheduleDuties(ctx context.Context, id core.ID) error {
	a, err := t.aggregate(ctx, id)
	if err != nil || a == nil {
		return err
	}
	if err := t.load(ctx, a); err != nil {
		return err
	}
	sortEntries(a.entries)
	f := foldEntries(t.sys, a.kind, a.entries)
	if err := t.recordAwaited(ctx, id, &f); err != nil { // another device may be the keeper by now
		return err
	}
	switch {
	case f.room != nil:
		t.dutySources[dutyKey{recordTurn, id}] = roomDuties{f.room}
	case f.offer != nil:
		t.dutySources[dutyKey{recordTurn, id}] = offerDuties{f.offer}
	}
	return nil
}

// advanceTime applies the passage of time. It folds future-dated entries that are now due and erases expired private parts.
func (t *tx) advanceTime(ctx context.Context) error {
	if err := t.releaseFuture(ctx, oplog.ClockAt(t.now.Add(oplog.FutureLimit))); err != nil {
		return err
	}
	if err := t.holdCallsInDoubt(ctx); err != nil {
		return err
	}
	if err := t.expire(ctx); err != nil {
		return err
	}
	return t.fold(ctx)
}

// releaseFuture marks the future-dated entries with a clock up to limit for folding.
func (t *tx) releaseFuture(ctx context.Context, limit oplog.Clock) error {
	const due = `outcome = {outcome: waiting} AND outcome <> {outcome: applied} AND clock <= ? AND why = 'ahead'`
	var highest oplog.Clock
	err := t.each(ctx, `SELECT aggregate, clock FROM entry WHERE `+due, []any{limit}, func(scan scanner) error {
		var id int64
		var clock oplog.Clock
		if err := scan(&id, &clock); err != nil {
			return err
		}
		highest = max(highest, clock)
		a, err := t.aggregateRow(ctx, id)
		if err == nil && a != nil {
			a.loaded, a.entries = false, nil
			t.touch(a)
		}
		return err
	})
	if err != nil || highest == 0 {
		return err
	}
	t.meta.clock = max(t.meta.clock, highest)
	return t.exec(ctx, `UPDATE entry SET outcome = ?, why = NULL WHERE `+due, core.Applied, limit)
}
