package replication

import (
	"errors"
	"time"

	"settle.example/settle/app/replication/folder"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Contents is the header of a bundle: a file that carries entries and photos without a network. DESIGN.md has its bytes.
type Contents struct {
	Version int // of the format
	System  oplog.Hash
	From    oplog.DeviceID // the device that made it
	Made    time.Time      // in whole seconds
	Entries uint64         // that it holds
	Photos  int
	Held    []oplog.Held // the exporter's heads, ordered by device
	Shown   []uint64     // the first eight bytes of the exporter's photo ids, ascending
}

// IsOutdated reports whether an earlier version of Settle made the bundle. That version cannot open this one's.
func (c *Contents) IsOutdated() bool { return c.Version < bundleVersion }

func newContents(system oplog.Hash, from oplog.DeviceID) Contents {
	return Contents{Version: bundleVersion, System: system, From: from, Made: time.Now().UTC().Truncate(time.Second)}
}

// head returns how far the exporter held a log.
func (c *Contents) head(log oplog.DeviceID) oplog.Held { return (*folder.Header)(c).Head(log) }

// Bounds of a bundle.
const (
	maxHeld    = oplog.MaxDevices
	maxShown   = 1 << 17
	maxBlob    = 2 << 20
	appendSize = 4 << 20 // bodies and private parts that are stored in one transaction
)

// Progress receives the progress of a long job. It is called from the job's goroutine and must be quick.
type Progress func(done, total int)

// Errors of bundles.
var (
	errNoBundle = core.Errorf(core.Invalid, "This is not a Settle transfer file. "+
		"Choose the transfer file that was saved on the other computer.")
	errTorn = core.Errorf(core.Damaged, "This transfer file is damaged or incomplete, so Settle could not "+
		"import all of it. Copy the file again, then import the new copy.")
	errNotForHere = core.Errorf(core.NotAllowed, "This transfer file cannot be opened on this computer. "+
		"If you have already joined, your invitation may have been withdrawn or this computer removed. "+
		"Before you do any more work, check with your Settle registrar (who manages access). "+
		"If you still have access, give the sender a transfer file from this computer, then ask for a new file. "+
		"If you are still joining, you need the transfer file "+
		"that was made for your invitation. If there is none, ask for a new invitation with its own transfer file.")
	errNotForHost = core.Errorf(core.NotAllowed, "This transfer file cannot be opened on this computer. "+
		"You can only import files from a recruitment lead or someone else who runs the scheme, not from another host or volunteer. "+
		"If it came from a lead, give them a transfer file from this computer, then ask for a new file. "+
		"If that does not work, ask your Settle registrar (who manages access) whether this computer has been removed.")
	errForeign = core.Errorf(core.Refused, "This transfer file belongs to a different Settle system. "+
		"Nothing has been imported.")
	errNewer = core.Errorf(core.Invalid, "This transfer file was saved in a newer version of Settle. "+
		"Install the latest version, then import the file again.")
)

// decryptError turns an error of decryption into one for a person.
func decryptError(err error, reading bool) error {
	switch {
	case errors.Is(err, identity.ErrNotForYou):
		return errNotForHere
	case errors.Is(err, identity.ErrDamaged) && !reading:
		return errNoBundle
	case errors.Is(err, identity.ErrDamaged):
		return errTorn
	}
	return err
}

// unreadable wraps a file error in a sentence for a person.
func unreadable(err error, sentence string) error {
	if err == nil {
		return nil
	}
	e := core.Errorf(core.Unavailable, "%s", sentence)
	e.Err = err
	return e
}
