package arrival_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestThePageStartsWithFlightBedAndPhone(t *testing.T) {
	g := newGuest(t, func(c *arrivals.RecordArrival) { c.Personal.Phone, c.Personal.Terminal = "07700 900456", "5" })
	notices, err := g.Founder.Notices(t.Context(), g.book(g.Member("Pat Lane")))
	expect.NoError(t, err)
	g.do(notices[len(notices)-1].Told(core.InstantOf(g.Now)))
	g.match("Tom Bright", core.OfferPickup)
	desk := g.open()
	cards := uitest.All[*xwidget.Card](desk.Page())
	uitest.Wants(t, cards[0], "Next stay is with Pat Lane from Friday 22 January", "Confirmed")
	uitest.Wants(t, cards[1], "Lands on 22 January at 06:05", "BA 74", "London Heathrow, terminal 5", "Tom Bright")
	uitest.Wants(t, desk.Page(), "07700 900456")
	expect.Equal(t, desk.Window().Canvas().Focused().(*xwidget.Button).Kind, xwidget.Primary)
}

func TestARoomIsSoughtFromTodayForTheUsualStay(t *testing.T) {
	g := newGuest(t, func(c *arrivals.RecordArrival) { c.Facts.Nights = 0 })
	g.pass(landsIn + 5)
	desk := g.open()
	uitest.Press(t, desk, "Find a room")
	expect.Equal(t, desk.Routes[0].Get("arrive")+" "+desk.Routes[0].Get("leave"), "2027-01-27 2027-02-19")
}

// taskTitle returns the title of the guest's task of some kind.
func taskTitle(t *testing.T, g guest, kind core.TaskKind) string {
	t.Helper()
	tasks := slices.DeleteFunc(g.saved().Tasks, func(task command.Task) bool { return task.Kind != kind })
	expect.Len(t, tasks, 1, kind)
	return tasks[0].Title
}

func TestARowReplacesOnlyATaskThatRepeatsIt(t *testing.T) {
	for name, test := range map[string]struct {
		happens func(guest)
		shown   bool
		search  string
	}{
		"never sought": {func(guest) {}, false, "Find a room"},
		"cancelled": {func(g guest) {
			g.do(bookings.CancelBooking{Booking: g.book(g.Member("Pat Lane")), Side: core.SideHost, Reason: core.ReasonPlansChanged})
		}, true, "Find a room"},
		"could be traced": {func(g guest) {
			host := g.Join("Hana Host", "RA2", core.RoleHost|core.RoleLead).Person
			stay := g.book(host)
			g.do(safety.StopPlacements{Subject: host})
			g.do(bookings.CancelBooking{Booking: stay, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
		}, true, "Find a host to phone"},
	} {
		t.Run(name, func(t *testing.T) {
			g := newGuest(t)
			test.happens(g)
			page := g.open().Page()
			uitest.Wants(t, page, "No bed", "Mark as arranged", test.search)
			expect.Equal(t, strings.Contains(uitest.Said(page), taskTitle(t, g, command.TaskPlaceArrival)), test.shown)
			expect.Equal(t, uitest.Button(page, test.search).Kind, xwidget.Primary)
		})
	}
}

func TestATaskThatBelongsToNoRowIsShown(t *testing.T) {
	g := newGuest(t)
	g.match("Tom Bright", core.OfferPickup)
	g.do(arrivals.Arrange{Arrival: g.id, Gap: core.GapPickup})
	uitest.Wants(t, g.open().Page(), taskTitle(t, g, command.TaskGiveBack))
}

func TestAGuestWhoHasMovedInNeedsNoDriver(t *testing.T) {
	g := newGuest(t, func(c *arrivals.RecordArrival) { c.Facts.At = core.LandingOn(c.Facts.At.Date()) })
	stay := g.book(g.Member("Pat Lane"))
	g.pass(landsIn)
	g.Now = g.Now.Add(5 * time.Hour)
	uitest.Wants(t, g.open().Page(), "No pickup", "Who will meet them?")
	g.do(bookings.MarkArrived{Booking: stay, On: g.Today()})
	page := g.open().Page()
	uitest.Wants(t, page, "Landed on")
	uitest.Lacks(t, page, "No pickup", "Who will meet them?")
}

func TestAFlightCanBeAddedAfterThePickupIsArranged(t *testing.T) {
	for _, airport := range []string{"", "LHR"} {
		g := newGuest(t, func(c *arrivals.RecordArrival) { c.Facts.Airport = airport })
		g.do(arrivals.Arrange{Arrival: g.id, Gap: core.GapPickup})
		expect.Equal(t, strings.Contains(uitest.Said(g.open().Page()), "Add flight"), airport == "", airport)
	}
}

func TestWhoMeetsThemIsNotMissedAfterTheLandingDay(t *testing.T) {
	g := newGuest(t)
	g.do(arrivals.Arrange{Arrival: g.id, Gap: core.GapPickup})
	g.pass(landsIn)
	g.Now = g.Now.Add(5 * time.Hour)
	uitest.Wants(t, g.open().Page(), "does not say who will meet")
	g.pass(1)
	uitest.Lacks(t, g.open().Page(), "does not say who will meet")
}

func TestRemovingAPickupSaysWhoToTell(t *testing.T) {
	g := newGuest(t)
	g.do(arrivals.Arrange{Arrival: g.id, Gap: core.GapPickup})
	g.do(arrivals.EditPersonal{Arrival: g.id, Edit: func(p *core.Personal) { p.MetBy, p.MetByPhone = "Sue Lamb", "07700 900301" }})
	desk := g.open()
	desk.SayYes = true
	uitest.Press(t, desk, "Remove")
	expect.Len(t, desk.Asked, 1)
	expect.Contains(t, desk.Asked[0].Body, "Sue Lamb, 07700 900301")
	expect.Equal(t, g.saved().PickupArranged, false)
}

func TestTheFlightCanBeCopiedFromAConfidentialPage(t *testing.T) {
	uitest.Press(t, newGuest(t).open(), "Copy flight details")
	expect.Equal(t, fyne.CurrentApp().Clipboard().Content(), "Lands on 22 January at 06:05 · London Heathrow · BA 74")
}
