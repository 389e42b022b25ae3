package gossip_test

import (
	"bytes"
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

func TestHintBytes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		device := deviceOf(rapid.IntRange(0, 99).Draw(t, "device"))
		seq := rapid.Uint64Range(1, oplog.MaxSeq).Draw(t, "seq")
		b := gossip.EncodeHint(device, seq)
		d, s, err := gossip.DecodeHint(b)
		if len(b) != gossip.HintSize || err != nil || d != device || s != seq {
			t.Fatalf("%x became %v %d %v", b, d, s, err)
		}
		digest := replica.Digest{byte(seq)}
		b = gossip.EncodeDigest(device, digest)
		if len(b) > 200 {
			t.Fatalf("a digest of %d bytes; at most 200 go with an exchange", len(b))
		}
		if d, got, err := gossip.DecodeDigest(b); err != nil || d != device || got != digest {
			t.Fatalf("%x became %v %v %v", b, d, got, err)
		}
	})
	for _, bad := range [][]byte{
		nil,
		{1},
		make([]byte, gossip.HintSize), append([]byte{1}, make([]byte, 40)...),
		append([]byte{1}, bytes.Repeat([]byte{0xff}, 40)...), append(gossip.EncodeHint(deviceOf(1), 1), 0),
	} {
		if _, _, err := gossip.DecodeHint(bad); err == nil {
			t.Errorf("%x passed for a hint", bad)
		}
	}
}

func TestHintQueue(t *testing.T) {
	q := gossip.NewHints(3, 9)
	if !q.Add(deviceOf(1), 5) || q.Add(deviceOf(1), 5) || q.Add(deviceOf(1), 4) || !q.Add(deviceOf(1), 6) {
		t.Error("news is what has a higher seq than before")
	}
	if got := q.Take(3, gossip.HintSize+2); len(got) != 0 {
		t.Errorf("%d hints where there is room for none", len(got))
	}
	for i := range 3 { // 3 × log10(9+1)
		got := q.Take(3, 1000)
		if len(got) != 1 {
			t.Fatalf("%d hints the %d. time, want 1: the older one is said by the newer", len(got), i+1)
		}
		if _, seq, err := gossip.DecodeHint(got[0]); err != nil || seq != 6 {
			t.Errorf("got seq %d, %v", seq, err)
		}
	}
	if got := q.Take(3, 1000); len(got) != 0 {
		t.Errorf("%d hints after all were sent often enough", len(got))
	}
	for i := range 2 * gossip.MaxHints {
		q.Add(deviceOf(i), uint64(100+i))
	}
	count := 0
	for {
		got := q.Take(3, 10*(gossip.HintSize+3))
		if len(got) == 0 {
			break
		}
		if len(got) > 10 {
			t.Fatalf("%d hints in room for 10", len(got))
		}
		count += len(got)
	}
	if count != 3*gossip.MaxHints {
		t.Errorf("%d sent, want %d hints three times each", count, gossip.MaxHints)
	}
}

func FuzzHint(f *testing.F) {
	f.Add(gossip.EncodeHint(deviceOf(1), 7))
	f.Fuzz(func(t *testing.T, b []byte) {
		if d, seq, err := gossip.DecodeHint(b); err == nil && !bytes.Equal(gossip.EncodeHint(d, seq), b) {
			t.Errorf("%x has two meanings", b)
		}
		if d, digest, err := gossip.DecodeDigest(b); err == nil && !bytes.Equal(gossip.EncodeDigest(d, digest), b) {
			t.Errorf("%x has two meanings", b)
		}
	})
}
