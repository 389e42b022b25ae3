package sqlite

import (
	"bytes"
	"context"
	"errors"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"settle.example/settle/marketplace/core"
)

// Rebuild recreates all projections from the log in one transaction. It decodes and folds in parallel while one
// connection writes. It also recomputes each aggregate's kind and each entry's record, which an older version could not
// know for newer kinds of entries.
func (s *Store) Rebuild(ctx context.Context) error {
	return s.write(ctx, func(t *tx) error { return t.rebuild(ctx) })
}

// rebuild must come before the transaction changes any entry.
func (t *tx) rebuild(ctx context.Context) error {
	if err := clearProjections(ctx, t); err != nil {
		return err
	}
	if err := t.foldSystem(ctx, true); err != nil {
		return err
	}
	ofSystem, err := entriesWhere(ctx, t, "aggregate IN (SELECT id FROM aggregate WHERE kind = {aggregate: system} AND born)")
	if err = errors.Join(err, t.mentionAll(ofSystem)); err != nil {
		return err
	}
	strays, err := t.foldAll(ctx)
	if err != nil {
		return err
	}
	if err := t.moveStrays(ctx, strays); err != nil {
		return err
	}
	if err := t.fold(ctx); err != nil {
		return err
	}
	if len(strays) > 0 {
		if err := t.dropEmpty(ctx); err != nil {
			return err
		}
	}
	t.meta.rules = rules
	t.nextRevision()
	return t.oweAllDuties(ctx) // entries that an older version could not read may be waiting for an answer
}

// rawAggregate is an aggregate with its undecoded entries.
type rawAggregate struct {
	aggregate
	wasBorn bool
	state   []byte
	rows    []storedRow
}

type storedRow struct {
	id         int64
	hash, body []byte
	outcome    core.Outcome
	why        string
}

// rebuildBatchSize is the number of aggregates passed between goroutines in one batch.
const rebuildBatchSize = 64

// foldAll folds every aggregate except the system. It returns the entries stored under the wrong aggregate.
func (t *tx) foldAll(ctx context.Context) (strays []storedEntry, err error) {
	keys, err := deviceKeys(ctx, t)
	if err != nil {
		return nil, err
	}
	err = foldEach(ctx, t.sys, keys, func(ctx context.Context, to chan<- []rawAggregate) error {
		return t.s.readers.look(ctx, func(q querier) error { return readAggregates(ctx, q, to) })
	}, func(r *refolded) error {
		strays = append(strays, r.strays...)
		if err := t.mentionAll(slices.Concat(r.entries, r.strays)); err != nil {
			return err
		}
		return t.putRefolded(ctx, r)
	})
	return strays, err
}

// moveStrays moves entries to their correct aggregates and marks those as pending.
func (t *tx) moveStrays(ctx context.Context, strays []storedEntry) error {
	for i := range strays {
		e := &strays[i]
		a, err := t.ensureAggregate(ctx, e)
		if err != nil {
			return err
		}
		if err := t.exec(ctx, `UPDATE entry SET aggregate = ? WHERE id = ?`, a.id, e.row); err != nil {
			return err
		}
		if a.loaded {
			a.entries = append(a.entries, *e)
		}
		t.touch(a)
	}
	return nil
}

// foldEach folds in parallel the aggregates that from sends. It calls put in this goroutine, in no fixed order.
func foldEach(ctx context.Context, sys *core.System, keys map[int64]core.DeviceID,
	from func(context.Context, chan<- []rawAggregate) error, put func(*refolded) error,
) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	raw := make(chan []rawAggregate, 4)
	done := make(chan []refolded, 4)
	var fault error // set by from; safe to read once done is closed
	go func() {
		defer close(raw)
		fault = from(ctx, raw)
	}()
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for batch := range raw {
				done <- refold(sys, keys, batch)
			}
		})
	}
	go func() {
		workers.Wait()
		close(done)
	}()
	var err error
	for batch := range done {
		for i := range batch {
			if err == nil {
				err = put(&batch[i])
			}
		}
		if err != nil {
			cancel() // keep draining, so that no goroutine blocks
		}
	}
	if err != nil {
		return err
	}
	return fault
}

func deviceKeys(ctx context.Context, q querier) (map[int64]core.DeviceID, error) {
	return collectMap[int64, core.DeviceID](ctx, q, `SELECT id, key FROM device`, nil)
}

