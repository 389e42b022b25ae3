package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func recordNextHome(p *storetest.Plan, state core.HomeState, from core.Date) {
	p.Do(p.Lead, arrivals.PlanNextHome{Arrival: p.Guest, Home: core.NextHome{State: state, From: from}})
}

// wantNeedsBed expects Home and Find beds to agree on some nights, counted from the landing. 0 to 0 is none.
func wantNeedsBed(p *storetest.Plan, from, to core.Date) {
	p.T.Helper()
	var sought []core.Range
	for _, person := range storetest.Must(p.Lead.Market(p.T.Context())).People {
		sought = append(sought, person.Missing...)
	}
	want := core.Range{From: p.Dates.From + from, To: p.Dates.From + to}.Without()
	expect.Equal(p.T, sought, want)
	p.Equal(p.CountTasks(p.Lead, command.TaskPlaceArrival), len(want))
}

// stayFor replaces her 28 booked nights, and moves her in.
func stayFor(p *storetest.Plan, nights core.Date) {
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
	p.Dates.To = p.Dates.From + nights
	p.Booking = p.Book(p.Host, p.Room)
	p.SetDay(0)
	p.Do(p.Host, bookings.MarkArrived{Booking: p.Booking})
}

var ownHomes = map[string]func(*storetest.Plan){
	"a found flat ends the need, and losing it brings the need back": func(p *storetest.Plan) {
		stayFor(p, 10)
		wantNeedsBed(p, 10, 28)
		recordNextHome(p, core.HomeFound, p.Dates.To+2)
		wantNeedsBed(p, 10, 12)
		p.Do(p.Lead, arrivals.RecordOwnHome{Arrival: p.Guest})
		wantNeedsBed(p, 0, 0)
		expect.Len(p.T, p.Page(p.Lead).Arranged, 0)
		recordNextHome(p, core.HomeLooking, p.Dates.To)
		wantNeedsBed(p, 10, 28)
		p.Equal(p.Page(p.Lead).Home.From, core.Date(0))
	},
	"the bed that an earlier version stored goes with the flat": func(p *storetest.Plan) {
		stayFor(p, 10)
		recordNextHome(p, core.HomeFound, p.Dates.To)
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{From: p.Dates.To}})
		p.Equal(storetest.Must(p.Lead.Journey(p.T.Context(), p.Guest)).StayEnds, p.Dates.To)
		recordNextHome(p, core.HomeLooking, 0)
		wantNeedsBed(p, 10, 28)
	},
	"a hotel for the same nights stays": func(p *storetest.Plan) {
		stayFor(p, 10)
		recordNextHome(p, core.HomeFound, p.Dates.To)
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{From: p.Dates.To}, Place: guests.OtherPlace{Address: "Station Hotel"}})
		recordNextHome(p, core.HomeLooking, 0)
		wantNeedsBed(p, 0, 0)
	},
	"a flat that she left for falls through on the same day": func(p *storetest.Plan) {
		stayFor(p, 28)
		recordNextHome(p, core.HomeLooking, 0)
		p.SetDay(5)
		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, Reason: core.ReasonFoundOwnHome})
		wantNeedsBed(p, 0, 0)
		recordNextHome(p, core.HomeLooking, 0)
		wantNeedsBed(p, 5, 28)
	},
	"a flat is lost in month 9": func(p *storetest.Plan) {
		stayFor(p, 28)
		recordNextHome(p, core.HomeFound, p.Dates.To)
		p.SetDay(28)
		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking})
		p.SetDay(260)
		recordNextHome(p, core.HomeLooking, 0)
		wantNeedsBed(p, 260, 288)
		p.WantTask(p.Lead, "looking for a home again")
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed})
		wantNeedsBed(p, 0, 0)
	},
	"a host in month 9 is not told of the landing": func(p *storetest.Plan) {
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.Do(p.Lead, arrivals.RecordOwnHome{Arrival: p.Guest})
		p.SetDay(260)
		p.Do(p.Host, rooms.ReconfirmRoom{Room: p.Room})
		saved := storetest.Do(p.T, p.Lead, arrivals.PlanNextHome{Arrival: p.Guest, Home: core.NextHome{State: core.HomeLooking}})
		p.Dates = core.Range{From: p.Dates.From + 260, To: p.Dates.From + 288}
		expect.Contains(p.T, saved.Broke[0].Sentence, "now needs a bed from "+p.Dates.String())
		p.Equal(storetest.Must(p.Lead.Notices(p.T.Context(), p.Book(p.Host, p.Room)))[0].Lands, core.Instant(0))
	},
	"a later stay is not compared with the landing": func(p *storetest.Plan) {
		stayFor(p, 28)
		p.SetDay(28)
		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking})
		p.Dates = core.Range{From: p.Dates.From + 100, To: p.Dates.From + 128}
		p.Booking = p.Book(p.Host, p.Room)
		p.Equal(p.Stay(p.Lead).Gap, command.Gap{})
	},
	"needing no next home does not end the need for a first bed": func(p *storetest.Plan) {
		recordNextHome(p, core.HomeNotNeeded, 0)
		p.Do(p.Host, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		wantNeedsBed(p, 0, 28)
	},
	"an own home follows the flight, and can be undone": func(p *storetest.Plan) {
		p.SetDay(-10)
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.Do(p.Lead, arrivals.RecordOwnHome{Arrival: p.Guest})
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At -= 2 * 86400 })
		wantNeedsBed(p, 0, 0)
		p.Do(p.Lead, arrivals.Unarrange{Arrival: p.Guest, Gap: core.GapBed})
		wantNeedsBed(p, -2, 26)
	},
	"a room that her own home replaces is a task": func(p *storetest.Plan) {
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})})
		p.Do(p.Lead, arrivals.RecordOwnHome{Arrival: p.Guest})
		ways := p.WantTask(p.Lead, "is still booked")
		p.Equal(ways[0].Label+", "+ways[1].Label, "Cancel booking, Change the moving date")
		recordNextHome(p, core.HomeFound, p.Dates.To)
		p.Equal(p.Page(p.Lead).BedGap, command.Gap{})
	},
}

func TestOwnHomes(t *testing.T) {
	for name, try := range ownHomes {
		t.Run(name, func(t *testing.T) { try(storetest.NewPlan(t)) })
	}
}

func TestAListTellsAnOwnHomeFromAHotel(t *testing.T) {
	s, c := storetest.Found(t, func(f *sqlite.Founding) { f.Roles |= core.RoleLead })
	atHome, inHotel := storetest.AddArrival(t, s, c, "RXX"), storetest.AddArrival(t, s, c, "RXX")
	storetest.Do(t, s, arrivals.RecordOwnHome{Arrival: atHome})
	storetest.Do(t, s, arrivals.Arrange{Arrival: inHotel, Gap: core.GapBed})
	rows := storetest.Must(s.Arrivals(t.Context(), guests.ArrivalFilter{}))
	expect.Len(t, rows, 2)
	for _, r := range rows {
		expect.Equal(t, []bool{r.BedArranged, r.OwnHome}, []bool{true, r.Arrival == atHome})
	}
}
