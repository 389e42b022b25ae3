package sqlite

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"path/filepath"
	"regexp"
	"sync"
	"sync/atomic"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Options configures a store. The zero value is ready to use.
type Options struct {
	// Now returns the current time; nil means the system clock. Set it only for a rehearsal system.
	Now func() time.Time
	// Passphrase decrypts this device's key if necessary, and encrypts new keys.
	Passphrase string
	// Vault stores the secrets of keys without a passphrase. It may be nil.
	Vault Vault
	// VaultForgets may be nil. If it reports that a folder outlives the vault's secrets, its key needs a passphrase:
	// without one, Open, Found, Join and Restore fail with Locked, on [core.FieldNewPassphrase].
	VaultForgets func(dir string) bool
	// MachineID identifies this machine, or is empty if unknown. A folder that moves to another machine needs a new
	// identity (see RenewalDue).
	MachineID string
	// DiskID may be nil. If it identifies the disk of a folder, that stands for MachineID: the disk follows its user
	// from one machine to the next.
	DiskID func(dir string) string
	// FirstSettings are the preferences of a folder that had no data. Existing folders keep theirs.
	FirstSettings map[string]string
	// Folder is this computer's folder for application data. Messages suggest it when a folder is unsuitable.
	Folder string
	// BeforeRemoving may be nil. It runs before a removal is decided, to take in what that member had shared.
	BeforeRemoving func(ctx context.Context, s *Store)
	// RefuseReal, if not nil, is the error with which Open, Join and Restore refuse a system that is no rehearsal,
	// before they write any entry. It keeps a set time away from real data.
	RefuseReal error
}

// Store holds one system in one folder and implements [query.Store]. It is safe for concurrent use. Call Close when
// done.
type Store struct {
	kept string // see Kept

	dir             string
	now             func() time.Time
	timeSet         bool       // now is not the system clock
	writer          chan *conn // holds the single writing connection while it is idle
	readers         readers
	file            *db.Writer // only for its methods that need no lock
	closed          chan struct{}
	closing         sync.Once
	locks           *keyLocks
	beforeRemoving  func(context.Context, *Store)
	machine         string       // see machineSum
	host            string       // the sum of MachineID, while machine is that of a disk
	copyExpires     atomic.Int64 // in Unix seconds; 0 without a copy from before an update
	suggestedFolder string       // see Misplaced
	moved           atomic.Bool  // the file was last opened on another machine

	self        atomic.Pointer[identity.Device] // nil while this device may not write
	opening     sync.Mutex                      // held while the key files are swapped and loaded
	cache       systemCache
	proofs      sync.Map // proofKey → proofResult
	keyring     keyring
	compromised compromisedRings
	ungranted   cache[ringAt, []identity.Recipient]
	fields      cache[openedKey, map[core.Field]string]
	people      fieldCache
	births      cache[birthKey, bool] // results of bornPast
	keptFolds   cache[core.ID, keptFold]
	rentReviews cache[rentReviewKey, keptRentReview]
	guestNights cache[string, keptNights] // by organisation
	imported    atomic.Pointer[keptStays]
	lateStays   atomic.Pointer[lateStays]
	removals    atomic.Pointer[knownRemovals]
	owners      atomic.Pointer[owners]
	rechecks    atomic.Pointer[sharedRechecks]
	safety      atomic.Pointer[safetyCache]
	mask        atomic.Pointer[ownMask]
	letters     letterCache
	diary       atomic.Pointer[openDiary]
	localView   atomic.Pointer[localView]
	owedAfter   atomic.Int64          // the cursor of Owed
	stalled     atomic.Pointer[error] // see stalledBy
	watch       watch
	disk        diskState
}

// Device is this device's id; zero where it has no key for the system.
func (s *Store) Device() core.DeviceID {
	if d := s.device(); d != nil {
		return core.DeviceID(d.ID())
	}
	return core.DeviceID{}
}

func (s *Store) device() *identity.Device { return s.self.Load() }

// Dir returns the folder that the store is kept in.
func (s *Store) Dir() string { return s.dir }

// Close ends subscriptions, waits for the running transaction and closes the file. The last process to close it deletes
// the WAL.
func (s *Store) Close() error {
	var err error
	s.closing.Do(func() {
		close(s.closed)
		s.watch.stop()
		c := <-s.writer
		err = errors.Join(s.readers.Close(), c.Close())
	})
	return db.Explain(err)
}

