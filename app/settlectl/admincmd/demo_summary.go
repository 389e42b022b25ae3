package admincmd

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// printDemo prints what the demo holds and how to open it.
func printDemo(e *cli.Env, s *sqlite.Store, me command.Me, dir string, came shared) error {
	rooms, err := s.CountRooms(e.Ctx, rooms.RoomFilter{})
	if err != nil {
		return err
	}
	arrivals, err := s.CountArrivals(e.Ctx, guests.ArrivalFilter{Closed: true})
	if err != nil {
		return err
	}
	bookings, err := s.CountBookings(e.Ctx, bookings.BookingFilter{})
	if err != nil {
		return err
	}
	totals, err := s.Nights(e.Ctx, nights.Filter{})
	if err != nil {
		return err
	}
	var whole nights.Row
	if len(totals) > 0 {
		whole = totals[0]
	}
	jobs, err := readDemoJobs(e, s, came.Booking)
	if err != nil {
		return err
	}
	type machineOut struct {
		Person string `json:"person"`
		Org    string `json:"org"`
		Folder string `json:"folder"`
	}
	machines := []machineOut{}
	for _, m := range came.Machines {
		machines = append(machines, machineOut{m.name, m.org, m.folder})
	}
	return e.Answer(struct {
		System   string       `json:"system"`
		Folder   string       `json:"folder"`
		Rooms    int          `json:"rooms"`
		Arrivals int          `json:"arrivals"`
		Bookings int          `json:"bookings"`
		Nights   int          `json:"nights"`
		Planned  int          `json:"planned"`
		Saving   core.Pence   `json:"saving_pence"`
		Machines []machineOut `json:"machines"`
		Booking  string       `json:"booking"`
		Digest   string       `json:"digest"`
	}{me.System, dir, rooms, arrivals, bookings, whole.Nights, whole.Planned, whole.Saving, machines, came.Booking.String(), came.Digest}, func(p *cli.Paper) {
		p.Printf("%s contains made-up people and a year of activity up to today.\n\n", me.System)
		p.Printf("1. Hosts, trusts and a student residence have listed %d rooms. The rent is capped below the local average.\n\n", rooms)
		p.Columns(jobs.rooms)
		p.Printf("\n2. Leads have made %d bookings for %d colleagues from overseas. The last used 3 simulated computers.\n\n", bookings, arrivals)
		came.print(p, &jobs.booking)
		p.Printf("\n3. Guests have stayed for %s nights, saving %s compared with average rents. Another %d are planned.\n\n",
			plural.Number(whole.Nights), whole.Saving, whole.Planned)
		p.Columns(jobs.months)
		printNextSteps(p, dir)
	})
}

// demoJobs is a sample of each of the three main jobs.
type demoJobs struct {
	rooms, months [][]string
	booking       bookings.BookingDetail
}

func readDemoJobs(e *cli.Env, s *sqlite.Store, booking core.ID) (jobs demoJobs, _ error) {
	const shown = 3
	rooms, err := s.Rooms(e.Ctx, rooms.RoomFilter{State: new(core.RoomLive), Limit: shown})
	if err != nil {
		return jobs, err
	}
	jobs.rooms = [][]string{{"", "ROOM", "AREA", "A WEEK", "CAP"}}
	for _, r := range rooms {
		jobs.rooms = append(jobs.rooms, []string{"", r.Title, r.Outcode, r.Week.String(), r.CapWeek.String()})
	}
	months, err := s.Nights(e.Ctx, nights.Filter{By: nights.ByMonth, To: core.DateOf(e.Time())})
	if err != nil {
		return jobs, err
	}
	jobs.months = [][]string{{"", "MONTH", "NIGHTS", "SAVED"}}
	for _, m := range months[max(len(months)-shown, 0):] {
		jobs.months = append(jobs.months, []string{"", m.Month.Time().Format("January 2006"), plural.Number(m.Nights), m.Saving.String()})
	}
	jobs.booking, err = s.BookingDetail(e.Ctx, booking)
	return jobs, err
}

func (came shared) print(p *cli.Paper, b *bookings.BookingDetail) {
	offline, host, lead := came.Machines[0].name, came.Machines[1].name, came.Machines[2].name
	p.Printf("  %s listed \"%s\" at %s.\n", host, came.Room, b.Week.Week())
	p.Printf("  %s requested it for %s: %d nights from %s, costing %s.\n", lead, came.Guest, b.Dates.Nights(),
		b.Dates.From.DayAndMonth(), b.Total)
	p.Printf("  %s accepted and %s confirmed, while %s was working offline.\n", host, lead, offline)
	p.Printf("  All 3 computers were up to date %d milliseconds after she reconnected.\n", came.Again.Milliseconds())
	p.Printf("  The host's computer only holds his own records.\n")
}

// printNextSteps only names programs that are here, as they must be typed.
func printNextSteps(p *cli.Paper, dir string) {
	asLead := "--data " + shellWord(demo.Folder(dir, core.RoleLead))
	p.Printf("\nTry it as a recruitment lead:\n\n")
	for _, command := range []string{"today", "bookings", "owed"} {
		p.Printf("  %s %s %s\n", shellWord(os.Args[0]), asLead, command)
	}
	folder, _ := filepath.Split(os.Args[0])
	if _, err := exec.LookPath(folder + "settle"); err == nil {
		p.Printf("\nWith a display, you can open the window too:\n\n  %s %s\n", shellWord(folder+"settle"), asLead)
	}
	p.Printf("\nFor every role at once, use --data %s\n", shellWord(dir))
}

// shellWord quotes a path if a shell would otherwise split or expand it.
func shellWord(path string) string {
	switch {
	case !strings.ContainsAny(path, " \t'\"`$&;|<>()[]{}*?!#"):
		return path
	case runtime.GOOS == "windows":
		return `"` + path + `"`
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}