// readAggregates sends the log's entries, grouped by aggregate. It skips system aggregates, except those without a birth entry,
// which may turn out to be something else. The caller's transaction must not change entries meanwhile.
func readAggregates(ctx context.Context, q querier, to chan<- []rawAggregate) error {
	var batch []rawAggregate
	send := func() error {
		select {
		case to <- batch:
			batch = nil
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	last := int64(-1)
	err := q.each(ctx, `SELECT a.id, a.subject, a.kind, a.born, a.state, e.id, e.hash, e.body, e.outcome, e.why
		FROM aggregate a CROSS JOIN entry e ON e.aggregate = a.id WHERE a.kind <> {aggregate: system} OR a.born = 0 ORDER BY a.id`, nil, func(scan scanner) error {
		var g rawAggregate
		var r storedRow
		var id, kind, born, outcome int64
		var subject []byte
		if err := scan(&id, &subject, &kind, &born, &g.state, &r.id, &r.hash, &r.body, &outcome, &r.why); err != nil {
			return err
		}
		r.outcome = core.Outcome(outcome)
		if id != last {
			if len(batch) == rebuildBatchSize {
				if err := send(); err != nil {
					return err
				}
			}
			last = id
			copy(g.subject[:], subject)
			g.id, g.kind, g.projectedAs, g.born = id, core.AggregateKind(kind), core.AggregateKind(kind), born != 0
			g.wasBorn = g.born
			batch = append(batch, g)
		}
		g2 := &batch[len(batch)-1]
		g2.rows = append(g2.rows, r)
		return nil
	})
	if err == nil && len(batch) > 0 {
		err = send()
	}
	return err
}

// refolded is the result of folding a rawAggregate.
type refolded struct {
	rawAggregate
	strays []storedEntry // entries that belong to another aggregate
	folded folded
	err    error
}

// classify determines the aggregate's kind and separates the entries that belong elsewhere.
func (r *refolded) classify(all []storedEntry) {
	r.kind, r.born = core.AggregateUnknown, false
	for i := range all {
		e := &all[i]
		if e.entry.Subject != r.subject {
			r.strays = append(r.strays, *e)
			continue
		}
		r.kind, r.born = r.kindWith(e)
		r.entries = append(r.entries, *e)
	}
	sortEntries(r.entries)
}

// misfiled reports whether the stored kind or set of entries differs from what the log implies.
func (r *refolded) misfiled() bool {
	return r.kind != r.projectedAs || r.born != r.wasBorn || len(r.strays) > 0
}

func refold(sys *core.System, keys map[int64]core.DeviceID, batch []rawAggregate) []refolded {
	out := make([]refolded, len(batch))
	for i, g := range batch {
		r := &out[i]
		r.rawAggregate = g
		all := make([]storedEntry, 0, len(g.rows))
		for _, row := range g.rows {
			e, err := decodeRow(row.id, keys[deviceOfRow(row.id)], row.hash, row.body, row.outcome, row.why)
			if err != nil {
				r.err = err
				break
			}
			all = append(all, e)
		}
		if r.err == nil {
			r.classify(all)
			r.folded = foldToStore(sys, r.kind, r.entries)
		}
	}
	return out
}

func (t *tx) putRefolded(ctx context.Context, r *refolded) error {
	if r.err != nil {
		return r.err
	}
	if r.misfiled() {
		if err := t.exec(ctx, `UPDATE aggregate SET kind = ?, born = ? WHERE id = ?`, r.kind, r.born, r.id); err != nil {
			return err
		}
	}
	if r.kind == core.AggregateSystem || r.projectedAs == core.AggregateSystem {
		return t.leaveToSystem(ctx, r)
	}
	if err := t.putOutcomes(ctx, r.entries, r.folded.outcomes); err != nil {
		return err
	}
	if err := t.project(ctx, &r.aggregate, r.folded, true); err != nil {
		return err
	}
	if bytes.Equal(r.state, r.folded.state) {
		return nil
	}
	return t.putState(ctx, &r.aggregate, r.folded.state)
}

// leaveToSystem schedules the system's fold for a misfiled aggregate that is, or was, part of the system. If it no
// longer is, it is also folded again separately.
func (t *tx) leaveToSystem(ctx context.Context, r *refolded) error {
	if !r.misfiled() {
		return nil
	}
	t.touchSystem()
	a, err := t.aggregateRow(ctx, r.id)
	if err != nil {
		return err
	}
	a.kind, a.born = r.kind, r.born
	t.touch(a)
	return nil
}

// minParallel is the smallest number of folds that is worth a goroutine.
const minParallel = 16

// inParallel calls f for 0 to n−1 on every core. The calls must be independent, and as slow as encrypting something.
func inParallel(n int, f func(i int)) {
	workers := min(runtime.GOMAXPROCS(0), n)
	if workers < 2 {
		for i := range n {
			f(i)
		}
		return
	}
	var next atomic.Int64
	var group sync.WaitGroup
	for range workers {
		group.Go(func() {
			for i := next.Add(1) - 1; i < int64(n); i = next.Add(1) - 1 {
				f(int(i))
			}
		})
	}
	group.Wait()
}
