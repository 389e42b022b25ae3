package computer

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
)

// The endings of backups' names.
const (
	soundEnding       = ".backup"
	damagedEnding     = ".damaged" + soundEnding
	unencryptedEnding = ".db" // up to 0.12.0
)

// NewBackupName returns a name for a backup that no other file has.
func NewBackupName(key core.DeviceID, now time.Time, damaged bool) string {
	ending := soundEnding
	if damaged {
		ending = damagedEnding
	}
	return fmt.Sprintf("settle-backup-%s-%.8s-%.6s%s", now.In(core.London).Format("2006-01-02-1504"), key, rand.Text(), ending)
}

func isDamaged(file string) bool     { return strings.HasSuffix(file, damagedEnding) }
func isUnencrypted(file string) bool { return strings.HasSuffix(file, unencryptedEnding) }

// IsDamaged reports whether the latest backup has damaged records.
func (p BackupPlan) IsDamaged() bool {
	return len(p.Files) > 0 && isDamaged(p.Files[len(p.Files)-1])
}

// dayAndKey is what a backup shares with those that it replaces. A restore changes the key, so restoring last week's
// backup by mistake does not replace this morning's.
func dayAndKey(file string) string {
	if isDamaged(file) {
		return damagedEnding
	}
	parts := strings.Split(filepath.Base(file), "-")
	if len(parts) != 8 {
		return file
	}
	date, key := parts[2:5], parts[6]
	return strings.Join(date, "") + key
}

// Surplus returns the encrypted backups in a folder that later ones have replaced. All of Files must be complete. Until
// there is a sound backup again, a damaged one only replaces another.
func (p BackupPlan) Surplus(folder string) (surplus []string) {
	kept := map[string]bool{}
	for _, file := range slices.Backward(p.Files) {
		switch day := dayAndKey(file); {
		case filepath.Dir(file) != folder, isUnencrypted(file):
		case p.IsDamaged() && !isDamaged(file):
		case kept[day] || len(kept) == BackupsKept:
			surplus = append(surplus, file)
		default:
			kept[day] = true
		}
	}
	return surplus
}

// Unencrypted returns the backups that earlier versions left in the chosen folder, oldest first.
func (p BackupPlan) Unencrypted() []string {
	return slices.DeleteFunc(slices.Clone(p.Files), func(file string) bool {
		return filepath.Dir(file) != p.Folder || !isUnencrypted(file)
	})
}

// BackupState is what decides whether older backups are still wanted.
type BackupState struct {
	RecoveryKept bool
	Partial      bool // the computer holds only its user's records
}

// Superseded returns the backups that the next one replaces at once: those that are unencrypted, or hold records that this
// computer has since dropped. The last unencrypted one of a full computer stays until the recovery file is somewhere safe,
// because no other backup would open if the computer were lost.
func (p BackupPlan) Superseded(now BackupState) []string {
	old := p.Unencrypted()
	switch {
	case now.Partial && !p.Partial:
		return slices.DeleteFunc(slices.Clone(p.Files), func(file string) bool { return filepath.Dir(file) != p.Folder })
	case now.RecoveryKept || len(old) == 0:
		return old
	}
	return old[:len(old)-1]
}

// IsUpgradeDue reports whether to make a backup at once, to replace such ones. After a problem it waits for the next usual
// backup, so that a folder whose files cannot be deleted does not fill up.
func (p BackupPlan) IsUpgradeDue(now BackupState) bool {
	return p.Problem == "" && (len(p.Superseded(now)) > 0 || len(p.Unencrypted()) > 0 && isUnencrypted(p.Files[len(p.Files)-1]))
}

// BackupOwner says whose computer made a backup.
type BackupOwner struct {
	Name      string
	LastSaved core.Instant
}

// Sentence is for someone who is about to restore the backup.
func (o BackupOwner) Sentence() string {
	name := cmp.Or(o.Name, "an unknown member")
	return "This backup is from the computer of " + name + ", and its last change was on " + o.LastSaved.String() + ". " +
		"Restoring it makes this computer theirs. If that is not you, use one of your own backups instead."
}
