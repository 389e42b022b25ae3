//go:build unix

package replication_test

import (
	"cmp"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// BenchmarkSameLog is the catch-up of BenchmarkShare on the log in the folder SETTLE_BENCH_LOG, which the first run
// writes. scripts/bench.sh copies this file into the first release, so that both versions fetch the same entries.
func BenchmarkSameLog(b *testing.B) {
	check := func(err error) {
		b.Helper()
		if err != nil {
			b.Fatal(err)
		}
	}
	log := cmp.Or(os.Getenv("SETTLE_BENCH_LOG"), filepath.Join(b.TempDir(), "log"))
	if _, err := os.Stat(log); err != nil {
		// A lead sends the log, because the host's computer adds an entry for each room when it is upgraded.
		owner, colleague := found(b), lead
		colleague.Roles |= marketplace.RoleRegistrar
		kept, err := replication.Join(b.Context(), log, invited(b, owner, colleague), options)
		check(err)
		hand(b, kept, owner)
		hand(b, market(b, owner, 20_000), kept)
		check(kept.Close())
	}
	dir := b.TempDir()
	check(os.CopyFS(dir, os.DirFS(log))) // opening migrates the folder
	from, err := sqlite.Open(b.Context(), dir, options)
	check(err)
	b.Cleanup(closing(b, from))
	entries := held(b, from)
	sender := start(b, from)
	defer stop(b, sender)
	processorTime := func() time.Duration {
		var u syscall.Rusage
		check(syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	var used time.Duration
	for b.Loop() {
		b.StopTimer()
		c := catchUp{b: b, from: from, by: sender}
		c.prepare()
		b.StartTimer()
		before := processorTime()
		c.run()
		used += processorTime() - before
		b.StopTimer()
		c.end()
		b.StartTimer()
	}
	b.ReportMetric(used.Seconds()/float64(b.N), "cpu-s")
	b.ReportMetric(float64(entries), "entries")
}
