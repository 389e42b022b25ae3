package sqlite_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

// playOfflineHistory lets people of two trusts, on several devices, some of them offline for a while, do what people do.
func playOfflineHistory(w *markettest.World, random *rand.Rand, acts int) {
	host := w.Join("Siân Rees", "RA2", core.RoleHost)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	helper := w.Join("Ann Lee", "RXX", core.RoleVolunteer)
	people := []*markettest.Device{w.Founder, host, lead, helper}
	pick := func(ids []core.ID) core.ID { return ids[random.IntN(len(ids))] }
	var requests []core.ID
	host.Room()
	lead.Arrival()
	helper.Offer()
	for range acts {
		w.Advance(time.Duration(random.IntN(7200)) * time.Second)
		try := func(d *markettest.Device, c command.Command) command.Receipt {
			r, _ := d.Try(c) // a refusal is a part of life here
			return r
		}
		switch random.IntN(14) {
		case 0:
			host.Room()
		case 1:
			lead.Arrival()
		case 2:
			r := try(lead, bookings.RequestBooking{Room: pick(w.RoomIDs()), Arrivals: []core.ID{pick(w.ArrivalIDs())}, Dates: w.Stay(2+random.IntN(60), 7+random.IntN(40))})
			requests = append(requests, r.Began...)
		case 3:
			try(host, rooms.BlockDates{Room: pick(w.RoomIDs()), Ranges: []core.Range{w.Stay(random.IntN(90), 1+random.IntN(9))}})
		case 4:
			try(w.Founder, rooms.SetListingState{Room: pick(w.RoomIDs()), To: core.RoomSuspended, Reason: core.ReasonSafety})
		case 5:
			try(host, rooms.SetListingState{Room: pick(w.RoomIDs()), To: core.RoomPaused})
			try(host, rooms.SetListingState{Room: pick(w.RoomIDs()), To: core.RoomLive})
		case 6:
			d := people[random.IntN(len(people))]
			people = append(people, d.Second())
		case 7:
			people[random.IntN(len(people)-1)+1].Offline()
		case 8:
			for _, d := range people {
				d.Online()
			}
		case 9:
			try(lead, volunteers.AskVolunteer{Offer: pick(w.OfferIDs()), Arrival: pick(w.ArrivalIDs()), At: w.Instant() + 5*86400})
		case 10:
			try(w.Founder, members.ChangeRoles{Person: helper.Person, Org: "RXX", Roles: core.RoleVolunteer | core.RoleLead})
		default:
			if len(requests) == 0 {
				continue
			}
			b := pick(requests)
			try(host, bookings.AcceptBooking{Booking: b})
			if random.IntN(2) == 0 {
				try(lead, bookings.ConfirmBooking{Booking: b})
			} else {
				try(lead, bookings.CancelBooking{Booking: b, Reason: core.ReasonPlansChanged})
			}
		}
	}
	for _, d := range people {
		d.Online()
	}
}

func TestRaceDigestIsTheSameWhateverTheOrder(t *testing.T) {
	dir := t.TempDir()
	round := 0
	rapid.Check(t, func(rt *rapid.T) {
		round++
		seed := rapid.Uint64().Draw(rt, "seed")
		l := newLogs(rt, filepath.Join(dir, fmt.Sprint(round)), false)
		playOfflineHistory(l.world, rand.New(rand.NewPCG(seed, 1)), rapid.IntRange(1, 60).Draw(rt, "acts"))
		l.take()
		var digests [3]string
		for i := range digests {
			random := rand.New(rand.NewPCG(seed, uint64(2+i)))
			s, err := sqlite.Follow(context.Background(), filepath.Join(dir, fmt.Sprint(round, "-", i)), l.system, true, sqlite.Options{Now: l.world.Now})
			if err != nil {
				rt.Fatalf("follow: %v", err)
			}
			if err := sqlite.Volatile(s); err != nil {
				rt.Fatalf("%v", err)
			}
			fill(t, s, random, l.runs(random, i == 0))
			digests[i] = storetest.Digest(t, s)
			if i == 2 {
				if err := s.Rebuild(context.Background()); err != nil {
					rt.Fatalf("rebuild: %v", err)
				}
				if again := storetest.Digest(t, s); again != digests[i] {
					rt.Fatalf("a rebuild gives another digest")
				}
				report, err := s.Verify(context.Background(), nil)
				if err != nil || len(report.Problems) > 0 {
					rt.Fatalf("verify: %v %v", err, report.Problems)
				}
			}
			if err := s.Close(); err != nil {
				rt.Fatalf("close: %v", err)
			}
		}
		if digests[0] != digests[1] || digests[0] != digests[2] {
			rt.Fatalf("equal sets of entries have different digests: %v", digests)
		}
	})
}

