package sqlite

import (
	"context"
	"errors"
	"maps"
	"math"
	"slices"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/oplog"
)

// Entries leave a partial computer when they are no longer hers, or never were. That needs a source that holds everything
// which she does, so nothing unshared is lost and a stale source does no harm.

// settingLost lists her bookings whose requests were dropped, because no full computer has them.
const settingLost = "copy.lost"

// drop removes the entries that others replace, and all that she does not need if the excerpt is complete. finish must be
// called once the new entries have been added.
func (k *taking) drop(isComplete bool) (finish func() error, _ error) {
	t, nothing := k.t, func() error { return nil }
	ownLogs, othersLogs, err := k.wholeLogs()
	if err != nil {
		return nil, err
	}
	var doomed []int64
	isComplete = isComplete && !awaitsNodeRole(k.sys, t.meta.self)
	if isComplete {
		if doomed, isComplete, err = k.unneeded(ownLogs, othersLogs); err != nil {
			return nil, err
		}
	}
	if !isComplete {
		if doomed, err = k.looseReplaced(); err != nil {
			return nil, err
		}
	}
	if doomed, err = k.withoutGuarded(doomed); err != nil {
		return nil, err
	}
	k.added = slices.DeleteFunc(k.added, func(e *looseEntry) bool {
		old, replaces := k.replaced[e.entry.Ref]
		_, isDoomed := slices.BinarySearch(doomed, old.row)
		return replaces && !isDoomed
	})
	if k.hasShed = isComplete && len(othersLogs) > 0; len(doomed) == 0 && !k.hasShed {
		return nothing, nil
	}
	before, err := t.currentBookings(k.ctx)
	if err != nil {
		return nil, err
	}
	if err := t.deleteEntries(k.ctx, doomed); err != nil {
		return nil, err
	}
	if k.hasShed {
		if err := t.loosen(k.ctx, ownLogs); err != nil {
			return nil, err
		}
	}
	return func() error {
		if err := t.foldAfresh(k.ctx); err != nil {
			return err
		}
		return errors.Join(t.noteDropped(k.ctx, before), t.forgetStrangers(k.ctx))
	}, nil
}

// awaitsNodeRole reports whether a computer was chosen as the always-on one before that needed a role. It gets the role
// as soon as a registrar upgrades, so it must keep its records and backups until then.
func awaitsNodeRole(sys *core.System, self core.DeviceID) bool {
	me, isMember := sys.ActorOf(self)
	return isMember && sys.WasNamed(self) && !sys.Persons[me.Person].EverHeld(core.FullRoles)
}

// HasDroppedRecords reports whether this computer is to hold only its user's records, in its backups too.
func (s *Store) HasDroppedRecords(ctx context.Context) (bool, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (bool, error) { return a.partial && !awaitsNodeRole(a.sys, a.self), nil })
}

// wholeLogs returns the numbers of the logs that she keeps, and the heads of the others that are here.
func (k *taking) wholeLogs() (own []int64, others []oplog.Held, _ error) {
	owners := ownersIn(k.sys)
	err := k.t.each(k.ctx, "SELECT id, key, seq, hash, id IN (SELECT device FROM former) FROM device WHERE seq > 0", nil, func(scan scanner) error {
		var number int64
		var head oplog.Held
		var wroteIt bool
		err := scan(&number, &head.Device, &head.Seq, &head.Hash, &wroteIt)
		device := core.DeviceID(head.Device)
		if owner := owners.of[device]; wroteIt || device == k.t.meta.self || !owner.IsZero() && owner == owners.of[k.t.meta.self] {
			own = append(own, number)
		} else {
			others = append(others, head)
		}
		return err
	})
	return own, others, err
}

// unneeded returns the rows to drop, in order. ok is false if anything has come since the list that the source saw.
func (k *taking) unneeded(ownLogs []int64, othersLogs []oplog.Held) (rows []int64, ok bool, _ error) {
	for _, head := range othersLogs {
		if at, found := slices.BinarySearchFunc(k.x.Whole, head, compareHeld); !found || k.x.Whole[at] != head {
			return nil, false, nil
		}
	}
	loose, err := collectColumn[int64](k.ctx, k.t, "SELECT e.id"+looseEntries, nil)
	if err != nil || slices.ContainsFunc(loose, func(row int64) bool { return !k.mentioned[row] }) {
		return nil, false, err
	}
	rows, err = collectColumn[int64](k.ctx, k.t, "SELECT id FROM entry WHERE id >> 40 NOT IN list(?) ORDER BY id", []any{list(ownLogs)})
	return slices.DeleteFunc(rows, func(row int64) bool { return k.kept[row] }), true, err
}

// looseReplaced leaves out the entries of whole logs, which their authors are known to have written.
func (k *taking) looseReplaced() (rows []int64, _ error) {
	for _, e := range k.added {
		old, replaces := k.replaced[e.entry.Ref]
		log, err := k.t.findLog(k.ctx, e.entry.Ref.Device)
		if err != nil {
			return nil, err
		}
		if replaces && e.Seq > log.tip.Seq {
			rows = append(rows, old.row)
		}
	}
	slices.Sort(rows)
	return rows, nil
}

