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
	logName      = "settle.log"
	olderLogName = "settle-older.log"
	maxLogSize   = 512 << 10 // of each file
	maxLogLine   = 2 << 10

	// libraryLevel marks the lines that libraries write with package log. Their text could be anything.
	libraryLevel = slog.LevelError + 1
)

// StartLog makes the log in dir the default for slog and log. Errors also go to console in full.
// The log is bounded, holds the causes of errors and crashes, and leaves out personal details, so that anybody can send it on.
func StartLog(dir string, console io.Writer) {
	slog.SetLogLoggerLevel(libraryLevel)
	slog.SetDefault(slog.New(&logHandler{file: &logFile{dir: dir}, console: console}))
}

// LogPath returns the file with the latest entries.
func LogPath(dir string) string { return filepath.Join(dir, logName) }

// ExportLog writes the whole log, oldest first.
func ExportLog(dir string, w io.Writer) error {
	for _, name := range []string{olderLogName, logName} {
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

// logFile is opened for each entry, so that a second window can write to it and rename it too.
type logFile struct {
	dir  string
	mu   sync.Mutex
	last string
}

// add appends an entry, unless it repeats the last one.
func (f *logFile) add(at time.Time, entry string) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if entry == f.last {
		return nil
	}
	f.last = entry
	path := LogPath(f.dir)
	line := at.UTC().Format(time.RFC3339) + " " + entry + "\n"
	if info, err := os.Stat(path); err == nil && info.Size()+int64(len(line)) > maxLogSize {
		if err := disk.Rename(path, filepath.Join(f.dir, olderLogName)); err != nil {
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

// logHandler trusts the messages and values that Settle logs itself, except errors.
type logHandler struct {
	file    *logFile
	console io.Writer
	attrs   []slog.Attr
}

func (h *logHandler) Enabled(_ context.Context, level slog.Level) bool {
	return level >= slog.LevelInfo
}

func (h *logHandler) WithGroup(string) slog.Handler { return h }

func (h *logHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return &logHandler{h.file, h.console, slices.Concat(attrs, h.attrs)}
}

func (h *logHandler) Handle(_ context.Context, r slog.Record) error {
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
			text = describeError(err)
		}
		safe += fmt.Sprintf(" %s=%q", a.Key, text)
		return true
	})
	if r.Level >= slog.LevelError {
		_, _ = fmt.Fprintln(h.console, full) // a Windows program has no console
	}
	return h.file.add(r.Time, strings.ToValidUTF8(safe[:min(len(safe), maxLogLine)], "")+stack)
}
