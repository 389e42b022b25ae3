package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// instant lets the host accept at once what the rules cover.
func instant(m *fixture.Market, rules core.RoomRules) core.Ref {
	rules.On = true
	return m.Host.Do(rooms.SetInstantRules{Room: m.RoomID, RoomRules: rules}).Refs[0]
}

func TestInstantAcceptance(t *testing.T) {
	m := fixture.NewMarket(t)
	rules := instant(m, core.RoomRules{For: core.InstantAny, MinNights: 7, MaxNights: 56, NoticeDays: 14, GapDays: 2})
	m.Later()
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	b := m.Booking(id)
	if b.State != core.StateAccepted || b.Held != m.Dates || b.Via != core.ViaRules || b.Consent != rules || b.AcceptedBy != m.Host.Person {
		t.Fatalf("the request stands at %v, via %v, by %v, naming %v", b.State, b.Via, b.AcceptedBy, b.Consent)
	}
	if got, want := fixture.Trail(b), "asked for the room; accepted by the host's rules"; got != want {
		t.Errorf("its history is %q, want %q", got, want)
	}
	told, err := m.Lead.View().Opened(b.Accepted)
	if err != nil || told[core.FieldAddress] == "" {
		t.Errorf("the lead reads %v (%v)", told, err)
	}
	m.Later()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	if got := m.Booking(id).State; got != core.StateConfirmed {
		t.Errorf("confirmed it stands at %v", got)
	}
	m.CheckRefold(1, 10)
}

func TestInstantRulesCover(t *testing.T) {
	cases := []struct {
		name  string
		rules core.RoomRules
		guest string // the organisation that asks
		stay  [2]int // days from today, nights
		edit  func(*rooms.ListRoom)
		want  core.BookingState
	}{
		{"anything", core.RoomRules{For: core.InstantAny}, "RTP", [2]int{35, 28}, nil, core.StateAccepted},
		{"the own organisation's guests", core.RoomRules{}, "RXX", [2]int{35, 28}, nil, core.StateAccepted},
		{"another organisation's guests", core.RoomRules{}, "RTP", [2]int{35, 28}, nil, core.StateRequested},
		{"a stay too short", core.RoomRules{For: core.InstantAny, MinNights: 29}, "RTP", [2]int{35, 28}, nil, core.StateRequested},
		{"a stay just long enough", core.RoomRules{For: core.InstantAny, MinNights: 28, MaxNights: 28}, "RTP", [2]int{35, 28}, nil, core.StateAccepted},
		{"a stay too long", core.RoomRules{For: core.InstantAny, MaxNights: 27}, "RTP", [2]int{35, 28}, nil, core.StateRequested},
		{"notice too short", core.RoomRules{For: core.InstantAny, NoticeDays: 36}, "RTP", [2]int{35, 28}, nil, core.StateRequested},
		{"notice just long enough", core.RoomRules{For: core.InstantAny, NoticeDays: 35}, "RTP", [2]int{35, 28}, nil, core.StateAccepted},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			instant(m, c.rules)
			m.Later()
			by := m.Lead
			if c.guest != "RTP" {
				by = m.Join("Ewa Nowak", c.guest, core.RoleLead)
			}
			id := by.Request(m.RoomID, by.Arrival(), m.Stay(c.stay[0], c.stay[1]))
			if got := m.Booking(id).State; got != c.want {
				t.Errorf("it stands at %v", got)
			}
		})
	}
}

func TestInstantAcceptanceKeepsOffWhatIsTaken(t *testing.T) {
	m := fixture.NewMarket(t)
	// Three ask while the keeper is away: the first is accepted, what overlaps or comes within the gap waits for the host.
	m.Host.Offline()
	first := m.Lead.Request(m.RoomID, m.ArrivalID, m.Stay(35, 7))
	m.Later()
	second := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(40, 7))
	m.Later()
	near := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(43, 7))
	m.Later()
	far := m.Lead.Request(m.RoomID, m.Lead.Arrival(), m.Stay(60, 7))
	m.Host.Online()
	m.Later()
	instant(m, core.RoomRules{For: core.InstantAny, GapDays: 2})
	for id, want := range map[core.ID]core.BookingState{
		first: core.StateAccepted, second: core.StateRequested, near: core.StateRequested, far: core.StateAccepted,
	} {
		if got := m.Booking(id).State; got != want {
			t.Errorf("the stay from %v stands at %v", m.Booking(id).Dates, got)
		}
	}
	m.CheckRefold(1, 10)
}

