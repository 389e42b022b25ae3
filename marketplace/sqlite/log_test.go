package sqlite_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// logs makes real logs of what happens in a world: with keys, proofs and signatures.
type logs struct {
	tb          markettest.TB
	world       *markettest.World
	dir         string
	devices     []*identity.Device
	invitations []identity.SigningKey
	links       map[oplog.DeviceID][]oplog.Link
	heads       map[oplog.DeviceID][]oplog.SignedHead
	system      oplog.Hash
	taken       int  // of world.Written
	noRecipient bool // devices that join name a key that nothing can be sealed to
}

// newLogs founds a world whose devices have real keys in dir.
func newLogs(tb markettest.TB, dir string, real bool) *logs {
	l := &logs{tb: tb, dir: dir, links: map[oplog.DeviceID][]oplog.Link{}, heads: map[oplog.DeviceID][]oplog.SignedHead{}}
	l.world = markettest.NewWorldWith(tb, markettest.Options{
		Founding: func(f *rooms.SystemFounding) { f.Rehearsal, f.Recipient = !real, l.devices[0].Recipient() },
		Key:      l.key,
		Prove:    l.prove,
	})
	return l
}

func (l *logs) key(n int, invitation bool) [32]byte {
	if invitation {
		for len(l.invitations) <= n {
			l.invitations = append(l.invitations, identity.NewSigningKey())
		}
		return l.invitations[n].PublicKey()
	}
	for len(l.devices) <= n {
		d, err := identity.New()
		if err == nil {
			err = identity.Create(filepath.Join(l.dir, fmt.Sprint("device-", len(l.devices))), d, identity.Lock{})
		}
		if err != nil {
			l.tb.Fatalf("%v", err)
		}
		l.devices = append(l.devices, d)
	}
	return l.devices[n].ID()
}

func (l *logs) device(id oplog.DeviceID) *identity.Device {
	for _, d := range l.devices {
		if d.ID() == id {
			return d
		}
	}
	l.tb.Fatalf("no device %s", id)
	return nil
}

func (l *logs) prove(id core.DeviceID, j *core.MemberJoined) {
	l.take()
	device := l.device(oplog.DeviceID(id))
	if !l.noRecipient {
		j.Recipient = device.Recipient()
	}
	var s oplog.Signature
	switch j.Proof {
	case core.ProofInvitation:
		key := l.invitations[len(l.invitations)-1]
		s = identity.UseInvitation(key, l.system, device.ID())
	case core.ProofSuccessor:
		s = identity.NameSuccessor(l.device(oplog.DeviceID(j.Of)), l.system, device.ID())
	}
	j.Signature = s[:]
}

// take encodes, chains and signs what was written since it was last called. Each entry keeps the clock that the world
// gave it.
func (l *logs) take() {
	written := l.world.Written()
	for _, w := range written[l.taken:] {
		l.append(w)
	}
	l.taken = len(written)
}

func (l *logs) append(w markettest.Written) {
	id := oplog.DeviceID(w.Entry.Ref.Device)
	var tip oplog.Tip
	if own := l.links[id]; len(own) > 0 {
		last := own[len(own)-1]
		tip = oplog.Tip{Seq: last.Seq, Hash: last.Hash, Clock: last.Clock}
	}
	writer, err := oplog.NewWriter(l.device(id), l.system, tip, oplog.Clock(w.Entry.Clock-1))
	if err != nil {
		l.tb.Fatalf("%v", err)
	}
	facts, err := oplog.Marshal(w.Entry.Fact)
	if err != nil {
		l.tb.Fatalf("%s: %v", w.Entry.Kind, err)
	}
	var private []byte
	if len(w.Private.Text) > 0 {
		text := map[uint]string{}
		for field, value := range w.Private.Text {
			text[uint(field)] = value
		}
		if private, err = oplog.NewPrivate(text).MarshalBinary(); err != nil {
			l.tb.Fatalf("%v", err)
		}
	}
	subject := oplog.ID(w.Entry.Subject)
	if _, attached := w.Entry.Fact.(core.Attached); attached {
		subject = oplog.ID{}
	}
	link, err := writer.Append(oplog.Clock(w.Entry.Clock).Time(), oplog.Draft{
		Kind: w.Entry.Kind, Version: uint32(w.Entry.Version), Subject: subject, Facts: facts, Private: private,
	})
	if err != nil {
		l.tb.Fatalf("%v", err)
	}
	if link.Clock != oplog.Clock(w.Entry.Clock) || link.Seq != w.Entry.Ref.Seq {
		l.tb.Fatalf("entry %d got clock %d instead of %d", link.Seq, link.Clock, w.Entry.Clock)
	}
	heads, err := writer.Heads()
	if err != nil {
		l.tb.Fatalf("%v", err)
	}
	if l.system.IsZero() {
		l.system = link.Hash
	}
	l.links[id] = append(l.links[id], link)
	l.heads[id] = append(l.heads[id], heads[0])
}

