//go:build unix

// Package members_test measures what members cost: the same work in a system of 200 and in one of 2,000.
//
// SETTLE_BENCH_MEMBERS names a folder that keeps the two systems between runs. SETTLE_BENCH_PROGRAM names another
// settlectl to measure.
package members_test

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"settle.example/settle/bench/largesystem"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

const (
	small, large = 200, 2000
	imported     = 200
)

var (
	sizes = []int{small, large}
	roles = []string{largesystem.Host, largesystem.Lead, largesystem.Registrar}
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// systems gives copies of the built data folders.
type systems struct{ dir, program string }

func (s systems) copyOf(b *testing.B, size int, role string) string {
	dir := filepath.Join(b.TempDir(), role)
	must(exec.Command("cp", "-Rp", filepath.Join(s.dir, strconv.Itoa(size), role), dir).Output())
	return dir
}

// run returns the processor time of one settlectl command.
func (s systems) run(b *testing.B, dir string, args ...string) time.Duration {
	cmd := exec.Command(s.program, append([]string{"--data", dir, "--json"}, args...)...)
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%v: %v\n%s", args, err, out)
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}

// figures collects times by name.
type figures map[string][]time.Duration

func (f figures) add(name string, size int, t time.Duration) {
	name = fmt.Sprint(name, "-", size)
	f[name] = append(f[name], t)
}

// report reports each figure in milliseconds, and how many times larger it is in the large system.
func (f figures) report(b *testing.B, typical func([]time.Duration) time.Duration) {
	for name, times := range f {
		b.ReportMetric(typical(times).Seconds()*1000, name+"-ms")
		if what, ok := strings.CutSuffix(name, fmt.Sprint("-", large)); ok {
			b.ReportMetric(float64(typical(times))/float64(typical(f[fmt.Sprint(what, "-", small)])), what+"-times")
		}
	}
}

func median(times []time.Duration) time.Duration {
	return slices.Sorted(slices.Values(times))[len(times)/2]
}

// mean includes the garbage collections that only some of the steps meet.
func mean(times []time.Duration) (sum time.Duration) {
	for _, t := range times {
		sum += t
	}
	return sum / time.Duration(len(times))
}

func processorTime(f func()) time.Duration {
	used := func() time.Duration {
		var u syscall.Rusage
		must(0, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	start := used()
	f()
	return used() - start
}

func BenchmarkMembers(b *testing.B) {
	b.Setenv("SETTLE_KEYRING", "off")
	s := systems{cmp.Or(os.Getenv("SETTLE_BENCH_MEMBERS"), b.TempDir()), os.Getenv("SETTLE_BENCH_PROGRAM")}
	if s.program == "" {
		s.program = filepath.Join(b.TempDir(), "settlectl")
		must(exec.Command("go", "build", "-o", s.program, "../../app/settlectl").Output())
	}
	for _, size := range sizes {
		dir := filepath.Join(s.dir, strconv.Itoa(size))
		if _, err := largesystem.Read(dir); err != nil {
			must(largesystem.Build(b.Context(), dir, size, time.Now()))
		}
	}
	b.Run("join", func(b *testing.B) { s.measureJoins(b, core.RoleHost) })
	b.Run("lead", func(b *testing.B) { s.measureJoins(b, core.RoleLead) })
	b.Run("commands", s.measureCommands)
	b.Run("import", s.measureImport)
}

// measureCommands runs the commands in turn, so that a busy machine slows them all alike.
func (s systems) measureCommands(b *testing.B) {
	dirs := map[int]string{}
	for _, size := range sizes {
		dirs[size] = s.copyOf(b, size, largesystem.Registrar)
		s.run(b, dirs[size], "status") // another version rebuilds its lists first
	}
	f := figures{}
	for b.Loop() {
		for _, command := range []string{"status", "today", "members"} {
			for _, size := range sizes {
				f.add(command, size, s.run(b, dirs[size], command))
			}
		}
	}
	f.report(b, median)
}

// measureImport imports the same people with and without invitations.
func (s systems) measureImport(b *testing.B) {
	list := "name,email,organisation,roles\n"
	for i := range imported {
		list += fmt.Sprintf("%s,new%d@example.org,%s,host\n", largesystem.Name(10*large+i), i, largesystem.Org)
	}
	path := filepath.Join(b.TempDir(), "people.csv")
	must(0, os.WriteFile(path, []byte(list), 0o600))
	f := figures{}
	for b.Loop() {
		for _, size := range sizes {
			for name, flags := range map[string][]string{"plain": nil, "invited": {"--invite", b.TempDir()}} {
				dir := s.copyOf(b, size, largesystem.Registrar)
				s.run(b, dir, "status")
				f.add(name, size, s.run(b, dir, append([]string{"import", "people", path}, flags...)...))
				if flags != nil && strings.Count(string(must(os.ReadFile(filepath.Join(flags[1], "invitations.csv")))), "\n") != 1+imported {
					b.Fatal("not everyone was invited")
				}
			}
		}
	}
	f.report(b, median)
	for _, size := range sizes {
		with, without := median(f[fmt.Sprint("invited-", size)]), median(f[fmt.Sprint("plain-", size)])
		b.ReportMetric(float64(with)/float64(without), fmt.Sprint("inviting-", size, "-times"))
	}
}

// measureJoins adds up what each computer spends on a new member, in a running process. One size is open at a time,
// because the size of the heap affects the cost of collecting garbage.
func (s systems) measureJoins(b *testing.B, as core.Roles) {
	f := figures{}
	for _, size := range sizes {
		stores := map[string]*sqlite.Store{}
		for _, role := range roles {
			stores[role] = must(sqlite.Open(b.Context(), s.copyOf(b, size, role), sqlite.Options{}))
		}
		for i := range b.N {
			for role, spent := range takeIn(b, stores, largesystem.Name(20*large+i), as) {
				f.add(role, size, spent)
			}
		}
		for _, store := range stores {
			must(0, store.Close())
		}
	}
	f.report(b, mean)
}

// takeIn invites someone, who joins and gives an email address, which makes their ring. Each step reaches the other
// computers separately, and so does whatever they write in reply.
func takeIn(b *testing.B, stores map[string]*sqlite.Store, name string, as core.Roles) map[string]time.Duration {
	ctx, registrar := b.Context(), stores[largesystem.Registrar]
	spent := map[string]time.Duration{}
	var share func(from *sqlite.Store, after uint64)
	share = func(from *sqlite.Store, after uint64) {
		runs := logOf(b, from, after)
		for role, to := range stores {
			if to == from || len(runs) == 0 {
				continue
			}
			length := must(to.Length(ctx))
			spent[role] += processorTime(func() { appendTo(b, to, runs) })
			defer share(to, length)
		}
	}
	length := must(registrar.Length(ctx))
	var joiner *sqlite.Store
	var join func()
	spent[largesystem.Registrar] += processorTime(func() {
		invitation := must(registrar.Invite(ctx, members.InvitePerson{Name: name, Org: largesystem.Org, Roles: as}))
		join = func() { joiner = must(sqlite.Join(ctx, b.TempDir(), invitation, sqlite.Options{})) }
	})
	share(registrar, length)
	join()
	share(joiner, 0)
	appendTo(b, joiner, logOf(b, registrar, 0))
	email := "new@example.org"
	must(joiner.Do(ctx, amend.SetContact{Email: &email}))
	share(joiner, 1)
	must(0, joiner.Close())
	return spent
}

func logOf(b *testing.B, s *sqlite.Store, after uint64) (runs []*oplog.Run) {
	own := oplog.Range{Device: oplog.DeviceID(s.Device()), From: after + 1, To: must(s.Length(b.Context()))}
	must(0, s.Runs(b.Context(), own, func(run *oplog.Run) error {
		runs = append(runs, run)
		return nil
	}))
	return runs
}

func appendTo(b *testing.B, s *sqlite.Store, runs []*oplog.Run) {
	if done := must(s.Append(b.Context(), runs...)); len(done.Faults) > 0 {
		b.Fatal(done.Faults)
	}
}