func TestInstantAcceptanceKeepsTheHomesLimit(t *testing.T) {
	m := fixture.NewMarket(t)
	home := m.Host.Home(func(h *rooms.AddHome) { h.LodgerLimit = 1 })
	var listed []core.ID
	for range 2 {
		room := m.Host.Room(func(c *rooms.ListRoom) { c.Facts.Home = home })
		m.Host.Do(rooms.SetInstantRules{Room: room, RoomRules: core.RoomRules{On: true, For: core.InstantAny}})
		listed = append(listed, room)
	}
	m.Host.Offline() // or the second would be refused before it is sent
	a := m.Lead.Request(listed[0], m.ArrivalID, m.Dates)
	b := m.Lead.Request(listed[1], m.Lead.Arrival(), m.Dates)
	m.Host.Online()
	accepted := 0
	for _, id := range []core.ID{a, b} {
		if m.Booking(id).State == core.StateAccepted {
			accepted++
		}
	}
	if accepted != 1 {
		t.Errorf("%d of two were accepted in a home for one", accepted)
	}
}

func TestRulesEnd(t *testing.T) {
	cases := []struct {
		name string
		end  func(m *fixture.Market)
	}{
		{"the host takes them back", func(m *fixture.Market) { m.Host.Do(rooms.SetInstantRules{Room: m.RoomID}) }},
		{"undone", func(m *fixture.Market) {
			c, ok := command.Undo(rooms.SetInstantRules{Room: m.RoomID, RoomRules: core.RoomRules{On: true}}, command.Receipt{Refs: []core.Ref{{}}, Began: []core.ID{{}}})
			if ok {
				m.Host.Do(c)
			}
		}},
		{"the rent is another than was asked for", func(m *fixture.Market) { m.Host.Do(rooms.PriceRoom{Room: m.RoomID, Week: 11100}) }},
		{"the room is paused", func(m *fixture.Market) { m.Host.Do(rooms.SetListingState{Room: m.RoomID, To: core.RoomPaused}) }},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			instant(m, core.RoomRules{For: core.InstantAny})
			m.Lead.Offline()
			m.Later()
			id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
			c.end(m)
			m.Lead.Online()
			if got := m.Booking(id).State; got != core.StateRequested {
				t.Errorf("it stands at %v", got)
			}
		})
	}
}

// TestAnOlderVersionOfTheRulesCounts: the keeper may not have known of the newer one.
func TestAnOlderVersionOfTheRulesCounts(t *testing.T) {
	m := fixture.NewMarket(t)
	second := m.Host.Second()
	old := instant(m, core.RoomRules{For: core.InstantAny})
	m.Host.Offline() // the keeper
	m.Later()
	second.Do(rooms.SetInstantRules{Room: m.RoomID})
	m.Later()
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
		Booking: id, By: m.Host.Person, Via: core.ViaRules, Consent: old, Deadline: m.Instant() + 3600, Dates: m.Dates,
	}})
	m.Host.Online()
	if b := m.Booking(id); b.State != core.StateAccepted || b.Consent != old {
		t.Errorf("it stands at %v, naming %v", b.State, b.Consent)
	}
	m.CheckRefold(1, 10)
}

func TestAcceptanceByRulesIsVoid(t *testing.T) {
	for name, change := range map[string]func(m *fixture.Market, f *core.KeeperAccepted){
		"without rules": func(_ *fixture.Market, f *core.KeeperAccepted) { f.Via = core.ViaApp },
		"rules that are off": func(m *fixture.Market, f *core.KeeperAccepted) {
			f.Consent = m.Host.Do(rooms.SetInstantRules{Room: m.RoomID}).Refs[0]
		},
		"rules of less": func(m *fixture.Market, f *core.KeeperAccepted) {
			f.Consent = instant(m, core.RoomRules{MaxNights: 3})
		},
		"rules that never were": func(_ *fixture.Market, f *core.KeeperAccepted) { f.Consent.Seq += 1000 },
	} {
		t.Run(name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
			m.Later()
			fact := &core.KeeperAccepted{
				Booking: id, By: m.Host.Person, Via: core.ViaRules, Deadline: m.Instant() + 3600, Dates: m.Dates,
				Consent: instant(m, core.RoomRules{For: core.InstantOwn}),
			}
			change(m, fact)
			m.Host.Write(core.Draft{Subject: m.RoomID, Fact: fact})
			if b := m.Booking(id); b.State != core.StateRequested || !b.AcceptedAt.IsZero() {
				t.Errorf("it stands at %v", b.State)
			}
			m.CheckRefold(1, 4)
		})
	}
}

