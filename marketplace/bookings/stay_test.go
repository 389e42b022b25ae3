package bookings_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestStay(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	first, last := m.Dates.From, m.Dates.To
	try := func(c command.Command, code core.Code, want string) {
		t.Helper()
		_, err := m.Lead.Try(c)
		fixture.ExpectError(t, err, code, want)
	}
	try(bookings.MarkArrived{Booking: id, On: first}, core.Invalid, "7 December 2026 is in the future.")
	try(bookings.MarkNoShow{Booking: id}, core.Refused, "Wait until the first night (7 December 2026)")
	try(bookings.MarkLeft{Booking: id}, core.Refused, "The guest’s arrival has not been recorded.")
	m.AdvanceTo(first + 2)
	try(bookings.MarkArrived{Booking: id, On: first - 800}, core.Invalid, "is more than 2 years ago")
	m.Host.Do(bookings.MarkArrived{Booking: id, On: first + 2})
	m.Lead.Do(bookings.MarkArrived{Booking: id, On: first + 1}) // put right
	if b := m.Booking(id); b.ArrivedOn != first+1 || b.State != core.StateArrived {
		t.Errorf("arrived on %s, %v", b.ArrivedOn.Long(), b.State)
	}
	try(bookings.CancelBooking{Booking: id}, core.Refused, "The guest is recorded as arriving on")
	try(bookings.MarkLeft{Booking: id, On: last}, core.Invalid, "4 January 2027 is in the future.")
	try(bookings.MarkLeft{Booking: id, On: first}, core.Invalid, "arrived on 8 December 2026, so they cannot have left")
	m.AdvanceTo(first + 10)
	m.Host.Do(bookings.MarkLeft{Booking: id, On: first + 9, Reason: core.ReasonFoundOwnHome})
	b := m.Booking(id)
	if b.State != core.StateEndedEarly || b.LeftOn != first+9 || b.Held != (core.Range{From: first, To: first + 9}) {
		t.Errorf("left early it is %v, left on %s, holds %v", b.State, b.LeftOn.Long(), b.Held)
	}
	if r := m.Room(m.RoomID); !r.Free(core.Range{From: first + 9, To: last}) {
		t.Error("the nights after an early departure are not free")
	}
	m.Lead.Do(bookings.MarkLeft{Booking: id, On: first + 8})
	if b := m.Booking(id); b.LeftOn != first+8 || b.Held.To != first+8 {
		t.Errorf("put right, left on %s, holds %v", b.LeftOn.Long(), b.Held)
	}
	m.CheckRefold(1, 10)
}

func TestNoShow(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	m.AdvanceTo(m.Dates.From)
	m.Host.Do(bookings.MarkNoShow{Booking: id})
	if b := m.Booking(id); b.State != core.StateNoShow || b.Held.Nights() > 0 || !m.Room(m.RoomID).Free(m.Dates) {
		t.Errorf("it is %v and holds %v", b.State, b.Held)
	}
	_, err := m.Host.Try(bookings.MarkArrived{Booking: id})
	fixture.ExpectError(t, err, core.Refused, "the booking’s status is “Did not arrive”.")
}

