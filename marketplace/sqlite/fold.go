package sqlite

import (
	"context"
	"maps"
	"slices"
	"sync"

	"settle.example/settle/marketplace/core"
)

// folded is the result of folding an aggregate.
type folded struct {
	kind      core.AggregateKind
	home      *core.Home
	room      *core.Room
	arrival   *core.Arrival
	offer     *core.Offer
	letter    *core.Entry
	erasure   *core.Erasure
	statement *core.Entry
	outcomes  []verdict // one for each entry
	state     []byte    // see foldToStore
	rows      *roomRows // a room's projection rows; see foldToStore
}

type verdict struct {
	outcome core.Outcome
	why     string
}

// foldEntries folds an aggregate other than the system. It is pure. The entries must be in fold order.
func foldEntries(sys *core.System, kind core.AggregateKind, all []storedEntry) folded {
	f := folded{kind: kind, outcomes: make([]verdict, len(all))}
	entries, verdicts := foldable(all), []core.Verdict(nil)
	switch kind {
	case core.AggregateHome:
		f.home, verdicts = core.FoldHome(sys, entries)
	case core.AggregateRoom:
		f.room, verdicts = core.FoldRoom(sys, entries)
	case core.AggregateArrival:
		f.arrival, verdicts = core.FoldArrival(sys, entries)
	case core.AggregateOffer:
		f.offer, verdicts = core.FoldOffer(sys, entries)
	case core.AggregateLetter:
		f.letter, verdicts = foldLetter(sys, entries)
	case core.AggregateErasure:
		f.erasure, verdicts = core.FoldErasure(sys, entries)
	case core.AggregateStatement:
		f.statement, verdicts = core.FoldStatement(sys, entries)
	default:
		for _, e := range entries {
			verdicts = append(verdicts, core.Verdict{Ref: e.Ref, Outcome: core.Unreadable, Why: "newer"})
		}
	}
	fillOutcomes(all, verdicts, f.outcomes)
	return f
}

// foldToStore adds what only the writer needs. It uses no connection, so it can run in parallel with the writer.
func foldToStore(sys *core.System, kind core.AggregateKind, all []storedEntry) folded {
	f := foldEntries(sys, kind, all)
	f.state = stateHash(kind, f.value(), all, f.outcomes)
	if f.room != nil {
		f.rows = rowsOf(sys, f.room)
	}
	return f
}

// value returns the folded aggregate, for the digest.
func (f *folded) value() any {
	switch f.kind {
	case core.AggregateHome:
		return f.home
	case core.AggregateRoom:
		return f.room
	case core.AggregateArrival:
		return f.arrival
	case core.AggregateOffer:
		return f.offer
	case core.AggregateLetter:
		return f.letter
	case core.AggregateErasure:
		return f.erasure
	case core.AggregateStatement:
		return f.statement
	}
	return nil
}

// foldLetter returns the letter's only entry if its author was allowed to write.
func foldLetter(sys *core.System, entries []*core.Entry) (letter *core.Entry, verdicts []core.Verdict) {
	for _, e := range entries {
		_, outcome, why := sys.Author(e)
		switch {
		case e.Fact == nil:
			outcome, why = core.Unreadable, "newer"
		case outcome == core.Applied && e.Subject != core.SubjectOf(e.Ref):
			outcome, why = core.Void, "misplaced"
		}
		if outcome != core.Applied {
			verdicts = append(verdicts, core.Verdict{Ref: e.Ref, Outcome: outcome, Why: why})
			continue
		}
		letter = e
	}
	return letter, verdicts
}

// foldable returns the entries that are neither future-dated nor malformed.
func foldable(all []storedEntry) []*core.Entry {
	entries := make([]*core.Entry, 0, len(all))
	for i := range all {
		if e := &all[i]; !e.futureDated() && !e.malformed {
			entries = append(entries, e.entry)
		}
	}
	return entries
}

// fillOutcomes writes the outcome of every entry.
func fillOutcomes(all []storedEntry, verdicts []core.Verdict, outcomes []verdict) {
	byRef := make(map[core.Ref]verdict, len(verdicts))
	for _, v := range verdicts {
		byRef[v.Ref] = verdict{v.Outcome, v.Why}
	}
	for i := range all {
		switch e := &all[i]; {
		case e.futureDated():
			outcomes[i] = verdict{e.outcome, e.why}
		case e.malformed:
			outcomes[i] = verdict{core.Void, "malformed"}
		case len(byRef) > 0:
			outcomes[i] = byRef[e.entry.Ref]
		}
	}
}

