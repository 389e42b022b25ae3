package sqlite_test

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"flag"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// released records a release's fold results, by rules number, and its migrations. It adds to testdata/released.json and
// never changes existing records.
var released = flag.Bool("released", false, "note the present rules and migrations as released, in testdata/released.json")

const (
	releasedFile = "testdata/released.json"
	foldedLogs   = "testdata/folds/"
)

// release is what may never change.
type release struct {
	Rules      map[int]map[string]string `json:"rules"`      // by number and stored log, what folds and projections come to
	Migrations map[string]string         `json:"migrations"` // by file, its hash
}

func readReleased(t *testing.T) release {
	t.Helper()
	r := release{Rules: map[int]map[string]string{}, Migrations: map[string]string{}}
	b, err := os.ReadFile(releasedFile)
	if errors.Is(err, fs.ErrNotExist) && *released {
		return r
	}
	if err == nil {
		err = json.Unmarshal(b, &r)
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func (r release) write(t *testing.T) {
	t.Helper()
	b, err := json.MarshalIndent(r, "", "  ")
	if err == nil {
		err = os.WriteFile(releasedFile, append(b, '\n'), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestReleasedRulesStay folds stored logs with conflicts, hand-overs, forks and revocations. The result may differ from
// a release's only if rules differs too, because that is what makes existing files rebuild. Until a release records the
// current number, the folds may change freely.
func TestReleasedRulesStay(t *testing.T) {
	was, now := readReleased(t), map[string]string{}
	if len(was.Rules) == 0 {
		writeFolded(t)
	}
	logs, err := filepath.Glob(foldedLogs + "*.db.gz")
	if err != nil || len(logs) < 3 {
		t.Fatalf("%d stored logs (%v)", len(logs), err)
	}
	for _, path := range logs {
		now[strings.TrimSuffix(filepath.Base(path), ".db.gz")] = foldedTo(t, path)
	}
	if numbers := slices.Collect(maps.Keys(was.Rules)); len(numbers) > 0 && sqlite.Rules < slices.Max(numbers) {
		t.Errorf("rules is %d, and %d was released", sqlite.Rules, slices.Max(numbers))
	}
	switch before, known := was.Rules[sqlite.Rules]; {
	case known && !maps.Equal(before, now):
		t.Errorf("folds changed: raise rules in store_open.go. %d was released with\n%v\nand comes to\n%v", sqlite.Rules, before, now)
	case !known && *released:
		was.Rules[sqlite.Rules] = now
		was.write(t)
	}
}

// TestReleasedMigrationsStay: a migration runs only once per file, so changing one would leave files with two different
// schemas.
func TestReleasedMigrationsStay(t *testing.T) {
	was := readReleased(t)
	files, err := filepath.Glob("migrations/*.sql")
	if err != nil {
		t.Fatal(err)
	}
	now := map[string]string{}
	for _, path := range files {
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		now[filepath.Base(path)] = hashOf(strings.ReplaceAll(string(b), "\r\n", "\n"))
	}
	if len(was.Migrations) < 8 && !*released {
		t.Errorf("only %d migrations are noted as released", len(was.Migrations))
	}
	for name, hash := range was.Migrations {
		if now[name] != hash {
			t.Errorf("migration %s was released and has changed: put it back, and add another", name)
		}
	}
	if *released && !t.Failed() {
		was.Migrations = now
		was.write(t)
	}
}

func hashOf(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:16])
}

// foldedTo is a hash of what the folds and projections make of a stored log.
func foldedTo(t *testing.T, path string) string {
	t.Helper()
	dir := t.TempDir()
	unpack(t, path, filepath.Join(dir, "settle.db"))
	s, err := sqlite.Open(t.Context(), dir, sqlite.Options{Now: func() time.Time { return markettest.Start }})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Rebuild(t.Context()); err != nil {
		t.Fatal(err)
	}
	rows, err := s.Dump(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return hashOf(storetest.Digest(t, s) + "\n" + strings.Join(rows, "\n"))
}

// writeFolded stores the logs, before anything was released. Later ones stand beside them.
func writeFolded(t *testing.T) {
	t.Helper()
	revoked := func(w *markettest.World) {
		for _, i := range []int{4, 5} { // two hosts: one never was, the other ended halfway
			w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: w.Devices[i].ID, LastGood: uint64(40 * (i - 4))}})
		}
	}
	_, season := past(t, markettest.HistoryOptions{Seed: 6, Rooms: 8, Days: 120}, revoked)
	l, random := newLogs(t, t.TempDir(), false), rand.New(rand.NewPCG(5, 5))
	playOfflineHistory(l.world, random, 300)
	offline := l.follow(t, t.TempDir(), true)
	fill(t, offline, random, l.runs(random, false))
	for name, s := range map[string]*sqlite.Store{"season": season, "offline": offline, "copies": copiesWithAPast(t)} {
		file := filepath.Join(t.TempDir(), name)
		if err := s.BackUpUnencrypted(t.Context(), file); err != nil {
			t.Fatal(err)
		}
		packFile(t, file, foldedLogs+name+".db.gz")
	}
}

// copiesWithAPast returns a store with a copied device whose copies each accepted a guest for the same nights and slot,
// with calendars handed and taken over, and with a lost device.
func copiesWithAPast(t *testing.T) *sqlite.Store {
	t.Helper()
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	host := storetest.Invite(t, founder, c, dir, "Siân Rees", "RA2", core.RoleHost|core.RoleVolunteer)
	node := storetest.Invite(t, founder, c, t.TempDir(), "The node", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, host)
	storetest.Exchange(t, founder, node)
	room := storetest.AddRoom(t, host, c, 0)
	offer := storetest.Do(t, host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}}).Began[0]
	storetest.Exchange(t, founder, host)
	dates := core.Range{From: core.DateOf(c.Time) + 40, To: core.DateOf(c.Time) + 50}
	var requests, pairings []core.ID
	for range 2 {
		guest := storetest.AddArrival(t, founder, c, "RA2")
		requests = append(requests, storetest.Do(t, founder, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: dates}).Began[0])
		pairings = append(pairings, storetest.Do(t, founder, volunteers.AskVolunteer{Offer: offer, Arrival: guest}).Began[0])
	}
	storetest.Exchange(t, founder, host)
	one, two, shared := twins(t, host, dir, c)
	for i, s := range []*sqlite.Store{one, two} {
		c.Time = c.Time.Add(time.Minute)
		storetest.Do(t, s, bookings.AcceptBooking{Booking: requests[i]})
		storetest.Do(t, s, volunteers.AnswerPairing{Pairing: pairings[i], Accept: true})
		storetest.Do(t, s, rooms.PriceRoom{Room: storetest.AddRoom(t, s, c, 1), Week: 10000 + core.Pence(i)})
	}
	c.Time = c.Time.Add(time.Hour)
	everywhere(t, one, two, shared, founder, node)
	for _, s := range []*sqlite.Store{one, two} {
		reissued(t, s)
	}
	for range 2 {
		storetest.Exchange(t, founder, one)
		storetest.Exchange(t, founder, two)
		storetest.Exchange(t, founder, node)
	}
	storetest.Do(t, founder, rooms.TakeKeeper{Room: room, To: node.Device()})
	storetest.Do(t, founder, members.RevokeDevice{Device: two.Device(), Reason: core.ReasonLost})
	storetest.Do(t, founder, amend.EraseSubject{Subject: storetest.AddArrival(t, founder, c, "RA2")})
	storetest.Exchange(t, founder, node)
	conflicts := 0
	for _, id := range requests {
		if d, err := founder.BookingDetail(context.Background(), id); err != nil || d.Fold.State == core.StateConflict {
			conflicts++
		}
	}
	cuts, err := founder.Cuts(t.Context())
	if err != nil || conflicts != 1 || len(cuts) != 1 {
		t.Fatalf("%d conflicts, %d forks (%v)", conflicts, len(cuts), err)
	}
	return founder
}
