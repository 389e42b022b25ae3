package sqlite

import (
	"os"
	"path/filepath"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
)

// refuseSynced refuses to create a system in a synchronised folder. A copy made during a write is corrupt, and a copy
// that is synchronised back overwrites newer data. An existing system is not refused (see Misplaced).
func refuseSynced(dir string, o Options) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	by := disk.SyncedBy(dir)
	if by == "" {
		return nil
	}
	if info, err := os.Stat(filepath.Join(dir, fileName)); err == nil && info.Size() > 0 {
		return nil
	}
	return core.Errorf(core.Unavailable, "%s automatically copies %s to other computers. "+
		"This can damage Settle's data, so your work could be lost. Choose %s.", by, dir, o.suggestedFolder())
}

// refuseSharedRecovery keeps the recovery file out of a team's folder. An empty path means the data folder.
func refuseSharedRecovery(path string) error {
	if path == "" {
		return nil
	}
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	if disk.SyncedBy(filepath.Dir(path)) != disk.TeamLibrary {
		return nil
	}
	return core.Errorf(core.Refused, "%s Choose somewhere else, such as a USB stick.", disk.RecoveryFileRisk(filepath.Dir(path)))
}

// suggestedFolder returns the text that suggests a suitable folder.
func (o Options) suggestedFolder() string {
	if o.Folder == "" {
		return "a folder that is only stored on this computer"
	}
	return o.Folder + ", which is only stored on this computer"
}

// Misplaced returns a warning, with advice, if another program synchronises the data folder. Otherwise it returns "".
func (s *Store) Misplaced() string {
	by := disk.SyncedBy(s.dir)
	if by == "" {
		return ""
	}
	where := "other computers. "
	if by == disk.TeamLibrary {
		where = "other computers, where everyone in the team can open it. "
	}
	return by + " automatically copies Settle's data folder to " + where +
		"This can damage the data, so your work could be lost. Close Settle and move the whole folder " + s.dir + " to " +
		s.suggestedFolder + ". Then open Settle from the new folder."
}
