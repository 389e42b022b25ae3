package sqlite_test

import (
	"context"
	"errors"
	"fmt"
	"os"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

const (
	childEnv = "SETTLE_TEST_CHILD" // what the child does
	dirEnv   = "SETTLE_TEST_DIR"
)

// child is the test binary as another process.
func child(act string) int {
	s, err := sqlite.Open(context.Background(), os.Getenv(dirEnv), sqlite.Options{})
	if err != nil {
		fmt.Println("error", err)
		return 1
	}
	switch act {
	case "act":
		err = actForEver(s)
	case "act-once":
		_, err = s.Do(context.Background(), pair())
	case "act-often":
		for range oftenActs {
			_, actErr := s.Do(context.Background(), pair())
			err = errors.Join(err, actErr)
		}
	}
	if err != nil {
		fmt.Println("error", err)
		return 1
	}
	if err := s.Close(); err != nil {
		fmt.Println("error", err)
		return 1
	}
	return 0
}

// oftenActs is how many acts "act-often" does.
const oftenActs = 25

// pair is a command of two entries: both are there, or neither.
func pair() command.Command {
	return command.Batch{Commands: []command.Command{
		rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"},
		rooms.AddHome{LodgerLimit: 2, Address: "2 Mill Lane"},
	}}
}

// actForEver says how far the log reached when it was opened, and then each time how far a command brought it.
func actForEver(s *sqlite.Store) error {
	v, err := s.Vector(context.Background())
	if err != nil {
		return err
	}
	fmt.Println("opened", v.Entries())
	for {
		r, err := s.Do(context.Background(), pair())
		if err != nil {
			return err
		}
		fmt.Println("acknowledged", r.Refs[1].Seq)
	}
}
