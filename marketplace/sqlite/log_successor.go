package sqlite

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// takeIdentity gives the database at path, which must not be open elsewhere, a new device identity. If it cannot, the
// database becomes read-only and why explains that to the user.
func takeIdentity(ctx context.Context, path, dir string, r Restoring) (why string, err error) {
	s, err := openAt(path, dir, r.Options)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	var m meta
	var sys *core.System
	if err := s.readers.look(ctx, func(q querier) (err error) {
		if m, err = readMeta(ctx, q); err != nil {
			return err
		}
		sys, err = s.systemAt(ctx, q)
		return err
	}); err != nil {
		return "", badBackup(err)
	}
	if !m.rehearsal && r.Options.RefuseReal != nil {
		return "", r.Options.RefuseReal
	}
	if m.partial && r.AsRegistrar {
		return "", errPartialBackup
	}
	if m.rules != rules { // the following writes depend on the projections
		if err := s.Rebuild(ctx); err != nil {
			return "", badBackup(err)
		}
	}
	if err := s.checkOwner(ctx, m.self, r.CheckOwner); err != nil {
		return "", err
	}
	if err := s.noteRestored(ctx, m.self); err != nil {
		return "", err
	}
	if sys, err = s.keepRejoined(ctx, sys, m.self, r.Options); err != nil {
		return "", err
	}
	if err := s.keepErased(ctx); err != nil {
		return "", err
	}
	p, why, err := s.findProof(sys, m, r)
	if err != nil {
		return "", err
	}
	if p == nil {
		return why, s.forgetSelf(ctx)
	}
	if err := os.RemoveAll(filepath.Join(dir, nextKeys)); err != nil { // left by an interrupted restore
		return "", err
	}
	next, err := s.locks.create(filepath.Join(dir, nextKeys))
	if err != nil {
		return "", err
	}
	p.replaced = true
	return "", s.switchIdentity(ctx, next, p)
}

// proof holds the credentials with which a new device joins.
type proof struct {
	old    *identity.Device // ProofSuccessor: the predecessor
	namer  *identity.Device // signs for the new device: old or its predecessor
	rings  []identity.Key   // that old held, if it is only a spare
	root   identity.Recovery
	person core.ID // ProofRoot

	invitation *identity.Invitation // ProofInvitation
	removed    *identity.Device     // the removed device that used this folder, if any

	replaced bool // the data file is not the one that the folder's other keys wrote to

	theirs []*oplog.Run // for GiveWay: the peers' history of old's log
	shared uint64       // entries up to here must not be replaced
	wrote  uint64       // the last entry that both histories have

	mayRedate bool // the clock is taken to be right: see withdrawFuture
	startsNow bool // only future-dated entries are reissued, so the new log need not start at the old one's time

	reissued Reissued // the result
}

// joined returns the fact with which the next device joins.
func (p *proof) joined(system oplog.Hash, next *identity.Device) *core.MemberJoined {
	j := &core.MemberJoined{Recipient: next.Recipient()}
	var signature oplog.Signature
	switch {
	case p.old != nil:
		j.Proof, j.Of = core.ProofSuccessor, core.DeviceID(p.namer.ID())
		signature = identity.NameSuccessor(p.namer, system, next.ID())
	case p.invitation != nil:
		invited := core.Ref{Device: core.DeviceID(p.invitation.Inviter), Seq: p.invitation.Seq}
		j.Proof, j.Invitation = core.ProofInvitation, invited
		signature = identity.UseInvitation(p.invitation.OneUse.Signing(), system, next.ID())
	default:
		j.Proof, j.Person = core.ProofRoot, p.person
		signature = identity.SignRootAct(p.root.Root, system, next.ID(), 1, rootAct(p.person, j.Recipient))
	}
	j.Signature = signature[:]
	return j
}

// system returns the subject of the system's entries.
func (p *proof) system(sys *core.System) core.ID {
	if p.invitation != nil {
		return core.ID(p.invitation.Subject)
	}
	return sys.ID
}

