package sqlite

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
)

// Appended is the result of Append.
type Appended struct {
	Entries int // newly stored
	Refused int // private parts that did not match their entry's hash; they count as owed
	Owed    int // new entries whose private part is missing and may be on a peer
	// Held lists the logs that grew, ordered by device. It includes the local log if a duty added to it.
	Held []oplog.Held
	// Faults holds an *oplog.ChainError for each rejected run, in the order of the runs.
	Faults []error
}

// Append verifies runs of other devices' entries against the stored logs, then stores and folds them in one
// transaction. That reaches the disk shortly afterwards: see Flush. Runs with nothing new are skipped. An invalid run
// (see oplog.VerifyRun) is listed in Faults and does not affect the others. The runs of one device must be in order;
// they may overlap the stored entries.
func (s *Store) Append(ctx context.Context, runs ...*oplog.Run) (Appended, error) {
	entries := 0
	for _, run := range runs {
		entries += len(run.Records)
	}
	var done Appended
	err := s.writeLazy(ctx, func(t *tx) (err error) {
		t.large, t.catchingUp = entries >= manyEntries, entries >= backlogEntries
		if t.catchingUp && t.Durability == db.Lazy && t.awaitsAdmission() {
			return errNeedsDurable // a new member has duties, and finding that out at the end would repeat all the work
		}
		done, err = t.appendRuns(ctx, runs)
		return err
	})
	if err != nil {
		return Appended{}, err
	}
	return done, nil
}

// manyEntries is the number of entries from which a transaction counts as large.
const manyEntries = 2048

// backlogEntries is how many entries at once show that this computer has just joined, or has been away.
const backlogEntries = 200

func (t *tx) awaitsAdmission() bool {
	return !t.meta.self.IsZero() && t.sys.Devices[t.meta.self] == nil
}

func (t *tx) appendRuns(ctx context.Context, runs []*oplog.Run) (Appended, error) {
	done, err := t.storeRuns(ctx, runs)
	if err == nil {
		err = t.finishAppend(ctx, &done)
	}
	return done, err
}

// storeRuns must be followed by finishAppend.
func (t *tx) storeRuns(ctx context.Context, runs []*oplog.Run) (Appended, error) {
	var done Appended
	t.grown = map[oplog.DeviceID]oplog.Held{}
	batch := joinRuns(runs)
	ahead, err := t.lookAhead(ctx, batch)
	if err != nil {
		return done, err
	}
	defer ahead.close()
	for _, run := range batch {
		c := ahead.next(ctx)
		if err := ctx.Err(); err != nil {
			return done, err
		}
		v, err := t.appendRun(ctx, run.Run, c)
		if len(run.parts) > 1 && isFault(err) { // perhaps only one part is invalid
			for _, part := range run.parts {
				v, err := t.appendRun(ctx, part, nil)
				if err := done.add(&v, err); err != nil {
					return done, err
				}
			}
			continue
		}
		if err := done.add(&v, err); err != nil {
			return done, err
		}
	}
	return done, nil
}

// finishAppend folds the new entries and performs the duties that follow.
func (t *tx) finishAppend(ctx context.Context, done *Appended) error {
	done.Owed = t.owedParts
	if err := t.flushRows(); err != nil {
		return err
	}
	if err := t.advanceTime(ctx); err != nil {
		return err
	}
	if err := t.fold(ctx); err != nil {
		return err
	}
	if t.emptied {
		if err := t.dropEmpty(ctx); err != nil {
			return err
		}
	}
	if err := t.closeWithDuties(ctx); err != nil {
		return err
	}
	for _, id := range slices.SortedFunc(maps.Keys(t.grown), oplog.DeviceID.Compare) {
		done.Held = append(done.Held, t.grown[id])
	}
	return nil
}

// add counts a run's entries or records its fault. It returns any other error.
func (a *Appended) add(v *oplog.Verified, err error) error {
	switch {
	case errors.Is(err, oplog.ErrDuplicate):
	case isFault(err):
		a.Faults = append(a.Faults, err)
	case err != nil:
		return err
	}
	a.Entries += len(v.Links)
	a.Refused += v.Refused
	return nil
}

