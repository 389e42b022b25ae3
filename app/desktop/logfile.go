package desktop

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/internal/disk"
)

const (
	name      = "settle.log"
	olderName = "settle-older.log"
	maxSize   = 512 << 10 // of each file
	maxLine   = 2 << 10

	// libraryLevel marks the lines that libraries write with package log. Their text could be anything.
	libraryLevel = slog.LevelError + 1
)

// Start makes the log in dir the default for slog and log. Errors also go to console in full.
// The log is bounded, holds the causes of errors and crashes, and leaves out personal details, so that anybody can send it on.
func Start(dir string, console io.Writer) {
	slog.SetLogLoggerLevel(libraryLevel)
	slog.SetDefault(slog.New(&handler{file: &logfileFile{dir: dir}, console: console}))
}

// Path returns the file with the latest entries.
func Path(dir string) string { return filepath.Join(dir, name) }

// Export writes the whole log, oldest first.
func Export(dir string, w io.Writer) error {
	for _, name := range []string{olderName, name} {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		if _, err := w.Write(content); err != nil {
			return err
		}
	}
	return nil
}

// logfileFile is opened for each entry, so that a second window can write to it and rename it too.
type logfileFile struct {
	dir  string
	mu   sync.Mutex
	last string
}

// add appends an entry, unless it repeats the last one.
func (f *logfileFile) add(at time.Time, entry string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if entry == f.last {
		return nil
	}
	f.last = entry
	path := Path(f.dir)
	line := at.UTC().Format(time.RFC3339) + " " + entry + "\n"
	if info, err := os.Stat(path); err == nil && info.Size()+int64(len(line)) > maxSize {
		if err := disk.Retry(path, filepath.Join(f.dir, olderName)); err != nil {
			return err
		}
	}
	out, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = out.WriteString(line)
	return errors.Join(err, out.Close())
}

// handler trusts the messages and values that Settle logs itself, except errors.
type handler struct {
	file    *logfileFile
	console io.Writer
	attrs   []slog.Attr
}

func (h *handler) Enabled(_ context.Context, level slog.Level) bool { return level >= slog.LevelInfo }

func (h *handler) WithGroup(string) slog.Handler { return h }

func (h *handler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return &handler{h.file, h.console, slices.Concat(attrs, h.attrs)}
}

func (h *handler) Handle(_ context.Context, r slog.Record) error {
	full, safe := r.Message, r.Level.String()+" "+r.Message
	if r.Level == libraryLevel {
		safe = "LIBRARY " + scrub(r.Message)
	}
	stack := ""
	r = r.Clone()
	r.AddAttrs(h.attrs...)
	r.Attrs(func(a slog.Attr) bool {
		value := a.Value.Resolve()
		if p, ok := value.Any().(*fault.Panic); ok {
			report := p.Error() + "\n" + p.Stack[:min(len(p.Stack), maxCrash)]
			full, stack = full+"\n"+report, "\n"+scrubCrash(report)
			return true
		}
		text := value.String()
		full += " " + a.Key + "=" + text
		if err, ok := value.Any().(error); ok {
			text = describe(err)
		}
		safe += fmt.Sprintf(" %s=%q", a.Key, text)
		return true
	})
	if r.Level >= slog.LevelError {
		_, _ = fmt.Fprintln(h.console, full) // a Windows program has no console
	}
	return h.file.add(r.Time, strings.ToValidUTF8(safe[:min(len(safe), maxLine)], "")+stack)
}
