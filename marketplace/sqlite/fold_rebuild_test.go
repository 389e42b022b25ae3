package sqlite_test

import (
	"context"
	"math/rand/v2"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// A host re-prices under a new cap, is booked, and is revoked from before the new rent: what replicas make of it does
// not depend on whether the cap came first or last.
func TestCapThatComesAfterARevocation(t *testing.T) {
	l := newLogs(t, t.TempDir(), false)
	w := l.world
	host, lead := w.Join("Siân Rees", "RXX", core.RoleHost), w.Join("Tom Price", "RTP", core.RoleLead)
	coordinator := w.Join("Ola Berg", "RXX", core.RoleCoordinator)
	room, arrival := host.Room(), lead.Arrival()
	w.Later()
	coordinator.Do(rooms.SetCap{Percent: 90, From: core.DateOf(w.Now()), Areas: markettest.Areas(), Source: "Invented"})
	w.Later()
	good := host.View().Head(host.ID)
	host.Do(rooms.PriceRoom{Room: room, Week: 10500})
	w.Later()
	lead.Booked(host, room, arrival, w.Stay(35, 28))
	w.Later()
	w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: host.ID, LastGood: good}})

	var first, late []*oplog.Run
	for _, r := range l.runs(rand.New(rand.NewPCG(1, 1)), true) {
		if r.Device == oplog.DeviceID(coordinator.ID) {
			late = append(late, r)
		} else {
			first = append(first, r)
		}
	}
	one, two := l.follow(t, t.TempDir(), true), l.follow(t, t.TempDir(), true)
	if _, err := one.Append(t.Context(), append(late, first...)...); err != nil {
		t.Fatal(err)
	}
	for _, runs := range [][]*oplog.Run{first, late} {
		if _, err := two.Append(t.Context(), runs...); err != nil {
			t.Fatal(err)
		}
	}
	if storetest.Digest(t, one) != storetest.Digest(t, two) {
		t.Error("equal entries, other digests")
	}
}

func TestRaceOlderRulesAreFoldedAnew(t *testing.T) {
	dir := t.TempDir()
	s := storetest.FoundIn(t, dir, &storetest.Clock{Time: time.Now()})
	storetest.Do(t, s, pair())
	want := storetest.Digest(t, s)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	tamper(t, dir, "UPDATE meta SET rules = 0; UPDATE aggregate SET state = NULL; UPDATE entry SET outcome = 2, why = 'old'; DELETE FROM home")
	s, err := sqlite.Open(context.Background(), dir, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	homes, err := s.Homes(context.Background())
	if storetest.Digest(t, s) != want || err != nil || len(homes) != 2 {
		t.Errorf("after opening there are %d homes (%v), digest %s instead of %s", len(homes), err, storetest.Digest(t, s), want)
	}
}

// What was projected entry by entry, in whatever order the entries came, is what a rebuild makes of all of them; also
// where a revocation took back what had been projected.
func TestProjectionsAreThoseOfARebuild(t *testing.T) {
	revoke := func(w *markettest.World) {
		for _, i := range []int{4, 5} { // two hosts: one never was, the other ended halfway
			w.Founder.Write(core.Draft{
				Subject: w.System().ID, Fact: &core.MemberRevoked{Device: w.Devices[i].ID, LastGood: uint64(40 * (i - 4))},
			})
		}
	}
	for name, next := range map[string]func(*markettest.World){"a history": func(*markettest.World) {}, "with revocations": revoke} {
		t.Run(name, func(t *testing.T) {
			w, s := past(t, markettest.HistoryOptions{Seed: 6, Rooms: 12, Days: 150}, next)
			before := must[[]string](t)(s.Dump(ctx))
			if err := s.Rebuild(ctx); err != nil {
				t.Fatal(err)
			}
			after := must[[]string](t)(s.Dump(ctx))
			if diff := gocmp.Diff(after, before); diff != "" {
				t.Errorf("the projections (+) are not those of a rebuild (-):\n%s", diff)
			}
			if len(after) < 300 {
				t.Errorf("%d rows show little", len(after))
			}
			if n := must[int](t)(s.CountRooms(ctx, rooms.RoomFilter{})); n != len(w.RoomIDs()) {
				t.Errorf("%d rooms of %d", n, len(w.RoomIDs()))
			}
		})
	}
}
