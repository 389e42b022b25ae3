package desktop

import (
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestACrashIsInTheLogAfterTheNextStart(t *testing.T) {
	const variable = "SETTLE_TEST_CRASH_IN"
	if dir := os.Getenv(variable); dir != "" {
		StartLog(dir, io.Discard)
		expect.NoError(t, CatchCrashes(dir))
		if exported(t, dir) == "" {
			panic("no bed for Ada Nwosu")
		}
		return
	}
	dir := t.TempDir()
	for start := range 3 {
		program := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		program.Env = append(os.Environ(), variable+"="+dir)
		expect.Equal(t, program.Run() != nil, start == 0)
		expect.Equal(t, Crashed(dir), start == 0)
	}
	got := exported(t, dir)
	expect.Equal(t, strings.Count(got, "CRASH"), 1)
	expect.Contains(t, got, "panic: no bed for …")
	expect.Contains(t, got, "desktop."+t.Name()+"\n")
	expect.Contains(t, got, "    logfile_crash_test.go:")
	expect.Lacks(t, got, "Nwosu")
}
