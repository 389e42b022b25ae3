package core_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// TestRoomOfAHostWhoWasLetInWrongly keeps a room and its guests when its host's invitation becomes void or their roles
// are corrected retroactively. The room is suspended, and others can act on it.
func TestRoomOfAHostWhoWasLetInWrongly(t *testing.T) {
	for _, c := range []struct {
		name string
		undo func(reg, host *markettest.Device) core.Fact
	}{
		{"revoked", func(reg, _ *markettest.Device) core.Fact {
			return &core.MemberRevokedV2{Device: reg.ID, LastGood: 1}
		}},
		{"revoked altogether", func(reg, _ *markettest.Device) core.Fact {
			return &core.MemberRevokedV2{Device: reg.ID}
		}},
		{"a registrar no more", func(reg, _ *markettest.Device) core.Fact {
			return &core.MemberRoles{Person: reg.Person, Org: "RXX", Roles: core.RoleHost, Until: []core.Ref{{Device: reg.ID, Seq: 1}}}
		}},
		{"the host, of another organisation", func(_, host *markettest.Device) core.Fact {
			return &core.MemberRoles{Person: host.Person, Org: "RTP", Roles: core.RoleHost, Until: []core.Ref{{Device: host.ID, Seq: 1}}}
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			reg := m.Join("Reg Marsh", "RXX", core.RoleRegistrar)
			m.Host = fixture.InvitedBy(m.World, reg, core.RoleHost)
			m.RoomID = m.Host.Room()
			m.Later()
			m.Host.Do(rooms.PriceRoom{Room: m.RoomID, Week: 10500})
			m.Later()
			id := m.Booked()
			asked := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(200, 5))
			m.Later()
			m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: c.undo(reg, m.Host)})
			r, b := m.Room(m.RoomID), m.Booking(id)
			if r.State != core.RoomSuspended || r.Reason != core.ReasonNotRecognised {
				t.Errorf("the room is %v, %v", r.State, r.Reason)
			}
			if b.State != core.StateConfirmed || b.Held != m.Dates || b.Week != 10500 {
				t.Errorf("the booking is %v, holds %v at %v (%s)", b.State, b.Held, b.Week, fixture.Trail(b))
			}
			_, in := m.System().ActorOf(m.Host.ID)
			if _, ok := r.BookingByID(asked); ok && !in {
				t.Error("a request that nobody promised anything, at a rent that nobody may have set, is there")
			}
			m.CheckRefold(1, 20)
			m.Later()
			m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID})
			colleague := m.Join("Lead Moss", "RXX", core.RoleLead)
			colleague.Do(bookings.CancelBooking{Booking: id, Reason: core.ReasonSafety})
			if b := m.Booking(id); b.State != core.StateCancelled || b.By != core.SideHost || b.Held.Nights() > 0 {
				t.Errorf("cancelled by the host's side it is %v and holds %v", b.State, b.Held)
			}
			m.CheckRefold(1, 20)
		})
	}
}

// TestRoomOfAStranger stays unseen, whatever they accept: nobody who takes part asked for it.
func TestRoomOfAStranger(t *testing.T) {
	m := fixture.NewMarket(t)
	facts, asks := m.Room(m.RoomID).Facts, m.Booking(m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)).Facts
	stranger := m.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: core.Ref{Device: core.DeviceID{9}, Seq: 9}})
	facts.Home = core.ID{}
	room := core.SubjectOf(stranger.Write(core.Draft{Fact: &core.RoomListed{Facts: facts, Week: 11000, Cap: m.Room(m.RoomID).Cap, Live: true}})[0])
	booking := core.SubjectOf(stranger.Write(core.Draft{Subject: room, Fact: &core.BookingRequested{Facts: asks}})[0])
	stranger.Write(core.Draft{Subject: room, Fact: &core.KeeperAccepted{Booking: booking, By: facts.Host, Deadline: m.Instant() + 3600, Dates: m.Dates}})
	if _, err := m.Lead.View().Room(room); core.CodeOf(err) != core.NotFound {
		t.Errorf("a stranger's room is seen (%v)", err)
	}
	// A member who has no business with it makes it no better.
	mine := core.SubjectOf(m.Host.Write(core.Draft{Subject: room, Fact: &core.BookingRequested{Facts: asks}})[0])
	stranger.Write(core.Draft{Subject: room, Fact: &core.KeeperReleased{Booking: booking}},
		core.Draft{Subject: room, Fact: &core.KeeperAccepted{Booking: mine, By: facts.Host, Deadline: m.Instant() + 3600, Dates: m.Dates}})
	if _, err := m.Lead.View().Room(room); core.CodeOf(err) != core.NotFound {
		t.Errorf("a stranger's room is seen (%v)", err)
	}
	m.CheckRefold(1, 10)
}

