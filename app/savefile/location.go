package savefile

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// WhoCanOpen follows a sentence about the shared folder.
const WhoCanOpen = "Everyone who uses that folder can open its files, including any hosts and volunteers."

// patience keeps a lost network drive from holding up a save to somewhere else.
const patience = 2 * time.Second

// Settings are this computer's.
type Settings interface {
	Setting(ctx context.Context, key string) (string, error)
}

// InSharedFolder reports whether a path is in the scheme's shared folder. If a drive does not respond, only names are compared.
func InSharedFolder(ctx context.Context, s Settings, path string) bool {
	shared, err := s.Setting(ctx, computer.SettingFolder)
	if err != nil || shared == "" {
		return false
	}
	if path, err = filepath.Abs(path); err != nil {
		return false
	}
	if rest, err := filepath.Rel(shared, path); err == nil && filepath.IsLocal(rest) {
		return true
	}
	found := make(chan bool, 1)
	go func() { found <- Within(path, shared) }()
	select {
	case inside := <-found:
		return inside
	case <-time.After(patience):
		return false
	}
}

// RefuseInvitation fails if an invitation would be saved in the shared folder.
func RefuseInvitation(ctx context.Context, s Settings, path string) error {
	if !InSharedFolder(ctx, s, path) {
		return nil
	}
	return core.Errorf(core.Refused, "Do not save an invitation in the shared folder, because anyone who "+
		"can open the folder could use it. Save it somewhere else and send it privately.")
}

// Within reports whether an absolute path is the folder outer or is inside it, under any name. The path need not exist yet.
func Within(path, outer string) bool {
	wanted, err := os.Stat(outer)
	if err != nil {
		return false
	}
	for last := ""; path != last; last, path = path, filepath.Dir(path) {
		if resolved, err := filepath.EvalSymlinks(path); err == nil {
			path = resolved
		}
		if info, err := os.Stat(path); err == nil && os.SameFile(info, wanted) {
			return true
		}
	}
	return false
}

// OnThisComputer reports whether a folder would be lost with this computer, as far as Settle can tell.
func OnThisComputer(folder string) bool {
	home, err := os.UserHomeDir()
	if err != nil || disk.SyncedBy(folder) != "" {
		return false
	}
	drive := filepath.VolumeName(home) // only on Windows
	return Within(folder, home) || drive != "" && strings.EqualFold(drive, filepath.VolumeName(folder))
}

// SuggestBackupFolder suggests a folder: the user's work OneDrive or network drive or, failing those, one on this computer.
func SuggestBackupFolder() string {
	home, _ := os.UserHomeDir() // an empty name is passed over
	for _, folder := range []string{os.Getenv("OneDriveCommercial"), os.Getenv("HOMESHARE"), filepath.Join(home, "Documents"), home} {
		if info, err := os.Stat(folder); err == nil && info.IsDir() && filepath.IsAbs(folder) {
			return folder
		}
	}
	return ""
}
