package arrival_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrival"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestThePageStartsWithFlightBedAndPhone(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Phone, d.d.Terminal, d.d.Booking, d.d.HasPickup, d.d.Pickup = "07700 900456", "5", empty.Booking, true, m.PairingAccepted
	d.d.Bookings = []m.BookingRow{{Booking: empty.Booking, RoomTitle: "Loft room", State: m.StateConfirmed}}
	d.d.BedState = m.StateConfirmed
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	first := uitest.All[*xwidget.Card](desk.Page())[0]
	uitest.Wants(t, first, "Lands on 8 December at 06:05", "BA 74", "London Heathrow, terminal 5", "Loft room", "Confirmed", "Tom Bright")
	uitest.Wants(t, desk.Page(), "07700 900456")
	expect.Equal(t, desk.Window().Canvas().Focused().(*xwidget.Button).Kind, xwidget.Primary)
}

func TestARoomIsSoughtFromTodayForTheUsualStay(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Nights, desk.Time = 0, d.d.At.Time().AddDate(0, 0, 5)
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Find a room")
	expect.Equal(t, desk.Routes[0].Get("arrive")+" "+desk.Routes[0].Get("leave"), "2026-12-13 2027-01-05")
}

func TestARowReplacesOnlyATaskThatRepeatsIt(t *testing.T) {
	search := m.Way{Label: "Find a room", Do: m.RequestBooking{Arrivals: []m.ID{{1}}}, Open: true}
	arrange := m.Way{Label: "Mark as arranged", Do: m.Arrange{Arrival: empty.Arrival, Gap: m.GapBed}}
	for name, test := range map[string]struct {
		cause            m.GapCause
		traceable, shown bool
	}{
		"never sought":    {},
		"cancelled":       {cause: m.CauseCancelled, shown: true},
		"could be traced": {traceable: true, shown: true},
	} {
		t.Run(name, func(t *testing.T) {
			desk, d := uitest.New(t), someone()
			d.d.BedGap, d.d.Traceable = m.Gap{Kind: m.GapBed, All: true, Cause: test.cause}, test.traceable
			d.d.Tasks = []m.Task{{Kind: m.TaskPlaceArrival, Title: "About the bed"}, {Kind: m.TaskGiveBack, Title: "A second driver"}}
			d.d.Tasks[0].MendedBy([]m.Way{search, arrange})
			desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
			uitest.Wants(t, desk.Page(), "No bed", "Mark as arranged", "A second driver")
			expect.Equal(t, strings.Contains(uitest.Said(desk.Page()), "About the bed"), test.shown)
			expect.Equal(t, uitest.Button(desk.Page(), "Find a room").Kind, xwidget.Primary)
		})
	}
}

func TestAGuestWhoHasMovedInNeedsNoDriver(t *testing.T) {
	desk, d := uitest.New(t), someone()
	today := m.DateOf(desk.Now())
	d.d.At, d.d.Pairings, d.d.PickupGap = m.LandingOn(today), nil, m.Gap{Kind: m.GapPickup}
	d.d.Bookings = []m.BookingRow{{Booking: empty.Booking, State: m.StateArrived, ArrivedOn: today}}
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Wants(t, desk.Page(), "Landed on")
	uitest.Lacks(t, desk.Page(), "No pickup", "Who will meet them?")
}

func TestAFlightCanBeAddedAfterThePickupIsArranged(t *testing.T) {
	for _, airport := range []string{"", "LHR"} {
		desk, d := uitest.New(t), someone()
		d.d.At, d.d.Airport = m.LandingOn(m.DateOf(desk.Now())+10), airport
		d.d.Pairings, d.d.PickupArranged = nil, true
		desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
		expect.Equal(t, strings.Contains(uitest.Said(desk.Page()), "Add flight"), airport == "", airport)
	}
}

func TestWhoMeetsThemIsNotMissedAfterTheLandingDay(t *testing.T) {
	for daysAfter, shown := range []bool{true, false} {
		desk, d := uitest.New(t), someone()
		lands := d.d.At.Date()
		desk.Time = d.d.At.Time().AddDate(0, 0, daysAfter)
		d.d.Pairings, d.d.PickupArranged = nil, true
		d.d.Arranged = []m.Arrangement{{Gap: m.GapPickup, Days: m.Range{From: lands, To: lands + 1}}}
		desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
		expect.Equal(t, strings.Contains(uitest.Said(desk.Page()), "does not say who will meet"), shown, daysAfter)
	}
}

func TestRemovingAPickupSaysWhoToTell(t *testing.T) {
	desk, d := uitest.New(t), someone()
	lands := d.d.At.Date()
	desk.Time = d.d.At.Time().AddDate(0, 0, -2)
	d.d.Pairings, d.d.PickupArranged = nil, true
	d.d.Personal.MetBy, d.d.Personal.MetByPhone = "Sue Lamb", "07700 900301"
	d.d.Arranged = []m.Arrangement{{Gap: m.GapPickup, Days: m.Range{From: lands, To: lands + 1}}}
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Button(desk.Page(), "Remove").Tapped(nil)
	expect.Len(t, desk.Asked, 1)
	expect.Contains(t, desk.Asked[0].Body, "Sue Lamb, 07700 900301")
}

func TestTheFlightCanBeCopiedFromAConfidentialPage(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(arrival.New(desk, someone(), ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Copy flight details")
	expect.Contains(t, fyne.CurrentApp().Clipboard().Content(), "Lands on 8 December at 06:05", "London Heathrow", "BA 74")
}
