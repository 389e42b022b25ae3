package sqlite

import (
	"context"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Rules is the version of the folds and projections.
const Rules = rules

// Follow makes a store that writes nothing of its own.
func Follow(ctx context.Context, dir string, system oplog.Hash, rehearsal bool, o Options) (*Store, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	return follow(ctx, dir, system, rehearsal, o)
}

// Volatile lets a store that no test kills skip the disk's flush, which is most of what a commit takes.
func Volatile(s *Store) error {
	c, err := s.takeWriter(context.Background())
	if err != nil {
		return err
	}
	defer s.giveWriter(c)
	return c.SkipFlushes()
}

// BackUpUnencrypted makes a backup as versions up to 0.12.0 did.
func (s *Store) BackUpUnencrypted(ctx context.Context, file string) error {
	return s.ask(ctx, func(a *asking) error { return db.Copy(ctx, file, a.querier.(reader).Conn, nil) })
}

// Flushes replaces a store's fsync.
func Flushes(s *Store, flush func() error) {
	s.file.Wait()
	s.file.SyncWAL = flush
}

// WaitedForDisk reports whether the last transaction was on disk as it was committed.
func WaitedForDisk(s *Store) (waited bool, err error) {
	c, err := s.takeWriter(context.Background())
	if err != nil {
		return false, err
	}
	defer s.giveWriter(c)
	var level int64
	err = c.Row("PRAGMA synchronous", &level)
	return level == 2, err
}

// Tune runs a statement on the connection that writes.
func Tune(s *Store, statement string) error {
	c, err := s.takeWriter(context.Background())
	if err != nil {
		return err
	}
	defer s.giveWriter(c)
	return c.Script(statement)
}

// WriterStatements counts the statements that the writing connection has run.
func WriterStatements(s *Store) int {
	c := <-s.writer
	defer s.giveWriter(c)
	return c.Statements
}

// RowsWritten includes those that were rolled back.
func RowsWritten(s *Store) (n int, err error) {
	c := <-s.writer
	defer s.giveWriter(c)
	err = c.Row("SELECT total_changes()", &n)
	return n, err
}

// MisfitPlan returns the steps by which SQLite finds the bookings of one guest that may no longer fit.
func MisfitPlan(ctx context.Context, s *Store) (steps []string, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		values := params{"guest": nil, "trusts": "[]", "isCoordinator": false, "now": 0, "today": 0}
		steps, err = collect(ctx, q, "EXPLAIN QUERY PLAN SELECT b.id "+misfitBookingsOfOne, values.Args(),
			func(step *string) []any { return []any{new(int), new(int), new(int), step} })
		return err
	})
	return steps, err
}

// Outcomes counts entries by what the folds made of them.
func Outcomes(s *Store) (map[string]int, error) {
	counts := map[string]int{}
	err := s.readers.look(context.Background(), func(q querier) error {
		return q.each(context.Background(), "SELECT coalesce(why, ''), count(*) FROM entry GROUP BY 1", nil, func(scan scanner) error {
			var why string
			var n int
			err := scan(&why, &n)
			counts[why] = n
			return err
		})
	})
	return counts, err
}

// Fold reads bodies as they lie in a file and folds those that can be read.
func Fold(sys *core.System, kind core.AggregateKind, bodies [][]byte) {
	var all []storedEntry
	for i, body := range bodies {
		e, err := decodeRow(rowID(1, uint64(i+1)), core.DeviceID{1}, make([]byte, 32), body, 0, "")
		if err == nil {
			all = append(all, e)
		}
	}
	sortEntries(all)
	foldToStore(sys, kind, all)
	core.FoldSystem(foldable(all), nil)
}

// EntriesOf is the rows of all entries that a store holds.
func EntriesOf(tb interface{ Fatal(...any) }, s *Store) map[int64]bool {
	rows := map[int64]bool{}
	if err := s.readers.look(context.Background(), func(q querier) error {
		return q.each(context.Background(), "SELECT id FROM entry", nil, func(scan scanner) error {
			var row int64
			err := scan(&row)
			rows[row] = true
			return err
		})
	}); err != nil {
		tb.Fatal(err)
	}
	return rows
}

