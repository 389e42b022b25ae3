package autobackup

import (
	"context"
	"os"
	"path/filepath"

	"settle.example/settle/marketplace/sqlite"
)

// RecoveryWarning is empty unless the recovery file is in a folder of backups, directly inside it or above it.
func RecoveryWarning(backups string) string {
	var folders []string
	for last, at := "", backups; at != last; last, at = at, filepath.Dir(at) {
		folders = append(folders, at)
	}
	inside, _ := os.ReadDir(backups) // the backup itself reports a folder that cannot be read
	for _, entry := range inside {
		if entry.IsDir() {
			folders = append(folders, filepath.Join(backups, entry.Name()))
		}
	}
	for _, folder := range folders {
		if _, err := os.Lstat(filepath.Join(folder, sqlite.RecoveryName)); err == nil {
			return "The recovery file is in " + folder + ", with your backups. Anyone who found both could read everything. " +
				"Move the recovery file to a separate USB stick, or print it and then delete it."
		}
	}
	return ""
}

// checkRecovery never stops a backup, because losing the records would be worse.
func checkRecovery(ctx context.Context, folder string) string {
	var warning string
	err := watch(ctx, folder, func(func() error) error {
		warning = RecoveryWarning(folder)
		return nil
	})
	if err != nil { // the abandoned work may still set it
		return ""
	}
	return warning
}
