package gossip_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"testing"
	"testing/iotest"

	"settle.example/settle/sync/gossip"
)

// compound wraps messages as memberlist does.
func compound(messages ...[]byte) []byte {
	b := []byte{7, byte(len(messages))}
	for _, m := range messages {
		b = binary.BigEndian.AppendUint16(b, uint16(len(m)))
	}
	return append(b, bytes.Join(messages, nil)...)
}

func crc(b []byte) []byte { return append([]byte{12, 1, 2, 3, 4}, b...) }

func TestPackets(t *testing.T) {
	ping, user := []byte{0, 0x80}, []byte{8, 1, 2}
	cases := []struct {
		name   string
		packet []byte
		want   error
	}{
		{"a ping", ping, nil},
		{"a checksum around it", crc(ping), nil},
		{"several at once", compound(ping, user), nil},
		{"several at once, with a checksum", crc(compound(ping, user)), nil},
		{"none at once", compound(), nil},
		{"the largest", append([]byte{8}, make([]byte, gossip.MaxPacket-1)...), nil},
		{"nothing", nil, gossip.ErrPacket},
		{"larger than the largest", make([]byte, gossip.MaxPacket+1), gossip.ErrPacket},
		{"compressed", []byte{9, 1}, gossip.ErrPacket},
		{"encrypted", []byte{10, 1}, gossip.ErrPacket},
		{"labelled", []byte{244, 1, 'x', 0}, gossip.ErrPacket},
		{"an exchange", []byte{6, 0x80}, gossip.ErrPacket},
		{"a checksum around nothing", []byte{12, 1, 2, 3, 4}, gossip.ErrPacket},
		{"two checksums", crc(crc(ping)), gossip.ErrPacket},
		{"compressed among others", compound(ping, []byte{9, 1}), gossip.ErrPacket},
		{"layers", compound(compound(ping)), gossip.ErrPacket},
		{"an empty message among others", compound(ping, nil), gossip.ErrPacket},
		{"sizes missing", []byte{7, 3, 0, 1}, gossip.ErrPacket},
		{"a size past the end", []byte{7, 1, 0, 9, 0}, gossip.ErrPacket},
		{"no count", []byte{7}, gossip.ErrPacket},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			framed := gossip.AppendPacket(nil, c.packet)
			got, err := gossip.ReadPacket(iotest.OneByteReader(bytes.NewReader(framed)))
			if !errors.Is(err, c.want) {
				t.Fatalf("got error %v, want %v", err, c.want)
			}
			if err == nil && !bytes.Equal(got, c.packet) {
				t.Errorf("got % x, want % x", got, c.packet)
			}
		})
	}
	t.Run("cut short", func(t *testing.T) {
		framed := gossip.AppendPacket(nil, ping)
		for i := range framed {
			if _, err := gossip.ReadPacket(bytes.NewReader(framed[:i])); !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
				t.Errorf("after %d bytes: %v", i, err)
			}
		}
	})
}

func FuzzReadPacket(f *testing.F) {
	f.Add(gossip.AppendPacket(nil, []byte{0, 0x80}))
	f.Add(gossip.AppendPacket(nil, crc(compound([]byte{0, 1}, []byte{8, 2}))))
	f.Add([]byte{0, 3, 7, 1, 0})
	f.Fuzz(func(t *testing.T, b []byte) {
		p, err := gossip.ReadPacket(bytes.NewReader(b))
		if err == nil && !bytes.HasPrefix(b, gossip.AppendPacket(nil, p)) {
			t.Errorf("% x is not what was read: % x", p, b)
		}
	})
}
