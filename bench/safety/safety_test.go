//go:build unix

// Package safety_test measures what stops, incidents and answers add to a search and to a proposal.
package safety_test

import (
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// BenchmarkSafety compares a lead's computer before and after it has received the stops and answers: in a store that
// stays open, as in the window, and in a new settlectl process.
func BenchmarkSafety(b *testing.B) {
	b.Setenv("SETTLE_KEYRING", "off")
	program := filepath.Join(b.TempDir(), "settlectl")
	must(exec.Command("go", "build", "-o", program, "../../app/settlectl").Output())
	for _, leads := range []int{3, 40} {
		b.Run(strconv.Itoa(leads), func(b *testing.B) {
			s := newSystem(b, leads)
			without := s.leadsFolder()
			s.addAnswers()
			s.addStops()
			with := s.leadsFolder()
			measureCommands(b, program, without, with)
			measureQueries(b, s.open(without), s.open(with))
		})
	}
}

func measureCommands(b *testing.B, program, without, with string) {
	for name, args := range map[string][]string{
		"cold-search": {"search", "rooms", "--near=RA201", "--arrive=2027-02-01", "--leave=2027-03-01"},
		"cold-place":  {"place", "--dry-run", "--to=2027-01-22"},
	} {
		compare(b, name, without, with, func(dir string) time.Duration {
			cmd := exec.Command(program, append([]string{"--data", dir, "--now", now.Format(time.RFC3339), "--json"}, args...)...)
			if out, err := cmd.CombinedOutput(); err != nil {
				b.Fatalf("%v: %v\n%s", args, err, out)
			}
			return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
		})
	}
}

func measureQueries(b *testing.B, without, with *sqlite.Store) {
	from := core.DateOf(now) + 30
	search := bookings.RoomSearch{Dates: core.Range{From: from, To: from + nights}, Near: true, Lat: 51.24, Lon: -0.6}
	compare(b, "search", without, with, func(s *sqlite.Store) time.Duration {
		start := processorTime()
		for range 20 {
			expect.Len(b, must(s.FindRooms(b.Context(), search)), 50)
		}
		return (processorTime() - start) / 20
	})
	// With all who are waiting, the solver's time would hide the cost of reading.
	firstCohort := cohort.Choice{To: core.NewDate(2027, time.January, 22)}
	compare(b, "propose", without, with, func(s *sqlite.Store) time.Duration {
		start := processorTime()
		expect.Len(b, must(s.Market(b.Context())).Propose(b.Context(), firstCohort, nil).Lines, 24)
		return processorTime() - start
	})
}

// compare runs both in turn, so that a busy machine slows them alike, and reports the median of the pairs' ratios.
func compare[T any](b *testing.B, name string, without, with T, run func(T) time.Duration) {
	b.Run(name, func(b *testing.B) {
		timed := func(x T) float64 {
			runtime.GC()
			return run(x).Seconds() * 1000
		}
		timed(without)
		timed(with)
		figures := map[string][]float64{}
		for b.Loop() {
			before, after := timed(without), timed(with)
			for unit, value := range map[string]float64{"without-ms": before, "with-ms": after, "times": after / before} {
				figures[unit] = append(figures[unit], value)
			}
		}
		for unit, all := range figures {
			slices.Sort(all)
			b.ReportMetric(all[len(all)/2], unit)
		}
	})
}

func processorTime() time.Duration {
	var u syscall.Rusage
	must(0, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
