package sqlite

import (
	"context"
	"errors"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Join creates a store for an existing system and writes the entry that uses the invitation. Until Append brings the
// system's entries, that entry waits and commands are refused. It fails with Refused if dir already holds a system.
// A damaged data file is kept under another name: see Kept. The device always gets a new key.
func Join(ctx context.Context, dir string, i identity.Invitation, o Options) (*Store, error) {
	s, err := join(ctx, dir, i, o)
	return s, db.Explain(err)
}

func join(ctx context.Context, dir string, i identity.Invitation, o Options) (*Store, error) {
	if !i.Rehearsal && o.RefuseReal != nil {
		return nil, o.RefuseReal
	}
	release, err := claimFolder(dir, o)
	if err != nil {
		return nil, err
	}
	defer release()
	kept, err := clearLostFile(ctx, dir, &i, o)
	if err != nil {
		return nil, err
	}
	s, err := follow(ctx, dir, i.System, i.Rehearsal, o)
	if err != nil {
		return nil, err
	}
	s.kept = kept
	self, err := s.newKey()
	if err == nil {
		if err = s.switchIdentity(ctx, self, &proof{invitation: &i, replaced: len(formerKeyDirs(dir)) > 0}); err == nil {
			s.self.Store(self)
			err = markUsed(dir, &i)
		}
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// follow creates a store for an existing system of which this device is not yet a member.
func follow(ctx context.Context, dir string, system oplog.Hash, rehearsal bool, o Options) (*Store, error) {
	s, err := openFile(dir, o)
	if err != nil {
		return nil, err
	}
	err = s.transact(ctx, func(t *tx) error {
		switch _, err := readMeta(ctx, t); {
		case err == nil:
			return hasSystem(dir)
		case !errors.Is(err, errNotFounded):
			return err
		}
		if err := t.exec(ctx, `INSERT INTO meta (id, system, rehearsal, rules) VALUES (1, ?, ?, ?)`, system, rehearsal, rules); err != nil {
			return err
		}
		return t.beginNewFolder(ctx)
	}, db.Durable)
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func hasSystem(dir string) error {
	return core.Errorf(core.Refused, "There is already a Settle system in %s. Open it, or choose another folder.", dir)
}

// JoinAgain uses an invitation, under a new key, in the folder of a removed device. The old log stays. Once the inviter
// marks the old key as trusted, this device states how far that log went. Work that was never shared then takes effect
// without being written twice.
func (s *Store) JoinAgain(ctx context.Context, i identity.Invitation) error {
	if err := refuseUsed(s.dir, &i); err != nil {
		return err
	}
	length, err := s.Length(ctx)
	if err == nil { // an older version may have begun this log with a key whose real log is in a lost file
		_, err = s.renew(ctx, &proof{invitation: &i, removed: s.device(), replaced: length <= 1})
	}
	if err != nil {
		return err
	}
	return db.Explain(markUsed(s.dir, &i))
}

// rememberRemoved notes how far this folder wrote the log of a device that was removed.
func (t *tx) rememberRemoved(ctx context.Context, p *proof) error {
	if p.removed == nil {
		return nil
	}
	log, err := t.log(ctx, core.DeviceID(p.removed.ID()))
	if err != nil {
		return err
	}
	was := formerIdentity{Device: core.DeviceID(p.removed.ID())}
	if d := t.sys.Devices[was.Device]; d != nil {
		was.Person = d.Person
	}
	if was.Person == [16]byte{} && log.tip.Seq < 2 {
		// It was never a member, so keep the note about the previous key. Its request to join must not be shared later,
		// because a second use of an invitation suspends the first.
		if err := t.truncateLocalLog(ctx, log, oplog.Cut{Device: p.removed.ID()}, p.removed); err != nil {
			return err
		}
		return t.exec(ctx, `DELETE FROM tail WHERE device = ?`, log.number)
	}
	if err := t.writeNote(ctx, settingReturned, was); err != nil {
		return err
	}
	return t.exec(ctx, `INSERT OR REPLACE INTO former (device, last) VALUES (?, ?)`, log.number, log.tip.Seq)
}

// formerIdentity identifies the device and person that used this folder before JoinAgain.
type formerIdentity struct {
	Device [32]byte
	Person [16]byte
}

// finishRejoin finishes JoinAgain once the new key is admitted. It takes over the old key's calendars or, if that key is
// not a known device, reissues its whole log.
func (w *logWriter) finishRejoin(ctx context.Context) error {
	if !w.t.membersChanged || w.actor.Person.IsZero() {
		return nil
	}
	note, err := readNote[formerIdentity](ctx, w.t, settingReturned)
	was := note.What
	if err != nil || note.At == 0 {
		return err
	}
	d := w.t.sys.Devices[was.Device]
	if d != nil && !d.Revoked {
		return nil // the removal has not arrived yet
	}
	if err := w.t.exec(ctx, `DELETE FROM setting WHERE key = ?`, settingReturned); err != nil {
		return err
	}
	if err := w.performAll(ctx); err != nil { // a duty states how far the old log went, so that all its rooms count
		return err
	}
	switch {
	case d == nil:
		return w.reissueAll(ctx, was)
	case d.Person == w.actor.Person:
		_, err = w.takeCalendars(ctx, was.Device, &Reissued{})
	}
	return err
}

// reissueAll reissues the whole log of a former key.
func (w *logWriter) reissueAll(ctx context.Context, was formerIdentity) error {
	keys, _ := w.t.s.locks.openAll(w.t.s.dir)
	at := slices.IndexFunc(keys, func(k *identity.Device) bool { return core.DeviceID(k.ID()) == was.Device })
	log, err := w.t.log(ctx, was.Device)
	if err != nil || at < 0 || log.tip.Seq < 2 {
		return err
	}
	old := keys[at]
	if err := w.t.unpack(ctx, rowID(log.number, 1), rowID(log.number, maxSeq)); err != nil {
		return err
	}
	if err := w.t.keepTail(ctx, log.number, oplog.Cut{Device: old.ID(), At: 1}); err != nil {
		return err
	}
	r := w.newReissue(old.ID(), old.Key())
	if was.Person != [16]byte{} {
		r.ids[was.Person] = w.actor.Person
	}
	if err := r.tail(ctx, log.number); err != nil {
		return err
	}
	w.at = time.Time{}
	return w.t.writeNote(ctx, settingAgain, r.done)
}

// Used reports whether this device joined with that invitation.
func (s *Store) Used(ctx context.Context, i identity.Invitation) (used bool, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		ref, err := a.invitedBy(ctx, a.self)
		used = ref == core.Ref{Device: core.DeviceID(i.Inviter), Seq: i.Seq}
		return err
	})
	return used, err
}

// invitedBy returns the invitation that a device used, or zero if it was admitted in another way.
func (a *asking) invitedBy(ctx context.Context, id core.DeviceID) (core.Ref, error) {
	row, err := entryRow(ctx, a.querier, core.Ref{Device: id, Seq: 1})
	if err != nil {
		return core.Ref{}, err
	}
	first, found, err := entryAt(ctx, a.querier, row)
	if found && err == nil {
		if j, ok := first.entry.Fact.(*core.MemberJoined); ok {
			return j.Invitation, nil
		}
	}
	return core.Ref{}, err
}
