package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
)

// TestVoidForAParty bypasses the commands and writes, as a party of the booking, entries that the fold must void.
func TestVoidForAParty(t *testing.T) {
	at := map[string]func(*fixture.Market) core.ID{
		"draft": func(m *fixture.Market) core.ID {
			return m.Lead.Do(bookings.DraftBooking{Room: m.RoomID, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates}).Began[0]
		},
		"requested": func(m *fixture.Market) core.ID { return m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates) },
		"confirmed": func(m *fixture.Market) core.ID { return m.Booked() },
		"first night": func(m *fixture.Market) core.ID {
			id := m.Booked()
			m.AdvanceTo(m.Dates.From + 2)
			return id
		},
		"staying": func(m *fixture.Market) core.ID {
			id := m.Booked()
			m.AdvanceTo(m.Dates.From + 2)
			m.Lead.Do(bookings.MarkArrived{Booking: id, On: m.Dates.From + 1})
			m.AdvanceTo(m.Dates.From + 9)
			return id
		},
		"left early": func(m *fixture.Market) core.ID {
			id := m.Booked()
			m.AdvanceTo(m.Dates.From)
			m.Lead.Do(bookings.MarkArrived{Booking: id})
			m.AdvanceTo(m.Dates.From + 9)
			m.Lead.Do(bookings.MarkLeft{Booking: id, On: m.Dates.From + 5})
			return id
		},
		"cancelled": func(m *fixture.Market) core.ID {
			id := m.Booked()
			m.Lead.Do(bookings.CancelBooking{Booking: id})
			return id
		},
	}
	first, last := fixture.Day(12, 7), fixture.Day(1, 4)
	dates := fixture.Nights(first, last)
	later := core.Instant(fixture.Day(6, 1).Time().Unix())
	type id = core.ID
	for _, c := range []struct {
		name  string
		where string
		fact  func(*fixture.Market, id) core.Fact
		why   string
	}{
		{"confirms what nobody accepted", "requested", func(_ *fixture.Market, b id) core.Fact { return &core.BookingConfirmed{Booking: b} }, "not_accepted"},
		{"cancels what nobody accepted", "requested", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingCancelled{Booking: b, Side: core.SideGuest}
		}, "over"},
		{"cancels on neither side", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingCancelled{Booking: b} }, "invalid"},
		{"confirms twice", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingConfirmed{Booking: b} }, "over"},
		{"withdraws what is confirmed", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingWithdrawn{Booking: b} }, "over"},
		{"sends what was sent", "requested", func(m *fixture.Market, b id) core.Fact {
			return &core.BookingRequested{Booking: b, Facts: m.Booking(b).Facts}
		}, "over"},
		{"sends a draft for another organisation", "draft", func(m *fixture.Market, b id) core.Fact {
			f := m.Booking(b).Facts
			f.GuestOrg = "RA2"
			return &core.BookingRequested{Booking: b, Facts: f}
		}, "invalid"},
		{"sends a draft at a rent of their own", "draft", func(m *fixture.Market, b id) core.Fact {
			f := m.Booking(b).Facts
			f.Week = 1
			return &core.BookingRequested{Booking: b, Facts: f}
		}, "price"},
		{"arrives before it is confirmed", "requested", func(_ *fixture.Market, b id) core.Fact { return &core.BookingArrivedOn{Booking: b, On: first} }, "not_confirmed"},
		{"arrives in the future", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingArrivedOn{Booking: b, On: first} }, "early"},
		{"arrives before the booking begins", "first night", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingArrivedOn{Booking: b, On: first - 1}
		}, "invalid"},
		{"arrives after a cancellation", "cancelled", func(_ *fixture.Market, b id) core.Fact { return &core.BookingArrivedOn{Booking: b, On: first} }, "over"},
		{"does not come, before the day", "confirmed", func(_ *fixture.Market, b id) core.Fact { return &core.BookingNoShowed{Booking: b} }, "early"},
		{"does not come, and has", "staying", func(_ *fixture.Market, b id) core.Fact { return &core.BookingNoShowed{Booking: b} }, "over"},
		{"leaves without having come", "first night", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: first + 1} }, "over"},
		{"leaves before coming", "staying", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: first} }, "invalid"},
		{"leaves after the end", "staying", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: last + 1} }, "invalid"},
		{"leaves in the future", "staying", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: last} }, "early"},
		{"leaves later than the nights were given back", "left early", func(_ *fixture.Market, b id) core.Fact { return &core.BookingLeftOn{Booking: b, On: first + 7} }, "not_held"},
		{"moves nowhere", "confirmed", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingMovedTo{Booking: b, To: b, On: first}
		}, "invalid"},
		{"moves before coming", "staying", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingMovedTo{Booking: b, To: id{1}, On: first}
		}, "invalid"},
		{"moves in the future", "staying", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingMovedTo{Booking: b, To: id{1}, On: last}
		}, "early"},
		{"moves from a request", "requested", func(_ *fixture.Market, b id) core.Fact {
			return &core.BookingMovedTo{Booking: b, To: id{1}, On: first}
		}, "not_confirmed"},
		{"sees a check in the future", "confirmed", func(m *fixture.Market, b id) core.Fact {
			return &core.RightToRentSeen{Booking: b, On: m.Today() + 1, By: m.Lead.Person}
		}, "invalid"},
		{"says that a stranger saw a check", "confirmed", func(m *fixture.Market, b id) core.Fact {
			return &core.RightToRentSeen{Booking: b, On: m.Today(), By: m.Founder.Person}
		}, "invalid"},
		{"sees a check for a draft", "draft", func(m *fixture.Market, b id) core.Fact {
			return &core.RightToRentSeen{Booking: b, On: m.Today(), By: m.Lead.Person}
		}, "not_accepted"},
		{"proposes the same", "confirmed", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: dates, Week: 11000, Deadline: later}
		}, "same"},
		{"proposes no deadline", "confirmed", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: dates, Week: 100}
		}, "invalid"},
		{"proposes a higher rent that was never listed", "confirmed", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: dates, Week: 11001, Deadline: later}
		}, "price"},
		{"proposes to a request", "requested", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: dates, Week: 100, Deadline: later}
		}, "over"},
		{"proposes another first night during the stay", "staying", func(_ *fixture.Market, b id) core.Fact {
			return &core.ChangeProposed{Booking: b, Side: core.SideGuest, Dates: fixture.Nights(first+1, last), Week: 11000, Deadline: later}
		}, "invalid"},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			b := at[c.where](m)
			before := *m.Booking(b)
			ref := m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: c.fact(m, b)})[0]
			v := fixture.VerdictOn(m.World, m.RoomID, ref)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, c.why)
			after := m.Booking(b)
			expect.Equal(t, after.State, before.State) // the booking is unchanged
			expect.Equal(t, after.Held, before.Held)
			expect.Equal(t, after.ArrivedOn, before.ArrivedOn)
			expect.Equal(t, after.LeftOn, before.LeftOn)
			expect.Len(t, after.Trail, len(before.Trail))
		})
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
