package sqlite_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

func TestAnUpgradeRevivesNoStayThatHasEnded(t *testing.T) {
	for day, revived := range map[core.Date]bool{27: true, 28: false} {
		p := storetest.NewPlan(t)
		p.RunToDay(2)
		p.Do(p.Lead, arrivals.RecordNoAnswer{Arrival: p.Guest})
		p.RunToDay(day)
		expect.NoError(t, sqlite.UpgradeNow(t.Context(), p.Lead))
		p.RunToDay(50)
		tasks := storetest.TaskText(t, p.Lead, today.Query{})
		expect.Equal(t, strings.Contains(tasks, storetest.SaysUnheard), revived, tasks)
		expect.Equal(t, strings.Contains(tasks, "[old] Did Adaeze Nwosu arrive"), !revived, tasks)
	}
}

func TestAHotelGuestGetsHerPackAndCalls(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
	p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed})
	p.RunToDay(-14)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), "Send the arrival pack")
	p.RunToDay(1)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{Urgent: true}), "Ask whether they feel safe where they are")
	p.RunToDay(30)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.SaysUnheard)
	expect.NoError(t, sqlite.UpgradeNow(t.Context(), p.Lead))
	expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.SaysUnheard)
}
