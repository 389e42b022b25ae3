package setup

import (
	"context"
	"runtime"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// Options returns the options for opening, founding or restoring: the OS keyring if any, the passphrase if not empty,
// and now as the current time if not zero.
func Options(now time.Time, passphrase string) sqlite.Options {
	o := sqlite.Options{Passphrase: passphrase, Vault: Keyring(), MachineID: machineID()}
	o.DiskID, o.FirstSettings, o.VaultForgets = diskID, firstSettings(runtime.GOOS), NeedsPassphrase
	o.BeforeRemoving = replication.ReadBeforeRemoving
	if dir, err := Folder(); err == nil {
		o.Folder = dir
	}
	if !now.IsZero() {
		o.Now, o.RefuseReal = func() time.Time { return now }, NotRehearsal()
	}
	return o
}

// Open opens the system in dir. Only a rehearsal accepts a set time; a real system is refused before anything is
// written. It fails as sqlite.Open does, and with Refused.
func Open(ctx context.Context, dir string, o sqlite.Options) (*sqlite.Store, error) {
	if o.Now != nil {
		o.RefuseReal = NotRehearsal()
	}
	return sqlite.Open(ctx, dir, o)
}

// NotRehearsal says that the time of a real system cannot be set.
func NotRehearsal() error {
	return core.Errorf(core.Refused, "You can only set the time in a practice system, and this is a real "+
		"system. Remove --now.")
}
