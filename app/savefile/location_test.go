package savefile_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/savefile"
	"settle.example/settle/internal/test/expect"
)

type sharing string

func (s sharing) Setting(context.Context, string) (string, error) { return string(s), nil }

func TestWhatIsInTheSharedFolder(t *testing.T) {
	root := t.TempDir()
	t.Chdir(root)
	expect.NoError(t, os.MkdirAll("Teams/lists", 0o700))
	paths := map[string]bool{"Teams": true, "Teams/new/a.csv": true, "Teams 2/a.csv": false, "Teams/../a.csv": false}
	if os.Symlink("Teams/lists", "link") == nil { // Windows may not allow it
		paths["link/new/a.csv"] = true
	}
	for path, want := range paths {
		expect.Equal(t, savefile.InSharedFolder(t.Context(), sharing(filepath.Join(root, "Teams")), path), want, path)
		expect.Equal(t, savefile.InSharedFolder(t.Context(), sharing(""), path), false, path)
	}
}

func TestBackupsAreSuggestedAwayFromThisComputer(t *testing.T) {
	home, drive := t.TempDir(), t.TempDir()
	documents, oneDrive := filepath.Join(home, "Documents"), filepath.Join(home, "OneDrive - NHS")
	expect.NoError(t, errors.Join(os.Mkdir(documents, 0o700), os.Mkdir(oneDrive, 0o700)))
	for name, value := range map[string]string{"HOME": home, "USERPROFILE": home, "HOMESHARE": "", "OneDriveCommercial": ""} {
		t.Setenv(name, value)
	}
	expect.Equal(t, savefile.SuggestBackupFolder(), documents)
	expect.Equal(t, savefile.OnThisComputer(documents), true)
	t.Setenv("HOMESHARE", drive)
	expect.Equal(t, savefile.SuggestBackupFolder(), drive)
	t.Setenv("OneDriveCommercial", oneDrive)
	expect.Equal(t, savefile.SuggestBackupFolder(), oneDrive)
	expect.Equal(t, savefile.OnThisComputer(oneDrive), false)
}
