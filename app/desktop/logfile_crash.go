package desktop

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"
)

const (
	crashName = "crash.tmp"
	maxCrash  = 16 << 10 // the goroutine that crashed comes first
)

// Crashed reports whether there is a crash that CatchCrashes has not moved into the log yet.
func Crashed(dir string) bool {
	info, err := os.Stat(filepath.Join(dir, crashName))
	return err == nil && info.Size() > 0
}

// CatchCrashes moves the last crash into the log, and has the runtime record the next one. A crashing program cannot
// leave out personal details itself, so that is done at the next start.
func CatchCrashes(dir string) error {
	path := filepath.Join(dir, crashName)
	if err := logLastCrash(dir, path); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(debug.SetCrashOutput(f, debug.CrashOptions{}), f.Close())
}

func logLastCrash(dir, path string) error {
	info, err := os.Stat(path)
	if err != nil || info.Size() == 0 {
		return nil
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	report, err := io.ReadAll(io.LimitReader(f, maxCrash))
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	return (&logFile{dir: dir}).add(info.ModTime(), "CRASH\n"+scrubCrash(string(report)))
}

var (
	runtimeLine = regexp.MustCompile(`^(panic: runtime error: |fatal error: |SIG[A-Z]+: |Exception 0x|goroutine \d+ )`)
	callLine    = regexp.MustCompile(`^((?:created by )?[\w./-]+\.[\w.()*\[\]]+?)(\([^()]*\)| in goroutine \d+)$`)
	placeLine   = regexp.MustCompile(`^\t.*/(\w+\.(?:go|s|c):\d+)`)
)

// scrubCrash keeps functions and lines, without arguments or the folders of whoever built the program.
func scrubCrash(report string) string {
	var lines []string
	for line := range strings.SplitSeq(report, "\n") {
		call, place := callLine.FindStringSubmatch(line), placeLine.FindStringSubmatch(line)
		switch {
		case call != nil:
			line = call[1]
		case place != nil:
			line = "  " + place[1]
		case !runtimeLine.MatchString(line):
			line = scrub(line)
		}
		if line != "" {
			lines = append(lines, "  "+line)
		}
	}
	return strings.Join(lines, "\n")
}
