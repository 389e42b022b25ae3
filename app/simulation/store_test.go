//go:build trials

package simulation_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
	"settle.example/settle/sync/simnet"
)

// stored is a machine with the real store. Keys and salts are drawn afresh, so a
// seed does not replay event for event here.
type stored struct {
	t      testing.TB
	store  *sqlite.Store
	world  *simnet.World
	node   *simnet.Node
	config replica.Config
}

// Start implements simnet.Host.
func (s *stored) Start(time.Time) simnet.Machine {
	ctx := context.Background()
	held, err := s.Log().Held(ctx)
	cuts, err2 := s.Log().Cuts(ctx)
	if err != nil || err2 != nil {
		s.t.Errorf("starting: %v, %v", err, err2)
	}
	return replica.New(s.config, held, cuts)
}

// Log implements simnet.Host.
func (s *stored) Log() replica.Log { return watched{replication.LogOf(s.store), s} }

// watched notifies the engine's driver when the members may have changed.
type watched struct {
	replica.Log
	machine *stored
}

// Store implements replica.Log.
func (l watched) Store(ctx context.Context, runs []*oplog.Run) (replica.Stored, error) {
	done, err := l.Log.Store(ctx, runs)
	if s := l.machine; s.node != nil {
		s.world.After(0, s.node.Judge)
	}
	return done, err
}

// Crash implements simnet.Host: what was under way is done whole or not at all.
func (s *stored) Crash(rnd *rand.Rand, during replica.Task) {
	if during != nil && rnd.IntN(2) == 0 {
		during.Do(context.Background(), s.Log())
	}
}

// Standing implements simnet.Host.
func (s *stored) Standing(d oplog.DeviceID) replica.Standing {
	all, err := s.store.Standings(context.Background())
	if err != nil {
		s.t.Error(err)
	}
	if all[s.config.Self] == sqlite.AdmissionUnknown {
		return replica.Member // it trusts those whom its invitation names
	}
	switch all[d] {
	case sqlite.AdmissionMember:
		return replica.Member
	case sqlite.AdmissionRevoked:
		return replica.Revoked
	}
	return replica.Unknown
}

// Admit implements simnet.Host.
func (s *stored) Admit(proof []*oplog.Run) replica.Standing {
	done, admitted, err := s.store.Admit(context.Background(), proof)
	if err != nil || !admitted {
		return replica.Unknown
	}
	s.world.After(0, func() { s.node.Step(replica.Grown{Held: done.Held}) })
	return replica.Member
}

// do lets the person act, and notifies the engine.
func (s *stored) do(c command.Command) (r command.Receipt, err error) {
	s.node.Act(func(time.Time) []oplog.Held {
		if r, err = s.store.Do(context.Background(), c); err != nil {
			return nil
		}
		heads, failed := s.store.Heads(context.Background())
		if failed != nil {
			s.t.Error(failed)
		}
		return heads
	})
	return r, err
}

// TestRaceStormsOverTheStore: a few storms over the real store, behind the adapter that
// a node uses.
func TestRaceStormsOverTheStore(t *testing.T) {
	for seed := range expect.Rounds[uint64](10) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { stormOverStores(t, seed) })
	}
}