// withoutGuarded keeps the entries about keys that this source may not take away. It also keeps her messages from versions
// that did not announce them, since no source can tell that they are hers.
func (k *taking) withoutGuarded(rows []int64) ([]int64, error) {
	if len(rows) == 0 {
		return nil, nil
	}
	guard, err := k.t.keyGuard(k.ctx, k.sys, k.source)
	if err != nil {
		return nil, err
	}
	scope, err := k.t.asking(core.Actor{}).scopeOf(k.ctx, guard.me, k.t.meta.self)
	if err != nil {
		return nil, err
	}
	special, err := entriesWhere(k.ctx, k.t, `id IN (SELECT e.id FROM json_each(?) j CROSS JOIN entry e ON e.id = j.value
		CROSS JOIN aggregate g ON g.id = e.aggregate WHERE g.kind IN ({aggregate: system, letter}) OR instr(e.body, ?))`,
		list(rows), []byte(core.GuardianNamed{}.Kind()))
	guarded := map[int64]bool{}
	for i := 0; i < len(special) && err == nil; i++ {
		var about core.ID
		about, err = k.unannouncedMessageAbout(&special[i])
		guarded[special[i].row] = !guard.mayDrop(&special[i]) || scope.mine[about]
	}
	return slices.DeleteFunc(rows, func(row int64) bool { return guarded[row] }), err
}

// unannouncedMessageAbout returns zero for any other entry. An announced message goes with its announcement, as after a fork.
func (k *taking) unannouncedMessageAbout(e *storedEntry) (about core.ID, _ error) {
	fields, err := k.openLetter(e)
	if err != nil || fields[core.FieldLetterKind] != members.LetterMessage {
		return about, err
	}
	isAnnounced, err := one(k.ctx, k.t, "SELECT 1 FROM message WHERE letter_entry = ?", []any{e.row}, nil)
	if !isAnnounced {
		about, _ = core.ParseID(fields[core.FieldLetterAbout])
	}
	return about, err
}

// deleteEntries must be followed by foldAfresh.
func (t *tx) deleteEntries(ctx context.Context, rows []int64) error {
	if err := errors.Join(t.unpack(ctx, 0, math.MaxInt64), t.flush()); err != nil {
		return err
	}
	const listed = " IN list(?)"
	deleted := list(rows)
	t.pending, t.truncate = newPending(), true
	return errors.Join(t.exec(ctx, "DELETE FROM text WHERE entry"+listed, deleted), t.exec(ctx, "DELETE FROM part WHERE entry"+listed, deleted),
		t.exec(ctx, "DELETE FROM entry WHERE id"+listed, deleted))
}

// loosen turns what is left of other people's logs into loose entries, and deletes all else that came with those logs.
func (t *tx) loosen(ctx context.Context, ownLogs []int64) error {
	const others = " NOT IN list(:ownLogs)"
	clear(t.logs)
	clear(t.received)
	for _, table := range []string{"head", "fork", "taken", "came"} {
		if err := t.exec(ctx, "DELETE FROM "+table+" WHERE device"+others, params{"ownLogs": list(ownLogs)}); err != nil {
			return err
		}
	}
	err := errors.Join(t.exec(ctx, "DELETE FROM partial_list"), t.exec(ctx, "DELETE FROM node_photo"),
		t.exec(ctx, "DELETE FROM setting WHERE key IN (?, ?)", settingAhead, settingTries),
		t.exec(ctx, "UPDATE device SET seq = 0, hash = zeroblob(32), clock = 0, anchor = 0, since = 0, revision = :nextRevision WHERE id"+others,
			params{"ownLogs": list(ownLogs), "nextRevision": t.nextRevision()}))
	if err != nil {
		return err
	}
	type loose struct {
		device oplog.DeviceID
		row    int64
		body   []byte
	}
	all, err := collect(ctx, t, "SELECT d.key, e.id, e.body"+looseEntries, nil, func(e *loose) []any { return []any{&e.device, &e.row, &e.body} })
	for i := 0; i < len(all) && err == nil; i++ {
		hash := looseHash(t.meta.system, oplog.Place{Device: all[i].device, Seq: seqOfRow(all[i].row)}, all[i].body)
		err = t.exec(ctx, "UPDATE entry SET hash = ? WHERE id = ?", hash, all[i].row)
	}
	t.s.discardCopies(time.Now().Add(time.Second))
	return err
}

// foldAfresh is a rebuild within a transaction that has changed the entries. It reads them one record at a time, so it is
// for a small store.
func (t *tx) foldAfresh(ctx context.Context) error {
	if err := t.flush(); err != nil {
		return err
	}
	t.pending = newPending()
	if err := errors.Join(t.dropEmpty(ctx), clearProjections(ctx, t)); err != nil {
		return err
	}
	ids, err := collectColumn[int64](ctx, t, "SELECT id FROM aggregate", nil)
	if err != nil {
		return err
	}
	for _, id := range ids {
		a, err := t.aggregateRow(ctx, id)
		if err != nil {
			return err
		}
		a.projectedAs = core.AggregateUnknown
		if err := t.reclassify(ctx, a); err != nil {
			return err
		}
		t.touch(a)
	}
	t.nextRevision()
	if err := t.foldSystem(ctx, true); err != nil {
		return err
	}
	return errors.Join(t.noteSafetyChanged(ctx), t.noteDiaryChanged(ctx), t.fold(ctx))
}