// TestErasureIsJudgedByWhoseEntriesItNames: it may arrive before the device whose entries they are is known.
func TestErasureIsJudgedByWhoseEntriesItNames(t *testing.T) {
	l := newLogs(t, t.TempDir(), false)
	lead := l.world.Join("Tom Price", "RXX", core.RoleLead)
	laptop := lead.Second()
	lead.Do(amend.EraseSubject{Subject: laptop.Arrival()})
	l.take()
	var of, others []*oplog.Run
	for _, run := range l.runs(rand.New(rand.NewPCG(1, 1)), true) {
		if core.DeviceID(run.Device) == laptop.ID {
			of = append(of, run)
		} else {
			others = append(others, run)
		}
	}
	var digests []string
	for _, order := range [][][]*oplog.Run{{others, of}, {of, others}} {
		s := l.follow(t, t.TempDir(), true)
		for _, runs := range order {
			if _, err := s.Append(t.Context(), runs...); err != nil {
				t.Fatal(err)
			}
		}
		digests = append(digests, storetest.Digest(t, s))
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
	if digests[0] != digests[1] {
		t.Error("an erasure that came before the device whose entries it names is judged otherwise")
	}
}

// A catch-up reads and writes in batches. One more statement for each arrival would exceed the limit.
func TestCatchUpRunsFewStatements(t *testing.T) {
	l := busyMarket(t, 200)
	s := l.follow(t, t.TempDir(), true)
	before := sqlite.WriterStatements(s)
	done, err := s.Append(t.Context(), l.runs(rand.New(rand.NewPCG(1, 1)), true)...)
	expect.NoError(t, err)
	expect.Equal(t, done.Entries, l.entries())
	expect.AtMost(t, 100*(sqlite.WriterStatements(s)-before)/done.Entries, 65, "statements for 100 entries")
}

// A new lead announces her version, which must not make her store the backlog twice.
func TestJoiningStoresTheBacklogOnce(t *testing.T) {
	founder, c := storetest.Found(t)
	member := storetest.Invite(t, founder, c, t.TempDir(), "Tom Price", "RXX", core.RoleLead)
	storetest.Exchange(t, founder, member)
	storetest.Do(t, founder, command.Batch{Commands: slices.Repeat([]command.Command{rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}}, 200)})
	joiner := storetest.Invite(t, founder, c, t.TempDir(), "Lea Lead", "RXX", core.RoleLead)
	rowsWritten := func(s *sqlite.Store) int {
		before := storetest.Must(sqlite.RowsWritten(s))
		storetest.Carry(t, founder, s)
		return storetest.Must(sqlite.RowsWritten(s)) - before
	}
	expect.AtMost(t, rowsWritten(joiner), rowsWritten(member)*3/2, "rows written")
	expect.Equal(t, storetest.Must(sqlite.WaitedForDisk(member)), false)
}

// systemOf is the hash of the founding entry.
func systemOf(t testing.TB, s *sqlite.Store) (system oplog.Hash) {
	t.Helper()
	err := s.Runs(context.Background(), oplog.Range{Device: oplog.DeviceID(s.Device()), From: 1, To: 1}, func(r *oplog.Run) error {
		system = oplog.Position{Device: r.Device, Seq: 1}.Hash(r.Records[0].Body)
		return nil
	})
	if err != nil || system.IsZero() {
		t.Fatalf("no founding entry (%v)", err)
	}
	return system
}

func TestJoinAndExchange(t *testing.T) {
	s, c := storetest.Found(t)
	lead := storetest.Invite(t, s, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	_, err := lead.Do(context.Background(), pair())
	wantSentence(t, err) // its membership depends on entries that are not here yet
	storetest.Exchange(t, s, lead)
	me, err := lead.Me(context.Background())
	expect.NoError(t, err)
	expect.Equal(t, me.Name, "Tom Price")
	expect.Equal(t, me.Org, "RA2")
	expect.Equal(t, me.Roles, core.RoleLead)
	// The founder's device granted the ring of its organisation's leads to the new one, and nobody had to ask.
	arrival := arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}
	fromFounder, fromLead := storetest.Do(t, s, arrival).Began[0], storetest.Do(t, lead, arrival).Began[0]
	storetest.Exchange(t, s, lead)
	for name, at := range map[string]*sqlite.Store{"founder": s, "lead": lead} {
		for _, id := range []core.ID{fromFounder, fromLead} {
			a, err := at.ArrivalDetail(context.Background(), id)
			if err != nil || a.Given != "Adaeze" {
				t.Errorf("the %s reads the name of arrival %v as %q (%v)", name, id, a.Given, err)
			}
		}
	}
	volunteer := storetest.Invite(t, s, c, t.TempDir(), "Ann Lee", "RA2", core.RoleVolunteer)
	storetest.Exchange(t, s, volunteer)
	if a, err := (sqlite.Unfiltered{Of: volunteer}).ArrivalDetail(context.Background(), fromLead); err != nil || a.Given != "" || a.Alias == "" {
		t.Errorf("a volunteer reads %q, alias %q (%v)", a.Given, a.Alias, err)
	}
	storetest.Exchange(t, lead, volunteer)
}