func TestMoveBooking(t *testing.T) {
	t.Run("before the arrival", func(t *testing.T) {
		m := fixture.NewMarket(t)
		id := m.Booked()
		other := m.Founder.Room()
		_, err := m.Lead.Try(bookings.RequestBooking{Room: other, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates})
		fixture.ExpectError(t, err, core.Refused, "already has a room on some of these nights")
		to := m.Lead.Do(bookings.RequestBooking{Room: other, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates, Instead: id}).Began[0]
		_, err = m.Lead.Try(bookings.MoveBooking{Booking: id, To: to})
		fixture.ExpectError(t, err, core.Refused, "has not accepted the request for the new room yet")
		m.Founder.Do(bookings.AcceptBooking{Booking: to})
		m.Lead.Do(bookings.MoveBooking{Booking: id, To: to})
		m.Lead.Do(bookings.ConfirmBooking{Booking: to})
		if b := m.Booking(id); b.State != core.StateMoved || b.MovedTo != to || b.Held.Nights() > 0 {
			t.Errorf("it is %v to %s and holds %v", b.State, b.MovedTo, b.Held)
		}
		if b := m.Booking(to); b.State != core.StateConfirmed {
			t.Errorf("the other is %v", b.State)
		}
	})
	t.Run("during the stay", func(t *testing.T) {
		m := fixture.NewMarket(t)
		id := m.Booked()
		m.AdvanceTo(m.Dates.From)
		m.Lead.Do(bookings.MarkArrived{Booking: id})
		m.AdvanceTo(m.Dates.From + 5)
		other := m.Founder.Room()
		rest := core.Range{From: m.Dates.From + 7, To: m.Dates.To}
		to := m.Lead.Do(bookings.RequestBooking{Room: other, Arrivals: []core.ID{m.ArrivalID}, Dates: rest, Instead: id}).Began[0]
		m.Founder.Do(bookings.AcceptBooking{Booking: to})
		m.Lead.Do(bookings.ConfirmBooking{Booking: to})
		_, err := m.Lead.Try(bookings.MoveBooking{Booking: id, To: to, On: rest.From})
		fixture.ExpectError(t, err, core.Invalid, "Enter the date the guest moved")
		m.AdvanceTo(rest.From)
		_, err = m.Lead.Try(bookings.MoveBooking{Booking: id, To: id})
		fixture.ExpectError(t, err, core.Invalid, "must be a different booking for the same guest")
		m.Lead.Do(bookings.MoveBooking{Booking: id, To: to})
		b := m.Booking(id)
		if b.State != core.StateMoved || b.LeftOn != rest.From || b.Held.To != rest.From {
			t.Errorf("it is %v, left on %s, holds %v", b.State, b.LeftOn.Long(), b.Held)
		}
		stays := markettest.StaysOf(m.System(), m.Room(m.RoomID), m.Dates.To)
		expect.Len(t, stays, 1)
		expect.Equal(t, stays[0].Paid.Nights(), 7)
		m.CheckRefold(1, 5)
	})
}

func TestLateConfirmationIsAConflict(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Lead.Offline()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id}) // in time, but nobody sees it
	m.Advance(73 * time.Hour)
	m.Host.Do(bookings.ReleaseBooking{Booking: id})
	other := m.Founder.Request(m.RoomID, m.Founder.Arrival(), m.Dates)
	m.Host.Do(bookings.AcceptBooking{Booking: other})
	m.Lead.Online()
	b := m.Booking(id)
	if b.State != core.StateConflict || b.Held.Nights() > 0 {
		t.Errorf("confirmed in time and released, it is %v and holds %v", b.State, b.Held)
	}
	if o := m.Booking(other); o.State != core.StateAccepted || o.Held != m.Dates {
		t.Errorf("the second acceptance is %v and holds %v", o.State, o.Held)
	}
	m.Lead.Do(bookings.CancelBooking{Booking: id, Reason: core.ReasonDatesNoLongerFree})
	if b := m.Booking(id); b.State != core.StateCancelled {
		t.Errorf("the conflict ended as %v", b.State)
	}
	m.CheckRefold(1, 10)
}

func TestReleaseElsewhereYieldsToAConfirmation(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop := m.Host.Second()
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Lead.Offline()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	m.Advance(73 * time.Hour)
	m.Host.Offline() // the keeper is off; the host gives the nights back at the laptop
	laptop.Do(bookings.ReleaseBooking{Booking: id})
	if s := m.Booking(id).State; s != core.StateExpired {
		t.Errorf("given back it is %v", s)
	}
	m.Lead.Online() // before the keeper has let go of them
	m.Host.Online()
	b := m.Booking(id)
	if b.State != core.StateConfirmed || b.Held != m.Dates {
		t.Errorf("confirmed in time after all, it is %v and holds %v", b.State, b.Held)
	}
	m.CheckRefold(1, 10)
}

func TestWithdrawalThatTheKeeperDidNotSee(t *testing.T) {
	m := fixture.NewMarket(t)
	colleague := m.Join("Ana Costa", "RTP", core.RoleLead)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	colleague.Offline()
	colleague.Do(bookings.WithdrawBooking{Booking: id})
	m.Later()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	colleague.Online()
	if b := m.Booking(id); b.State != core.StateConfirmed || b.Held != m.Dates {
		t.Errorf("confirmed, and withdrawn before it was accepted, it is %v and holds %v", b.State, b.Held)
	}
	m.CheckRefold(1, 10)
}