// noteDropped tells her of her own bookings that have changed, as after a fork, and forgets anyone else's.
func (t *tx) noteDropped(ctx context.Context, before []bookings.Snapshot) error {
	me, _ := t.sys.ActorOf(t.meta.self)
	scope, err := t.asking(me).scopeOf(ctx, me.Person, t.meta.self)
	if err != nil {
		return err
	}
	earlier, err := readUndone(ctx, t)
	if err != nil {
		return err
	}
	if err := t.writeUndone(ctx, slices.DeleteFunc(earlier, func(l bookings.ForkLoss) bool { return !scope.mine[l.Was.Room] })); err != nil {
		return err
	}
	before = slices.DeleteFunc(before, func(b bookings.Snapshot) bool { return !scope.mine[b.Room] })
	lost, err := readNote[[][16]byte](ctx, t, settingLost)
	for _, b := range before {
		if !scope.mine[b.ID] {
			lost.What = append(lost.What, b.ID)
		}
	}
	return errors.Join(err, t.writeNote(ctx, settingLost, lost.What), t.noteUndone(ctx, before))
}

// forgetStrangers deletes what this computer has noted about records and computers that it no longer knows.
func (t *tx) forgetStrangers(ctx context.Context) error {
	known := list(slices.Collect(maps.Keys(t.sys.Devices)))
	return errors.Join(
		t.exec(ctx, "DELETE FROM blob WHERE id NOT IN (SELECT blob FROM photo UNION SELECT blob FROM own_photo)"),
		t.exec(ctx, "DELETE FROM address WHERE device <> zeroblob(32) AND device NOT IN ids(?)", known),
		t.exec(ctx, "DELETE FROM setting WHERE key BETWEEN :settingReceipt AND :settingReceipt || 'g' AND key NOT IN (SELECT :settingReceipt || value FROM json_each(:known))", params{"settingReceipt": settingReceipt, "known": known}))
}

// shrink gives back the space of dropped records. Their pages are already wiped, so a failure only costs space.
func (s *Store) shrink(ctx context.Context) {
	if c, err := s.takeWriter(ctx); err == nil {
		_ = c.Script("VACUUM; PRAGMA wal_checkpoint(TRUNCATE)")
		s.giveWriter(c)
	}
}

// replaceLoose makes way for a verified run, on a computer that has gained a full role.
func (t *tx) replaceLoose(ctx context.Context, log int64, run []oplog.Link) error {
	if !t.meta.partial || len(run) == 0 {
		return nil
	}
	from, to := rowID(log, run[0].Seq), rowID(log, run[len(run)-1].Seq)
	if err := t.flush(); err != nil {
		return err
	}
	if some, err := one(ctx, t, "SELECT 1 FROM entry WHERE id BETWEEN ? AND ?", []any{from, to}, nil); err != nil || !some {
		return err
	}
	t.emptied = true
	return t.removeEntries(ctx, from, to)
}

// becomeFull ends a computer's time as a partial one, once whole logs give its user a full role.
func (s *Store) becomeFull(ctx context.Context) error {
	isDue, err := get(ctx, s.askEvenIfRemoved, func(a *asking) (bool, error) {
		return a.partial && admissionOf(a.sys, a.self) == AdmissionMember, nil
	})
	if err != nil || !isDue {
		return err
	}
	err = s.write(ctx, func(t *tx) error {
		loose, err := collectColumn[int64](ctx, t, "SELECT e.id"+looseEntries+" ORDER BY 1", nil)
		if err != nil {
			return err
		}
		entries, err := s.systemEntries(ctx, t)
		if err != nil {
			return err
		}
		entries = slices.DeleteFunc(entries, func(e storedEntry) bool { _, isLoose := slices.BinarySearch(loose, e.row); return isLoose })
		if isDue = admissionOf(s.systemOf(t.meta.system, entries), t.meta.self) == AdmissionMember; !isDue {
			return nil
		}
		for _, row := range loose {
			if err := t.removeEntries(ctx, row, row); err != nil {
				return err
			}
		}
		if err := t.fold(ctx); err != nil {
			return err
		}
		return t.dropEmpty(ctx)
	})
	if err != nil || !isDue {
		return err
	}
	// Its index must be ready as it becomes a source. An answer from an empty one would have a host drop her records.
	err = s.write(ctx, func(t *tx) error {
		if hasLoose, err := one(ctx, t, "SELECT 1"+looseEntries, nil, nil); err != nil || hasLoose { // an answer came in between
			return err
		}
		t.meta.partial = false
		return errors.Join(t.exec(ctx, "DELETE FROM setting WHERE key IN (?, ?)", settingPartial, settingLost), t.rebuild(ctx))
	})
	if err != nil {
		return err
	}
	return s.write(ctx, func(t *tx) error { return t.closeWithDuties(ctx) })
}
