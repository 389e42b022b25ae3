package sqlite

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Founding is the input for founding a system, including its first organisations and rent cap.
type Founding struct {
	System    string // the system's name
	Person    string // the founder's
	Org       string // code of the founder's organisation, one of Orgs
	Roles     core.Roles
	Rehearsal bool
	Orgs      []members.RecordOrganisation
	Cap       rooms.SetCap

	// Recovery is the path for the recovery keys; by default they wait in the data folder. Passphrase, if set, encrypts
	// the file.
	Recovery   string
	Passphrase string
}

// Found creates a system in dir, with this device as its first member, and opens it. The recovery file is written
// before the system is committed. It fails with Invalid if f is incomplete, and with Refused if dir already holds a
// system.
func Found(ctx context.Context, dir string, f Founding, o Options) (*Store, error) {
	s, err := foundIn(ctx, dir, f, o)
	return s, db.Explain(err)
}

func foundIn(ctx context.Context, dir string, f Founding, o Options) (*Store, error) {
	facts := rooms.SystemFounding{
		System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: f.Rehearsal, Orgs: f.Orgs, Cap: f.Cap,
	}
	if err := facts.Check(); err != nil {
		return nil, err
	}
	if err := refuseSharedRecovery(f.Recovery); err != nil {
		return nil, err
	}
	release, err := claimFolder(dir, o)
	if err != nil {
		return nil, err
	}
	defer release()
	if !Exists(dir) {
		if _, err := clearLostFile(ctx, dir, &identity.Invitation{}, o); err != nil {
			return nil, err
		}
	}
	s, err := openFile(dir, o)
	if err != nil {
		return nil, err
	}
	if err := s.found(ctx, facts, f); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func (s *Store) found(ctx context.Context, facts rooms.SystemFounding, f Founding) error {
	if s.Revision() != unseen {
		return hasSystem(s.dir)
	}
	self, err := s.newKey()
	if err != nil {
		return err
	}
	root := identity.NewSigningKey()
	facts.Device = core.DeviceID(self.ID())
	facts.Recipient = self.Recipient()
	facts.Roots = [][32]byte{root.PublicKey()}
	rand.Read(facts.Nonce[:]) // never fails: crypto/rand stops the program instead

	var saved string
	s.self.Store(self)
	err = s.begin(ctx, facts, func(system oplog.Hash, rings []identity.Key) (err error) {
		saved, err = s.saveRecovery(identity.Recovery{Name: f.System, Made: s.now(), System: system, Root: root, Rings: rings}, f)
		return err
	})
	if err != nil && saved != "" {
		err = errors.Join(err, os.Remove(saved)) // its system was never committed
	}
	return err
}

// saveRecovery writes a new system's recovery file, and returns its path. It never replaces another system's.
func (s *Store) saveRecovery(keys identity.Recovery, f Founding) (path string, err error) {
	switch earlier := s.Recovery().Path; {
	case f.Recovery == "" && earlier != "":
		path, err = earlier, fs.ErrExist
	case f.Recovery == "" && s.isKeyProtected():
		path = s.lockedRecoveryPath()
		var text []byte
		if text, err = identity.FormatRecovery(keys, f.Passphrase); err == nil {
			err = identity.SaveLockedRecovery(path, text, s.device())
		}
	default:
		path = cmp.Or(f.Recovery, s.plainRecoveryPath())
		err = identity.WriteRecovery(path, keys, f.Passphrase)
	}
	if err != nil {
		return "", recoveryError(err, path)
	}
	return path, nil
}

func recoveryError(err error, path string) error {
	switch {
	case errors.Is(err, identity.ErrWeakPassphrase):
		return passphraseError(err)
	case errors.Is(err, fs.ErrExist):
		return core.Errorf(core.Refused, "There is already a file at %s. It may be the recovery file for "+
			"another system. Move that file, or choose another location.", path)
	}
	return err
}

// begin writes the founding entries and the first rings in one transaction. Before the commit it calls keep, which
// saves the keys that must stay out of the database.
func (s *Store) begin(ctx context.Context, f rooms.SystemFounding, keep func(system oplog.Hash, rings []identity.Key) error) error {
	return s.writeFirst(ctx, f, func(t *tx, w *logWriter) error {
		var founding oplog.Link
		drafts := rooms.SystemFoundingDrafts(f)
		private, err := w.sealCommand(ctx, drafts)
		if err != nil {
			return err
		}
		for i, d := range drafts {
			l, err := w.append(ctx, sealedDraft{d, private[i]})
			if err != nil {
				return err
			}
			if i == 0 {
				founding = l
				// The fold asks whether this is the entry whose hash is the system's id.
				t.meta.system = l.Hash
				if err := t.exec(ctx, `UPDATE meta SET system = ? WHERE id = 1`, l.Hash); err != nil {
					return err
				}
			}
		}
		if err := t.fold(ctx); err != nil {
			return err
		}
		recovery, err := w.foundRings(ctx, f)
		if err != nil {
			return err
		}
		if err := t.fold(ctx); err != nil {
			return err
		}
		w.acted = true
		if err := w.close(ctx); err != nil {
			return err
		}
		return keep(founding.Hash, []identity.Key{recovery})
	})
}

// foundRings creates the first rings: the recovery ring, whose key it returns, the founder's, the leads' of their
// organisation, the coordinators', and the guardian's if the founder has that role.
func (w *logWriter) foundRings(ctx context.Context, f rooms.SystemFounding) (identity.Key, error) {
	w.actor, _ = w.t.sys.ActorOf(w.actor.Device)
	w.sealer.actor = w.actor
	of := core.Audience{Ring: core.RingRecovery, Org: f.Org}
	ring, recovery, err := identity.NewRing(identity.RingRecovery, oplog.ID{})
	if err != nil {
		return identity.Key{}, err
	}
	made := &core.RingMade{For: of, Recipient: ring.Public}
	if _, err := w.append(ctx, sealedDraft{draft: core.Draft{Subject: w.t.sys.ID, Fact: made}}); err != nil {
		return identity.Key{}, err
	}
	if err := w.t.fold(ctx); err != nil { // the other rings are sealed to the recovery ring too
		return identity.Key{}, err
	}
	for _, a := range []core.Audience{
		{Ring: core.RingPerson, Person: w.actor.Person},
		{Ring: core.RingLeads, Org: f.Org},
		{Ring: core.RingCoordinator},
		{Ring: core.RingGuardian, Org: f.Org},
	} {
		if _, _, err := w.sealer.ring(ctx, a); err != nil {
			return identity.Key{}, err
		}
	}
	return recovery, w.makeRings(ctx)
}

// writeFirst is write for a file that holds no system yet.
func (s *Store) writeFirst(ctx context.Context, f rooms.SystemFounding, act func(*tx, *logWriter) error) error {
	return s.transact(ctx, func(t *tx) error {
		if err := t.exec(ctx, `INSERT INTO meta (id, system, rehearsal, self, rules) VALUES (1, zeroblob(32), ?, ?, ?)`, f.Rehearsal, f.Device, rules); err != nil {
			return err
		}
		if err := t.beginNewFolder(ctx); err != nil {
			return err
		}
		if err := t.rememberMachine(ctx); err != nil {
			return err
		}
		w, err := t.openLog(ctx, s.device())
		if err != nil {
			return err
		}
		return act(t, w)
	}, db.Durable)
}

// Abandon closes the store and deletes its data and keys if this device asked to join and is not yet admitted.
// Otherwise it fails with Refused, so that nobody's work is deleted.
func (s *Store) Abandon(ctx context.Context) error {
	seq, err := s.Length(ctx)
	if err != nil {
		return err
	}
	admission, err := s.Admission(ctx, oplog.DeviceID(s.Device()))
	if err != nil {
		return err
	}
	if admission != AdmissionUnknown || seq != 1 || s.Device().IsZero() {
		return core.Errorf(core.Refused, "This computer has already joined the system. Nothing was deleted.")
	}
	var worked bool
	if err := s.readers.look(ctx, func(q querier) (err error) {
		worked, err = one(ctx, q, `SELECT 1 FROM former WHERE last > 1`, nil, nil)
		return err
	}); err != nil {
		return err
	}
	if worked {
		return core.Errorf(core.Refused, "Nothing was deleted, because this computer still has work from "+
			"before it was removed from the system. Wait for the computer to finish joining, or ask your Settle registrar "+
			"(who manages access) for a new invitation.")
	}
	if err := s.Close(); err != nil {
		return err
	}
	var errs []error
	for _, name := range []string{keysName, nextKeys, updateCopyName, fileName + "-wal", fileName + "-shm", fileName} {
		errs = append(errs, os.RemoveAll(filepath.Join(s.dir, name)))
	}
	return db.Explain(errors.Join(errs...))
}