func TestDeclineYieldsToTheKeeper(t *testing.T) {
	m := fixture.NewMarket(t)
	theirLead := m.Join("Ana Costa", "RXX", core.RoleLead)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	theirLead.Offline()
	theirLead.Do(bookings.DeclineBooking{Booking: id})
	m.Later()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	theirLead.Online()
	if b := m.Booking(id); b.State != core.StateConfirmed {
		t.Errorf("declined elsewhere without knowing, it is %v", b.State)
	}
	m.CheckRefold(1, 10)
}

// TestRevocationFreesNoNights is about what a revocation must not do: the guest is on the way.
func TestRevocationFreesNoNights(t *testing.T) {
	for _, c := range []struct {
		name string
		who  func(*fixture.Market) core.DeviceID
		want core.BookingState
	}{
		{"of the lead who asked", func(m *fixture.Market) core.DeviceID { return m.Lead.ID }, core.StateAccepted},
		{"of the keeper", func(m *fixture.Market) core.DeviceID { return m.Host.ID }, core.StateAccepted},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
			m.Later()
			m.Host.Do(bookings.AcceptBooking{Booking: id})
			m.Later()
			m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberRevoked{Device: c.who(m), LastGood: 1}})
			b := m.Booking(id)
			if b.State != c.want || b.Held != m.Dates {
				t.Errorf("it is %v and holds %v", b.State, b.Held)
			}
			m.CheckRefold(1, 5)
		})
	}
}

// TestCapThatLosesItsEffect is about a coordinator whose computer is revoked from before the cap was set: what was
// listed under it needs a rent again, and what was booked stays booked.
func TestCapThatLosesItsEffect(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	coordinator := w.Join("Ewa Nowak", "RA2", core.RoleCoordinator)
	coordinator.Do(rooms.SetCap{Percent: 95, From: w.Today(), Areas: markettest.Areas(), Source: "a test"})
	id := host.Room(func(c *rooms.ListRoom) { c.Week = 12000 })
	dates := w.Stay(35, 28)
	booking := lead.Booked(host, id, lead.Arrival(), dates)
	asked := lead.Request(id, lead.Arrival(), w.Stay(100, 10))
	w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: coordinator.ID, LastGood: 1}})
	r := w.Room(id)
	if r.State != core.RoomDraft || r.Week != 0 {
		t.Errorf("the room is %v at %s", r.State, r.Week.Week())
	}
	if b := w.Booking(booking); b.State != core.StateConfirmed || b.Held != dates || b.Week != 12000 {
		t.Errorf("the booking is %v at %s and holds %v", b.State, b.Week.Week(), b.Held)
	}
	for _, ref := range []core.Ref{r.Text, {Device: lead.ID, Seq: w.Booking(booking).Began.Seq}} {
		expect.Equal(t, fixture.VerdictOn(w, id, ref).Outcome, core.Waiting, ref.Seq)
	}
	if _, ok := r.BookingByID(asked); ok {
		t.Error("a request that nobody accepted is still there")
	}
	w.CheckRefold(1, 5)
	host.Do(rooms.PriceRoom{Room: id, Week: 11000})
	host.Do(bookings.MoveRoom{Room: id, To: core.RoomLive})
	if r := w.Room(id); r.State != core.RoomLive || r.Week != 11000 {
		t.Errorf("priced again the room is %v at %s", r.State, r.Week.Week())
	}
	w.CheckRefold(2, 5)
}

