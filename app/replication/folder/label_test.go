package folder

import (
	"bytes"
	"crypto/ed25519"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/oplog"
)

// FuzzLabel signs whatever it is given, as a member could, so that the parser behind the signature is reached.
func FuzzLabel(f *testing.F) {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	writer := oplog.DeviceID(key[ed25519.SeedSize:])
	whole, err := sign(nil, label{Purpose: forChanges, Serial: 7, Carries: []oplog.Range{{Device: writer, From: 1, To: 2}}}, key)
	expect.NoError(f, err)
	f.Add(whole[bytes.Index(whole, []byte(`{"purpose`)) : len(whole)-signatureSize])
	f.Add([]byte("{}\xff\xff\xff\xff"))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, text []byte) {
		_, err := verify(text, writer)
		expect.Equal(t, err, errUnsigned)
		l, err := verify(slices.Concat(text, ed25519.Sign(key, message(text)), []byte("E")), writer)
		if err != nil {
			return
		}
		again, err := sign(nil, l, key)
		expect.NoError(t, err)
		expect.Equal(t, len(again)%padTo, 0)
		back, err := verify(again, writer)
		expect.NoError(t, err)
		expect.Equal(t, back.Carries, l.Carries)
	})
}
