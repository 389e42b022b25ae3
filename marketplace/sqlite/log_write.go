package sqlite

import (
	"context"
	"errors"
	"slices"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// logWriter appends to the local log within a transaction.
type logWriter struct {
	t      *tx
	self   *identity.Device
	actor  core.Actor
	log    deviceLog
	w      *oplog.Writer
	sealer *sealer
	links  []oplog.Link    // written and not yet under a signed head
	at     time.Time       // the time of new entries; zero means the transaction's time
	acted  bool            // the transaction is a person's act
	saved  command.Receipt // of that act
}

// sealedDraft is a draft with its sealed private part.
type sealedDraft struct {
	draft   core.Draft
	private []byte
}

// openLog returns a writer at the end of the local log.
func (t *tx) openLog(ctx context.Context, self *identity.Device) (*logWriter, error) {
	id := core.DeviceID(self.ID())
	actor, ok := t.meta.user(t.sys, id)
	if !ok {
		actor = core.Actor{Device: id}
	}
	log, err := t.log(ctx, id)
	if err != nil {
		return nil, err
	}
	w, err := oplog.NewWriter(self, t.meta.system, log.tip, 0)
	if err != nil {
		return nil, err
	}
	return &logWriter{t: t, self: self, actor: actor, log: log, w: w, sealer: &sealer{t: t, self: self, actor: actor}}, nil
}

// writeDrafts writes a command's drafts and folds them. It fails unless all are in effect. So a rule that the fold checks and
// the command misses causes a refusal, not an entry without effect.
func (w *logWriter) writeDrafts(ctx context.Context, drafts []core.Draft) (command.Receipt, error) {
	var r command.Receipt
	private, err := w.sealCommand(ctx, drafts)
	if err != nil {
		return r, err
	}
	for i, d := range drafts {
		l, err := w.append(ctx, sealedDraft{d, private[i]})
		if err != nil {
			return r, err
		}
		ref := core.Ref{Device: core.DeviceID(l.Device), Seq: l.Seq}
		r.Refs = append(r.Refs, ref)
		r.Subjects = append(r.Subjects, core.RecordOf(core.ID(l.Subject), d.Fact))
		r.Began = append(r.Began, core.SubjectOf(ref))
	}
	if err := w.makeRings(ctx); err != nil {
		return r, err
	}
	if err := w.t.fold(ctx); err != nil {
		return r, err
	}
	w.saved = r
	return r, w.inEffect(ctx, r.Refs)
}

// makeRings writes the rings that sealing asked for.
func (w *logWriter) makeRings(ctx context.Context) error {
	for _, m := range w.sealer.made {
		made, err := w.t.ringMade(m, w.self)
		if err != nil {
			return err
		}
		if _, err := w.append(ctx, made); err != nil {
			return err
		}
	}
	w.sealer.made = nil
	return nil
}

func (w *logWriter) inEffect(ctx context.Context, refs []core.Ref) error {
	for _, ref := range refs {
		var outcome core.Outcome
		var why string
		if _, err := one(ctx, w.t, `SELECT outcome, why FROM entry WHERE id = ?`, []any{rowID(w.log.number, ref.Seq)}, &outcome, &why); err != nil {
			return err
		}
		if outcome == core.Applied {
			continue
		}
		e := core.Errorf(core.Changed, "You cannot do this at the moment. Nothing was changed. "+
			"Check the latest details and try again.")
		e.Err = errors.New("the change was not applied: " + why)
		return e
	}
	return nil
}

// append writes one entry to the log.
func (w *logWriter) append(ctx context.Context, e sealedDraft) (oplog.Link, error) {
	if w.t.Durability == db.Lazy {
		return oplog.Link{}, errNeedsDurable
	}
	if err := ctx.Err(); err != nil {
		return oplog.Link{}, err
	}
	fact := e.draft.Fact
	facts, err := oplog.Marshal(fact)
	if err != nil {
		return oplog.Link{}, errors.Join(errUnsealable, err)
	}
	d := oplog.Draft{
		Kind: fact.Kind(), Version: uint32(fact.Version()), Subject: oplog.ID(e.draft.Subject), Facts: facts, Private: e.private,
	}
	if e.private != nil && e.draft.DeleteAfter > 0 {
		d.DeleteAfter = oplog.Day(e.draft.DeleteAfter)
	}
	at := w.t.now
	if !w.at.IsZero() {
		at = w.at
	} else {
		after, err := w.t.clockBefore(ctx, e.draft)
		if err != nil {
			return oplog.Link{}, err
		}
		w.w.Follow(after)
	}
	l, err := w.w.Append(at, d)
	switch {
	case errors.Is(err, oplog.ErrTooLarge):
		return oplog.Link{}, errUnsealable
	case err != nil:
		return oplog.Link{}, err
	}
	if l.Seq > maxSeq {
		return oplog.Link{}, oplog.ErrTooLarge
	}
	w.links = append(w.links, l)
	if err := w.t.add(ctx, w.log.number, &l, decodeLink(&l)); err != nil {
		return oplog.Link{}, err
	}
	return l, w.t.flushRows()
}

// sign stores signed heads for the new entries, at least one every 64 KiB.
func (w *logWriter) sign(ctx context.Context) error {
	heads, err := w.w.Heads()
	if err != nil {
		return err
	}
	for _, head := range heads {
		n := slices.IndexFunc(w.links, func(l oplog.Link) bool { return l.Seq == head.Seq }) + 1
		size := 0
		for _, l := range w.links[:n] {
			size += len(l.Body) + len(l.Private)
		}
		if err := w.t.putHead(ctx, &w.log, head, w.links[n-1].Clock, size); err != nil {
			return err
		}
		w.links = w.links[n:]
	}
	return nil
}

var (
	entryInsert = db.NewInsert("entry", "id", "aggregate", "clock", "hash", "body", "outcome", "why")
	partInsert  = db.NewInsert("part", "entry", "state", "delete_after", "bytes")
	textInsert  = db.NewInsert("text", "entry", "field", "value")
)

// add queues a verified entry and its private part, and marks its aggregate as pending. Queries see the entry after
// flushRows.
func (t *tx) add(ctx context.Context, device int64, l *oplog.Link, d decoded) error {
	e := d.storedEntry
	e.row, e.hash = rowID(device, l.Seq), l.Hash
	if !t.meta.rehearsal && oplog.Ahead(l.Clock, t.now) {
		e.outcome, e.why = core.Waiting, whyAhead
	} else {
		t.meta.clock = max(t.meta.clock, l.Clock)
	}
	if _, ok := e.entry.Fact.(*core.MemberDated); ok {
		t.dated = append(t.dated, e.entry.Ref)
	}
	if e.entry.Ref.Device == t.meta.self {
		t.signing.noteOwn(&e)
	}
	a, err := t.ensureAggregate(ctx, &e)
	if err != nil {
		return err
	}
	if err := t.queue(entryInsert, e.row, a.id, int64(l.Clock), l.Hash[:], l.Body, int64(e.outcome), orNull(e.why)); err != nil {
		return err
	}
	if a.loaded {
		a.entries = append(a.entries, e)
	}
	t.touchWith(a, e)
	if err := t.mention(&e); err != nil {
		return err
	}
	return t.addPrivate(ctx, e.row, l, d.text)
}

// addPrivate stores an entry's private part and its text, or only the state if the part is absent.
func (t *tx) addPrivate(ctx context.Context, row int64, l *oplog.Link, text map[uint]string) error {
	if l.State == oplog.NoPrivate {
		return nil
	}
	state, part := t.stateOnArrival(l.State, l.Private, l.DeleteAfter)
	erased, err := t.wasErased(ctx, row, l.Kind)
	switch deleteAfter := orNull(int64(l.DeleteAfter)); {
	case err != nil:
		return err
	case erased:
		return t.queue(partInsert, row, int64(oplog.Erased), deleteAfter, nil)
	case state == oplog.PastDate && len(part) > 0:
		return t.queue(partInsert, row, int64(state), deleteAfter, part)
	case state != oplog.Present:
		if state == oplog.Owed {
			t.owedParts++
		}
		return t.queue(partInsert, row, int64(state), deleteAfter, nil)
	}
	if err := t.pack(row, l.Private, l.DeleteAfter); err != nil {
		return err
	}
	return t.addText(row, text)
}

// addText stores the class A text of a private part.
func (t *tx) addText(row int64, text map[uint]string) error {
	for field, value := range text {
		t.safety.Labelled = t.safety.Labelled || field == uint(safety.FieldSealLabel)
		if err := t.queue(textInsert, row, int64(field), value); err != nil {
			return err
		}
	}
	return nil
}
