package disk

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
)

// syncer describes a file synchronisation program, such as OneDrive.
type syncer struct {
	name    string
	folders []string // names of its folder in lower case; a suffix may follow after a space
	within  []string // marker files in its folder
	env     []string // variables that hold the path of its folder
}

// TeamLibrary is what [SyncedBy] calls a team's folder, which everyone in the team can open.
const TeamLibrary = "Teams or SharePoint"

var syncers = []syncer{
	{name: "OneDrive", folders: []string{"onedrive", "skydrive"}, env: []string{"OneDrive", "OneDriveCommercial", "OneDriveConsumer"}},
	// OneDrive leaves this undocumented marker in all that it syncs. Someone's own OneDrive has matched above.
	{name: TeamLibrary, within: []string{".849C9593-D756-4E56-8D6E-42412F2A707B"}},
	{name: "Dropbox", folders: []string{"dropbox"}, within: []string{".dropbox", ".dropbox.cache"}},
	{name: "Google Drive", folders: []string{"google drive", "googledrive", "my drive"}, within: []string{".tmp.driveupload", ".tmp.drivedownload"}},
	{name: "iCloud", folders: []string{"icloud drive", "iclouddrive", "mobile documents"}},
	{name: "Box", folders: []string{"box sync"}},
	{name: "Nextcloud", folders: []string{"nextcloud"}, within: []string{".nextcloudsync.log"}},
	{name: "ownCloud", folders: []string{"owncloud"}, within: []string{".owncloudsync.log"}},
	{name: "Syncthing", within: []string{".stfolder"}},
	{name: "A file-sharing program", folders: []string{"cloudstorage", "pcloud drive", "pclouddrive", "megasync", "sharepoint", "workfolders", "work folders"}},
}

// SyncedBy returns the name of the program that synchronises dir, or "" if none is detected. Documents and Desktop are
// often inside such a folder, through a link or a redirected path.
func SyncedBy(dir string) string {
	real := resolved(dir)
	for _, s := range syncers {
		for _, name := range s.env {
			if root := os.Getenv(name); root != "" && isWithin(real, resolved(root)) {
				return s.name
			}
		}
	}
	for _, path := range []string{dir, real} {
		for at := path; ; at = filepath.Dir(at) {
			for _, s := range syncers {
				if s.has(at) {
					return s.name
				}
			}
			if filepath.Dir(at) == at {
				break
			}
		}
	}
	home := os.Getenv("HOME")
	if runtime.GOOS == "windows" {
		home = os.Getenv("LocalAppData")
	}
	for _, root := range dropboxes(home) {
		if isWithin(real, resolved(root)) {
			return "Dropbox"
		}
	}
	// On a Mac, iCloud can synchronise Documents and Desktop without moving them.
	for _, name := range []string{"Documents", "Desktop"} {
		cloud := filepath.Join(home, "Library", "Mobile Documents", "com~apple~CloudDocs", name)
		if _, err := os.Stat(cloud); home != "" && err == nil && isWithin(real, resolved(cloud)) {
			return "iCloud"
		}
	}
	return ""
}

// RecoveryFileRisk says why the recovery file should not be kept in dir. It is empty if dir is not synchronised.
func RecoveryFileRisk(dir string) string {
	switch by := SyncedBy(dir); by {
	case "":
		return ""
	case TeamLibrary:
		return "In a Teams or SharePoint folder, anyone in the team could use the recovery file to read everything."
	default: // a shortcut puts a team's library inside someone's own OneDrive, and looks like any folder there
		return by + " copies this folder to other computers. " +
			"If it is a team’s folder, anyone in the team could use the recovery file to read everything."
	}
}

// has reports whether folder is this program's root folder.
func (s *syncer) has(folder string) bool {
	name := strings.ToLower(filepath.Base(folder))
	if strings.EqualFold(filepath.Base(filepath.Dir(folder)), "CloudStorage") { // a Mac writes OneDrive-Trust there
		name = strings.Replace(name, "-", " - ", 1)
	}
	for _, known := range s.folders {
		if rest, ok := strings.CutPrefix(name, known); ok && (rest == "" || strings.HasPrefix(rest, " - ") || strings.HasPrefix(rest, " (")) {
			return true
		}
	}
	for _, file := range s.within {
		if _, err := os.Lstat(filepath.Join(folder, file)); err == nil {
			return true
		}
	}
	return false
}

// dropboxes returns the folders listed in Dropbox's info.json.
func dropboxes(home string) (roots []string) {
	if home == "" {
		return nil
	}
	for _, name := range []string{".dropbox", "Dropbox"} {
		f, err := os.Open(filepath.Join(home, name, "info.json"))
		if err != nil {
			continue
		}
		var accounts map[string]struct {
			Path string `json:"path"`
		}
		if json.NewDecoder(io.LimitReader(f, 64<<10)).Decode(&accounts) == nil {
			for _, a := range accounts {
				if a.Path != "" {
					roots = append(roots, a.Path)
				}
			}
		}
		_ = f.Close()
	}
	return roots
}

// resolved resolves the symbolic links in dir, which need not exist yet.
func resolved(dir string) string {
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		return real
	}
	if parent := filepath.Dir(dir); parent != dir {
		return filepath.Join(resolved(parent), filepath.Base(dir))
	}
	return dir
}

func isWithin(dir, root string) bool {
	rel, err := filepath.Rel(root, dir)
	return err == nil && rel != ".." && !strings.HasPrefix(rel, ".."+string(filepath.Separator))
}
