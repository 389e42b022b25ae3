package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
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
	uitest.All[*xwidget.Select](form)[0].SetValue("career")
	uitest.All[*xwidget.Field](form)[2].Control.(*xwidget.TextField).SetText("A promotion")
	uitest.Answer(t, desk, "Save and close arrival")
	expect.Equal(t, g.journey().LeavingWords(), "Left the trust on 29 January 2027. Reason: Career development. “A promotion”")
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

const eraseButton = "Erase personal details"

// askToErase opens the dialog, which must say what goes and what stays before anything is erased.
func askToErase(t *testing.T, g guest, on *storetest.Computer) *uitest.Desk {
	t.Helper()
	desk, _ := show(g.Scheme, on, g.route())
	uitest.Press(t, desk, eraseButton)
	expect.Len(t, desk.Done, 0)
	uitest.Wants(t, desk.LastDialog().Content, "You cannot undo this", "These details will be erased from each computer",
		"their accommodation needs, languages, recruitment route", "These details will be kept", "any incidents that involve them",
		"workplace, staff group, arrival and leaving dates, airport, length of stay and budget", "hidden until its deletion date")
	return desk
}

func TestACoordinatorErasesEverything(t *testing.T) {
	g := newGuest(t)
	desk := askToErase(t, g, g.Founder)
	uitest.Lacks(t, desk.LastDialog().Content, "ask a coordinator")
	uitest.Answer(t, desk, "Erase their details")
	expect.Equal(t, desk.LastDialog().Closed, true)
	expect.Equal(t, g.saved().Personal, core.Personal{})
	uitest.Wants(t, desk.Page(), "This person’s details have been erased.")
}

func TestALeadErasesAndIsToldWhatIsLeft(t *testing.T) {
	g := newGuest(t)
	lead := g.Join("Sam Hart", "RA2", core.RoleLead)
	eraseIsRefused := func(why string) {
		desk := askToErase(t, g, lead)
		uitest.Answer(t, desk, "Erase their details")
		expect.Equal(t, desk.LastDialog().Closed, false)
		uitest.Wants(t, desk.LastDialog().Content, why)
	}
	g.Online = []*storetest.Computer{lead} // so the founder's computer cannot erase what she entered
	desk := askToErase(t, g, lead)
	uitest.Wants(t, desk.LastDialog().Content, "ask a coordinator")
	uitest.Answer(t, desk, "Erase their details")
	expect.Equal(t, desk.LastDialog().Closed, true)
	eraseIsRefused("Someone else entered these details. Ask a coordinator to erase them.")

	g.Online = append(g.Online, g.Founder)
	g.Share()
	expect.Equal(t, g.saved().Personal, core.Personal{})
	eraseIsRefused("There are no details to erase.")
}

func TestAHostIsNotOfferedErasing(t *testing.T) {
	g := newGuest(t)
	host := g.Join("Hana Host", "RA2", core.RoleHost)
	g.do(arrivals.NameTeam{Arrival: g.id, Role: core.TeamPastoral, Person: host.Person}) // or she could not open the page
	desk, _ := show(g.Scheme, host, g.route())
	uitest.Wants(t, desk.Page(), "Ikhidie Olaoluwa")
	uitest.Lacks(t, desk.Page(), eraseButton)
}
