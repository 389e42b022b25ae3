package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/alecthomas/kong"

	"settle.example/settle/app/setup"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/sqlite"
)

// Env is what a command works with.
type Env struct {
	Ctx      context.Context
	Out, Err io.Writer
	JSON     bool
	Now      time.Time // zero is the clock's
	Dir      string
	Model    *kong.Application
	Command  *kong.Node    // nil until one is recognised
	Store    *sqlite.Store // while it is open
	openErr  error
	Warned   []string // see [Env.WarnOnce]

	warnedOfShared bool // see [Env.CheckPrivate]

	answered caution.Question // by one of the command's options

	meter *Meter // the latest one, which a message replaces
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
