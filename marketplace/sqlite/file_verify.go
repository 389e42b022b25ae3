package sqlite

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/oplog"
)

// Report is what Verify found.
type Report struct {
	Devices    int
	Entries    int
	Signatures int
	Private    int      // private parts that are here
	Subjects   int      // aggregates that were folded again
	Problems   []string // each a sentence; empty when all is well
	// Stale is true if the log is intact and only derived data is wrong. Rebuild repairs that.
	Stale bool
}

// maxProblems limits a report. A file with more problems needs a restore anyway.
const maxProblems = 50

// Verify checks every page, chain, signature, private part, photo and fold, and changes nothing. Progress counts
// entries, each twice: for its chain and for its fold.
func (s *Store) Verify(ctx context.Context, progress Progress) (Report, error) {
	var r Report
	err := s.readers.look(ctx, func(q querier) error {
		v := &verification{q: q, s: s, report: &r, progress: progress}
		return v.run(ctx, v.pages, v.count, v.logs, v.privates, v.photos, v.folds)
	})
	return r, err
}

// isLogSound is the part of Verify that covers what Settle could not rebuild. The caller checks the pages.
func (s *Store) isLogSound(ctx context.Context, q querier) (bool, error) {
	v := &verification{q: q, s: s, report: &Report{}}
	err := v.run(ctx, v.count, v.logs, v.privates, v.photos)
	return !v.logBad, err
}

type verification struct {
	q        querier
	s        *Store
	report   *Report
	progress Progress
	done     int
	total    int
	names    map[core.DeviceID]string
	logBad   bool
	parts    privateCheck
}

func (v *verification) run(ctx context.Context, checks ...func(context.Context) error) error {
	for _, check := range checks {
		if err := check(ctx); err != nil {
			return err
		}
	}
	v.report.Stale = v.report.Stale && !v.logBad
	return nil
}

// problem adds a problem to the report. log means that the log is damaged, not only derived data.
func (v *verification) problem(log bool, format string, args ...any) {
	v.logBad = v.logBad || log
	v.report.Stale = v.report.Stale || !log
	switch n := len(v.report.Problems); {
	case n < maxProblems:
		v.report.Problems = append(v.report.Problems, fmt.Sprintf(format, args...))
	case n == maxProblems:
		v.report.Problems = append(v.report.Problems, "Settle found more problems, which are not listed here.")
	}
}

const adviceRestore = "Restore a backup from before the damage (settlectl restore), or join again with a new invitation."

func (v *verification) pages(ctx context.Context) error {
	sound := true // one sentence for all that is wrong
	err := v.q.each(ctx, "PRAGMA integrity_check(1)", nil, func(scan scanner) error {
		var says string
		err := scan(&says)
		sound = says == "ok"
		return err
	})
	if err == nil && sound {
		err = v.q.each(ctx, "PRAGMA foreign_key_check", nil, func(scanner) error {
			sound = false
			return errStop
		})
	}
	if !sound || errors.Is(db.Explain(err), core.ErrDamaged) {
		v.problem(true, "Part of the data file is damaged. %s", adviceRestore)
		return nil
	}
	return err
}

func (v *verification) count(ctx context.Context) error {
	if _, err := one(ctx, v.q, `SELECT count(*) FROM entry`, nil, &v.total); err != nil {
		return err
	}
	v.total *= 2
	sys, err := v.s.systemAt(ctx, v.q)
	if err != nil {
		return err
	}
	v.names = map[core.DeviceID]string{}
	for id, d := range sys.Devices {
		if p := sys.Persons[d.Person]; p != nil {
			text, err := v.s.text(ctx, v.q, p.Name)
			if err != nil {
				return err
			}
			v.names[id] = text[core.FieldName]
		}
	}
	return nil
}

// whose names a device by the person who uses it.
func (v *verification) whose(id core.DeviceID) string {
	if name := v.names[id]; name != "" {
		return name + "'s computer"
	}
	return "a computer that is not a member"
}

func (v *verification) step() {
	v.done++
	if v.progress != nil && (v.done%1024 == 0 || v.done == v.total) {
		v.progress(v.done, v.total)
	}
}

