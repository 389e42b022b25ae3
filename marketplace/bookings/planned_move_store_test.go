package bookings_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAPlannedMoveIsNeverCalledAMistake(t *testing.T) {
	p := storetest.NewPlan(t)
	p.SetDay(5)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	room, rest := storetest.AddRoom(t, p.Founder, p.Clock, 1), core.Range{From: p.Dates.From + 9, To: p.Dates.To}
	p.Share()
	next := p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.Guest}, Dates: rest, Instead: p.Booking})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: next})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: next})
	shorter := bookings.ProposeChange{Booking: p.Booking, Side: core.SideGuest, Dates: core.Range{From: p.Dates.From, To: rest.From}}
	p.Equal(p.WantTask(p.Lead, "is moving from")[0].Do, shorter)
	var marks []string
	for _, b := range storetest.Must(p.Lead.Bookings(t.Context(), bookings.BookingFilter{})) {
		marks = append(marks, b.Gap.Words()+b.Gap.Label())
	}
	expect.Equal(t, strings.Join(marks, ""), "Move planned"+"Two rooms", "scripts read the label")
	expect.Equal(t, storetest.Must(p.Lead.ArrivalDetail(t.Context(), p.Guest)).BedGap.Words(), "Move planned")
	page, twice := readPack(p)
	expect.Contains(t, page, "Your room until "+shorter.Dates.To.Time().Format("2 January"))
	expect.Equal(t, twice, false)
	lacks := storetest.Must(p.Lead.Gaps(t.Context(), arrivals.GapFilter{})).Rows[0].Lacks
	expect.Equal(t, slices.ContainsFunc(lacks, func(l arrivals.Lack) bool { return l.Label == "move planned" }), true, lacks)
	p.SetDay(9)
	p.Equal(p.WantTask(p.Lead, "is moving from")[0].Do, bookings.MoveBooking{Booking: p.Booking, To: next, On: rest.From})
}

// readPack returns the guest's pack, and whether the lead is warned that it shows 2 rooms at once.
func readPack(p *storetest.Plan) (page string, twice bool) {
	made := storetest.Must(pack.Read(p.T.Context(), p.Lead, p.Guest, p.Clock.Time))
	var text strings.Builder
	expect.NoError(p.T, made.WriteHTML(&text))
	return text.String(), slices.ContainsFunc(made.Missing(), func(x pack.Missing) bool { return x.Label == "2 rooms booked" })
}

func TestAGuestWhoHasMovedIsListedInTheirNewRoom(t *testing.T) {
	p := storetest.NewPlan(t)
	p.SetDay(5)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	next := p.BookNextRoom()
	expect.Equal(t, storetest.Must(p.Lead.ArrivalDetail(t.Context(), p.Guest)).Booking, p.Booking)

	p.SetDay(p.Dates.Nights())
	p.Do(p.Founder, bookings.MarkArrived{Booking: next, On: p.Dates.To - 1})
	expect.Equal(t, storetest.Must(p.Lead.ArrivalDetail(t.Context(), p.Guest)).Booking, next, "the first host has not recorded her departure")
	page, twice := readPack(p)
	expect.Equal(t, twice, false)
	expect.Contains(t, page, "Your stay that ended on "+(p.Dates.To-1).DayAndMonth(), "she came a night early")
}

func TestAMoveOnTheLastDayIsNoNewsToTheHost(t *testing.T) {
	p := storetest.NewPlan(t)
	next := p.BookNextRoom()
	p.SetDay(p.Dates.Nights())
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	p.Do(p.Lead, bookings.MoveBooking{Booking: p.Booking, To: next})
	for _, task := range storetest.Must(p.Host.Today(t.Context())).Tasks {
		expect.Equal(t, task.Kind == command.TaskSeeBooking, false, task.Title, task.Detail)
	}
}

func TestAFlightMovesPastTheFirstBooking(t *testing.T) {
	p := storetest.NewPlan(t)
	next := p.BookNextRoom()
	lands := func() core.Instant { return storetest.Must(p.Founder.Plan(t.Context(), next)).Guests[0].Lands }
	expect.Equal(t, lands(), 0, "she comes from the first room")

	later := core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(p.Dates.To.Time().Add(10 * time.Hour)), Airport: "LHR", Nights: 7}
	p.Do(p.Lead, arrivals.ChangeArrival{Arrival: p.Guest, Facts: later})
	expect.Equal(t, lands(), later.At)
	page, _ := readPack(p)
	expect.Equal(t, strings.Contains(page, p.Dates.String()), false, "the first stay")
}
