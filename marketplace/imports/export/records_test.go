package export_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/export"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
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
	s.do(rooms.SetListingState{Room: byRent(92_50).Room, To: core.RoomRetired})
	edited := strings.Replace(string(must(os.ReadFile(filepath.Join(folder, "rooms.csv")))), ",70.00,", ",75.00,", 1)
	p := s.load(intake.Rooms, "rooms.csv", edited)
	expect.Equal(t, []int{p.New, p.Updated, p.Unchanged, len(p.LeftOut)}, []int{0, 1, 1, 1})
	expect.Equal(t, byRent(75_00).Room, cheapest)
}

func TestAnOldExportNeverRestoresAnOldFlight(t *testing.T) {
	const list = "Ref,First name,Surname,Arrival,Nights,Profession\nA1,Ada,Obi,2037-04-16T%s,28,Registered nurse\n"
	for name, later := range map[string]func(export string) string{
		"her own list":     func(string) string { return fmt.Sprintf(list, "19:45") },
		"an edited export": func(export string) string { return strings.Replace(export, "06:20", "19:45", 1) },
	} {
		s, folder := found(t, march), t.TempDir()
		s.load(intake.Arrivals, "arrivals.csv", fmt.Sprintf(list, "06:20"))
		must(export.Save(t.Context(), s.Store, folder, export.Options{Today: core.DateOf(march), Reference: must(assets.Builtin())}))
		export := string(must(os.ReadFile(filepath.Join(folder, "arrivals.csv"))))
		expect.Equal(t, s.load(intake.Arrivals, "arrivals.csv", later(export)).Updated, 1, name)
		p := s.load(intake.Arrivals, "arrivals.csv", export)
		expect.Equal(t, p.Accepted(), 0, name)
		expect.Contains(t, fmt.Sprint(p.Remarks), "kept the current landing", name)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var march = time.Date(2037, 3, 20, 9, 0, 0, 0, time.UTC)

// system is a real store with a clock that the test moves.
type system struct {
	*sqlite.Store
	t   testing.TB
	now time.Time
	all map[string]string // the answers for all rows
}

func found(t testing.TB, now time.Time) *system {
	t.Setenv("SETTLE_KEYRING", "off")
	s := &system{t: t, now: now}
	s.Store = must(setup.Found(t.Context(), t.TempDir()+"/data", must(assets.Builtin()), setup.Founding{
		System: "Trial", Person: "Ann Example", Org: "RA2", Roles: core.RoleCoordinator | core.RoleRegistrar | core.RoleLead, Rehearsal: true,
	}, sqlite.Options{Now: func() time.Time { return s.now }}))
	t.Cleanup(func() { expect.NoError(t, s.Close()) })
	return s
}

func (s *system) plan(kind intake.Kind, name, text string) *intake.Plan {
	return must(kind.Plan(s.t.Context(), s.Store, intake.List{
		Table:   must(intake.ReadList(name, []byte(text), "", kind.Columns)),
		Answers: intake.Answers{Org: "RA2", Today: s.now, Reference: must(assets.Builtin()), All: s.all},
	}))
}

// load imports a list that must have no rejected rows.
func (s *system) load(kind intake.Kind, name, text string) *intake.Plan {
	s.t.Helper()
	p := s.plan(kind, name, text)
	if must(p.Apply(s.t.Context(), s.Store, nil)).Rejected > 0 {
		s.t.Fatalf("%s has rejected rows: %v\n%s", name, p.Refusals(), text)
	}
	return p
}

func (s *system) undo(name string) intake.Undone {
	s.t.Helper()
	for _, l := range must(intake.Imports(s.t.Context(), s)) {
		if l.File == name {
			return must(l.Undo(s.t.Context(), s.Store, nil))
		}
	}
	s.t.Fatalf("%s cannot be undone", name)
	return intake.Undone{}
}

func (s *system) do(c command.Command) command.Receipt { return must(s.Do(s.t.Context(), c)) }

func (s *system) total() nights.Row {
	return append(must(s.Nights(s.t.Context(), nights.Filter{})), nights.Row{})[0]
}

func (s *system) arrivals() []guests.ArrivalRow {
	return must(s.Arrivals(s.t.Context(), guests.ArrivalFilter{}))
}

func (s *system) bookings() []bookings.BookingRow {
	return must(s.Bookings(s.t.Context(), bookings.BookingFilter{}))
}

func (s *system) rooms() []rooms.RoomRow { return must(s.Rooms(s.t.Context(), rooms.RoomFilter{})) }

const hosts = `Host name,Email,Title,Postcode,Address,Weekly rent,Sleeps,Minimum stay
Nora Field,nora@example.org,Garden room,GU2 7XX,1 Test Lane,70,2,5
Omar Hale,omar@example.org,Loft,GU1 3AA,2 Test Lane,84.10,2,5
Priya Lane,priya@example.org,Loft,GU1 3AB,3 Test Lane,92.50,2,5
`

func withRooms(t testing.TB, now time.Time) *system {
	s := found(t, now)
	s.load(intake.People, "hosts.csv", hosts)
	s.load(intake.Rooms, "rooms.csv", hosts)
	return s
}