// fold folds all pending aggregates. The system goes first, because the others depend on it for permissions.
func (t *tx) fold(ctx context.Context) error {
	for t.pending.system || len(t.pending.rows) > 0 { // folding an erasure makes more aggregates pending
		if err := t.flushRows(); err != nil {
			return err
		}
		if t.pending.system {
			if err := t.refoldSystem(ctx); err != nil {
				return err
			}
		}
		if err := t.foldRows(ctx, slices.Sorted(maps.Keys(t.pending.rows))); err != nil {
			return err
		}
	}
	return t.flush()
}

// foldBatchSize is the number of aggregates in a foldBatch.
const foldBatchSize = 64

// maxBatchesAhead limits how many batches are folded ahead of the one being written.
const maxBatchesAhead = 4

// foldRows folds the aggregates with these row ids. Later batches are folded while earlier ones are written.
func (t *tx) foldRows(ctx context.Context, ids []int64) error {
	many := len(ids) > 4*foldBatchSize // if so, release the entries to save memory
	var ahead []foldBatch
	defer func() {
		for _, b := range ahead {
			b.wait()
		}
	}()
	put := func() error {
		b := ahead[0]
		ahead = ahead[1:]
		b.wait()
		return b.put(ctx, t, many)
	}
	for chunk := range slices.Chunk(ids, foldBatchSize) {
		next, err := t.loadBatch(ctx, chunk)
		if err != nil {
			return err
		}
		next.fold(t.sys)
		if ahead = append(ahead, next); len(ahead) > maxBatchesAhead {
			if err := put(); err != nil {
				return err
			}
		}
	}
	for len(ahead) > 0 {
		if err := put(); err != nil {
			return err
		}
	}
	return nil
}

// foldBatch holds aggregates that are folded together, and their results.
type foldBatch struct {
	aggregates []*aggregate
	results    []folded
	wait       func() // blocks until the results are ready
}

func (t *tx) loadBatch(ctx context.Context, ids []int64) (foldBatch, error) {
	b := foldBatch{aggregates: make([]*aggregate, 0, len(ids))}
	for _, id := range ids {
		a := t.pending.rows[id]
		delete(t.pending.rows, id)
		if a.kind == core.AggregateSystem { // its birth entry arrived after it became pending
			continue
		}
		if err := t.load(ctx, a); err != nil {
			return b, err
		}
		b.aggregates = append(b.aggregates, a)
	}
	b.results = make([]folded, len(b.aggregates))
	return b, nil
}

// fold folds the batch in a goroutine, or directly if it is small. Call wait before reading the results.
func (b *foldBatch) fold(sys *core.System) {
	b.wait = func() {}
	fold := func() {
		for i, a := range b.aggregates {
			sortEntries(a.entries)
			b.results[i] = foldToStore(sys, a.kind, a.entries)
		}
	}
	if len(b.aggregates) < minParallel {
		fold()
		return
	}
	group := new(sync.WaitGroup)
	group.Go(fold)
	b.wait = group.Wait
}

// put writes the batch's results. If forget is set, it releases the entries.
func (b *foldBatch) put(ctx context.Context, t *tx, forget bool) error {
	for i, a := range b.aggregates {
		if err := t.put(ctx, a, b.results[i]); err != nil {
			return err
		}
		if forget {
			a.entries, a.loaded = nil, false
		}
	}
	return nil
}

