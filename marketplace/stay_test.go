package marketplace_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// lodging is a room with a stay that was agreed from the 10th day on, for five nights.
type lodging struct {
	*markettest.World
	t          *testing.T
	host, lead *markettest.Device
	room       marketplace.ID
	booking    marketplace.ID
	from       marketplace.Date
}

func newLodging(t *testing.T) *lodging {
	w := markettest.NewWorld(t)
	l := &lodging{World: w, t: t, host: w.Join("Siân Rees", "RA2", marketplace.RoleHost), lead: w.Join("Tom Price", "RXX", marketplace.RoleLead)}
	l.room = l.host.Room()
	l.booking = l.lead.Booked(l.host, l.room, l.lead.Arrival(), w.Stay(10, 5))
	l.from = w.Today() + 10
	return l
}

// slept is the nights of the room that count, by booking.
func (l *lodging) slept() map[marketplace.ID]int {
	nights := map[marketplace.ID]int{}
	for _, s := range markettest.StaysOf(l.System(), l.Room(l.room), l.Today()) {
		nights[s.Booking] += s.Paid.Nights()
	}
	return nights
}

func (l *lodging) want(nights int) {
	l.t.Helper()
	if got := l.slept()[l.booking]; got != nights {
		l.t.Errorf("%d nights count, not %d", got, nights)
	}
	l.CheckRefold(1, 6)
}

func (l *lodging) refused(d *markettest.Device, c marketplace.Command, code marketplace.Code) {
	l.t.Helper()
	_, err := d.Try(c)
	expect.Equal(l.t, marketplace.CodeOf(err), code, c)
}

func TestWhatReallyHappened(t *testing.T) {
	for name, c := range map[string]struct {
		do     func(l *lodging)
		nights int
		state  marketplace.BookingState
	}{
		"as booked": {func(l *lodging) {
			l.AdvanceTo(l.from)
			l.host.Do(marketplace.MarkArrived{Booking: l.booking})
			l.AdvanceTo(l.from + 5)
			l.host.Do(marketplace.MarkLeft{Booking: l.booking})
		}, 5, marketplace.StateCompleted},
		"came after midnight": {func(l *lodging) {
			l.AdvanceTo(l.from)
			l.Advance(16 * time.Hour) // one in the morning
			l.host.Do(marketplace.MarkArrived{Booking: l.booking})
			l.AdvanceTo(l.from + 6)
		}, 5, marketplace.StateArrived},
		"came a day early, and left as booked": {func(l *lodging) {
			l.AdvanceTo(l.from - 1)
			l.host.Do(marketplace.MarkArrived{Booking: l.booking})
			l.AdvanceTo(l.from + 5)
			l.lead.Do(marketplace.MarkLeft{Booking: l.booking})
		}, 6, marketplace.StateCompleted},
		"left two days late, noted on the third": {func(l *lodging) {
			l.AdvanceTo(l.from)
			l.host.Do(marketplace.MarkArrived{Booking: l.booking})
			l.AdvanceTo(l.from + 8)
			l.host.Do(marketplace.MarkLeft{Booking: l.booking, On: l.from + 7})
		}, 7, marketplace.StateCompleted},
		"left late, put right to early": {func(l *lodging) {
			l.AdvanceTo(l.from)
			l.host.Do(marketplace.MarkArrived{Booking: l.booking})
			l.AdvanceTo(l.from + 8)
			l.host.Do(marketplace.MarkLeft{Booking: l.booking, On: l.from + 7})
			l.lead.Do(marketplace.MarkLeft{Booking: l.booking, On: l.from + 3})
		}, 3, marketplace.StateEndedEarly},
		"marked by mistake": {func(l *lodging) {
			l.AdvanceTo(l.from)
			l.host.Do(marketplace.MarkArrived{Booking: l.booking})
			l.host.Do(marketplace.MarkLeft{Booking: l.booking, On: l.from})
		}, 0, marketplace.StateEndedEarly},
		"the day of arrival put right months later": {func(l *lodging) {
			l.AdvanceTo(l.from + 2)
			l.host.Do(marketplace.MarkArrived{Booking: l.booking, On: l.from + 2})
			l.AdvanceTo(l.from + 5)
			l.host.Do(marketplace.MarkLeft{Booking: l.booking})
			l.AdvanceTo(l.from + 150)
			l.lead.Do(marketplace.MarkArrived{Booking: l.booking, On: l.from})
		}, 5, marketplace.StateCompleted},
		"said not to have come, and had": {func(l *lodging) {
			l.AdvanceTo(l.from + 1)
			l.lead.Do(marketplace.MarkNoShow{Booking: l.booking})
			l.AdvanceTo(l.from + 9)
			l.host.Do(marketplace.MarkArrived{Booking: l.booking, On: l.from})
			l.host.Do(marketplace.MarkLeft{Booking: l.booking, On: l.from + 4})
		}, 4, marketplace.StateNoShow},
		"nothing was said at all until it was over": {func(l *lodging) {
			l.AdvanceTo(l.from + 30)
			l.host.Do(marketplace.MarkArrived{Booking: l.booking, On: l.from})
			l.host.Do(marketplace.MarkLeft{Booking: l.booking, On: l.from + 5})
		}, 5, marketplace.StateCompleted},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLodging(t)
			c.do(l)
			l.want(c.nights)
			if b := l.Booking(l.booking); b.StateAt(l.Instant()) != c.state {
				t.Errorf("it stands at %v", b.StateAt(l.Instant()))
			}
			expect.Len(t, l.Verdicts(l.room), 0)
		})
	}
}

