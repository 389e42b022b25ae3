package oplog_test

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/oplog"
)

// TestWhatAWriterWritesVerifies writes commits of random sizes and takes them to
// a replica in runs between the heads, whatever the sizes.
func TestWhatAWriterWritesVerifies(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		l := newLog(t, "a", system)
		tip := oplog.Tip{}
		for range rapid.IntRange(1, 3).Draw(rt, "commits") {
			sizes := rapid.SliceOfN(rapid.IntRange(0, 40_000), 1, 6).Draw(rt, "sizes")
			var drafts []oplog.Draft
			for _, n := range sizes {
				drafts = append(drafts, draft(withFacts(facts(n))))
			}
			for _, head := range l.write(drafts...) {
				if err := head.Verify(); err != nil {
					rt.Fatal(err)
				}
				data, err := l.run(tip.Seq+1, head.Seq).MarshalBinary()
				if err != nil {
					rt.Fatal("a run between two heads cannot be carried:", err)
				}
				var run oplog.Run
				if err := run.UnmarshalBinary(data); err != nil {
					rt.Fatal(err)
				}
				v, err := oplog.VerifyRun(system, tip, &run)
				if err != nil {
					rt.Fatal(err)
				}
				tip = v.Tip
			}
		}
		expect.Equal(rt, tip, l.tip)
	})
}

func newWriter(t *testing.T, tip oplog.Tip, seen oplog.Clock) *oplog.Writer {
	t.Helper()
	w, err := oplog.NewWriter(deviceKey("a"), system, tip, seen)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func TestWriterGivesABirthItsSubject(t *testing.T) {
	w := newWriter(t, oplog.Tip{}, 0)
	want := w.NextSubject()
	birth := must(w.Append(noon, draft()))
	if birth.Subject != want || !birth.Birth() {
		t.Fatal("a draft without subject is no birth")
	}
	later := must(w.Append(noon, draft(func(d *oplog.Draft) { d.Subject = want })))
	if later.Subject != want || later.Birth() {
		t.Fatal("a later entry of a subject is a birth")
	}
}

func TestWriterGoesOnFromEveryClockSeen(t *testing.T) {
	ahead := oplog.ClockAt(noon.Add(time.Hour))
	for name, w := range map[string]*oplog.Writer{
		"its own":          newWriter(t, oplog.Tip{Seq: 1, Clock: ahead}, 0),
		"another device's": newWriter(t, oplog.Tip{Seq: 1, Clock: 1}, ahead),
	} {
		if link := must(w.Append(noon, draft())); link.Clock != ahead+1 {
			t.Errorf("after %s clock: %x", name, link.Clock)
		}
	}
}

func TestWriterRefuses(t *testing.T) {
	tests := []struct {
		name  string
		tip   oplog.Tip
		seen  oplog.Clock
		draft oplog.Draft
		want  error
	}{
		{"a kind that is none", oplog.Tip{}, 0, draft(func(d *oplog.Draft) { d.Kind = "Room" }), oplog.ErrDamaged},
		{"no version", oplog.Tip{}, 0, draft(func(d *oplog.Draft) { d.Version = 0 }), oplog.ErrDamaged},
		{"facts that are not canonical", oplog.Tip{}, 0, draft(withFacts([]byte{0xbf, 0xff})), oplog.ErrDamaged},
		{"facts over 64 KiB", oplog.Tip{}, 0, draft(withFacts(facts(oplog.MaxEntry - 20))), oplog.ErrTooLarge},
		{"facts and private part over 64 KiB", oplog.Tip{}, 0, draft(func(d *oplog.Draft) { d.Private = make([]byte, oplog.MaxEntry-100) }), oplog.ErrTooLarge},
		{"clocks used up", oplog.Tip{}, oplog.MaxClock, draft(), oplog.ErrClockFull},
		{"seqs used up", oplog.Tip{Seq: oplog.MaxSeq}, 0, draft(), oplog.ErrClockFull},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			w := newWriter(t, tt.tip, tt.seen)
			before := w.Tip()
			if _, err := w.Append(noon, tt.draft); !errors.Is(err, tt.want) {
				t.Fatalf("error %v, want %v", err, tt.want)
			}
			if heads, err := w.Heads(); w.Tip() != before || len(heads) > 0 || err != nil {
				t.Fatal("something was written")
			}
		})
	}
}

func TestWriterSignsOnce(t *testing.T) {
	w := newWriter(t, oplog.Tip{}, 0)
	must(w.Append(noon, draft()))
	if heads := must(w.Heads()); len(heads) != 1 || heads[0].Seq != 1 {
		t.Fatal(heads)
	}
	if heads := must(w.Heads()); len(heads) != 0 {
		t.Fatal("a head was signed for nothing:", heads)
	}
}

