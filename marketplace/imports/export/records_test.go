package export_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/export"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// randomSystem has imported stays, and bookings that are shared, repriced, cut short, current or still to come.
func randomSystem(t *testing.T, random *rand.Rand) *system {
	s, people := withRooms(t, march), 0
	name := func() string {
		people++
		return fmt.Sprintf("Osei%c%c", 'a'+people/26, 'a'+people%26)
	}
	list := "Guest,Host,From,To,Weekly rent,Total rent\n"
	for range 8 {
		from, rent := core.DateOf(march)-core.Date(60+random.IntN(1200)), []string{"%.2f,", ",%.2f"}[random.IntN(2)]
		list += fmt.Sprintf("Ada %s,%s,%s,%s,"+rent+"\n", name(), []string{"", "Kim Gone", "Nora Field"}[random.IntN(3)],
			from, from+core.Date(1+random.IntN(50)), 100*random.Float64())
	}
	s.load(intake.Stays, "old.csv", list)
	for range 25 {
		today := core.DateOf(s.now)
		from := today + core.Date(random.IntN(20)-5)
		request := bookings.RequestBooking{Room: s.rooms()[random.IntN(3)].Room, Dates: core.Range{From: from, To: from + core.Date(8+random.IntN(30))}}
		group := []string{"nurse", "doctor"}[random.IntN(2)]
		for range 1 + random.IntN(2) {
			facts := core.ArrivalFacts{Group: group, At: core.InstantOf(from.Time()), Nights: request.Dates.Nights()}
			request.Arrivals = append(request.Arrivals, s.do(arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Zoë", Family: name()}}).Began[0])
		}
		if r, err := s.Do(t.Context(), request); err == nil { // the room may be taken
			s.do(bookings.AcceptBooking{Booking: r.Began[0]})
			s.do(bookings.ConfirmBooking{Booking: r.Began[0]})
		}
		s.now = s.now.AddDate(0, 0, 1+random.IntN(5))
		for _, b := range s.bookings() {
			switch today, event := core.DateOf(s.now), random.IntN(8); {
			case b.State == core.StateConfirmed && b.Dates.From <= today:
				s.do(bookings.MarkArrived{Booking: b.Booking, On: b.Dates.From})
			case b.State != core.StateArrived:
			case event == 0 || b.Dates.To <= today:
				s.do(bookings.MarkLeft{Booking: b.Booking})
			case event > 5:
				if d := must(s.BookingDetail(t.Context(), b.Booking)); len(d.Fold.Guests()) > 1 {
					s.do(bookings.RemoveGuest{Booking: b.Booking, Arrival: d.Fold.Guests()[event%2], On: today})
				}
			case event == 1:
				s.do(bookings.ProposeChange{Booking: b.Booking, Side: core.SideGuest, Week: b.Week - 333})
				s.do(bookings.AnswerChange{Booking: b.Booking, Agree: true})
			}
		}
	}
	return s
}

func (s *system) figures() (all []string) {
	for _, r := range must(s.Nights(s.t.Context(), nights.Filter{By: nights.ByMonth | nights.ByArea | nights.ByGroup | nights.ByHostOrg | nights.ByGuestOrg})) {
		all = append(all, fmt.Sprintln(r.Month, r.Area, r.Group, r.HostOrg, r.GuestOrg, r.Nights, r.Planned, r.People))
	}
	return all
}

// byGuest returns each named guest's nights and seven times their rent, which needs no rounding. It also counts the
// sharers who left.
func (s *system) byGuest() (all map[string][2]float64, leavers int) {
	all, names := map[string][2]float64{}, map[core.ID]string{}
	for _, a := range must(s.KnownArrivals(s.t.Context())) {
		names[a.Arrival] = a.Personal.Family
	}
	for _, stay := range must(s.Stays(s.t.Context(), nights.Filter{})) {
		var left []core.GuestLeft
		if stay.Imported == nil {
			left = must(s.BookingDetail(s.t.Context(), stay.Booking)).Fold.GuestsLeft
		}
		leavers += len(left)
		for _, part := range append(stay.ByRent(stay.Paid), stay.ByRent(stay.Planned)...) {
			for night := part.Nights.From; night < part.Nights.To; night++ {
				present := slices.DeleteFunc(slices.Clone(stay.Persons), func(id core.ID) bool {
					return bookings.OwnNights(part.Nights, id, left).To <= night
				})
				for _, id := range present {
					sum := all[names[id]]
					all[names[id]] = [2]float64{sum[0] + 1, sum[1] + float64(part.Week)/float64(len(present))}
				}
			}
		}
	}
	delete(all, "")
	return all, leavers
}

func TestAnExportGivesANewSystemTheSameNightsAndRent(t *testing.T) {
	for seed := range expect.Rounds[uint64](30) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			old, folder := randomSystem(t, rand.New(rand.NewPCG(seed, 1))), t.TempDir()
			must(export.Save(t.Context(), old.Store, folder, export.Options{All: true, Today: core.DateOf(old.now), Reference: must(assets.Builtin())}))
			file := func(name string) string { return string(must(os.ReadFile(filepath.Join(folder, name)))) }
			expect.Equal(t, file("unavailable.csv"), "\ufeffref,from,to\n")
			fresh := found(t, old.now)
			fresh.load(intake.People, "hosts.csv", file("hosts.csv"))
			fresh.load(intake.Rooms, "rooms.csv", file("rooms.csv"))
			fresh.load(intake.Arrivals, "arrivals.csv", file("arrivals.csv"))
			fresh.load(intake.Stays, "stays.csv", file("stays.csv"))
			expect.Equal(t, fmt.Sprint(fresh.figures()), fmt.Sprint(old.figures()))
			want, leavers := old.byGuest()
			got, _ := fresh.byGuest()
			for name := range got { // names past the retention period do not move
				expect.Equal(t, got[name], want[name], name)
			}
			off := int(fresh.total().Rent - old.total().Rent)
			expect.Equal(t, max(off, -off) <= leavers, true, "each extra row rounds by a penny at most")
			for _, s := range []*system{old, fresh} {
				expect.Equal(t, s.load(intake.Stays, "stays.csv", file("stays.csv")).Accepted(), 0)
			}
			expect.Len(t, fresh.undo("stays.csv").Stays, 0)
			expect.Len(t, fresh.figures(), 0)
		})
	}
}

