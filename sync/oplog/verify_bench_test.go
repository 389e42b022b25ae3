package oplog_test

import (
	"testing"

	"settle.example/settle/sync/oplog"
)

// BenchmarkVerifyRuns checks 20,000 entries of about 300 bytes, in runs of up to
// 64 KiB as a fresh node does, on one core.
func BenchmarkVerifyRuns(b *testing.B) {
	const entries = 20_000
	l := newLog(b, "bench", oplog.Hash{1})
	var runs [][]byte
	first := uint64(1)
	for first <= entries {
		batch := make([]oplog.Draft, 100)
		for i := range batch {
			batch[i] = draft()
		}
		l.write(batch...)
		runs = append(runs, must(l.run(first, first+99).MarshalBinary()))
		first += 100
	}
	bytes := 0
	for _, r := range runs {
		bytes += len(r)
	}
	b.ReportAllocs()
	b.ResetTimer()
	for range b.N {
		tip := oplog.Tip{}
		for _, data := range runs {
			var run oplog.Run
			if err := run.UnmarshalBinary(data); err != nil {
				b.Fatal(err)
			}
			v, err := oplog.VerifyRun(l.system, tip, &run)
			if err != nil {
				b.Fatal(err)
			}
			tip = v.Tip
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/entries, "ns/entry")
	b.ReportMetric(float64(bytes)/entries, "bytes/entry")
}
