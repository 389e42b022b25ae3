//go:build trials

package demo_test

import (
	"fmt"
	"os"
	"testing"
	"time"

	"settle.example/settle/app/demo"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestWhatEachRoleTriesFirstWorksToTheEnd(t *testing.T) {
	built := t.TempDir()
	expect.NoError(t, build(t, built, demoNow))
	const founder = 0
	for _, c := range []struct {
		name string
		role core.Roles
		try  func(*testing.T, *sqlite.Store)
	}{
		{"most hosts have only a phone", founder, hostsHaveOnlyAPhone},
		{"the lead books the first room by phone", core.RoleLead, bookByPhone},
		{"the lead books the trust's own room", core.RoleLead, bookOwnRoom},
		{"the lead has no calls about guests who have left", core.RoleLead, noOldCalls},
		{"the lead extends a stay with a host who has a computer", core.RoleLead, extend("Samuel Addo")},
		{"the coordinator extends a stay in the lead's calendar", core.RoleCoordinator, extend("Priscilla Asante")},
		{"so does the founder", founder, extend("Priscilla Asante")},
		{"the host accepts", core.RoleHost, acceptRequest},
		{"the coordinator opens the board paper", core.RoleCoordinator, openBoardPaper},
		{"every calendar is on a computer that answers", founder, calendarsAreHere},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			expect.NoError(t, os.CopyFS(dir, os.DirFS(built)))
			c.try(t, open(t, demo.Folder(dir, c.role), demoNow))
		})
	}
}

func hostOf(t *testing.T, s *sqlite.Store, room core.ID) (host *notice.Agreement) {
	t.Helper()
	expect.NoError(t, s.WithView(t.Context(), func(v command.View) error {
		r, err := v.Room(room)
		if err != nil {
			return err
		}
		host, err = phonecall.Host(v, r, core.ID{})
		return err
	}))
	return host
}

func hostsHaveOnlyAPhone(t *testing.T, s *sqlite.Store) {
	rooms, err := s.Rooms(t.Context(), rooms.RoomFilter{Limit: 500})
	expect.NoError(t, err)
	hosts, byPhone := map[core.ID]bool{}, map[core.ID]bool{}
	for _, r := range rooms {
		if host := hostOf(t, s, r.Room); !host.Person.IsZero() {
			hosts[host.Person] = true
			if !host.UsesSettle {
				byPhone[host.Person] = true
			}
		}
	}
	expect.Equal(t, len(hosts), 16)
	expect.Equal(t, len(byPhone), 14)
}

// chartFor returns the rooms that the chart offers a guest, in its order, and a request that lacks only the room.
func chartFor(t *testing.T, s *sqlite.Store, name string) ([]bookings.RoomHit, bookings.RequestBooking) {
	t.Helper()
	guests, err := s.Arrivals(t.Context(), guests.ArrivalFilter{Text: name, WithoutBed: true})
	expect.NoError(t, err)
	expect.Len(t, guests, 1)
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	guest := &guests[0]
	nights := core.Range{From: guest.At.Date(), To: guest.At.Date() + core.Date(guest.Nights)}
	choice, err := s.RoomChoice(t.Context(), bookings.SearchFor(ref, guest, nights))
	expect.NoError(t, err)
	bookings.SortHits(choice.Hits, guest.Needs)
	return choice.Hits, bookings.RequestBooking{Arrivals: []core.ID{guest.Arrival}, Dates: nights}
}

func bookByPhone(t *testing.T, s *sqlite.Store) {
	hits, request := chartFor(t, s, "Ancy Cherian")
	request.Room = hits[0].Room
	expect.Equal(t, hits[0].Findings, 0)
	me, err := s.Me(t.Context())
	expect.NoError(t, err)
	expect.Equal(t, phonecall.IsUsual(hostOf(t, s, request.Room), me.Person), true)
	room, err := s.RoomDetail(t.Context(), request.Room)
	expect.NoError(t, err)
	expect.Equal(t, room.Clearance.Warning(), "")
	expect.Equal(t, room.Facts.Lacks().Warning(), "")

	receipt, err := s.Do(t.Context(), bookings.BookByPhone{Request: &request, Answer: bookings.PhoneBook})
	expect.NoError(t, err)
	result, err := phonecall.AfterHost(t.Context(), s, receipt.Began[0], "")
	expect.NoError(t, err)
	expect.Equal(t, result.State, phonecall.Booked)
	expect.Contains(t, result.ToTell.Phone, "01632 960")
	booking, err := s.BookingDetail(t.Context(), receipt.Began[0])
	expect.NoError(t, err)
	expect.Equal(t, booking.Address, "6 Holloway Mews, Chertsey")
}

func bookOwnRoom(t *testing.T, s *sqlite.Store) {
	hits, request := chartFor(t, s, "Sana Malik")
	expect.Contains(t, hits[1].Title, "Abbey Lodge")
	request.Room = hits[1].Room
	receipt, err := s.Do(t.Context(), bookings.BookOwnRoom{Room: request.Room, Request: request})
	expect.NoError(t, err)
	result, err := phonecall.AfterHost(t.Context(), s, receipt.Began[0], "")
	expect.NoError(t, err)
	expect.Equal(t, result.State, phonecall.Booked)
}

func noOldCalls(t *testing.T, s *sqlite.Store) {
	today, err := s.Today(t.Context())
	expect.NoError(t, err)
	expect.AtLeast(t, len(today.Tasks), 1)
	for _, task := range today.Tasks {
		expect.Lacks(t, task.Title, "has arrived safely")
	}
}

