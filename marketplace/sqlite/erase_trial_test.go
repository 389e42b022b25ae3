//go:build trials

package sqlite_test

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// leftovers tells in which files of a folder some of the words are that begin with a mark, or the first bytes of a part's salt.
func leftovers(t *testing.T, dir, mark string, salts map[uint64]bool) (found []string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "settle.db*"))
	if err != nil || len(files) == 0 {
		t.Fatalf("%d files (%v)", len(files), err)
	}
	for _, path := range files {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		words, parts := strings.Count(string(content), mark), 0
		for i := 0; i+8 <= len(content); i++ {
			if salts[binary.BigEndian.Uint64(content[i:])] {
				parts++
			}
		}
		if words+parts > 0 {
			found = append(found, fmt.Sprintf("%d words and %d parts in %s", words, parts, filepath.Base(path)))
		}
	}
	return found
}

// meanwhile has others write to a folder and read there, beside the store that has it open: a command and a list for
// each call of again, in their own time. Every twentieth call waits for them: SQLite does not queue writers, so one
// that never pauses would starve the other.
func meanwhile(t *testing.T, dir string, c *storetest.Clock) (again, stop func()) {
	t.Helper()
	s, err := sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	if err := sqlite.Volatile(s); err != nil {
		t.Fatal(err)
	}
	asked, errs := make(chan struct{}, 1), make(chan error, 2)
	var open sync.WaitGroup
	calls := 0
	for _, act := range []func() error{
		func() error { _, err := s.Do(t.Context(), pair()); return err },
		func() error { _, err := s.Arrivals(t.Context(), guests.ArrivalFilter{Limit: 50}); return err },
	} {
		go func() {
			var err error
			for range asked {
				if err == nil {
					err = act()
				}
				open.Done()
			}
			errs <- err
		}()
	}
	again = func() {
		if calls++; calls%20 == 0 {
			open.Wait()
		}
		open.Add(1)
		select {
		case asked <- struct{}{}:
		default:
			open.Done()
		}
	}
	return again, func() {
		close(asked)
		if err := errors.Join(<-errs, <-errs, s.Close()); err != nil {
			t.Error(err)
		}
	}
}

// TestRaceErasedMeansErased erases 3,000 things, one after the other, while others write and read. No page, write-ahead log or
// free space of either replica holds anything of them.
func TestRaceErasedMeansErased(t *testing.T) {
	mark, many := "Gorseberry", expect.Rounds(1500)
	c := &storetest.Clock{Time: markettest.Start}
	dirs := []string{t.TempDir(), t.TempDir()}
	s := storetest.FoundIn(t, dirs[0], c)
	other := storetest.Invite(t, s, c, dirs[1], "Siân Rees", "RA2", core.RoleLead|core.RoleHost)
	for _, s := range []*sqlite.Store{s, other} {
		if err := sqlite.Volatile(s); err != nil {
			t.Fatal(err)
		}
	}
	storetest.Exchange(t, s, other)
	var gone []core.ID
	for i := range many {
		by := []*sqlite.Store{s, other}[i%2] // so that rows come between others
		gone = append(gone, storetest.AddArrival(t, by, c, "RA2"), storetest.Do(t, by, drafts{{
			Fact:    &core.OfferMade{Facts: core.OfferFacts{Kind: core.OfferTour, Org: "RA2", Volunteer: person(t, by), Capacity: 1}},
			Private: core.Private{Text: map[core.Field]string{core.FieldTitle: fmt.Sprint(mark, " ", i)}},
		}}).Began[0])
		if i%20 == 0 {
			storetest.AddArrival(t, by, c, "RA2") // which stays
			storetest.Carry(t, s, other)
			storetest.Carry(t, other, s)
		}
	}
	storetest.Exchange(t, s, other)
	before := kept(t, s)
	rand.New(rand.NewPCG(1, 1)).Shuffle(len(gone), func(i, j int) { gone[i], gone[j] = gone[j], gone[i] })
	again, stop := meanwhile(t, dirs[0], c)
	for i, id := range gone {
		again()
		storetest.Do(t, s, amend.EraseSubject{Subject: id})
		if i%500 == 0 {
			storetest.Carry(t, s, other)
		}
	}
	stop()
	storetest.Exchange(t, s, other)
	salts, still := map[uint64]bool{}, kept(t, s)
	for at, part := range before {
		if still[at] == nil {
			salts[binary.BigEndian.Uint64(salt(part))] = true
		}
	}
	if len(salts) < 2*many {
		t.Fatalf("only %d parts went", len(salts))
	}
	for i, dir := range dirs {
		if found := leftovers(t, dir, mark, salts); len(found) > 0 {
			t.Errorf("replica %d: %s", i, strings.Join(found, ", "))
		}
	}
}
