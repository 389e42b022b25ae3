package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/oplog"
)

// Errors of [Store.TakeExcerpt]. Nothing has been stored.
var (
	ErrOutOfStep = core.Errorf(core.Changed, "This transfer file leaves out some records that this computer no longer has. "+
		"Give the sender a transfer file from this computer, then ask for a new file.")
	ErrUntrusted = core.Errorf(core.NotAllowed, "This transfer file was not saved for this computer by a current recruitment lead, "+
		"coordinator or Settle registrar. Nothing has been imported. Ask one of them for a new file.")
)

// TakeExcerpt stores a source's answer in one transaction, with the runs of the user's own logs that came with it. It makes
// this computer partial, unless the user already had a full role.
func (s *Store) TakeExcerpt(ctx context.Context, x *excerpt.Excerpt, runs ...*oplog.Run) (done Appended, _ error) {
	var k *taking
	err := s.write(ctx, func(t *tx) (err error) {
		k = &taking{t: t, ctx: ctx, x: x, kept: map[int64]bool{}, mentioned: map[int64]bool{}}
		if err := k.checkReader(); err != nil {
			return err
		}
		if done, err = t.storeRuns(ctx, runs); err != nil {
			return err
		}
		if err := k.take(); err != nil {
			return err
		}
		// Only an answer that names her new key is sure to be later than a restore.
		if refOf(x.For).Device == t.meta.self {
			if err := t.endCatchingUp(ctx); err != nil {
				return err
			}
		}
		done.Entries += len(k.added)
		return t.finishAppend(ctx, &done)
	})
	if err != nil {
		return Appended{}, err
	}
	if k.hasShed {
		s.shrink(ctx)
	}
	if len(done.Faults) > 0 {
		return done, nil
	}
	return done, s.takeBackCalendars(ctx)
}

// taking is one call of TakeExcerpt.
type taking struct {
	t      *tx
	ctx    context.Context // of the transaction
	x      *excerpt.Excerpt
	sys    *core.System // as it will be
	source core.Actor

	added     []*looseEntry
	replaced  map[core.Ref]storedEntry // the entries that are here instead of some of those
	parts     map[int64][]byte         // that were owed
	kept      map[int64]bool           // rows that are here and should stay
	mentioned map[int64]bool           // those, and the rows to drop or replace
	hasShed   bool                     // other people's whole logs have gone
}

func (k *taking) checkReader() error {
	self := k.t.meta.self
	invitation, err := k.t.asking(core.Actor{}).invitedBy(k.ctx, self)
	reader := refOf(k.x.For)
	isHers := reader == invitation && !invitation.IsZero() || reader.Seq == 0 && (reader.Device == self || slices.Contains(k.t.sys.EarlierKeys(self), reader.Device))
	if err == nil && (k.x.System != k.t.meta.system || !isHers) {
		return ErrUntrusted
	}
	return err
}

