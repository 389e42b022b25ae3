package sqlite

import (
	"context"
	"slices"
	"time"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/identity"
)

// JoinAgain takes an invitation up in the folder of a device that was removed, under a new key. What the old key wrote stays
// here, and how far that went is said as soon as those who invited trust it: so work that was shared with nobody counts after
// all, and nothing is written twice.
func (s *Store) JoinAgain(ctx context.Context, i identity.Invitation) error {
	_, err := s.renew(ctx, &proof{invitation: &i, removed: s.device()})
	return err
}

// rememberRemoved notes how far this folder wrote the log of a device that was removed.
func (t *tx) rememberRemoved(ctx context.Context, p *proof) error {
	if p.removed == nil {
		return nil
	}
	log, err := t.log(ctx, marketplace.DeviceID(p.removed.ID()))
	if err != nil {
		return err
	}
	was := returned{Device: marketplace.DeviceID(p.removed.ID())}
	if d := t.sys.Devices[was.Device]; d != nil {
		was.Person = d.Person
	}
	if was.Person == [16]byte{} && log.tip.Seq < 2 {
		return nil // it never took part: what was noted of the key before it stands
	}
	if err := t.writeNote(ctx, settingReturned, was); err != nil {
		return err
	}
	return t.exec(ctx, `INSERT OR REPLACE INTO former (device, last) VALUES (?, ?)`, log.number, log.tip.Seq)
}

// returned is whose folder this was before it took an invitation up again.
type returned struct {
	Device [32]byte
	Person [16]byte
}

// comeBack finishes JoinAgain once the new key takes part. It takes the old key's calendars along or, where nothing of that
// key counts, writes all again.
func (w *logWriter) comeBack(ctx context.Context) error {
	if !w.t.regroup || w.actor.Person.IsZero() {
		return nil
	}
	note, err := readNote[returned](ctx, w.t, settingReturned)
	was := note.What
	if err != nil || note.At == 0 {
		return err
	}
	d := w.t.sys.Devices[was.Device]
	if d != nil && !d.Revoked {
		return nil // the removal is still to come
	}
	if err := w.t.exec(ctx, `DELETE FROM setting WHERE key = ?`, settingReturned); err != nil {
		return err
	}
	if err := w.performAll(ctx); err != nil { // it says how far the old log went, so that all its rooms count
		return err
	}
	switch {
	case d == nil:
		return w.writeAll(ctx, was)
	case d.Person == w.actor.Person:
		_, err = w.takeCalendars(ctx, was.Device, &Reissued{})
	}
	return err
}

// writeAll writes the whole log of a former key again.
func (w *logWriter) writeAll(ctx context.Context, was returned) error {
	keys, _ := w.t.s.keysHere()
	at := slices.IndexFunc(keys, func(k *identity.Device) bool { return marketplace.DeviceID(k.ID()) == was.Device })
	log, err := w.t.log(ctx, was.Device)
	if err != nil || at < 0 || log.tip.Seq < 2 {
		return err
	}
	old := keys[at]
	if err := w.t.unpack(ctx, rowID(log.number, 1), rowID(log.number, maxSeq)); err != nil {
		return err
	}
	if err := w.t.keepTail(ctx, log.number, Cut{Device: old.ID(), At: 1}); err != nil {
		return err
	}
	r := w.reissuing(old.ID(), old.Key())
	if was.Person != [16]byte{} {
		r.ids[was.Person] = w.actor.Person
	}
	if err := r.tail(ctx, log.number); err != nil {
		return err
	}
	w.at = time.Time{}
	return w.t.writeNote(ctx, settingAgain, r.done)
}

// Used tells whether this device took that invitation up.
func (s *Store) Used(ctx context.Context, i identity.Invitation) (used bool, err error) {
	err = s.ask(ctx, func(a *asking) error {
		ref, err := a.invitedBy(ctx, a.self)
		used = ref == marketplace.Ref{Device: marketplace.DeviceID(i.Inviter), Seq: i.Seq}
		return err
	})
	return used, err
}

// invitedBy is the invitation that a device used; zero where something else let it in.
func (a *asking) invitedBy(ctx context.Context, id marketplace.DeviceID) (marketplace.Ref, error) {
	row, err := entryRow(ctx, a.querier, marketplace.Ref{Device: id, Seq: 1})
	if err != nil {
		return marketplace.Ref{}, err
	}
	first, found, err := entryAt(ctx, a.querier, row)
	if found && err == nil {
		if j, ok := first.entry.Fact.(*marketplace.MemberJoined); ok {
			return j.Invitation, nil
		}
	}
	return marketplace.Ref{}, err
}
