package main

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"settle.example/settle/app/settlectl/cli"
)

// ownProcess is the name by which scripts start the real program, in the background or with standard input.
const ownProcess = "settlectl-process"

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){ownProcess: main, "confined": confined})
}

// TestScripts runs what a person would type.
func TestScripts(t *testing.T) { runScripts(t, "testdata") }

// defaultFolderVariables decide the data folder on each operating system.
var defaultFolderVariables = []string{"XDG_DATA_HOME", "LocalAppData", "HOME"}

func runScripts(t *testing.T, dir string) {
	t.Setenv("SETTLE_KEYRING", "off")
	t.Setenv(cli.PassphraseFile, "")
	for _, name := range defaultFolderVariables {
		t.Setenv(name, "") // restores what the scripts change
	}
	testscript.RunT(inTurn{t}, testscript.Params{
		Dir:  dir,
		Cmds: scriptCommands(),
		Setup: func(env *testscript.Env) error {
			env.Setenv("SETTLE_KEYRING", "off")
			env.Setenv("GORACE", "atexit_sleep_ms=0") // else each command waits a second before it exits
			env.Setenv("GOGC", "400")                 // most commands end before collecting would help
			for _, name := range defaultFolderVariables {
				env.Setenv(name, filepath.Join(env.WorkDir, "share"))
			}
			return nil
		},
	})
}

// inTurn runs scripts one at a time, because their commands change the working directory.
type inTurn struct{ *testing.T }

func (inTurn) Parallel() {}

// Verbose is false for go test -json, so that a failure in make test shows only the part that failed.
func (inTurn) Verbose() bool { return slices.Contains(os.Args, "-test.v=true") }

func (t inTurn) Run(name string, script func(testscript.T)) {
	t.T.Run(name, func(t *testing.T) { script(inTurn{t}) })
}

// settlectl ARG … runs a command that must succeed.
func settlectl(ts *testscript.TestScript, neg bool, args []string) {
	if code := runProgram(ts, "settlectl", args); (code != 0) != neg {
		ts.Fatalf("it ended with %d", code)
	}
}

// runProgram returns the exit code. Starting settlectl costs more than most commands, so they run in the test's process.
func runProgram(ts *testscript.TestScript, program string, args []string) int {
	if program == "settlectl" {
		if !needsProcess(ts, args) {
			return runHere(ts, args)
		}
		program = ownProcess
	}
	err := ts.Exec(program, args...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return exit.ExitCode()
	}
	ts.Check(err)
	return 0
}

// needsProcess is true for a command that exits early. A script that relies on its environment, or tests the whole
// program, sets PROCESSES.
func needsProcess(ts *testscript.TestScript, args []string) bool {
	exits := slices.ContainsFunc(args, func(arg string) bool { return arg == "--help" || arg == "-h" || arg == "--version" })
	return exits || ts.Getenv("PROCESSES") != ""
}

func runHere(ts *testscript.TestScript, args []string) int {
	before, err := os.Getwd()
	ts.Check(err)
	ts.Check(os.Chdir(ts.MkAbs(".")))
	defer func() { ts.Check(os.Chdir(before)) }()
	for _, name := range defaultFolderVariables {
		ts.Check(os.Setenv(name, ts.Getenv(name)))
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	e := &cli.Env{Ctx: ctx, Out: ts.Stdout(), Err: ts.Stderr()}
	return call(e, args)
}
