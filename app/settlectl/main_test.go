package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/xuri/excelize/v2"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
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

// fill FILE replaces ${NAME} in a file with the variable, and ${NAME:10} with its first 10 characters.
func fill(ts *testscript.TestScript, _ bool, args []string) {
	text := os.Expand(ts.ReadFile(args[0]), func(key string) string {
		name, digits, _ := strings.Cut(key, ":")
		if length, err := strconv.Atoi(digits); err == nil {
			return ts.Getenv(name)[:length]
		}
		return ts.Getenv(name)
	})
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(text), 0o600))
}

// scriptNow is the time of scripts that join.
func scriptNow() time.Time { return time.Date(2026, time.November, 24, 9, 0, 0, 0, time.UTC) }

// joins FILE|CODE NEW DATA takes an invitation up in the folder NEW and exchanges everything with DATA.
func joins(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 3 {
		ts.Fatalf("usage: joins FILE|CODE NEW DATA")
	}
	file, err := replication.ReadInvitation(ts.MkAbs(args[0]))
	i := file.Invitation
	if err != nil {
		i, err = identity.ParseInvitation([]byte(args[0]))
	}
	ts.Check(err)
	s, err := sqlite.Join(context.Background(), ts.MkAbs(args[1]), i, sqlite.Options{Now: scriptNow})
	ts.Check(err)
	ts.Check(s.Close())
	meet(ts, false, args[1:])
}

// meet A B brings two data folders up to date with each other. A host or volunteer gets only her own records.
func meet(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: meet A B")
	}
	ctx := context.Background()
	var stores []*sqlite.Store
	for _, dir := range args {
		s, err := sqlite.Open(ctx, ts.MkAbs(dir), sqlite.Options{Now: scriptNow})
		ts.Check(err)
		stores = append(stores, s)
	}
	a, b := stores[0], stores[1]
	for range 4 { // what one learns makes the other write, and be told of
		ts.Check(errors.Join(give(ctx, a, b), give(ctx, b, a)))
	}
	ts.Check(errors.Join(a.Close(), b.Close()))
}

// give hands on what one store has and another lacks.
func give(ctx context.Context, from, to *sqlite.Store) error {
	admission, err := from.Admission(ctx, oplog.DeviceID(to.Device()))
	if err != nil {
		return err
	}
	if admission == sqlite.AdmissionPartial {
		return giveOwn(ctx, from, to)
	}
	has, err := from.Vector(ctx)
	if err != nil {
		return err
	}
	knows, err := to.Vector(ctx)
	if err != nil {
		return err
	}
	var runs []*oplog.Run
	for _, missing := range knows.Missing(has) {
		if err := from.Runs(ctx, missing, func(r *oplog.Run) error {
			runs = append(runs, r)
			return nil
		}); err != nil {
			return err
		}
	}
	done, err := to.Append(ctx, runs...)
	return errors.Join(append(done.Faults, err)...)
}

// giveOwn is give for a host or volunteer.
func giveOwn(ctx context.Context, from, to *sqlite.Store) (err error) {
	var held excerpt.List
	if held.Whole, err = to.Heads(ctx); err != nil {
		return err
	}
	if err := to.FillList(ctx, &held); err != nil {
		return err
	}
	answer, err := from.AnswerFor(ctx, oplog.Place{Device: oplog.DeviceID(to.Device())}, &held)
	if err != nil {
		return err
	}
	runs, err := from.ReadRuns(ctx, answer.Ranges, math.MaxInt)
	if err != nil {
		return err
	}
	done, err := to.TakeExcerpt(ctx, answer.Excerpt, runs...)
	return errors.Join(append(done.Faults, err)...)
}

// copyFolder is "copies FROM TO". It copies a data folder, as a copied disk does.
func copyFolder(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: copies FROM TO")
	}
	ts.Check(os.CopyFS(ts.MkAbs(args[1]), os.DirFS(ts.MkAbs(args[0]))))
}

// workbookCells prints the values that a workbook's first sheet stores. Text is in quotes, and a date is Excel's number for it.
func workbookCells(ts *testscript.TestScript, _ bool, args []string) {
	book, err := excelize.OpenFile(ts.MkAbs(args[0]), excelize.Options{RawCellValue: true})
	ts.Check(err)
	defer book.Close()
	sheet := book.GetSheetName(0)
	rows, err := book.GetRows(sheet)
	ts.Check(err)
	for y, row := range rows {
		for x, value := range row {
			kind, err := book.GetCellType(sheet, fmt.Sprintf("%c%d", 'A'+x, y+1))
			ts.Check(err)
			if kind == excelize.CellTypeSharedString {
				row[x] = strconv.Quote(value)
			}
		}
		_, err = fmt.Fprintln(ts.Stdout(), strings.Join(row, " "))
		ts.Check(err)
	}
}

type scriptCommand = func(ts *testscript.TestScript, neg bool, args []string)

