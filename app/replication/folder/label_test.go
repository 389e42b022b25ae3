package folder

import (
	"bytes"
	"crypto/ed25519"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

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

func FuzzMemory(f *testing.F) {
	name := newName(oplog.Hash{})
	f.Add([]byte(`{"Dir":"d","Files":{"a":null,"b":{"Name":"../b","Mine":true}}}`), "b")
	f.Add([]byte(`{"Dir":"d","Files":{"`+name+`":{"Name":"`+name+`","Verdict":"signed"}}}`), name)
	f.Add([]byte("null"), "İİİİİİİİ.settle")
	f.Fuzz(func(t *testing.T, text []byte, listed string) {
		dir := t.TempDir()
		expect.NoError(t, os.WriteFile(filepath.Join(dir, memoryName), text, 0o600))
		m := new(savedMemory).load(dir, "d")
		m.follow(map[string]stamp{listed: {}}, &Header{}, time.Time{})
		for _, file := range m.newestFirst() {
			expect.Equal(t, file.Name, listed)
		}
	})
}

func TestPast50ComputersNeedAnAlwaysOnOne(t *testing.T) {
	now := time.Date(2027, 1, 4, 9, 0, 0, 0, time.UTC)
	p, reader := pass{memory: &memory{}, at: now}, []*file{{Header: Header{Made: now}}}
	expect.Equal(t, p.warning(slices.Repeat(reader, 49)), "")
	expect.Contains(t, p.warning(slices.Repeat(reader, 50)), "always-on computer")
}

func TestAPassSeesWhatAnotherProcessSaved(t *testing.T) {
	dir := t.TempDir()
	var window, command savedMemory
	m := window.load(dir, "d")
	m.Files["a"] = &file{Name: "a"}
	expect.NoError(t, window.save(dir, m))

	m = command.load(dir, "d")
	m.Files["a"].Imported = true
	expect.NoError(t, command.save(dir, m))
	expect.Equal(t, window.load(dir, "d").Files["a"].Imported, true)
}
