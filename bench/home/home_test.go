// Package home_test measures tasks and gaps with 2,400 arrivals, in settlectl and in the window, and the chart of bookings.
package home_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/screen/arrivallist"
	"settle.example/settle/app/screen/home"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

const (
	arrivalsAYear = 2400
	season        = 240 // days over which they land
	roomCount     = 400
	nights        = 28
)

// description has numbers, because Home checks each one for an address or a door code.
const description = "A double room in a 3 bedroom house built in %d, %d minutes from the hospital. Bus %d stops 100 yards away. Quiet after 10pm."

// now is a month into the season, and two weeks after its list was entered.
var now = time.Date(2037, time.January, 6, 9, 0, 0, 0, time.UTC)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// system is a practice system in which one person leads everyone.
type system struct {
	*sqlite.Store
	b             *testing.B
	program, dir  string
	now           time.Time
	rooms, people []core.ID
}

// run returns the processor time of one settlectl command.
func (s *system) run(args ...string) time.Duration {
	cmd := exec.Command(s.program, append([]string{"--data", s.dir, "--now", s.now.Format(time.RFC3339), "--json"}, args...)...)
	if out, err := cmd.CombinedOutput(); err != nil {
		s.b.Fatalf("%v: %v\n%s", args, err, out)
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}

// doAll runs n commands in one transaction and returns the records that they began.
func (s *system) doAll(n int, nth func(i int) command.Command) []core.ID {
	var batch command.Batch
	for i := range n {
		batch.Commands = append(batch.Commands, nth(i))
	}
	return slices.Compact(must(s.Do(s.b.Context(), batch)).Subjects)
}

func (s *system) found() {
	s.run("found", "--system=Bench", "--org=RA2", "--person=Alex Example", "--roles=coordinator,registrar,lead", "--rehearsal", "--no-require-approval")
	s.Store = must(sqlite.Open(s.b.Context(), s.dir, sqlite.Options{Now: func() time.Time { return s.now }}))
	s.b.Cleanup(func() { must(0, s.Close()) })
}

func listRoom(i int, cell core.Cell) command.Command {
	words := rooms.RoomWords{Title: fmt.Sprint("Room ", i), Description: fmt.Sprintf(description, 1900+i%120, 5+i%20, 1+i%37)}
	return rooms.ListRoom{Words: words, Week: 9000, Live: true, Facts: core.RoomFacts{
		HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Cell: cell, Guests: 1,
		Pending: true, Import: [16]byte{1, byte(i), byte(i >> 8)},
	}}
}

func recordArrival(i int, lands time.Time) command.Command {
	return arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(lands), Airport: "LHR", Nights: nights},
		Personal: core.Personal{Given: "Nurse", Family: fmt.Sprint("Number", i)},
	}
}

func newSystem(b *testing.B, program string, finishedYears int) *system {
	s := &system{b: b, program: program, dir: b.TempDir(), now: now.AddDate(-finishedYears, -2, 0)}
	s.found()
	s.rooms = s.doAll(roomCount, func(i int) command.Command {
		return listRoom(i, core.Cell{Lat: 5124, Lon: -60})
	})
	for year := -finishedYears; year <= 0; year++ {
		s.addSeason(now.AddDate(year, 0, -30), year < 0)
	}
	s.now = now
	return s
}

// addSeason records a year's arrivals and, if the year is finished, stays for a third of them.
func (s *system) addSeason(start time.Time, finished bool) {
	lands := func(i int) time.Time { return start.AddDate(0, 0, i*season/arrivalsAYear) }
	s.now = start.AddDate(0, 0, 16)
	s.people = s.doAll(arrivalsAYear, func(i int) command.Command {
		return recordArrival(i, lands(i))
	})
	for first := arrivalsAYear * 2 / 3; finished && first < arrivalsAYear; first += roomCount {
		s.now = lands(first+roomCount).AddDate(0, 0, nights)
		s.doAll(roomCount, func(i int) command.Command {
			from := core.DateOf(lands(first + i))
			return bookings.NoteStay{Room: s.rooms[i], Arrivals: []core.ID{s.people[first+i]}, Nights: core.Range{From: from, To: from + nights}}
		})
	}
}

