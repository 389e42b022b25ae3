package oplog_test

import (
	"testing"

	"settle.example/settle/sync/oplog"
)

func BenchmarkFacts(b *testing.B) {
	type room struct {
		Home    [16]byte `cbor:"1,keyasint"`
		Outcode string   `cbor:"2,keyasint,omitempty"`
		Pence   int64    `cbor:"3,keyasint,omitempty"`
		From    int32    `cbor:"4,keyasint,omitempty"`
		Has     []uint8  `cbor:"5,keyasint,omitempty"`
		Shared  bool     `cbor:"6,keyasint,omitempty"`
		Notice  *int     `cbor:"7,keyasint,omitempty"`
	}
	data := must(oplog.Marshal(room{Home: [16]byte{9}, Outcode: "GU2", Pence: 11771, From: 20611, Has: []uint8{1, 2}, Shared: true}))
	b.Run("marshal", func(b *testing.B) {
		b.ReportAllocs()
		for range b.N {
			if _, err := oplog.Marshal(room{Home: [16]byte{9}, Outcode: "GU2"}); err != nil {
				b.Fatal(err)
			}
		}
	})
	b.Run("unmarshal", func(b *testing.B) {
		b.ReportAllocs()
		for range b.N {
			var r room
			if err := oplog.Unmarshal(data, &r); err != nil {
				b.Fatal(err)
			}
		}
	})
}