func (v *verification) photos(ctx context.Context) error {
	bad := 0
	err := v.q.each(ctx, `SELECT id, bytes FROM blob`, nil, func(scan scanner) error {
		var id core.BlobID
		var b []byte
		err := scan(&id, &b)
		if sha256.Sum256(b) != id {
			bad++
		}
		return err
	})
	if bad > 0 {
		v.problem(true, "%s damaged. %s", count(bad, "photo is", "photos are"), adviceRestore)
	}
	return err
}

// count returns a number of things with the right word, as the start of a sentence.
func count(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}

// folds folds everything again and compares the results with the stored state.
func (v *verification) folds(ctx context.Context) error {
	if v.logBad {
		return nil // pointless with a damaged log
	}
	m, err := readMeta(ctx, v.q)
	if err != nil {
		return err
	}
	entries, err := v.s.systemEntries(ctx, v.q)
	if err != nil {
		return err
	}
	proofs := v.s.verifier(m.system, entries)
	proofs.strict = true
	sys, verdicts := core.FoldSystem(foldable(entries), proofs)
	outcomes := make([]verdict, len(entries))
	fillOutcomes(entries, verdicts, outcomes)
	stale := 0
	if !sameOutcomes(entries, outcomes) {
		stale++
	}
	keys, err := deviceKeys(ctx, v.q)
	if err != nil {
		return err
	}
	v.done += len(entries)
	err = foldEach(ctx, sys, keys, func(ctx context.Context, to chan<- []rawAggregate) error { return readAggregates(ctx, v.q, to) }, func(r *refolded) error {
		if r.err == nil && r.projectedAs == core.AggregateSystem && !r.misfiled() {
			return nil // folded with the system
		}
		v.report.Subjects++
		for range r.rows {
			v.step()
		}
		if r.err != nil || r.misfiled() || !bytes.Equal(r.state, r.folded.state) || !sameOutcomes(r.entries, r.folded.outcomes) {
			stale++
		}
		return nil
	})
	if stale > 0 {
		v.problem(false, "Settle's lists show the wrong details for %d of your rooms, bookings or other records. "+
			"Your saved changes are not damaged, so Settle can rebuild the lists.", stale)
	}
	return err
}

func sameOutcomes(entries []storedEntry, outcomes []verdict) bool {
	for i, e := range entries {
		if e.outcome != outcomes[i].outcome || e.why != outcomes[i].why {
			return false
		}
	}
	return true
}

// logs walks each device's log from its first entry.
func (v *verification) logs(ctx context.Context) error {
	m, err := readMeta(ctx, v.q)
	if err != nil {
		return err
	}
	var logs []deviceLog
	var ids []core.DeviceID
	err = v.q.each(ctx, `SELECT id, key, seq, hash, clock FROM device ORDER BY key`, nil, func(scan scanner) error {
		var l deviceLog
		var id core.DeviceID
		err := scan(&l.number, &id, &l.tip.Seq, &l.tip.Hash, &l.tip.Clock)
		logs, ids = append(logs, l), append(ids, id)
		return err
	})
	for i := range logs {
		if err != nil {
			return err
		}
		if err = v.log(ctx, ids[i], logs[i], m); err == nil && m.partial {
			err = v.loose(ctx, ids[i], logs[i], m.system)
		}
	}
	if astray := v.total/2 - v.report.Entries; err == nil && astray > 0 {
		v.problem(true, "%s not linked to any computer in this system. %s", count(astray, "change is", "changes are"), adviceRestore)
	}
	return err
}