// runs splits every log into runs of random length and interleaves the devices at random. Each device's runs stay in
// order, as on a stream. With whole, each log has as few runs as possible.
func (l *logs) runs(random *rand.Rand, whole bool) []*oplog.Run {
	l.take()
	var queues [][]*oplog.Run
	for _, d := range l.devices {
		own, queue := l.links[d.ID()], []*oplog.Run(nil)
		for len(own) > 0 {
			n, size := 0, 0
			for n < len(own) && n < oplog.MaxRunEntries && size+len(own[n].Body)+len(own[n].Private) <= oplog.MaxRun {
				size += len(own[n].Body) + len(own[n].Private)
				n++
			}
			if !whole {
				n = 1 + random.IntN(min(n, 12))
			}
			queue = append(queue, l.run(d.ID(), own[:n]))
			own = own[n:]
		}
		if len(queue) > 0 {
			queues = append(queues, queue)
		}
	}
	var all []*oplog.Run
	for len(queues) > 0 {
		i := random.IntN(len(queues))
		all = append(all, queues[i][0])
		if queues[i] = queues[i][1:]; len(queues[i]) == 0 {
			queues[i] = queues[len(queues)-1]
			queues = queues[:len(queues)-1]
		}
	}
	return all
}

func (l *logs) run(id oplog.DeviceID, links []oplog.Link) *oplog.Run {
	first, last := &links[0], &links[len(links)-1]
	r := &oplog.Run{Device: id, First: first.Seq, Prev: first.Prev, Hash: last.Hash, Signature: l.heads[id][last.Seq-1].Signature}
	for i := range links {
		r.Records = append(r.Records, links[i].Record)
	}
	return r
}

// follow makes an empty store of the system in a folder of its own.
func (l *logs) follow(tb testing.TB, dir string, rehearsal bool) *sqlite.Store {
	tb.Helper()
	l.take()
	s, err := sqlite.Follow(context.Background(), dir, l.system, rehearsal, sqlite.Options{Now: l.world.Now})
	if err != nil {
		tb.Fatalf("follow: %v", err)
	}
	tb.Cleanup(storetest.Closing(tb, s))
	return s
}

// fill appends runs in transactions of random size.
func fill(tb testing.TB, s *sqlite.Store, random *rand.Rand, runs []*oplog.Run) {
	tb.Helper()
	for len(runs) > 0 {
		n := 1 + random.IntN(min(len(runs), 8))
		got, err := s.Append(context.Background(), runs[:n]...)
		if err != nil || len(got.Faults) > 0 {
			tb.Fatalf("append: %v %v", err, got.Faults)
		}
		runs = runs[n:]
	}
}

// busyMarket makes the logs of a marketplace with so many rooms, each with a calendar and three stays that were asked for,
// accepted, confirmed and kept: about 25 entries a room, on eight hosts' and two leads' devices.
func busyMarket(tb testing.TB, roomCount int) *logs {
	tb.Helper()
	l := newLogs(tb, tb.TempDir(), false)
	w := l.world
	var hosts []*markettest.Device
	for range 8 {
		hosts = append(hosts, w.Join("A host", "RA2", core.RoleHost))
	}
	leads := []*markettest.Device{w.Join("A lead", "RA2", core.RoleLead), w.Join("Another", "RXX", core.RoleLead)}
	first := w.Today() + 8
	type stay struct {
		host, lead *markettest.Device
		booking    core.ID
		dates      core.Range
	}
	var stays []stay
	for n := range roomCount {
		host := hosts[n%len(hosts)]
		room := host.Room(func(c *rooms.ListRoom) {
			c.Facts.Cell = core.Cell{Lat: 5115 + int32(n%30), Lon: -80 + int32(n/30%80)}
			c.Week = 9000 + core.Pence(n%20)*100
		})
		host.Do(rooms.BlockDates{Room: room, Ranges: []core.Range{{From: first + 200, To: first + 214}}})
		host.Do(rooms.PriceRoom{Room: room, Week: 8900 + core.Pence(n%20)*100})
		for k := range 3 {
			lead := leads[(n+k)%2]
			arrival := lead.Arrival()
			dates := core.Range{From: first + core.Date(40*k), To: first + core.Date(40*k+28)}
			stays = append(stays, stay{host, lead, lead.Request(room, arrival, dates), dates})
			host.Do(bookings.AcceptBooking{Booking: stays[len(stays)-1].booking})
			lead.Do(bookings.ConfirmBooking{Booking: stays[len(stays)-1].booking})
		}
	}
	w.AdvanceTo(first + 130)
	for _, s := range stays {
		s.host.Do(bookings.MarkArrived{Booking: s.booking, On: s.dates.From})
		s.host.Do(bookings.MarkLeft{Booking: s.booking, On: s.dates.To})
	}
	l.take()
	return l
}

