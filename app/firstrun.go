package app

import (
	"context"
	"errors"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/app/desktop/launch"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/setup"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

// firstRun is the backend of the first-run page.
type firstRun struct {
	a       *App
	invited *replication.Invitation // the one that was read last
	kept    string                  // the damaged file that joining replaced
}

var _ firstrun.Backend = (*firstRun)(nil)

// Found founds a system in the folder.
func (f *firstRun) Found(ctx context.Context, given firstrun.Founding) error {
	if !f.a.o.Now.IsZero() && !given.Rehearsal {
		return setup.NotRehearsal()
	}
	if err := f.release(); err != nil {
		return err
	}
	s, err := setup.Found(ctx, f.a.dir, f.a.reference, setup.Founding{
		System: given.System, Person: given.Person, Org: given.Org, Roles: given.Roles, Rehearsal: given.Rehearsal,
		Passphrase: given.Passphrase, Board: given.Board, OrgName: given.OrgName, Postcode: given.Postcode,
		RequireApproval: given.RequireApproval,
	}, f.options())
	if err != nil {
		return err
	}
	f.a.founded = true
	_, err = s.Do(context.WithoutCancel(ctx), arrivals.ChooseSteps{Short: true}) // the system exists by now
	return errors.Join(err, s.Close())
}

// Restore brings a backup back into the folder.
func (f *firstRun) Restore(ctx context.Context, given firstrun.Restoring, progress func(done, total int)) (string, error) {
	if err := f.release(); err != nil {
		return "", err
	}
	s, restored, err := sqlite.Restore(ctx, given.File, f.a.dir, sqlite.Restoring{
		Recovery: given.Recovery, Passphrase: given.Passphrase, AsRegistrar: given.AsRegistrar, Progress: progress, Options: f.options(),
		CheckOwner: given.CheckOwner,
	})
	if errors.Is(err, core.ErrLocked) {
		f.a.passphrase = "" // a wrong guess must not lock the next key
	}
	if err != nil {
		return "", err
	}
	if restored.Kept != "" {
		restored.Sentence += " " + setup.KeptAside(restored.Kept)
	}
	return restored.Sentence, s.Close()
}

// Unlock takes the passphrase that the folder is opened with from now on.
func (f *firstRun) Unlock(passphrase string) { f.a.passphrase = passphrase }

func (f *firstRun) options() sqlite.Options { return setup.Options(f.a.o.Now, f.a.passphrase) }

// Folder returns where the data is or will be.
func (f *firstRun) Folder() string { return f.a.dir }

// DeletedAtLogOff reports whether Windows may delete the folder.
func (f *firstRun) DeletedAtLogOff() bool { return setup.DeletedAtLogOff(f.a.dir) }

// EarlierCopy returns the copy from before the update, if this Settle is older than its data.
func (f *firstRun) EarlierCopy(err error) (path string, made time.Time) {
	if errors.Is(err, sqlite.ErrNewer) {
		path, made, _ = sqlite.CopyBeforeUpdate(f.a.dir)
	}
	return path, made
}

// KeyLost reports whether err means that this folder's key is damaged, or that the password store has lost its secret.
func (f *firstRun) KeyLost(err error) bool {
	return errors.Is(err, identity.ErrNoSecret) || errors.Is(err, identity.ErrDamaged)
}

// SetAside moves the data into a folder of its own, and returns that.
func (f *firstRun) SetAside() (string, error) {
	if err := f.release(); err != nil {
		return "", err
	}
	aside, err := moveAside(f.a.dir, "locked")
	if err == nil { // a usable recovery file must stay where Settle asks about it, and can lock it
		_ = os.Rename(filepath.Join(aside, sqlite.RecoveryName), filepath.Join(f.a.dir, sqlite.RecoveryName)) // there is rarely one
	}
	return aside, err
}

// Open opens the folder again and shows what it finds.
func (f *firstRun) Open() {
	f.a.window.SetContent(firstrun.Opening())
	f.a.open()
}

// release closes the store, and returns from the demo's folder so that no real system is ever put there.
func (f *firstRun) release() error {
	f.a.disconnect()
	if f.a.dirAfterDemo != "" {
		f.a.dir, f.a.dirAfterDemo, f.a.passphrase = f.a.dirAfterDemo, "", ""
	}
	if f.a.store == nil {
		return nil
	}
	if f.a.unlock != nil {
		f.a.unlock()
		f.a.unlock = nil
	}
	s := f.a.store
	f.a.store = nil
	return s.Close()
}

var _ firstrun.Offering = (*firstRun)(nil)

// Scheme returns where the IT team wants offers to go.
func (f *firstRun) Scheme() signup.Scheme { return setup.Scheme() }

// Now returns the time.
func (f *firstRun) Now() time.Time { return f.a.now() }

// OpenLink opens a web page or a new email.
func (f *firstRun) OpenLink(link *url.URL) error { return launch.Link(link.String()) }
