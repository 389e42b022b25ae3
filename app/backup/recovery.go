package backup

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"

	"settle.example/settle/app/savefile"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// MoveRecovery moves the recovery file from the data folder to one that has no copy of the data, and returns its new path.
func MoveRecovery(ctx context.Context, s *sqlite.Store, folder string) (string, error) {
	to, err := recoveryPathIn(ctx, s, folder)
	if err != nil {
		return "", err
	}
	return to, s.ReleaseRecovery(ctx, func(text []byte) error { return saveRecovery(ctx, to, text) })
}

// RenewRecovery saves a new recovery file in such a folder. It returns its path, and what the registrar must do next.
func RenewRecovery(ctx context.Context, s *sqlite.Store, folder string) (path, next string, _ error) {
	to, err := recoveryPathIn(ctx, s, folder)
	if err != nil {
		return "", "", err
	}
	number, err := s.RenewRecovery(ctx, func(text []byte) error { return saveRecovery(ctx, to, text) })
	return to, "The new recovery file has been saved as " + to + ". Its number is " + number + ". Keep it in a safe, away from this " +
		"computer. It opens your backups from now on, but not earlier ones. Your colleagues will be asked whether to use it for theirs.", err
}

func recoveryPathIn(ctx context.Context, s *sqlite.Store, folder string) (string, error) {
	folder, err := filepath.Abs(folder)
	var risk string
	switch {
	case err != nil:
		return "", err
	case savefile.Within(folder, s.Dir()):
		risk = "In Settle’s data folder, the recovery file would be lost with this computer."
	case savefile.InSharedFolder(ctx, s, folder):
		risk = "In the shared folder, any member could use the recovery file to read everything."
	case disk.SyncedBy(folder) == disk.TeamLibrary:
		risk = disk.RecoveryFileRisk(folder)
	case hasBackups(folder):
		risk = "This folder has your backups. Anyone who found the recovery file with them could read everything."
	default:
		return filepath.Join(folder, sqlite.RecoveryName), nil
	}
	return "", core.Errorf(core.Refused, "%s Choose somewhere else, such as a separate USB stick.", risk)
}

func hasBackups(folder string) bool {
	_, err := os.Stat(filepath.Join(folder, computer.BackupSubfolder))
	return err == nil || filepath.Base(folder) == computer.BackupSubfolder
}

// saveRecovery succeeds only if the copy is readable in full. It never replaces a different file.
func saveRecovery(ctx context.Context, to string, text []byte) error {
	isSaved := func() bool {
		there, err := os.ReadFile(to)
		return err == nil && bytes.Equal(there, text)
	}
	if _, err := os.Lstat(to); err == nil && !isSaved() { // an interrupted move can be repeated
		return core.Errorf(core.Refused, "A file called %s already exists in %s. "+
			"It may belong to another system. Choose another folder.", filepath.Base(to), filepath.Dir(to))
	}
	err := savefile.Write(ctx, to, "The recovery file", func(w io.Writer) error {
		_, err := w.Write(text)
		if file, ok := w.(*os.File); ok && err == nil {
			return file.Sync() // the USB stick may be pulled out at once
		}
		return err
	})
	if err == nil && !isSaved() {
		return core.Errorf(core.Unavailable, "Settle could not read the copy it saved in %s. "+
			"Nothing else has changed. Try another USB stick.", filepath.Dir(to))
	}
	return err
}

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