func stormOverStores(t *testing.T, seed uint64) {
	o := simnet.DefaultOptions(seed)
	o.Start, o.HintLoss, o.HintCopies = markettest.Start, 0.2, 0.1
	w := simnet.New(o)
	var machines []*stored
	options := sqlite.Options{Now: w.Now}
	add := func(store *sqlite.Store, proof bool) {
		t.Cleanup(func() {
			if err := store.Close(); err != nil {
				t.Error(err)
			}
		})
		system, self, err := store.Identity(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		s := &stored{t: t, store: store, world: w, config: replica.Config{System: system, Self: self.ID(), Limits: replica.DefaultLimits()}}
		if proof {
			runs, err := s.Log().Read(t.Context(), []oplog.Range{{Device: self.ID(), From: 1, To: 1}}, 1)
			if err != nil || len(runs) != 1 {
				t.Fatalf("the first entry of a newcomer: %d runs, %v", len(runs), err)
			}
			s.config.Proof = runs
		}
		machines = append(machines, s)
		s.node = w.Add(fmt.Sprint("machine ", len(machines)), s.config.Self, s)
	}
	f := markettest.Founding(core.DateOf(w.Now()))
	founder, err := sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}, options)
	if err != nil {
		t.Fatal(err)
	}
	add(founder, false)
	for i, roles := range []core.Roles{
		core.RoleHost | core.RoleVolunteer, core.RoleHost | core.RoleVolunteer,
		core.RoleLead, core.RoleLead, core.RoleCoordinator | core.RoleLead,
	} {
		invitation, err := founder.Invite(t.Context(), members.InvitePerson{Name: fmt.Sprint("Ann Lee ", i), Org: "RA2", Roles: roles})
		if err != nil {
			t.Fatal(err)
		}
		store, err := sqlite.Join(t.Context(), t.TempDir(), invitation, options)
		if err != nil {
			t.Fatal(err)
		}
		add(store, true)
	}
	heads, err := founder.Heads(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	machines[0].node.Step(replica.Grown{Held: heads})
	const storm = 8 * time.Second
	w.Run(4 * time.Second)
	w.Storm(simnet.Faults{
		Cuts: 300 * time.Millisecond, Crashes: 2 * time.Second, Down: time.Second, Partitions: 4 * time.Second, Parted: 2 * time.Second,
	}, storm)
	end := w.Now().Add(storm)
	written := 0
	w.Every(100*time.Millisecond, func() bool {
		if machines[w.Rand().IntN(len(machines))].anything(w) {
			written++
		}
		return w.Now().Before(end)
	})
	w.Run(storm + time.Second)
	if !w.Until(2*time.Minute, func() bool { return equal(t, machines) }) {
		t.Fatal("two minutes after the storm the stores are not equal")
	}
	if written == 0 {
		t.Fatal("nobody did anything")
	}
	for i, s := range machines {
		report, err := s.store.Verify(t.Context(), nil)
		expect.NoError(t, err, i)
		expect.Len(t, report.Problems, 0, i)
		expect.Equal(t, report.Stale, false, i)
	}
}

// anything lets the person do something with what their machine shows; it reports
// whether they could.
func (s *stored) anything(w *simnet.World) bool {
	ctx := s.t.Context()
	listed, err := s.store.Rooms(ctx, rooms.RoomFilter{Limit: 20})
	guests, err2 := s.store.Arrivals(ctx, guests.ArrivalFilter{Limit: 20})
	booked, err3 := s.store.Bookings(ctx, bookings.BookingFilter{Limit: 20})
	if err := errors.Join(err, err2, err3); err != nil {
		s.t.Error(err)
		return false
	}
	can := []command.Command{arrival(w.Now(), 5+w.Rand().IntN(20))}
	if len(listed) < 4 {
		can = append(can, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford GU1 3XX"})
	}
	for _, r := range listed {
		from := core.DateOf(w.Now()) + core.Date(5+w.Rand().IntN(9))
		nights := core.Range{From: from, To: from + 5}
		can = append(can, rooms.BlockDates{Room: r.Room, Ranges: []core.Range{nights}}, rooms.TakeKeeper{Room: r.Room})
		for _, g := range guests {
			can = append(can, bookings.RequestBooking{Room: r.Room, Arrivals: []core.ID{g.Arrival}, Dates: nights},
				bookings.CallHosts{Arrivals: []core.ID{g.Arrival}, Nights: nights, Rooms: []core.ID{r.Room, listed[0].Room}}, amend.EraseSubject{Subject: g.Arrival})
		}
	}
	for _, b := range booked {
		can = append(can, bookings.AcceptBooking{Booking: b.Booking}, bookings.ConfirmBooking{Booking: b.Booking},
			bookings.CancelBooking{Booking: b.Booking, Reason: core.ReasonPlansChanged})
	}
	if w.Rand().IntN(2) == 0 {
		expect.NoError(s.t, s.store.WithView(ctx, func(v command.View) error {
			help, err := helpCommands(v, w.Rand())
			can = append(help, can[0])
			return err
		}))
	}
	c := can[w.Rand().IntN(len(can))]
	r, err := s.do(c)
	if _, home := c.(rooms.AddHome); home && err == nil && len(r.Began) > 0 {
		_, err = s.do(listing(r.Began[0], core.DateOf(w.Now())))
	}
	return err == nil && s.node.Up()
}

func equal(t testing.TB, machines []*stored) bool {
	first, err := machines[0].store.Digest(t.Context())
	for _, s := range machines[1:] {
		d, failed := s.store.Digest(t.Context())
		if err != nil || failed != nil || d != first || !same(machines[0].Log(), s.Log()) {
			return false
		}
	}
	return true
}
