package sqlite

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
)

// conn is the writing connection with what it caches between transactions.
type conn struct {
	*db.Writer
	numbers          *deviceNumbers
	awaitedCheckedAt int64 // the last revision that checkAwaited checked; 0 if unknown
}

// tx is a write transaction with a fixed time. It is not safe for concurrent use.
type tx struct {
	*conn
	s      *Store
	now    time.Time
	sys    *core.System  // as folded within the transaction; never nil
	system *foldedSystem // of sys

	sysBefore *core.System // at the start of the transaction

	dates       computer.ClockDates // as of now
	datesBefore computer.ClockDates // by which the private parts have been expired
	redating    bool                // future-dated entries are reissued with the present time
	owedParts   int                 // of the entries added

	meta           meta
	metaBefore     meta    // at the start of the transaction
	pending        pending // aggregates to fold
	changed        []changedAggregate
	grown          map[oplog.DeviceID]oplog.Held // logs that grew; nil if not tracked
	dutySources    map[dutyKey]dutySource        // folded rooms and offers whose duties are still to be checked
	awaiting       *bool                         // whether anything waits for a log; nil while unknown
	awaitedChecked bool                          // see checkAwaited
	cells          map[core.Cell]*countedCell
	last           map[string]int64 // see nextRowID
	logs           map[core.DeviceID]deviceLog
	packing        packing
	received       map[int64]uint64       // others' logs that grew, by their devices' numbers
	dated          []core.Ref             // the MemberDated entries added in this transaction
	large          bool                   // a large transaction
	catchingUp     bool                   // it appends a backlog
	anyErased      *bool                  // whether anything was ever erased by request; nil while unknown
	erased         bool                   // on request, rather than with age
	truncate       bool                   // something was erased, so the WAL must be truncated
	emptied        bool                   // an aggregate may have lost its last entry
	contactChanged bool                   // a member's contact details or choices were folded
	membersChanged bool                   // the system was folded: grants may be due
	joiners        []core.Actor           // devices that joined without that; only their grants may be due
	plans          map[core.ID]bool       // arrivals whose gaps must be recomputed
	newArrivals    map[core.ID]newArrival // those of plans that have no stored gaps yet
	broken         []brokenPlan           // for the receipt
	holdCalls      bool                   // calls are not advanced
	safety         safety.Changes         // for safetyDuties
	safetyCache    *safetyCache
	copies         copyChanges // for copyDuties
	signing        signing     // for signingDuties

	decrypted map[openedKey]map[core.Field]string // see keepDecrypted
}

// meta is the one row of the table of that name.
type meta struct {
	system    oplog.Hash
	rehearsal bool
	self      core.DeviceID // zero while no device may write here
	clock     oplog.Clock   // greatest clock folded
	revision  int64         // of the last transaction that changed something
	members   int64         // revision at which the system was last folded
	rules     int
	partial   bool // see settingPartial
}

type changedAggregate struct {
	kind    core.AggregateKind
	subject core.ID
}

// write runs f under the file's write lock, commits, and notifies subscribers. On an error it rolls back. On success
// the changes are on disk.
func (s *Store) write(ctx context.Context, f func(*tx) error) error {
	return s.transact(ctx, begun(ctx, f), db.Durable)
}

// writeLazy is like write, but does not wait for the disk. Local entries must be on disk before peers see them, so if f
// writes one, the transaction is rolled back and f runs again in write.
func (s *Store) writeLazy(ctx context.Context, f func(*tx) error) error {
	err := s.transact(ctx, begun(ctx, f), db.Lazy)
	if errors.Is(err, errNeedsDurable) {
		return s.write(ctx, f)
	}
	return err
}

var errNeedsDurable = errors.New("a change made on this computer must be saved to the disk straight away")

func begun(ctx context.Context, f func(*tx) error) func(*tx) error {
	return func(t *tx) error {
		if err := t.begin(ctx); err != nil {
			return err
		}
		return f(t)
	}
}

