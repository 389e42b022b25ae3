package sqlite_test

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// member is a member, at a store of their own.
type member struct {
	*sqlite.Store
	name string
	out  bool
}

// TestARevokedDeviceOpensNothingSealedAfterwards lets people of two organisations come, change roles, get deputies and
// be removed, in any order, and tries the keys of each who was removed on all that was sealed after everybody knew.
func TestARevokedDeviceOpensNothingSealedAfterwards(t *testing.T) {
	for seed := range expect.Rounds[uint64](4) {
		random := rand.New(rand.NewPCG(seed, 1))
		c := &storetest.Clock{Time: markettest.Start}
		founder := &member{Store: storetest.FoundIn(t, t.TempDir(), c), name: "the founder"}
		if err := sqlite.Volatile(founder.Store); err != nil {
			t.Fatal(err)
		}
		all := []*member{founder}
		join := func(name, org string, roles core.Roles, person core.ID) {
			c.Time = c.Time.Add(time.Second)
			i, err := founder.Invite(context.Background(), members.InvitePerson{Name: name, Org: org, Roles: roles, Person: person})
			if err != nil {
				t.Fatalf("invite: %v", err)
			}
			m := &member{Store: joinWith(t, c, i), name: name}
			if err := sqlite.Volatile(m.Store); err != nil {
				t.Fatal(err)
			}
			all = append(all, m)
		}
		meet := func() {
			for range 2 {
				for _, m := range all[1:] {
					if !m.out {
						storetest.Carry(t, founder.Store, m.Store)
						storetest.Carry(t, m.Store, founder.Store)
					}
				}
			}
		}
		join("a lead", "RA2", core.RoleLead, core.ID{})
		join("another registrar", "RXX", core.RoleRegistrar|core.RoleLead, core.ID{})
		join("a host", "RA2", core.RoleHost, core.ID{})
		meet()
		removed := map[*member]map[int64]bool{} // with the entries from before everybody knew
		for range 6 {
			c.Time = c.Time.Add(time.Minute)
			m := all[random.IntN(len(all))]
			switch random.IntN(5) {
			case 0:
				if m == founder || m.out {
					continue
				}
				storetest.Do(t, founder.Store, members.RevokeDevice{Device: m.Device()})
				m.out = true
				meet()
				removed[m] = sqlite.EntriesOf(t, founder.Store)
			case 1:
				if me, err := m.Me(context.Background()); err == nil && !m.out {
					join("a second computer", me.Org, me.Roles, me.Person)
				}
			case 2:
				if me, err := m.Me(context.Background()); err == nil && !m.out && m != founder {
					_, _ = founder.Do(context.Background(), members.ChangeRoles{Person: me.Person, Org: "RXX", Roles: me.Roles ^ core.RoleVolunteer})
				}
			}
			for _, m := range all {
				if !m.out {
					seal(m.Store, c)
				}
			}
			meet()
		}
		for m, before := range removed {
			if opened := sqlite.OpenedWith(t, m.Store, founder.Store, before); len(opened) > 0 {
				t.Errorf("seed %d: %s was removed and opens %v", seed, m.name, opened)
			}
		}
	}
}

// seal does what seals something: to the person's own devices, to the leads of an organisation, to the coordinators.
func seal(s *sqlite.Store, c *storetest.Clock) {
	ctx := context.Background()
	today := core.DateOf(c.Time)
	home, err := s.Do(ctx, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"})
	if err == nil {
		_, _ = s.Do(ctx, rooms.ListRoom{
			Facts:   core.RoomFacts{Home: home.Began[0], Outcode: "GU2", Area: "Guildford"},
			Words:   rooms.RoomWords{Title: "A room"},
			Contact: rooms.RoomContact{Phone: "01483 496000"},
			Safety:  rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: today},
		})
	}
	me, err := s.Me(ctx)
	if err != nil {
		return
	}
	_, _ = s.Do(ctx, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: me.Org, Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	})
}

