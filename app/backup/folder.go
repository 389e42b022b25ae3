package backup

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"settle.example/settle/app/savefile"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

const (
	patience = 10 * time.Second // without any progress
	partial  = ".part"
)

// stuck has the folders whose abandoned work has not returned. Each further try would hang another thread.
var stuck sync.Map

// watch runs work on a folder, and abandons it if it stalls or ctx ends, because a call to a lost network drive cannot be
// interrupted. Long work calls alive after each step, and stops if that fails.
func watch(ctx context.Context, folder string, work func(alive func() error) error) error {
	if _, hanging := stuck.Load(folder); hanging {
		return cmp.Or(ctx.Err(), explain(folder, os.ErrDeadlineExceeded))
	}
	ctx, abandon := context.WithCancel(ctx)
	defer abandon()
	stalled := time.NewTimer(patience)
	var err error
	done := make(chan struct{})
	go func() {
		defer close(done)
		err = explain(folder, work(func() error {
			stalled.Reset(patience)
			return ctx.Err()
		}))
	}()
	select {
	case <-done:
		return cmp.Or(ctx.Err(), err)
	case <-stalled.C:
		stuck.Store(folder, true)
		go func() {
			<-done
			stuck.Delete(folder)
		}()
		return explain(folder, os.ErrDeadlineExceeded)
	case <-ctx.Done():
		return ctx.Err()
	}
}

func explain(folder string, err error) error {
	if _, worded := errors.AsType[*core.Error](err); worded || err == nil {
		return err
	}
	advice := "The folder is not responding. Check your connection, or choose another folder."
	if !errors.Is(err, os.ErrDeadlineExceeded) { // looking at such a folder would hang too
		advice = disk.CannotSaveIn(folder, err)
	}
	e := core.Errorf(core.Unavailable, "Settle cannot save a backup in %s. %s", folder, advice)
	e.Err = err
	return e
}

// prepare creates the subfolder, unless it is no place for backups.
func prepare(folder, data string) error {
	if savefile.Within(folder, data) {
		return core.Errorf(core.Refused, "Backups in Settle’s data folder would be lost with your data. "+
			"Choose a folder on a network drive or USB stick.")
	}
	if err := os.Mkdir(folder, 0o700); !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}

// copyFile gives the copy its name only once all of it is on the disk, and has been read back.
func copyFile(s *sqlite.Store, from, to string, alive func() error) error {
	out, err := os.OpenFile(to+partial, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	if err = cmp.Or(fill(out, from, alive), out.Close()); err == nil {
		err = s.CheckBackup(out.Name(), alive)
	}
	if err != nil {
		_ = os.Remove(out.Name()) // tidy tries again
		return err
	}
	return disk.Rename(out.Name(), to)
}

func fill(out *os.File, from string, alive func() error) (err error) {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, in.Close()) }()
	for {
		n, err := io.Copy(out, io.LimitReader(in, 1<<20))
		if err == nil {
			err = out.Sync()
		}
		if err == nil {
			err = alive()
		}
		if err != nil || n == 0 {
			return err
		}
	}
}

// tidy deletes this computer's unfinished files in a folder, and the surplus ones. It forgets those that have gone,
// and records whether the folder is synced or local, which can change after it is chosen.
func tidy(ctx context.Context, p *computer.BackupPlan, folder string, surplus []string) error {
	files := slices.Clone(p.Files) // abandoned work must not touch the plan
	var undeleted error
	var isSynced, isLocal bool
	err := watch(ctx, folder, func(alive func() error) error {
		if _, err := os.Stat(folder); err != nil {
			return err
		}
		isSynced, isLocal = disk.SyncedBy(folder) != "", savefile.OnThisComputer(folder)
		for i, file := range slices.Backward(files) {
			if filepath.Dir(file) != folder || alive() != nil {
				continue
			}
			_ = os.Remove(file + partial) // there is rarely one
			_, err := os.Lstat(file)
			gone := errors.Is(err, fs.ErrNotExist)
			if err != nil && !gone { // it may be unfinished, so must not replace another
				return err
			}
			if !gone && slices.Contains(surplus, file) {
				err = os.Remove(file)
				gone, undeleted = err == nil, cmp.Or(undeleted, err)
			}
			if gone {
				files = slices.Delete(files, i, i+1)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	p.Files, p.Synced, p.Local = files, isSynced, isLocal
	return undeleted
}
