package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func (p *plan) nextHome(state core.HomeState, from core.Date) {
	p.do(p.lead, arrivals.PlanNextHome{Arrival: p.guest, Home: core.NextHome{State: state, From: from}})
}

// needsBed expects Home and Find beds to agree on some nights, counted from the landing. 0 to 0 is none.
func (p *plan) needsBed(from, to core.Date) {
	p.t.Helper()
	var sought []core.Range
	for _, person := range sure(p.lead.Market(p.t.Context())).People {
		sought = append(sought, person.Missing...)
	}
	want := core.Range{From: p.dates.From + from, To: p.dates.From + to}.Without()
	expect.Equal(p.t, sought, want)
	p.equal(p.tasksOf(p.lead, command.TaskPlaceArrival), len(want))
}

// stayFor replaces her 28 booked nights, and moves her in.
func (p *plan) stayFor(nights core.Date) {
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
	p.dates.To = p.dates.From + nights
	p.booking = p.book(p.host, p.room)
	p.day(0)
	p.do(p.host, bookings.MarkArrived{Booking: p.booking})
}

var ownHomes = map[string]func(*plan){
	"a found flat ends the need, and losing it brings the need back": func(p *plan) {
		p.stayFor(10)
		p.needsBed(10, 28)
		p.nextHome(core.HomeFound, p.dates.To+2)
		p.needsBed(10, 12)
		p.do(p.lead, arrivals.RecordOwnHome{Arrival: p.guest})
		p.needsBed(0, 0)
		expect.Len(p.t, p.page(p.lead).Arranged, 0)
		p.nextHome(core.HomeLooking, p.dates.To)
		p.needsBed(10, 28)
		p.equal(p.page(p.lead).Home.From, core.Date(0))
	},
	"the bed that an earlier version stored goes with the flat": func(p *plan) {
		p.stayFor(10)
		p.nextHome(core.HomeFound, p.dates.To)
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: core.Range{From: p.dates.To}})
		p.equal(sure(p.lead.Journey(p.t.Context(), p.guest)).StayEnds, p.dates.To)
		p.nextHome(core.HomeLooking, 0)
		p.needsBed(10, 28)
	},
	"a hotel for the same nights stays": func(p *plan) {
		p.stayFor(10)
		p.nextHome(core.HomeFound, p.dates.To)
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: core.Range{From: p.dates.To}, Address: "Station Hotel"})
		p.nextHome(core.HomeLooking, 0)
		p.needsBed(0, 0)
	},
	"a flat that she left for falls through on the same day": func(p *plan) {
		p.stayFor(28)
		p.nextHome(core.HomeLooking, 0)
		p.day(5)
		p.do(p.lead, bookings.MarkLeft{Booking: p.booking, Reason: core.ReasonFoundOwnHome})
		p.needsBed(0, 0)
		p.nextHome(core.HomeLooking, 0)
		p.needsBed(5, 28)
	},
	"a flat is lost in month 9": func(p *plan) {
		p.stayFor(28)
		p.nextHome(core.HomeFound, p.dates.To)
		p.day(28)
		p.do(p.lead, bookings.MarkLeft{Booking: p.booking})
		p.day(260)
		p.nextHome(core.HomeLooking, 0)
		p.needsBed(260, 288)
		p.reads(p.lead, "looking for a home again")
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed})
		p.needsBed(0, 0)
	},
	"a host in month 9 is not told of the landing": func(p *plan) {
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.do(p.lead, arrivals.RecordOwnHome{Arrival: p.guest})
		p.day(260)
		p.do(p.host, rooms.ReconfirmRoom{Room: p.room})
		saved := do(p.t, p.lead, arrivals.PlanNextHome{Arrival: p.guest, Home: core.NextHome{State: core.HomeLooking}})
		p.dates = core.Range{From: p.dates.From + 260, To: p.dates.From + 288}
		expect.Contains(p.t, saved.Broke[0].Sentence, "now needs a bed from "+p.dates.String())
		p.equal(sure(p.lead.Notices(p.t.Context(), p.book(p.host, p.room)))[0].Lands, core.Instant(0))
	},
	"a later stay is not compared with the landing": func(p *plan) {
		p.stayFor(28)
		p.day(28)
		p.do(p.lead, bookings.MarkLeft{Booking: p.booking})
		p.dates = core.Range{From: p.dates.From + 100, To: p.dates.From + 128}
		p.booking = p.book(p.host, p.room)
		p.equal(p.stay(p.lead).Gap, command.Gap{})
	},
	"needing no next home does not end the need for a first bed": func(p *plan) {
		p.nextHome(core.HomeNotNeeded, 0)
		p.do(p.host, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.needsBed(0, 28)
	},
	"an own home follows the flight, and can be undone": func(p *plan) {
		p.day(-10)
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.do(p.lead, arrivals.RecordOwnHome{Arrival: p.guest})
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At -= 2 * 86400 })
		p.needsBed(0, 0)
		p.do(p.lead, arrivals.Unarrange{Arrival: p.guest, Gap: core.GapBed})
		p.needsBed(-2, 26)
	},
	"a room that her own home replaces is a task": func(p *plan) {
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
		p.do(p.host, bookings.AcceptBooking{Booking: p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})})
		p.do(p.lead, arrivals.RecordOwnHome{Arrival: p.guest})
		ways := p.reads(p.lead, "is still booked")
		p.equal(ways[0].Label+", "+ways[1].Label, "Cancel booking, Change the moving date")
		p.nextHome(core.HomeFound, p.dates.To)
		p.equal(p.page(p.lead).BedGap, command.Gap{})
	},
}

func TestOwnHomes(t *testing.T) {
	for name, try := range ownHomes {
		t.Run(name, func(t *testing.T) { try(newPlan(t)) })
	}
}
