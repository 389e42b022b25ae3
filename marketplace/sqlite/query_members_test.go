package sqlite_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

func TestComputersSayWhenTheyJoinedAndWereSeen(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	c.Time = c.Time.Add(time.Hour)
	host := storetest.Invite(t, s, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, s, host)
	if err := s.SaveAddresses(ctx, []sqlite.Address{{Device: oplog.DeviceID(host.Device()), AlwaysOn: true, At: c.Time.Add(-2 * time.Hour)}}); err != nil {
		t.Fatal(err)
	}
	me, err := host.Me(ctx)
	if err != nil {
		t.Fatal(err)
	}
	rows, err := s.Computers(ctx)
	expect.NoError(t, err)
	expect.Len(t, rows, 2)
	expect.Equal(t, rows[0].Here, true)
	expect.Equal(t, rows[0].Device, s.Device())
	now := core.InstantOf(c.Time)
	r := rows[1] // its newest entry is later than the meeting
	expect.Equal(t, r.Device, host.Device())
	expect.Equal(t, r.Person, me.Person)
	expect.Equal(t, r.AlwaysOn, true)
	expect.Equal(t, r.Here, false)
	expect.Equal(t, r.Revoked, false)
	expect.Equal(t, r.Joined, now)
	expect.Equal(t, r.Seen, now)
	for want, row := range map[string]query.ComputerRow{"This computer": rows[0], "Last connected 2 hours ago": rows[1], "Has not connected yet": {}} {
		if got := row.SeenAt(now + 7200); got != want {
			t.Errorf("it says %q, want %q", got, want)
		}
	}
	all, err := s.WrittenBefore(ctx, host.Device(), now+1)
	if err != nil || all == 0 {
		t.Fatalf("it wrote %d entries (%v)", all, err)
	}
	c.Time = c.Time.Add(time.Hour)
	storetest.Do(t, host, rooms.AddHome{LodgerLimit: 1, Address: "2 Mill Lane, Guildford"})
	storetest.Exchange(t, s, host)
	if n, err := s.WrittenBefore(ctx, host.Device(), now+1800); err != nil || n != all {
		t.Errorf("before the last hour it wrote %d entries, want %d (%v)", n, all, err)
	}
	if n, err := s.WrittenBefore(ctx, host.Device(), now-1800); err != nil || n != 0 {
		t.Errorf("before it joined it wrote %d entries (%v)", n, err)
	}
	storetest.Do(t, s, members.RevokeDevice{Device: host.Device()})
	rows, err = s.Computers(ctx)
	expect.NoError(t, err)
	expect.Equal(t, rows[1].Revoked, true)
}