func TestRoomsThatHostsListedAreExportedButNotPaused(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Nora Field", "RA2", core.RoleHost|core.RoleVolunteer)
	s.Room(host.Person)
	s.Room(host.Person)
	o := export.Options{All: true, Today: s.Today(), Reference: must(assets.Builtin())}
	saved := must(export.Save(t.Context(), s.Founder.Store, t.TempDir(), o))
	expect.Equal(t, saved.Rows["rooms"], 2)
	expect.Equal(t, saved.History(), "0 stays, 0 past arrivals, 2 hosts and 1 volunteer") // the founder hosts too
	expect.Len(t, saved.Closing, 0)
	expect.Contains(t, fmt.Sprint(saved.Notes), "2 rooms that only the host can change")
}

func TestAnExportSaysWhenAGuestLivesInAStoppedRoom(t *testing.T) {
	s := withRooms(t, march)
	s.load(intake.Stays, "a.csv", stayHeadings+"Ada Osei,Nora Field,GU2,2037-03-10,2037-03-22,70")
	s.do(safety.StopPlacements{Subject: s.bookings()[0].Room})
	o := export.Options{All: true, Today: core.DateOf(march), Reference: must(assets.Builtin())}
	saved := must(export.Save(t.Context(), s.Store, t.TempDir(), o))
	expect.Contains(t, fmt.Sprint(saved.Notes), "Move the guest to another room")
}

func TestACorrectedAddressIsAskedAbout(t *testing.T) {
	const list = "Host,Email,Title,Postcode,Address,Weekly rent\n" +
		"Lou Marsh,lou@example.org,Room at 8 Orchard Road,GU1 1XX,8 Orchard Road,90\n" +
		"Lou Marsh,lou@example.org,Room at 41 %[1]s Road,GU1 2XX,41 %[1]s Road,100\n"
	for answer, want := range map[string]struct{ added, corrected, heldBack int }{
		"": {heldBack: 1}, "no": {added: 1}, "yes": {corrected: 1},
	} {
		s := found(t, march)
		s.load(intake.Rooms, "lets.csv", fmt.Sprintf(list, "Chesnut"))
		s.all = map[string]string{intake.AskSameRoom: answer}
		p := s.plan(intake.Rooms, "lets.csv", fmt.Sprintf(list, "Chestnut"))
		expect.Equal(t, p.OtherRooms, []intake.OtherRoom{{Line: 3, Title: "Room at 41 Chestnut Road", Known: "Room at 41 Chesnut Road"}})
		got := []int{p.New, p.Updated, len(p.Rejected)}
		expect.Equal(t, got, []int{want.added, want.corrected, want.heldBack}, answer)
	}
}

func TestAnEditedExportUpdatesItsOwnRoomsAndRevivesNone(t *testing.T) {
	s, folder := withRooms(t, march), t.TempDir()
	must(export.Save(t.Context(), s.Store, folder, export.Options{Today: core.DateOf(march), Reference: must(assets.Builtin())}))
	byRent := func(week core.Pence) rooms.RoomRow {
		return s.rooms()[slices.IndexFunc(s.rooms(), func(r rooms.RoomRow) bool { return r.Week == week })]
	}
	cheapest := byRent(70_00).Room
	s.do(bookings.MoveRoom{Room: byRent(92_50).Room, To: core.RoomRetired})
	edited := strings.Replace(string(must(os.ReadFile(filepath.Join(folder, "rooms.csv")))), ",70.00,", ",75.00,", 1)
	p := s.load(intake.Rooms, "rooms.csv", edited)
	expect.Equal(t, []int{p.New, p.Updated, p.Unchanged, len(p.LeftOut)}, []int{0, 1, 1, 1})
	expect.Equal(t, byRent(75_00).Room, cheapest)
}