// committed updates the caches and notifies subscribers after a commit.
func (s *Store) committed(t *tx) {
	s.expireCopies()
	if t.meta.members != t.metaBefore.members {
		s.cache.put(t.system)
	}
	if t.erased {
		disk.ClearOutbox(s.dir)
	}
	if t.truncate {
		s.fields.clear()
		s.people.clear()
		s.keptFolds.clear()
		s.diary.Store(nil)
		s.rechecks.Store(nil)
	}
	if t.meta.revision != t.metaBefore.revision {
		s.watch.notify(t.meta.revision, changeOf(t.changed))
	}
}

// Identity returns the system's id and this device's key. The key is nil if the store is read-only.
func (s *Store) Identity(ctx context.Context) (oplog.Hash, *identity.Device, error) {
	var m meta
	err := s.readers.look(ctx, func(q querier) (err error) {
		m, err = readMeta(ctx, q)
		return err
	})
	return m.system, s.device(), err
}

// Length returns the number of entries in the local log.
func (s *Store) Length(ctx context.Context) (seq uint64, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		_, err := one(ctx, q, `SELECT device.seq FROM device JOIN meta ON meta.self = device.key`, nil, &seq)
		return err
	})
	return seq, err
}

// FormerKeys returns this machine's earlier keys, for decrypting what was sent to them.
func (s *Store) FormerKeys() (keys []identity.Key) {
	for _, path := range formerKeyDirs(s.dir) {
		if d, err := s.locks.open(path); err == nil {
			keys = append(keys, d.Key())
		}
	}
	return keys
}

// settingMachine is where the file remembers which machine it was last opened on.
const settingMachine = "machine"

// machineSum hashes a machine's id, so that backups do not reveal it.
func machineSum(id string) string {
	if id == "" {
		return ""
	}
	sum := sha256.Sum256([]byte("settle/machine/1" + id))
	return hex.EncodeToString(sum[:])
}

// errMoved is returned while the folder is not on the machine that created its key.
var errMoved = core.Errorf(core.Unavailable,
	"You cannot make changes yet, because Settle's data folder was moved or copied from another computer. "+
		"Open Settle, go to “This computer” and create a new key. Nothing will be lost.")

// checkMachine compares the machine with the one that the file remembers.
func (s *Store) checkMachine(ctx context.Context) error {
	if s.machine == "" {
		return nil
	}
	was, err := s.Setting(ctx, settingMachine)
	switch {
	case err != nil:
		return err
	case was == "", was == s.host:
		return s.SetSetting(ctx, settingMachine, s.machine)
	}
	s.moved.Store(was != s.machine)
	return nil
}

// rememberMachine records that the current key belongs to this machine.
func (t *tx) rememberMachine(ctx context.Context) error {
	if t.s.machine == "" {
		return nil
	}
	return t.set(ctx, settingMachine, t.s.machine)
}

var lockName = regexp.MustCompile(`^[a-z][a-z-]{0,30}$`)

// Lock takes a named lock, such as "replication", that excludes the other processes using the folder. ok is false if
// another holds it. The lock ends with release or with the process, even after a crash. A name has up to 31 characters
// from a to z and '-'.
func (s *Store) Lock(name string) (release func(), ok bool, err error) {
	if !lockName.MatchString(name) {
		return nil, false, core.Errorf(core.Invalid, "The name of a lock can only contain the letters a to z.")
	}
	return db.LockFile(filepath.Join(s.dir, name+".lock"))
}

// AwaitLock is like [Store.Lock], but waits for up to a minute.
func (s *Store) AwaitLock(ctx context.Context, name string) (release func(), ok bool, err error) {
	const retry = 50 * time.Millisecond
	for range time.Minute / retry {
		if release, ok, err = s.Lock(name); ok || err != nil {
			return release, ok, err
		}
		select {
		case <-ctx.Done():
			return nil, false, ctx.Err()
		case <-time.After(retry):
		}
	}
	return nil, false, nil
}

// Flush waits until all stored data is on disk. Commands do not need it: they are on disk when they return.
func (s *Store) Flush(ctx context.Context) error {
	if s.file.Sync() == nil {
		return nil
	}
	return s.write(ctx, func(*tx) error { return nil })
}

// FreeSpace returns how many bytes may still be written where the store is kept.
func (s *Store) FreeSpace() (uint64, error) { return db.FreeSpace(s.dir) }
