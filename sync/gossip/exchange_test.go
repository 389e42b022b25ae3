package gossip_test

import (
	"bytes"
	"errors"
	"io"
	"testing"

	"settle.example/settle/sync/gossip"
)

func TestExchangeHeads(t *testing.T) {
	const header = "\x06\x83\xa5Nodes\x05\xacUserStateLen\x41\xa4Join\xc3"
	cases := []struct {
		name, head string
		want       error
	}{
		{"as memberlist writes it", header, nil},
		{"an error", "\x0d", nil},
		{"a wide integer", "\x06\x81\xa5Nodes\xcd\x10\x00", nil},
		{"a signed integer", "\x06\x81\xa5Nodes\xd1\x10\x00", nil},
		{"a million nodes", "\x06\x81\xa5Nodes\xce\x00\x0f\x42\x40", gossip.ErrExchange},
		{"minus one", "\x06\x81\xa5Nodes\xff", gossip.ErrExchange},
		{"minus one, wide", "\x06\x81\xa5Nodes\xd3\xff\xff\xff\xff\xff\xff\xff\xff", gossip.ErrExchange},
		{"twenty megabytes of state", "\x06\x81\xacUserStateLen\xce\x01\x40\x00\x00", gossip.ErrExchange},
		{"a text for a number", "\x06\x81\xa5Nodes\xa1x", gossip.ErrExchange},
		{"a number for a truth value", "\x06\x81\xa4Join\x01", gossip.ErrExchange},
		{"a key that is not known", "\x06\x81\xa4Nods\x01", gossip.ErrExchange},
		{"four pairs", "\x06\x84", gossip.ErrExchange},
		{"no map", "\x06\x93", gossip.ErrExchange},
		{"compressed", "\x09", gossip.ErrExchange},
		{"a message", "\x08", gossip.ErrExchange},
		{"a ping", "\x00", gossip.ErrExchange},
		{"nothing", "", io.EOF},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			got, err := gossip.ReadExchangeHead([]byte(c.head + "rest"))
			if c.head == "" {
				got, err = gossip.ReadExchangeHead(nil)
			}
			if !errors.Is(err, c.want) {
				t.Fatalf("got error %v, want %v", err, c.want)
			}
			if err == nil && string(got) != c.head {
				t.Errorf("read %q, want %q", got, c.head)
			}
		})
	}
	t.Run("cut short", func(t *testing.T) {
		for i := range header {
			if _, err := gossip.ReadExchangeHead([]byte(header[:i])); err == nil {
				t.Errorf("%d bytes passed for a header", i)
			}
		}
	})
}

func FuzzExchangeHead(f *testing.F) {
	f.Add([]byte("\x06\x83\xa5Nodes\x05\xacUserStateLen\x41\xa4Join\xc3"))
	f.Add([]byte("\x06\x81\xa5Nodes\xd3\xff\xff\xff\xff\xff\xff\xff\xff"))
	f.Fuzz(func(t *testing.T, b []byte) {
		head, err := gossip.ReadExchangeHead(b)
		if err == nil && (len(head) > 128 || !bytes.HasPrefix(b, head)) {
			t.Errorf("% x is not a head of % x", head, b)
		}
	})
}
