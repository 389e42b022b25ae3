package location_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/internal/location"
	"settle.example/settle/internal/feature/backupplan"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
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
		expect.Equal(t, location.IsShared(t.Context(), sharing(filepath.Join(root, "Teams")), path), want, path)
		expect.Equal(t, location.IsShared(t.Context(), sharing(""), path), false, path)
	}
}

func TestTheRecoveryFileOnlyMovesSomewhereSafe(t *testing.T) {
	data, shared, drive, used, stick := t.TempDir(), t.TempDir(), t.TempDir(), t.TempDir(), t.TempDir()
	file, backups := filepath.Join(data, "recovery.txt"), filepath.Join(drive, backupplan.Subfolder)
	expect.NoError(t, os.WriteFile(file, []byte("ours"), 0o600))
	expect.NoError(t, os.WriteFile(filepath.Join(used, "recovery.txt"), []byte("theirs"), 0o600))
	expect.NoError(t, os.Mkdir(backups, 0o700))
	library := t.TempDir()
	expect.NoError(t, os.WriteFile(filepath.Join(library, ".849C9593-D756-4E56-8D6E-42412F2A707B"), nil, 0o600))
	for folder, want := range map[string]string{
		data: "data folder", shared: "shared folder", drive: "your backups", backups: "your backups", used: "already exists",
		filepath.Join(stick, "typo"): "does not exist", library: "anyone in the team",
	} {
		_, err := location.MoveRecovery(t.Context(), sharing(shared), file, folder)
		expect.Contains(t, marketplace.Sentence(err), want)
	}
	moved, err := location.MoveRecovery(t.Context(), sharing(shared), file, stick)
	expect.NoError(t, err)
	content, err := os.ReadFile(moved)
	expect.NoError(t, err)
	expect.Equal(t, string(content), "ours")
	_, err = os.Stat(file)
	expect.Equal(t, os.IsNotExist(err), true)
}