func TestHostileEntriesOnABooking(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	stranger := m.Join("Eve", "RA2", core.RoleLead|core.RoleHost)
	facts := m.Booking(id).Facts
	dates := m.Stay(200, 20)
	deadline := m.Instant() + 1000
	for _, c := range []struct {
		name string
		fact core.Fact
		want string
	}{
		{"accepts for the keeper", &core.KeeperAccepted{Booking: id, By: stranger.Person, Deadline: deadline, Dates: m.Dates}, "not_keeper"},
		{"releases for the keeper", &core.KeeperReleased{Booking: id}, "not_keeper"},
		{"changes for the keeper", &core.KeeperChanged{Change: core.ID{1}, Booking: id, Dates: dates}, "not_keeper"},
		{"consents for the host", &core.BookingConsented{Booking: id}, "not_allowed"},
		{"declines for the host", &core.BookingDeclined{Booking: id}, "not_allowed"},
		{"withdraws for the lead", &core.BookingWithdrawn{Booking: id}, "not_allowed"},
		{"confirms for the lead", &core.BookingConfirmed{Booking: id}, "not_allowed"},
		{"cancels for the lead", &core.BookingCancelled{Booking: id, Side: core.SideGuest}, "not_allowed"},
		{"cancels for nobody", &core.BookingCancelled{Booking: id, Side: 7}, "not_allowed"},
		{"marks an arrival", &core.BookingArrivedOn{Booking: id, On: m.Dates.From}, "not_allowed"},
		{"asks for another organisation", &core.BookingRequested{Facts: facts}, "not_allowed"},
		{"asks at a rent of their own", &core.BookingRequested{Facts: func() core.BookingFacts {
			f := facts
			f.GuestOrg, f.Week, f.Lead = "RA2", 100, stranger.Person
			return f
		}()}, "price"},
		{"sends a request for nobody", &core.BookingRequested{Facts: core.BookingFacts{GuestOrg: "RA2", Dates: dates, Week: 11000, Deadline: deadline}}, "invalid"},
		{"proposes a change", &core.ChangeProposed{Booking: id, Side: core.SideGuest, Dates: dates, Week: 11000, Deadline: deadline}, "not_allowed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			ref := stranger.Write(core.Draft{Subject: m.RoomID, Fact: c.fact})[0]
			v := fixture.VerdictOn(m.World, m.RoomID, ref)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, c.want)
			b := m.Booking(id)
			expect.Equal(t, b.State, core.StateRequested)
			expect.AtMost(t, b.Held.Nights(), 0)
			expect.Len(t, m.Room(m.RoomID).Bookings, 1)
		})
	}
	t.Run("a booking that has not arrived", func(t *testing.T) {
		ref := m.Lead.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConfirmed{Booking: core.ID{8}}})[0]
		v := fixture.VerdictOn(m.World, m.RoomID, ref)
		expect.Equal(t, v.Outcome, core.Waiting)
		expect.Equal(t, v.Why, "booking")
	})
	t.Run("a keeper takes nights for a request that has not arrived", func(t *testing.T) {
		ref := m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
			Booking: core.ID{8}, By: m.Host.Person, Deadline: deadline, Dates: dates,
		}})[0]
		v := fixture.VerdictOn(m.World, m.RoomID, ref)
		expect.Equal(t, v.Outcome, core.Waiting)
		expect.Equal(t, v.Why, "booking")
		if m.Room(m.RoomID).Free(dates) {
			t.Error("the nights are free")
		}
	})
	t.Run("a keeper accepts twice", func(t *testing.T) {
		m.Host.Do(bookings.AcceptBooking{Booking: id})
		other := m.Founder.Request(m.RoomID, m.Founder.Arrival(), m.Stay(300, 5))
		for _, c := range []struct {
			booking core.ID
			dates   core.Range
			want    string
		}{{id, m.Dates, "answered"}, {other, m.Dates, "not_free"}} {
			ref := m.Host.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
				Booking: c.booking, By: m.Host.Person, Deadline: deadline, Dates: c.dates,
			}})[0]
			v := fixture.VerdictOn(m.World, m.RoomID, ref)
			expect.Equal(t, v.Outcome, core.Void)
			expect.Equal(t, v.Why, c.want)
		}
	})
	m.CheckRefold(1, 10)
}

// slept is the nights of the room that count, by booking.
func slept(l *fixture.Lodging) map[core.ID]int {
	nights := map[core.ID]int{}
	for _, s := range markettest.StaysOf(l.System(), l.Room(l.RoomID), l.Today()) {
		nights[s.Booking] += s.Paid.Nights()
	}
	return nights
}

func want(l *fixture.Lodging, nights int) {
	l.T.Helper()
	if got := slept(l)[l.BookingID]; got != nights {
		l.T.Errorf("%d nights count, not %d", got, nights)
	}
	l.CheckRefold(1, 6)
}

