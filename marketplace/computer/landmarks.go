package computer

import "settle.example/settle/marketplace/core"

// Landmarks are the places in the logs that decide what a transfer file must hold, and how soon.
type Landmarks struct {
	// News is each log's last entry that could not be a concern. Hurrying for a later one would show that it was written.
	News map[core.DeviceID]uint64
	// Removals is how far a computer must hold each log to know of every removed computer and withdrawn invitation.
	Removals      map[core.DeviceID]uint64
	RecentRemoval bool                   // the last of those is under 60 days old
	FreshRemoval  bool                   // it is under a day old, so it is probably still on its way to anyone who lacks it
	Managers      map[core.DeviceID]bool // the computers whose logs decide who is a member
	RemovedAt     map[core.DeviceID]core.Instant
	Demoted       []core.ID    // members who have lost their last full role; that counts as a removal
	RemovedItself bool         // this computer did, so it must still pass that on
	LastSaved     core.Instant // the time of this computer's last entry; zero in a practice system, whose time may be set
	IsOnlyFull    bool         // no other computer holds whole logs
	WasRestored   bool         // and it has yet to catch up
	Erased        int          // entries whose details have been erased
}
