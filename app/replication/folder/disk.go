package folder

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/sqlite"
)

// Limits of the folder.
const (
	maxFile     = 64 << 20
	maxListed   = 10_000
	patience    = 10 * time.Second // with any one operation
	slowestRate = 200 << 10        // bytes a second, which add to that
)

var (
	errHanging = errors.New("the folder is not responding")
	errCrowded = errors.New("the folder has too many files")
)

// stamp is what a listing says about a file. A file with the same stamp is not opened again.
type stamp struct {
	Size, Modified int64
}

// fileSystem is the file system. Any call may hang.
type fileSystem interface {
	list(dir string) (map[string]stamp, error)
	read(path string) ([]byte, error)
	create(path string, content []byte) (stamp, error)
	remove(path string) error
}

type realDisk struct{}

func (realDisk) list(dir string) (map[string]stamp, error) {
	f, err := os.Open(dir + string(filepath.Separator))
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read
	entries, err := f.ReadDir(maxListed + 1)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if len(entries) > maxListed {
		return nil, errCrowded
	}
	all := map[string]stamp{}
	for _, e := range entries {
		wanted := strings.Contains(strings.ToLower(e.Name()), extension) || e.Name() == sqlite.RecoveryName
		if !wanted || !disk.IsOrdinaryFile(e.Type()) {
			continue
		}
		if info, err := e.Info(); err == nil { // otherwise it has just been deleted
			all[e.Name()] = stampOf(info)
		}
	}
	return all, nil
}

func stampOf(info fs.FileInfo) stamp { return stamp{info.Size(), info.ModTime().UnixNano()} }

func (realDisk) read(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read
	return io.ReadAll(io.LimitReader(f, maxFile))
}

// create writes under the final name, because some sync programs upload a renamed file twice.
func (realDisk) create(path string, content []byte) (stamp, error) {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666) // colleagues on a network drive must read it
	if err != nil {
		return stamp{}, err
	}
	_, err = f.Write(content)
	if err = errors.Join(err, f.Close()); err != nil {
		_ = os.Remove(path) // otherwise it is deleted later, as a damaged file
		return stamp{}, err
	}
	info, err := os.Stat(path)
	if err != nil {
		return stamp{}, err
	}
	return stampOf(info), nil
}

func (realDisk) remove(path string) error { return os.Remove(path) }

// watchdog stops waiting for operations that hang. They cannot be cancelled, so none is repeated until it has returned.
type watchdog struct {
	stuck sync.Map // by the operation's key
}

func within[T any](ctx context.Context, w *watchdog, key string, size int64, operation func() (T, error)) (T, error) {
	var none, result T
	if _, stuck := w.stuck.Load(key); stuck {
		return none, errHanging
	}
	var err error
	done := make(chan struct{})
	go func() {
		defer close(done)
		result, err = operation()
	}()
	limit := time.NewTimer(patience + time.Duration(size/slowestRate)*time.Second)
	defer limit.Stop()
	select {
	case <-done:
		return result, err
	case <-ctx.Done():
		return none, ctx.Err()
	case <-limit.C:
	}
	w.stuck.Store(key, true)
	go func() {
		<-done
		w.stuck.Delete(key)
	}()
	return none, errHanging
}
