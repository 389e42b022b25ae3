package today

import (
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// Uncopied is this computer's work that is not known to be on another computer or in a backup.
type Uncopied struct {
	Since     core.Instant // when the oldest was saved; zero if there is none
	Connected core.Instant // the last connection, if that was under a version that kept no receipts
	Alone     bool         // there is no other computer
	Never     bool         // no backup has been made away from this computer
	Problem   string       // with automatic backups
	Damaged   bool         // the latest of those has damaged records

	Recovery          computer.Recovery
	RecoveryUnheardOf bool // for a registrar with backups: it may still be on the founder's computer

	Automatic  bool            // backups are on
	NotResumed bool            // a backup was recently restored on this new computer, and they have never been on here
	OldKeys    []core.DeviceID // of the computer that made that backup, until they are removed
}
