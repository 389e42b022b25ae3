package excerpt_test

import (
	"bytes"
	"crypto"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/oplog"
)

var (
	key    = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	writer = oplog.DeviceID(key.Public().(ed25519.PublicKey))
)

func signed(t testing.TB, message interface {
	Sign(crypto.Signer) ([]byte, error)
},
) []byte {
	b, err := message.Sign(key)
	expect.NoError(t, err)
	return b
}

func example() *excerpt.Excerpt {
	logs := excerpt.Add(nil, oplog.DeviceID{1}, excerpt.Item{Seq: 2, Sum: excerpt.Sum{7}})
	logs = excerpt.Add(logs, oplog.DeviceID{1}, excerpt.Item{Seq: 9, State: oplog.Present, Body: []byte("body"), Private: []byte("part")})
	logs = excerpt.Add(logs, oplog.DeviceID{2}, excerpt.Item{Seq: 1, Drop: true})
	return &excerpt.Excerpt{From: writer, Complete: true, Logs: logs, Erased: []oplog.Place{{Device: oplog.DeviceID{1}, Seq: 2}}}
}

func TestOnlyTheSignedBytesAreRead(t *testing.T) {
	whole := signed(t, example())
	read, err := excerpt.ReadExcerpt(whole)
	expect.NoError(t, err)
	expect.Equal(t, read, example())
	for i := range whole {
		changed := bytes.Clone(whole)
		changed[i] ^= 1
		for _, bad := range [][]byte{changed, whole[:i]} {
			_, err := excerpt.ReadExcerpt(bad)
			expect.Equal(t, errors.Is(err, excerpt.ErrDamaged), true, "byte", i)
		}
	}
}

func TestUnsoundMessagesAreRefusedThoughSigned(t *testing.T) {
	for name, spoil := range map[string]func(*excerpt.Excerpt){
		"another writer":    func(x *excerpt.Excerpt) { x.From[0] ^= 1 },
		"a repeated entry":  func(x *excerpt.Excerpt) { x.Logs[0].Items[1].Seq = 2 },
		"a repeated log":    func(x *excerpt.Excerpt) { x.Logs[1].Device = x.Logs[0].Device },
		"a repeated head":   func(x *excerpt.Excerpt) { x.Whole = make([]oplog.Held, 2) },
		"entry 0":           func(x *excerpt.Excerpt) { x.Logs[1].Items[0].Seq = 0 },
		"an unknown state":  func(x *excerpt.Excerpt) { x.Logs[0].Items[0].State = oplog.Present + 1 },
		"an oversized body": func(x *excerpt.Excerpt) { x.Logs[0].Items[0].Body = make([]byte, oplog.MaxEntry+1) },
		"too many wants":    func(x *excerpt.Excerpt) { x.Wants = make([]oplog.Place, excerpt.MaxFew+1) },
	} {
		x := example()
		spoil(x)
		_, err := excerpt.ReadExcerpt(signed(t, x))
		expect.Equal(t, errors.Is(err, excerpt.ErrDamaged), true, name)
	}
	_, err := excerpt.ReadList(signed(t, &excerpt.List{From: writer, Loose: example().Logs}))
	expect.Equal(t, errors.Is(err, excerpt.ErrDamaged), true, "a list with bodies")
}

// FuzzRead signs what it is given, since a member could.
func FuzzRead(f *testing.F) {
	list := &excerpt.List{From: writer, Whole: []oplog.Held{{Seq: 3}}, Loose: excerpt.Add(nil, writer, excerpt.Item{Seq: 1}), Photos: []uint64{1, 2}}
	for _, whole := range [][]byte{signed(f, example()), signed(f, list)} {
		f.Add(whole[:len(whole)-ed25519.SignatureSize])
	}
	f.Fuzz(func(t *testing.T, encoded []byte) {
		sum := sha256.Sum256(encoded)
		as := func(tag string) []byte {
			return slices.Concat(encoded, ed25519.Sign(key, append([]byte(tag), sum[:]...)))
		}
		if x, err := excerpt.ReadExcerpt(as("settle/excerpt/1")); err == nil {
			again, err := excerpt.ReadExcerpt(signed(t, x))
			expect.NoError(t, err)
			expect.Equal(t, again, x)
		}
		if l, err := excerpt.ReadList(as("settle/list/1")); err == nil {
			again, err := excerpt.ReadList(signed(t, l))
			expect.NoError(t, err)
			expect.Equal(t, again, l)
		}
	})
}
