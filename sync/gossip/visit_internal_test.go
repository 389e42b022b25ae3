package gossip

import (
	"bytes"
	"encoding/binary"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func FuzzVisitMessage(f *testing.F) {
	f.Add([]byte{0, 0, 0, 0})
	f.Add([]byte{0, 0, 0, 2, 'h', 'i', 0})
	f.Add([]byte{3, 255, 255, 255, 'c', 'u', 't'})
	f.Add([]byte{255, 255, 255, 255})
	f.Fuzz(func(t *testing.T, sent []byte) {
		message, err := readMessage(bytes.NewReader(sent))
		isWhole := len(sent) >= 4 && uint64(binary.BigEndian.Uint32(sent)) <= uint64(len(sent)-4)
		if expect.Equal(t, err == nil, isWhole, err); isWhole {
			expect.Equal(t, message, sent[4:4+binary.BigEndian.Uint32(sent)])
		}
	})
}
