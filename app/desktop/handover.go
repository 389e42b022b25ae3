package desktop

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/fsnotify/fsnotify"

	"settle.example/settle/app/invite"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/sqlite/db"
)

const (
	inboxName = "opening"
	lockName  = "opening.lock"

	copySuffix = ".copy"
	openSuffix = ".open" // the marker of a file; without a copy, the file could not be read
	showSuffix = ".show" // the marker of a start without a file

	markerPause       = 50 * time.Millisecond // lets the other process finish with the marker
	inboxPollInterval = 2 * time.Second       // in case the system does not report a change
	keptFor           = time.Hour

	transferPrefix = "age-encryption.org/"
	maxOtherSize   = 64 << 10 // more than any invitation without records
)

// OpenedFile is a file that somebody opened with Settle. The zero value only asks for the window.
type OpenedFile struct {
	Path     string
	Transfer bool // it is a transfer file; anything else is read as an invitation
}

// IdentifyFile tells a transfer file by its content, whatever it is called.
func IdentifyFile(path string) OpenedFile {
	f, err := openRegular(path)
	if err != nil {
		return OpenedFile{Path: path} // whoever reads it reports the error
	}
	defer func() { _ = f.Close() }() // it was only read
	start := make([]byte, len(transferPrefix))
	_, err = io.ReadFull(f, start)
	return OpenedFile{Path: path, Transfer: err == nil && string(start) == transferPrefix}
}

// openRegular refuses a folder, and a pipe that would never end.
func openRegular(path string) (*os.File, error) {
	if info, err := os.Stat(path); err != nil || !disk.IsOrdinaryFile(info.Mode()) {
		return nil, errors.Join(err, os.ErrInvalid)
	}
	return os.Open(path)
}

// Inbox receives requests for the one window that holds it, so that a second start of Settle can pass its file on. It works
// through the data folder and never through a port, because on a server for many people the port would be somebody else's.
//
// The sender copies the file, since a mail program may delete its own copy, and then creates an empty marker. Whoever
// deletes the marker has the request: the window to open it, or the sender to withdraw it.
type Inbox struct {
	dir     string
	poll    time.Duration
	release func()
	copies  []string
}

// ClaimInbox returns the inbox of a data folder, or nil if another process holds it.
func ClaimInbox(data string) (*Inbox, error) {
	dir := filepath.Join(data, inboxName)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	release, ok, err := db.LockFile(filepath.Join(data, lockName))
	if !ok {
		return nil, err
	}
	return &Inbox{dir: dir, poll: inboxPollInterval, release: release}, nil
}

// Watch passes each request to opened until ctx ends. It then deletes its copies and gives up the inbox.
func (in *Inbox) Watch(ctx context.Context, opened func(OpenedFile)) {
	defer in.release()
	var changes <-chan fsnotify.Event
	var missed <-chan error
	if watcher, err := fsnotify.NewWatcher(); err == nil {
		defer func() { _ = watcher.Close() }() // it only listened
		_ = watcher.Add(in.dir)                // polling still finds each request
		changes, missed = watcher.Events, watcher.Errors
	}
	look := time.NewTimer(0)
	defer look.Stop()
	for {
		select {
		case <-changes:
			look.Reset(markerPause)
		case err := <-missed:
			slog.Warn("could not detect a change in the folder used to pass files to this window", slog.Any("error", err)) // polling still finds each request
		case <-look.C:
			for _, file := range in.take(time.Now()) {
				opened(file)
			}
			look.Reset(in.poll)
		case <-ctx.Done():
			for _, path := range in.copies {
				_ = os.Remove(path) // otherwise the next window deletes it
			}
			return
		}
	}
}

// take returns the waiting requests, oldest first, and deletes what is old: an invitation is a secret.
func (in *Inbox) take(now time.Time) (files []OpenedFile) {
	entries, _ := os.ReadDir(in.dir) // the sender opens its own window if nothing is taken
	for _, entry := range entries {
		path := filepath.Join(in.dir, entry.Name())
		if info, err := entry.Info(); err == nil && now.Sub(info.ModTime()) > keptFor {
			_ = os.Remove(path) // the next poll tries again
			continue
		}
		suffix := filepath.Ext(path)
		if suffix != openSuffix && suffix != showSuffix || os.Remove(path) != nil {
			continue
		}
		var file OpenedFile
		if suffix == openSuffix {
			file = IdentifyFile(strings.TrimSuffix(path, openSuffix) + copySuffix)
			in.copies = append(in.copies, file.Path)
		}
		files = append(files, file)
	}
	return files
}

// HandOver asks the open window to show itself and open a file, if path is not empty. It reports whether the window took
// the request within the time allowed. If not, nothing is left behind.
func HandOver(data, path string, allowed time.Duration) bool {
	name := filepath.Join(data, inboxName, fmt.Sprintf("%020d-%s", time.Now().UnixNano(), rand.Text()))
	marker := name + showSuffix
	var err error
	if path != "" {
		marker = name + openSuffix
		err = copyFile(IdentifyFile(path), name+copySuffix)
	}
	if err == nil && os.WriteFile(marker, nil, 0o600) == nil && markerTaken(marker, allowed) {
		return true
	}
	_ = os.Remove(name + copySuffix) // there may be none
	return false
}

func markerTaken(marker string, allowed time.Duration) bool {
	for end := time.Now().Add(allowed); time.Now().Before(end); time.Sleep(markerPause) {
		if _, err := os.Stat(marker); errors.Is(err, os.ErrNotExist) {
			return true
		}
	}
	return errors.Is(os.Remove(marker), os.ErrNotExist)
}

// copyFile copies nothing if the file cannot be opened, so that the window says so.
func copyFile(file OpenedFile, to string) error {
	in, err := openRegular(file.Path)
	if err != nil {
		return nil
	}
	defer func() { _ = in.Close() }() // it was only read
	var content io.Reader = in
	if _, hasRecords, _ := invite.ReadFile(file.Path); !file.Transfer && !hasRecords {
		content = io.LimitReader(in, maxOtherSize)
	}
	out, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, content)
	return errors.Join(err, out.Close())
}
