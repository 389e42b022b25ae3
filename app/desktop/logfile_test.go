package desktop

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"runtime/debug"
	"strings"
	"syscall"
	"testing"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func exported(t *testing.T, dir string) string {
	t.Helper()
	var all strings.Builder
	expect.NoError(t, ExportLog(dir, &all))
	return all.String()
}

func TestCausesStayAndPeopleGo(t *testing.T) {
	full := &fs.PathError{Op: "write", Path: `C:\Users\ada nwosu\Pack for Ada.pdf`, Err: syscall.ENOSPC}
	refused := core.Errorf(core.Unavailable, "The pack for ada could not be written.")
	refused.Err = fmt.Errorf("save the pack: %w", full)
	for want, err := range map[string]error{
		"unavailable: save the pack: write: " + syscall.ENOSPC.Error(): refused,
		"dial: " + syscall.ECONNREFUSED.Error():                        &net.OpError{Op: "dial", Addr: &net.TCPAddr{IP: net.IPv4(10, 1, 2, 3)}, Err: syscall.ECONNREFUSED},
		"no row for … (*errors.errorString)":                           errors.New(`no row for Ada Ọlá "ada nwosu" ada@example.org 07700 900123`),
		"cannot read … gone (*errors.errorString)":                     errors.New(`cannot read /home/ada nwosu/list.csv: gone`),
		"disk io error (*errors.errorString); " + syscall.EIO.Error():  errors.Join(errors.New("disk I/O error"), syscall.EIO),
	} {
		expect.Equal(t, describeError(err), want)
	}
}

func TestTheLogIsBoundedAndKeepsTheNewest(t *testing.T) {
	dir := t.TempDir()
	var console strings.Builder
	log := slog.New(&logHandler{file: &logFile{dir: dir}, console: &console})
	for i := range 1000 {
		log.Info("filler", slog.Int("n", i), slog.String("text", strings.Repeat("x", 3000)))
	}
	for range 3 {
		log.Error("failed", slog.Any("error", errors.New("no room for Ada")))
	}
	log.Log(t.Context(), libraryLevel, `  Cause: open C:\Users\ada\photo.png: gone`)
	got := exported(t, dir)
	expect.AtMost(t, len(got), 2*maxLogSize)
	expect.AtLeast(t, len(got), maxLogSize)
	expect.Equal(t, strings.Count(got, "ERROR failed"), 1)
	expect.Contains(t, got, "LIBRARY Cause: open … gone")
	expect.Lacks(t, strings.ToLower(got), "ada")
	expect.Contains(t, console.String(), "no room for Ada")
}

func TestARecoveredPanicIsLoggedWithItsStackAndWithoutPeople(t *testing.T) {
	dir := t.TempDir()
	var console strings.Builder
	log := slog.New(&logHandler{file: &logFile{dir: dir}, console: &console})
	log.Error("recovered", slog.Any("error", &fault.Panic{Value: "no bed for nwosu", Stack: string(debug.Stack())}))
	expect.Contains(t, exported(t, dir), "desktop."+t.Name()+"\n    logfile_test.go:")
	expect.Lacks(t, exported(t, dir), "nwosu")
	expect.Contains(t, console.String(), "\npanic: ") // scripts/xvfb.sh fails on this
}
