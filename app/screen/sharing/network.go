package sharing

import (
	"context"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/computer"
)

// Network is the page's backend. All methods except Set are called in the background.
type Network interface {
	// State returns the current sync status.
	State(ctx context.Context) (State, error)
	// Set changes how this computer is connected; it takes effect at once.
	Set(Connection)
	// AddAddress adds where another computer can be reached. It fails with Invalid for what is no address.
	AddAddress(ctx context.Context, address string) error
	// NewKey switches to a new device key and returns a summary.
	NewKey(ctx context.Context) (string, error)
	// JoinAgain rejoins after a revocation, with an invitation's file or else its code.
	JoinAgain(ctx context.Context, file, code string) error
	// Export saves a bundle in a new file and returns a sentence on what is in it.
	Export(ctx context.Context, file string, what Bundle, progress func(done, total int)) (string, error)
	// Import imports a bundle and returns a summary.
	Import(ctx context.Context, file string, progress func(done, total int)) (string, error)
}

// State is this computer's sync status.
type State struct {
	ui.Sharing
	Connection
	Troubles  []Trouble
	TroubleAt string // the address of the peer concerned, if known
	Problem   string // the sentence on why it is not connected at all
	Elsewhere bool   // another process on this folder holds the connection
	Listens   string // the listen address, or ""
	PortTaken bool
	Digits    string // that this computer's id begins with
	Joined    int    // entries of all computers that are here
	Machines  []Machine
}

// Connection is how this computer is to be connected.
type Connection struct {
	Apart    bool // networking is off, as in a demo
	Listen   bool // accept incoming connections
	Port     int
	Discover bool // use mDNS
	Managed  bool // the IT team has decided Listen and Discover
}

// Machine is another computer.
type Machine struct {
	Person, Org  string // whose it is; empty if it is not known here yet
	Mine         bool   // the user's
	AlwaysOn     bool
	Removed      bool
	Address      string
	Linked       bool
	InStep       bool
	Lacks, Owes  int // entries to fetch from it, and to send to it
	In, Out      uint64
	InRate, Rate float64 // bytes a second
	Seen         time.Time
	SeenHidden   bool // the user may not know when it was last seen
	TakesNothing bool // connected for a while, but accepts no entries

	ByFile bool           // changes reach it through a folder or by hand
	Route  computer.Route // by which it was last heard, if ever
	HasAll bool           // of the user's changes

	OwnRecordsOnly bool // so it is no copy of the user's work

	CutOff bool // it has an earlier version, so gets no changes
}

// Trouble is what keeps this computer from sharing.
type Trouble int

// The troubles.
const (
	Removed  Trouble = iota + 1 // this device is revoked
	Stranger                    // those reached have not heard of its invitation
	Foreign                     // those reached belong to another system
	Copied                      // another computer uses its key
	Full                        // the disk is full
	Newer                       // the protocol versions are incompatible
	Used                        // another computer joined with its invitation
)

// Bundle selects a bundle's content.
type Bundle struct {
	Since  string // a bundle from the recipient, to export only what it lacks; empty exports all
	Photos bool
}
