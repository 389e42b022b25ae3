package cli

import (
	"context"
	"errors"
	"strings"

	"github.com/alecthomas/kong"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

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
		e.Say("settlectl: %s See %s --help.", problem, FullName(e.Command))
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

// FailToParse reports wrong usage and returns the exit code. If only the command is missing, it lists the choices.
func (e *Env) FailToParse(err error) int {
	wrong, ok := errors.AsType[*kong.ParseError](err)
	if !ok {
		return e.Fail(err)
	}
	parsed := wrong.Context
	e.Command = parsed.Selected()
	if parsed.Error != nil || e.Command != nil && e.Command.Leaf() {
		return e.Fail(UsageError{Err: wrong})
	}
	parsed.Stdout = e.Err
	_ = parsed.PrintUsage(false) // there is nowhere to report this error
	return exitUsage
}

// FullName returns a command as it is typed, starting with "settlectl" and without arguments.
func FullName(command *kong.Node) string {
	if command == nil {
		return "settlectl"
	}
	return "settlectl " + CommandPath(command)
}

// UsageError is a mistake in how settlectl was called.
type UsageError struct{ Err error }

func (u UsageError) Error() string { return u.Err.Error() }

// CommandPath returns the words of a command, without its arguments.
func CommandPath(n *kong.Node) string {
	if n.Parent == nil || n.Parent.Type == kong.ApplicationNode {
		return n.Name
	}
	return CommandPath(n.Parent) + " " + n.Name
}
