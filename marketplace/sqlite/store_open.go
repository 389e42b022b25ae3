package sqlite

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/identity"
)

// Names in the data folder.
const (
	fileName = "settle.db"
	keysName = "keys"
)

// rules is the version of the folds and projections. Raise it when either changes, at most once per release. A file
// with another version is rebuilt when it is opened.
const rules = 31

// Open opens the system stored in dir. It fails with NotAMember if there is none, with Damaged if the file is corrupt,
// with Locked if the key's passphrase is missing or wrong, and with Unavailable if the folder, the disk, the vault or a
// newer schema prevents it.
func Open(ctx context.Context, dir string, o Options) (*Store, error) {
	if !Exists(dir) {
		return nil, noSystem(dir)
	}
	s, err := openFile(dir, o)
	if err != nil {
		return nil, db.Explain(err)
	}
	if err := s.start(ctx, o); err != nil {
		return nil, errors.Join(db.Explain(err), s.Close())
	}
	return s, nil
}

// Exists reports whether dir has a data file, readable or not.
func Exists(dir string) bool {
	info, err := os.Stat(filepath.Join(dir, fileName))
	return !errors.Is(err, fs.ErrNotExist) && (err != nil || info.Size() > 0)
}

// noSystem says why a folder without a data file cannot be opened.
func noSystem(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, keysName)); err == nil {
		return core.Errorf(core.Damaged, "The data file in %s is missing or empty. %s", dir, db.WaysBack)
	}
	return core.Errorf(core.NotAMember, "There is no Settle system in %s yet. "+
		"Set up a new system, join one with an invitation or restore a backup.", dir)
}

// openFile opens or makes the folder's file and brings its schema up to date.
func openFile(dir string, o Options) (*Store, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	if err := db.RefuseNetwork(dir); err != nil {
		return nil, err
	}
	if o.Passphrase == "" && o.locks(dir).forgetful && !Exists(dir) { // before anything is left in the folder
		return nil, needsPassphrase()
	}
	return openAt(filepath.Join(dir, fileName), dir, o)
}

// openAt is like openFile for the database at path, with the keys in dir.
func openAt(path, dir string, o Options) (*Store, error) {
	w, pool, err := openMigrated(path, o)
	if err != nil {
		return nil, err
	}
	s := &Store{
		dir: dir, timeSet: o.Now != nil, now: o.Now, writer: make(chan *conn, 1), readers: readers{pool}, file: w, closed: make(chan struct{}),
		locks: o.locks(dir), machine: machineSum(o.MachineID), suggestedFolder: o.suggestedFolder(),
		beforeRemoving: o.BeforeRemoving,
	}
	if s.now == nil {
		s.now = time.Now
	}
	s.writer <- &conn{Writer: w, numbers: newDeviceNumbers()}
	if o.DiskID != nil {
		if disk := o.DiskID(dir); disk != "" {
			s.machine, s.host = machineSum(disk), s.machine
		}
	}
	s.watch.init(s)
	s.watchCopies()
	return s, nil
}

// start loads the device key, rebuilds the projections of another version, and does what has become due.
func (s *Store) start(ctx context.Context, o Options) error {
	var m meta
	err := s.readers.look(ctx, func(q querier) (err error) {
		if m, err = readMeta(ctx, q); err != nil {
			return err
		}
		return checkTip(ctx, q, m.self)
	})
	if errors.Is(err, errNotFounded) {
		return noSystem(s.dir)
	}
	if err != nil {
		return err
	}
	if !m.rehearsal && o.RefuseReal != nil {
		return o.RefuseReal
	}
	s.discardLeftSnapshot()
	if err := s.openKeys(m.self); err != nil {
		return err
	}
	if err := s.leaveForgetfulVault(ctx); err != nil {
		return err
	}
	if !m.self.IsZero() {
		if err := s.checkMachine(ctx); err != nil {
			return err
		}
	}
	if m.rules != rules {
		if err := s.Rebuild(ctx); err != nil {
			return err
		}
	}
	err = s.write(ctx, func(t *tx) error {
		// Merely opening a rehearsal without its set time must end no host's turn.
		t.holdCalls = m.rehearsal && !s.timeSet
		if err := t.advanceTime(ctx); err != nil {
			return err
		}
		if err := t.noteUpgrade(ctx); err != nil {
			return err
		}
		return t.closeWithDuties(ctx)
	})
	if db.IsFull(err) { // the data can still be read
		return nil
	}
	if err != nil {
		return err
	}
	if err := s.repairClockAlone(ctx); err != nil {
		return err
	}
	s.announceRecoveryKept(ctx)
	return nil
}

// openKeys loads this device's key. If the key is missing or belongs to another device, the store is read-only.
func (s *Store) openKeys(self core.DeviceID) error {
	if self.IsZero() {
		return nil
	}
	s.opening.Lock()
	defer s.opening.Unlock()
	if err := swapKeys(s.dir, self); err != nil {
		return err
	}
	key, err := s.locks.open(filepath.Join(s.dir, keysName))
	switch userErr := (*core.Error)(nil); {
	case errors.Is(err, identity.ErrNoDevice):
		return nil
	case errors.As(err, &userErr):
		return userErr
	case err != nil:
		e := core.Errorf(core.Damaged, "Settle cannot read this computer's security key (%s). "+
			"Restore a backup using the recovery file, or ask your Settle registrar (who manages access) to invite you again.", err)
		e.Err = err
		return e
	case core.DeviceID(key.ID()) == self:
		s.self.Store(key)
	}
	return nil
}

// checkTip checks that the local log ends at its recorded tip.
func checkTip(ctx context.Context, q querier, self core.DeviceID) error {
	if self.IsZero() {
		return nil
	}
	var ends bool
	found, err := one(ctx, q, `SELECT entry.hash = device.hash OR device.seq = 0 FROM device LEFT JOIN entry ON entry.id = device.id << 40 | device.seq
		WHERE device.key = ?`, []any{self}, &ends)
	if err == nil && (!found || !ends) {
		return db.ErrDamaged
	}
	return err
}
