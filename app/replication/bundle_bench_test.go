package replication_test

import (
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/marketplace/command"
)

func BenchmarkBundle(b *testing.B) {
	const entries = 20_000
	first := found(b)
	second := join(b, invited(b, first, lead))
	take(b, first, must(bundle(b, second, replication.Exporting{})))
	file, c := bundle(b, first, replication.Exporting{})
	take(b, second, file)
	for n := int(c.Entries); n < entries; n += 500 {
		var batch command.Batch
		for range 500 {
			batch.Commands = append(batch.Commands, anArrival())
		}
		do(b, first, batch)
	}
	b.Run("export", func(b *testing.B) {
		for b.Loop() {
			bundle(b, first, replication.Exporting{})
		}
	})
	full, _ := bundle(b, first, replication.Exporting{})
	b.Run("import", func(b *testing.B) {
		for b.Loop() {
			b.StopTimer()
			invitation := invited(b, first, lead)
			file, _ := bundle(b, first, replication.Exporting{For: &invitation})
			empty := join(b, invitation)
			b.StartTimer()
			take(b, empty, file)
		}
	})
	take(b, second, full)
	b.Run("again", func(b *testing.B) {
		for b.Loop() {
			take(b, second, full)
		}
	})
}
