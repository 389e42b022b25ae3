package cli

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

// Env is what a command works with.
type Env struct {
	Ctx      context.Context
	Out, Err io.Writer
	Json     bool
	Now      time.Time // zero is the clock's
	Dir      string
	Model    *kong.Application
	Command  *kong.Node    // nil until one is recognised
	Store    *sqlite.Store // while it is open
	openErr  error
	Warned   []string // see [Env.WarnOnce]

	warnedOfShared bool // see [Env.CheckPrivate]

	meter *meter // the latest one, which a message replaces
}

// Exit codes of settlectl.
const (
	ExitDone    = 0
	exitFailed  = 1
	exitUsage   = 2
	exitRefused = 3
	exitPart    = 4
)

// ErrPartial marks a partial success that was already reported.
var ErrPartial = errors.New("the command was only partly successful")

// ErrReported marks a failure that was already reported.
var ErrReported = errors.New("failed")

// Fail prints an error in one sentence and returns the exit code.
func (e *Env) Fail(err error) int {
	switch {
	case err == nil:
		return ExitDone
	case errors.Is(err, ErrPartial):
		return exitPart
	case errors.Is(err, ErrReported):
		return exitFailed
	}
	if u := (UsageError{}); errors.As(err, &u) {
		problem := strings.TrimSuffix(u.Error(), ".")
		if !strings.HasSuffix(problem, "?") {
			problem += "."
		}
		e.Say("settlectl: %s See %s --help.", problem, fullName(e.Command))
		return exitUsage
	}
	if own := (*core.Error)(nil); !errors.As(err, &own) && errors.Is(err, context.Canceled) {
		e.Say("The command was stopped. Anything shown as done has been saved, and nothing has been left half finished.")
		return exitFailed
	}
	e.Say("%s", core.Sentence(err))
	if way := command.WayIn(err); way != nil {
		if l := CommandLine(way.Do); l != "" {
			e.Say("    %s", l)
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

// Say prints a message to standard error.
func (e *Env) Say(format string, args ...any) {
	e.meter.Erase()
	_, _ = fmt.Fprintf(e.Err, format+"\n", args...) // there is nowhere to report this error
}

// Folder returns the data folder.
func (e *Env) Folder() (string, error) {
	if e.Dir != "" {
		return e.Dir, nil
	}
	return setup.Folder()
}

// Time returns --now, or else the clock's time.
func (e *Env) Time() time.Time {
	if e.Now.IsZero() {
		return time.Now()
	}
	return e.Now
}

// With opens the system in the data folder for f.
func (e *Env) With(f func(s *sqlite.Store, me command.Me) error) error {
	if err := e.OpenStore(); err != nil {
		return err
	}
	if warning := e.Store.Misplaced(); warning != "" {
		e.Say("%s", warning)
	}
	me, err := e.Store.Me(e.Ctx)
	if err == nil {
		e.mark(me)
		_ = replication.AdoptReceipts(e.Ctx, e.Store) // a folder that cannot be written to can still be read
		e.shareDemo(me)
		err = f(e.Store, me)
	}
	if e.Store != nil { // a command that failed may still have saved something
		e.LockRecovery()
		e.backUpIfDue()
	}
	if err == nil && e.Store != nil {
		e.shareDemo(me)
	}
	return errors.Join(err, e.CloseStore())
}

// shareDemo lets the roles of the demo see each other's changes, as they do in the window.
func (e *Env) shareDemo(me command.Me) {
	isDemo, err := setup.IsDemo(e.Ctx, e.Store, me)
	if isDemo {
		err = setup.ShareDemo(e.Ctx, e.Store, setup.Options(e.Now, ""))
	}
	if err != nil {
		e.Say("The demo’s other roles may have different data. %s", core.Sentence(err))
	}
}

func (e *Env) WithReference(f func(*sqlite.Store, command.Me, *assets.Reference) error) error {
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	return e.With(func(s *sqlite.Store, me command.Me) error { return f(s, me, ref) })
}

// OpenStore opens the store once, so that a command which looks up a name first asks for the passphrase only once.
func (e *Env) OpenStore() error {
	if e.Store != nil || e.openErr != nil {
		return e.openErr
	}
	dir, err := e.Folder()
	if err != nil {
		return err
	}
	e.openErr = e.Unlocking(func(o sqlite.Options) (err error) {
		e.Store, err = setup.Open(e.Ctx, dir, o)
		return err
	})
	return e.openErr
}

func (e *Env) CloseStore() (err error) {
	if e.Store != nil {
		err, e.Store = e.Store.Close(), nil
	}
	return err
}

// mark prints the rehearsal notice.
func (e *Env) mark(me command.Me) {
	if me.Rehearsal && !e.Json {
		e.Say("Practice system: %s", me.System)
	}
}

// Reference returns the places, organisations and rents, with this system's additions and corrections.
func (e *Env) Reference() (*assets.Reference, error) {
	if e.OpenStore() != nil {
		return assets.Builtin() // so that wrong usage is reported first; [Env.With] then reports the store's error
	}
	return e.Store.Reference(e.Ctx)
}

// WriteFile writes a file atomically.
func (e *Env) WriteFile(path string, write func(io.Writer) error) error {
	return savefile.Write(e.Ctx, path, path, write)
}
