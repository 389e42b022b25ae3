package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
)

func TestTheOverviewFollowsThePlan(t *testing.T) {
	p := newPlan(t)
	landing := today.OverviewFilter{GapFilter: arrivals.GapFilter{Within: 90}}
	shows := func(want ...string) today.Person {
		t.Helper()
		all := sure(p.lead.Overview(t.Context(), landing))
		expect.Len(t, all, 1)
		r := all[0].Ready
		expect.Equal(t, []string{r[arrivals.WantBed].Label, r[arrivals.WantPickup].Label, r[arrivals.WantBuddy].Label, r[arrivals.WantPastoral].Label, r[arrivals.WantPack].Label}, want)
		return all[0]
	}
	shows("Confirmed", "Accepted", "No buddy", "Nobody", "Not sent")
	expect.Len(t, sure(p.host.Overview(t.Context(), landing)), 0)

	do(t, p.lead, arrivals.NameTeam{Arrival: p.guest, Role: core.TeamPastoral, Name: "Frances Doyle"})
	do(t, p.lead, arrivals.NameTeam{Arrival: p.guest, Role: core.TeamManager, Name: "Claire Denholm"})
	do(t, p.lead, shows("Confirmed", "Accepted", "No buddy", "Named", "Not sent").PackSent)
	shows("Confirmed", "Accepted", "No buddy", "Named", "Sent")
	whole := sure(p.lead.Journey(t.Context(), p.guest))
	expect.Equal(t, whole.Step(core.StepPack).Status, arrivals.StatusDone)

	p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Personal.Flight = a.Facts.At-2*24*60*60, "AI 131" })
	expect.Equal(t, shows("Check", "Check", "No buddy", "Named", "Resend").Flight, "AI 131")
	do(t, p.lead, bookings.CancelBooking{Booking: p.booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
	shows("No bed", "Check", "No buddy", "Named", "Resend")
	again := core.Range{From: p.dates.From - 2, To: p.dates.To - 2}
	p.meet()
	booking := p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: again})
	shows("Requested", "Check", "No buddy", "Named", "Resend")
	p.do(p.host, bookings.AcceptBooking{Booking: booking})
	shows("Lead to confirm", "Check", "No buddy", "Named", "Resend")
}

func TestTheOverviewShowsThatAStayHasEnded(t *testing.T) {
	p := newPlan(t)
	p.c.set(p.dates.To)
	do(t, p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	do(t, p.lead, bookings.MarkLeft{Booking: p.booking})
	all := sure(p.lead.Overview(t.Context(), today.OverviewFilter{}))
	expect.Equal(t, all[0].Ready[arrivals.WantBed].Label, "Completed")
}

func TestARoomsPositionAndClosedNightsAreRead(t *testing.T) {
	p := newPlan(t)
	hit := sure(p.lead.FindRooms(t.Context(), bookings.RoomSearch{}))[0]
	expect.Equal(t, hit.Cell, sure(p.lead.RoomDetail(t.Context(), p.room)).Facts.Cell)
	away := core.Range{From: p.dates.To + 3, To: p.dates.To + 9}
	do(t, p.host, rooms.BlockDates{Room: p.room, Ranges: []core.Range{away}})
	closed := sure(p.host.ClosedNights(t.Context(), []core.ID{p.room}, core.Range{From: p.dates.From, To: away.From + 1}))
	expect.Equal(t, closed[p.room], []core.Range{away})
}

func TestWithinSevenDaysCanCoverEveryTrust(t *testing.T) {
	p := newPlan(t)
	p.c.now = p.c.now.AddDate(0, 0, 30)
	expect.Equal(t, sure(p.founder.CountArrivals(t.Context(), guests.ArrivalFilter{Within7: true})), 0)
	expect.Equal(t, sure(p.founder.CountArrivals(t.Context(), guests.ArrivalFilter{Within7: true, EveryOrg: true})), 1)
}