func TestWhatReallyHappened(t *testing.T) {
	for name, c := range map[string]struct {
		do     func(l *fixture.Lodging)
		nights int
		state  core.BookingState
	}{
		"as booked": {func(l *fixture.Lodging) {
			l.AdvanceTo(l.From)
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID})
			l.AdvanceTo(l.From + 5)
			l.Host.Do(bookings.MarkLeft{Booking: l.BookingID})
		}, 5, core.StateCompleted},
		"came after midnight": {func(l *fixture.Lodging) {
			l.AdvanceTo(l.From)
			l.Advance(16 * time.Hour) // one in the morning
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID})
			l.AdvanceTo(l.From + 6)
		}, 5, core.StateArrived},
		"came a day early, and left as booked": {func(l *fixture.Lodging) {
			l.AdvanceTo(l.From - 1)
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID})
			l.AdvanceTo(l.From + 5)
			l.Lead.Do(bookings.MarkLeft{Booking: l.BookingID})
		}, 6, core.StateCompleted},
		"left two days late, noted on the third": {func(l *fixture.Lodging) {
			l.AdvanceTo(l.From)
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID})
			l.AdvanceTo(l.From + 8)
			l.Host.Do(bookings.MarkLeft{Booking: l.BookingID, On: l.From + 7})
		}, 7, core.StateCompleted},
		"left late, put right to early": {func(l *fixture.Lodging) {
			l.AdvanceTo(l.From)
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID})
			l.AdvanceTo(l.From + 8)
			l.Host.Do(bookings.MarkLeft{Booking: l.BookingID, On: l.From + 7})
			l.Lead.Do(bookings.MarkLeft{Booking: l.BookingID, On: l.From + 3})
		}, 3, core.StateEndedEarly},
		"marked by mistake": {func(l *fixture.Lodging) {
			l.AdvanceTo(l.From)
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID})
			l.Host.Do(bookings.MarkLeft{Booking: l.BookingID, On: l.From})
		}, 0, core.StateEndedEarly},
		"the day of arrival put right months later": {func(l *fixture.Lodging) {
			l.AdvanceTo(l.From + 2)
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID, On: l.From + 2})
			l.AdvanceTo(l.From + 5)
			l.Host.Do(bookings.MarkLeft{Booking: l.BookingID})
			l.AdvanceTo(l.From + 150)
			l.Lead.Do(bookings.MarkArrived{Booking: l.BookingID, On: l.From})
		}, 5, core.StateCompleted},
		"said not to have come, and had": {func(l *fixture.Lodging) {
			l.AdvanceTo(l.From + 1)
			l.Lead.Do(bookings.MarkNoShow{Booking: l.BookingID})
			l.AdvanceTo(l.From + 9)
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID, On: l.From})
			l.Host.Do(bookings.MarkLeft{Booking: l.BookingID, On: l.From + 4})
		}, 4, core.StateNoShow},
		"nothing was said at all until it was over": {func(l *fixture.Lodging) {
			l.AdvanceTo(l.From + 30)
			l.Host.Do(bookings.MarkArrived{Booking: l.BookingID, On: l.From})
			l.Host.Do(bookings.MarkLeft{Booking: l.BookingID, On: l.From + 5})
		}, 5, core.StateCompleted},
	} {
		t.Run(name, func(t *testing.T) {
			l := fixture.NewLodging(t)
			c.do(l)
			want(l, c.nights)
			if b := l.Booking(l.BookingID); b.StateAt(l.Instant()) != c.state {
				t.Errorf("it stands at %v", b.StateAt(l.Instant()))
			}
			expect.Len(t, l.Verdicts(l.RoomID), 0)
		})
	}
}

// TestNotedInARequest asks for a bed from the night before on: that night is noted, the others are asked for.
func TestNotedInARequest(t *testing.T) {
	l := fixture.NewLodging(t)
	arrival := l.Lead.Arrival()
	l.AdvanceTo(l.From + 20)
	today := l.Today()
	r := l.Lead.Do(bookings.RequestBooking{Room: l.RoomID, Arrivals: []core.ID{arrival}, Dates: core.Range{From: today - 1, To: today + 3}})
	expect.Len(t, r.Began, 2)
	expect.Equal(t, l.Booking(r.Began[0]).State, core.StateRequested)
	expect.Equal(t, l.Booking(r.Began[0]).Dates, l.Stay(0, 3))
	expect.Equal(t, slept(l)[r.Began[0]], 1)
	l.Host.Do(bookings.MarkLeft{Booking: r.Began[0], On: today - 1}) // it was the wrong room
	expect.Equal(t, slept(l)[r.Began[0]], 0)
	l.Refused(l.Lead, bookings.RequestBooking{Room: l.RoomID, Arrivals: []core.ID{arrival}, Dates: core.Range{From: today - 800, To: today - 790}}, core.Invalid)
	l.CheckRefold(2, 6)
}