func TestAppendTakesWhatIsGood(t *testing.T) {
	l := newLogs(t, t.TempDir(), false)
	playOfflineHistory(l.world, rand.New(rand.NewPCG(3, 3)), 40)
	random := rand.New(rand.NewPCG(1, 1))
	s, ctx := l.follow(t, t.TempDir(), true), context.Background()
	runs := l.runs(random, true)
	forged := *runs[len(runs)-1]
	forged.Signature[5] ^= 1
	changed := *runs[len(runs)-1]
	changed.Records = append([]oplog.Record(nil), changed.Records...)
	changed.Records[0].Body = append([]byte(nil), changed.Records[0].Body...)
	changed.Records[0].Body[10] ^= 1
	late := *runs[0]
	late.First += 7
	hollow := oplog.Run{Device: runs[0].Device, First: 1}
	done, err := s.Append(ctx, append([]*oplog.Run{&forged, &changed, &late, &hollow}, runs...)...)
	if err != nil || done.Entries != l.entries() {
		t.Fatalf("%d of %d entries were taken (%v)", done.Entries, l.entries(), err)
	}
	if len(done.Faults) != 4 {
		t.Fatalf("the faults are %v", done.Faults)
	}
	for _, fault := range done.Faults {
		if chain := (*oplog.ChainError)(nil); !errors.As(fault, &chain) {
			t.Errorf("%v is no chain error", fault)
		}
	}
	want := storetest.Digest(t, s)
	done, err = s.Append(ctx, runs...)
	expect.NoError(t, err)
	expect.Equal(t, done.Entries, 0)
	expect.Len(t, done.Faults, 0)
	if storetest.Digest(t, s) != want {
		t.Error("the second time changed something")
	}
}

func TestTheLastSignatureProvesWhatCameBefore(t *testing.T) {
	l := newLogs(t, t.TempDir(), false)
	playOfflineHistory(l.world, rand.New(rand.NewPCG(5, 5)), 40)
	l.take()
	id := oplog.DeviceID(l.world.Founder.ID)
	var single []*oplog.Run // the founder's log, entry by entry
	for i := range l.links[id] {
		single = append(single, l.run(id, l.links[id][i:i+1]))
	}
	last := len(single) - 1
	for name, tt := range map[string]struct{ forged, entries, faults int }{
		"a wrong signature on the way": {last / 2, last + 1, 0},
		"a wrong one at the end":       {last, last, 1},
	} {
		t.Run(name, func(t *testing.T) {
			runs := slices.Clone(single)
			forged := *runs[tt.forged]
			forged.Signature[5] ^= 1
			runs[tt.forged] = &forged
			s := l.follow(t, t.TempDir(), true)
			done, err := s.Append(context.Background(), runs...)
			if err != nil || done.Entries != tt.entries || len(done.Faults) != tt.faults {
				t.Fatalf("%d of %d entries were taken, with the faults %v (%v)", done.Entries, len(runs), done.Faults, err)
			}
			storetest.Carry(t, s, l.follow(t, t.TempDir(), true)) // what is kept can be proven to others
		})
	}
}

