package sqlite

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

// watch notifies subscribers of changes: immediately for this process, and by polling the file for other processes. Its
// goroutine runs from the first subscription until Close.
type watch struct {
	s       *Store
	turn    sync.Mutex // held while subscribers are called
	mu      sync.Mutex // guards what follows
	next    int
	calls   map[int]func(core.Change)
	seen    int64 // revision that subscribers know of
	running bool
	done    sync.WaitGroup
}

// Intervals of the watch.
const (
	pollEvery  = 40 * time.Millisecond // reading the file's version costs a few microseconds
	restAfter  = 5 * time.Second       // without a change, because waking up costs more than reading
	restEvery  = 250 * time.Millisecond
	ripenEvery = time.Minute // see Ripen
)

// pollPause is how long to wait before looking for another process's changes. This process's own are reported at once.
func pollPause(sinceChange time.Duration) time.Duration {
	if sinceChange < restAfter {
		return pollEvery
	}
	return restEvery
}

func (w *watch) init(s *Store) { w.s, w.calls, w.seen = s, map[int]func(core.Change){}, unseen }

// unseen is an unknown revision. The next poll then reports that everything may have changed.
const unseen = -1

// Subscribe implements [query.Store]. Calls come one after another.
func (s *Store) Subscribe(f func(core.Change)) (cancel func()) {
	w := &s.watch
	w.mu.Lock()
	defer w.mu.Unlock()
	id := w.next
	w.next++
	w.calls[id] = f
	if !w.running && !s.isClosed() {
		w.running = true
		w.seen = s.Revision()
		w.done.Go(w.run)
	}
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.calls, id)
	}
}

func (s *Store) isClosed() bool {
	select {
	case <-s.closed:
		return true
	default:
		return false
	}
}

// Revision returns a number that grows whenever the records change. It is negative if it cannot be read.
func (s *Store) Revision() int64 {
	revision := int64(unseen)
	if err := s.readers.look(context.Background(), func(q querier) error {
		m, err := readMeta(context.Background(), q)
		revision = m.revision
		return err
	}); err != nil {
		return unseen
	}
	return revision
}

// stop waits for the goroutine, which ends when the store's closed channel is closed.
func (w *watch) stop() { w.done.Wait() }

// notify notifies subscribers of a revision that this process committed.
func (w *watch) notify(revision int64, c core.Change) {
	w.turn.Lock()
	defer w.turn.Unlock()
	w.mu.Lock()
	if w.seen == revision-1 {
		w.seen = revision
	} // otherwise another process wrote in between, and the next poll finds both
	w.mu.Unlock()
	w.call(c)
}

// notifyLocal notifies subscribers of a change to unreplicated data, which has no revision.
func (w *watch) notifyLocal(c core.Change) {
	w.turn.Lock()
	defer w.turn.Unlock()
	w.call(c)
}

// call calls the subscribers. The caller must hold w.turn.
func (w *watch) call(c core.Change) {
	w.mu.Lock()
	calls := make([]func(core.Change), 0, len(w.calls))
	for _, id := range slices.Sorted(maps.Keys(w.calls)) {
		calls = append(calls, w.calls[id])
	}
	w.mu.Unlock()
	for _, f := range calls {
		f(c)
	}
}

func (w *watch) run() {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	poll, ripe := time.NewTimer(pollEvery), time.NewTicker(ripenEvery)
	defer poll.Stop()
	defer ripe.Stop()
	c, err := w.s.readers.Take()
	if err != nil {
		return // closing
	}
	defer func() { _ = c.Close() }() // it only read
	version, changed := int64(-1), time.Now()
	for {
		select {
		case <-w.s.closed:
			return
		case <-ripe.C:
			_ = w.s.Ripen(ctx) // Health and Home report the error
		case <-poll.C:
			if now, err := dataVersion(c); err == nil && now != version {
				version, changed = now, time.Now()
				w.poll(ctx, c)
			}
			poll.Reset(pollPause(time.Since(changed)))
		}
	}
}

// dataVersion changes when another connection has committed.
func dataVersion(c *db.Conn) (version int64, err error) {
	err = c.Row("PRAGMA data_version", &version)
	return version, err
}

// poll notifies subscribers of the changes since the last revision that they saw.
func (w *watch) poll(ctx context.Context, c *db.Conn) {
	w.turn.Lock()
	defer w.turn.Unlock()
	w.mu.Lock()
	seen := w.seen
	w.mu.Unlock()
	m, err := readMeta(ctx, reader{Conn: c})
	if err != nil || m.revision == seen {
		return
	}
	var change core.Change
	if seen != unseen {
		if change, err = changedSince(ctx, reader{Conn: c}, seen); err != nil {
			return
		}
	}
	w.mu.Lock()
	w.seen = m.revision
	w.mu.Unlock()
	w.call(change)
}

// manyChanges limits the subjects listed in a Change. Above it, the Change means that everything may have changed.
const manyChanges = 500

func changedSince(ctx context.Context, q querier, revision int64) (core.Change, error) {
	changed, err := collect(ctx, q, `SELECT kind, subject FROM aggregate WHERE revision > ? LIMIT ?`, []any{revision, manyChanges + 1},
		func(c *changedAggregate) []any { return []any{&c.kind, &c.subject} })
	return changeOf(changed), err
}

// changeOf builds a Change. An empty one means that everything may have changed, for example after a rebuild.
func changeOf(changed []changedAggregate) core.Change {
	if len(changed) > manyChanges {
		return core.Change{}
	}
	var c core.Change
	for _, a := range changed {
		if !slices.Contains(c.Kinds, a.kind) {
			c.Kinds = append(c.Kinds, a.kind)
		}
		c.Subjects = append(c.Subjects, a.subject)
	}
	slices.Sort(c.Kinds)
	return c
}

// Ripen applies the passage of time: it folds future-dated entries that are due, erases expired private parts and
// performs duties. The same happens with each command, and every minute once there is a subscriber.
func (s *Store) Ripen(ctx context.Context) error {
	disk.SweepOutbox(s.dir, s.now())
	err := s.write(ctx, func(t *tx) error {
		if err := t.advanceTime(ctx); err != nil {
			return err
		}
		return t.closeWithDuties(ctx)
	})
	if ctx.Err() == nil && !db.IsBusy(err) {
		s.stalled.Store(&err)
	}
	return err
}

// stalledBy returns the error of the latest Ripen.
func (s *Store) stalledBy() error {
	if err := s.stalled.Load(); err != nil {
		return *err
	}
	return nil
}