// put writes a fold's result: the outcomes, the state hash and the projection.
func (t *tx) put(ctx context.Context, a *aggregate, f folded) error {
	if err := t.putOutcomes(ctx, a.entries, f.outcomes); err != nil {
		return err
	}
	if a.projectedAs != f.kind && a.projectedAs != core.AggregateUnknown {
		if err := t.project(ctx, a, folded{kind: a.projectedAs}, false); err != nil {
			return err
		}
	}
	isNew := a.projectedAs == core.AggregateUnknown
	a.projectedAs = f.kind
	if err := t.watchTwins(ctx, a, &f, isNew); err != nil {
		return err
	}
	if f.room != nil {
		t.dutySources[dutyKey{recordTurn, a.subject}] = roomDuties{f.room}
		t.replanAskers(f.room)
		if len(f.room.Bookings) > 0 || !isNew {
			t.watchLinks(ctx, f.room.ID)
		}
		t.watchListedContact(ctx, f.room)
		t.safety.NoteRoom(f.room)
	}
	if f.home != nil {
		t.safety.Homes = append(t.safety.Homes, f.home.ID)
	}
	if f.arrival != nil && (f.arrival.JourneyBegun() || f.arrival.Erased || hasMoved(f.arrival)) {
		t.dutySources[dutyKey{recordTurn, a.subject}] = journeyDuties{ctx, t, f.arrival}
	}
	if f.offer != nil {
		t.dutySources[dutyKey{recordTurn, a.subject}] = offerDuties{f.offer}
		t.safety.NoteOffer(f.offer)
	}
	if person := f.member(); !person.IsZero() {
		t.erasedDuties(ctx).people[person], t.mergedDuties()[person] = true, true
	}
	if err := t.project(ctx, a, f, isNew); err != nil {
		return err
	}
	if err := t.watchHandovers(ctx, &f); err != nil {
		return err
	}
	if err := t.releaseErasedPhotos(ctx, a.entries); err != nil {
		return err
	}
	return t.putState(ctx, a, f.state)
}

// putState writes the state's hash and notes that the aggregate changed.
func (t *tx) putState(ctx context.Context, a *aggregate, state []byte) error {
	t.noteChanged(a)
	if a.unsaved {
		a.state = state
		return nil
	}
	return t.exec(ctx, `UPDATE aggregate SET state = ?, revision = ? WHERE id = ?`, state, t.meta.revision, a.id)
}

// notify marks an aggregate as changed for subscribers, although its folded state is the same.
func (t *tx) notify(ctx context.Context, a *aggregate) error {
	t.noteChanged(a)
	if a.unsaved {
		return nil
	}
	return t.exec(ctx, `UPDATE aggregate SET revision = ? WHERE id = ?`, t.meta.revision, a.id)
}

// nextRevision returns this transaction's revision, incrementing the counter on the first call.
func (t *tx) nextRevision() int64 {
	if t.meta.revision == t.metaBefore.revision {
		t.meta.revision++
	}
	return t.meta.revision
}

func (t *tx) noteChanged(a *aggregate) {
	t.nextRevision()
	t.changed = append(t.changed, changedAggregate{a.kind, a.subject})
}

// putOutcomes writes the outcomes that differ from the stored ones.
func (t *tx) putOutcomes(ctx context.Context, entries []storedEntry, outcomes []verdict) error {
	for i, v := range outcomes {
		e := &entries[i]
		if e.outcome == v.outcome && e.why == v.why {
			continue
		}
		e.outcome, e.why = v.outcome, v.why
		if err := t.exec(ctx, `UPDATE entry SET outcome = ?, why = nullif(?, '') WHERE id = ?`, v.outcome, v.why, e.row); err != nil {
			return err
		}
	}
	return nil
}

// project updates an aggregate's projection from its fold. isNew means that it has no projection yet.
func (t *tx) project(ctx context.Context, a *aggregate, f folded, isNew bool) error {
	if err := projectReplaced(ctx, t, a, &f, isNew); err != nil {
		return err
	}
	if err := t.recordAwaited(ctx, a.subject, &f); err != nil {
		return err
	}
	switch f.kind {
	case core.AggregateHome:
		return projectHome(ctx, t, a, f.home, isNew)
	case core.AggregateRoom:
		return projectRoom(ctx, t, a, f.rows, isNew)
	case core.AggregateArrival:
		return projectArrival(ctx, t, a, f.arrival, isNew)
	case core.AggregateOffer:
		return projectOffer(ctx, t, a, f.offer)
	case core.AggregateLetter:
		return projectLetter(ctx, t, a, f.letter)
	case core.AggregateErasure:
		if f.erasure == nil {
			return nil // it is not in effect; erased data does not come back
		}
		return t.erase(ctx, f.erasure, a.entries[0].entry.Clock.Instant().Time())
	case core.AggregateStatement:
		return projectAnyStatement(ctx, t, a, f.statement)
	}
	return nil
}
