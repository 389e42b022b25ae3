package location

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"

	"settle.example/settle/app/internal/wholefile"
	"settle.example/settle/internal/feature/backupplan"
	"settle.example/settle/internal/synced"
	"settle.example/settle/marketplace"
)

// MoveRecovery moves the recovery file from the data folder to one that has no copy of the data, and returns its new path.
func MoveRecovery(ctx context.Context, s Settings, file, folder string) (string, error) {
	folder, err := filepath.Abs(folder)
	var risk string
	switch {
	case err != nil:
		return "", err
	case Within(folder, filepath.Dir(file)):
		risk = "In Settle’s data folder, the recovery file would be lost with this computer."
	case IsShared(ctx, s, folder):
		risk = "In the shared folder, any member could use the recovery file to read everything."
	case synced.By(folder) == synced.Library:
		risk = synced.RecoveryRisk(folder)
	case hasBackups(folder):
		risk = "This folder has your backups. Anyone who found the recovery file with them could read everything."
	default:
		to := filepath.Join(folder, filepath.Base(file))
		return to, move(ctx, file, to)
	}
	return "", marketplace.Errorf(marketplace.Refused, "%s Choose somewhere else, such as a separate USB stick.", risk)
}

func hasBackups(folder string) bool {
	_, err := os.Stat(filepath.Join(folder, backupplan.Subfolder))
	return err == nil || filepath.Base(folder) == backupplan.Subfolder
}

// move removes the source only after the copy is readable in full. It never overwrites a file.
func move(ctx context.Context, from, to string) error {
	if _, err := os.Lstat(to); err == nil {
		return marketplace.Errorf(marketplace.Refused, "A file called %s already exists in %s. "+
			"It may belong to another system. Choose another folder.", filepath.Base(to), filepath.Dir(to))
	}
	content, err := os.ReadFile(from)
	if err != nil {
		return marketplace.Errorf(marketplace.Unavailable, "Settle cannot find the recovery file at %s. "+
			"Check whether it has already been moved.", from)
	}
	if err := wholefile.Write(ctx, to, "The recovery file", func(w io.Writer) error {
		_, err := w.Write(content)
		if file, ok := w.(*os.File); ok && err == nil {
			return file.Sync() // the USB stick may be pulled out at once
		}
		return err
	}); err != nil {
		return err
	}
	if there, err := os.ReadFile(to); err != nil || !bytes.Equal(there, content) {
		return marketplace.Errorf(marketplace.Unavailable, "Settle could not read the copy it saved in %s. "+
			"The original file is still on this computer. Try another USB stick.", filepath.Dir(to))
	}
	if err := os.Remove(from); err != nil {
		return marketplace.Errorf(marketplace.Unavailable, "The recovery file has been copied to %s, but the original is "+
			"still on this computer. You need to delete %s.", to, from)
	}
	return nil
}
