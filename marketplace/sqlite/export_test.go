package sqlite

import (
	"context"
	"math"
	"os"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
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
		steps, err = collect(ctx, q, "EXPLAIN QUERY PLAN "+misfitBookingsOfOne, []any{nil, "[]", 0, 0},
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
