package computer

import (
	"fmt"
	"time"

	"settle.example/settle/marketplace/core"
)

// OneDrive counts a deleted backup against its storage for binDays. With syncedDaily bytes a day, backups take 1 GB.
const (
	binDays     = 93
	syncedDaily = 10_000_000
)

func (p BackupPlan) dailyCopies() int { return int(max(1, syncedDaily/max(1, p.Size))) }

// CopiesOn returns how many backups have been made so far on the day of now.
func (p BackupPlan) CopiesOn(now time.Time) int {
	if core.DateOf(now) != core.DateOf(p.Made) {
		return 0
	}
	return p.Copies
}

// HasRoom reports whether the folder may have another backup yet. The day's first is always made, as is one that replaces
// a lost file. A synced folder's last of the day is left for closing.
func (p BackupPlan) HasRoom(on BackupOccasion, now time.Time) bool {
	switch made := p.CopiesOn(now); {
	case !p.Synced, made == 0, p.Digest == "":
		return true
	case on == OnOpenOrClose:
		return made < p.dailyCopies()
	default:
		return made < p.dailyCopies()-1 && now.Sub(p.Made).Abs() >= backupChangedAfter
	}
}

func (p BackupPlan) syncedSentence() string {
	often := "once a day"
	if n := p.dailyCopies(); n > 1 {
		often = fmt.Sprintf("up to %d times a day", n)
	}
	gigabytes := float64(max(syncedDaily, p.Size)*(binDays+BackupsKept)) / 1e9
	return fmt.Sprintf("Settle saves a backup in %s %s while your records change. It keeps one a day, up to %d. "+
		"The last one was made on %s. This folder is synced, so Settle makes fewer backups to save space. "+
		"If this computer is lost, you could lose your last working day’s changes, unless you have shared them. "+
		"Allow %.1f GB, because deleted backups can stay in the online recycle bin for %d days. Settle cannot tell if your storage is full.",
		p.Folder, often, BackupsKept, core.InstantOf(p.Made), gigabytes, binDays)
}
