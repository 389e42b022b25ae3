package rooms_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// without is a view of a computer that lacks an entry about a room: it is late, or it is lost.
type without struct {
	command.View
	room *core.Room
	lost []core.ID
}

func (w without) Room(core.ID) (*core.Room, error) { return w.room, nil }

func (w without) RoomOfBooking(core.ID) (*core.Room, error) { return w.room, nil }

func (w without) Lost([]core.ID) []core.ID { return w.lost }

// TestNightsOfALostRequest: while a request may be late its nights are the guest's; once it is lost the host opens them.
func TestNightsOfALostRequest(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	other := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(300, 3))
	r, _ := m.FoldWithout(id)
	if want := []core.Unasked{{Booking: id, Nights: m.Dates}}; !slices.Equal(r.Unasked, want) || r.Free(m.Dates) {
		t.Fatalf("the calendar holds %+v", r.Unasked)
	}
	b, _ := r.BookingByID(other)
	b.Facts.Dates = m.Dates // as asked by somebody who knew nothing of it
	some := core.Range{From: m.Dates.From + 2, To: m.Dates.From + 4}
	opened := rooms.OpenDates{Room: m.RoomID, Ranges: []core.Range{some}}
	accepted := bookings.AcceptBooking{Booking: other}
	for name, c := range map[string]command.Command{"open": opened, "accept": accepted} {
		if _, err := c.Decide(without{m.Host.View(), r, nil}); core.CodeOf(err) != core.NotFree {
			t.Errorf("%s: while the request may be late: %v", name, err)
		}
	}
	lost := without{m.Host.View(), r, []core.ID{id}}
	drafts, err := accepted.Decide(lost)
	expect.NoError(t, err) // not accepted for another guest
	expect.Len(t, drafts, 2)
	expect.Equal(t, drafts[0].Fact.Kind(), "keeper.released")
	expect.Equal(t, drafts[1].Fact.Kind(), "keeper.accepted")
	drafts, err = opened.Decide(lost)
	if err != nil {
		t.Fatal(err)
	}
	entries := fixture.EntriesOf(m, m.Host, drafts)
	r, verdicts := m.FoldWithout(id, entries...)
	if len(r.Unasked) > 0 || !r.Free(some) || r.Free(core.Range{From: some.From - 1, To: some.From}) || r.Free(core.Range{From: some.To, To: some.To + 1}) {
		t.Errorf("opened, the calendar holds %+v and blocks %v", r.Unasked, r.Blocks)
	}
	for _, v := range verdicts {
		if slices.ContainsFunc(entries, func(e *core.Entry) bool { return e.Ref == v.Ref }) {
			t.Errorf("the verdict on what was opened is %+v", v)
		}
	}
	if undo, ok := command.Undo(opened, command.Receipt{
		Refs: []core.Ref{entries[0].Ref, entries[1].Ref, entries[2].Ref}, Began: make([]core.ID, 3),
	}); !ok {
		t.Error("it cannot be undone")
	} else if drafts, err := undo.Decide(without{m.Host.View(), r, nil}); err != nil || len(drafts) != 1 {
		t.Errorf("undone it is %+v (%v)", drafts, err)
	}
}