func isFault(err error) bool {
	chain := (*oplog.ChainError)(nil)
	return errors.As(err, &chain) && !errors.Is(err, oplog.ErrDuplicate)
}

// appendRun verifies a run before it writes anything, so that an invalid run leaves the transaction clean. It reuses
// the result in ahead if that was verified against the current tip.
func (t *tx) appendRun(ctx context.Context, run *oplog.Run, ahead *verifiedRun) (oplog.Verified, error) {
	id := core.DeviceID(run.Device)
	log, err := t.findLog(ctx, id)
	if err != nil {
		return oplog.Verified{}, err
	}
	cut, forked, err := t.cutBefore(ctx, log.number, run)
	cut.Device = run.Device
	if err != nil {
		return oplog.Verified{}, err
	}
	if forked && run.First > cut.At {
		return oplog.Verified{}, &oplog.ChainError{Device: run.Device, Seq: run.First, Err: oplog.ErrDuplicate}
	}
	if id == t.meta.self && !forked {
		// Only this device writes the local log. Other entries signed with its key come from a copied disk.
		return oplog.Verified{}, t.rejectLocalRun(ctx, run)
	}
	if ahead == nil || ahead.known != log.tip {
		ahead = verifyRun(t.meta.system, log.tip, run)
	}
	v, err := ahead.run, ahead.err
	if err == nil && forked {
		v, err = upToCut(v, cut)
	}
	if err != nil {
		return oplog.Verified{}, err
	}
	if v.Tip.Seq > maxSeq {
		return oplog.Verified{}, &oplog.ChainError{Device: run.Device, Seq: v.Tip.Seq, Err: oplog.ErrTooLarge}
	}
	if log, err = t.log(ctx, id); err != nil { // gives a new device its number
		return oplog.Verified{}, err
	}
	if err := t.replaceLoose(ctx, log.number, v.Links); err != nil {
		return oplog.Verified{}, err
	}
	if err := t.prefetch(ctx, ahead.decoded[:len(v.Links)]); err != nil {
		return oplog.Verified{}, err
	}
	size := 0
	for i := range v.Links {
		l := &v.Links[i]
		if err := t.add(ctx, log.number, l, ahead.decoded[i]); err != nil {
			return oplog.Verified{}, err
		}
		size += len(l.Body) + len(l.Private)
	}
	if v.Tip.Seq < run.Last() { // no signed head: the fork proof replaces it
		if err := t.flushRows(); err != nil {
			return oplog.Verified{}, err
		}
		return v, t.endAtCut(ctx, log.number, cut)
	}
	return v, t.putHead(ctx, &log, run.Head(), v.Tip.Clock, size)
}

// rejectLocalRun rejects a received run of the local log. The error is ErrFork if it has entries that were not written here.
func (t *tx) rejectLocalRun(ctx context.Context, run *oplog.Run) error {
	log, err := t.log(ctx, t.meta.self)
	if err != nil {
		return err
	}
	if _, err := oplog.VerifyRun(t.meta.system, log.tip, run); err != nil {
		return err
	}
	return &oplog.ChainError{Device: run.Device, Seq: log.tip.Seq + 1, Err: oplog.ErrFork}
}

// closeWithDuties performs the duties that are due, if this device may write.
func (t *tx) closeWithDuties(ctx context.Context) error {
	self, refusal, err := t.writerOrRefusal(ctx)
	if err != nil {
		return err
	}
	if refusal != nil { // received entries are still stored; Health and Home report the refusal
		if len(t.changed) == 0 {
			return nil
		}
		return t.oweAllDuties(ctx)
	}
	w, err := t.openLog(ctx, self)
	if err != nil {
		return err
	}
	if err := w.finishRejoin(ctx); err != nil {
		return err
	}
	if err := w.reissuePending(ctx); err != nil {
		return err
	}
	return w.close(ctx)
}