// entries counts what the logs hold.
func (l *logs) entries() int {
	n := 0
	for _, links := range l.links {
		n += len(links)
	}
	return n
}

// filled is a store that has taken the logs in.
func (l *logs) filled(tb testing.TB) (dir string) {
	tb.Helper()
	dir = tb.TempDir()
	s := l.follow(tb, dir, true)
	runs := l.runs(rand.New(rand.NewPCG(1, 1)), true)
	fill(tb, s, rand.New(rand.NewPCG(1, 2)), runs)
	if err := s.Close(); err != nil {
		tb.Fatal(err)
	}
	return dir
}

// hosted opens a store of the logs as the founder's device.
func hosted(b testing.TB, dir string, l *logs) *sqlite.Store {
	b.Helper()
	if err := copyTo(filepath.Join(dir, "keys"), filepath.Join(l.dir, "device-0")); err != nil {
		b.Fatal(err)
	}
	tamper(b, dir, "UPDATE meta SET self = (SELECT key FROM device WHERE id = (SELECT min(id >> 40) FROM entry WHERE hash = (SELECT system FROM meta)))")
	s, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: l.world.Now})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(storetest.Closing(b, s))
	return s
}

// raw lets a device write an entry that the world knows nothing of: what a newer Settle or a hostile hand may send.
func (l *logs) raw(d *markettest.Device, draft oplog.Draft) oplog.Link {
	l.take()
	id := oplog.DeviceID(d.ID)
	own := l.links[id]
	last := own[len(own)-1]
	w, err := oplog.NewWriter(l.device(id), l.system, oplog.Tip{Seq: last.Seq, Hash: last.Hash, Clock: last.Clock}, last.Clock)
	if err != nil {
		l.tb.Fatalf("%v", err)
	}
	link, err := w.Append(l.world.Now(), draft)
	if err != nil {
		l.tb.Fatalf("%v", err)
	}
	heads, err := w.Heads()
	if err != nil {
		l.tb.Fatalf("%v", err)
	}
	l.links[id], l.heads[id] = append(own, link), append(l.heads[id], heads[0])
	return link
}

func encoded(tb markettest.TB, v any) []byte {
	b, err := oplog.Marshal(v)
	if err != nil {
		tb.Fatalf("%v", err)
	}
	return b
}