// findProof looks for a key that can name a new device.
func (s *Store) findProof(sys *core.System, m meta, r Restoring) (*proof, string, error) {
	if r.root != nil && r.root.System != m.system {
		return nil, "", core.Errorf(core.Invalid, "This recovery file and the backup are for different "+
			"systems. Use the file that was created when this system was set up.")
	}
	keys, locked := s.locks.openAll(s.dir)
	for _, old := range keys {
		if _, ok := sys.ActorOf(core.DeviceID(old.ID())); ok {
			return &proof{old: old}, "", nil
		}
	}
	if r.spare != nil {
		if _, isMember := sys.ActorOf(core.DeviceID(r.spare.Signer.ID())); isMember {
			return &proof{old: r.spare.Signer, rings: r.spare.Rings}, "", nil
		}
	}
	if r.root == nil && locked != nil {
		return nil, "", locked // the passphrase would open a key
	}
	if r.root == nil || r.root.IsReplacement() {
		return nil, "The backup has been restored as read-only. To make changes, ask your Settle registrar (who manages " +
			"access) to invite you, then open the invitation on this computer. " +
			"Or restore again with the recovery file (settlectl restore --recovery).", nil
	}
	d := sys.Devices[m.self]
	if d == nil {
		return nil, "The backup has been restored as read-only, because Settle cannot tell whose computer it came from. " +
			"To make changes, ask your Settle registrar (who manages access) to invite you.", nil
	}
	return &proof{root: *r.root, person: d.Person}, "", nil
}

func recoveryUnread(err error) error {
	e := core.Errorf(core.Invalid, "The recovery file cannot be used: %s.", err)
	switch {
	case errors.Is(err, identity.ErrLocked):
		e = core.Errorf(core.Invalid, "The recovery file is protected. Enter its passphrase.").On("passphrase")
	case errors.Is(err, identity.ErrPassphrase):
		e = core.Errorf(core.Invalid, "That is not the correct passphrase for the recovery file. "+
			"Check that Caps Lock is off and try again.").On("passphrase")
	case errors.Is(err, os.ErrNotExist):
		e = core.Errorf(core.NotFound, "There is no recovery file with that name. Check where you saved it.")
	}
	e.Err = err
	return e
}

func (s *Store) forgetSelf(ctx context.Context) error {
	return s.write(ctx, func(t *tx) error {
		t.meta.self = core.DeviceID{}
		return nil
	})
}

// errNotYetIn refuses a new key to a device that is still joining, because its invitation is bound to its current key.
var errNotYetIn = core.Errorf(core.NotAMember,
	"This computer has not finished joining, so you cannot change its key yet. "+
		"Connect it to the other computers or import a transfer file first.")

// switchIdentity starts a new device's log with its MemberJoined, and gives it the ring keys that the proof can open.
func (s *Store) switchIdentity(ctx context.Context, next *identity.Device, p *proof) error {
	return s.write(ctx, func(t *tx) error {
		if p.theirs != nil {
			if err := t.giveWay(ctx, p); err != nil {
				return err
			}
		}
		if p.mayRedate {
			if err := t.withdrawFuture(ctx, p); err != nil {
				return err
			}
		}
		if err := t.advanceTime(ctx); err != nil {
			return err
		}
		if err := t.inheritRings(ctx, next, p); err != nil {
			return err
		}
		if err := t.deferFuture(ctx); err != nil {
			return err
		}
		if p.old != nil {
			if t.sys.Devices[core.DeviceID(p.old.ID())] == nil {
				return errNotYetIn
			}
			var err error
			if p.namer, err = t.namer(ctx, p.old); err != nil {
				return err
			}
		}
		if err := t.rememberRemoved(ctx, p); err != nil {
			return err
		}
		if err := t.rememberFormer(ctx, next, p.replaced); err != nil {
			return err
		}
		was := t.meta.self
		t.meta.self = core.DeviceID(next.ID())
		if err := errors.Join(t.rememberMachine(ctx), t.rememberBeginning(ctx)); err != nil {
			return err
		}
		w, err := t.openLog(ctx, next)
		if err != nil {
			return err
		}
		if p.old != nil && core.DeviceID(p.old.ID()) == was {
			if err := w.continueFrom(ctx, was, p); err != nil {
				return err
			}
		}
		l, err := w.append(ctx, sealedDraft{draft: core.Draft{Subject: p.system(t.sys), Fact: p.joined(t.meta.system, next)}})
		if err != nil {
			return err
		}
		if err := t.fold(ctx); err != nil {
			return err
		}
		// A join by invitation may wait for the invitation's entry. The other proofs must take effect at once.
		if p.invitation == nil {
			if err := w.inEffect(ctx, []core.Ref{{Device: t.meta.self, Seq: l.Seq}}); err != nil {
				return err
			}
		}
		w.actor, _ = t.meta.user(t.sys, t.meta.self)
		w.sealer.actor = w.actor
		if p.invitation == nil {
			if err := w.succeed(ctx, was, p); err != nil {
				return err
			}
		}
		return w.close(ctx)
	})
}