// scriptCommands are what the scripts use beside settlectl.
func scriptCommands() map[string]scriptCommand {
	return map[string]scriptCommand{
		"ends": ends, "says": says, "json": jsonIs, "keep": keep, "latin": latin, "spoil": spoil, "cut": cutFile,
		"ahead": ahead, "starts": starts, "snake": snake, "joins": joins, "meet": meet, "copies": copyFolder,
		"await": await, "repeat": repeat, "fill": fill, "remember": remember, "replace": replaceText, "locate": locateFile,
		"settlectl": settlectl, "cells": workbookCells,
	}
}

// ends CODE COMMAND … runs a command that must end with an exit code.
func ends(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: ends CODE COMMAND …")
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	if code := runProgram(ts, args[1], args[2:]); code != want {
		ts.Fatalf("it ended with %d, want %d", code, want)
	}
}

// says WORDS … checks that standard error is one plain message, beside the mark of a practice system, with these words.
func says(ts *testscript.TestScript, neg bool, args []string) {
	var said []string
	for l := range strings.Lines(ts.ReadFile("stderr")) {
		if !strings.HasPrefix(l, "Practice system: ") {
			said = append(said, strings.TrimSpace(l))
		}
	}
	if neg || len(said) != 1 || !strings.HasSuffix(said[0], ".") && !strings.HasSuffix(said[0], "?") && !strings.HasSuffix(said[0], "--help") {
		ts.Fatalf("that is not one plain message: %q", said)
	}
	for _, words := range args {
		if !strings.Contains(said[0], words) {
			ts.Fatalf("it says %q, without %q", said[0], words)
		}
	}
}

// answered is what stands at a path in the JSON on standard output: fields and indexes with dots between, "count" for how many.
func answered(ts *testscript.TestScript, path string) any {
	v, err := at(ts.ReadFile("stdout"), path)
	ts.Check(err)
	return v
}

// at is what stands at a path in one JSON value.
func at(text, path string) (any, error) {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	var v any
	if err := d.Decode(&v); err != nil {
		return nil, err
	}
	if d.More() {
		return nil, errors.New("there is more than one JSON value")
	}
	for step := range strings.SplitSeq(path, ".") {
		switch at := v.(type) {
		case map[string]any:
			next, ok := at[step]
			if !ok {
				return nil, fmt.Errorf("there is no %s in %v", step, at)
			}
			v = next
		case []any:
			if step == "count" {
				v = len(at)
				continue
			}
			i, err := strconv.Atoi(step)
			if err != nil || i < 0 || i >= len(at) {
				return nil, fmt.Errorf("there is no %s of %d", step, len(at))
			}
			v = at[i]
		default:
			return nil, fmt.Errorf("there is nothing at %s", path)
		}
	}
	return v, nil
}

// await PATH WANT settlectl … runs a command again and again until it answers with WANT, or with anything for "*", at the
// path: what other processes bring takes its time. It gives up after a minute.
func await(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 3 || args[2] != "settlectl" {
		ts.Fatalf("usage: await PATH WANT settlectl …")
	}
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	last := "nothing"
	for end := time.Now().Add(time.Minute); time.Now().Before(end); <-tick.C {
		if ts.Exec(ownProcess, args[3:]...) != nil {
			continue
		}
		v, err := at(ts.ReadFile("stdout"), args[0])
		if err != nil {
			continue
		}
		got, err := json.Marshal(v)
		ts.Check(err)
		if last = strings.Trim(string(got), `"`); last == args[1] || args[1] == "*" {
			return
		}
	}
	ts.Fatalf("%s never became %s; it is %s", args[0], args[1], last)
}

// json PATH WANT checks a value of the answer.
func jsonIs(ts *testscript.TestScript, neg bool, args []string) {
	got, err := json.Marshal(answered(ts, args[0]))
	ts.Check(err)
	if same := strings.Trim(string(got), `"`) == args[1]; same == neg {
		ts.Fatalf("%s is %s, want %s", args[0], got, args[1])
	}
}

// keep NAME PATH keeps a value of the answer in an environment variable.
func keep(ts *testscript.TestScript, _ bool, args []string) {
	s, ok := answered(ts, args[1]).(string)
	if !ok {
		ts.Fatalf("%s is no text", args[1])
	}
	ts.Setenv(args[0], s)
	ts.Setenv(args[0]+"_SHORT", s[:min(6, len(s))])
}

// latin FILE writes the file anew in Latin-1, with the byte-order mark that some programs put before it all the same.
func latin(ts *testscript.TestScript, _ bool, args []string) {
	out := []byte{0xef, 0xbb, 0xbf}
	for _, r := range ts.ReadFile(args[0]) {
		if r > 0xff {
			ts.Fatalf("%q is not in Latin-1", r)
		}
		out = append(out, byte(r))
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), out, 0o600))
}

