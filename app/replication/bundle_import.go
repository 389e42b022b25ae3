package replication

import (
	"bufio"
	"context"
	"errors"
	"os"

	"settle.example/settle/app/invite"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Importing says how a bundle is opened.
type Importing struct {
	// With is an invitation whose holder the bundle was made for; nil where the device's own keys open it.
	With     *Invitation
	Progress Progress
}

// Imported says what a bundle brought.
type Imported struct {
	Contents
	New       int // entries that were not here
	NewPhotos int
	NewParts  int // private parts that were owed
	Faults    int // runs that did not verify and were skipped
	Forks     int // logs that are now known to have two histories
	Gaps      int // runs whose preceding entries are missing

	GaveWay bool // it brought another history of this device's log: see sqlite.Store.GiveWay
	Removed bool // it brought new entries, but the computer that made it has been removed
}

// Import stores a bundle's new contents, with the same checks as for the network. What was stored before a failure
// stays. It fails with a sentence for a person if the file is no bundle, is truncated, belongs to another system or is
// not for this device.
func Import(ctx context.Context, store *sqlite.Store, file string, o Importing) (Imported, error) {
	keys, err := keysOf(ctx, store, o.With)
	if err != nil {
		return Imported{}, err
	}
	if err := SharedFolder(store, nil).CheckCarried(ctx, file); err != nil {
		return Imported{}, err
	}
	open := func(use func(*bufio.Reader, Contents) error) error { return withBundle(ctx, store, file, keys, use) }
	info, err := os.Stat(file)
	i := importer{ctx: ctx, store: store, o: o}
	if err = i.take(open, err == nil && disk.IsOrdinaryFile(info.Mode())); err != nil {
		return i.done, err
	}
	if err := store.NoteVersion(ctx, i.done.IsOutdated(), i.done.Made, i.done.From); err != nil {
		return i.done, err
	}
	maker, err := store.Admission(ctx, i.done.From)
	i.done.Removed = i.done.New > 0 && maker == sqlite.AdmissionRevoked
	return i.done, err
}

// Inspect reads a bundle's header and stores nothing. It fails as Import does, but does not check the rest of the file.
func Inspect(ctx context.Context, store *sqlite.Store, file string, with *Invitation) (Contents, error) {
	var contents Contents
	keys, err := keysOf(ctx, store, with)
	if err != nil {
		return contents, err
	}
	err = withBundle(ctx, store, file, keys, func(_ *bufio.Reader, c Contents) error {
		contents = c
		return nil
	})
	return contents, err
}

func withBundle(ctx context.Context, store *sqlite.Store, file string, keys []identity.Key, f func(*bufio.Reader, Contents) error) (err error) {
	in, err := os.Open(file)
	if err != nil {
		return unreadable(err, "The transfer file cannot be read. Check that the USB stick is plugged in, then choose the "+
			"file again.")
	}
	defer func() { _ = in.Close() }() // it is only read
	watched := &disk.Reader{From: in}
	defer func() {
		if watched.Err != nil {
			err = computer.Unreadable(file, watched.Err)
		}
	}()

	r, err := decryptBundle(invite.RecordsIn(watched), keys)
	if errors.Is(err, identity.ErrNotForYou) {
		if self, _ := store.Admission(ctx, oplog.DeviceID(store.Device())); self == sqlite.AdmissionPartial {
			return errNotForHost
		}
	}
	if err != nil {
		return decryptError(err, false)
	}
	c, err := readContents(r)
	if err != nil {
		return err
	}
	system, _, err := store.Identity(ctx)
	if err != nil {
		return err
	}
	if c.System != system {
		return errForeign
	}
	return f(r, c)
}

// keysOf returns the keys that may open a bundle here.
func keysOf(ctx context.Context, store *sqlite.Store, with *Invitation) ([]identity.Key, error) {
	_, self, err := store.Identity(ctx)
	if err != nil {
		return nil, err
	}
	var keys []identity.Key
	if self != nil {
		keys = append(keys, self.Key())
	}
	keys = append(keys, store.FormerKeys()...) // the exporter may not know the new key
	if with != nil {
		opening, err := with.OneUse.Opening()
		if err != nil {
			return nil, err
		}
		keys = append(keys, opening)
	}
	j, err := joining(ctx, store)
	return append(keys, j.opening), err
}