// TestStrangeEntries keeps, passes on and leaves out of effect what this version cannot read or what is not what it
// says it is.
func TestStrangeEntries(t *testing.T) {
	for name, c := range map[string]struct {
		draft func(l *logs, room core.ID) oplog.Draft
		why   string
	}{
		"an unknown kind": {func(l *logs, room core.ID) oplog.Draft {
			return oplog.Draft{Kind: "room.painted", Version: 1, Subject: oplog.ID(room), Facts: encoded(l.tb, map[int]string{1: "green"})}
		}, "newer"},
		"an unknown kind of its own": {func(l *logs, room core.ID) oplog.Draft {
			return oplog.Draft{Kind: "parking.offered", Version: 1, Facts: encoded(l.tb, map[int]int{1: 7})}
		}, "newer"},
		"an unknown version": {func(l *logs, room core.ID) oplog.Draft {
			return oplog.Draft{Kind: "room.priced", Version: 9, Subject: oplog.ID(room), Facts: encoded(l.tb, map[int]int{1: 7})}
		}, "newer"},
		"an unknown key": {func(l *logs, room core.ID) oplog.Draft {
			return oplog.Draft{Kind: "room.reconfirmed", Version: 1, Subject: oplog.ID(room), Facts: encoded(l.tb, map[int]int{1: 20000, 99: 7})}
		}, "newer"},
		"facts of another kind": {func(l *logs, room core.ID) oplog.Draft {
			return oplog.Draft{Kind: "room.priced", Version: 1, Subject: oplog.ID(room), Facts: encoded(l.tb, map[int]string{1: "a lot", 2: "of it"})}
		}, "malformed"},
		"a home on a room": {func(l *logs, room core.ID) oplog.Draft {
			return oplog.Draft{Kind: "home.changed", Version: 1, Subject: oplog.ID(room), Facts: encoded(l.tb, core.HomeChanged{Org: "RA2", LodgerLimit: 1})}
		}, "misplaced"},
		"a letter on a room": {func(l *logs, room core.ID) oplog.Draft {
			return oplog.Draft{Kind: "letter.written", Version: 1, Subject: oplog.ID(room), Facts: encoded(l.tb, core.LetterWritten{})}
		}, "misplaced"},
		"a second system": {func(l *logs, room core.ID) oplog.Draft {
			return oplog.Draft{Kind: "system.founded", Version: 1, Facts: encoded(l.tb, core.SystemFounded{Org: "RA2", Roots: [][32]byte{}})}
		}, "other_system"},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLogs(t, t.TempDir(), false)
			room := l.world.Founder.Room()
			l.take()
			l.raw(l.world.Founder, c.draft(l, room))
			s := l.follow(t, t.TempDir(), true)
			fill(t, s, rand.New(rand.NewPCG(1, 1)), l.runs(rand.New(rand.NewPCG(1, 1)), false))
			outcomes, err := sqlite.Outcomes(s)
			if err != nil || outcomes[c.why] != 1 || outcomes[""] != l.entries()-1 {
				t.Errorf("the outcomes are %v (%v)", outcomes, err)
			}
			audit, err := s.Audit(context.Background())
			expect.NoError(t, err)
			expect.Len(t, audit, 1)
			expect.Equal(t, audit[0].Why, c.why)
			other := l.follow(t, t.TempDir(), true)
			storetest.Carry(t, s, other)
			if storetest.Digest(t, s) != storetest.Digest(t, other) {
				t.Error("passed on, it comes to something else")
			}
		})
	}
}

// TestStrangeEntriesInAnyOrder mixes strange entries, some on subjects that are not begun yet, into an honest history.
func TestStrangeEntriesInAnyOrder(t *testing.T) {
	dir := t.TempDir()
	round := 0
	rapid.Check(t, func(rt *rapid.T) {
		round++
		l := newLogs(rt, filepath.Join(dir, fmt.Sprint(round)), false)
		seed := rapid.Uint64().Draw(rt, "seed")
		random := rand.New(rand.NewPCG(seed, 1))
		playOfflineHistory(l.world, random, 15)
		l.take()
		var subjects []oplog.ID
		for _, d := range l.devices {
			for _, link := range l.links[d.ID()] {
				subjects = append(subjects, link.Subject)
			}
			subjects = append(subjects, oplog.SubjectOf(d.ID(), uint64(len(l.links[d.ID()]))+1))
		}
		kinds := []string{
			"room.listed", "room.moved", "home.added", "home.changed", "member.roles", "member.revoked", "ring.made", "letter.written",
			"arrival.closed", "offer.made", "keeper.accepted", "booking.requested", "room.painted", "system.founded", "cap.set", "change.answered",
		}
		for range rapid.IntRange(1, 25).Draw(rt, "strange") {
			kind := kinds[random.IntN(len(kinds))]
			facts := encoded(rt, map[int]int{})
			if fact, _, _, ok := core.NewFact(kind, 1); ok && random.IntN(4) > 0 {
				facts = encoded(rt, fact)
			}
			l.raw(l.world.Devices[random.IntN(len(l.world.Devices))], oplog.Draft{
				Kind: kind, Version: 1, Subject: subjects[random.IntN(len(subjects))], Facts: facts,
			})
		}
		var digests [3]string
		for i := range digests {
			r := rand.New(rand.NewPCG(seed, uint64(2+i)))
			s, err := sqlite.Follow(context.Background(), filepath.Join(dir, fmt.Sprint(round, "-", i)), l.system, true, sqlite.Options{Now: l.world.Now})
			if err != nil {
				rt.Fatalf("follow: %v", err)
			}
			if err := sqlite.Volatile(s); err != nil {
				rt.Fatalf("%v", err)
			}
			fill(t, s, r, l.runs(r, false))
			digests[i] = storetest.Digest(t, s)
			report, err := s.Verify(context.Background(), nil)
			if err != nil || len(report.Problems) > 0 {
				rt.Fatalf("verify: %v %v", err, report.Problems)
			}
			if err := s.Rebuild(context.Background()); err != nil || storetest.Digest(t, s) != digests[i] {
				rt.Fatalf("a rebuild comes to something else (%v)", err)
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
