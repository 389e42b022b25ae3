package home_test

import (
	"cmp"
	"os"
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const chartRooms, chartStays, chartPeople = 5000, 1000, 240

// newChartSystem spreads rooms over about 30 miles, a fifth of them booked.
func newChartSystem(b *testing.B, dir string) *system {
	s := &system{b: b, program: buildProgram(b), dir: dir, now: now}
	s.found()
	s.rooms = s.doAll(chartRooms, func(i int) command.Command {
		return listRoom(i, core.Cell{Lat: 5100 + int32(i%50), Lon: -95 + int32(i%71)})
	})
	lands := func(i int) time.Time { return now.AddDate(0, 0, 3+i%30) }
	s.people = s.doAll(chartStays+chartPeople, func(i int) command.Command { return recordArrival(i, lands(i)) })
	s.doAll(chartStays, func(i int) command.Command {
		from := core.DateOf(lands(i))
		return bookings.RequestBooking{Room: s.rooms[i], Arrivals: s.people[i : i+1], Dates: core.Range{From: from, To: from + nights}}
	})
	s.confirmAll()
	return s
}

// BenchmarkChart times the queries, the rows and their layout, but not painting. If SETTLE_BENCH_CHART names a new
// folder, the system is left there for the real window.
func BenchmarkChart(b *testing.B) {
	s := newChartSystem(b, cmp.Or(os.Getenv("SETTLE_BENCH_CHART"), b.TempDir()))
	desk := uitest.NewFor(b)
	desk.Person, desk.Time = must(s.Me(b.Context())), now
	screen := bookinglist.New(desk, s.Store, ui.To(ui.PageBookings))
	desk.Put(screen)
	uitest.Wants(b, desk.Page(), "240 people need a bed", "5,000 rooms")
	chart := uitest.All[*xwidget.Timeline](desk.Page())[0]
	people := chart.Rows()[1:5]
	var times []time.Duration
	for b.Loop() {
		start := time.Now()
		chart.OnOpened(people[len(times)%len(people)].Key)
		times = append(times, time.Since(start))
	}
	uitest.Wants(b, desk.Page(), "Book for £90 a week")
	slices.Sort(times)
	b.ReportMetric(times[len(times)/2].Seconds()*1000, "select-ms")

	start := time.Now()
	screen.(ui.Reloader).Reload(core.Change{})
	b.ReportMetric(time.Since(start).Seconds()*1000, "reload-ms")
}