func TestSetInstantRulesIsRefused(t *testing.T) {
	m := fixture.NewMarket(t, func(c *rooms.ListRoom) { c.Facts.MinNights, c.Facts.MaxNights = 7, 28 })
	cases := []struct {
		name  string
		by    *markettest.Device
		rules core.RoomRules
		want  string
	}{
		{"by a lead", m.Lead, core.RoomRules{}, "Only the host can change this room. If you cannot reach them, ask a coordinator to suspend the listing."},
		{"the wrong way round", m.Host, core.RoomRules{MinNights: 9, MaxNights: 8}, "The minimum number of nights (9) cannot be more than the maximum (8). Change one of them."},
		{"nights below none", m.Host, core.RoomRules{MinNights: -1}, "Enter a number of nights from 1 to 1,200, or leave it empty."},
		{"notice of years", m.Host, core.RoomRules{NoticeDays: 1000}, "Enter a notice period from 0 to 366 days."},
		{"a gap below none", m.Host, core.RoomRules{GapDays: -1}, "Enter the number of days between guests, from 0 to 366."},
		{"for nobody", m.Host, core.RoomRules{For: 9}, "Select which guests to accept automatically."},
		{"shorter than the room is let", m.Host, core.RoomRules{MaxNights: 6}, "This room’s minimum stay is 7 nights, so no request would be accepted automatically. Enter a longer stay."},
		{"longer than the room is let", m.Host, core.RoomRules{MinNights: 29}, "This room’s maximum stay is 28 nights, so no request would be accepted automatically. Enter a shorter stay."},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			c.rules.On = true
			if _, err := c.by.Try(rooms.SetInstantRules{Room: m.RoomID, RoomRules: c.rules}); err == nil || err.Error() != c.want {
				t.Errorf("it says %v", err)
			}
		})
	}
	good := rooms.SetInstantRules{Room: m.RoomID, RoomRules: core.RoomRules{On: true, MinNights: 7, MaxNights: 28, NoticeDays: 14, GapDays: 1}}
	m.Host.Do(good)
	if got, want := m.Room(m.RoomID).Instant.Label(), "Requests are accepted automatically for guests from the host’s organisation, for stays of 7 to 28 nights, if requested at least 14 days in advance, with 1 day between guests"; got != want {
		t.Errorf("the rules read %q", got)
	}
	if again := m.Host.Do(good); len(again.Refs) != 0 {
		t.Error("the same rules were set twice")
	}
	m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: &core.RoomRules{}})
	m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.RoomRules{On: true, For: 7}})
	got := m.Room(m.RoomID).Instant // unauthorised or impossible rules have no effect
	expect.Equal(t, got.RoomRules, good.RoomRules)
	expect.Equal(t, got.By, m.Host.Person)
}

// TestAClaimEndsTheRules: who claims an imported room has not agreed to what its organisation's lead set.
func TestAClaimEndsTheRules(t *testing.T) {
	m := fixture.NewMarket(t)
	room := m.Founder.Room(func(c *rooms.ListRoom) {
		c.Facts.Import, c.Facts.HostOrg, c.Facts.Pending, c.Facts.Guards = [16]byte{7}, "RXX", true, 0
		c.Safety, c.Facts.Shared = rooms.RoomSafety{}, 0
	})
	m.Founder.Do(rooms.SetInstantRules{Room: room, RoomRules: core.RoomRules{On: true}})
	if !m.Room(room).Instant.On {
		t.Fatal("the rules of the organisation are not in force")
	}
	m.Founder.Do(rooms.NameOwner{Room: room, Person: m.Host.Person})
	m.Later()
	m.Host.Do(rooms.ClaimRoom{Room: room, Home: m.Host.Home()})
	if r := m.Room(room); r.Facts.Host != m.Host.Person || r.Instant.On {
		t.Errorf("claimed by %v, the rules of before are in force: %v", r.Facts.Host, r.Instant.On)
	}
}
