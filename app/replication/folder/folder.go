package folder

import (
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

// Every is the time between passes.
const Every = 30 * time.Second

// Transfer reads and writes transfer files.
type Transfer interface {
	// Open returns the bundle in a file that is for this computer.
	Open(ctx context.Context, file []byte) ([]byte, error)
	// Recipients are the computers that may read what is written here.
	Recipients(ctx context.Context) (sqlite.Recipients, error)
	// Seal encrypts a bundle for the full computers, in one file with the others' envelopes.
	Seal(plain []byte, to sqlite.Recipients, envelopes map[oplog.DeviceID][]byte) ([]byte, error)

	// Header describes what this computer holds now.
	Header(ctx context.Context) (Header, error)
	// Write writes everything but the end item. A header without heads is written alone.
	Write(ctx context.Context, w io.Writer, h Header, entries []oplog.Range, photos []core.BlobID, withList bool) error
	// Answer returns the same for the envelope that answers a partial computer's last list.
	Answer(ctx context.Context, to oplog.DeviceID, made time.Time, withPhotos bool) (sqlite.Answer, []byte, error)

	// ReadHeader fails with ErrNewer for a later format.
	ReadHeader(file []byte) (Header, error)
	// Import stores the photos, and the entries of the logs that from accepts. A nil from accepts all.
	Import(ctx context.Context, file []byte, from func(oplog.DeviceID) bool) error
	// ImportEnvelope stores nothing from a writer who is not known, unless the envelope shows it to be a full computer.
	ImportEnvelope(ctx context.Context, file []byte, isKnown bool) error
	// Receipt records what a member's header or list says that it holds.
	Receipt(ctx context.Context, h Header, hasList bool) error
}

// Errors of a [Transfer].
var (
	ErrNewer   = errors.New("the file is from a newer version")
	ErrDamaged = errors.New("the file is damaged")
	ErrStore   = errors.New("this computer's keys could not be read")

	ErrTooLarge = core.Errorf(core.Refused, "A host or volunteer has more records than one file can give them, so they are not getting changes. "+
		"Tell your Settle registrar (who manages access).")
)

// Folder shares one store's changes. Several, in any processes, may use the same store.
type Folder struct {
	store    *sqlite.Store
	transfer Transfer
	now      func() time.Time // the computer's own clock, never a practice system's
	disk     fileSystem
	watchdog watchdog
	saved    savedMemory // only used under the lock
}

// New returns the store's shared folder, whether or not one has been chosen.
func New(store *sqlite.Store, transfer Transfer, now func() time.Time) *Folder {
	return &Folder{store: store, transfer: transfer, now: now, disk: realDisk{}}
}

// Report is the result of a pass.
type Report struct {
	Path     string // empty if no folder has been chosen
	Readers  int    // other members' computers with a file that opens here
	Unopened int    // files that were written before their writers knew this computer
	Skipped  int    // damaged or oversized files
	Joining  bool   // this computer has not been admitted yet
	CaughtUp bool   // this computer holds all that a reader did
	Problem  string // what somebody should check, in sentences
	Failed   bool   // the problem stops changes from getting through
}

// Pass reads the folder, and then writes what is due. Problems with the folder are in the report, and are saved for Home.
func (f *Folder) Pass(ctx context.Context) (Report, error) { return f.run(ctx, writeIfDue) }

// Flush is a pass that always writes, for when Settle opens or closes. So it does not show whether a concern was waiting.
func (f *Folder) Flush(ctx context.Context) (Report, error) { return f.run(ctx, writeAlways) }

// Read is a pass that writes nothing.
func (f *Folder) Read(ctx context.Context) (Report, error) { return f.run(ctx, writeNever) }

// writing says when a pass writes.
type writing uint8

const (
	writeIfDue writing = iota
	writeAlways
	writeNever
)

func (f *Folder) run(ctx context.Context, when writing) (Report, error) {
	if path, err := f.Path(ctx); err != nil || path == "" {
		return Report{}, err
	}
	release, err := f.lock(ctx)
	if err != nil {
		return Report{}, err
	}
	defer release()
	path, err := f.Path(ctx) // it may have changed during the wait
	if err != nil || path == "" {
		return Report{}, err
	}
	report, _ := f.visit(ctx, path, when)
	if err := ctx.Err(); err != nil || when == writeNever { // it cannot tell whether a problem with writing has ended
		return report, err
	}
	return report, f.set(ctx, computer.SettingFolderProblem, report.Problem)
}

// pass is one visit to the folder.
type pass struct {
	*Folder
	*memory
	ctx  context.Context
	at   time.Time
	here standing

	unread       int  // files that could not be read this time
	recoveryFile bool // is in the folder
	withheld     bool
}

// visit makes a pass, and returns the error that cut it short as well as reporting it.
func (f *Folder) visit(ctx context.Context, path string, when writing) (Report, error) {
	p := &pass{Folder: f, memory: f.saved.load(f.store.Dir(), path), ctx: ctx, at: f.now().Round(0)}
	err := p.read()
	if err == nil && when != writeNever {
		var needed map[slot]bool
		needed, err = p.write(when == writeAlways)
		p.tidy(needed) // even after a failure, as it may free the space
	}
	saveErr := f.saved.save(f.store.Dir(), p.memory) // even after a failure, so that what was done is remembered
	err = cmp.Or(err, saveErr)
	return p.report(err), err
}

func (p *pass) refresh() (err error) {
	p.here, err = p.standing(p.ctx)
	return err
}

// lock waits for a pass by another window or command.
func (f *Folder) lock(ctx context.Context) (release func(), err error) {
	release, ok, err := f.store.AwaitLock(ctx, "folder")
	if !ok {
		return nil, cmp.Or(err, error(errBusy))
	}
	return release, nil
}

// Path returns the chosen folder, or "".
func (f *Folder) Path(ctx context.Context) (string, error) {
	return f.store.Setting(ctx, computer.SettingFolder)
}

// set saves a setting if it has changed.
func (f *Folder) set(ctx context.Context, key, value string) error {
	if was, err := f.store.Setting(ctx, key); err != nil || was == value {
		return err
	}
	return f.store.SetSetting(ctx, key, value)
}