// inheritRings seals to the new device the ring keys that the old device or the recovery keys can open. They are stored
// locally and not replicated.
func (t *tx) inheritRings(ctx context.Context, next *identity.Device, p *proof) error {
	keys, person := p.root.Rings, p.person
	if p.old != nil {
		keys = []identity.Key{p.old.Key()}
		actor, _ := t.sys.ActorOf(core.DeviceID(p.old.ID()))
		person = actor.Person
	}
	if p.removed != nil {
		keys = []identity.Key{p.removed.Key()}
		if d := t.sys.Devices[core.DeviceID(p.removed.ID())]; d != nil {
			person = d.Person
		}
	}
	actor := core.Actor{Person: person}
	if p := t.sys.Persons[person]; p != nil {
		actor.Org, actor.Roles = p.Org, p.Roles
	}
	rings, err := t.s.readableRings(ctx, t, t.sys)
	if err != nil {
		return err
	}
	for i := range rings {
		r := &rings[i]
		if !belongs(actor, r.For) {
			continue
		}
		key, ok, err := p.ringKey(ctx, t, r, keys)
		if err != nil {
			return err
		}
		if !ok {
			continue
		}
		sealed, err := identity.SealRingKey(key, []identity.Recipient{next.Recipient()})
		if err != nil {
			return err
		}
		if err := t.exec(ctx, `INSERT INTO ring_key (ring, sealed) VALUES (?, ?) ON CONFLICT (ring) DO UPDATE SET sealed = excluded.sealed`, ringID(r), sealed); err != nil {
			return err
		}
	}
	return nil
}

// ringKey returns a ring's key from a spare, or else from a grant that one of the keys opens.
func (p *proof) ringKey(ctx context.Context, t *tx, r *core.Ring, keys []identity.Key) (identity.Key, bool, error) {
	for _, key := range p.rings {
		if key.Recipient() == r.Recipient {
			return key, true, nil
		}
	}
	return t.s.openRing(ctx, t, r, keys...)
}

// settingBegun records the current key and when its use began, as "<device> <Unix seconds>".
const settingBegun = "identity.begun"

// rememberBeginning notes that this machine writes under a new key from now on.
func (t *tx) rememberBeginning(ctx context.Context) error {
	return t.set(ctx, settingBegun, fmt.Sprintf("%s %d", t.meta.self, t.now.Unix()))
}

// namer returns the key that names the successor. That is the current key or, if no peer has been seen since it was
// created, its predecessor. Peers admit only a device that a known key names.
func (t *tx) namer(ctx context.Context, present *identity.Device) (*identity.Device, error) {
	d := t.sys.Devices[core.DeviceID(present.ID())]
	if d == nil || d.Of.IsZero() {
		return present, nil
	}
	var text, device string
	if _, err := one(ctx, t, `SELECT value FROM setting WHERE key = ?`, []any{settingBegun}, &text); err != nil {
		return nil, err
	}
	var begun, cached int64
	if n, err := fmt.Sscanf(text, "%s %d", &device, &begun); n != 2 || err != nil || device != d.ID.String() {
		return present, nil // no record of when this key was created
	}
	if _, err := one(ctx, t, `SELECT coalesce(max(at), 0) FROM address`, nil, &cached); err != nil {
		return nil, err
	}
	if _, ok := t.sys.ActorOf(d.Of); !ok || cached > begun {
		return present, nil
	}
	keys, _ := t.s.locks.openAll(t.s.dir)
	for _, key := range keys {
		if core.DeviceID(key.ID()) == d.Of {
			return key, nil
		}
	}
	return present, nil
}
