// Package growth_test measures how settlectl's processor time grows with the job. TRIAL names the folder of trial
// lists, and OLD_SETTLECTL a build of the last release. What needs one of them is left out without it.
package growth_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

func BenchmarkGrowth(b *testing.B) {
	b.Setenv("SETTLE_KEYRING", "off")
	program := os.Getenv("SETTLECTL")
	if program == "" {
		program = filepath.Join(b.TempDir(), "settlectl.exe")
		must(exec.Command("go", "build", "-o", program, "../../app/settlectl").Output())
	}
	b.Run("letters", func(b *testing.B) { measureLetters(b, program) })
	b.Run("join", func(b *testing.B) { measureJoin(b, program, 3250) })
	old := os.Getenv("OLD_SETTLECTL")
	if old != "" {
		b.Run("imported", func(b *testing.B) { measureImported(b, program, old, 2900) })
	}
	if os.Getenv("TRIAL") == "" {
		return
	}
	b.Run("search", func(b *testing.B) { measureSearches(b, program) })
	if old != "" {
		b.Run("booked", func(b *testing.B) { measureBooked(b, program, old) })
	}
}

func measureLetters(b *testing.B, program string) {
	empty := found(b, program, "coordinator,registrar,guardian")
	empty.run("guardian", "--set", "--phone=01632 960555", "--reads-concerns")
	full := empty.copyFor(program)
	full.withStore(func(s *sqlite.Store) {
		text := map[core.Field]string{core.FieldLetterText: strings.Repeat(" ", 1500)}
		letters := slices.Repeat([]command.Command{members.SealLetter{Keys: [][32]byte{{9}}, Fields: text}}, 1000)
		for range 10 {
			must(s.Do(b.Context(), command.Batch{Commands: letters}))
		}
	})
	full.run("concern", "list")
	compare(b, "list", empty, full, "concern", "list")
}

func measureSearches(b *testing.B, program string) {
	usual, large := found(b, program, leadsEveryone), found(b, program, leadsEveryone)
	for c, copies := range map[computer]int{usual: 1, large: 10} {
		c.importLists(copies)
		c.addVolunteers(100 * copies)
	}
	compare(b, "month", usual, large, "place", "--dry-run", "--from=2027-02-01", "--to=2027-03-01")
	compare(b, "place", usual, large, "place", "--dry-run")
	compare(b, "match-buddy", usual, large, "match", "--dry-run", "--kind=buddy")
	compare(b, "match-pickup", usual, large, "match", "--dry-run", "--kind=pickup")
	b.Run("beds-needed", func(b *testing.B) { measureBedsNeeded(b, usual, large) })
	b.Run("stop", func(b *testing.B) {
		var longest time.Duration
		for after := 500 * time.Millisecond; b.Loop(); after += 400 * time.Millisecond {
			longest = max(longest, large.interrupt(after, "place", "--dry-run"),
				large.interrupt(after, "match", "--dry-run", "--kind=buddy"))
		}
		b.ReportMetric(longest.Seconds(), "s")
	})
}

// measureBedsNeeded asks the stores, because the page has no command. It reports the quickest of each.
func measureBedsNeeded(b *testing.B, usual, large computer) {
	var seconds [2][]float64
	for b.Loop() {
		for i, c := range []computer{usual, large} {
			c.withStore(func(s *sqlite.Store) {
				start := time.Now()
				must(s.BedShortages(b.Context()))
				seconds[i] = append(seconds[i], time.Since(start).Seconds())
			})
		}
	}
	before, after := slices.Min(seconds[0]), slices.Min(seconds[1])
	b.ReportMetric(before, "base-s")
	b.ReportMetric(after, "s")
	b.ReportMetric(after/before, "times")
}

// measureBooked gives both versions the same entries. The older one cannot open the newer one's folder.
func measureBooked(b *testing.B, program, oldProgram string) {
	old := found(b, oldProgram, leadsEveryone)
	old.importLists(10)
	current := old.copyFor(program)
	current.bookEveryone()
	current.shareWith(old)
	compare(b, "owed", old, current, "owed", "--month=2027-02")
	compare(b, "today", old, current, "today")
	compare(b, "packs", old, current, "packs", "--from=2027-02-01", "--to=2027-03-01", "--format=html", "--out", b.TempDir())

	current.now = now.AddDate(1, 0, 0)
	old.now = current.now
	current.run("arrived", "--all")
	current.shareWith(old)
	compareReports(b, old, current)
}

func measureImported(b *testing.B, program, oldProgram string, stays int) {
	old := found(b, oldProgram, leadsEveryone)
	old.run("import", "stays", pastStays(b, stays))
	compareReports(b, old, old.copyFor(program))
}

func compareReports(b *testing.B, old, current computer) {
	compare(b, "nights", old, current, "report", "nights")
	compare(b, "board", old, current, "report", "board")
}

// compare runs a command on both in turn, so that a busy machine slows them alike, and reports medians.
func compare(b *testing.B, name string, base, other computer, args ...string) {
	b.Run(name, func(b *testing.B) {
		base.b, other.b = b, b
		figures := map[string][]float64{}
		for b.Loop() {
			before, after := base.run(args...).Seconds(), other.run(args...).Seconds()
			for unit, value := range map[string]float64{"base-s": before, "s": after, "times": after / before} {
				figures[unit] = append(figures[unit], value)
			}
		}
		for unit, all := range figures {
			slices.Sort(all)
			b.ReportMetric(all[len(all)/2], unit)
		}
	})
}
