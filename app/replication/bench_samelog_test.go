//go:build unix

package replication_test

import (
	"cmp"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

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
		check(market(b, foundIn(b, log), 20_000).Close())
	}
	dir := b.TempDir()
	check(os.CopyFS(dir, os.DirFS(log))) // opening migrates the folder
	from, err := sqlite.Open(b.Context(), dir, options)
	check(err)
	b.Cleanup(closing(b, from))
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
}
