package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/alecthomas/kong"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// env is what a command works with.
type env struct {
	ctx      context.Context
	out, err io.Writer
	json     bool
	now      time.Time // zero is the clock's
	dir      string
	model    *kong.Application
	command  *kong.Node    // nil until one is recognised
	store    *sqlite.Store // while it is open
	openErr  error
	warned   []string // see warnOnce

	warnedOfShared bool // see checkPrivate

	meter *meter // the latest one, which a message replaces
}

// Exit codes of settlectl.
const (
	exitDone    = 0
	exitFailed  = 1
	exitUsage   = 2
	exitRefused = 3
	exitPart    = 4
)

// errPartial marks a partial success that was already reported.
var errPartial = errors.New("the command was only partly successful")

// errReported marks a failure that was already reported.
var errReported = errors.New("failed")

// fail prints an error in one sentence and returns the exit code.
func (e *env) fail(err error) int {
	switch {
	case err == nil:
		return exitDone
	case errors.Is(err, errPartial):
		return exitPart
	case errors.Is(err, errReported):
		return exitFailed
	}
	if u := (usageError{}); errors.As(err, &u) {
		problem := strings.TrimSuffix(u.Error(), ".")
		if !strings.HasSuffix(problem, "?") {
			problem += "."
		}
		e.say("settlectl: %s See %s --help.", problem, fullName(e.command))
		return exitUsage
	}
	if own := (*core.Error)(nil); !errors.As(err, &own) && errors.Is(err, context.Canceled) {
		e.say("The command was stopped. Anything shown as done has been saved, and nothing has been left half finished.")
		return exitFailed
	}
	e.say("%s", core.Sentence(err))
	if way := command.WayIn(err); way != nil {
		if l := commandLine(way.Do); l != "" {
			e.say("    %s", l)
		}
	}
	switch core.CodeOf(err) {
	case core.Invalid, core.NotFound:
		return exitUsage
	case core.Refused, core.NotAllowed, core.NotFree, core.OverCap, core.Changed, core.Locked:
		return exitRefused
	}
	return exitFailed
}

// say prints a message to standard error.
func (e *env) say(format string, args ...any) {
	e.meter.erase()
	_, _ = fmt.Fprintf(e.err, format+"\n", args...) // there is nowhere to report this error
}

// folder returns the data folder.
func (e *env) folder() (string, error) {
	if e.dir != "" {
		return e.dir, nil
	}
	return setup.Folder()
}

// time returns --now, or else the clock's time.
func (e *env) time() time.Time {
	if e.now.IsZero() {
		return time.Now()
	}
	return e.now
}

// with opens the system in the data folder for f.
func (e *env) with(f func(s *sqlite.Store, me command.Me) error) error {
	if err := e.openStore(); err != nil {
		return err
	}
	if warning := e.store.Misplaced(); warning != "" {
		e.say("%s", warning)
	}
	me, err := e.store.Me(e.ctx)
	if err == nil {
		e.mark(me)
		_ = replication.AdoptReceipts(e.ctx, e.store) // a folder that cannot be written to can still be read
		e.shareDemo(me)
		err = f(e.store, me)
	}
	if e.store != nil { // a command that failed may still have saved something
		e.lockRecovery()
		e.backUpIfDue()
	}
	if err == nil && e.store != nil {
		e.shareDemo(me)
	}
	return errors.Join(err, e.closeStore())
}

// shareDemo lets the roles of the demo see each other's changes, as they do in the window.
func (e *env) shareDemo(me command.Me) {
	isDemo, err := setup.IsDemo(e.ctx, e.store, me)
	if isDemo {
		err = setup.ShareDemo(e.ctx, e.store, setup.Options(e.now, ""))
	}
	if err != nil {
		e.say("The demo’s other roles may have different data. %s", core.Sentence(err))
	}
}

func (e *env) withReference(f func(*sqlite.Store, command.Me, *assets.Reference) error) error {
	ref, err := e.reference()
	if err != nil {
		return err
	}
	return e.with(func(s *sqlite.Store, me command.Me) error { return f(s, me, ref) })
}

// openStore opens the store once, so that a command which looks up a name first asks for the passphrase only once.
func (e *env) openStore() error {
	if e.store != nil || e.openErr != nil {
		return e.openErr
	}
	dir, err := e.folder()
	if err != nil {
		return err
	}
	e.openErr = e.unlocking(func(o sqlite.Options) (err error) {
		e.store, err = setup.Open(e.ctx, dir, o)
		return err
	})
	return e.openErr
}

func (e *env) closeStore() (err error) {
	if e.store != nil {
		err, e.store = e.store.Close(), nil
	}
	return err
}

// mark prints the rehearsal notice.
func (e *env) mark(me command.Me) {
	if me.Rehearsal && !e.json {
		e.say("Practice system: %s", me.System)
	}
}

// reference returns the places, organisations and rents, with this system's additions and corrections.
func (e *env) reference() (*assets.Reference, error) {
	if e.openStore() != nil {
		return assets.Builtin() // so that wrong usage is reported first; with then reports the store's error
	}
	return e.store.Reference(e.ctx)
}

// writeFile writes a file atomically.
func (e *env) writeFile(path string, write func(io.Writer) error) error {
	return savefile.Write(e.ctx, path, path, write)
}
