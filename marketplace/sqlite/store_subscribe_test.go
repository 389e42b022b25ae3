package sqlite_test

import (
	"context"
	"os"
	"os/exec"
	"slices"
	"testing"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// patience is how long a test waits for what must come before it says that it did not.
const patience = 30 * time.Second

func await(t *testing.T, changes <-chan core.Change, want func(core.Change) bool) {
	t.Helper()
	end := time.After(patience)
	for {
		select {
		case c := <-changes:
			if want(c) {
				return
			}
		case <-end:
			t.Fatal("no such change was told of")
		}
	}
}

func TestRaceSubscribersHearOfChanges(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: time.Now()}
	s := storetest.FoundIn(t, dir, c)
	changes := make(chan core.Change, 100)
	cancel := s.Subscribe(func(c core.Change) { changes <- c })
	homeOf := func(id core.ID) func(core.Change) bool {
		return func(c core.Change) bool {
			return slices.Contains(c.Subjects, id) && slices.Contains(c.Kinds, core.AggregateHome)
		}
	}
	await(t, changes, homeOf(storetest.Do(t, s, pair()).Began[0]))

	other, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	await(t, changes, homeOf(storetest.Do(t, other, pair()).Began[1]))

	out, err := childCommand("act-once", dir).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	await(t, changes, func(c core.Change) bool { return slices.Contains(c.Kinds, core.AggregateHome) })

	cancel()
	for len(changes) > 0 {
		<-changes
	}
	storetest.Do(t, s, pair())
	if len(changes) > 0 {
		t.Error("a cancelled subscription goes on")
	}
}

// childCommand is the test binary as another process on the folder.
func childCommand(act, dir string) *exec.Cmd {
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), childEnv+"="+act, dirEnv+"="+dir)
	return cmd
}

func TestRaceManyChangesAreEverything(t *testing.T) {
	s, _ := storetest.Found(t)
	changes := make(chan core.Change, 100)
	defer s.Subscribe(func(c core.Change) { changes <- c })()
	var many []command.Command
	for range 600 {
		many = append(many, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
	}
	storetest.Do(t, s, command.Batch{Commands: many})
	await(t, changes, func(c core.Change) bool { return len(c.Subjects) == 0 })
}

func TestRaceSubscribersMayCancelFromWithin(t *testing.T) {
	s, _ := storetest.Found(t)
	calls := make(chan struct{}, 10)
	var cancel func()
	ready := make(chan struct{})
	cancel = s.Subscribe(func(core.Change) {
		<-ready
		cancel()
		calls <- struct{}{}
	})
	close(ready)
	storetest.Do(t, s, pair())
	storetest.Do(t, s, pair())
	if len(calls) != 1 {
		t.Errorf("it was called %d times", len(calls))
	}
}