// TestEachNightOnce has two offline people note different guests for the same night.
func TestEachNightOnce(t *testing.T) {
	l := fixture.NewLodging(t)
	ada, ben := l.Lead.Arrival(), l.Founder.Arrival()
	l.AdvanceTo(l.From + 30)
	night := l.Stay(-3, 1)
	l.Lead.Offline()
	first := l.Lead.Do(bookings.RequestBooking{Room: l.RoomID, Arrivals: []core.ID{ada}, Dates: night}).Began[0]
	l.Later()
	second := l.Founder.Do(bookings.RequestBooking{Room: l.RoomID, Arrivals: []core.ID{ben}, Dates: core.Range{From: night.From - 1, To: night.To + 1}}).Began[0]
	l.Lead.Online()
	if got := slept(l); got[first] != 1 || got[second] != 2 {
		t.Errorf("the nights are %v", got)
	}
	if taken := l.Booking(second).Noted.Taken; len(taken) != 1 || taken[0] != night {
		t.Errorf("somebody else's are %v", taken)
	}
	l.Refused(l.Lead, bookings.RequestBooking{Room: l.RoomID, Arrivals: []core.ID{ada}, Dates: night}, core.NotFree)
	l.CheckRefold(3, 10)
}

func TestAnArrivalOutlastsAChangeOfPlanMadeApart(t *testing.T) {
	for name, change := range map[string]func(*fixture.Planned){
		"cancelled": func(p *fixture.Planned) { p.Host.Do(bookings.CancelBooking{Booking: p.BookingID}) },
		"moved":     func(p *fixture.Planned) { p.Host.Do(bookings.AnswerChange{Booking: p.BookingID, Agree: true}) },
	} {
		for _, first := range []bool{true, false} {
			p := fixture.NewPlanned(t)
			p.AdvanceTo(p.Dates.From)
			p.Lead.Do(bookings.ProposeChange{Booking: p.BookingID, Dates: core.Range{From: p.Dates.From + 1, To: p.Dates.To}})
			p.Lead.Offline()
			if p.Later(); first {
				change(p)
			}
			p.Later()
			p.Lead.Do(bookings.MarkArrived{Booking: p.BookingID})
			if p.Later(); !first {
				change(p)
			}
			p.AdvanceTo(p.Dates.From + 3)
			p.Lead.Do(bookings.MarkLeft{Booking: p.BookingID})
			p.Lead.Online()
			nights := 0
			for _, s := range markettest.StaysOf(p.System(), p.Room(p.RoomIDs()[0]), p.Today()+9) {
				nights += s.Paid.Nights()
			}
			if nights != 3 {
				t.Errorf("%s, before the arrival %v: got %d nights, want 3", name, first, nights)
			}
		}
	}
}

func TestALeavingDateIsCorrectedApartFromACancellation(t *testing.T) {
	for name, c := range map[string]struct {
		mistyped core.Date // days after the arrival
		atOnce   bool
	}{
		"at once":              {2, true},
		"later":                {2, false},
		"the day of arrival":   {0, false},
		"the same day at once": {0, true},
	} {
		t.Run(name, func(t *testing.T) {
			l := fixture.NewLodging(t)
			l.AdvanceTo(l.From)
			l.Lead.Offline()
			l.Host.Do(bookings.CancelBooking{Booking: l.BookingID})
			l.AdvanceTo(l.From + 3)
			l.Lead.Do(bookings.MarkArrived{Booking: l.BookingID, On: l.From})
			for _, day := range []core.Date{l.From + c.mistyped, l.From + 3} {
				if !c.atOnce {
					l.Later()
				}
				l.Lead.Do(bookings.MarkLeft{Booking: l.BookingID, On: day})
			}
			l.Lead.Online()
			l.AdvanceTo(l.From + 9)
			want(l, 3)
		})
	}
}
