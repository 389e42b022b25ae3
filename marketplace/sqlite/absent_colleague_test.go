package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite"
)

func TestNightsFreedWhileTheirKeeperIsAwayCanBeBooked(t *testing.T) {
	c := newCovering(t)
	request := m.RequestBooking{Room: c.room, Arrivals: []m.ID{arrival(t, c.sue, c.clock, "RA2")}, Dates: c.nights(0, 28)}
	booking := do(t, c.sue, request).Began[0]
	do(t, c.sue, m.AcceptBooking{Booking: booking})
	do(t, c.sue, m.ConfirmBooking{Booking: booking})
	c.shareAll()
	do(t, c.dee, m.CancelBooking{Booking: booking, Side: m.SideGuest})
	_, err := c.dee.Do(t.Context(), request)
	expect.Equal(t, m.CodeOf(err), m.NotFree)
	expect.Contains(t, err.Error(), "take over the calendar")
	expect.Len(t, c.tasksAbout(c.dee, "nights_not_released"), 0, "Sue has a day to connect")
	c.clock.runOn(t, 20, c.dee)
	expect.Len(t, c.tasksAbout(c.dee, "nights_not_released"), 1)
	do(t, c.dee, m.TakeKeeper{Room: c.room})
	expect.Len(t, c.tasksAbout(c.dee, "nights_not_released"), 0)
	do(t, c.dee, request)
}

func TestAHostWhoLastHeardOfAnUndoneCancellationIsPhoned(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, m.CancelBooking{Booking: p.booking, Side: m.SideGuest})
	again := p.do(p.lead, m.CorrectBooking{Booking: p.booking, Reinstate: true})
	p.do(p.host, m.AcceptBooking{Booking: again})
	p.do(p.lead, m.ConfirmBooking{Booking: again})
	calls := func() []notice.Notice {
		return slices.DeleteFunc(sure(p.lead.Notices(t.Context(), again)), func(n notice.Notice) bool { return n.Call == "" })
	}
	expect.Len(t, calls(), 0)
	stale := m.NoticeKey{Person: personAt(t, p.host), Kind: "cancelled", About: p.booking}
	p.do(p.founder, m.RecordNotices{{Key: stale, Outcome: m.NoticePhoned}})
	expect.Len(t, calls(), 1)
	expect.Contains(t, calls()[0].Call, "it is going ahead")
	p.do(p.lead, m.RecordNotices{{Key: calls()[0].Key, Outcome: m.NoticePhoned}})
	expect.Len(t, calls(), 0)
}

func TestAColleaguesNoteIsShownBeforeAskingOrAccepting(t *testing.T) {
	p := newPlan(t)
	const note = "Away, and the car is off the road"
	p.do(p.founder, diary.Add{About: personAt(t, p.host), Text: note})
	reads := func(s *sqlite.Store, c m.Command) bool {
		return strings.Contains(strings.Join(caution.Load(t.Context(), s, c).Sentences(caution.Read), " "), note)
	}
	later := m.RequestBooking{Room: p.room, Arrivals: []m.ID{p.guest}, Dates: m.Range{From: p.dates.To + 7, To: p.dates.To + 35}}
	accept := m.AcceptBooking{Booking: p.do(p.lead, later)}
	inTurn := match.Request{Need: match.Need{Arrival: p.guest, Kind: m.OfferPickup}, Offers: []m.ID{p.offer}}
	for _, c := range []m.Command{
		accept, m.AskVolunteer{Arrival: p.guest, Instead: p.lift().Pairing}, match.AskInTurn{Requests: []match.Request{inTurn}},
	} {
		expect.Equal(t, reads(p.founder, c), true, c)
		expect.Equal(t, reads(p.host, c), false, c)
	}
}
