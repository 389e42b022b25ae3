package sqlite_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestNoSystemBeginsInASyncedFolder: what copies folders between computers is known by its folder's name, by what lies in it,
// by what the system says of it, and by links that lead there.
func TestNoSystemBeginsInASyncedFolder(t *testing.T) {
	c := &storetest.Clock{Time: markettest.Start}
	for name, of := range map[string]struct {
		folder string
		within string // a file that the program puts there
		by     string
	}{
		"a trust's OneDrive":            {"OneDrive - Example Trust/Documents/Settle", "", "OneDrive"},
		"somebody's Dropbox":            {"Dropbox (Personal)/Settle", "", "Dropbox"},
		"a Dropbox of another name":     {"Shared things/Settle", "Shared things/.dropbox.cache", "Dropbox"},
		"Google Drive":                  {"Google Drive/Settle", "", "Google Drive"},
		"iCloud":                        {"Library/Mobile Documents/com~apple~CloudDocs/Settle", "", "iCloud"},
		"a folder named by a setting":   {"Ablage/Settle", "", "OneDrive"},
		"a Teams library":               {"NHS/Team - Documents/Settle", "NHS/Team - Documents/" + oneDriveMarker, "Teams"},
		"OneDrive with the same marker": {"Ablage/Settle", "Ablage/" + oneDriveMarker, "OneDrive"},
		"an ordinary folder":            {"Boxes/Settle", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			dir := filepath.Join(root, filepath.FromSlash(of.folder))
			if err := os.MkdirAll(filepath.Dir(dir), 0o700); err != nil {
				t.Fatal(err)
			}
			if of.within != "" {
				if err := os.WriteFile(filepath.Join(root, filepath.FromSlash(of.within)), nil, 0o600); err != nil {
					t.Fatal(err)
				}
			}
			t.Setenv("OneDriveCommercial", filepath.Join(root, "Ablage"))
			link := filepath.Join(t.TempDir(), "Documents") // as redirected folders are
			if err := os.Symlink(filepath.Dir(dir), link); err != nil {
				t.Fatal(err)
			}
			for _, dir := range []string{dir, filepath.Join(link, "Settle")} {
				s, err := sqlite.Found(t.Context(), dir, storetest.Founding(c.Time), sqlite.Options{Now: c.Now, Folder: "/home/ann/settle"})
				if of.by == "" {
					if err != nil || s.Misplaced() != "" {
						t.Fatalf("refused: %v", err)
					}
					if err := s.Close(); err != nil {
						t.Fatal(err)
					}
					return
				}
				wantSentence(t, err)
				if core.CodeOf(err) != core.Unavailable || !strings.HasPrefix(err.Error(), of.by) || !strings.Contains(err.Error(), "/home/ann/settle") {
					t.Errorf("it says %v", err)
				}
			}
		})
	}
}

const oneDriveMarker = ".849C9593-D756-4E56-8D6E-42412F2A707B"

func TestATeamIsNotGivenTheRecoveryFile(t *testing.T) {
	c, library := &storetest.Clock{Time: markettest.Start}, t.TempDir()
	expect.NoError(t, os.WriteFile(filepath.Join(library, oneDriveMarker), nil, 0o600))
	f := storetest.Founding(c.Time)
	f.Recovery = filepath.Join(library, "recovery.txt")
	_, err := sqlite.Found(t.Context(), t.TempDir(), f, sqlite.Options{Now: c.Now})
	expect.Contains(t, core.Sentence(err), "anyone in the team")
}

// TestASystemInASyncedFolderGoesOn opens one that has been there for long, and says how to move it.
func TestASystemInASyncedFolderGoesOn(t *testing.T) {
	c, was := &storetest.Clock{Time: markettest.Start}, t.TempDir()
	if err := storetest.FoundIn(t, was, c).Close(); err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "OneDrive", "Settle")
	if err := os.CopyFS(dir, os.DirFS(was)); err != nil {
		t.Fatal(err)
	}
	s, err := sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now, Folder: "/home/ann/settle"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, s))
	storetest.Do(t, s, pair())
	if says := s.Misplaced(); !strings.Contains(says, "OneDrive") || !strings.Contains(says, "move the whole folder "+dir+" to /home/ann/settle") {
		t.Errorf("it says %q", says)
	}
}