// TestClaimedRoomOfAHostWhoIsOut: a host claims an imported room and consents to a guest. The claim becomes void, but
// the consent still counts.
func TestClaimedRoomOfAHostWhoIsOut(t *testing.T) {
	for _, c := range []struct {
		name string
		undo func(host *markettest.Device) core.Fact
	}{
		{"revoked from before", func(host *markettest.Device) core.Fact {
			return &core.MemberRevoked{Device: host.ID, LastGood: 1}
		}},
		{"of another organisation from before", func(host *markettest.Device) core.Fact {
			return &core.MemberRoles{Person: host.Person, Org: "RTP", Roles: core.RoleHost, Until: []core.Ref{{Device: host.ID, Seq: 1}}}
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			m.RoomID = m.Founder.Room(func(c *rooms.ListRoom) {
				c.Facts.Import, c.Facts.HostOrg, c.Facts.Pending, c.Facts.Guards = [16]byte{7}, "RXX", true, 0
				c.Safety, c.Facts.Shared = rooms.RoomSafety{}, 0
			})
			m.Founder.Do(rooms.NameOwner{Room: m.RoomID, Person: m.Host.Person})
			m.Later()
			m.Host.Do(rooms.ClaimRoom{Room: m.RoomID, Home: m.Host.Home()})
			m.Later()
			id := m.Booked()
			m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: c.undo(m.Host)})
			if r := m.Room(m.RoomID); !r.Facts.Host.IsZero() {
				t.Fatalf("the room is still claimed by %v", r.Facts.Host)
			}
			if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
				t.Errorf("the booking is %v and holds %v (%s)", b.State, b.Held, fixture.Trail(b))
			}
			m.CheckRefold(1, 10)
			// Somebody who was never allowed to claim it cannot consent for its host.
			other := m.Join("Eve", "RTP", core.RoleHost)
			other.Write(core.Draft{Subject: m.RoomID, Fact: &core.RoomClaimed{Host: other.Person}})
			takeFor(m, other.ID)
			asked := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(200, 5))
			m.Later()
			other.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
				Booking: asked, By: other.Person, Deadline: m.Instant() + 3600, Dates: m.Stay(200, 5),
			}})
			if b := m.Booking(asked); b.State != core.StateRequested {
				t.Errorf("by somebody who claimed it without a right it is %v", b.State)
			}
		})
	}
}

func TestChecksOfAnOlderVersionRunOut(t *testing.T) {
	p := fixture.NewPlanned(t)
	first := p.Room(p.RoomIDs()[0])
	for _, w := range p.Written() {
		if w.Entry.Ref != first.Text {
			continue
		}
		alone := p.Host.Write(core.Draft{Fact: w.Entry.Fact, Private: w.Private})[0] // without room.checked
		if got := p.Room(core.SubjectOf(alone)).CheckedUntil; got.IsZero() || got != first.CheckedUntil {
			t.Errorf("got %s, want %s", got, first.CheckedUntil)
		}
	}
}