// extend returns a test that agrees 3 more nights for a guest, while every other computer is closed.
func extend(guest string) func(*testing.T, *sqlite.Store) {
	return func(t *testing.T, s *sqlite.Store) {
		ctx := t.Context()
		stays, err := s.Bookings(ctx, bookings.BookingFilter{Text: guest})
		expect.NoError(t, err)
		expect.Len(t, stays, 1)
		id, longer := stays[0].Booking, stays[0].Dates
		longer.To += 3
		_, err = s.Do(ctx, bookings.ProposeChange{Booking: id, Side: core.SideGuest, Dates: longer})
		expect.NoError(t, err)
		_, err = s.Do(ctx, bookings.AnswerChange{Booking: id, Agree: true})
		expect.NoError(t, err)
		expect.NoError(t, demo.Share(ctx, s, sqlite.Options{Now: func() time.Time { return demoNow }}))

		stay, err := s.BookingDetail(ctx, id)
		expect.NoError(t, err)
		expect.Equal(t, stay.Dates, longer)
		turns, err := s.Turns(ctx, []core.ID{id})
		expect.NoError(t, err)
		expect.Equal(t, turns[id].For, core.WaitsForNobody)
	}
}

func acceptRequest(t *testing.T, s *sqlite.Store) {
	asked, err := s.Bookings(t.Context(), bookings.BookingFilter{States: []core.BookingState{core.StateRequested}})
	expect.NoError(t, err)
	expect.Len(t, asked, 1)
	_, err = s.Do(t.Context(), bookings.AcceptBooking{Booking: asked[0].Booking})
	expect.NoError(t, err)
	booking, err := s.BookingDetail(t.Context(), asked[0].Booking)
	expect.NoError(t, err)
	expect.Equal(t, booking.State, core.StateAccepted)
}

func openBoardPaper(t *testing.T, s *sqlite.Store) {
	figures, err := progress.Read(t.Context(), s, demoNow)
	expect.NoError(t, err)
	paper, err := figures.BoardPaper(t.Context(), progress.PaperPeriod{})
	expect.NoError(t, err)
	expect.Equal(t, paper.Subtitle, "1 July 2026 to 30 September 2026")
	expect.AtLeast(t, len(paper.Sections), paper.Front+1)
}

func calendarsAreHere(t *testing.T, s *sqlite.Store) {
	lead := open(t, demo.Folder(s.Dir(), core.RoleLead), demoNow).Device()
	host := open(t, demo.Folder(s.Dir(), core.RoleHost), demoNow).Device()
	rooms, err := s.Rooms(t.Context(), rooms.RoomFilter{Limit: 500})
	expect.NoError(t, err)
	for _, r := range rooms {
		want := s.Device()
		switch {
		case r.HostName == "Imran Siddiqui":
			want = host
		case r.HostOrg == "RTK":
			want = lead
		}
		room, err := s.RoomDetail(t.Context(), r.Room)
		expect.NoError(t, err)
		expect.Equal(t, room.Room.Keeper, want, r.Title)
	}
}

func rolesShare(t *testing.T, dir string) {
	ctx, stores := t.Context(), map[core.Roles]*sqlite.Store{}
	for _, role := range []core.Roles{
		core.RoleHost, core.RoleVolunteer, core.RoleLead, core.RoleCoordinator,
	} {
		stores[role] = open(t, demo.Folder(dir, role), demoNow)
		me, err := stores[role].Me(ctx)
		expect.NoError(t, err)
		expect.Equal(t, me.Roles, role)
	}
	incidents(t, stores[core.RoleCoordinator])
	leadHasWork(t, stores[core.RoleLead])
	matches, err := stores[core.RoleVolunteer].Pairings(ctx, volunteers.PairingFilter{Open: true})
	expect.NoError(t, err)
	expect.Len(t, matches, 2)

	host, lead := stores[core.RoleHost], stores[core.RoleLead]
	asked, err := host.Bookings(ctx, bookings.BookingFilter{States: []core.BookingState{core.StateRequested}})
	expect.NoError(t, err)
	expect.Len(t, asked, 1)
	_, err = host.Do(ctx, bookings.AcceptBooking{Booking: asked[0].Booking})
	expect.NoError(t, err)
	for _, store := range []*sqlite.Store{host, lead} {
		expect.NoError(t, demo.Share(ctx, store, sqlite.Options{Now: func() time.Time { return demoNow }}))
	}
	_, err = lead.Do(ctx, bookings.ConfirmBooking{Booking: asked[0].Booking})
	expect.NoError(t, err)
}

func leadHasWork(t *testing.T, lead *sqlite.Store) {
	ctx := t.Context()
	buddies, err := match.Read(ctx, lead, match.Propose, match.Choice{Kind: core.OfferBuddy})
	expect.NoError(t, err)
	expect.Len(t, buddies.Matched, 2)

	waiting, err := lead.Arrivals(ctx, guests.ArrivalFilter{Text: "Ancy Cherian", WithoutBed: true})
	expect.NoError(t, err)
	expect.Len(t, waiting, 1)
	hers, err := pack.Read(ctx, lead, waiting[0].Arrival, demoNow)
	expect.NoError(t, err)
	expect.Contains(t, fmt.Sprint(hers), "international.team@example.org")
	expect.Contains(t, fmt.Sprint(hers), "Moira Fenwick")
}