func TestPrivatePartsTravelAndAreOwed(t *testing.T) {
	l := newLogs(t, t.TempDir(), false)
	l.world.Founder.Offer(func(c *volunteers.MakeOffer) { c.Title = "A lift from the airport" })
	runs := l.runs(rand.New(rand.NewPCG(1, 1)), true)
	title := func(s *sqlite.Store) string {
		offers, err := s.Offers(context.Background(), volunteers.OfferFilter{})
		if err != nil || len(offers) != 1 {
			t.Fatalf("%d offers (%v)", len(offers), err)
		}
		return offers[0].Title
	}
	whole := l.follow(t, t.TempDir(), true)
	fill(t, whole, rand.New(rand.NewPCG(1, 1)), runs)
	if title(whole) != "A lift from the airport" {
		t.Errorf("the title reads %q", title(whole))
	}
	for name, change := range map[string]func(*oplog.Record){
		"owed":   func(r *oplog.Record) { r.State, r.Private = oplog.Owed, nil },
		"erased": func(r *oplog.Record) { r.State, r.Private = oplog.Erased, nil },
		"forged": func(r *oplog.Record) { r.Private = []byte("not what was promised") },
	} {
		t.Run(name, func(t *testing.T) {
			bare := *runs[0]
			bare.Records = append([]oplog.Record(nil), bare.Records...)
			for i := range bare.Records {
				if bare.Records[i].State == oplog.Present {
					change(&bare.Records[i])
				}
			}
			s := l.follow(t, t.TempDir(), true)
			done, err := s.Append(context.Background(), &bare)
			expect.NoError(t, err)
			expect.Len(t, done.Faults, 0)
			expect.Equal(t, done.Entries, len(bare.Records))
			if name == "forged" && done.Refused == 0 {
				t.Error("forged private parts were not noticed")
			}
			if got := title(s); got == "A lift from the airport" {
				t.Errorf("without its private part the title reads %q", got)
			}
			if storetest.Digest(t, s) != storetest.Digest(t, whole) {
				t.Error("private parts are in the digest")
			}
			report, err := s.Verify(context.Background(), nil)
			if err != nil || len(report.Problems) > 0 {
				t.Errorf("verify: %v %q", err, report.Problems)
			}
		})
	}
}

func TestEntriesAhead(t *testing.T) {
	l := newLogs(t, t.TempDir(), true)
	l.world.Founder.Home()
	l.world.Advance(3 * 24 * time.Hour)
	l.world.Founder.Home()
	l.world.Join("Tom Price", "RXX", core.RoleLead).Arrival(func(c *arrivals.RecordArrival) { c.Facts.Org = "RXX" })
	random := rand.New(rand.NewPCG(1, 1))
	onTime := l.follow(t, t.TempDir(), false)
	fill(t, onTime, random, l.runs(random, false))

	c := &storetest.Clock{Time: l.world.Now().Add(-3 * 24 * time.Hour)}
	early, err := sqlite.Follow(context.Background(), t.TempDir(), l.system, false, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer early.Close()
	fill(t, early, random, l.runs(random, false))
	outcomes, err := sqlite.Outcomes(early)
	if err != nil || outcomes["ahead"] < 4 {
		t.Fatalf("of the entries from three days ahead stand %v (%v)", outcomes, err)
	}
	if arrivals, err := early.Arrivals(context.Background(), guests.ArrivalFilter{}); err != nil || len(arrivals) != 0 {
		t.Errorf("an arrival from ahead of the time is shown (%v)", err)
	}
	if err := early.Rebuild(context.Background()); err != nil {
		t.Fatal(err)
	}
	if again, err := sqlite.Outcomes(early); err != nil || again["ahead"] != outcomes["ahead"] {
		t.Errorf("a rebuild lets them in: %v", again)
	}
	if storetest.Digest(t, early) == storetest.Digest(t, onTime) {
		t.Error("what waits for its time is in the digest")
	}
	c.Time = l.world.Now().Add(-time.Hour)
	if err := early.Ripen(context.Background()); err != nil {
		t.Fatal(err)
	}
	if outcomes, err := sqlite.Outcomes(early); err != nil || outcomes["ahead"] != 0 || storetest.Digest(t, early) != storetest.Digest(t, onTime) {
		t.Errorf("once their time has come: %v (%v)", outcomes, err)
	}
}

func TestRenew(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: time.Date(2026, 11, 2, 9, 0, 0, 0, time.UTC)}
	s := storetest.FoundIn(t, dir, c, func(f *sqlite.Founding) { f.Rehearsal = false })
	storetest.Do(t, s, pair())
	right := c.Time.Add(time.Hour)
	c.Time = c.Time.AddDate(0, 6, 0) // somebody sets the clock half a year ahead, and acts
	storetest.Do(t, s, pair())
	c.Time = right
	old := s.Device()
	if _, err := s.Do(context.Background(), pair()); err == nil {
		t.Fatal("an act half a year behind the log was taken")
	}
	if err := s.Renew(context.Background()); err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, s, pair())
	homes, err := s.Homes(context.Background())
	if err != nil || len(homes) != 6 || s.Device() == old {
		t.Errorf("there are %d homes (%v), and the device is new: %v", len(homes), err, s.Device() != old)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	again, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer again.Close()
	storetest.Do(t, again, pair())
	report, err := again.Verify(context.Background(), nil)
	expect.NoError(t, err)
	expect.Len(t, report.Problems, 0)
	expect.Equal(t, report.Devices, 2)
}