// TestKeeperLetsGoOfALostRequest when another device asks to open its nights or consents to another guest.
func TestKeeperLetsGoOfALostRequest(t *testing.T) {
	for _, c := range []struct {
		name string
		asks func(*fixture.Market, *markettest.Device) core.Fact
		want string
	}{
		{"open", func(m *fixture.Market, _ *markettest.Device) core.Fact {
			return &core.RoomBlockAsked{Ranges: []core.Range{m.Dates}, Open: true}
		}, "keeper.opened"},
		{"yes", func(m *fixture.Market, _ *markettest.Device) core.Fact {
			facts := m.Booking(m.Room(m.RoomID).Bookings[0].ID).Facts
			facts.People = []core.ID{m.Lead.Arrival()}
			ref := m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingRequested{Facts: facts}})[0]
			return &core.BookingConsented{Booking: core.SubjectOf(ref)}
		}, "keeper.accepted"},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			phone := m.Host.Second()
			id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
			m.Later()
			m.Host.Do(bookings.AcceptBooking{Booking: id})
			m.Later()
			fact := c.asks(m, phone)
			asked := fixture.EntriesOf(m, phone, []core.Draft{{Subject: m.RoomID, Fact: fact}})
			r, _ := m.FoldWithout(id, asked...)
			due, err := duty.OfRoom(without{m.Host.View(), r, nil}, r)
			expect.NoError(t, err) // while the request may still arrive
			expect.Equal(t, slices.ContainsFunc(due, func(d core.Draft) bool { return d.Fact.Kind() == "keeper.released" }), false)
			for range 2 {
				due, err = duty.OfRoom(without{m.Host.View(), r, []core.ID{id}}, r)
				expect.NoError(t, err)
				expect.Len(t, due, 1)
				asked = append(asked, fixture.EntriesOf(m, m.Host, due)...)
				asked[len(asked)-1].Ref.Seq += uint64(len(asked))
				asked[len(asked)-1].Clock += core.Clock(len(asked))
				r, _ = m.FoldWithout(id, asked...)
			}
			if got := asked[len(asked)-1].Kind; got != c.want || len(r.Unasked) > 0 {
				t.Errorf("then the keeper does %s, and holds %+v", got, r.Unasked)
			}
		})
	}
}

func TestBornPast(t *testing.T) {
	device, other := core.DeviceID{1}, core.DeviceID{2}
	at := func(d core.DeviceID, seq uint64) core.ID {
		return core.SubjectOf(core.Ref{Device: d, Seq: seq})
	}
	ids := []core.ID{at(device, 7), at(device, 8), at(device, 40_000), at(other, 9)}
	if got, want := rooms.BornPast(ids, device, 7), []core.ID{ids[1], ids[2]}; !slices.Equal(got, want) {
		t.Errorf("past entry 7 were born %v, want %v", got, want)
	}
}

// TestDraftWhoseSendingIsLost: the guest's side still has the draft, and resolves its nights.
func TestDraftWhoseSendingIsLost(t *testing.T) {
	for _, c := range []struct {
		name string
		then func(core.ID) command.Command
		want core.BookingState
		due  int
	}{
		{"sent again", func(id core.ID) command.Command { return bookings.RequestBooking{Booking: id} }, core.StateAccepted, 0},
		{"withdrawn", func(id core.ID) command.Command { return bookings.WithdrawBooking{Booking: id} }, core.StateWithdrawn, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			id := m.Lead.Do(bookings.DraftBooking{Room: m.RoomID, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates}).Began[0]
			sent := m.Lead.Do(bookings.RequestBooking{Booking: id}).Began[0]
			m.Later()
			m.Host.Do(bookings.AcceptBooking{Booking: id})
			r, _ := m.FoldWithout(sent)
			drafts, err := c.then(id).Decide(without{m.Lead.View(), r, nil})
			if err != nil {
				t.Fatal(err)
			}
			r, _ = m.FoldWithout(sent, fixture.EntriesOf(m, m.Lead, drafts)...)
			b, _ := r.BookingByID(id)
			due := bookings.KeeperDuties(r, m.Host.ID, m.Instant())
			expect.Equal(t, b.State, c.want)
			expect.Equal(t, b.Held, m.Dates)
			expect.Len(t, due, c.due)
		})
	}
}

// What the old keeper accepted once it had let go of a lost request is honoured by the new one.
func TestClaimOverLostNights(t *testing.T) {
	m := fixture.NewMarket(t)
	lost := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	m.Host.Do(bookings.AcceptBooking{Booking: lost})
	m.Later()
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID}) // as far as the first acceptance
	m.Later()
	facts := m.Booking(lost).Facts
	facts.People = []core.ID{m.Lead.Arrival()}
	again := core.SubjectOf(m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingRequested{Facts: facts}})[0])
	m.Later()
	r, _ := m.FoldWithout(lost, fixture.EntriesOf(m, m.Host, []core.Draft{
		{Subject: m.RoomID, Fact: &core.KeeperReleased{Booking: lost}},
		{Subject: m.RoomID, Fact: &core.KeeperAccepted{Booking: again, By: m.Host.Person, Deadline: m.Instant() + 36000, Dates: m.Dates}},
	})...)
	due, err := duty.OfRoom(without{m.Founder.View(), r, []core.ID{lost}}, r)
	if err != nil || len(due) == 0 {
		t.Fatal("nothing is due", err)
	}
	_, ok := due[0].Fact.(*core.KeeperReleased)
	expect.Equal(t, ok, true)
}