// TestVoidBirths writes invalid birth entries. The other entries of their aggregates are void too.
func TestVoidBirths(t *testing.T) {
	m := fixture.NewMarket(t)
	good := *m.Room(m.RoomID)
	for _, c := range []struct {
		name string
		by   string
		edit func(*core.RoomListed)
		why  string
	}{
		{"for somebody else", "lead", func(*core.RoomListed) {}, "not_allowed"},
		{"under another organisation", "host", func(f *core.RoomListed) { f.Facts.HostOrg = "RA2" }, "not_allowed"},
		{"an organisation's room by a host", "host", func(f *core.RoomListed) { f.Facts.Host = core.ID{} }, "not_allowed"},
		{"over the cap", "host", func(f *core.RoomListed) { f.Week = 11772 }, "over_cap"},
		{"live without a rent", "host", func(f *core.RoomListed) { f.Week = 0 }, "no_price"},
		{"live without guards", "host", func(f *core.RoomListed) { f.Facts.Guards = 0 }, "guards"},
		{"pending without an import", "host", func(f *core.RoomListed) { f.Facts.Pending = true }, "guards"},
		{"in an area without a cap", "host", func(f *core.RoomListed) { f.Facts.Area = "Atlantis" }, "no_cap_for_area"},
		{"without an area", "host", func(f *core.RoomListed) { f.Facts.Area = "" }, "invalid"},
		{"of an unknown kind", "host", func(f *core.RoomListed) { f.Facts.Bed = 99 }, "invalid"},
		{"far from the earth", "host", func(f *core.RoomListed) { f.Facts.Cell.Lat = 9001 }, "invalid"},
		{"for a crowd", "host", func(f *core.RoomListed) { f.Facts.Guests = 1000 }, "invalid"},
		{"with negative notice", "host", func(f *core.RoomListed) { f.Facts.NoticeDays = -1 }, "invalid"},
		{"with guards that there are not", "host", func(f *core.RoomListed) { f.Facts.Guards = 255 }, "invalid"},
		{"in a crowded home", "host", func(f *core.RoomListed) { f.Facts.Household.Adults = 1000 }, "invalid"},
	} {
		t.Run(c.name, func(t *testing.T) {
			by := m.Host
			if c.by == "lead" {
				by = m.Lead
			}
			fact := &core.RoomListed{Facts: good.Facts, Week: good.Week, Cap: good.Cap, Live: true}
			c.edit(fact)
			ref := by.Write(core.Draft{Fact: fact})[0]
			id := core.SubjectOf(ref)
			v := fixture.VerdictOn(m.World, id, ref)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, c.why)
			next := by.Write(core.Draft{Subject: id, Fact: &core.RoomMoved{To: core.RoomLive}})[0]
			v = fixture.VerdictOn(m.World, id, next)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, "birth")
			if _, err := by.View().Room(id); core.CodeOf(err) != core.NotFound {
				t.Errorf("there is a room: %v", err)
			}
		})
	}
}

// many is the number of repeated entries below. Quadratic code would take minutes at this size, and cubic code hours.
const many = 20_000

// TestManyLostConsents: a keeper accepts and releases one request many times, always naming a missing consent that has
// many possible substitutes.
func TestManyLostConsents(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	lost := core.Ref{Device: m.Host.ID, Seq: 1 << 40}
	accept := &core.KeeperAccepted{Booking: id, By: m.Host.Person, Consent: lost, Deadline: m.Instant() + 3600, Dates: m.Dates}
	other := *accept
	other.Dates = m.Stay(200, 3) // what nobody asked for is never accepted
	var drafts []core.Draft
	for range many {
		for _, fact := range []core.Fact{
			&other, &core.KeeperReleased{Booking: id}, &core.BookingConsented{Booking: id}, &core.BookingDeclined{Booking: core.ID{1}},
		} {
			drafts = append(drafts, core.Draft{Subject: m.RoomID, Fact: fact})
		}
	}
	last := len(drafts)
	drafts = append(drafts, core.Draft{Subject: m.RoomID, Fact: accept})
	for range many {
		drafts = append(drafts, core.Draft{Subject: m.RoomID, Fact: &core.BookingDeclined{Booking: id}})
	}
	entries := fixture.EntriesOf(m, m.Host, drafts)
	r, verdicts := m.FoldWithout(core.ID{}, entries...)
	b, _ := r.BookingByID(id)
	if b.State != core.StateAccepted || b.Accepted != entries[last].Ref || b.Consent != entries[2].Ref {
		t.Errorf("the request is %v by %v with the consent %v", b.State, b.Accepted, b.Consent)
	}
	why := map[string]int{}
	for _, v := range verdicts {
		why[v.Why]++
	}
	want := map[string]int{"other_dates": many, "booking": many, "answered": many - 1, "accepted": many}
	for word, n := range want {
		if why[word] != n {
			t.Errorf("%d entries are judged %q, want %d", why[word], word, n)
		}
	}
}

