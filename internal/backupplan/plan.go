// Package backupplan keeps this computer's choice of automatic backups, and says when a backup is due.
//
// The plan is a file in the data folder, not a setting, so no backup contains it. It survives a new key or a restore in
// the same folder. A new computer starts without one, and never writes to or deletes from the old computer's folder.
package backupplan

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/marketplace"
)

// FileName is the plan's name in the data folder.
const FileName = "backups.json"

// Keep is how many backups are kept. Age is ignored, so that a wrong date cannot delete them.
const Keep = 7

const (
	retryAfter   = time.Hour
	changedAfter = 20 * time.Hour     // under a day, so that an early start does not miss one
	idleAfter    = 7 * 24 * time.Hour // so that erased and expired details leave an idle computer's backups too
)

// Plan is where automatic backups go, and how they have gone so far.
type Plan struct {
	System  [32]byte  // a data folder can be reused for another system
	Folder  string    // empty while they are off
	Files   []string  // the paths that this computer has written, oldest first; nothing else is ever deleted
	Made    time.Time // of the latest complete backup
	Digest  string    // of the records in it
	Checked time.Time
	Problem string // why the latest attempt failed, and what to do
}

// Read returns a data folder's plan. Backups are off if it is missing or damaged, and Home then asks for them.
func Read(dir string, system [32]byte) Plan {
	var p Plan
	text, err := os.ReadFile(filepath.Join(dir, FileName))
	if err != nil || json.Unmarshal(text, &p) != nil || p.System != system {
		return Plan{System: system}
	}
	return p
}

// MayBeDue reports whether the records are worth comparing. Time counts both ways, as the clock may have been wrong.
func (p Plan) MayBeDue(now time.Time) bool {
	return p.Folder != "" && now.Sub(p.Checked).Abs() >= retryAfter && now.Sub(p.Made).Abs() >= changedAfter
}

// Outdated reports whether the latest backup needs a successor, given the present digest of the records.
func (p Plan) Outdated(now time.Time, digest string) bool {
	return digest != p.Digest || now.Sub(p.Made).Abs() >= idleAfter
}

// Sentence describes the plan, apart from any problem. It is empty while backups are off.
func (p Plan) Sentence() string {
	if p.Folder == "" {
		return ""
	}
	return fmt.Sprintf("Settle saves a backup in %s each day that your records change, and keeps the latest %d. "+
		"The last one was made on %s.", p.Folder, Keep, marketplace.InstantOf(p.Made))
}