func (k *taking) take() error {
	t := k.t
	if err := t.flush(); err != nil {
		return err
	}
	offered, signers, err := k.compare()
	if err != nil {
		return err
	}
	if k.added, k.sys, err = t.believe(k.ctx, offered, signers, core.DeviceID(k.x.From)); err != nil {
		return err
	}
	if k.source, _ = k.sys.ActorOf(core.DeviceID(k.x.From)); !k.source.Roles.Has(core.FullRoles) {
		return ErrUntrusted
	}
	me, _ := k.sys.ActorOf(t.meta.self)
	was, _ := t.sys.ActorOf(t.meta.self)
	isFull := me.Roles.Has(core.FullRoles)
	if isFull && was.Roles.Has(core.FullRoles) && !t.meta.partial { // the source has not heard of her role
		k.added = nil
		return nil
	}
	if err := t.becomePartial(k.ctx); err != nil {
		return err
	}
	if len(k.x.NotHers) > 0 {
		if err := t.writeNote(k.ctx, settingNotHers, k.x.NotHers); err != nil {
			return err
		}
	}
	finishDropping, err := k.drop(k.x.Complete && !isFull)
	if err != nil {
		return err
	}
	for _, step := range []func() error{k.add, finishDropping, k.erase} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

func (t *tx) becomePartial(ctx context.Context) error {
	if t.meta.partial {
		return nil
	}
	t.meta.partial = true
	return errors.Join(t.set(ctx, settingPartial, "yes"), t.oweAllDuties(ctx))
}

// compare returns the entries that are not here, and the signatures that came with them.
func (k *taking) compare() (offered []*looseEntry, signers map[oplog.Hash][]core.DeviceID, _ error) {
	var sent []*looseEntry
	k.replaced, k.parts = map[core.Ref]storedEntry{}, map[int64][]byte{}
	for at, item := range excerpt.Items(k.x.Logs) {
		row, body, err := k.heldAt(refOf(at))
		if err != nil {
			return nil, nil, err
		}
		isSame := body != nil && shortSum(k.x.System, at, body) == item.Sum
		k.mentioned[row], k.kept[row] = isSame || item.Body != nil, isSame && !item.Drop
		switch {
		case item.Drop:
			continue
		case item.Body == nil && !isSame:
			return nil, nil, ErrOutOfStep
		case item.Body == nil:
			continue
		}
		e, err := decodeLoose(k.x.System, at, item)
		if err != nil || e.entry.Ref.Device == k.t.meta.self || e.aggregate == core.AggregateErasure { // see erase
			return nil, nil, ErrUntrusted
		}
		if sent = append(sent, e); isSame {
			k.parts[row] = e.Private
			continue
		}
		if offered = append(offered, e); body != nil {
			if k.replaced[e.entry.Ref], _, err = entryAt(k.ctx, k.t, row); err != nil {
				return nil, nil, err
			}
		}
	}
	return offered, signersIn(k.x.System, sent), nil
}

func (k *taking) heldAt(ref core.Ref) (row int64, body []byte, err error) {
	if row, err = entryRow(k.ctx, k.t, ref); err == nil {
		_, err = one(k.ctx, k.t, "SELECT body FROM entry WHERE id = ?", []any{row}, &body)
	}
	return row, body, err
}

// decodeLoose takes no source's word that a part is erased, because only [taking.erase] knows which may be.
func decodeLoose(system oplog.Hash, at oplog.Place, item *excerpt.Item) (*looseEntry, error) {
	record := oplog.Record{Body: item.Body, Private: item.Private, State: item.State}
	if record.State == oplog.Erased {
		record.State = oplog.Owed
	}
	link, err := oplog.DecodeLoose(at, record)
	if err != nil || at.Seq > maxSeq || shortSum(system, at, item.Body) != item.Sum {
		return nil, errors.Join(excerpt.ErrDamaged, err)
	}
	link.Hash = looseHash(system, at, item.Body)
	return &looseEntry{link, decodeLink(&link)}, nil
}

func (k *taking) add() error {
	t := k.t
	slices.SortFunc(k.added, func(a, b *looseEntry) int { return compareRefs(a.entry.Ref, b.entry.Ref) })
	for _, e := range k.added {
		log, err := t.log(k.ctx, e.entry.Ref.Device)
		if err != nil {
			return err
		}
		if err := t.add(k.ctx, log.number, &e.Link, e.decoded); err != nil {
			return err
		}
		if err := t.closePack(); err != nil { // an entry may later come between this one and the next
			return err
		}
	}
	if err := t.flush(); err != nil {
		return err
	}
	for row, part := range k.parts {
		state, err := partState(k.ctx, t, row)
		if err == nil && state == oplog.Owed && len(part) > 0 {
			err = t.showPart(k.ctx, row, part)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// erase passes over entries that are not here, since they may yet be written, and over letters about her concerns.
func (k *taking) erase() error {
	var due core.Erasure
	for _, at := range k.x.Erased {
		row, err := entryRow(k.ctx, k.t, refOf(at))
		if err != nil {
			return err
		}
		e, isHere, err := entryAt(k.ctx, k.t, row)
		if err != nil {
			return err
		}
		if !isHere {
			continue
		}
		if isConcern, err := k.mayBeConcern(&e); err != nil {
			return err
		} else if !isConcern {
			due.Refs = append(due.Refs, e.entry.Ref)
		}
	}
	return k.t.erase(k.ctx, &due, k.t.now)
}

// mayBeConcern is true of any letter that is not known to be a message. Concerns have keys of their own.
func (k *taking) mayBeConcern(e *storedEntry) (bool, error) {
	if e.aggregate != core.AggregateLetter {
		return false, nil
	}
	fields, err := k.openLetter(e)
	if err != nil || fields[core.FieldLetterKind] == members.LetterMessage {
		return false, err
	}
	// A source can invent an announcement, but not within a whole log.
	author := k.sys.Devices[e.entry.Ref.Device]
	mayWriteOne := author == nil || k.t.isOwn(author.ID) || k.sys.Persons[author.Person].EverHeld(core.RoleGuardian)
	isAnnounced, err := one(k.ctx, k.t, `SELECT 1 FROM message m CROSS JOIN entry e ON e.aggregate = m.statement CROSS JOIN device d ON d.id = e.id >> 40
		WHERE m.letter_entry = ? AND (e.id <= (d.id << 40 | d.seq) OR NOT ?)`, []any{e.row, mayWriteOne}, nil)
	return !isAnnounced, err
}

// openLetter returns nothing for another kind of entry, or a letter that is not for her.
func (k *taking) openLetter(e *storedEntry) (map[core.Field]string, error) {
	if e.aggregate != core.AggregateLetter {
		return nil, nil
	}
	return k.t.s.opened(k.ctx, k.t, e.entry.Ref)
}
