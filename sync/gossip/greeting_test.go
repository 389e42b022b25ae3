package gossip_test

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"

	"settle.example/settle/sync/gossip"
)

func TestGreetings(t *testing.T) {
	cases := []struct {
		name, bytes string
		kind        byte
		pool        string
		want        error
	}{
		{"packets", "p\x04ward", 'p', "ward", nil},
		{"an exchange, of the pool without a name", "s\x00", 's', "", nil},
		{"another kind", "x\x00", 0, "", gossip.ErrGreeting},
		{"a name too long", "p\x41", 0, "", gossip.ErrGreeting},
		{"a name cut short", "p\x04war", 0, "", io.ErrUnexpectedEOF},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			kind, pool, err := gossip.ReadGreeting(strings.NewReader(c.bytes))
			if !errors.Is(err, c.want) || kind != c.kind || pool != c.pool {
				t.Errorf("got %q %q %v, want %q %q %v", kind, pool, err, c.kind, c.pool, c.want)
			}
		})
	}
}

func FuzzGreeting(f *testing.F) {
	f.Add([]byte("p\x04ward"))
	f.Fuzz(func(t *testing.T, b []byte) {
		if kind, pool, err := gossip.ReadGreeting(bytes.NewReader(b)); err == nil && gossip.CheckPool(pool) != nil {
			t.Errorf("%q: kind %q, pool %q", b, kind, pool)
		}
	})
}
