package computer

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/marketplace/core"
)

// BackupPlanFile is the plan's name in the data folder.
const BackupPlanFile = "backups.json"

// BackupSubfolder is created only when a folder is chosen. So nothing is written to an unmounted drive's empty folder, or to
// somebody else's USB stick that gets the same drive letter.
const BackupSubfolder = "Settle backups"

// BackupsKept is how many backups are kept, each the last of its day. Age is ignored, so that a wrong date cannot delete them.
const BackupsKept = 7

// BackupCheckInterval is how often a running program asks whether a backup is due.
const BackupCheckInterval = 5 * time.Minute

const (
	backupChangedAfter = time.Hour - BackupCheckInterval
	backupIdleAfter    = 7 * 24 * time.Hour // so that erased and expired details leave an idle computer's backups too
	maxQuickBackup     = 32 << 20           // the bytes that are worth copying after each change
)

// BackupOccasion is why a program asks whether a backup is due.
type BackupOccasion uint8

// The occasions.
const (
	OnRoutineCheck BackupOccasion = iota // a regular check, or the end of a settlectl command
	OnOpenOrClose                        // hiding the window counts, because logging off Windows ends Settle without a signal
	OnFolderChosen                       // the user has chosen a folder, which always gets a backup
)

// BackupPlan is where automatic backups go, and how they have gone so far.
//
// It is a file in the data folder, not a setting, so no backup contains it. It survives a new key or a restore in the
// same folder. A new computer starts without one, and never writes to or deletes from the old computer's folder.
type BackupPlan struct {
	System  [32]byte  // a data folder can be reused for another system
	Folder  string    // empty while they are off
	Files   []string  // the paths that this computer has written, oldest first; nothing else is ever deleted
	Made    time.Time // of the latest complete backup
	Digest  string    // of the records in it
	Size    int64     // of its file
	Checked time.Time
	Entries uint64 // that this computer held when it checked
	Problem string // why the latest attempt failed, and what to do
	Synced  bool   // a program such as OneDrive uploads the folder
	Local   bool   // the folder would be lost with this computer
	Partial bool   // the backups hold only the user's own records
	Copies  int    // how many were made on the day of the latest
}

// ReadBackupPlan returns a data folder's plan. Backups are off if it is missing or damaged, and Home then asks for them.
func ReadBackupPlan(dir string, system [32]byte) BackupPlan {
	var p BackupPlan
	text, err := os.ReadFile(filepath.Join(dir, BackupPlanFile))
	if err != nil || json.Unmarshal(text, &p) != nil || p.System != system {
		return BackupPlan{System: system}
	}
	return p
}

// MayBeDue reports whether the records are worth comparing. Time counts both ways, as the clock may have been wrong.
func (p BackupPlan) MayBeDue(on BackupOccasion, now time.Time, entries uint64) bool {
	switch waited := now.Sub(p.Checked).Abs(); {
	case p.Folder == "":
		return false
	case on == OnOpenOrClose, entries != p.Entries && p.Size <= maxQuickBackup:
		return true
	case p.Problem != "":
		return waited >= BackupCheckInterval
	default:
		return waited >= backupChangedAfter
	}
}

// Outdated reports whether the latest backup needs a successor, given the present digest of the records.
func (p BackupPlan) Outdated(now time.Time, digest string) bool {
	return digest != p.Digest || now.Sub(p.Made).Abs() >= backupIdleAfter
}

// Sentence describes the plan, apart from any problem. It is empty while backups are off.
func (p BackupPlan) Sentence() string {
	if p.Folder == "" {
		return ""
	}
	said := p.usualSentence()
	if p.Synced {
		said = p.syncedSentence()
	}
	if p.Local {
		said += " This folder is on this computer, so the backups would be lost with it."
	}
	if old := p.Unencrypted(); len(old) > 0 {
		said += " " + filepath.Base(old[len(old)-1]) + " is from an earlier version, and is not encrypted. " +
			"Settle will delete it once your scheme’s recovery file has been moved or printed."
	}
	return said
}

func (p BackupPlan) usualSentence() string {
	often := "every 5 minutes"
	if p.Size > maxQuickBackup {
		often = "every hour"
	}
	return fmt.Sprintf("Settle saves a backup in %s %s while your records change, and when it closes. "+
		"It keeps one a day, up to %d. The last one was made on %s.", p.Folder, often, BackupsKept, core.InstantOf(p.Made))
}