// TestManyNightsOfNobody: a keeper that accepts very many requests that are not here, blocks the night after each,
// and accepts one more request for that night.
func TestManyNightsOfNobody(t *testing.T) {
	m := fixture.NewMarket(t)
	var drafts []core.Draft
	for i := range many {
		from := core.MinDate + core.Date(3*i)
		drafts = append(drafts,
			core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
				Booking: core.ID{1, byte(i), byte(i >> 8)}, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: core.Range{From: from, To: from + 1},
			}},
			core.Draft{Subject: m.RoomID, Fact: &core.KeeperBlocked{Ranges: []core.Range{{From: from + 1, To: from + 2}}}},
			core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
				Booking: core.ID{2, byte(i), byte(i >> 8)}, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: core.Range{From: from + 1, To: from + 2},
			}})
	}
	r, verdicts := m.FoldWithout(core.ID{}, fixture.EntriesOf(m, m.Host, drafts)...)
	if len(r.Unasked) != many || len(r.Blocks) != many {
		t.Errorf("the calendar holds nights of %d requests and blocks %d ranges", len(r.Unasked), len(r.Blocks))
	}
	if first := r.Blocks[0]; first.From != core.MinDate || first.Nights() != 2 {
		t.Errorf("the first nights taken are %v", first.Range)
	}
	expect.Equal(t, verdicts[len(verdicts)-1].Why, "not_free")
}

func TestRoomFoldRefuses(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	second := host.Second()
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	id := host.Room()
	live := w.Room(id).Facts
	policy := w.Room(id).Cap
	bare := live
	bare.Guards = 0
	with := func(f func(*core.RoomFacts)) core.RoomFacts {
		c := live
		f(&c)
		return c
	}
	for _, c := range []struct {
		name string
		by   *markettest.Device
		fact core.Fact
		why  string
	}{
		{"a stranger's change", lead, &core.RoomChanged{Facts: live}, "not_allowed"},
		{"a coordinator's change", w.Founder, &core.RoomChanged{Facts: live}, "not_allowed"},
		{"a rent over the cap", host, &core.RoomPriced{Week: 11772, Cap: policy}, "over_cap"},
		{"no rent", host, &core.RoomPriced{Cap: policy}, "no_price"},
		{"a live room without guards", host, &core.RoomChanged{Facts: bare}, "guards"},
		{"more nights than there are", host, &core.RoomChanged{Facts: with(func(f *core.RoomFacts) { f.MaxNights = 5000 })}, "invalid"},
		{"an area with a lower cap", host, &core.RoomChanged{Facts: with(func(f *core.RoomFacts) { f.Area = "Crawley and Reigate" })}, "over_cap"},
		{"an area without a cap", host, &core.RoomChanged{Facts: with(func(f *core.RoomFacts) { f.Area = "Atlantis" })}, "no_cap_for_area"},
		{"a second birth", host, &core.RoomListed{Facts: live, Week: 100, Cap: policy}, "born_already"},
		{"another device's block", second, &core.KeeperBlocked{Ranges: []core.Range{w.Stay(3, 4)}}, "not_keeper"},
		{"a block of no nights", host, &core.KeeperBlocked{Ranges: []core.Range{{From: 20000, To: 20000}}}, "invalid"},
		{"a reconfirmation in the future", host, &core.RoomReconfirmed{On: w.Today() + 30}, "invalid"},
		{"a photo without a size", host, &core.RoomPhotoAdded{Photo: core.BlobID{1}}, "invalid"},
		{"a claim of a claimed room", host, &core.RoomClaimed{Host: host.Person}, "claimed"},
		{"a state that is not stored", host, &core.RoomMoved{To: core.RoomLapsed}, "invalid"},
	} {
		t.Run(c.name, func(t *testing.T) {
			before := *w.Room(id)
			ref := c.by.Write(core.Draft{Subject: id, Fact: c.fact})[0]
			got := fixture.VerdictOn(w, id, ref)
			expect.Equal(t, got.Outcome, core.Void)
			expect.Equal(t, got.Why, c.why)
			after := w.Room(id) // the room is unchanged
			expect.Equal(t, after.State, before.State)
			expect.Equal(t, after.Week, before.Week)
			expect.Equal(t, after.ConfirmedOn, before.ConfirmedOn)
			expect.Len(t, after.Blocks, len(before.Blocks))
		})
	}
	t.Run("a cap that has not arrived", func(t *testing.T) {
		ref := host.Write(core.Draft{Subject: id, Fact: &core.RoomPriced{Week: 100, Cap: core.Ref{Seq: 9}}})[0]
		got := fixture.VerdictOn(w, id, ref)
		expect.Equal(t, got.Outcome, core.Waiting)
		expect.Equal(t, got.Why, "cap")
	})
	w.CheckRefold(3, 5)
}

