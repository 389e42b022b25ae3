package firstrun

import (
	"context"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// Backend does what a person chooses here. Its methods are called in the background, Unlock, Open and Folder on the UI
// goroutine.
type Backend interface {
	Offering
	ui.Preferences
	// Found founds a system in the folder.
	Found(ctx context.Context, f Founding) error
	// DemoAs prepares the demo for one role, in a folder of its own, which Open then shows. It is kept between visits.
	DemoAs(ctx context.Context, role core.Roles, progress func(done, total int)) error
	HasDemo() bool
	DiscardDemo(ctx context.Context) error
	// Restore restores a backup and returns a notice for the user.
	Restore(ctx context.Context, r Restoring, progress func(done, total int)) (sentence string, err error)
	// ReadInvitation and ParseInvitation read an invitation from a file, or from what was typed. They fail with one
	// sentence on what is wrong.
	ReadInvitation(ctx context.Context, path string) (Invitation, error)
	ParseInvitation(ctx context.Context, text string) (Invitation, error)
	// Join starts joining with the last invitation read. Open then shows the progress.
	Join(ctx context.Context) error
	// KeptAside says where Join has put a damaged data file that it replaced, or returns "".
	KeptAside() string
	// ReadBundle, SaveBundle and AddAddress help a computer that joins to reach the others; the sentences say what the
	// bundle brought, or holds.
	ReadBundle(ctx context.Context, file string, progress func(done, total int)) (sentence string, err error)
	SaveBundle(ctx context.Context, folder string, progress func(done, total int)) (sentence string, err error)
	AddAddress(ctx context.Context, address string) error
	// UseFolder asks to join through a shared folder.
	UseFolder(ctx context.Context, path string) error
	// StopJoining deletes what joining created.
	StopJoining(ctx context.Context) error
	// Folder returns where the data is or will be.
	Folder() string
	// DeletedAtLogOff reports whether the operating system may delete the folder when its user logs off.
	DeletedAtLogOff() bool
	// EarlierCopy returns a backup that may open although the folder failed with err, or "".
	EarlierCopy(err error) (path string, made time.Time)
	// KeyLost reports whether err means that the folder's secret has gone from the password store.
	KeyLost(err error) bool
	// SetAside moves data that nobody can unlock out of the way, and returns where it is now.
	SetAside() (string, error)
	// Unlock takes the passphrase that the folder is opened with from now on.
	Unlock(passphrase string)
	// Open opens the folder and shows what it holds.
	Open()
}

// Founding is what a person gives to found a system.
type Founding struct {
	System, Person, Org string
	Roles               core.Roles
	Rehearsal           bool
	Passphrase          string

	Board             string
	OrgName, Postcode string // instead of Org, for an organisation that is not listed

	RequireApproval bool // of hosts and volunteers
}

// Restoring is what a person gives to restore a backup.
type Restoring struct {
	File                 string
	Recovery, Passphrase string
	AsRegistrar          bool // because no registrar is left
	// CheckOwner is told whose backup it is before anything changes, and stops the restore by failing.
	CheckOwner func(computer.BackupOwner) error
}