// TestDeputyReadsWhatWasSealedBefore gives somebody the role of a lead, and takes it away again: with one grant they read
// what is there, and afterwards nothing new.
func TestDeputyReadsWhatWasSealedBefore(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	deputy := storetest.Invite(t, s, c, t.TempDir(), "Ann Lee", "RA2", core.RoleHost)
	storetest.Exchange(t, s, deputy)
	before := storetest.AddArrival(t, s, c, "RA2")
	storetest.Exchange(t, s, deputy)
	reads := func(id core.ID) bool {
		t.Helper()
		a, err := sqlite.Unfiltered{Of: deputy}.ArrivalDetail(ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		return a.Given != ""
	}
	if reads(before) {
		t.Fatal("a host reads the name of an arrival")
	}
	me, err := deputy.Me(ctx)
	if err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, s, members.ChangeRoles{Person: me.Person, Org: "RA2", Roles: core.RoleHost | core.RoleLead})
	storetest.Exchange(t, s, deputy)
	if !reads(before) {
		t.Error("a deputy does not read what was sealed before")
	}
	storetest.Do(t, s, members.ChangeRoles{Person: me.Person, Org: "RA2", Roles: core.RoleHost})
	after := storetest.AddArrival(t, s, c, "RA2")
	storetest.Exchange(t, s, deputy)
	if reads(after) {
		t.Error("who is no deputy any more reads what is new")
	}
	laptop := storetest.Invite(t, s, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	storetest.Exchange(t, s, laptop)
	for _, id := range []core.ID{before, after} {
		if a, err := laptop.ArrivalDetail(ctx, id); err != nil || a.Given == "" {
			t.Errorf("a new lead reads %q of the arrival (%v)", a.Given, err)
		}
	}
	rows, err := s.Invitations(ctx)
	expect.NoError(t, err)
	expect.Len(t, rows, 2)
	expect.Equal(t, rows[0].State, core.InvitationUsed)
	expect.Equal(t, rows[0].Name, "Tom Price")
}

// TestWhatWasSealedToAnUndoneRingIsRead has a registrar make a new ring for leads, one of whom records an arrival for
// it. Then all that the registrar did lately is undone, and the other lead, whose Settle starts again, reads the name
// still. Whoever was given no key reads nothing.
func TestWhatWasSealedToAnUndoneRingIsRead(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	dir := t.TempDir()
	registrar := storetest.Invite(t, s, c, t.TempDir(), "Ann Lee", "RXX", core.RoleRegistrar)
	lead := storetest.Invite(t, s, c, t.TempDir(), "Tom Price", "RXX", core.RoleLead)
	other := storetest.Invite(t, s, c, dir, "Sam Hill", "RXX", core.RoleLead)
	host := storetest.Invite(t, s, c, t.TempDir(), "Mia Ray", "RXX", core.RoleHost)
	share := func(with *sqlite.Store, all ...*sqlite.Store) {
		t.Helper()
		for range 2 {
			for _, m := range all {
				storetest.Exchange(t, with, m)
			}
		}
	}
	share(s, registrar, lead, other, host)
	me, err := lead.Me(ctx)
	if err != nil {
		t.Fatal(err)
	}
	second, err := s.Invite(ctx, members.InvitePerson{Name: me.Name, Org: "RXX", Roles: me.Roles, Person: me.Person})
	if err != nil {
		t.Fatal(err)
	}
	lost := joinWith(t, c, second)
	share(s, lost, registrar, lead, other, host)
	vector, err := registrar.Vector(ctx)
	if err != nil {
		t.Fatal(err)
	}
	good := vector[oplog.DeviceID(registrar.Device())]

	storetest.Do(t, lead, members.RevokeDevice{Device: lost.Device(), Reason: core.ReasonLost})
	share(registrar, lead, other, host) // the registrar makes the leads another ring
	id := storetest.AddArrival(t, lead, c, "RXX")
	share(registrar, lead, other, host)
	reads := func(by *sqlite.Store) bool {
		t.Helper()
		a, err := sqlite.Unfiltered{Of: by}.ArrivalDetail(ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		return a.Given != ""
	}
	if !reads(other) || reads(host) {
		t.Fatal("before, the other lead does not read the name, or a host does")
	}
	theirs := func(r core.Ring) bool {
		return r.Made.Device == registrar.Device() && r.For.Ring == core.RingLeads
	}
	if !slices.ContainsFunc(sqlite.Rings(t, registrar), theirs) {
		t.Fatal("the registrar made the leads no ring")
	}
	share(s, registrar)
	storetest.Do(t, s, members.RevokeDevice{Device: registrar.Device(), Reason: core.ReasonLost, LastGood: &good})
	share(s, lead, other, host)
	if slices.ContainsFunc(sqlite.Rings(t, s), theirs) {
		t.Fatal("the registrar's ring is in effect still")
	}
	reopen := func() {
		t.Helper()
		if err := other.Close(); err != nil {
			t.Fatal(err)
		}
		if other, err = sqlite.Open(ctx, dir, sqlite.Options{Now: c.Now}); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(storetest.Closing(t, other))
	}
	reopen()
	if !reads(other) {
		t.Error("the other lead does not read any more what was sealed to a ring that is undone")
	}
	if reads(host) {
		t.Error("a host reads it")
	}
	if err := other.Renew(ctx); err != nil {
		t.Fatal(err)
	}
	share(s, other)
	reopen()
	if !reads(other) {
		t.Error("under a new key the other lead does not read it")
	}
}
