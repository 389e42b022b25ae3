package sqlite_test

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// drafts is a command that writes what a test wants.
type drafts []core.Draft

func (d drafts) Decide(command.View) ([]core.Draft, error) { return d, nil }

// looking is a command that looks and writes nothing.
type looking func(v command.View) error

func (f looking) Decide(v command.View) ([]core.Draft, error) { return nil, f(v) }

func TestReceiptNamesWhatBegan(t *testing.T) {
	s, _ := storetest.Found(t)
	var next core.Ref
	storetest.Do(t, s, looking(func(v command.View) error { next = v.Next(0); return nil }))
	r := storetest.Do(t, s, pair())
	if r.Refs[0] != next || r.Refs[1].Seq != next.Seq+1 {
		t.Errorf("the entries are at %v and %v, not from %v on", r.Refs[0].Seq, r.Refs[1].Seq, next.Seq)
	}
	for i, ref := range r.Refs {
		if r.Began[i] != core.SubjectOf(ref) || r.Subjects[i] != r.Began[i] {
			t.Errorf("draft %d began %v of %v", i, r.Began[i], r.Subjects[i])
		}
	}
	homes, err := s.Homes(context.Background())
	if err != nil || len(homes) != 2 {
		t.Fatalf("there are %d homes (%v)", len(homes), err)
	}
}

func TestRefusalLeavesNothing(t *testing.T) {
	s, _ := storetest.Found(t)
	before, head := storetest.Digest(t, s), length(t, s)
	for name, c := range map[string]command.Command{
		"the command refuses": rooms.AddHome{LodgerLimit: -1, Address: "1 Mill Lane"},
		"the second of a batch refuses": command.Batch{Commands: []command.Command{
			rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}, rooms.AddHome{LodgerLimit: -1, Address: "2 Mill Lane"},
		}},
		"the fold refuses": drafts{{Fact: &core.HomeAdded{Org: "RA2", LodgerLimit: -7}}},
		"too long to seal": drafts{{
			Fact: &core.HomeAdded{Org: "RA2", LodgerLimit: 1},
			Private: core.Private{Seal: []core.Seal{{
				Class: core.ClassB, Fields: map[core.Field]string{core.FieldAddress: strings.Repeat("x", 70_000)},
			}}},
		}},
		"too long a text": drafts{{
			Fact:    &core.HomeAdded{Org: "RA2", LodgerLimit: 1},
			Private: core.Private{Text: map[core.Field]string{core.FieldTitle: strings.Repeat("x", 70_000)}},
		}},
		"a guardian whom nobody named": drafts{{
			Fact: &core.LetterWritten{},
			Private: core.Private{Seal: []core.Seal{{
				Class: core.ClassC, To: []core.Audience{{Ring: core.RingGuardian, Org: "RXX"}},
				Fields: map[core.Field]string{core.FieldLetterText: "I worry"},
			}}},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			r, err := s.Do(context.Background(), c)
			if err == nil {
				t.Fatal("it was done")
			}
			wantSentence(t, err)
			if len(r.Refs) > 0 {
				t.Errorf("the receipt of a refusal names %v", r.Refs)
			}
			if storetest.Digest(t, s) != before || length(t, s) != head {
				t.Error("something was left behind")
			}
		})
	}
}

// wantSentence holds an error to what a person may be shown.
func wantSentence(t *testing.T, err error) {
	t.Helper()
	var e *core.Error
	if !errors.As(err, &e) {
		t.Fatalf("%v (%T) is no sentence for a person", err, err)
	}
	length := len(strings.ReplaceAll(e.Message, os.TempDir(), ""))
	if !strings.HasSuffix(e.Message, ".") || strings.ContainsAny(e.Message, "{}\n") || length < 20 || length > 300 {
		t.Errorf("not a clear sentence: %q", e.Message)
	}
}

// length is how many entries a store holds.
func length(t testing.TB, s *sqlite.Store) uint64 {
	t.Helper()
	v, err := s.Vector(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return v.Entries()
}

func TestSealedFieldsOpenHereAndStayOpen(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: time.Date(2026, 11, 2, 9, 0, 0, 0, time.UTC)}
	s := storetest.FoundIn(t, dir, c)
	home := storetest.Do(t, s, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0]
	check := func(s *sqlite.Store) {
		t.Helper()
		storetest.Do(t, s, looking(func(v command.View) error {
			h, err := v.Home(home)
			if err != nil {
				return err
			}
			fields, err := v.Opened(h.Last)
			if fields[core.FieldAddress] != "1 Mill Lane, Guildford" {
				t.Errorf("the address opens as %q", fields[core.FieldAddress])
			}
			return err
		}))
	}
	check(s)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	again, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	defer again.Close()
	check(again)
}

