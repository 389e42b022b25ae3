package sqlite

import (
	"context"
	"maps"
	"slices"
	"sync"

	"settle.example/settle/marketplace"
)

// folded is the result of folding an aggregate.
type folded struct {
	kind      marketplace.AggregateKind
	home      *marketplace.Home
	room      *marketplace.Room
	arrival   *marketplace.Arrival
	offer     *marketplace.Offer
	letter    *marketplace.Entry
	erasure   *marketplace.Erasure
	statement *marketplace.Entry
	outcomes  []verdict // one for each entry
	state     []byte    // see foldToStore
	rows      *roomRows // a room's projection rows; see foldToStore
}

type verdict struct {
	outcome marketplace.Outcome
	why     string
}

// foldEntries folds an aggregate other than the system. It is pure. The entries must be in fold order.
func foldEntries(sys *marketplace.System, kind marketplace.AggregateKind, all []storedEntry) folded {
	f := folded{kind: kind, outcomes: make([]verdict, len(all))}
	entries, verdicts := foldable(all), []marketplace.Verdict(nil)
	switch kind {
	case marketplace.AggregateHome:
		f.home, verdicts = marketplace.FoldHome(sys, entries)
	case marketplace.AggregateRoom:
		f.room, verdicts = marketplace.FoldRoom(sys, entries)
	case marketplace.AggregateArrival:
		f.arrival, verdicts = marketplace.FoldArrival(sys, entries)
	case marketplace.AggregateOffer:
		f.offer, verdicts = marketplace.FoldOffer(sys, entries)
	case marketplace.AggregateLetter:
		f.letter, verdicts = foldLetter(sys, entries)
	case marketplace.AggregateErasure:
		f.erasure, verdicts = marketplace.FoldErasure(sys, entries)
	case marketplace.AggregateStatement:
		f.statement, verdicts = marketplace.FoldStatement(sys, entries)
	default:
		for _, e := range entries {
			verdicts = append(verdicts, marketplace.Verdict{Ref: e.Ref, Outcome: marketplace.Unreadable, Why: "newer"})
		}
	}
	fillOutcomes(all, verdicts, f.outcomes)
	return f
}

// foldToStore adds what only the writer needs. It uses no connection, so it can run in parallel with the writer.
func foldToStore(sys *marketplace.System, kind marketplace.AggregateKind, all []storedEntry) folded {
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
	case marketplace.AggregateHome:
		return f.home
	case marketplace.AggregateRoom:
		return f.room
	case marketplace.AggregateArrival:
		return f.arrival
	case marketplace.AggregateOffer:
		return f.offer
	case marketplace.AggregateLetter:
		return f.letter
	case marketplace.AggregateErasure:
		return f.erasure
	case marketplace.AggregateStatement:
		return f.statement
	}
	return nil
}

// foldLetter returns the letter's only entry if its author was allowed to write.
func foldLetter(sys *marketplace.System, entries []*marketplace.Entry) (letter *marketplace.Entry, verdicts []marketplace.Verdict) {
	for _, e := range entries {
		_, outcome, why := sys.Author(e)
		switch {
		case e.Fact == nil:
			outcome, why = marketplace.Unreadable, "newer"
		case outcome == marketplace.Applied && e.Subject != marketplace.SubjectOf(e.Ref):
			outcome, why = marketplace.Void, "misplaced"
		}
		if outcome != marketplace.Applied {
			verdicts = append(verdicts, marketplace.Verdict{Ref: e.Ref, Outcome: outcome, Why: why})
			continue
		}
		letter = e
	}
	return letter, verdicts
}

// foldable returns the entries that are neither future-dated nor malformed.
func foldable(all []storedEntry) []*marketplace.Entry {
	entries := make([]*marketplace.Entry, 0, len(all))
	for i := range all {
		if e := &all[i]; !e.futureDated() && !e.malformed {
			entries = append(entries, e.entry)
		}
	}
	return entries
}

// fillOutcomes writes the outcome of every entry.
func fillOutcomes(all []storedEntry, verdicts []marketplace.Verdict, outcomes []verdict) {
	byRef := make(map[marketplace.Ref]verdict, len(verdicts))
	for _, v := range verdicts {
		byRef[v.Ref] = verdict{v.Outcome, v.Why}
	}
	for i := range all {
		switch e := &all[i]; {
		case e.futureDated():
			outcomes[i] = verdict{e.outcome, e.why}
		case e.malformed:
			outcomes[i] = verdict{marketplace.Void, "malformed"}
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
		if a.kind == marketplace.AggregateSystem { // its birth entry arrived after it became pending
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
func (b *foldBatch) fold(sys *marketplace.System) {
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
	if a.projectedAs != f.kind && a.projectedAs != marketplace.AggregateUnknown {
		if err := t.project(ctx, a, folded{kind: a.projectedAs}, false); err != nil {
			return err
		}
	}
	isNew := a.projectedAs == marketplace.AggregateUnknown
	a.projectedAs = f.kind
	if err := t.watchTwins(ctx, a, &f, isNew); err != nil {
		return err
	}
	if f.room != nil {
		t.dutySources[dutyKey{recordTurn, a.subject}] = f.room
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
		t.dutySources[dutyKey{recordTurn, a.subject}] = f.offer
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
	case marketplace.AggregateHome:
		return projectHome(ctx, t, a, f.home, isNew)
	case marketplace.AggregateRoom:
		return projectRoom(ctx, t, a, f.rows, isNew)
	case marketplace.AggregateArrival:
		return projectArrival(ctx, t, a, f.arrival, isNew)
	case marketplace.AggregateOffer:
		return projectOffer(ctx, t, a, f.offer)
	case marketplace.AggregateLetter:
		return projectLetter(ctx, t, a, f.letter)
	case marketplace.AggregateErasure:
		if f.erasure == nil {
			return nil // it is not in effect; erased data does not come back
		}
		return t.erase(ctx, f.erasure, a.entries[0].entry.Clock.Instant().Time())
	case marketplace.AggregateStatement:
		return projectAnyStatement(ctx, t, a, f.statement)
	}
	return nil
}

// projectAnyStatement offers a statement to each feature in turn; nil removes its rows. One that has a table of its own
// stays out of the general table, which is read without an index.
func projectAnyStatement(ctx context.Context, t *tx, a *aggregate, e *marketplace.Entry) error {
	for _, index := range []func(context.Context, *tx, *aggregate, *marketplace.Entry) error{
		projectContact, projectErased, projectVolunteer, notePayerChanged,
	} {
		if err := index(ctx, t, a, e); err != nil {
			return err
		}
	}
	for _, project := range []func(context.Context, *tx, *aggregate, *marketplace.Entry) (own bool, err error){
		projectSafety, projectMessage, projectSharedContact, projectNotice, projectLink, projectVersion,
	} {
		if own, err := project(ctx, t, a, e); own || err != nil {
			return err
		}
	}
	return projectStatement(ctx, t, a, e)
}