// OpenedWith is the kinds of those entries of at, but for the ones named before, of which some box or grant opens with a
// key that holder has.
func OpenedWith(tb interface{ Fatal(...any) }, holder, at *Store, before map[int64]bool) (kinds []string) {
	ctx := context.Background()
	var keys []identity.Key
	err := holder.readers.look(ctx, func(q querier) (err error) {
		keys, err = holder.ringKeys(ctx, q)
		return err
	})
	if err != nil {
		tb.Fatal(err)
	}
	err = at.readers.look(ctx, func(q querier) error {
		sys, err := at.systemAt(ctx, q)
		if err != nil {
			return err
		}
		return eachPart(ctx, q, 0, math.MaxInt64, func(row int64, state oplog.PrivateState, _ []byte) error {
			if state != oplog.Present || before[row] {
				return nil
			}
			e, _, err := entryAt(ctx, q, row)
			if err != nil {
				return err
			}
			p, _, err := at.private(ctx, q, row)
			for _, box := range p.Sealed {
				_, err := identity.Unseal(box, oplog.DeviceID(e.entry.Ref.Device), keys...)
				opens := err == nil
				for i := range sys.Rings {
					_, err := identity.OpenRingKey(box.Ciphertext, identity.Ring{Public: identity.Recipient(sys.Rings[i].Recipient)}, keys...)
					opens = opens || err == nil
				}
				if opens {
					kinds = append(kinds, e.entry.Kind)
				}
			}
			return err
		})
	})
	if err != nil {
		tb.Fatal(err)
	}
	return kinds
}

// Readers is how many rings each sealed box of the entries of a kind names, in the order of the log.
func Readers(tb interface{ Fatal(...any) }, s *Store, kind string) (rings []int) {
	ctx := context.Background()
	err := s.readers.look(ctx, func(q querier) error {
		return eachPart(ctx, q, 0, math.MaxInt64, func(row int64, state oplog.PrivateState, _ []byte) error {
			if state != oplog.Present {
				return nil
			}
			e, _, err := entryAt(ctx, q, row)
			if err != nil || e.entry.Kind != kind {
				return err
			}
			p, _, err := s.private(ctx, q, row)
			for _, box := range p.Sealed {
				rings = append(rings, len(box.Rings))
			}
			return err
		})
	})
	if err != nil {
		tb.Fatal(err)
	}
	return rings
}

// Rings is the rings of the system.
func Rings(tb interface{ Fatal(...any) }, s *Store) []core.Ring {
	ctx := context.Background()
	var sys *core.System
	err := s.readers.look(ctx, func(q querier) (err error) {
		sys, err = s.systemAt(ctx, q)
		return err
	})
	if err != nil {
		tb.Fatal(err)
	}
	return sys.Rings
}

// Await lets n rooms that are not here wait for an entry of a device's log.
func Await(s *Store, n int, last core.Ref) error {
	ctx := context.Background()
	return s.write(ctx, func(t *tx) error {
		for i := range n {
			if err := t.exec(ctx, `INSERT INTO awaited (subject, device, seq) VALUES (?, ?, ?)`, core.ID{0, byte(i), byte(i >> 8)}, last.Device, last.Seq); err != nil {
				return err
			}
		}
		t.nextRevision()
		return nil
	})
}

// InView shows what a command would look at.
func InView(s *Store, f func(command.View)) error {
	ctx := context.Background()
	return s.write(ctx, func(t *tx) error {
		v := &view{ctx: ctx, t: t}
		f(v)
		return v.err
	})
}

// Packs is how many rows hold several private parts.
func Packs(tb interface{ Fatal(...any) }, s *Store) (n int) {
	err := s.readers.look(context.Background(), func(q querier) error {
		_, err := one(context.Background(), q, `SELECT count(*) FROM pack`, nil, &n)
		return err
	})
	if err != nil {
		tb.Fatal(err)
	}
	return n
}

// ComesIn sets the time of the last large transaction, and waits for background work.
func ComesIn(s *Store, last time.Time) {
	c := <-s.writer
	c.BulkAt = last
	s.file.Wait()
	s.giveWriter(c)
}

// DoUnguarded writes a command's entries as a version without package safety would.
func (s *Store) DoUnguarded(ctx context.Context, c command.Command) error {
	return s.write(ctx, func(t *tx) error {
		w, err := t.openLog(ctx, s.device())
		if err != nil {
			return err
		}
		drafts, err := c.Decide(&view{ctx: ctx, t: t, w: w})
		if err == nil {
			_, err = w.writeDrafts(ctx, drafts)
		}
		if err != nil {
			return err
		}
		return w.sign(ctx)
	})
}

// AsDuty decides a command as if it were a duty that has become due.
func AsDuty(ctx context.Context, s *Store, c command.Command) error {
	return s.write(ctx, func(t *tx) error {
		t.dutySources[dutyKey{turn: recordTurn}] = commandDuty{c}
		return t.closeWithDuties(ctx)
	})
}

type commandDuty struct{ command.Command }

