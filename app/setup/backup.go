package setup

import (
	"context"
	"os"
	"path/filepath"

	"settle.example/settle/marketplace/accesslog"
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
	if err = s.Backup(ctx, file, progress); err == nil && recorded {
		_ = s.SetSetting(ctx, today.HideSetting(today.StepBackup), "done") // otherwise Home only suggests another backup
	}
	return recorded, err
}