// repeat FILE TEXT COUNT writes a text so many times.
func repeat(ts *testscript.TestScript, _ bool, args []string) {
	count, err := strconv.Atoi(args[2])
	ts.Check(err)
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(strings.Repeat(args[1], count)), 0o600))
}

// replace FILE OLD NEW changes a text that must be in the file.
func replaceText(ts *testscript.TestScript, _ bool, args []string) {
	before, after, found := strings.Cut(ts.ReadFile(args[0]), args[1])
	if !found {
		ts.Fatalf("%s does not contain %q", args[0], args[1])
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(before+args[2]+after), 0o600))
}

// locate NAME PATTERN keeps the path of the only matching file in an environment variable.
func locateFile(ts *testscript.TestScript, _ bool, args []string) {
	files, err := filepath.Glob(ts.MkAbs(args[1]))
	ts.Check(err)
	if len(files) != 1 {
		ts.Fatalf("got %q, want 1 file", files)
	}
	ts.Setenv(args[0], files[0])
}

// spoil FILE writes nonsense over every fourth page of a database but the first.
func spoil(ts *testscript.TestScript, _ bool, args []string) {
	path := ts.MkAbs(args[0])
	b, err := os.ReadFile(path)
	ts.Check(err)
	for page := 4096; page+4096 <= len(b); page += 4 * 4096 {
		copy(b[page:], strings.Repeat("nonsense", 512))
	}
	ts.Check(os.WriteFile(path, b, 0o600))
}

// cut FILE BYTES takes so many bytes from the end of a file, as a copy that was broken off.
func cutFile(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: cut FILE BYTES")
	}
	n, err := strconv.ParseInt(args[1], 10, 64)
	ts.Check(err)
	info, err := os.Stat(ts.MkAbs(args[0]))
	ts.Check(err)
	ts.Check(os.Truncate(ts.MkAbs(args[0]), info.Size()-n))
}

// starts FILE WORDS checks how a file begins, byte for byte.
func starts(ts *testscript.TestScript, _ bool, args []string) {
	b, err := os.ReadFile(ts.MkAbs(args[0]))
	ts.Check(err)
	want, err := strconv.Unquote(`"` + args[1] + `"`)
	ts.Check(err)
	if !strings.HasPrefix(string(b), want) {
		ts.Fatalf("it starts with %q", b[:min(len(b), 20)])
	}
}

// ahead DIR founds a real system whose clock was three days ahead and was set back since.
func ahead(ts *testscript.TestScript, _ bool, args []string) {
	ref, err := assets.Builtin()
	ts.Check(err)
	now := func() time.Time { return time.Now().Add(72 * time.Hour) }
	s, err := setup.Found(context.Background(), ts.MkAbs(args[0]), ref, setup.Founding{
		System: "Trial", Person: "Ada Price", Org: "RA2", Roles: core.RoleCoordinator | core.RoleRegistrar | core.RoleHost,
		Recovery: filepath.Join(ts.MkAbs("."), "ahead-recovery.txt"),
	}, sqlite.Options{Now: now})
	ts.Check(err)
	ts.Check(s.Close())
}

// snake checks that the answer is one JSON value whose fields are in snake_case and hold what the contract says.
func snake(ts *testscript.TestScript, _ bool, _ []string) {
	d := json.NewDecoder(strings.NewReader(ts.ReadFile("stdout")))
	var v any
	ts.Check(d.Decode(&v))
	if d.More() {
		ts.Fatalf("there is more than one JSON value")
	}
	var walk func(name string, v any)
	walk = func(name string, v any) {
		switch v := v.(type) {
		case map[string]any:
			for field, inside := range v {
				if strings.Trim(field, "abcdefghijklmnopqrstuvwxyz_0123456789") != "" {
					ts.Fatalf("the field %q is not in snake_case", field)
				}
				walk(field, inside)
			}
		case []any:
			for _, inside := range v {
				walk(name, inside)
			}
		case float64:
			if strings.HasSuffix(name, "_pence") && v != float64(int64(v)) {
				ts.Fatalf("%s is %v, which is no whole number of pence", name, v)
			}
		case string:
			if _, err := time.Parse(time.RFC3339, v); err != nil && (name == "deadline" || strings.HasSuffix(name, "_at")) {
				ts.Fatalf("%s is %q, which is no instant", name, v)
			}
			if _, err := time.Parse(time.DateOnly, v); err != nil && (name == "arrive" || name == "leave" || strings.HasSuffix(name, "_on")) {
				ts.Fatalf("%s is %q, which is no date", name, v)
			}
		}
	}
	walk("", v)
}

// remember DIR KEY VALUE stores a setting, as the window does.
func remember(ts *testscript.TestScript, _ bool, args []string) {
	store, err := setup.Open(context.Background(), ts.MkAbs(args[0]), sqlite.Options{})
	ts.Check(err)
	ts.Check(errors.Join(store.SetSetting(context.Background(), args[1], args[2]), store.Close()))
}