func TestRoomWithAForeignEntry(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	id := host.Room()
	var entries []*core.Entry
	for _, written := range w.Written() {
		if written.Entry.Subject == id {
			entries = append(entries, written.Entry)
		}
	}
	last := entries[len(entries)-1]
	foreign := &core.Entry{
		Ref: core.Ref{Device: host.ID, Seq: last.Ref.Seq + 1}, Clock: last.Clock + 1, Subject: id, Kind: "arrival.reopened", Version: 1, Fact: &core.ArrivalReopened{},
	}
	r, verdicts := core.FoldRoom(w.System(), append(entries, foreign))
	want := core.Verdict{Ref: foreign.Ref, Outcome: core.Void, Why: "misplaced"}
	expect.NotEqual(t, r, nil)
	expect.Len(t, verdicts, 1)
	expect.Equal(t, verdicts[0], want)
}

func TestRoomWithoutBirth(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	moved := &core.Entry{
		Ref: core.Ref{Device: host.ID, Seq: 90}, Clock: 1, Subject: core.ID{5}, Kind: "room.moved", Version: 1, Fact: &core.RoomMoved{},
	}
	newer := &core.Entry{Ref: core.Ref{Device: host.ID, Seq: 91}, Clock: 2, Subject: core.ID{5}, Kind: "room.moved", Version: 2}
	r, verdicts := core.FoldRoom(w.System(), []*core.Entry{moved, newer})
	want := []core.Verdict{{Ref: moved.Ref, Outcome: core.Waiting, Why: "birth"}, {Ref: newer.Ref, Outcome: core.Unreadable, Why: "newer"}}
	expect.Equal(t, r, nil)
	expect.Len(t, verdicts, 2)
	expect.Equal(t, verdicts[0], want[0])
	expect.Equal(t, verdicts[1], want[1])
}

// strangersRoom lists a room in the name and home of the market's host, by a device that nobody let in.
func strangersRoom(m *fixture.Market, by *markettest.Device) core.ID {
	return core.SubjectOf(by.Write(core.Draft{Fact: &core.RoomListed{
		Facts: m.Room(m.RoomID).Facts, Week: 11000, Cap: m.Room(m.RoomID).Cap, Live: true,
	}})[0])
}

// A device whose proof is false lists nothing that anybody sees, whatever it says it has promised.
func TestRefusedStrangersRoom(t *testing.T) {
	m := fixture.NewMarket(t)
	stranger := m.Stranger(&core.MemberJoined{})
	room := strangersRoom(m, stranger)
	stranger.Write(core.Draft{Subject: room, Fact: &core.KeeperAccepted{
		Booking: core.ID{7}, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: m.Dates,
	}})
	if r, err := m.Lead.View().Room(room); core.CodeOf(err) != core.NotFound {
		t.Errorf("a stranger's room is seen: %v, state %v", r.Facts.Host, r.State)
	}
}

// A lead who means harm and a key that they made up cannot fill the home of somebody else.
func TestStrangersRoomTakesNoPlace(t *testing.T) {
	m := fixture.NewMarket(t)
	harm := m.Join("Odd Lead", "RTP", core.RoleLead)
	stranger := m.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: core.Ref{Device: core.DeviceID{9}, Seq: 9}})
	room, home := strangersRoom(m, stranger), m.Room(m.RoomID).Facts.Home
	asks := m.Booking(m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)).Facts
	asks.Lead = harm.Person
	b := core.SubjectOf(harm.Write(core.Draft{Subject: room, Fact: &core.BookingRequested{Facts: asks}})[0])
	stranger.Write(core.Draft{Subject: room, Fact: &core.KeeperAccepted{
		Booking: b, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: asks.Dates,
	}})
	if n, err := m.Host.View().LodgersIn(home, asks.Dates, core.ID{}); n != 0 || err != nil {
		t.Errorf("%d lodgers in a home that has none: %v", n, err)
	}
}

// about is the entries about one subject.
func about(m *fixture.Market, subject core.ID) (all []*core.Entry) {
	for _, w := range m.Written() {
		if w.Entry.Subject == subject {
			all = append(all, w.Entry)
		}
	}
	return all
}

// doubting takes every proof as true but a device's.
type doubting struct{ of core.DeviceID }

func (doubting) Founds(*core.Entry) bool { return true }

func (d doubting) ProofHolds(e *core.Entry, _ *core.MemberJoined, _ [32]byte) bool {
	return e.Ref.Device != d.of
}