// fillRooms confirms a booking in every room, for the people who land next.
func (s *system) fillRooms() {
	ctx := s.b.Context()
	next := must(s.Arrivals(ctx, guests.ArrivalFilter{From: core.DateOf(now) + 1, Limit: roomCount}))
	s.doAll(roomCount, func(i int) command.Command {
		from := next[i].At.Date()
		return bookings.RequestBooking{Room: s.rooms[i], Arrivals: []core.ID{next[i].Arrival}, Dates: core.Range{From: from, To: from + nights}}
	})
	s.confirmAll()
}

func (s *system) confirmAll() {
	asked := must(s.Bookings(s.b.Context(), bookings.BookingFilter{}))
	s.doAll(len(asked), func(i int) command.Command { return bookings.AcceptBooking{Booking: asked[i].Booking} })
	s.doAll(len(asked), func(i int) command.Command { return bookings.ConfirmBooking{Booking: asked[i].Booking} })
}

func buildProgram(b *testing.B) string {
	b.Setenv("SETTLE_KEYRING", "off")
	program := filepath.Join(b.TempDir(), "settlectl.exe")
	must(exec.Command("go", "build", "-o", program, "../../app/settlectl").Output())
	return program
}

func BenchmarkHome(b *testing.B) {
	program := buildProgram(b)
	systems := map[string]*system{"new": newSystem(b, program, 0), "begun": newSystem(b, program, 0), "old": newSystem(b, program, 10)}
	begun := systems["begun"]
	me := must(begun.Me(b.Context()))
	begun.doAll(arrivalsAYear, func(i int) command.Command {
		return arrivals.NameTeam{Arrival: begun.people[i], Role: core.TeamPastoral, Person: me.Person}
	})
	begun.fillRooms()
	b.Run("commands", func(b *testing.B) { measureCommands(b, systems) })
	for _, name := range []string{"new", "begun"} {
		for page, route := range map[string]ui.Route{"home": ui.To(ui.PageHome), "gaps": ui.To(ui.PageArrivals), "list": ui.To(ui.PageArrivals).Set("show", "all")} {
			b.Run(name+"-"+page, func(b *testing.B) { measureReload(b, systems[name], route) })
		}
	}
}

// measureCommands runs the commands in turn, so that a busy machine slows them all alike.
func measureCommands(b *testing.B, systems map[string]*system) {
	times := map[string][]time.Duration{}
	for b.Loop() {
		for name, s := range systems {
			for _, command := range []string{"status", "today", "gaps"} {
				unit := name + "-" + command + "-ms"
				times[unit] = append(times[unit], s.run(command))
			}
		}
	}
	for unit, all := range times {
		slices.Sort(all)
		b.ReportMetric(all[len(all)/2].Seconds()*1000, unit)
	}
}

// measureReload times the query, the widgets and their layout after a change, but not painting.
func measureReload(b *testing.B, s *system, route ui.Route) {
	desk := uitest.NewFor(b)
	desk.Person, desk.Time = must(s.Me(b.Context())), now
	screen := arrivallist.Open(desk, s.Store, route)
	if route.Page == ui.PageHome {
		screen = home.New(desk, homeData{Store: s.Store}, route)
	}
	desk.Put(screen)
	var times []time.Duration
	for b.Loop() {
		must(s.Do(b.Context(), arrivals.NameTeam{Arrival: s.people[len(times)%roomCount], Role: core.TeamManager, Name: "Sam Example"}))
		start := time.Now()
		screen.(ui.Reloader).Reload(core.Change{})
		times = append(times, time.Since(start))
	}
	slices.Sort(times)
	b.ReportMetric(times[len(times)/2].Seconds()*1000, "p50-ms")
}

type homeData struct {
	*sqlite.Store
	uitest.NoFolder
}