// log checks one hash chain, its signed heads and its private parts.
func (v *verification) log(ctx context.Context, id core.DeviceID, l deviceLog, m meta) error {
	v.report.Devices++
	system, last := m.system, uint64(maxSeq)
	if m.partial {
		last = l.tip.Seq
	}
	at := oplog.Position{Device: oplog.DeviceID(id), Seq: 1, Prev: system}
	tip := oplog.Tip{}
	broken := uint64(0)
	heads, err := v.heads(ctx, l.number)
	if err != nil {
		return err
	}
	var row int64
	var hash oplog.Hash
	var body []byte
	columns := []any{&row, &hash, &body} // see readRun
	err = v.q.each(ctx, `SELECT id, hash, body FROM entry WHERE id BETWEEN ? AND ? ORDER BY id`,
		[]any{rowID(l.number, 0), rowID(l.number, last)}, func(scan scanner) error {
			if err := scan(columns...); err != nil {
				return err
			}
			v.report.Entries++
			v.step()
			if broken != 0 {
				return nil
			}
			if at.Seq == 1 && hash == system {
				at.Prev = oplog.Hash{}
			}
			e, err := oplog.DecodeBody(at, body)
			if err != nil || seqOfRow(row) != at.Seq || at.Hash(body) != hash || e.Clock <= tip.Clock {
				broken = seqOfRow(row)
				return nil
			}
			tip = oplog.Tip{Seq: at.Seq, Hash: hash, Clock: e.Clock}
			if signature, ok := heads[at.Seq]; ok {
				v.report.Signatures++
				head := oplog.SignedHead{Device: at.Device, Seq: at.Seq, Hash: hash, Signature: signature}
				if head.Verify() != nil {
					broken = at.Seq
				}
			}
			at.Seq, at.Prev = at.Seq+1, hash
			return v.parts.add(ctx, v.q, row, e.PrivateHash)
		})
	if err == nil {
		err = v.parts.flush(ctx, v.q)
	}
	_, signed := heads[l.tip.Seq]
	if err == nil && !signed && l.tip.Seq > 0 {
		if signed, err = v.proven(ctx, l, system); err != nil {
			return err
		}
	}
	switch {
	case err != nil:
		return err
	case broken != 0:
		v.problem(true, "Change number %d from %s has been damaged or altered. %s", broken, v.whose(id), adviceRestore)
	case tip.Seq != l.tip.Seq:
		v.problem(true, "The saved changes from %s are incomplete or damaged. The number of changes is %d and should be %d. %s", v.whose(id), tip.Seq, l.tip.Seq, adviceRestore)
	case tip != l.tip || !signed && l.tip.Seq > 0:
		v.problem(true, "The saved changes from %s are incomplete or damaged. %s", v.whose(id), adviceRestore)
	}
	return nil
}

// loose checks the entries that a partial computer holds beyond a log's head.
func (v *verification) loose(ctx context.Context, id core.DeviceID, l deviceLog, system oplog.Hash) error {
	rows, err := collect(ctx, v.q, `SELECT id, hash, body FROM entry WHERE id > ? AND id <= ?`,
		[]any{rowID(l.number, l.tip.Seq), rowID(l.number, maxSeq)}, func(r *storedRow) []any { return []any{&r.id, &r.hash, &r.body} })
	for i := 0; i < len(rows) && err == nil; i++ {
		v.report.Entries++
		v.step()
		at := oplog.Place{Device: oplog.DeviceID(id), Seq: seqOfRow(rows[i].id)}
		e, damaged := oplog.DecodeBody(oplog.Position{Device: at.Device, Seq: at.Seq}, rows[i].body)
		if hash := looseHash(system, at, rows[i].body); damaged != nil || !bytes.Equal(hash[:], rows[i].hash) {
			v.problem(true, "Change number %d from %s has been damaged or altered. %s", at.Seq, v.whose(id), adviceRestore)
			continue
		}
		err = errors.Join(v.parts.add(ctx, v.q, rows[i].id, e.PrivateHash), v.parts.flush(ctx, v.q))
	}
	return err
}

// proven reports whether the log ends at a proven fork point.
func (v *verification) proven(ctx context.Context, l deviceLog, system oplog.Hash) (bool, error) {
	a, b, err := proofOf(ctx, v.q, l.number)
	if err != nil || a == nil {
		return false, err
	}
	v.report.Signatures += 2
	at, hash, err := oplog.VerifyFork(system, a, b)
	return err == nil && at == l.tip.Seq && hash == l.tip.Hash, nil
}

func (v *verification) heads(ctx context.Context, device int64) (map[uint64]oplog.Signature, error) {
	return collectMap[uint64, oplog.Signature](ctx, v.q, `SELECT seq, signature FROM head WHERE device = ?`, []any{device})
}
