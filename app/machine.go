package app

import (
	"cmp"
	"context"
	"io"
	"io/fs"
	"path/filepath"
	"time"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/desktop"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/screen/settings"
	"settle.example/settle/app/setup"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/sync/identity"
)

// machine is the backend of the settings page.
type machine struct{ a *App }

var _ settings.Machine = machine{}

// WriteLog writes the log, which the demo shares with the data folder.
func (m machine) WriteLog(w io.Writer) error {
	return desktop.ExportLog(cmp.Or(m.a.dirAfterDemo, m.a.dir), w)
}

// Folder returns where the data is.
func (m machine) Folder() string { return m.a.dir }

// State looks at the disk.
func (m machine) State() (settings.State, error) {
	now := settings.State{Recovery: m.Recovery()}
	way, err := m.a.store.Protection()
	if err != nil {
		return now, err
	}
	now.Key = map[identity.Way]settings.KeyKept{identity.WayPassphrase: settings.KeyUnderPassphrase, identity.WaySecret: settings.KeyInKeyring}[way]
	now.KeepPassphrase = setup.NeedsPassphrase(m.a.dir)
	now.Size, err = m.size()
	return now, err
}

// SetPassphrase locks this computer's key.
func (m machine) SetPassphrase(ctx context.Context, passphrase string) error {
	return m.a.store.SetPassphrase(ctx, passphrase)
}

// Renew switches this computer to a new key.
func (m machine) Renew(ctx context.Context) error { return m.a.store.Renew(ctx) }

// size returns what the data takes up, in bytes.
func (m machine) size() (int64, error) {
	var total int64
	err := filepath.WalkDir(m.a.dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && path == filepath.Join(m.a.dir, demoFolder) {
			return fs.SkipDir
		}
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		total += info.Size()
		return nil
	})
	return total, err
}

// Backup copies everything into one file.
func (m machine) Backup(ctx context.Context, file string, progress func(done, total int)) error {
	_, err := setup.Backup(ctx, m.a.store, file, progress)
	return err
}

// BackupPlan returns the state of automatic backups.
func (m machine) BackupPlan(ctx context.Context) (computer.BackupPlan, error) {
	return backup.Plan(ctx, m.a.store)
}

// SuggestBackupFolder returns a folder that is likely to suit.
func (m machine) SuggestBackupFolder() (folder string, local bool) {
	folder = savefile.SuggestBackupFolder()
	return folder, savefile.OnThisComputer(folder)
}

// UseBackupFolder turns automatic backups on.
func (m machine) UseBackupFolder(ctx context.Context, folder string) error {
	return backup.UseFolder(ctx, m.a.store, folder, time.Now())
}

// StopBackups turns automatic backups off.
func (m machine) StopBackups(ctx context.Context) error { return backup.Stop(ctx, m.a.store) }

// Check verifies the log.
func (m machine) Check(ctx context.Context, progress func(done, total int)) (int, []string, error) {
	r, err := m.a.store.Verify(ctx, progress)
	return r.Entries, r.Problems, err
}

// Version is Settle's.
func (m machine) Version() string { return m.a.fyne.Metadata().Version }
