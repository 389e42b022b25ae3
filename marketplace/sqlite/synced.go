package sqlite

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite/db"
)

// syncer describes a file synchronisation program, such as OneDrive.
type syncer struct {
	name    string
	folders []string // names of its folder in lower case; a suffix may follow after a space
	within  []string // marker files in its folder
	env     []string // variables that hold the path of its folder
}

var syncers = []syncer{
	{name: "OneDrive", folders: []string{"onedrive", "skydrive"}, env: []string{"OneDrive", "OneDriveCommercial", "OneDriveConsumer"}},
	{name: "Dropbox", folders: []string{"dropbox"}, within: []string{".dropbox", ".dropbox.cache"}},
	{name: "Google Drive", folders: []string{"google drive", "googledrive", "my drive"}, within: []string{".tmp.driveupload", ".tmp.drivedownload"}},
	{name: "iCloud", folders: []string{"icloud drive", "iclouddrive", "mobile documents"}},
	{name: "Box", folders: []string{"box sync"}},
	{name: "Nextcloud", folders: []string{"nextcloud"}, within: []string{".nextcloudsync.log"}},
	{name: "ownCloud", folders: []string{"owncloud"}, within: []string{".owncloudsync.log"}},
	{name: "Syncthing", within: []string{".stfolder"}},
	{name: "A file-sharing program", folders: []string{"cloudstorage", "pcloud drive", "pclouddrive", "megasync", "sharepoint", "workfolders", "work folders"}},
}

// syncedBy returns the name of the program that synchronises dir, or "" if none is detected. Documents and Desktop are
// often inside such a folder, through a link or a redirected path.
func syncedBy(dir string, env func(string) string) string {
	real := resolved(dir)
	for _, s := range syncers {
		for _, name := range s.env {
			if root := env(name); root != "" && isWithin(real, resolved(root)) {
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
	home := env("HOME")
	if runtime.GOOS == "windows" {
		home = env("LocalAppData")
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
	there := db.Existing(dir)
	real, err := filepath.EvalSymlinks(there)
	if err != nil {
		return dir
	}
	rest, err := filepath.Rel(there, dir)
	if err != nil {
		return dir
	}
	return filepath.Join(real, rest)
}

func isWithin(dir, root string) bool {
	rel, err := filepath.Rel(root, dir)
	return err == nil && rel != ".." && !strings.HasPrefix(rel, ".."+string(filepath.Separator))
}

// refuseSynced refuses to create a system in a synchronised folder. A copy made during a write is corrupt, and a copy
// that is synchronised back overwrites newer data. An existing system is not refused (see Misplaced).
func refuseSynced(dir string, o Options) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	by := syncedBy(dir, os.Getenv)
	if by == "" {
		return nil
	}
	if info, err := os.Stat(filepath.Join(dir, fileName)); err == nil && info.Size() > 0 {
		return nil
	}
	return marketplace.Errorf(marketplace.Unavailable, "%s automatically copies %s to other computers. "+
		"This can damage Settle's data, so your work could be lost. Choose %s.", by, dir, o.suggestedFolder())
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
	by := syncedBy(s.dir, os.Getenv)
	if by == "" {
		return ""
	}
	return by + " automatically copies Settle's data folder to other computers. " +
		"This can damage the data, so your work could be lost. Close Settle and move the whole folder " + s.dir + " to " +
		s.suggestedFolder + ". Then open Settle from the new folder."
}