func (c commandDuty) Duties(v command.View) ([]core.Draft, error) { return c.Decide(v) }

// BytesInUse returns the size of the data file without its free pages.
func BytesInUse(tb interface{ Fatal(...any) }, s *Store) (n int) {
	ctx := context.Background()
	if err := s.readers.look(ctx, func(q querier) error {
		_, err := one(ctx, q, `SELECT (page_count - freelist_count) * page_size
			FROM pragma_page_count, pragma_freelist_count, pragma_page_size`, nil, &n)
		return err
	}); err != nil {
		tb.Fatal(err)
	}
	return n
}

// DoAndRead decrypts a command's first entry before the commit, which an error from read prevents.
func DoAndRead(ctx context.Context, s *Store, c command.Command, read func(map[core.Field]string) error) error {
	_, err := s.do(ctx, c, func(t *tx, r command.Receipt) error {
		fields, err := s.opened(ctx, t, r.Refs[0])
		if err != nil {
			return err
		}
		return read(fields)
	})
	return err
}

// CellCounts is what a cell keeps of the features of its rooms.
type CellCounts struct{ counts pairCounts }

// Add counts a room in (by is 1) or out (-1).
func (c *CellCounts) Add(features core.Features, by int64) { c.counts.add(features, by) }

// May reports whether a search for features looks at the cell's rooms.
func (c *CellCounts) May(features core.Features) bool {
	has, wanted := c.counts.pairs(), pairsOf(features)
	for i := range wanted {
		if has[i]&wanted[i] != wanted[i] {
			return false
		}
	}
	return true
}

// Kept is the counts as they are stored.
func (c *CellCounts) Kept() []byte { return c.counts.bytes() }

// ReadCellCounts reads what Kept made.
func ReadCellCounts(b []byte) (*CellCounts, error) {
	counts, err := readCounts(b)
	return &CellCounts{counts}, err
}

// Decrypted returns how many of some entries the store's queries have decrypted since it was opened.
func (s *Store) Decrypted(ctx context.Context, refs ...core.Ref) (n int, _ error) {
	err := s.ask(ctx, func(a *asking) error {
		keys, err := s.ringKeys(ctx, a.querier)
		if err != nil {
			return err
		}
		for _, ref := range refs {
			row, err := entryRow(ctx, a.querier, ref)
			if err != nil {
				return err
			}
			if _, ok := s.fields.get(openedKey{row, len(keys)}); ok {
				n++
			}
		}
		return nil
	})
	return n, err
}

// Projected is rooms, arrivals and titles to be written as projections alone, without entries: for benchmarks at a size
// that would take minutes to act out.
type Projected struct {
	Rooms    []*core.Room
	Arrivals []*core.Arrival
	Titles   map[core.Ref]string
	Aliases  map[core.Ref]string
}

