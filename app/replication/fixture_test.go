package replication_test

import (
	"cmp"
	"context"
	"testing"
	"time"

	"go.uber.org/goleak"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

func TestMain(m *testing.M) {
	// memberlist's Shutdown does not wait for its last probe, which takes seconds at the pace of the benchmarks.
	goleak.VerifyTestMain(m, goleak.IgnoreTopFunction("github.com/hashicorp/memberlist.(*Memberlist).probeNode"))
}

func now() time.Time { return markettest.Start }

var options = sqlite.Options{Now: now}

// found founds a rehearsal system in a new folder.
func found(t testing.TB) *sqlite.Store {
	t.Helper()
	return foundIn(t, t.TempDir())
}

func foundIn(t testing.TB, dir string) *sqlite.Store {
	t.Helper()
	f := markettest.Founding(core.DateOf(now()))
	s, err := sqlite.Found(t.Context(), dir, sqlite.Founding{
		System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}, options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(closing(t, s))
	return s
}

func closing(t testing.TB, s *sqlite.Store) func() {
	return func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}

// loopback are options of a machine that talks to others of this computer only.
func loopback() replication.Options {
	return replication.Options{Pool: "test", Listen: "127.0.0.1:0", Tune: func(c *gossip.Config) {
		l := gossip.Loopback()
		c.Network, c.Pace, c.Limits = l.Network, l.Pace, l.Limits
	}}
}

// start connects a store until the test ends, or until it is closed before.
func start(t testing.TB, s *sqlite.Store, peers ...gossip.Address) *replication.Service {
	t.Helper()
	o := loopback()
	o.Peers = peers
	r, err := replication.Start(t.Context(), s, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func stop(t testing.TB, r *replication.Service) {
	t.Helper()
	if err := r.Close(context.Background()); err != nil {
		t.Error(err)
	}
}

// at is where a service can be reached.
func at(s *sqlite.Store, r *replication.Service) gossip.Address {
	return gossip.Address{Device: oplog.DeviceID(s.Device()), Address: r.Address()}
}

// invited is an invitation as it reads after it was handed over.
func invited(t testing.TB, s *sqlite.Store, c members.InvitePerson, reach ...gossip.Address) replication.Invitation {
	t.Helper()
	var addresses []identity.Address
	for _, a := range reach {
		addresses = append(addresses, identity.Address{HostPort: a.Address, Device: a.Device})
	}
	i, err := s.Invite(t.Context(), c, addresses...)
	if err != nil {
		t.Fatal(err)
	}
	text, err := identity.FormatInvitation(i)
	if err != nil {
		t.Fatal(err)
	}
	read, err := replication.ParseInvitation(string(text))
	if err != nil {
		t.Fatal(err)
	}
	return read
}

var (
	lead = members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead}
	host = members.InvitePerson{Name: "Ann Lee", Org: "RA2", Roles: core.RoleHost}

	alwaysOn = members.InvitePerson{Name: "Always-on computer", Org: "RA2", Roles: core.RoleAlwaysOn}
)

func join(t testing.TB, i replication.Invitation) *sqlite.Store {
	t.Helper()
	s, err := replication.Join(t.Context(), t.TempDir(), i, options)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(closing(t, s))
	return s
}

func do(t testing.TB, s *sqlite.Store, c command.Command) command.Receipt {
	t.Helper()
	r, err := s.Do(t.Context(), c)
	expect.NoError(t, err, c)
	return r
}

// eventually retries until what it asks for holds.
func eventually(t testing.TB, what string, holds func() bool) {
	t.Helper()
	limit := time.NewTimer(30 * time.Second)
	defer limit.Stop()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for !holds() {
		select {
		case <-limit.C:
			t.Fatalf("still not: %s", what)
		case <-tick.C:
		}
	}
}

// members waits until the store's device is a member.
func member(t testing.TB, s *sqlite.Store) {
	t.Helper()
	eventually(t, "the device is a member", func() bool {
		_, waits, err := replication.WaitsToJoin(t.Context(), s)
		return err == nil && !waits
	})
}

// equal waits until both stores hold the same.
func equal(t testing.TB, a, b *sqlite.Store) {
	t.Helper()
	eventually(t, "both hold the same", func() bool {
		x, err := a.Digest(t.Context())
		y, again := b.Digest(t.Context())
		return err == nil && again == nil && x == y
	})
}

// carry takes a bundle from each store to the next.
func carry(t testing.TB, stores ...*sqlite.Store) {
	t.Helper()
	for i, to := range stores[1:] {
		take(t, to, must(bundle(t, stores[i], replication.Exporting{})))
	}
}

// once shares until nothing waits.
func once(t testing.TB, s *sqlite.Store, peers ...gossip.Address) {
	t.Helper()
	o := loopback()
	o.Listen, o.Peers = "", peers
	_, done, err := replication.SyncOnce(t.Context(), s, o, 30*time.Second)
	expect.NoError(t, err)
	expect.Equal(t, done, true)
}

// market has the founder of a system, as a host, and two leads act until the founder's store holds so many entries or
// a few more: homes, rooms with prices and nights that are not free, arrivals, and stays that are asked for, accepted and
// confirmed. Addresses and names are sealed, as they are for people.
func market(b testing.TB, host *sqlite.Store, entries int) *sqlite.Store {
	b.Helper()
	leads := []*sqlite.Store{join(b, invited(b, host, lead)), join(b, invited(b, host, lead))}
	for _, l := range leads {
		hand(b, l, host)
	}
	for held(b, host) < uint64(entries) {
		rooms := list(b, host, 100)
		for n, l := range leads {
			hand(b, host, l)
			var requests []bookings.RequestBooking
			for k, arrival := range all(b, l, repeat(anArrival(), len(rooms))) {
				from := core.DateOf(now()) + core.Date(35+40*n)
				requests = append(requests, bookings.RequestBooking{
					Room: rooms[k], Arrivals: []core.ID{arrival}, Dates: core.Range{From: from, To: from + 28},
				})
			}
			requested := all(b, l, requests)
			hand(b, l, host)
			all(b, host, each(requested, func(id core.ID) bookings.AcceptBooking { return bookings.AcceptBooking{Booking: id} }))
			hand(b, host, l)
			all(b, l, each(requested, func(id core.ID) bookings.ConfirmBooking { return bookings.ConfirmBooking{Booking: id} }))
			hand(b, l, host)
		}
	}
	return host
}

// list lists so many rooms, each with a calendar.
func list(b testing.TB, s *sqlite.Store, n int) []core.ID {
	b.Helper()
	today := core.DateOf(now())
	homes := all(b, s, repeat(rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}, n))
	listed := all(b, s, each(homes, func(home core.ID) rooms.ListRoom {
		c := aRoom(home)
		c.Facts.Cell.Lat += int32(home[0] % 30)
		c.Live, c.Safety = true, rooms.RoomSafety{
			VouchedBy: "Ward manager", Gas: today - 60, SmokeAlarm: today - 5, COAlarm: today - 5, Electrical: today - 400,
		}
		return c
	}))
	all(b, s, each(listed, func(room core.ID) rooms.BlockDates {
		return rooms.BlockDates{Room: room, Ranges: []core.Range{{From: today + 200, To: today + 214}}}
	}))
	all(b, s, each(listed, func(room core.ID) rooms.PriceRoom { return rooms.PriceRoom{Room: room, Week: 10900} }))
	return listed
}

// all does commands in one act, and answers what each began first.
func all[C command.Command](b testing.TB, s *sqlite.Store, commands []C) []core.ID {
	b.Helper()
	drafts := make([]int, len(commands))
	var refused error
	batch := command.Batch{Each: func(i int, d []core.Draft, err error) { drafts[i], refused = len(d), cmp.Or(refused, err) }}
	for _, c := range commands {
		batch.Commands = append(batch.Commands, c)
	}
	began := do(b, s, batch).Began
	if refused != nil {
		b.Fatal(refused)
	}
	ids := make([]core.ID, len(commands))
	for i, n := range drafts {
		ids[i] = began[0]
		began = began[n:]
	}
	return ids
}

func repeat[T any](t T, n int) []T {
	ts := make([]T, n)
	for i := range ts {
		ts[i] = t
	}
	return ts
}

func each[C command.Command](ids []core.ID, command func(core.ID) C) []C {
	commands := make([]C, len(ids))
	for i, id := range ids {
		commands[i] = command(id)
	}
	return commands
}

// hand gives one store what another holds and it lacks, without a network.
func hand(b testing.TB, from, to *sqlite.Store) {
	b.Helper()
	has := vector(b, to)
	pass(b, from, has, func(runs []*oplog.Run) {
		if done, err := to.Append(b.Context(), runs...); err != nil || len(done.Faults) > 0 {
			b.Fatalf("append: %v %v", err, done.Faults)
		}
	})
}

// pass reads all that a store holds beyond a vector.
func pass(b testing.TB, from *sqlite.Store, beyond oplog.VersionVector, f func([]*oplog.Run)) {
	b.Helper()
	var ranges []oplog.Range
	for device, seq := range vector(b, from) {
		if has := beyond[device]; has < seq {
			ranges = append(ranges, oplog.Range{Device: device, From: has + 1, To: seq})
		}
	}
	for len(ranges) > 0 {
		runs, err := from.ReadRuns(b.Context(), ranges, 1<<20)
		if err != nil {
			b.Fatal(err)
		}
		if len(runs) == 0 {
			return
		}
		f(runs)
		for _, r := range runs {
			for i := range ranges {
				if ranges[i].Device == r.Device {
					ranges[i].From = r.Last() + 1
				}
			}
		}
	}
}

func vector(b testing.TB, s *sqlite.Store) oplog.VersionVector {
	b.Helper()
	v, err := s.Vector(b.Context())
	if err != nil {
		b.Fatal(err)
	}
	return v
}

// held counts the entries of a store.
func held(b testing.TB, s *sqlite.Store) uint64 {
	b.Helper()
	return total(vector(b, s))
}

func total(v oplog.VersionVector) (n uint64) {
	for _, seq := range v {
		n += seq
	}
	return n
}
