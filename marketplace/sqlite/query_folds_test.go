package sqlite_test

import (
	"cmp"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	gocmp "github.com/google/go-cmp/cmp"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// past makes the logs of a world with a history, and of what happens next, and a store that has read them.
func past(t *testing.T, o markettest.HistoryOptions, next ...func(*markettest.World)) (*markettest.World, *sqlite.Store) {
	t.Helper()
	dir := t.TempDir()
	l := &logs{tb: t, dir: dir, links: map[oplog.DeviceID][]oplog.Link{}, heads: map[oplog.DeviceID][]oplog.SignedHead{}}
	type joining struct {
		device     *identity.Device
		invitation identity.SigningKey
		fact       *core.MemberJoined
	}
	var joins []joining
	o.Options.Key = l.key
	o.Options.Prove = func(id core.DeviceID, j *core.MemberJoined) {
		device := l.device(oplog.DeviceID(id))
		j.Recipient = device.Recipient()
		joins = append(joins, joining{device, l.invitations[len(l.invitations)-1], j})
	}
	l.world = markettest.History(t, o)
	for _, f := range next {
		f(l.world)
	}
	// Proofs name the system, which the founding entry's hash is: they are made once that is encoded.
	l.append(l.world.Written()[0])
	l.taken = 1
	for _, j := range joins {
		s := identity.UseInvitation(j.invitation, l.system, j.device.ID())
		j.fact.Signature = s[:]
	}
	random := rand.New(rand.NewPCG(o.Seed, 3))
	s := l.follow(t, filepath.Join(dir, "store"), true)
	if err := sqlite.Volatile(s); err != nil {
		t.Fatal(err)
	}
	fill(t, s, random, l.runs(random, false))
	return l.world, s
}

// moments are times at which a history is looked at: what is derived from the time differs between them.
func moments(w *markettest.World) []time.Time {
	now := w.Now()
	return []time.Time{now, now.AddDate(0, 0, -40), now.AddDate(0, 0, -2), now.AddDate(0, 0, 3), now.AddDate(0, 4, 0)}
}

func TestListsAgreeWithTheFolds(t *testing.T) {
	w, s := past(t, markettest.HistoryOptions{Seed: 1, Rooms: 10, Days: 200})
	for _, now := range moments(w) {
		w.SetNow(now)
		t.Run(now.Format(time.DateOnly), func(t *testing.T) {
			checkRooms(t, w, s)
			checkBookings(t, w, s)
			checkArrivals(t, w, s)
			checkOffers(t, w, s)
			checkNights(t, w, s)
		})
	}
}

// pages reads a list in pages of three, which must give each row once.
func pages[T any](t *testing.T, read func(limit, offset int) ([]T, error)) []T {
	t.Helper()
	var all []T
	for {
		rows := must[[]T](t)(read(3, len(all)))
		all = append(all, rows...)
		if len(rows) < 3 {
			return all
		}
	}
}

func checkRooms(t *testing.T, w *markettest.World, s *sqlite.Store) {
	rows := pages(t, func(limit, offset int) ([]rooms.RoomRow, error) {
		return s.Rooms(ctx, rooms.RoomFilter{Limit: limit, Offset: offset})
	})
	if n := must[int](t)(s.CountRooms(ctx, rooms.RoomFilter{})); n != len(rows) || n != len(w.RoomIDs()) {
		t.Errorf("%d rooms, counted %d, listed %d", len(w.RoomIDs()), n, len(rows))
	}
	states := map[core.RoomState]int{}
	reprice := 0
	for i, row := range rows {
		r := w.Room(row.Room)
		open, next := 0, core.Date(0)
		for _, b := range r.Bookings {
			if b.StateAt(w.Instant()).Open() {
				open++
			}
			if b.Held.Nights() > 0 && b.ArrivedOn.IsZero() && b.Dates.From >= w.Today() && (next == 0 || b.Dates.From < next) {
				next = b.Dates.From
			}
		}
		states[row.State]++
		expect.Equal(t, row.State, rooms.StateAt(r, w.Instant()))
		expect.Equal(t, row.Week, r.Week)
		expect.Equal(t, row.Pending, r.Facts.Pending)
		expect.Equal(t, row.Open, open)
		expect.Equal(t, row.NextFrom, next)
		expect.Equal(t, row.HostOrg, r.Facts.HostOrg)
		expect.Equal(t, row.Home, r.Facts.Home)
		expect.Equal(t, row.HostName, "A host")
		expect.NotEqual(t, row.Title, "")
		if row.Reprice {
			reprice++
		}
		if row.Reprice != r.Reprice(w.System(), w.Today()) {
			t.Errorf("room %s: to re-price is %v", row.Room, row.Reprice)
		}
		if i > 0 && (row.Outcode < rows[i-1].Outcode || row.Outcode == rows[i-1].Outcode && row.Week < rows[i-1].Week) {
			t.Errorf("room %d is out of order", i)
		}
		detail := must[rooms.RoomDetail](t)(s.RoomDetail(ctx, row.Room))
		expect.Equal(t, detail.StateNow, row.State, row.Room)
		expect.Len(t, detail.Busy, len(r.Busy(w.Instant())), row.Room)
		expect.Equal(t, detail.Title, row.Title, row.Room)
		expect.Equal(t, detail.Mine, false, row.Room)
	}
	for state, want := range states {
		if n := must[int](t)(s.CountRooms(ctx, rooms.RoomFilter{State: &state})); n != want {
			t.Errorf("%d rooms are %s, counted %d", want, state, n)
		}
	}
	if n := must[int](t)(s.CountRooms(ctx, rooms.RoomFilter{Reprice: true})); n != reprice {
		t.Errorf("%d rooms are to re-price, counted %d", reprice, n)
	}
}

func checkBookings(t *testing.T, w *markettest.World, s *sqlite.Store) {
	rows := pages(t, func(limit, offset int) ([]bookings.BookingRow, error) {
		return s.Bookings(ctx, bookings.BookingFilter{Limit: limit, Offset: offset})
	})
	states, all := map[core.BookingState]int{}, 0
	for _, id := range w.RoomIDs() {
		all += len(w.Room(id).Bookings)
	}
	if n := must[int](t)(s.CountBookings(ctx, bookings.BookingFilter{})); n != all || len(rows) != all {
		t.Errorf("%d bookings, counted %d, listed %d", all, n, len(rows))
	}
	if all < 20 {
		t.Errorf("a history with %d bookings shows little", all)
	}
	for i, row := range rows {
		b, r := w.Booking(row.Booking), w.Room(row.Room)
		_, change := b.OpenChange(w.Instant())
		states[row.State]++
		expect.Equal(t, row.State, b.StateAt(w.Instant()))
		expect.Equal(t, row.Dates, b.Dates)
		expect.Equal(t, row.Week, b.Week)
		expect.Equal(t, row.ArrivedOn, b.ArrivedOn)
		expect.Equal(t, row.LeftOn, b.LeftOn)
		expect.Equal(t, row.People, len(b.Facts.People))
		expect.Equal(t, row.Group, b.Facts.Groups[0])
		expect.Equal(t, row.Arrival, b.Facts.People[0])
		expect.Equal(t, row.HasChange, change)
		expect.Equal(t, row.GuestOrg, b.Facts.GuestOrg)
		expect.Equal(t, row.HostOrg, r.Facts.HostOrg)
		expect.Equal(t, row.RTRSeen, len(b.RightToRent) > 0)
		expect.Equal(t, row.Side, core.SideNone)
		if lapses := b.Lapses(); lapses >= w.Instant() && row.Deadline != lapses && !change {
			t.Errorf("booking %s lapses at %s, not %s", row.Booking, lapses, row.Deadline)
		}
		if i > 0 && row.Dates.From > rows[i-1].Dates.From {
			t.Errorf("booking %d is out of order", i)
		}
		if row.Guest == "" || strings.Contains(row.Guest, "Adaeze") {
			t.Errorf("who may not open names sees %q", row.Guest)
		}
	}
	for state, want := range states {
		f := bookings.BookingFilter{States: []core.BookingState{state}}
		if n := must[int](t)(s.CountBookings(ctx, f)); n != want {
			t.Errorf("%d bookings are %s, counted %d", want, state, n)
		}
	}
	if len(rows) > 0 {
		d := must[bookings.BookingDetail](t)(s.BookingDetail(ctx, rows[0].Booking))
		expect.Equal(t, d.State, rows[0].State) // as a stranger sees it
		expect.NotEqual(t, len(d.Steps), 0)
		expect.Len(t, d.Actions, 0)
		expect.Equal(t, d.Address, "")
	}
}

func checkArrivals(t *testing.T, w *markettest.World, s *sqlite.Store) {
	without := 0
	beds := map[core.ID][]*core.Booking{}
	for _, id := range w.RoomIDs() {
		for _, b := range w.Room(id).Bookings {
			for _, p := range b.Facts.People {
				beds[p] = append(beds[p], b)
			}
		}
	}
	hasBed := []core.BookingState{
		core.StateAccepted, core.StateConfirmed, core.StateArrived, core.StateCompleted,
		core.StateEndedEarly, core.StateMoved,
	}
	for _, sort := range []string{"at", "name", "bed", "group"} {
		rows := pages(t, func(limit, offset int) ([]guests.ArrivalRow, error) {
			return s.Arrivals(ctx, guests.ArrivalFilter{Closed: true, Sort: sort, Desc: sort == "bed", Limit: limit, Offset: offset})
		})
		if len(rows) != len(w.ArrivalIDs()) {
			t.Errorf("by %s %d of %d arrivals are listed", sort, len(rows), len(w.ArrivalIDs()))
		}
		if sort != "at" {
			continue
		}
		for _, row := range rows {
			a := w.Arrival(row.Arrival)
			expect.Equal(t, row.Org, a.Facts.Org)
			expect.Equal(t, row.At, a.Facts.At)
			expect.Equal(t, row.Nights, a.Facts.Nights)
			expect.Equal(t, row.Closed, a.Closed)
			expect.Equal(t, row.Name, row.Alias)
			expect.NotEqual(t, row.Alias, "")
			bed := slices.ContainsFunc(beds[row.Arrival], func(b *core.Booking) bool { return slices.Contains(hasBed, b.StateAt(w.Instant())) })
			if !a.Closed && slices.ContainsFunc(w.Gaps(row.Arrival), func(g command.Gap) bool {
				return g.Kind == core.GapBed && (g.All && g.Holds.Has(w.Instant()) || g.Shows.Has(w.Instant()))
			}) {
				without++
			}
			if bed && (row.Booking.IsZero() || !slices.Contains(hasBed, row.BedState) && row.BedState != core.StateRequested) {
				t.Errorf("arrival %s has a bed: %+v", row.Arrival, row)
			}
			if !row.Booking.IsZero() && w.Booking(row.Booking).StateAt(w.Instant()) != row.BedState {
				t.Errorf("arrival %s: the bed is %s", row.Arrival, row.BedState)
			}
		}
	}
	if n := must[int](t)(s.CountArrivals(ctx, guests.ArrivalFilter{WithoutBed: true})); n != without {
		t.Errorf("%d arrivals are without a bed, counted %d", without, n)
	}
}

// finishedBuddies counts the matches that no longer take a place, although nobody has ended them.
func finishedBuddies(t *testing.T, s *sqlite.Store, o *core.Offer) (n int) {
	expect.NoError(t, s.WithView(ctx, func(v command.View) error {
		for _, p := range o.Pairings {
			if o.Facts.Kind == core.OfferBuddy && volunteers.IsOver(v, o, p) {
				n++
			}
		}
		return nil
	}))
	return n
}

func checkOffers(t *testing.T, w *markettest.World, s *sqlite.Store) {
	rows := pages(t, func(limit, offset int) ([]volunteers.OfferRow, error) {
		return s.Offers(ctx, volunteers.OfferFilter{Limit: limit, Offset: offset})
	})
	if len(rows) != len(w.OfferIDs()) {
		t.Errorf("%d of %d offers are listed", len(rows), len(w.OfferIDs()))
	}
	if len(rows) < 3 {
		t.Errorf("a history with %d offers shows little", len(rows))
	}
	for _, row := range rows {
		o := w.Offer(row.Offer)
		want := o.StateAt(w.Instant())
		if want == core.OfferFull && o.Facts.Kind == core.OfferBuddy && w.Today() > o.HeardOn()+core.OfferLasts {
			// The store also knows the landings, so it frees a place after its 12 weeks.
			if row.State == core.OfferLapsed {
				want = row.State
			}
		}
		expect.Equal(t, row.State, want)
		expect.Equal(t, row.Taken, o.Taken()-finishedBuddies(t, s, o))
		expect.Equal(t, row.Facts.Kind, o.Facts.Kind)
		expect.Equal(t, row.Facts.Airports, o.Facts.Airports)
		d := must[volunteers.OfferDetail](t)(s.OfferDetail(ctx, row.Offer))
		if len(d.Pairings) != len(o.Pairings) {
			t.Errorf("offer %s shows %d of %d pairings", row.Offer, len(d.Pairings), len(o.Pairings))
		}
		for _, p := range d.Pairings {
			want := w.Pairing(p.Pairing)
			expect.Equal(t, p.State, want.StateAt(w.Instant()))
			expect.Equal(t, p.Arrival, want.Facts.Arrival)
			expect.Len(t, p.Contacts, len(want.Contacts))
		}
	}
}

func checkNights(t *testing.T, w *markettest.World, s *sqlite.Store) {
	var stays []nights.Stay
	for _, id := range w.RoomIDs() {
		stays = append(stays, markettest.StaysOf(w.System(), w.Room(id), w.Today())...)
	}
	for _, f := range []nights.Filter{
		{},
		{By: nights.ByMonth},
		{By: nights.ByMonth | nights.ByHostOrg | nights.ByGuestOrg | nights.ByArea | nights.ByGroup, Follow: true},
		{By: nights.ByGuestOrg, HostOrg: "RA2", From: w.Today() - 60, To: w.Today() + 30},
	} {
		got, want := must[[]nights.Row](t)(s.Nights(ctx, f)), markettest.GroupNights(stays, f, w.System())
		expect.Equal(t, got, want, f)
	}
	all := must[[]nights.Stay](t)(s.Stays(ctx, nights.Filter{}))
	nightCount := 0
	for i := range all {
		nightCount += all[i].Paid.Nights()
		expect.NotEqual(t, all[i].Title, "")
		expect.NotEqual(t, all[i].Guest, "")
		all[i].Title, all[i].Guest = "", ""
	}
	want := nights.SelectStays(stays, nights.Filter{}, w.System())
	slices.SortFunc(want, func(a, b nights.Stay) int {
		return cmp.Or(cmp.Compare(first(a), first(b)), slices.Compare(a.Booking[:], b.Booking[:]))
	})
	if diff := gocmp.Diff(want, all, gocmp.AllowUnexported(nights.Stay{})); diff != "" {
		t.Errorf("behind the figures stands (- by the folds, + by the store):\n%s", diff)
	}
	if rows := must[[]nights.Row](t)(s.Nights(ctx, nights.Filter{})); len(rows) > 0 && rows[0].Nights != nightCount {
		t.Errorf("behind %d nights stand stays with %d", rows[0].Nights, nightCount)
	}
}

func first(s nights.Stay) core.Date {
	if s.Paid.Nights() > 0 {
		return s.Paid.From
	}
	return s.Planned.From
}
