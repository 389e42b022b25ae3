package disk_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/test/expect"
)

func TestADraftIsKeptForAWeek(t *testing.T) {
	saved := time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC)
	for days, kept := range map[int]bool{-30: false, 0: true, 6: true, 7: false} {
		data := t.TempDir()
		folder := disk.OutboxFolder(data, "ada", saved)
		expect.NoError(t, os.MkdirAll(folder, 0o700))
		disk.RemoveFromOutbox(data, "bina")
		disk.SweepOutbox(data, saved.AddDate(0, 0, days))
		_, err := os.Stat(folder)
		expect.Equal(t, err == nil, kept, days)
	}
}

func TestDraftsStayOutOfADataFolderThatIsCopiedElsewhere(t *testing.T) {
	local, now := t.TempDir(), time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC)
	for _, name := range []string{"XDG_CACHE_HOME", "LocalAppData", "HOME"} {
		t.Setenv(name, local)
	}
	data := filepath.Join(t.TempDir(), "OneDrive - Example Trust", "Documents", "Settle")
	folder := disk.OutboxFolder(data, "ada", now)
	expect.Contains(t, folder, local)
	expect.NoError(t, os.MkdirAll(folder, 0o700))
	disk.SweepOutbox(data, now.AddDate(0, 0, 7))
	_, err := os.Stat(folder)
	expect.Equal(t, os.IsNotExist(err), true)
}