func TestClockThatGoesBack(t *testing.T) {
	s, c := storetest.Found(t, func(f *sqlite.Founding) { f.Rehearsal = false })
	first := storetest.Do(t, s, pair())
	c.Time = c.Time.Add(-23 * time.Hour)
	second := storetest.Do(t, s, pair())
	if second.Refs[0].Seq != first.Refs[1].Seq+1 {
		t.Errorf("the log does not go on")
	}
	head := length(t, s)
	c.Time = c.Time.Add(-48 * time.Hour)
	_, err := s.Do(context.Background(), pair())
	wantSentence(t, err)
	if core.CodeOf(err) != core.Unavailable || !strings.Contains(err.Error(), "30 October 2026") || !strings.Contains(err.Error(), "2 November 2026") {
		t.Errorf("of a clock that is three days behind: %v", err)
	}
	if length(t, s) != head {
		t.Error("something was written")
	}
	if _, err := s.Me(context.Background()); err != nil {
		t.Errorf("reading fails as well: %v", err)
	}
	c.Time = c.Time.Add(72 * time.Hour)
	storetest.Do(t, s, pair())
}

func TestRehearsalClockIsFree(t *testing.T) {
	s, c := storetest.Found(t)
	storetest.Do(t, s, pair())
	c.Time = c.Time.AddDate(-1, 0, 0)
	storetest.Do(t, s, pair())
	c.Time = c.Time.AddDate(5, 0, 0)
	storetest.Do(t, s, pair())
}

func TestCancelledBeforeItBegan(t *testing.T) {
	s, _ := storetest.Found(t)
	head := length(t, s)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := s.Do(ctx, pair()); !errors.Is(err, context.Canceled) {
		t.Errorf("a cancelled act answers %v", err)
	}
	if length(t, s) != head {
		t.Error("a cancelled act left something behind")
	}
}

func TestClosedStoreSaysSo(t *testing.T) {
	s, _ := storetest.Found(t)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Errorf("closing twice: %v", err)
	}
	_, err := s.Do(context.Background(), pair())
	wantSentence(t, err)
	_, err = s.Me(context.Background())
	wantSentence(t, err)
}

func TestSettings(t *testing.T) {
	s, _ := storetest.Found(t)
	ctx := context.Background()
	before := storetest.Digest(t, s)
	for _, value := range []string{"dark", "light", ""} {
		if err := s.SetSetting(ctx, "theme", value); err != nil {
			t.Fatal(err)
		}
		if got, err := s.Setting(ctx, "theme"); err != nil || got != value {
			t.Errorf("the setting reads back as %q, %v", got, err)
		}
	}
	wantSentence(t, s.SetSetting(ctx, "", "x"))
	if storetest.Digest(t, s) != before {
		t.Error("a preference is in the digest")
	}
}

func TestPhotos(t *testing.T) {
	s, _ := storetest.Found(t)
	ctx := context.Background()
	id, err := s.PutPhoto(ctx, []byte("not really a photo"))
	if err != nil {
		t.Fatal(err)
	}
	again, err := s.PutPhoto(ctx, []byte("not really a photo"))
	if err != nil || again != id {
		t.Errorf("the same bytes are %v and %v (%v)", id, again, err)
	}
	if b, err := s.Photo(ctx, id); err != nil || string(b) != "not really a photo" {
		t.Errorf("it reads back as %q, %v", b, err)
	}
	r := lodging(t, s)
	storetest.Do(t, s, rooms.AddPhoto{Room: r, Photo: id, Width: 10, Height: 10, Size: 18, Caption: "The desk"})
	storetest.Do(t, s, rooms.AddPhoto{Room: r, Photo: core.BlobID{1}, Width: 10, Height: 10, Size: 18})
	if d, err := s.RoomDetail(ctx, r); err != nil || len(d.Captions) != 2 || d.Captions[0] != "The desk" || d.Captions[1] != "" {
		t.Errorf("the captions are %q, %v", d.Captions, err)
	}
	for name, b := range map[string][]byte{"empty": nil, "large": make([]byte, 3<<20)} {
		if _, err := s.PutPhoto(ctx, b); !errors.Is(err, core.ErrInvalid) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
