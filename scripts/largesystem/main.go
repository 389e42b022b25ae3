// Command largesystem writes the data folders of a system of invented members, for trying Settle at that size.
//
//	TMPDIR=/dev/shm go run ./scripts/largesystem FOLDER 2000
//	bin/settle --data FOLDER/registrar
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strconv"
	"time"

	"settle.example/settle/bench/largesystem"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) != 2 {
		return errors.New("usage: largesystem FOLDER MEMBERS")
	}
	members, err := strconv.Atoi(args[1])
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	s, err := largesystem.Build(ctx, args[0], members, time.Now())
	if err != nil {
		return err
	}
	fmt.Printf("%d members, %d computers (%d removed), %d rooms, %d offers, %d arrivals, %d entries\n",
		s.Members, s.Computers, s.Removed, s.Rooms, s.Offers, s.Arrivals, s.Entries)
	return nil
}
