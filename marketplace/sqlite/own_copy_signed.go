package sqlite

import (
	"cmp"
	"context"
	"math"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// A partial computer has other people's entries without their logs, so it cannot check them by a signed head. It must not
// take anyone's word about keys, or an always-on computer could invent a ring or a guardian. So those entries are also
// signed singly.

// signing is what a transaction has still to sign.
type signing struct {
	from uint64 // the first of its own entries, or zero
	all  bool   // earlier entries may be unsigned too, because this computer may just have been admitted or upgraded
}

// noteOwn notes an entry that this computer has written.
func (s *signing) noteOwn(e *storedEntry) {
	if decidesKeys(e) {
		s.from = cmp.Or(s.from, e.entry.Ref.Seq)
	}
}

// projectSigned lists the entries that a statement signs; nil removes them. own is as in projectNotice.
func projectSigned(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, _ error) {
	if e == nil {
		return false, t.exec(ctx, "DELETE FROM signed WHERE statement = ?", a.id)
	}
	f, own := e.Fact.(*core.EntriesSigned)
	if !own {
		return false, nil
	}
	signer, err := deviceNumber(ctx, t, e.Ref.Device)
	if err != nil {
		return true, err
	}
	log, err := t.log(ctx, f.Of) // which may arrive later
	for i := 0; i < len(f.Seqs) && err == nil; i++ {
		err = t.exec(ctx, "INSERT OR IGNORE INTO signed (entry, statement, signer) VALUES (?, ?, ?)", rowID(log.number, f.Seqs[i]), a.id, signer)
	}
	return true, err
}

// unsignedEntry is an entry that decides who gets keys, and that its author has not signed.
type unsignedEntry struct {
	row       int64
	body      []byte
	byMe      bool // this computer has signed it
	byAnyone  bool // that a partial computer would believe
	isJoining bool // it is all of its log, and is in effect
}

// unsigned returns those in a range of rows, in order.
func (w *logWriter) unsigned(ctx context.Context, from, to int64, vouchers []core.DeviceID) ([]unsignedEntry, error) {
	return collect(ctx, w.t, `SELECT e.id, e.body, EXISTS (SELECT 1 FROM signed WHERE entry = e.id AND signer = :number),
			EXISTS (SELECT 1 FROM signed s CROSS JOIN device m ON m.id = s.signer
				WHERE s.entry = e.id AND m.key IN ids(:vouchers)), d.seq = 1 AND e.outcome = {outcome: applied}
		FROM (SELECT e.id FROM aggregate g CROSS JOIN entry e ON e.aggregate = g.id WHERE g.kind = {aggregate: system} AND e.id BETWEEN :from AND :to
			UNION ALL SELECT entry FROM statement WHERE kind = :guardianNamed AND entry BETWEEN :from AND :to) x
			CROSS JOIN entry e ON e.id = x.id CROSS JOIN device d ON d.id = e.id >> 40
		WHERE NOT EXISTS (SELECT 1 FROM signed WHERE entry = x.id AND signer = x.id >> 40) ORDER BY e.id`,
		params{
			"from":          from,
			"to":            to,
			"guardianNamed": core.GuardianNamed{}.Kind(),
			"number":        w.log.number,
			"vouchers":      list(vouchers),
		}.Args(),
		func(e *unsignedEntry) []any { return []any{&e.row, &e.body, &e.byMe, &e.byAnyone, &e.isJoining} })
}

// signingDuties comes last, because other duties make rings. A registrar or coordinator also signs what is left unsigned,
// such as the entries of a computer that was lost before it was upgraded.
func (w *logWriter) signingDuties(ctx context.Context) ([]sealedDraft, error) {
	me, isMember := w.t.meta.user(w.t.sys, w.actor.Device)
	due := w.t.signing
	if !isMember || !w.at.IsZero() || due == (signing{}) {
		return nil, nil
	}
	w.t.signing = signing{}
	from, to := rowID(w.log.number, due.from), rowID(w.log.number, maxSeq)
	var vouchers []core.DeviceID
	switch {
	case due.all && me.Manages():
		from, to = 0, math.MaxInt64
		for id := range w.t.sys.Devices {
			if actor, ok := w.t.sys.ActorOf(id); ok && actor.Manages() {
				vouchers = append(vouchers, id)
			}
		}
	case due.all:
		from = rowID(w.log.number, 1)
	}
	unsigned, err := w.unsigned(ctx, from, to, vouchers)
	if err != nil {
		return nil, err
	}
	var drafts []core.Draft
	for len(unsigned) > 0 {
		log := deviceOfRow(unsigned[0].row)
		end := slices.IndexFunc(unsigned, func(e unsignedEntry) bool { return deviceOfRow(e.row) != log })
		if end < 0 {
			end = len(unsigned)
		}
		of, err := deviceKey(ctx, w.t, log)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, signEntries(w.self, w.t.meta.system, of, w.mustSign(of, unsigned[:end]))...)
		unsigned = unsigned[end:]
	}
	return w.sealDuties(ctx, drafts)
}

// mustSign returns those of one log's unsigned entries that this computer must sign. Each registrar and coordinator signs
// the others' entries, because a partial computer starts by trusting only its inviter. For the rest, anyone's will do.
func (w *logWriter) mustSign(of core.DeviceID, unsigned []unsignedEntry) []unsignedEntry {
	if of == w.actor.Device {
		return unsigned
	}
	d := w.t.sys.Devices[of]
	hasManaged := d != nil && w.t.sys.Persons[d.Person] != nil && w.t.sys.Persons[d.Person].EverHeld(core.RoleRegistrar|core.RoleCoordinator)
	return slices.DeleteFunc(slices.Clone(unsigned), func(e unsignedEntry) bool {
		return e.isJoining || e.byMe || e.byAnyone && !hasManaged // a joiner signs as soon as it hears that it is admitted
	})
}

// signEntries drafts the statements for some entries of one log.
func signEntries(signer *identity.Device, system oplog.Hash, of core.DeviceID, entries []unsignedEntry) (drafts []core.Draft) {
	for some := range slices.Chunk(entries, core.MaxEntriesSigned) {
		f := &core.EntriesSigned{Of: of}
		for _, e := range some {
			f.Seqs = append(f.Seqs, seqOfRow(e.row))
			f.Sums = append(f.Sums, identity.SumOfEntry(system, oplog.DeviceID(of), seqOfRow(e.row), e.body))
		}
		f.Signature = identity.SignEntries(signer, system, f.Sums)
		drafts = append(drafts, core.Draft{Fact: f})
	}
	return drafts
}