// TestNotedInARequest asks for a bed from the night before on: that night is noted, the others are asked for.
func TestNotedInARequest(t *testing.T) {
	l := newLodging(t)
	arrival := l.lead.Arrival()
	l.AdvanceTo(l.from + 20)
	today := l.Today()
	r := l.lead.Do(marketplace.RequestBooking{Room: l.room, Arrivals: []marketplace.ID{arrival}, Dates: marketplace.Range{From: today - 1, To: today + 3}})
	expect.Len(t, r.Began, 2)
	expect.Equal(t, l.Booking(r.Began[0]).State, marketplace.StateRequested)
	expect.Equal(t, l.Booking(r.Began[0]).Dates, l.Stay(0, 3))
	expect.Equal(t, l.slept()[r.Began[0]], 1)
	l.host.Do(marketplace.MarkLeft{Booking: r.Began[0], On: today - 1}) // it was the wrong room
	expect.Equal(t, l.slept()[r.Began[0]], 0)
	l.refused(l.lead, marketplace.RequestBooking{Room: l.room, Arrivals: []marketplace.ID{arrival}, Dates: marketplace.Range{From: today - 800, To: today - 790}}, marketplace.Invalid)
	l.CheckRefold(2, 6)
}

// TestEachNightOnce has two offline people note different guests for the same night.
func TestEachNightOnce(t *testing.T) {
	l := newLodging(t)
	ada, ben := l.lead.Arrival(), l.Founder.Arrival()
	l.AdvanceTo(l.from + 30)
	night := l.Stay(-3, 1)
	l.lead.Offline()
	first := l.lead.Do(marketplace.RequestBooking{Room: l.room, Arrivals: []marketplace.ID{ada}, Dates: night}).Began[0]
	l.Later()
	second := l.Founder.Do(marketplace.RequestBooking{Room: l.room, Arrivals: []marketplace.ID{ben}, Dates: marketplace.Range{From: night.From - 1, To: night.To + 1}}).Began[0]
	l.lead.Online()
	if got := l.slept(); got[first] != 1 || got[second] != 2 {
		t.Errorf("the nights are %v", got)
	}
	if taken := l.Booking(second).Noted.Taken; len(taken) != 1 || taken[0] != night {
		t.Errorf("somebody else's are %v", taken)
	}
	l.refused(l.lead, marketplace.RequestBooking{Room: l.room, Arrivals: []marketplace.ID{ada}, Dates: night}, marketplace.NotFree)
	l.CheckRefold(3, 10)
}

func TestAnArrivalOutlastsAChangeOfPlanMadeApart(t *testing.T) {
	for name, change := range map[string]func(*planned){
		"cancelled": func(p *planned) { p.host.Do(marketplace.CancelBooking{Booking: p.booking}) },
		"moved":     func(p *planned) { p.host.Do(marketplace.AnswerChange{Booking: p.booking, Agree: true}) },
	} {
		for _, first := range []bool{true, false} {
			p := newPlanned(t)
			p.AdvanceTo(p.dates.From)
			p.lead.Do(marketplace.ProposeChange{Booking: p.booking, Dates: marketplace.Range{From: p.dates.From + 1, To: p.dates.To}})
			p.lead.Offline()
			if p.Later(); first {
				change(p)
			}
			p.Later()
			p.lead.Do(marketplace.MarkArrived{Booking: p.booking})
			if p.Later(); !first {
				change(p)
			}
			p.AdvanceTo(p.dates.From + 3)
			p.lead.Do(marketplace.MarkLeft{Booking: p.booking})
			p.lead.Online()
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
		mistyped marketplace.Date // days after the arrival
		atOnce   bool
	}{
		"at once":              {2, true},
		"later":                {2, false},
		"the day of arrival":   {0, false},
		"the same day at once": {0, true},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLodging(t)
			l.AdvanceTo(l.from)
			l.lead.Offline()
			l.host.Do(marketplace.CancelBooking{Booking: l.booking})
			l.AdvanceTo(l.from + 3)
			l.lead.Do(marketplace.MarkArrived{Booking: l.booking, On: l.from})
			for _, day := range []marketplace.Date{l.from + c.mistyped, l.from + 3} {
				if !c.atOnce {
					l.Later()
				}
				l.lead.Do(marketplace.MarkLeft{Booking: l.booking, On: day})
			}
			l.lead.Online()
			l.AdvanceTo(l.from + 9)
			l.want(3)
		})
	}
}
