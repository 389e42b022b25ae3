package computer

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
)

func TestASyncedFolderGetsABackupEachDayWithinItsStatedSpace(t *testing.T) {
	start := time.Date(2027, time.February, 1, 8, 0, 0, 0, time.UTC)
	for size, space := range map[int64]int64{400_000: 1e9, 4_300_000: 1e9, 10e6: 1e9, 40e6: 4e9} {
		for _, on := range []BackupOccasion{OnRoutineCheck, OnOpenOrClose} {
			p, written := BackupPlan{Synced: true, Size: size, Digest: "earlier"}, int64(0)
			for day := range binDays + BackupsKept {
				morning := start.AddDate(0, 0, day)
				for now := morning; now.Sub(morning) < 10*time.Hour; now = now.Add(BackupCheckInterval) {
					if p.HasRoom(on, now) {
						p.Copies, p.Made = p.CopiesOn(now)+1, now
						written += size
					}
				}
				expect.AtLeast(t, p.CopiesOn(morning), 1, size)
				expect.Equal(t, p.HasRoom(OnOpenOrClose, p.Made), on == OnRoutineCheck && size <= 5e6, size, "is one left for closing?")
			}
			expect.AtLeast(t, space, written, size)
		}
	}
	expect.Contains(t, BackupPlan{Folder: "OneDrive", Synced: true, Size: 40e6}.Sentence(), "Allow 4.0 GB")
}
