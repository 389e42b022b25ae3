package replication_test

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

// plain is a bundle's bytes before it was encrypted.
func plain(t testing.TB, file string, key identity.Key) []byte {
	t.Helper()
	whole, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	r, err := identity.DecryptFile(bytes.NewReader(whole), key)
	if err != nil {
		t.Fatal(err)
	}
	b, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// FuzzBundle gives the reader bytes that a member could have encrypted.
func FuzzBundle(f *testing.F) {
	first := found(f)
	room(f, first)
	second := join(f, invited(f, first, lead))
	take(f, first, must(bundle(f, second, replication.Exporting{})))
	_, self, err := first.Identity(f.Context())
	if err != nil {
		f.Fatal(err)
	}
	file, _ := bundle(f, first, replication.Exporting{})
	whole := plain(f, file, self.Key())
	f.Add(whole)
	f.Add(whole[:200])
	f.Add([]byte("settle/bundle/3\n"))
	f.Add(append(bytes.Clone(whole), 'E'))
	f.Fuzz(func(t *testing.T, b []byte) {
		_, err := replication.ImportPlain(t.Context(), second, b)
		if err != nil && core.CodeOf(err) == "internal" {
			t.Errorf("no sentence for %v", err)
		}
	})
}

// FuzzEnvelopes gives a host and her source what a member could have encrypted to them: parts, an envelope or a list.
func FuzzEnvelopes(f *testing.F) {
	source := found(f)
	ann := join(f, invited(f, source, host))
	carry(f, ann, source, ann)
	room(f, ann)
	_, key, err := ann.Identity(f.Context())
	if err != nil {
		f.Fatal(err)
	}
	hers, _ := bundle(f, ann, replication.Exporting{})
	answer, _ := bundle(f, source, replication.Exporting{Since: new(sure(replication.Inspect(f.Context(), source, hers, nil)))})
	everyones, _ := bundle(f, source, replication.Exporting{})
	for _, file := range []string{hers, answer, everyones} {
		whole := plain(f, file, key.Key())
		f.Add(whole)
		f.Add(whole[:len(whole)/2])
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		for _, s := range []*sqlite.Store{ann, source} {
			_, reader, _ := s.Identity(t.Context())
			file := filepath.Join(t.TempDir(), "changes.settle")
			expect.NoError(t, os.WriteFile(file, sure(identity.EncryptBytes(b, reader.Recipient())), 0o600))
			if _, err := replication.Import(t.Context(), s, file, replication.Importing{}); err != nil && core.CodeOf(err) == "internal" {
				t.Errorf("no sentence for %v", err)
			}
		}
	})
}

// TestEveryByteOfABundleCounts changes each in turn: nothing that is changed gets in unnoticed.
func TestEveryByteOfABundleCounts(t *testing.T) {
	first := found(t)
	second := join(t, invited(t, first, lead))
	take(t, first, must(bundle(t, second, replication.Exporting{})))
	take(t, second, must(bundle(t, first, replication.Exporting{})))
	take(t, first, must(bundle(t, second, replication.Exporting{}))) // once admitted, it signs its joining
	_, self, err := first.Identity(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	do(t, first, anArrival())
	file, _ := bundle(t, first, replication.Exporting{})
	whole := plain(t, file, self.Key())
	before := digest(t, second)
	for n := 0; n < len(whole); n += 1 + len(whole)/200 {
		b := bytes.Clone(whole)
		b[n] ^= 0x10
		if _, err := replication.ImportPlain(t.Context(), second, b); err != nil && core.CodeOf(err) == "internal" {
			t.Errorf("byte %d: no sentence for %v", n, err)
		}
	}
	if now := digest(t, second); now != before && now != digest(t, first) {
		t.Error("something else than what was sent got in")
	}
	for n := 0; n < len(whole); n += 1 + len(whole)/100 {
		if _, err := replication.ImportPlain(t.Context(), second, whole[:n]); err == nil {
			t.Errorf("cut at %d it went unnoticed", n)
		}
	}
}