// transact is like write for a file that may not hold a system yet. f must call begin.
func (s *Store) transact(ctx context.Context, f func(*tx) error, as db.Durability) error {
	wrote := false
	err := s.attempt(ctx, f, as, &wrote)
	s.disk.record(err, wrote)
	return err
}

func (s *Store) attempt(ctx context.Context, f func(*tx) error, as db.Durability, wrote *bool) error {
	if s.file.Full {
		return db.ErrFull()
	}
	c, err := s.takeWriter(ctx)
	if err != nil {
		return err
	}
	if err := c.SetDurability(as); err != nil {
		s.giveWriter(c)
		return db.Explain(err)
	}
	t := &tx{
		conn: c, s: s, now: s.now(), pending: newPending(), dutySources: map[dutyKey]dutySource{},
		cells: map[core.Cell]*countedCell{}, last: map[string]int64{}, logs: map[core.DeviceID]deviceLog{},
		received: map[int64]uint64{}, plans: map[core.ID]bool{}, decrypted: map[openedKey]map[core.Field]string{},
	}
	before := s.disk.rows(context.WithoutCancel(ctx), t)
	if err = t.run(ctx, f); err == nil {
		s.keepDecrypted(t) // before another transaction can change the members
	}
	*wrote = s.disk.rows(context.WithoutCancel(ctx), t) > before
	s.giveWriter(c)
	if err != nil {
		return db.Explain(err)
	}
	s.committed(t)
	return nil
}

func (t *tx) run(ctx context.Context, f func(*tx) error) error {
	err := t.Script("BEGIN IMMEDIATE")
	if err != nil {
		return err
	}
	if err = f(t); err == nil {
		err = ctx.Err()
	}
	if err == nil {
		err = t.commit(context.WithoutCancel(ctx))
	}
	if err != nil {
		t.numbers = newDeviceNumbers()
		t.Rollback()
	}
	return err
}

