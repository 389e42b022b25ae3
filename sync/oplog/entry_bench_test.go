package oplog_test

import (
	"testing"

	"settle.example/settle/sync/oplog"
)

func BenchmarkEntry(b *testing.B) {
	l := newLog(b, "bench", oplog.Hash{1})
	l.write(draft())
	link := l.links[0]
	b.Run("encode", func(b *testing.B) {
		b.ReportAllocs()
		buf := make([]byte, 0, 1024)
		for range b.N {
			if _, err := link.AppendBody(buf); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("decode", func(b *testing.B) {
		b.ReportAllocs()
		b.SetBytes(int64(len(link.Body)))
		for range b.N {
			if _, err := oplog.DecodeBody(link.Position, link.Body); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("hash", func(b *testing.B) {
		b.ReportAllocs()
		for range b.N {
			if link.Position.Hash(link.Body) != link.Hash {
				b.Fatal("hash")
			}
		}
	})
	head := must(oplog.SignHead(l.key, 1, link.Hash))
	b.Run("signature", func(b *testing.B) {
		for range b.N {
			if err := head.Verify(); err != nil {
				b.Fatal(err)
			}
		}
	})
}
