package sqlite_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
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

// stores is a [markettest.Cluster] of real stores.
type stores struct {
	t       *testing.T
	options sqlite.Options
}

func (s *stores) keep(store *sqlite.Store, err error) markettest.Computer {
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(storetest.Closing(s.t, store))
	return store
}

func (s *stores) Found(now func() time.Time) markettest.Computer {
	s.options.Now = now
	return s.keep(sqlite.Found(s.t.Context(), s.t.TempDir(), storetest.Founding(now()), s.options))
}

func (s *stores) Join(inviter markettest.Computer, who members.InvitePerson) markettest.Computer {
	i, err := inviter.(*sqlite.Store).Invite(s.t.Context(), who)
	if err != nil {
		s.t.Fatal(err)
	}
	return s.keep(sqlite.Join(s.t.Context(), s.t.TempDir(), i, s.options))
}

func (s *stores) Exchange(a, b markettest.Computer) {
	storetest.Exchange(s.t, a.(*sqlite.Store), b.(*sqlite.Store))
}

func TestRaceLock(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: time.Now()}
	s := storetest.FoundIn(t, dir, c)
	other, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	release, ok, err := s.Lock("replication")
	if err != nil || !ok {
		t.Fatalf("the first gets %v, %v", ok, err)
	}
	if _, ok, err := other.Lock("replication"); ok || err != nil {
		t.Errorf("the second gets %v, %v", ok, err)
	}
	if release, ok, err := other.Lock("another"); !ok || err != nil {
		t.Errorf("another lock gets %v, %v", ok, err)
	} else {
		release()
	}
	release()
	release, ok, err = other.Lock("replication")
	if err != nil || !ok {
		t.Fatalf("once released it gets %v, %v", ok, err)
	}
	release()
	for _, name := range []string{"", "../x", "Replication", "x/y", strings.Repeat("x", 40), filepath.Join("a", "b")} {
		_, _, err := s.Lock(name)
		wantSentence(t, err)
	}
}

// TestMain lets the test binary act as other processes on the same folder (see child), and checks that no
// goroutine outlives its store.
func TestMain(m *testing.M) {
	if act := os.Getenv(childEnv); act != "" {
		os.Exit(child(act))
	}
	flag.Parse()
	if f := flag.Lookup("rapid.checks"); f.Value.String() == f.DefValue {
		// A check here founds several stores; a hundred of them wait for the disk more than for the processor.
		if err := f.Value.Set(strconv.Itoa(max(5, expect.Rounds(25)))); err != nil {
			panic(err)
		}
	}
	goleak.VerifyTestMain(m)
}

func TestFoundAndDo(t *testing.T) {
	s, _ := storetest.Found(t)
	r := storetest.Do(t, s, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"})
	expect.Len(t, r.Refs, 1)
	expect.Equal(t, r.Began[0], r.Subjects[0])
	me, err := s.Me(context.Background())
	expect.NoError(t, err)
	expect.Equal(t, me.Name, "Maya Okafor")
	expect.Equal(t, me.Rehearsal, true)
}

func TestStoresFromOneEmptyFileShareNoIdentity(t *testing.T) {
	dir := storetest.WithTables(t, t.TempDir())
	expect.Len(t, storetest.Must(os.ReadDir(dir)), 1)
	one := storetest.FoundIn(t, dir, &storetest.Clock{Time: markettest.Start})
	two, _ := storetest.Found(t)
	expect.NotEqual(t, one.Device(), two.Device())
	expect.NotEqual(t, systemOf(t, one), systemOf(t, two))
}

func TestOnlyAPracticeSystemCanSkipFlushes(t *testing.T) {
	for _, practice := range []bool{true, false} {
		s, c := storetest.Found(t, func(f *sqlite.Founding) { f.Rehearsal = practice })
		expect.Equal(t, s.SkipFlushes(t.Context()) == nil, practice)
		storetest.AddRoom(t, s, c, 0)
		expect.Equal(t, storetest.Must(sqlite.WaitedForDisk(s)), !practice)
	}
}

// valuesIn returns every value of a type that can be reached through exported fields.
func valuesIn[T any](root any) (all []T) {
	wanted, visited := reflect.TypeFor[T](), map[any]bool{}
	var walk func(reflect.Value)
	walk = func(v reflect.Value) {
		switch kind := v.Kind(); {
		case !v.IsValid() || !v.CanInterface() || v.IsZero():
		case v.Type() == wanted:
			all = append(all, v.Interface().(T))
		case kind == reflect.Interface:
			walk(v.Elem())
		case kind == reflect.Pointer && !visited[v.Interface()]:
			visited[v.Interface()] = true
			walk(v.Elem())
		case kind == reflect.Struct:
			for _, field := range v.Fields() {
				walk(field)
			}
		case (kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map) && v.Type().Elem().Kind() != reflect.Uint8:
			for _, element := range v.Seq2() {
				walk(element)
			}
		}
	}
	walk(reflect.ValueOf(root))
	return all
}

func textIn(root any) string { return strings.Join(valuesIn[string](root), "\n") }
