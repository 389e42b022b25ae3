package main

import (
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"settlectl": main, "confined": confined})
}

// TestScripts runs what a person would type.
func TestScripts(t *testing.T) { runScripts(t, "testdata") }

func TestRaceScripts(t *testing.T) { runScripts(t, "testdata/race") }

func runScripts(t *testing.T, dir string) {
	testscript.Run(t, testscript.Params{
		Dir:  dir,
		Cmds: scriptCommands(),
		Setup: func(env *testscript.Env) error {
			env.Setenv("SETTLE_KEYRING", "off")
			env.Setenv("GORACE", "atexit_sleep_ms=0") // else each command waits a second before it exits
			env.Setenv("GOGC", "400")                 // most commands end before collecting would help
			env.Setenv("XDG_DATA_HOME", filepath.Join(env.WorkDir, "share"))
			env.Setenv("LocalAppData", filepath.Join(env.WorkDir, "share"))
			return nil
		},
	})
}