// Nights are released for a consent that can be accepted, but not if a late request blocks it.
func TestLostNightsStayWhereAnotherRequestIsLate(t *testing.T) {
	m := fixture.NewMarket(t)
	half := m.Dates.From + 10
	lost := m.Lead.Request(m.RoomID, m.ArrivalID, core.Range{From: m.Dates.From, To: half})
	late := m.Lead.Request(m.RoomID, m.Lead.Arrival(), core.Range{From: half, To: m.Dates.To})
	m.Later()
	m.Host.Do(bookings.AcceptBooking{Booking: lost})
	m.Host.Do(bookings.AcceptBooking{Booking: late})
	m.Later()
	facts := m.Booking(lost).Facts
	facts.Dates, facts.People = m.Dates, []core.ID{m.Lead.Arrival()}
	again := core.SubjectOf(m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingRequested{Facts: facts}})[0])
	var here []*core.Entry
	for _, w := range m.Written() {
		if id := core.SubjectOf(w.Entry.Ref); w.Entry.Subject == m.RoomID && id != lost && id != late {
			here = append(here, w.Entry)
		}
	}
	yes := fixture.EntriesOf(m, m.Host.Second(), []core.Draft{{Subject: m.RoomID, Fact: &core.BookingConsented{Booking: again}}})
	r, _ := core.FoldRoom(m.System(), append(here, yes...))
	due, err := duty.OfRoom(without{m.Host.View(), r, []core.ID{lost}}, r)
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range due {
		if _, ok := d.Fact.(*core.KeeperReleased); ok {
			t.Error("nights are let go of for a yes that cannot be taken")
		}
	}
}

// However much a hostile host held, what a keeper writes of it fits into entries.
func TestLettingGoOfMuch(t *testing.T) {
	m := fixture.NewMarket(t)
	var drafts []core.Draft
	var open []core.Range
	var ids []core.ID
	for i := range 6000 {
		from := core.MinDate + core.Date(5*i)
		ids = append(ids, core.ID{1, byte(i), byte(i >> 8)})
		drafts = append(drafts, core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
			Booking: ids[i], By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: core.Range{From: from, To: from + 2},
		}})
		open = append(open, core.Range{From: from, To: from + 1})
	}
	for part := range slices.Chunk(open, 4000) {
		drafts = append(drafts, core.Draft{Subject: m.RoomID, Fact: &core.RoomBlockAsked{Ranges: part, Open: true}})
	}
	r, _ := m.FoldWithout(core.ID{}, fixture.EntriesOf(m, m.Host, drafts)...)
	due, err := duty.OfRoom(without{m.Host.View(), r, ids}, r)
	if err != nil || len(due) < len(ids)+2 {
		t.Fatalf("%d entries are due: %v", len(due), err)
	}
	for _, d := range due {
		if b, ok := d.Fact.(*core.KeeperBlocked); ok && len(b.Ranges) > 4096 {
			t.Errorf("an entry of %d ranges: a list holds 4,096", len(b.Ranges))
		}
	}
}

// TestBornPastAmongMany looks for as many ids as a hostile keeper may hold nights for.
func TestBornPastAmongMany(t *testing.T) {
	device := core.DeviceID{1}
	ids := make([]core.ID, 200_000)
	for i := range ids {
		ids[i] = core.SubjectOf(core.Ref{Device: core.DeviceID{2}, Seq: uint64(i + 1)})
	}
	last := core.SubjectOf(core.Ref{Device: device, Seq: 7 + 1<<16})
	ids[len(ids)-1], ids[0] = last, last
	if got := rooms.BornPast(ids, device, 7); len(got) != 1 || got[0] != last {
		t.Errorf("among many, and one of them twice, were born %v", got)
	}
}
