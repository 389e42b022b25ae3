// Command settlectl is Settle without a window: everything that the main job needs, for scripts and servers. It works
// on the same data folder as the desktop, also at the same time.
//
// Results go to standard output, as a table or with --json as one JSON value. Messages go to standard error. The exit
// code is 0 for success, 1 for a system failure, 2 for wrong usage, 3 for a refusal by a rule, and 4 for partial
// success.
//
// Start in grammar.go, which lists every command. The commands are in the packages whose names end in cmd. These do not
// import each other, and package cli has what they share.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"settle.example/settle/app/settlectl/cli"
)

func main() {
	os.Exit(run(os.Args[1:]))
}

// run is main with an exit code.
func run(args []string) int {
	cli.HandleFileSizeLimit()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	e := &cli.Env{Ctx: ctx, Out: os.Stdout, Err: os.Stderr}
	return call(e, args)
}
