package sqlite_test

import (
	"context"
	"os"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

// twins closes a store and opens its folder and a copy of it; shared is how much of its log both have.
func twins(t *testing.T, s *sqlite.Store, dir string, c *storetest.Clock) (one, two *sqlite.Store, shared uint64) {
	t.Helper()
	shared = ownLength(t, s)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	twin := t.TempDir()
	if err := os.CopyFS(twin, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	open := func(dir string) *sqlite.Store {
		s, err := sqlite.Open(context.Background(), dir, sqlite.Options{Now: c.Now})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(storetest.Closing(t, s))
		return s
	}
	return open(dir), open(twin), shared
}

// everywhere proves the fork to all of them.
func everywhere(t *testing.T, one, two *sqlite.Store, shared uint64, all ...*sqlite.Store) {
	t.Helper()
	ctx := context.Background()
	id := oplog.DeviceID(one.Device())
	a, err := runFrom(ctx, one, id, shared+1)
	if err != nil {
		t.Fatal(err)
	}
	b, err := runFrom(ctx, two, id, shared+1)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range append(all, one, two) {
		if _, _, err := s.Fork(ctx, a, b); err != nil {
			t.Fatal(err)
		}
	}
}

func reissued(t *testing.T, s *sqlite.Store) sqlite.Reissued {
	t.Helper()
	done, err := s.Reissue(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	if due, err := s.RenewalDue(context.Background()); err != nil || due != sqlite.RenewalNotDue {
		t.Fatalf("afterwards %v is due (%v)", due, err)
	}
	return done
}

func ownLength(t *testing.T, s *sqlite.Store) uint64 {
	t.Helper()
	n, err := s.Length(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// TestCopiesGoOnUnderTheirOwnNames copies a host's device. Both copies accept a different guest for the same nights,
// list a room and write to a lead. After the fork is proven, each reissues under a new key. The bed has one guest, and
// no entry is lost.
func TestCopiesGoOnUnderTheirOwnNames(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	host := storetest.Invite(t, founder, c, dir, "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	room := storetest.AddRoom(t, host, c, 0)
	storetest.Exchange(t, founder, host)
	today := core.DateOf(c.Time)
	dates := core.Range{From: today + 40, To: today + 50}
	var asked [2]core.ID
	for i := range asked {
		asked[i] = storetest.Do(t, founder, bookings.RequestBooking{Room: room, Arrivals: []core.ID{storetest.AddArrival(t, founder, c, "RA2")}, Dates: dates}).Began[0]
	}
	storetest.Exchange(t, founder, host)
	one, two, shared := twins(t, host, dir, c)
	for i, s := range []*sqlite.Store{one, two} {
		c.Time = c.Time.Add(time.Minute)
		storetest.Do(t, s, bookings.AcceptBooking{Booking: asked[i]})
		storetest.Do(t, s, bookings.WriteLetter{About: asked[i], Text: []string{"From the first", "From the second"}[i]})
		own := storetest.AddRoom(t, s, c, 1)
		storetest.Do(t, s, rooms.PriceRoom{Room: own, Week: 10000 + core.Pence(i)})
	}
	c.Time = c.Time.Add(100 * time.Hour) // past every deadline: reissued entries keep their time
	everywhere(t, one, two, shared, founder)
	for _, s := range []*sqlite.Store{one, two} {
		if due, err := s.RenewalDue(ctx); err != nil || due != sqlite.RenewalForked {
			t.Fatalf("%v is due (%v)", due, err)
		}
		if _, err := s.Do(ctx, pair()); err == nil {
			t.Fatal("a copy goes on writing")
		}
		done := reissued(t, s)
		expect.AtLeast(t, done.Entries, 5)
		expect.AtLeast(t, done.Cut, done.Entries)
		expect.Equal(t, done.Left, 0)
		expect.Equal(t, done.Rooms, 1)
		expect.Equal(t, done.Device, s.Device())
	}
	for range 2 {
		storetest.Exchange(t, founder, one)
		storetest.Exchange(t, founder, two)
	}
	storetest.Exchange(t, one, founder)
	if one.Device() == two.Device() {
		t.Fatal("they still have one name")
	}
	states := map[core.BookingState]int{}
	for i, id := range asked {
		d, err := founder.BookingDetail(ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		states[d.Fold.State]++
		thread, err := founder.Thread(ctx, id)
		expect.NoError(t, err, i)
		expect.Len(t, thread, 1, i)
		expect.Equal(t, thread[0].Text, []string{"From the first", "From the second"}[i], i)
		if address := d.Address; d.Fold.State == core.StateAccepted && address != "" {
			t.Error("the address shows before it is confirmed")
		}
	}
	if states[core.StateAccepted] != 1 || states[core.StateConflict] != 1 {
		t.Errorf("of two guests for one bed: %v", states)
	}
	listings, err := founder.Rooms(ctx, rooms.RoomFilter{})
	if err != nil || len(listings) != 3 {
		t.Fatalf("%d rooms (%v)", len(listings), err)
	}
	for _, want := range []core.Pence{10000, 10001} {
		if !slices.ContainsFunc(listings, func(r rooms.RoomRow) bool { return r.Week == want && r.State == core.RoomLive }) {
			t.Errorf("no live room costs %v", want)
		}
	}
	homes, err := one.Homes(ctx)
	if err != nil || len(homes) != 3 {
		t.Fatalf("%d homes (%v)", len(homes), err)
	}
	read := 0
	for _, h := range homes {
		if h.Address == "1 Mill Lane, Guildford" {
			read++
		}
	}
	if read < 2 {
		t.Errorf("of the homes %d addresses can be read", read)
	}
	for name, s := range map[string]*sqlite.Store{"founder": founder, "one": one, "two": two} {
		if r, err := s.Verify(ctx, nil); err != nil || len(r.Problems) > 0 {
			t.Errorf("%s: %q (%v)", name, r.Problems, err)
		}
	}
	storetest.Do(t, one, pair())
	storetest.Do(t, two, pair())
	storetest.Exchange(t, founder, one)
	storetest.Exchange(t, founder, two)
}

// TestALetterKeepsItsReaders has a copied computer write a concern about a booking to its own trust. Written again it is not
// for the other side of the booking, and the writer still has it.
func TestALetterKeepsItsReaders(t *testing.T) {
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	host := storetest.Invite(t, founder, c, dir, "Siân Rees", "RA2", core.RoleHost)
	lead := storetest.Invite(t, founder, c, t.TempDir(), "Tom Price", "RXX", core.RoleLead)
	storetest.Exchange(t, founder, host)
	room := storetest.AddRoom(t, host, c, 0)
	storetest.Exchange(t, founder, host)
	storetest.Exchange(t, founder, lead)
	today := core.DateOf(c.Time)
	booking := storetest.Do(t, lead, bookings.RequestBooking{
		Room: room, Arrivals: []core.ID{storetest.AddArrival(t, lead, c, "RXX")}, Dates: core.Range{From: today + 40, To: today + 50},
	}).Began[0]
	storetest.Exchange(t, founder, lead)
	storetest.Exchange(t, founder, host)
	one, two, shared := twins(t, host, dir, c)
	letter := func(kind string, to ...core.Audience) drafts {
		return drafts{{Fact: &core.LetterWritten{}, Private: core.Private{Seal: []core.Seal{{
			Class: core.ClassB, To: to,
			Fields: map[core.Field]string{
				core.FieldLetterKind: kind, core.FieldLetterAbout: booking.String(), core.FieldLetterText: "A " + kind,
			},
		}}}}}
	}
	storetest.Do(t, one, letter("concern", core.Audience{Ring: core.RingLeads, Org: "RA2"}))
	storetest.Do(t, two, pair())
	everywhere(t, one, two, shared, founder, lead)
	before := sqlite.EntriesOf(t, one)
	done := reissued(t, one)
	expect.Equal(t, done.Left, 1)
	expect.Equal(t, done.Entries, 0)
	storetest.Exchange(t, founder, one)
	storetest.Exchange(t, founder, lead)
	const kind = "letter.written"
	for name, s := range map[string]*sqlite.Store{"lead": lead, "founder": founder} {
		if slices.Contains(sqlite.OpenedWith(t, s, one, before), kind) {
			t.Errorf("the %s reads a letter that was written again", name)
		}
	}
	thread, err := one.Thread(t.Context(), booking)
	expect.NoError(t, err)
	expect.Len(t, thread, 1)
	expect.Equal(t, thread[0].Text, "A concern")
}

// TestNothingWaitsAfterACopy has one copy switch keys after it has received the other's reissue. The resulting duties
// must have the current time, or they would precede their dependencies.
func TestNothingWaitsAfterACopy(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	host := storetest.Invite(t, founder, c, dir, "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	one, two, shared := twins(t, host, dir, c)
	for i, s := range []*sqlite.Store{one, two} {
		c.Time = c.Time.Add(time.Minute)
		storetest.Do(t, s, rooms.AddHome{LodgerLimit: 1 + i, Address: "1 Mill Lane"})
	}
	c.Time = c.Time.Add(time.Hour)
	everywhere(t, one, two, shared, founder)
	reissued(t, one)
	storetest.Exchange(t, founder, one)
	storetest.Exchange(t, founder, two)
	reissued(t, two)
	storetest.Exchange(t, founder, two)
	storetest.Exchange(t, founder, one)
	for name, s := range map[string]*sqlite.Store{"founder": founder, "one": one, "two": two} {
		aside, err := s.Audit(ctx)
		expect.NoError(t, err, name)
		expect.Len(t, aside, 0, name)
	}
	for name, s := range map[string]*sqlite.Store{"one": one, "two": two} { // sealed to a ring that was made past the cut
		homes, err := s.Homes(ctx)
		expect.NoError(t, err, name)
		expect.Len(t, homes, 2, name)
		expect.Equal(t, homes[0].Address, "1 Mill Lane", name)
		expect.Equal(t, homes[1].Address, "1 Mill Lane", name)
	}
}

// TestANewKeyBeforeTheProof has one copy switch keys before the fork is proven. Its entries under the old key survive
// when the proof truncates that log, whichever key it has by then.
func TestANewKeyBeforeTheProof(t *testing.T) {
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	host := storetest.Invite(t, founder, c, dir, "Siân Rees", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	storetest.AddRoom(t, host, c, 0)
	storetest.Exchange(t, founder, host)
	old := oplog.DeviceID(host.Device())
	one, two, shared := twins(t, host, dir, c)
	for i, s := range []*sqlite.Store{one, two} {
		c.Time = c.Time.Add(time.Minute)
		storetest.Do(t, s, rooms.PriceRoom{Room: storetest.AddRoom(t, s, c, 1), Week: 10000 + core.Pence(i)})
	}
	a, b := tailOf(t, one, old, shared), tailOf(t, two, old, shared)
	for range 2 { // and another after that
		done := reissued(t, two) // nothing is written without a proof
		expect.Equal(t, done.Entries, 0)
		expect.Equal(t, done.Cut, 0)
	}
	storetest.Do(t, two, pair())
	for _, s := range []*sqlite.Store{founder, one, two, two} {
		if _, _, err := s.Fork(t.Context(), a, b); err != nil {
			t.Fatal(err)
		}
	}
	reissued(t, one)
	for range 2 {
		storetest.Exchange(t, founder, one)
		storetest.Exchange(t, founder, two)
	}
	listings, err := founder.Rooms(t.Context(), rooms.RoomFilter{})
	if err != nil || len(listings) != 3 {
		t.Fatalf("%d rooms (%v)", len(listings), err)
	}
	for _, want := range []core.Pence{10000, 10001} {
		if !slices.ContainsFunc(listings, func(r rooms.RoomRow) bool { return r.Week == want && r.State == core.RoomLive }) {
			t.Errorf("no live room costs %v", want)
		}
	}
	for name, s := range map[string]*sqlite.Store{"founder": founder, "one": one, "two": two} {
		if r, err := s.Verify(t.Context(), nil); err != nil || len(r.Problems) > 0 {
			t.Errorf("%s: %q (%v)", name, r.Problems, err)
		}
	}
}

func tailOf(t *testing.T, s *sqlite.Store, device oplog.DeviceID, shared uint64) *oplog.Run {
	t.Helper()
	run, err := runFrom(t.Context(), s, device, shared+1)
	if err != nil || run == nil {
		t.Fatalf("no run after %d (%v)", shared, err)
	}
	return run
}

// TestTwoNewKeysOffline goes on under new keys twice before anybody heard of the first: whoever is met then knows the key
// that names the second.
func TestTwoNewKeysOffline(t *testing.T) {
	ctx := context.Background()
	for _, c := range []struct {
		name string
		met  bool // others, between the two
	}{{"nobody met", false}, {"others met", true}} {
		t.Run(c.name, func(t *testing.T) {
			founder, at := storetest.Found(t)
			host := storetest.Invite(t, founder, at, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
			storetest.Exchange(t, founder, host)
			known := host.Device()
			reissued(t, host)
			if c.met {
				known = host.Device()
				storetest.Exchange(t, founder, host)
				if err := host.SaveAddresses(ctx, []sqlite.Address{{Device: oplog.DeviceID(founder.Device()), Address: "10.1.2.3:7946", At: at.Time.Add(time.Minute)}}); err != nil {
					t.Fatal(err)
				}
			}
			at.Time = at.Time.Add(time.Hour)
			for range 2 {
				reissued(t, host)
			}
			if _, ok, err := founder.Admit(ctx, storetest.Must(host.Proof(ctx, 1))); !ok || err != nil {
				t.Fatalf("the key is not let in (%v)", err)
			}
			computers, err := founder.Members(ctx)
			if err != nil || !slices.ContainsFunc(computers, func(m query.MemberRow) bool {
				return slices.ContainsFunc(m.Devices, func(d core.Device) bool { return d.ID == host.Device() && d.Of == known })
			}) {
				t.Errorf("it is named by another than the last that is known (%v)", err)
			}
			storetest.Exchange(t, founder, host)
			if storetest.Digest(t, founder) != storetest.Digest(t, host) {
				t.Error("they differ")
			}
			storetest.Do(t, host, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
		})
	}
}

// TestAStolenKeyGoesOnUnderNoOther copies a computer's disk, revokes the computer, and lets the copy go on under a new
// key that it dates before that.
func TestAStolenKeyGoesOnUnderNoOther(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	host := storetest.Invite(t, founder, c, dir, "Siân Rees", "RA2", core.RoleRegistrar)
	storetest.Exchange(t, founder, host)
	lost := host.Device()
	theirs := &storetest.Clock{Time: c.Time}
	_, thief, _ := twins(t, host, dir, theirs)
	c.Time = c.Time.Add(2 * time.Hour)
	storetest.Do(t, founder, members.RevokeDevice{Device: lost, Reason: core.ReasonLost})
	reissued(t, thief)
	storetest.Do(t, thief, members.InvitePerson{Name: "A friend", Org: "RA2", Roles: core.RoleRegistrar})
	storetest.Exchange(t, founder, thief)
	for name, s := range map[string]*sqlite.Store{"founder": founder, "thief": thief} {
		if got, err := s.Admission(ctx, oplog.DeviceID(thief.Device())); err != nil || got != sqlite.AdmissionRevoked {
			t.Errorf("at the %s the thief's new key stands at %v (%v)", name, got, err)
		}
		members, err := s.Members(ctx)
		if err != nil || slices.ContainsFunc(members, func(m query.MemberRow) bool { return m.Name == "A friend" }) {
			t.Errorf("at the %s the thief invited a friend (%v)", name, err)
		}
	}
	if storetest.Digest(t, founder) != storetest.Digest(t, thief) {
		t.Error("they differ")
	}
	storetest.Do(t, founder, members.ChooseInvitee{Device: thief.Device()}) // it was no thief
	storetest.Exchange(t, founder, thief)
	if _, err := thief.Do(ctx, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}); err != nil {
		t.Errorf("upheld, it may not write: %v", err)
	}
}

// TestRenewKeepsTheOffers goes on under new identities, one after the other and after a fork: the volunteer says yes
// where they always did, and no more than they offered.
func TestRenewKeepsTheOffers(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	offer := storetest.Do(t, s, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 2}}).Began[0]
	ask := func() core.ID {
		return storetest.Do(t, s, volunteers.AskVolunteer{Offer: offer, Arrival: storetest.AddArrival(t, s, c, "RA2")}).Began[0]
	}
	storetest.Do(t, s, volunteers.AnswerPairing{Pairing: ask(), Accept: true})
	for range 2 {
		done := reissued(t, s)
		expect.Equal(t, done.Offers, 1)
		expect.Equal(t, done.Rooms, 0)
	}
	second := ask()
	storetest.Do(t, s, volunteers.AnswerPairing{Pairing: second, Accept: true})
	d, err := s.OfferDetail(ctx, offer)
	expect.NoError(t, err)
	expect.Equal(t, d.Epoch, 3)
	expect.Equal(t, d.KeptBy.Here, true)
	expect.Equal(t, d.Taken, 2)
	expect.Equal(t, d.State, core.OfferFull)
	r, err := s.Verify(ctx, nil)
	expect.NoError(t, err)
	expect.Len(t, r.Problems, 0)
}

// TestCopiesKeepAnOffer has two copies each accept somebody for the only slot. After both switch keys, one pairing is
// accepted and the other is answered.
func TestCopiesKeepAnOffer(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	dir := t.TempDir()
	host := storetest.Invite(t, founder, c, dir, "Siân Rees", "RA2", core.RoleVolunteer)
	storetest.Exchange(t, founder, host)
	offer := storetest.Do(t, host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}}).Began[0]
	storetest.Exchange(t, founder, host)
	var asked []core.ID
	for range 2 {
		asked = append(asked, storetest.Do(t, founder, volunteers.AskVolunteer{Offer: offer, Arrival: storetest.AddArrival(t, founder, c, "RA2")}).Began[0])
	}
	storetest.Exchange(t, founder, host)
	one, two, shared := twins(t, host, dir, c)
	storetest.Do(t, one, volunteers.AnswerPairing{Pairing: asked[0], Accept: true})
	storetest.Do(t, two, volunteers.AnswerPairing{Pairing: asked[1], Accept: true})
	everywhere(t, one, two, shared, founder, one, two)
	for _, s := range []*sqlite.Store{one, two} {
		done := reissued(t, s)
		expect.Equal(t, done.Offers, 1)
		expect.Equal(t, done.Entries, 1)
		expect.Equal(t, done.Left, 0)
	}
	for range 2 {
		storetest.Exchange(t, founder, one)
		storetest.Exchange(t, founder, two)
	}
	storetest.Exchange(t, founder, one)

	states := map[core.PairingState]int{}
	d, err := founder.OfferDetail(ctx, offer)
	for _, p := range d.Pairings {
		states[p.State]++
	}
	if err != nil || states[core.PairingAccepted] != 1 || states[core.PairingDeclined] != 1 || d.Taken != 1 {
		t.Errorf("they stand at %v (%v)", states, err)
	}
	for _, s := range []*sqlite.Store{one, two} {
		if storetest.Digest(t, s) != storetest.Digest(t, founder) {
			t.Error("they differ")
		}
	}
}

// TestRenewKeepsTheCalendars goes on under a new identity without a fork: the rooms' calendars go along.
func TestRenewKeepsTheCalendars(t *testing.T) {
	ctx := context.Background()
	s, c := storetest.Found(t)
	room := storetest.AddRoom(t, s, c, 0)
	id := storetest.Do(t, s, bookings.RequestBooking{
		Room: room, Arrivals: []core.ID{storetest.AddArrival(t, s, c, "RA2")}, Dates: core.Range{From: core.DateOf(c.Time) + 40, To: core.DateOf(c.Time) + 50},
	}).Began[0]
	done := reissued(t, s)
	expect.Equal(t, done.Rooms, 1)
	expect.Equal(t, done.Entries, 0)
	storetest.Do(t, s, bookings.AcceptBooking{Booking: id})
	if d, err := s.BookingDetail(ctx, id); err != nil || d.Fold.State != core.StateAccepted || !d.KeptHere {
		t.Errorf("accepted it is %v (%v)", d.Fold.State, err)
	}
}

// TestRenewKeepsACalendarThatWaits goes on under a new identity where a calendar was given to this computer and what its
// lost keeper promised has not come: it goes along, and waits on.
func TestRenewKeepsACalendarThatWaits(t *testing.T) {
	founder, c := storetest.Found(t)
	host := storetest.Invite(t, founder, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	node := storetest.Invite(t, founder, c, t.TempDir(), "The node", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, host)
	storetest.Exchange(t, founder, node)
	room := storetest.AddRoom(t, host, c, 0)
	dates := core.Range{From: core.DateOf(c.Time) + 40, To: core.DateOf(c.Time) + 50}
	storetest.Exchange(t, founder, host)
	storetest.Exchange(t, founder, node)
	asked := storetest.Do(t, founder, bookings.RequestBooking{Room: room, Arrivals: []core.ID{storetest.AddArrival(t, founder, c, "RA2")}, Dates: dates}).Began[0]
	storetest.Exchange(t, founder, host)
	storetest.Do(t, host, bookings.AcceptBooking{Booking: asked})
	storetest.Exchange(t, founder, host)
	storetest.Do(t, founder, rooms.TakeKeeper{Room: room, To: node.Device()})
	length := ownLength(t, founder)
	for from := uint64(1); from <= length; {
		run, err := runFrom(t.Context(), founder, oplog.DeviceID(founder.Device()), from)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := node.Append(t.Context(), run); err != nil {
			t.Fatal(err)
		}
		from = run.Last() + 1
	}
	before := ownLength(t, node)
	expect.Equal(t, reissued(t, node).Rooms, 1)
	if n := ownLength(t, node); n != 3 { // that it joins, its signature, and that it keeps the room
		t.Errorf("it wrote %d entries, and %d before", n, before)
	}
	storetest.Exchange(t, founder, host)
	storetest.Exchange(t, founder, node)
	storetest.Exchange(t, founder, host)
	for name, s := range map[string]*sqlite.Store{"founder": founder, "host": host, "node": node} {
		b, err := s.BookingDetail(t.Context(), asked)
		if err != nil || b.State != core.StateAccepted || b.Fold.Held != dates || b.KeptHere != (s == node) {
			t.Errorf("at the %s it is %v, holding %v, kept here %v (%v)", name, b.State, b.Fold.Held, b.KeptHere, err)
		}
	}
	if n := ownLength(t, node); n != 4 { // and that it has begun
		t.Errorf("with all that was promised it has written %d entries", n)
	}
}

func TestAnotherMachineNeedsAnotherKey(t *testing.T) {
	ctx := context.Background()
	dir, c := t.TempDir(), &storetest.Clock{Time: time.Now()}
	f := storetest.Founding(c.Time)
	s, err := sqlite.Found(ctx, dir, f, sqlite.Options{Now: c.Now, MachineID: "first"})
	if err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, s, pair())
	open := func(machine string) *sqlite.Store {
		t.Helper()
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		s, err := sqlite.Open(ctx, dir, sqlite.Options{Now: c.Now, MachineID: machine})
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	s = open("first")
	storetest.Do(t, s, pair())
	s = open("") // a machine that cannot tell
	storetest.Do(t, s, pair())
	s = open("second")
	if due, err := s.RenewalDue(ctx); err != nil || due != sqlite.RenewalMoved {
		t.Fatalf("on another machine %v is due (%v)", due, err)
	}
	before := s.Device()
	if _, err := s.Do(ctx, pair()); err == nil {
		t.Fatal("an act on another machine was taken")
	}
	wantSentence(t, func() error { _, err := s.Do(ctx, pair()); return err }())
	reissued(t, s)
	storetest.Do(t, s, pair())
	if s.Device() == before {
		t.Error("it goes by the old name")
	}
	s = open("second")
	storetest.Do(t, s, pair())
	s = open("first")
	if due, err := s.RenewalDue(ctx); err != nil || due != sqlite.RenewalMoved {
		t.Errorf("back on the first machine %v is due (%v)", due, err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}