func TestOnlyEd25519Signs(t *testing.T) {
	key := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	if _, err := oplog.NewWriter(key, system, oplog.Tip{}, 0); err == nil {
		t.Error("a writer with another key")
	}
	if _, err := oplog.SignHead(key, 1, oplog.Hash{}); err == nil {
		t.Error("a head with another key")
	}
	for name, s := range map[string]crypto.Signer{"no signature": brokenSigner{err: errors.New("locked")}, "a short signature": brokenSigner{}} {
		w, err := oplog.NewWriter(s, system, oplog.Tip{}, 0)
		if err != nil {
			t.Fatal(err)
		}
		must(w.Append(noon, draft()))
		if _, err := w.Heads(); err == nil {
			t.Errorf("%s was taken", name)
		}
	}
}

// brokenSigner has a good public key and never a good signature.
type brokenSigner struct{ err error }

func (brokenSigner) Public() crypto.PublicKey { return deviceKey("a").Public() }

func (s brokenSigner) Sign(io.Reader, []byte, crypto.SignerOpts) ([]byte, error) {
	return []byte{1}, s.err
}

var noon = time.Date(2026, 12, 7, 12, 0, 0, 0, time.UTC)

// deviceKey returns the invented signing key of a name.
func deviceKey(name string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte("invented device " + name))
	return ed25519.NewKeyFromSeed(seed[:])
}

func deviceID(name string) oplog.DeviceID {
	return oplog.DeviceID(deviceKey(name).Public().(ed25519.PublicKey))
}

// log is a device's log in the making.
type log struct {
	t       testing.TB
	key     ed25519.PrivateKey
	system  oplog.Hash
	tip     oplog.Tip
	links   []oplog.Link
	records []oplog.Record
}

func newLog(t testing.TB, name string, system oplog.Hash) *log {
	t.Helper()
	return &log{t: t, key: deviceKey(name), system: system}
}

// draft returns an ordinary draft of about 300 bytes, changed by the options.
func draft(opts ...func(*oplog.Draft)) oplog.Draft {
	d := oplog.Draft{
		Kind: "room.listed", Version: 1,
		Facts: must(oplog.Marshal(map[uint]any{
			1: "GU2", 2: 11852, 3: []byte(strings.Repeat("h", 16)), 4: 20611, 5: true,
			6: []uint{1, 4, 9, 12}, 7: []byte(strings.Repeat("k", 205)), 8: -3,
		})),
	}
	for _, o := range opts {
		o(&d)
	}
	return d
}

func withFacts(facts []byte) func(*oplog.Draft) {
	return func(d *oplog.Draft) { d.Facts = facts }
}

// withPrivate has no random salt, so that logs come out the same each time.
func withPrivate(text string) func(*oplog.Draft) {
	return func(d *oplog.Draft) {
		d.Private = must(oplog.Private{Text: map[uint]string{1: text}}.MarshalBinary())
	}
}

// facts returns a facts map of about n bytes.
func facts(n int) []byte {
	return must(oplog.Marshal(map[uint]any{1: make([]byte, n)}))
}

// write commits drafts, a minute apart, and returns the heads.
func (l *log) write(drafts ...oplog.Draft) []oplog.SignedHead {
	l.t.Helper()
	w, err := oplog.NewWriter(l.key, l.system, l.tip, 0)
	if err != nil {
		l.t.Fatal(err)
	}
	for _, d := range drafts {
		link, err := w.Append(noon.Add(time.Duration(len(l.links))*time.Minute), d)
		if err != nil {
			l.t.Fatal(err)
		}
		l.links = append(l.links, link)
		l.records = append(l.records, link.Record)
	}
	heads, err := w.Heads()
	if err != nil {
		l.t.Fatal(err)
	}
	l.tip = w.Tip()
	return heads
}

// at returns what a replica knows that holds the log up to seq.
func (l *log) at(seq uint64) oplog.Tip {
	if seq == 0 {
		return oplog.Tip{}
	}
	link := l.links[seq-1]
	return oplog.Tip{Seq: seq, Hash: link.Hash, Clock: link.Clock}
}

// run returns the run of entries first to last, signed.
func (l *log) run(first, last uint64) *oplog.Run {
	l.t.Helper()
	end := l.links[last-1]
	head := must(oplog.SignHead(l.key, last, end.Hash))
	return &oplog.Run{
		Device: end.Device, First: first, Prev: l.links[first-1].Prev,
		Records: append([]oplog.Record(nil), l.records[first-1:last]...),
		Hash:    end.Hash, Signature: head.Signature,
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func unhex(t testing.TB, s string) []byte {
	t.Helper()
	b, err := hex.DecodeString(strings.ReplaceAll(s, " ", ""))
	if err != nil {
		t.Fatal(err)
	}
	return b
}