func TestAComputerCountsAsLostUntilItIsFound(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	lost := storetest.Invite(t, s, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	sold := storetest.Invite(t, s, c, t.TempDir(), "Farah Khan", "RA2", core.RoleHost)
	storetest.Exchange(t, s, lost)
	storetest.Exchange(t, s, sold)
	storetest.Do(t, s, members.RevokeDevice{Device: lost.Device(), Reason: core.ReasonLost})
	storetest.Do(t, s, members.RevokeDevice{Device: sold.Device()})
	check := func(want core.DeviceID) (person core.ID) {
		t.Helper()
		rows, err := s.Computers(ctx)
		expect.NoError(t, err)
		expect.Len(t, rows, 3)
		for _, r := range rows {
			expect.Equal(t, r.Lost, r.Device == want)
			if r.Lost {
				person = r.Person
			}
		}
		return person
	}
	_, err := s.Invite(ctx, members.InvitePerson{Person: check(lost.Device()), Found: true})
	expect.NoError(t, err)
	check(core.DeviceID{})
}

func TestKeptRoomsAndTurns(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	host := storetest.Invite(t, s, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, s, host)
	room, other := storetest.AddRoom(t, host, c, 0), storetest.AddRoom(t, host, c, 1)
	storetest.AddRoom(t, s, c, 2)
	storetest.Exchange(t, s, host)
	kept := func() int {
		t.Helper()
		rows, err := s.KeptRooms(ctx, host.Device())
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range rows {
			if r.Room != room && r.Room != other || r.Title != "Quiet double room" {
				t.Errorf("it keeps %+v", r)
			}
		}
		return len(rows)
	}
	if got := kept(); got != 2 {
		t.Errorf("it keeps %d rooms", got)
	}
	today := core.DateOf(c.Time)
	booking := storetest.Do(t, s, bookings.RequestBooking{Room: room, Arrivals: []core.ID{storetest.AddArrival(t, s, c, "RA2")}, Dates: core.Range{From: today + 40, To: today + 50}}).Began[0]
	turns, err := s.Turns(ctx, []core.ID{booking, {9}})
	if err != nil || len(turns) != 1 || turns[booking].For != core.WaitsForHost {
		t.Errorf("it stands at %+v (%v)", turns, err)
	}
	storetest.Do(t, s, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	if turns, err = s.Turns(ctx, []core.ID{booking}); err != nil || turns[booking].Sentence(core.InstantOf(c.Time)) != "Waiting for the host’s computer, which has not connected yet." {
		t.Errorf("then it stands at %+v (%v)", turns, err)
	}
	storetest.Do(t, s, rooms.TakeKeeper{Room: room})
	if got := kept(); got != 1 {
		t.Errorf("after one was taken over it keeps %d rooms", got)
	}
	if turns, err = s.Turns(ctx, []core.ID{booking}); err != nil || turns[booking].For != core.WaitsForGuest {
		t.Errorf("at last it stands at %+v (%v)", turns, err)
	}
	node := storetest.Invite(t, s, c, t.TempDir(), "The node", "RA2", core.RoleAlwaysOn)
	storetest.Carry(t, node, s)
	storetest.Do(t, s, rooms.HandKeeper{Room: room, To: node.Device()})
	rows, err := s.KeptRooms(ctx, node.Device()) // it was given a calendar and has not heard of it
	expect.NoError(t, err)
	expect.Len(t, rows, 1)
	expect.Equal(t, rows[0].Room, room)
	if rows, err := s.KeptRooms(ctx, s.Device()); err != nil || slices.ContainsFunc(rows, func(r rooms.RoomRow) bool { return r.Room == room }) {
		t.Errorf("whoever gave it away still keeps it (%v)", err)
	}
}

func TestALeadsFirstWorkAtANewTrustStays(t *testing.T) {
	t.Parallel()
	p := storetest.NewPlan(t)
	storetest.Do(t, p.Founder, members.ChangeRoles{Person: storetest.Must(p.Lead.Me(t.Context())).Person, Org: "RTP", Roles: core.RoleLead})
	storetest.Exchange(t, p.Founder, p.Lead)
	guest := storetest.AddArrival(t, p.Lead, p.Clock, "RTP")
	p.Share() // by the others' clocks, no time has passed since the change
	// They look again at what they held whenever anyone's roles change.
	p.Do(p.Founder, members.ChangeRoles{Person: storetest.Must(p.Host.Me(t.Context())).Person, Org: "RA2", Roles: core.RoleHost})
	for _, s := range []*sqlite.Store{p.Lead, p.Founder} {
		_, err := s.ArrivalDetail(t.Context(), guest)
		expect.NoError(t, err)
	}
}

func TestWhoTakesPart(t *testing.T) {
	s, _ := storetest.Found(t)
	storetest.Do(t, s, members.InvitePerson{Name: "Abel Hughes", Org: "RXX", Roles: core.RoleHost})
	memberRows := must[[]query.MemberRow](t)(s.Members(ctx))
	expect.Len(t, memberRows, 2)
	expect.Equal(t, memberRows[0].Name, "Abel Hughes")
	expect.Len(t, memberRows[0].Devices, 0)
	expect.Equal(t, memberRows[0].This, false)
	expect.Equal(t, memberRows[1].Name, "Maya Okafor")
	expect.Len(t, memberRows[1].Devices, 1)
	expect.Equal(t, memberRows[1].This, true)
	orgs := must[[]members.OrgRow](t)(s.Organisations(ctx))
	expect.Len(t, orgs, 5)
	expect.Equal(t, slices.IsSortedFunc(orgs, func(a, b members.OrgRow) int {
		return strings.Compare(strings.ToLower(a.NameText), strings.ToLower(b.NameText))
	}), true)
	me := must[command.Me](t)(s.Me(ctx))
	expect.Equal(t, me.System, "Surrey Heartlands rehearsal")
	expect.Equal(t, me.OrgName, "Royal Surrey NHS Foundation Trust")
	expect.Equal(t, me.Roles.Has(core.RoleLead), true)
}

// What has no effect is kept and shown.
func TestAuditShowsWhatHasNoEffect(t *testing.T) {
	var hostile core.Ref
	w, s := past(t, markettest.HistoryOptions{Seed: 3, Rooms: 2, Days: 5}, func(w *markettest.World) {
		hostile = w.Founder.Write(core.Draft{
			Subject: w.RoomIDs()[0], Fact: &core.KeeperBlocked{Ranges: []core.Range{w.Stay(10, 5)}},
		})[0]
	})
	rows := must[[]query.AuditRow](t)(s.Audit(ctx))
	i := slices.IndexFunc(rows, func(r query.AuditRow) bool { return r.Ref == hostile })
	expect.AtLeast(t, i, 0)
	expect.Equal(t, rows[i].Outcome, core.Void)
	expect.Equal(t, rows[i].Why, "not_keeper")
	expect.Equal(t, rows[i].By, "Maya Okafor")
	expect.Equal(t, rows[i].Kind, "keeper.blocked")
	expect.Equal(t, rows[i].Subject, w.RoomIDs()[0])
}
