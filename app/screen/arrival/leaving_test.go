package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestLeavingTheTrustAsksWhenAndWhy(t *testing.T) {
	g := newGuest(t)
	g.match("Joan Mensah", core.OfferBuddy)
	g.pass(landsIn + 7)
	desk := g.open()
	uitest.Press(t, desk, "Close arrival")
	uitest.Choose(t, desk, "Has left the trust")
	uitest.Answer(t, desk, "Close arrival")
	expect.Len(t, desk.Done, 0)
	form := desk.LastDialog().Content
	uitest.Wants(t, form, "their pastoral contact if that person is a coordinator")
	uitest.All[*xwidget.Field](form)[1].Control.(*xwidget.TextField).SetText("A promotion")
	uitest.Answer(t, desk, "Save and close arrival")
	expect.Equal(t, g.journey().LeavingWords(), "Left the trust on 29 January 2027. Reason: “A promotion”")
	expect.Equal(t, g.saved().Closed, true)
	expect.Equal(t, g.saved().Pairings[0].State, core.PairingWithdrawn)
}

func TestSomeoneWhoMovedInIsTakenToHaveLeftTheTrust(t *testing.T) {
	g := newGuest(t)
	suggested := func() string {
		desk := g.open()
		uitest.Press(t, desk, "Close arrival")
		return uitest.All[*xwidget.RadioGroup](desk.LastDialog().Content)[0].Value()
	}
	stay := g.book(g.Member("Pat Lane"))
	g.pass(landsIn + 1)
	expect.Equal(t, suggested(), "arrival_cancelled")
	g.do(bookings.MarkArrived{Booking: stay, On: g.Today() - 1})
	expect.Equal(t, suggested(), "left")
}

func TestSomeoneWhoLivesHereHasNoLandingOrStay(t *testing.T) {
	g := newGuest(t, func(c *arrivals.RecordArrival) {
		c.Facts.Airport, c.Personal.Flight, c.Facts.Route = "", "", core.RouteRefugee
	})
	g.do(arrivals.RecordOwnHome{Arrival: g.id})
	g.pass(landsIn + 7)
	page := uitest.Unfold(g.open().Page())
	uitest.Wants(t, page, "Next home", "Not needed")
	uitest.Lacks(t, page, "Landed", "Current stay ends")
}

func TestAnOwnHomeIsNotAnArrangedBed(t *testing.T) {
	g := newGuest(t)
	g.do(arrivals.RecordOwnHome{Arrival: g.id})
	page := g.open().Page()
	uitest.Wants(t, page, "Own home")
	uitest.Lacks(t, page, "Outside Settle")
}

func TestAnOwnHomeSaysThatABookingsRentContinues(t *testing.T) {
	g := newGuest(t)
	g.moveIn(g.Member("Pat Lane"))
	desk := g.open()
	uitest.Press(t, desk, "Has their own home")
	expect.Contains(t, desk.Asked[0].Body, "until 19 February 2027, and so will its rent")
}

func TestAStageOfRegistrationIsSavedPrivately(t *testing.T) {
	g := newGuest(t, func(c *arrivals.RecordArrival) { c.Facts.Group = "msw" })
	g.do(g.journey().SetStage(1))
	desk := g.open()
	uitest.Wants(t, uitest.Unfold(desk.Page()), "Preparing for the English test")
	uitest.Press(t, desk, "Edit stage")
	uitest.All[*xwidget.Select](desk.LastDialog().Content)[0].Selected = 2
	uitest.Answer(t, desk, "Save")
	expect.Equal(t, desk.Done[0].(command.Batch).Commands, []command.Command{
		arrivals.TickStep{Arrival: g.id, Step: "registration_stage_exams", State: core.StepDone, Private: true},
	})
	expect.Equal(t, g.journey().Stage, 2)
}