// Project writes projections as a fold would.
func (s *Store) Project(ctx context.Context, p Projected) error {
	c, err := s.takeWriter(ctx)
	if err != nil {
		return err
	}
	err = c.Script("PRAGMA foreign_keys = OFF; PRAGMA secure_delete = OFF") // texts without entries
	s.giveWriter(c)
	if err != nil {
		return err
	}
	return s.write(ctx, func(t *tx) error {
		for _, r := range p.Rooms {
			a, err := t.numbered(ctx, r.ID, core.AggregateRoom)
			if err != nil {
				return err
			}
			if err := projectRoom(ctx, t, a, rowsOf(&core.System{}, r), true); err != nil {
				return err
			}
		}
		for _, arrival := range p.Arrivals {
			a, err := t.numbered(ctx, arrival.ID, core.AggregateArrival)
			if err != nil {
				return err
			}
			if err := projectArrival(ctx, t, a, arrival, true); err != nil {
				return err
			}
		}
		for field, texts := range map[core.Field]map[core.Ref]string{core.FieldTitle: p.Titles, core.FieldAlias: p.Aliases} {
			for ref, text := range texts {
				entry, err := entryRow(ctx, t, ref)
				if err != nil {
					return err
				}
				if err := t.exec(ctx, "INSERT INTO text (entry, field, value) VALUES (?, ?, ?)", entry, field, text); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// numbered gives a subject its number, as its first entry would.
func (t *tx) numbered(ctx context.Context, subject core.ID, kind core.AggregateKind) (*aggregate, error) {
	a := &aggregate{subject: subject, kind: kind}
	var err error
	if a.id, err = t.nextRowID(ctx, `SELECT max(id) FROM aggregate`); err != nil {
		return nil, err
	}
	return a, t.queue(aggregateInsert, a.id, a.subject[:], int64(kind), true, nil, t.nextRevision())
}

// Dump is every row of every projection, in order, with row numbers replaced by the ids that they stand for: equal for
// equal projections, however they came about.
func (s *Store) Dump(ctx context.Context) ([]string, error) {
	var all []string
	err := s.readers.look(ctx, func(q querier) error {
		for _, table := range slices.Backward(projections) {
			if table == "safety_revision" { // differs from device to device
				continue
			}
			rows, err := dump(ctx, q, table)
			if err != nil {
				return err
			}
			all = append(all, rows...)
		}
		return nil
	})
	return all, err
}

func dump(ctx context.Context, q querier, table string) ([]string, error) {
	var columns []string
	if err := q.each(ctx, "SELECT name, type FROM pragma_table_info(?)", []any{table}, func(scan scanner) error {
		var name, kind string
		if err := scan(&name, &kind); err != nil {
			return err
		}
		if strings.HasSuffix(name, "sum") { // of row numbers too
			return nil
		}
		column := "x." + name
		if kind == "INTEGER" && slices.Contains(projections, name) && name != "cap" && name != "cell" {
			column = fmt.Sprintf("(SELECT y.id FROM %[1]s y WHERE y.%[1]s = x.%[1]s)", name)
		}
		columns = append(columns, "quote("+column+")")
		return nil
	}); err != nil {
		return nil, err
	}
	var rows []string
	err := q.each(ctx, "SELECT "+strings.Join(columns, " || ',' || ")+" FROM "+table+" x", nil, func(scan scanner) error {
		var row string
		err := scan(&row)
		rows = append(rows, table+" "+row)
		return err
	})
	slices.Sort(rows)
	return rows, err
}

// Pack packs a room and all of its bookings, their rents set under the cap policy in row 7.
func Pack(r *core.Room) []byte {
	p := packRoom(r)
	for _, b := range r.Bookings {
		p, _ = packPast(packBooking(p, b, 7), b, func(core.Ref) (int64, error) { return 7, nil })
	}
	return p
}

// Unpack reads what Pack wrote; policy is that of row 7.
func Unpack(packed []byte, policy core.Ref) (*core.Room, error) {
	u := unpacker{words: map[string]string{}}
	r, err := u.room(packed, map[int64]core.Ref{7: policy})
	return &r, err
}

// BusyRanges is the nights of a room on which no new stay may be.
var BusyRanges = busyRanges

// Distance and box of the search.
var (
	DistanceKM = func(lat, lon float64, to core.Cell) float64 { return rooms.DistanceKM(to, lat, lon) }
	BoxAround  = boxAround
)

// ProofsChecked counts the proofs of joining whose signatures the store has checked since it was opened.
func ProofsChecked(s *Store) (n int) {
	for _, result := range s.proofs.Range {
		if result != proofStored {
			n++
		}
	}
	return n
}

// DoAllMemberDuties performs every duty that follows a full fold of the system.
func DoAllMemberDuties(ctx context.Context, s *Store) error {
	return s.write(ctx, func(t *tx) error {
		t.membersChanged = true
		return t.closeWithDuties(ctx)
	})
}

// Membership returns what the access log is made from, and how many of those entries were taken in without a full fold.
func Membership(ctx context.Context, s *Store) (refs []core.Ref, direct int, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		f, err := s.foldedAt(ctx, q)
		if err != nil {
			return err
		}
		for _, row := range f.accessRows() {
			refs = append(refs, row.Ref)
		}
		direct = len(f.newMembership)
		return nil
	})
	return refs, direct, err
}

// SkipDuties makes the store take in entries without answering them, as an older version does.
func SkipDuties(s *Store) { s.moved.Store(true) }

// Unfiltered reads what a store holds and its keys open, whatever its user is shown. Tests of encryption use it, so that
// hiding a record cannot make them pass.
type Unfiltered struct{ Of *Store }

func unfiltered[T any](ctx context.Context, s *Store, read func(*asking) (T, error)) (answer T, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		a.self = core.DeviceID{}
		answer, err = read(a)
		return err
	})
	return answer, err
}

func (u Unfiltered) ArrivalDetail(ctx context.Context, id core.ID) (arrivals.ArrivalDetail, error) {
	return unfiltered(ctx, u.Of, func(a *asking) (d arrivals.ArrivalDetail, err error) {
		err = a.readArrival(ctx, id, &d)
		return d, err
	})
}

func (u Unfiltered) Journey(ctx context.Context, id core.ID) (arrivals.Journey, error) {
	return unfiltered(ctx, u.Of, func(a *asking) (arrivals.Journey, error) { return a.journey(ctx, id, true) })
}

func (u Unfiltered) Pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error) {
	return unfiltered(ctx, u.Of, func(a *asking) ([]volunteers.PairingRow, error) { return a.pairings(ctx, f) })
}