func (s *Store) takeWriter(ctx context.Context) (*conn, error) {
	if s.isClosed() {
		return nil, db.ErrClosed()
	}
	select {
	case c := <-s.writer:
		return c, nil
	case <-s.closed:
		return nil, db.ErrClosed()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// SkipFlushes stops a practice system from waiting for the disk until it is next opened. It is for building one that
// would be thrown away after a power cut. The caller must flush its files after closing it.
func (s *Store) SkipFlushes(ctx context.Context) error {
	c, err := s.takeWriter(ctx)
	if err != nil {
		return err
	}
	defer s.giveWriter(c)
	if m, err := readMeta(ctx, &tx{conn: c}); err != nil || !m.rehearsal {
		return cmp.Or(err, errors.New("only a practice system may skip saving to the disk"))
	}
	return c.SkipFlushes()
}

func (s *Store) giveWriter(c *conn) { s.writer <- c }

// begin reads what every transaction needs.
func (t *tx) begin(ctx context.Context) error {
	var err error
	if t.meta, err = readMeta(ctx, t); err != nil {
		return err
	}
	t.metaBefore = t.meta
	if t.datesBefore, t.dates, err = readDates(ctx, t, t.meta, t.now); err != nil {
		return err
	}
	if t.system, err = t.s.foldedAt(ctx, t); err != nil {
		return err
	}
	t.sys, t.sysBefore = t.system.System, t.system.System
	return nil
}

func (t *tx) commit(ctx context.Context) error {
	if err := t.writeCells(ctx); err != nil {
		return err
	}
	if err := t.recordReceived(ctx); err != nil {
		return err
	}
	if err := t.projectGaps(ctx); err != nil {
		return err
	}
	if err := t.flush(); err != nil {
		return err
	}
	if err := t.dropReissued(ctx); err != nil {
		return err
	}
	if err := t.forgetPutRight(ctx); err != nil {
		return err
	}
	if err := t.deleteUnusedPhotos(ctx); err != nil {
		return err
	}
	if err := t.noteMemberDuties(ctx); err != nil {
		return err
	}
	if t.meta != t.metaBefore {
		err := t.exec(ctx, `UPDATE meta SET self = ?, clock = ?, revision = ?, members = ?, rules = ? WHERE id = 1`,
			t.meta.selfColumn(), t.meta.clock, t.meta.revision, t.meta.members, t.meta.rules)
		if err != nil {
			return err
		}
	}
	if err := t.Commit(t.large, t.truncate); err != nil {
		return err
	}
	if t.awaitedChecked {
		t.awaitedCheckedAt = t.meta.revision
	}
	return nil
}

// unchanged reports whether the transaction has added no entry and folded nothing so far.
func (t *tx) unchanged() bool {
	return t.meta == t.metaBefore && !t.pending.system && len(t.pending.rows) == 0
}

// selfColumn is NULL while no device may write.
func (m *meta) selfColumn() any {
	if m.self.IsZero() {
		return nil
	}
	return m.self
}

func readMeta(ctx context.Context, q querier) (meta, error) {
	var m meta
	var self []byte
	found, err := one(ctx, q, `SELECT system, rehearsal, self, clock, revision, members, rules,
		EXISTS (SELECT 1 FROM setting WHERE key = '`+settingPartial+`') FROM meta WHERE id = 1`, nil,
		&m.system, &m.rehearsal, &self, &m.clock, &m.revision, &m.members, &m.rules, &m.partial)
	if err != nil {
		return meta{}, err
	}
	if !found {
		return meta{}, errNotFounded
	}
	copy(m.self[:], self)
	return m, nil
}

var errNotFounded = errors.New("the data file does not contain a Settle system yet")

// exec runs a statement. Statements are prepared once by their text.
func (t *tx) exec(_ context.Context, query string, args ...any) error {
	return t.Exec(query, args)
}

// insert is like exec, but returns the new row's id.
func (t *tx) insert(_ context.Context, query string, args ...any) (int64, error) {
	return t.Insert(query, args)
}

// each implements querier. Every stage of a long write reads, so this is where a cancelled one stops.
func (t *tx) each(ctx context.Context, query string, args []any, f func(scan scanner) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	return t.Each(query, args, f)
}

// queue queues a row for a batch insert.
func (t *tx) queue(in *db.Insert, row ...any) error { return t.Queue(in, row) }

// flushRows inserts the queued rows and the open pack.
func (t *tx) flushRows() error {
	if err := t.closePack(); err != nil {
		return err
	}
	return t.FlushRows()
}

// flush inserts all queued rows, including those of new aggregates. Until then queries do not see them.
func (t *tx) flush() error {
	if err := t.queueAggregates(); err != nil {
		return err
	}
	return t.flushRows()
}

// nextRowID allocates a table's next row id, counting queued rows. The query last selects the highest stored id.
func (t *tx) nextRowID(ctx context.Context, last string) (int64, error) {
	n, known := t.last[last]
	if !known {
		if _, err := one(ctx, t, last, nil, &n); err != nil {
			return 0, err
		}
	}
	t.last[last] = n + 1
	return n + 1, nil
}

// diskState remembers whether the last write failed because of the disk.
type diskState struct {
	refused atomic.Pointer[core.Error]
}

// Refused returns the disk or permission error of the first failed write, until a write succeeds.
func (s *Store) Refused() error {
	if s.file.Full {
		return db.ErrFull()
	}
	if e := s.disk.refused.Load(); e != nil {
		return e
	}
	return nil
}

// record records the result of a transaction. It ignores one that changed nothing or that another process blocked,
// because those say nothing about the disk.
func (d *diskState) record(err error, wrote bool) {
	if err == nil {
		if wrote {
			d.refused.Store(nil)
		}
		return
	}
	if e := db.Fault(err); e != nil && !db.IsBusy(err) {
		d.refused.CompareAndSwap(nil, e)
	}
}

// rows returns how many rows the connection has changed. It runs the query only after a failed write.
func (d *diskState) rows(ctx context.Context, t *tx) int64 {
	var n int64
	if d.refused.Load() != nil {
		if _, err := one(ctx, t, `SELECT total_changes()`, nil, &n); err != nil {
			return 0
		}
	}
	return n
}
