package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func (p *plan) nextHome(state m.HomeState, from m.Date) {
	p.do(p.lead, m.PlanNextHome{Arrival: p.guest, Home: m.NextHome{State: state, From: from}})
}

// needsBed expects Home and Find beds to agree on some nights, counted from the landing. 0 to 0 is none.
func (p *plan) needsBed(from, to m.Date) {
	p.t.Helper()
	var sought []m.Range
	for _, person := range sure(p.lead.Market(p.t.Context())).People {
		sought = append(sought, person.Missing...)
	}
	want := m.Range{From: p.dates.From + from, To: p.dates.From + to}.Without()
	expect.Equal(p.t, sought, want)
	p.equal(p.tasksOf(p.lead, m.TaskPlaceArrival), len(want))
}

// stayFor replaces her 28 booked nights, and moves her in.
func (p *plan) stayFor(nights m.Date) {
	p.do(p.lead, m.CancelBooking{Booking: p.booking, Reason: m.ReasonOther})
	p.dates.To = p.dates.From + nights
	p.booking = p.book(p.host, p.room)
	p.day(0)
	p.do(p.host, m.MarkArrived{Booking: p.booking})
}

var ownHomes = map[string]func(*plan){
	"a found flat ends the need, and losing it brings the need back": func(p *plan) {
		p.stayFor(10)
		p.needsBed(10, 28)
		p.nextHome(m.HomeFound, p.dates.To+2)
		p.needsBed(10, 12)
		p.do(p.lead, m.RecordOwnHome{Arrival: p.guest})
		p.needsBed(0, 0)
		expect.Len(p.t, p.page(p.lead).Arranged, 0)
		p.nextHome(m.HomeLooking, p.dates.To)
		p.needsBed(10, 28)
		p.equal(p.page(p.lead).Home.From, m.Date(0))
	},
	"the bed that an earlier version stored goes with the flat": func(p *plan) {
		p.stayFor(10)
		p.nextHome(m.HomeFound, p.dates.To)
		p.do(p.lead, m.Arrange{Arrival: p.guest, Gap: m.GapBed, Nights: m.Range{From: p.dates.To}})
		p.equal(sure(p.lead.Journey(p.t.Context(), p.guest)).StayEnds, p.dates.To)
		p.nextHome(m.HomeLooking, 0)
		p.needsBed(10, 28)
	},
	"a hotel for the same nights stays": func(p *plan) {
		p.stayFor(10)
		p.nextHome(m.HomeFound, p.dates.To)
		p.do(p.lead, m.Arrange{Arrival: p.guest, Gap: m.GapBed, Nights: m.Range{From: p.dates.To}, Address: "Station Hotel"})
		p.nextHome(m.HomeLooking, 0)
		p.needsBed(0, 0)
	},
	"a flat that she left for falls through on the same day": func(p *plan) {
		p.stayFor(28)
		p.nextHome(m.HomeLooking, 0)
		p.day(5)
		p.do(p.lead, m.MarkLeft{Booking: p.booking, Reason: m.ReasonFoundOwnHome})
		p.needsBed(0, 0)
		p.nextHome(m.HomeLooking, 0)
		p.needsBed(5, 28)
	},
	"a flat is lost in month 9": func(p *plan) {
		p.stayFor(28)
		p.nextHome(m.HomeFound, p.dates.To)
		p.day(28)
		p.do(p.lead, m.MarkLeft{Booking: p.booking})
		p.day(260)
		p.nextHome(m.HomeLooking, 0)
		p.needsBed(260, 288)
		p.reads(p.lead, "looking for a home again")
		p.do(p.lead, m.Arrange{Arrival: p.guest, Gap: m.GapBed})
		p.needsBed(0, 0)
	},
	"a host in month 9 is not told of the landing": func(p *plan) {
		p.do(p.lead, m.CancelBooking{Booking: p.booking, Reason: m.ReasonOther})
		p.do(p.lead, m.RecordOwnHome{Arrival: p.guest})
		p.day(260)
		p.do(p.host, m.ReconfirmRoom{Room: p.room})
		saved := do(p.t, p.lead, m.PlanNextHome{Arrival: p.guest, Home: m.NextHome{State: m.HomeLooking}})
		p.dates = m.Range{From: p.dates.From + 260, To: p.dates.From + 288}
		expect.Contains(p.t, saved.Broke[0].Sentence, "now needs a bed from "+p.dates.String())
		p.equal(sure(p.lead.Notices(p.t.Context(), p.book(p.host, p.room)))[0].Lands, m.Instant(0))
	},
	"a later stay is not compared with the landing": func(p *plan) {
		p.stayFor(28)
		p.day(28)
		p.do(p.lead, m.MarkLeft{Booking: p.booking})
		p.dates = m.Range{From: p.dates.From + 100, To: p.dates.From + 128}
		p.booking = p.book(p.host, p.room)
		p.equal(p.stay(p.lead).Gap, m.Gap{})
	},
	"needing no next home does not end the need for a first bed": func(p *plan) {
		p.nextHome(m.HomeNotNeeded, 0)
		p.do(p.host, m.CancelBooking{Booking: p.booking, Reason: m.ReasonOther})
		p.needsBed(0, 28)
	},
	"an own home follows the flight, and can be undone": func(p *plan) {
		p.day(-10)
		p.do(p.lead, m.CancelBooking{Booking: p.booking, Reason: m.ReasonOther})
		p.do(p.lead, m.RecordOwnHome{Arrival: p.guest})
		p.change(p.lead, func(a *m.ArrivalSeen) { a.Facts.At -= 2 * 86400 })
		p.needsBed(0, 0)
		p.do(p.lead, m.Unarrange{Arrival: p.guest, Gap: m.GapBed})
		p.needsBed(-2, 26)
	},
	"a room that her own home replaces is a task": func(p *plan) {
		p.do(p.lead, m.CancelBooking{Booking: p.booking, Reason: m.ReasonOther})
		p.do(p.host, m.AcceptBooking{Booking: p.do(p.lead, m.RequestBooking{Room: p.room, Arrivals: []m.ID{p.guest}, Dates: p.dates})})
		p.do(p.lead, m.RecordOwnHome{Arrival: p.guest})
		ways := p.reads(p.lead, "is still booked")
		p.equal(ways[0].Label+", "+ways[1].Label, "Cancel booking, Change the moving date")
		p.nextHome(m.HomeFound, p.dates.To)
		p.equal(p.page(p.lead).BedGap, m.Gap{})
	},
}

func TestOwnHomes(t *testing.T) {
	for name, try := range ownHomes {
		t.Run(name, func(t *testing.T) { try(newPlan(t)) })
	}
}