// UpgradeNow treats all that has happened so far as the work of 0.7.0.
func UpgradeNow(ctx context.Context, s *Store) error {
	return s.write(ctx, func(t *tx) error {
		if err := t.exec(ctx, "DELETE FROM setting WHERE key IN (SELECT value FROM json_each(?))", list(upgradeSettings)); err != nil {
			return err
		}
		return t.noteUpgrade(ctx)
	})
}

// EverythingOpened returns all that this computer's keys can decrypt, whether or not a page shows it.
func EverythingOpened(ctx context.Context, s *Store) (text string, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		entries, err := entriesWhere(ctx, a.querier, "1")
		for _, e := range entries {
			fields, err := a.opened(ctx, e.row)
			if err != nil {
				return err
			}
			if len(fields) > 0 {
				text += fmt.Sprintln(fields)
			}
		}
		return err
	})
	return text, err
}

// CanOpen reports whether this computer's keys decrypt any part of an entry.
func CanOpen(ctx context.Context, s *Store, ref core.Ref) (can bool, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		fields, err := s.opened(ctx, a.querier, ref)
		can = len(fields) > 0
		return err
	})
	return can, err
}

// SealedKinds returns the kinds of the stored entries that have an encrypted part.
func SealedKinds(ctx context.Context, s *Store) (kinds []string, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		entries, err := entriesWhere(ctx, a.querier, "1")
		for _, e := range entries {
			p, _, err := s.private(ctx, a.querier, e.row)
			if err != nil {
				return err
			}
			if len(p.Sealed) > 0 && !slices.Contains(kinds, e.entry.Kind) {
				kinds = append(kinds, e.entry.Kind)
			}
		}
		return err
	})
	return kinds, err
}

// StoredNotes returns the notes and changes whose bytes are on this disk, and whether any key on the disk opens each.
func StoredNotes(ctx context.Context, s *Store) (opens map[core.Ref]bool, err error) {
	opens = map[core.Ref]bool{}
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		keys, err := s.ringKeys(ctx, a.querier)
		if err != nil {
			return err
		}
		passed, err := s.readPassedKeys(ctx, a.querier)
		if err != nil {
			return err
		}
		entries, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind = 'record.noted')")
		for _, e := range entries {
			p, here, err := s.private(ctx, a.querier, e.row)
			if err != nil {
				return err
			}
			if here {
				fields := unseal(p, e.entry.Ref.Device, keys)
				laterKeys{passed: passed}.open(p, e.entry.Ref.Device, fields)
				opens[e.entry.Ref] = len(fields) > 0
			}
		}
		return err
	})
	return opens, err
}

// StoredText returns the bytes of the data file and its WAL, and every plain text, since some are stored compressed.
func StoredText(ctx context.Context, s *Store) (text string, err error) {
	for _, name := range []string{fileName, fileName + "-wal"} {
		bytes, err := os.ReadFile(filepath.Join(s.dir, name))
		if err != nil {
			return "", err
		}
		text += string(bytes)
	}
	var plain []map[uint]string
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		entries, err := entriesWhere(ctx, a.querier, "1")
		for _, e := range entries {
			p, _, err := s.private(ctx, a.querier, e.row)
			if err != nil {
				return err
			}
			plain = append(plain, p.Text)
		}
		return err
	})
	return text + fmt.Sprint(plain), err
}

// everyRow is the lookups without their narrowing: every booking and pairing reaches the rules.
type everyRow struct{ *lookups }

func (l everyRow) BookingRows(*notice.Scope) []notice.BookingRow {
	return l.bookingRows("1 ORDER BY b.asked_at, b.id", params{})
}

func (l everyRow) PairingRows(*notice.Scope) []notice.PairingRow {
	return l.pairingRows("1 ORDER BY p.asked_at, p.id", params{})
}

// AgreementsWithNews returns what the user's notices are made from, both as usual and when no query narrows.
func AgreementsWithNews(ctx context.Context, s *Store) (narrowed, whole []notice.Agreement, err error) {
	_, err = answer(ctx, s, func(l *lookups) bool {
		trusts := l.Affairs().Orgs
		narrowed = notice.NewDesk(l).Agreements(trusts, core.ID{})
		whole = notice.NewDesk(everyRow{l}).Agreements(trusts, core.ID{})
		return true
	})
	return narrowed, whole, err
}
