package sqlite_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

// kept returns a store's private parts, by ref.
func kept(t *testing.T, s *sqlite.Store) map[oplog.Place][]byte {
	t.Helper()
	parts := map[oplog.Place][]byte{}
	for _, h := range heads(t, s) {
		for seq := range h.Seq {
			at := oplog.Place{Device: h.Device, Seq: seq + 1}
			part, ok, err := s.Part(context.Background(), at)
			if err != nil {
				t.Fatal(err)
			}
			if ok {
				parts[at] = part
			}
		}
	}
	return parts
}

// remains finds the file of the folder that contains the bytes, or half of them, because a page boundary may split them.
func remains(t *testing.T, dir string, what []byte) string {
	t.Helper()
	found := ""
	err := filepath.WalkDir(dir, func(path string, e os.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		if half := len(what) / 2; bytes.Contains(content, what[:half]) || bytes.Contains(content, what[half:]) {
			found = filepath.Base(path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// salt is the bytes of a part that stand nowhere else; it comes first.
func salt(part []byte) []byte { return part[3:19] }

// TestErasedByRequest erases what is kept of a guest and of a host. It goes from the database, its log and its free
// pages on every replica, and does not come back from one that was away.
func TestErasedByRequest(t *testing.T) {
	ctx := context.Background()
	founderDir, hostDir := t.TempDir(), t.TempDir()
	c := &storetest.Clock{Time: markettest.Start}
	founder := storetest.FoundIn(t, founderDir, c)
	host := storetest.Invite(t, founder, c, hostDir, "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	room := storetest.AddRoom(t, host, c, 0)
	storetest.Exchange(t, founder, host)
	guest, other := storetest.AddArrival(t, founder, c, "RA2"), storetest.AddArrival(t, founder, c, "RA2")
	from := core.DateOf(c.Time) + 40
	booking := storetest.Do(t, founder, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: core.Range{From: from, To: from + 9}}).Began[0]
	storetest.Do(t, founder, bookings.RequestBooking{Room: room, Arrivals: []core.ID{other}, Dates: core.Range{From: from + 20, To: from + 29}})
	storetest.Exchange(t, founder, host)
	storetest.Do(t, host, bookings.AcceptBooking{Booking: booking})
	storetest.Do(t, host, bookings.WriteLetter{About: booking, Text: "Come in by the back door"})
	storetest.Exchange(t, founder, host)
	away, err := sqlite.Follow(ctx, t.TempDir(), systemOf(t, founder), true, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, away))
	storetest.Carry(t, founder, away)
	before := kept(t, away)

	wantSentence(t, func() error { _, err := host.Do(ctx, amend.EraseSubject{Subject: guest}); return err }())
	wantSentence(t, func() error { _, err := host.Do(ctx, amend.ErasePerson{Person: other}); return err }())
	storetest.Do(t, founder, amend.EraseSubject{Subject: guest})
	storetest.Do(t, founder, bookings.CancelBooking{Booking: booking})
	storetest.Exchange(t, founder, host)
	storetest.Do(t, host, amend.ErasePerson{})
	storetest.Exchange(t, founder, host)
	storetest.Exchange(t, founder, host)
	gone := 0
	for at, part := range before {
		still, ok := kept(t, founder)[at]
		if ok != bytes.Equal(still, part) {
			t.Fatal("a part changed")
		}
		for name, dir := range map[string]string{"founder": founderDir, "host": hostDir} {
			where := remains(t, dir, salt(part))
			if !ok && where != "" {
				t.Errorf("what was erased is still in %s of the %s", where, name)
			}
			if ok && where == "" {
				t.Errorf("what was not erased cannot be found at the %s: the search finds nothing", name)
			}
		}
		if !ok {
			gone++
			if err := founder.PutPart(ctx, at, part); err != nil {
				t.Fatal(err)
			}
			if _, ok, err := founder.Part(ctx, at); err != nil || ok {
				t.Errorf("it came back (%v)", err)
			}
		}
	}
	for name, dir := range map[string]string{"founder": founderDir, "host": hostDir} {
		for _, text := range []string{"Siân Rees", "Quiet double room"} {
			if where := remains(t, dir, []byte(text)); where != "" {
				t.Errorf("%q is still in %s of the %s", text, where, name)
			}
		}
	}
	if gone < 6 {
		t.Errorf("only %d parts went", gone)
	}
	if a, err := founder.ArrivalDetail(ctx, guest); err != nil || a.Given != "" || a.Name != "Nurse, 7 December, LHR" || a.Alias != a.Name {
		t.Errorf("of the guest there is %q, %q, %q (%v)", a.Given, a.Name, a.Alias, err)
	}
	if a, err := founder.ArrivalDetail(ctx, other); err != nil || a.Given == "" {
		t.Errorf("of another guest there is %q (%v)", a.Given, err)
	}
	if d, err := founder.BookingDetail(ctx, booking); err != nil || len(d.Names) > 0 && d.Names[0] != "" || d.Address != "" || d.HostName != "" {
		t.Errorf("the booking names %q, %q at %q (%v)", d.Names, d.HostName, d.Address, err)
	}
	thread, err := founder.Thread(ctx, booking)
	expect.NoError(t, err)
	expect.Len(t, thread, 0)

	// A replica that hears of the erasure before the entries, and one that was away with all of it.
	early, err := sqlite.Follow(ctx, t.TempDir(), systemOf(t, founder), true, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, early))
	erasures, err := founder.ReadRuns(ctx, everything(t, founder), 1<<24)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range erasures {
		if r.Device != oplog.DeviceID(host.Device()) {
			if _, err := early.Append(ctx, r); err != nil {
				t.Fatal(err)
			}
		}
	}
	storetest.Carry(t, away, early)
	storetest.Carry(t, founder, early)
	storetest.Carry(t, founder, away)
	for name, s := range map[string]*sqlite.Store{"early": early, "away": away, "host": host} {
		have := kept(t, s)
		for at := range before {
			if _, ok := kept(t, founder)[at]; !ok && have[at] != nil {
				t.Errorf("%s has a part that was erased", name)
			}
		}
		if storetest.Digest(t, s) != storetest.Digest(t, founder) {
			t.Errorf("%s has another digest", name)
		}
		if r, err := s.Verify(ctx, nil); err != nil || len(r.Problems) > 0 {
			t.Errorf("%s: %q (%v)", name, r.Problems, err)
		}
	}
	if err := founder.Rebuild(ctx); err != nil || storetest.Digest(t, founder) != storetest.Digest(t, host) {
		t.Errorf("a rebuild differs (%v)", err)
	}
}

// TestErasedWhileABackupReads: what a long read keeps in the write-ahead log goes with the next command after it.
func TestErasedWhileABackupReads(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: markettest.Start}
	s := storetest.FoundIn(t, dir, c)
	const title = "Gorseberry cottage, first floor"
	storetest.Do(t, s, drafts{{
		Fact:        &core.OfferMade{Facts: core.OfferFacts{Kind: core.OfferTour, Org: "RA2", Volunteer: person(t, s), Capacity: 1}},
		Private:     core.Private{Text: map[core.Field]string{core.FieldTitle: title}},
		DeleteAfter: core.DateOf(c.Time),
	}})
	endReading := readLong(t, dir)
	c.Time = c.Time.AddDate(0, 0, 1)
	if err := s.Ripen(t.Context()); err != nil {
		t.Fatal(err)
	}
	if remains(t, dir, []byte(title)) == "" {
		t.Fatal("nobody read what was erased, so this proves nothing")
	}
	endReading()
	storetest.Do(t, s, pair())
	if where := remains(t, dir, []byte(title)); where != "" {
		t.Errorf("the erased title is still in %s", where)
	}
}

// TestWhoMayErase has somebody without authority erase what others wrote.
func TestWhoMayErase(t *testing.T) {
	founder, c := storetest.Found(t)
	host := storetest.Invite(t, founder, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	guest := storetest.AddArrival(t, founder, c, "RA2")
	storetest.Exchange(t, founder, host)
	parts := len(kept(t, founder))
	var founded core.Ref
	storetest.Do(t, founder, looking(func(v command.View) error { founded = v.System().Founded; return nil }))
	for _, refs := range [][]core.Ref{{{Device: founder.Device(), Seq: 3}}, {founded}, {{}}, nil} {
		if _, err := host.Do(context.Background(), drafts{{Fact: &core.PartsErased{Refs: refs}}}); err == nil {
			t.Errorf("%v was erased", refs)
		}
	}
	if len(kept(t, founder)) != parts {
		t.Error("something went")
	}
	if a, err := founder.ArrivalDetail(context.Background(), guest); err != nil || a.Given == "" {
		t.Errorf("of the guest there is %q (%v)", a.Given, err)
	}
	storetest.Do(t, founder, drafts{{Fact: &core.PartsErased{Refs: []core.Ref{{Device: founder.Device(), Seq: 1 << 50}, {Device: core.DeviceID{7}, Seq: 9}}}}})
	storetest.Exchange(t, founder, host)
}
