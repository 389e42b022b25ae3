package setup

import (
	"context"
	"os"
	"path/filepath"

	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// Backup records a backup in the access log and then makes it, so that the file has everything that this computer has.
// A computer that cannot save changes needs its backup most, so the file is made even if it cannot be recorded.
func Backup(ctx context.Context, s *sqlite.Store, file string, progress sqlite.Progress) (recorded bool, err error) {
	_, noFile := os.Lstat(file)
	if _, noFolder := os.Stat(filepath.Dir(file)); noFile != nil && noFolder == nil { // otherwise the backup is refused
		recorded = accesslog.Export{File: accesslog.Backup}.Record(ctx, s) == nil
	}
	last := core.Ref{Device: s.Device()}
	if last.Seq, err = s.Length(ctx); err != nil {
		return recorded, err
	}
	if err = s.Backup(ctx, file, progress); err != nil {
		return recorded, err
	}
	// If either of these fails, Home only suggests another backup.
	if recorded {
		_ = s.SetSetting(ctx, today.HideSetting(today.StepBackup), "done")
	}
	if !savefile.Within(file, s.Dir()) && !savefile.OnThisComputer(filepath.Dir(file)) {
		_ = s.NoteBackup(ctx, last)
	}
	return recorded, nil
}
