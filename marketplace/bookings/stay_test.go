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

func TestNightsRecordedForTheWrongGuestCanBeRecordedAgain(t *testing.T) {
	l := fixture.NewLodging(t)
	ada, ben := l.Lead.Arrival(), l.Lead.Arrival()
	l.AdvanceTo(l.From + 30)
	nights := l.Stay(-3, 2)
	wrong := l.Lead.Do(bookings.NoteStay{Room: l.RoomID, Arrivals: []core.ID{ada}, Nights: nights}).Began[0]
	l.Lead.Do(bookings.MarkLeft{Booking: wrong, On: nights.From})
	right := l.Lead.Do(bookings.NoteStay{Room: l.RoomID, Arrivals: []core.ID{ben}, Nights: nights}).Began[0]
	if got := slept(l); got[wrong] != 0 || got[right] != 2 {
		t.Errorf("the nights are %v", got)
	}
	l.CheckRefold(3, 10)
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
