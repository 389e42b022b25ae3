package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestNightsFreedWhileTheirKeeperIsAwayCanBeBooked(t *testing.T) {
	c := newCovering(t)
	request := bookings.RequestBooking{Room: c.room, Arrivals: []core.ID{theArrival(t, c.sue, c.clock, "RA2")}, Dates: c.nights(0, 28)}
	booking := do(t, c.sue, request).Began[0]
	do(t, c.sue, bookings.AcceptBooking{Booking: booking})
	do(t, c.sue, bookings.ConfirmBooking{Booking: booking})
	c.shareAll()
	do(t, c.dee, bookings.CancelBooking{Booking: booking, Side: core.SideGuest})
	_, err := c.dee.Do(t.Context(), request)
	expect.Equal(t, core.CodeOf(err), core.NotFree)
	expect.Contains(t, err.Error(), "take over the calendar")
	expect.Len(t, c.tasksAbout(c.dee, "nights_not_released"), 0, "Sue has a day to connect")
	c.clock.runOn(t, 20, c.dee)
	expect.Len(t, c.tasksAbout(c.dee, "nights_not_released"), 1)
	do(t, c.dee, rooms.TakeKeeper{Room: c.room})
	expect.Len(t, c.tasksAbout(c.dee, "nights_not_released"), 0)
	do(t, c.dee, request)
}

func TestAHostWhoLastHeardOfAnUndoneCancellationIsPhoned(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Side: core.SideGuest})
	again := p.do(p.lead, bookings.CorrectBooking{Booking: p.booking, Reinstate: true})
	p.do(p.host, bookings.AcceptBooking{Booking: again})
	p.do(p.lead, bookings.ConfirmBooking{Booking: again})
	calls := func() []notice.Notice {
		return slices.DeleteFunc(sure(p.lead.Notices(t.Context(), again)), func(n notice.Notice) bool { return n.Call == "" })
	}
	expect.Len(t, calls(), 0)
	stale := core.NoticeKey{Person: personAt(t, p.host), Kind: "cancelled", About: p.booking}
	p.do(p.founder, bookings.RecordNotices{{Key: stale, Outcome: core.NoticePhoned}})
	expect.Len(t, calls(), 1)
	expect.Contains(t, calls()[0].Call, "it is going ahead")
	p.do(p.lead, bookings.RecordNotices{{Key: calls()[0].Key, Outcome: core.NoticePhoned}})
	expect.Len(t, calls(), 0)
}

func TestAColleaguesNoteIsShownBeforeAskingOrAccepting(t *testing.T) {
	p := newPlan(t)
	const note = "Away, and the car is off the road"
	p.do(p.founder, diary.Add{About: personAt(t, p.host), Text: note})
	reads := func(s *sqlite.Store, c command.Command) bool {
		return strings.Contains(strings.Join(caution.Load(t.Context(), s, c).Sentences(caution.Read), " "), note)
	}
	later := bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: p.dates.To + 7, To: p.dates.To + 35}}
	accept := bookings.AcceptBooking{Booking: p.do(p.lead, later)}
	inTurn := match.Request{Need: match.Need{Arrival: p.guest, Kind: core.OfferPickup}, Offers: []core.ID{p.offer}}
	for _, c := range []command.Command{
		accept, volunteers.AskVolunteer{Arrival: p.guest, Instead: p.lift().Pairing}, match.AskInTurn{Requests: []match.Request{inTurn}},
	} {
		expect.Equal(t, reads(p.founder, c), true, c)
		expect.Equal(t, reads(p.host, c), false, c)
	}
}