// Vector returns the version vector: how far each device's log is stored.
func (s *Store) Vector(ctx context.Context) (oplog.VersionVector, error) {
	vector := oplog.VersionVector{}
	err := s.readers.look(ctx, func(q querier) error {
		return q.each(ctx, `SELECT key, seq FROM device WHERE seq > 0`, nil, func(scan scanner) error {
			var id oplog.DeviceID
			var seq uint64
			err := scan(&id, &seq)
			vector[id] = seq
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	return vector, nil
}

// Runs calls f with the entries of a range, as verifiable runs. Each ends at a signed head and has at most oplog.MaxRun
// bytes; private parts that do not fit are marked as owed. A range that ends between two heads is extended to the later
// one. A range that goes past the stored log stops at its end.
func (s *Store) Runs(ctx context.Context, of oplog.Range, f func(*oplog.Run) error) error {
	for from := of.From; from <= of.To; {
		var run *oplog.Run
		err := s.readers.look(ctx, func(q querier) (err error) {
			run, err = readRun(ctx, q, of.Device, from)
			return err
		})
		if err != nil || run == nil {
			return err
		}
		if err := f(run); err != nil {
			return err
		}
		from = run.Last() + 1
	}
	return nil
}

// readRun reads from a seq to the next head. It returns nil if the log ends before from.
func readRun(ctx context.Context, q querier, device oplog.DeviceID, from uint64) (*oplog.Run, error) {
	number, err := deviceNumber(ctx, q, core.DeviceID(device))
	if err != nil || number == 0 || from < 1 || from > maxSeq {
		return nil, err
	}
	run := &oplog.Run{Device: device, First: from}
	var last uint64
	found, err := one(ctx, q, `SELECT seq, signature FROM head WHERE device = ? AND seq >= ? ORDER BY seq LIMIT 1`,
		[]any{number, from}, &last, &run.Signature)
	if err != nil {
		return nil, err
	}
	var past *oplog.Run // a forked log has no head at its cut, so one run of the proof is added to verify it
	if !found {
		if past, _, err = proofOf(ctx, q, number); err != nil || past == nil || from >= past.First {
			return nil, err
		}
		last, run.Signature = past.First-1, past.Signature
	}
	if from == 1 {
		if err := firstPrev(ctx, q, number, &run.Prev); err != nil {
			return nil, err
		}
	}
	size, first, end := 0, rowID(number, from), rowID(number, last)
	run.Records = make([]oplog.Record, 0, min(last+1-from, oplog.MaxRunEntries))
	var row int64
	var hash, body []byte
	columns := []any{&row, &hash, &body} // allocated once: a catch-up reads tens of thousands of rows
	err = q.each(ctx, `SELECT id, CASE WHEN id < ?1 OR id = ?2 THEN hash END, body FROM entry WHERE id BETWEEN ?1 - 1 AND ?2 ORDER BY id`,
		[]any{first, end}, func(scan scanner) error {
			err := scan(columns...)
			if row < first {
				copy(run.Prev[:], hash)
				return err
			}
			copy(run.Hash[:], hash)
			run.Records = append(run.Records, oplog.Record{Body: body})
			size += len(body)
			return err
		})
	if err != nil {
		return nil, err
	}
	err = eachPart(ctx, q, first, end, func(row int64, state oplog.PrivateState, part []byte) error {
		if row-first >= int64(len(run.Records)) { // an entry is missing, so the run will fail verification
			return nil
		}
		r := &run.Records[row-first]
		if r.State, r.Private = state, part; len(part) > 0 {
			r.State = oplog.Present // also if it is hidden here: see Part
		}
		return nil
	})
	if past != nil {
		run.Records, run.Hash = append(run.Records, past.Records...), past.Hash
		size += runSize(past)
	}
	fitPrivate(run.Records, size)
	return run, err
}

// firstPrev sets the hash that precedes a log's first entry: the system's id, or zero for the founding entry.
func firstPrev(ctx context.Context, q querier, number int64, hash *oplog.Hash) error {
	m, err := readMeta(ctx, q)
	if err != nil {
		return err
	}
	founding, err := one(ctx, q, `SELECT 1 FROM entry WHERE id = ? AND hash = ?`, []any{rowID(number, 1), m.system}, nil)
	if !founding {
		*hash = m.system
	}
	return err
}

// fitPrivate drops private parts that exceed the run's size limit. This can happen if they arrived after their entries.
func fitPrivate(records []oplog.Record, size int) {
	for i := range slices.All(records) {
		r := &records[i]
		if size += len(r.Private); size > oplog.MaxRun {
			size -= len(r.Private)
			r.Private, r.State = nil, oplog.Owed
		}
	}
}

// verifiedRun is a run verified against a tip, with its entries decoded.
type verifiedRun struct {
	known   oplog.Tip
	run     oplog.Verified
	err     error
	decoded []decoded
}

// decoded is a new entry prepared for add. Preparing it needs no connection.
type decoded struct {
	storedEntry
	text map[uint]string // the class A text of its private part
}

func decodeLink(l *oplog.Link) decoded {
	d := decoded{storedEntry: decodeFacts(&l.Entry)}
	if l.State == oplog.Present {
		d.text = oplog.TextOf(l.Private) // nil if unreadable; the part matches its hash, so it is still stored and relayed
	}
	return d
}

// verifyRun verifies a run.
func verifyRun(system oplog.Hash, known oplog.Tip, run *oplog.Run) *verifiedRun {
	c := &verifiedRun{known: known}
	if c.run, c.err = oplog.VerifyRun(system, known, run); c.err != nil {
		return c
	}
	c.decoded = make([]decoded, len(c.run.Links))
	for i := range c.decoded {
		c.decoded[i] = decodeLink(&c.run.Links[i])
	}
	return c
}

// maxRunsAhead limits how many verified runs wait to be stored.
const maxRunsAhead = 32

// lookahead verifies runs in a goroutine while earlier runs are stored. It verifies each against the tip that the
// earlier runs should produce; appendRun checks that they did.
type lookahead struct {
	results chan *verifiedRun
	stop    context.CancelFunc
	done    sync.WaitGroup
}

// lookAhead starts verifying from the transaction's current tips. The caller must call close.
func (t *tx) lookAhead(ctx context.Context, batch []joinedRun) (*lookahead, error) {
	tips := map[oplog.DeviceID]oplog.Tip{}
	for _, run := range batch {
		if _, ok := tips[run.Device]; ok {
			continue
		}
		log, err := t.findLog(ctx, core.DeviceID(run.Device))
		if err != nil {
			return nil, err
		}
		tips[run.Device] = log.tip
	}
	l := &lookahead{results: make(chan *verifiedRun, maxRunsAhead)}
	ctx, l.stop = context.WithCancel(ctx)
	system := t.meta.system
	work := func() {
		for _, run := range batch {
			c := verifyRun(system, tips[run.Device], run.Run)
			if c.err == nil {
				tips[run.Device] = c.run.Tip
			}
			select {
			case l.results <- c:
			case <-ctx.Done():
				return
			}
		}
	}
	if len(batch) == 1 { // nothing to run in parallel with
		work()
	} else {
		l.done.Go(work)
	}
	return l, nil
}

// next returns the result for the next run, or nil if ctx is done.
func (l *lookahead) next(ctx context.Context) *verifiedRun {
	select {
	case c := <-l.results:
		return c
	case <-ctx.Done():
		return nil
	}
}

func (l *lookahead) close() {
	l.stop()
	l.done.Wait()
}

// joinedRun merges consecutive runs of one log. The last signature proves them all, and a signature costs as much as
// dozens of entries. If it is invalid, the parts are verified one by one.
type joinedRun struct {
	*oplog.Run
	parts []*oplog.Run
}

// joinRuns merges the consecutive runs of each log, even if others lie between them. It does not modify its input.
func joinRuns(runs []*oplog.Run) []joinedRun {
	batch := make([]joinedRun, 0, len(runs))
	last := make(map[oplog.DeviceID]int, len(runs)) // index of each log's latest run in the result
	for i, run := range runs {
		if at, ok := last[run.Device]; ok && batch[at].Join(run) {
			batch[at].parts = append(batch[at].parts, run)
			continue
		}
		whole := *run
		whole.Records = slices.Clip(run.Records)
		last[run.Device] = len(batch)
		batch = append(batch, joinedRun{&whole, runs[i : i+1 : i+1]})
	}
	return batch
}