// TestCopiedFolder lets a copy of the whole folder write as the same device, and meet the original.
func TestCopiedFolder(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: time.Now()}
	s := storetest.FoundIn(t, dir, c)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	twin := filepath.Join(t.TempDir(), "twin")
	if err := copyTo(twin, dir); err != nil {
		t.Fatal(err)
	}
	var stores []*sqlite.Store
	for _, d := range []string{dir, twin} {
		s, err := sqlite.Open(context.Background(), d, sqlite.Options{Now: c.Now})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		storetest.Do(t, s, pair())
		stores = append(stores, s)
	}
	storetest.Do(t, stores[1], pair())
	before := storetest.Digest(t, stores[0])
	var runs []*oplog.Run
	if err := stores[1].Runs(context.Background(), oplog.Range{Device: oplog.DeviceID(s.Device()), From: 1, To: 1000}, func(r *oplog.Run) error {
		runs = append(runs, r)
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	done, err := stores[0].Append(context.Background(), runs...)
	expect.NoError(t, err)
	expect.Equal(t, done.Entries, 0)
	expect.NotEqual(t, len(done.Faults), 0)
	expect.Equal(t, errors.Is(done.Faults[len(done.Faults)-1], oplog.ErrFork), true)
	if storetest.Digest(t, stores[0]) != before {
		t.Error("the twin's entries changed something")
	}
}

func TestRunsHoldTheirBounds(t *testing.T) {
	s, c := storetest.Found(t)
	long := strings.Repeat("A long description. ", 150)
	for range 120 {
		storetest.Do(t, s, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Capacity: 1}, Title: "A walk", Note: long[:min(len(long), 1000)]})
	}
	storetest.Do(t, s, command.Batch{Commands: slicesOf(200, pair())})
	other, err := sqlite.Follow(context.Background(), t.TempDir(), systemOf(t, s), true, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	n, runs := uint64(0), 0
	for _, from := range []uint64{1, 2, 50, 99} {
		next := from
		err = s.Runs(context.Background(), oplog.Range{Device: oplog.DeviceID(s.Device()), From: from, To: 100}, func(r *oplog.Run) error {
			size := 0
			for i := range r.Records {
				size += len(r.Records[i].Body) + len(r.Records[i].Private)
			}
			if size > oplog.MaxRun || r.First != next {
				t.Errorf("a run from %d, asked from %d, holds %d bytes", r.First, next, size)
			}
			next = r.Last() + 1
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Runs(context.Background(), oplog.Range{Device: oplog.DeviceID(s.Device()), From: 1, To: 1 << 30}, func(r *oplog.Run) error {
		runs++
		n += uint64(len(r.Records))
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	if n != length(t, s) {
		t.Errorf("the runs hold %d of %d entries", n, length(t, s))
	}
	if most := int(n)/20 + 20; runs > most {
		t.Errorf("%d entries go in %d runs: heads that are not needed were kept", n, runs)
	}
	storetest.Carry(t, s, other)
	if storetest.Digest(t, s) != storetest.Digest(t, other) {
		t.Error("carried over, the digest differs")
	}
}

func slicesOf(n int, c command.Command) []command.Command {
	all := make([]command.Command, n)
	for i := range all {
		all[i] = c
	}
	return all
}

// TestUselessKeyHarmsItsOwnerAlone has a lead's device join with a key that nothing can be sealed to.
func TestUselessKeyHarmsItsOwnerAlone(t *testing.T) {
	l := newLogs(t, t.TempDir(), false)
	l.noRecipient = true
	l.world.Join("Tom Price", "RA2", core.RoleLead)
	l.noRecipient = false
	l.world.Join("Ann Lee", "RA2", core.RoleLead)
	s := hosted(t, l.filled(t), l)
	arrival := storetest.Do(t, s, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: l.world.Instant() + 40*86400, Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze"},
	}).Began[0]
	a, err := s.ArrivalDetail(context.Background(), arrival)
	if err != nil || a.Given != "Adaeze" {
		t.Errorf("the name reads %q (%v)", a.Given, err)
	}
	before := length(t, s)
	storetest.Do(t, s, pair())
	if n := length(t, s) - before; n != 2 {
		t.Errorf("an act of two entries wrote %d", n)
	}
}
