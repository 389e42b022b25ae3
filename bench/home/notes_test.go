package home_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/screen/home"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// BenchmarkNotes updates Home with 10,000 reminders that are not due, and with none, in turn.
func BenchmarkNotes(b *testing.B) {
	program := buildProgram(b)
	with, without := newSystem(b, program, 0), newSystem(b, program, 0)
	reminder := func(i int) command.Command {
		return diary.Add{About: with.people[i%arrivalsAYear], Text: "Ask about the visa appointment", Due: core.DateOf(now) + 30}
	}
	with.doAll(10_000, reminder)
	desk := uitest.NewFor(b)
	desk.Time = now
	updater := func(s *system) func(command.Command) float64 {
		desk.Person = must(s.Me(b.Context()))
		screen := home.New(desk, homeData{Store: s.Store}, ui.To(ui.PageHome))
		desk.Put(screen)
		return func(change command.Command) float64 {
			must(s.Do(b.Context(), change))
			start := time.Now()
			screen.(ui.Reloader).Reload(core.Change{})
			return time.Since(start).Seconds() * 1000
		}
	}
	times := map[string][]float64{}
	for i := 0; b.Loop(); i++ {
		for unit, s := range map[string]*system{"with-ms": with, "without-ms": without} {
			change := arrivals.NameTeam{Arrival: s.people[i%roomCount], Role: core.TeamManager, Name: "Sam Example"}
			times[unit] = append(times[unit], updater(s)(change))
		}
		times["after-a-note-ms"] = append(times["after-a-note-ms"], updater(with)(reminder(i)))
	}
	for unit, all := range times {
		slices.Sort(all)
		b.ReportMetric(all[len(all)/2], unit)
	}
	b.ReportMetric((with.run("today")-without.run("today")).Seconds()*1000, "first-extra-ms")
}
