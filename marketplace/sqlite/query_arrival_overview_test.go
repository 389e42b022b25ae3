package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

func TestTheOverviewFollowsThePlan(t *testing.T) {
	p := storetest.NewPlan(t)
	landing := today.OverviewFilter{GapFilter: arrivals.GapFilter{Within: 90}}
	shows := func(want ...string) today.Person {
		t.Helper()
		all := storetest.Must(p.Lead.Overview(t.Context(), landing))
		expect.Len(t, all, 1)
		r := all[0].Ready
		expect.Equal(t, []string{r[arrivals.WantBed].Label, r[arrivals.WantPickup].Label, r[arrivals.WantBuddy].Label, r[arrivals.WantPastoral].Label, r[arrivals.WantPack].Label}, want)
		return all[0]
	}
	shows("Confirmed", "Accepted", "No buddy", "Nobody", "Not sent")
	expect.Len(t, storetest.Must(p.Host.Overview(t.Context(), landing)), 0)

	storetest.Do(t, p.Lead, arrivals.NameTeam{Arrival: p.Guest, Role: core.TeamPastoral, Name: "Frances Doyle"})
	storetest.Do(t, p.Lead, arrivals.NameTeam{Arrival: p.Guest, Role: core.TeamManager, Name: "Claire Denholm"})
	storetest.Do(t, p.Lead, shows("Confirmed", "Accepted", "No buddy", "Named", "Not sent").PackSent)
	shows("Confirmed", "Accepted", "No buddy", "Named", "Sent")
	whole := storetest.Must(p.Lead.Journey(t.Context(), p.Guest))
	expect.Equal(t, whole.Step(core.StepPack).Status, arrivals.StatusDone)

	p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Personal.Flight = a.Facts.At-2*24*60*60, "AI 131" })
	expect.Equal(t, shows("Check", "Check", "No buddy", "Named", "Resend").Flight, "AI 131")
	storetest.Do(t, p.Lead, bookings.CancelBooking{Booking: p.Booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
	shows("No bed", "Check", "No buddy", "Named", "Resend")
	again := core.Range{From: p.Dates.From - 2, To: p.Dates.To - 2}
	p.Share()
	booking := p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: again})
	shows("Requested", "Check", "No buddy", "Named", "Resend")
	p.Do(p.Host, bookings.AcceptBooking{Booking: booking})
	shows("Lead to confirm", "Check", "No buddy", "Named", "Resend")
}

func TestTheOverviewShowsThatAStayHasEnded(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Clock.SetDay(p.Dates.To)
	storetest.Do(t, p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	storetest.Do(t, p.Lead, bookings.MarkLeft{Booking: p.Booking})
	all := storetest.Must(p.Lead.Overview(t.Context(), today.OverviewFilter{}))
	expect.Equal(t, all[0].Ready[arrivals.WantBed].Label, "Completed")
}

func TestARoomsPositionAndClosedNightsAreRead(t *testing.T) {
	p := storetest.NewPlan(t)
	hit := storetest.Must(p.Lead.FindRooms(t.Context(), bookings.RoomSearch{}))[0]
	expect.Equal(t, hit.Cell, storetest.Must(p.Lead.RoomDetail(t.Context(), p.Room)).Facts.Cell)
	away := core.Range{From: p.Dates.To + 3, To: p.Dates.To + 9}
	storetest.Do(t, p.Host, rooms.BlockDates{Room: p.Room, Ranges: []core.Range{away}})
	closed := storetest.Must(p.Host.ClosedNights(t.Context(), []core.ID{p.Room}, core.Range{From: p.Dates.From, To: away.From + 1}))
	expect.Equal(t, closed[p.Room], []core.Range{away})
}

func TestWithinSevenDaysCanCoverEveryTrust(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Clock.Time = p.Clock.Time.AddDate(0, 0, 30)
	expect.Equal(t, storetest.Must(p.Founder.CountArrivals(t.Context(), guests.ArrivalFilter{Within7: true})), 0)
	expect.Equal(t, storetest.Must(p.Founder.CountArrivals(t.Context(), guests.ArrivalFilter{Within7: true, EveryOrg: true})), 1)
}
