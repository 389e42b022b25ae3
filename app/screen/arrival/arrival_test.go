package arrival_test

import (
	"testing"
	"time"

	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// onlyArrival returns the one person whom a form has added.
func onlyArrival(t *testing.T, s *smallscheme.Scheme) arrivals.ArrivalDetail {
	t.Helper()
	rows, err := s.Founder.Arrivals(t.Context(), guests.ArrivalFilter{})
	expect.NoError(t, err)
	expect.Len(t, rows, 1)
	return s.Arrival(rows[0].Arrival)
}

func TestAnArrivalWithoutABedLeadsToTheSearch(t *testing.T) {
	g := newGuest(t)
	g.match("Tom Bright", core.OfferPickup)
	desk := g.open()
	uitest.Picture(t, desk, "arrival")
	uitest.Press(t, desk, "Find a room")
	want := ui.To(ui.PageFind).SetID("arrival", g.id).Set("arrive", "2027-01-22").Set("leave", "2027-02-19").Set("near", "RA201")
	expect.Equal(t, desk.Routes, []ui.Route{want})
}

func TestAnEmptyFormSaysWhatIsMissing(t *testing.T) {
	s := smallscheme.New(t)
	desk, _ := show(s, s.Founder, ui.To(ui.PageArrival))
	uitest.Picture(t, desk, "arrival-form")
	uitest.Press(t, desk, "Add arrival")
	expect.Len(t, desk.Done, 0)
	expect.Equal(t, field(t, desk, "Staff group").Error, "Select a staff group")
}

func TestAFullFormRecordsWhatWasWritten(t *testing.T) {
	s := smallscheme.New(t)
	desk, screen := show(s, s.Founder, ui.To(ui.PageArrival))
	for label, text := range map[string]string{"Given name": "Amara", "Family name": "Osei", "Flight number": "BA 74"} {
		field(t, desk, label).Control.(*xwidget.TextField).SetText(text)
	}
	field(t, desk, "Landing time").Control.(*xwidget.ClockField).SetText("6.05am")
	field(t, desk, "Staff group").Control.(*xwidget.Select).SetValue("midwife")
	field(t, desk, "Workplace").Control.(*xwidget.Select).SetValue("RA201")
	field(t, desk, "Airport").Control.(*xwidget.Select).SetValue("LHR")
	field(t, desk, "Landing date").Control.(*xwidget.DateField).SetValue(time.Date(2027, 7, 7, 0, 0, 0, 0, time.UTC))
	field(t, desk, "What do they need from a room?").Control.(*xwidget.CheckGroup).SetValues("halal-kitchen")
	uitest.Press(t, desk, "Add arrival")
	uitest.Press(t, desk, "Add arrival") // a second press adds nobody
	got := onlyArrival(t, s)
	expect.Equal(t, got.At, core.InstantOf(time.Date(2027, 7, 7, 5, 5, 0, 0, time.UTC)), "in summer time")
	expect.Equal(t, got.Group, "midwife")
	expect.Equal(t, got.Nights, 28)
	expect.Equal(t, got.Needs, core.NeedHalalKitchen)
	expect.Equal(t, got.Personal, core.Personal{Given: "Amara", Family: "Osei", Flight: "BA 74"})
	expect.Equal(t, screen.(ui.Leaver).Leave(), "")
}

func TestChangingKeepsWhatWasNotTouchedAndARefusalIsShown(t *testing.T) {
	g := newGuest(t, withNeeds)
	before := g.saved()
	desk, _ := show(g.Scheme, g.Join("Sam Hart", "RA2", core.RoleLead), g.route())
	uitest.Press(t, desk, "Edit details")
	g.do(arrivals.MoveArrival{Arrival: g.id, Org: "RTP"})
	uitest.Press(t, desk, "Save changes")
	sent := desk.Done[0].(arrivals.ChangeArrival)
	expect.Equal(t, sent.Facts, before.Seen().Facts)
	expect.Equal(t, *sent.Personal, before.Personal)
	uitest.Wants(t, desk.Page(), "There is a problem", "Only a lead at Surrey and Sussex Healthcare NHS Trust or a coordinator can change")
	expect.Len(t, desk.Toasts, 0)
}

func TestTheFormKeepsWhatItDoesNotShow(t *testing.T) {
	g := newGuest(t, withNeeds, func(c *arrivals.RecordArrival) {
		c.Facts.Site, c.Facts.Airport, c.Facts.Group = "ZZ999", "ZZZ", "orthoptist"
		c.Facts.Needs = c.Facts.Needs.WithFamily(5)
		c.Facts.At = core.InstantOf(time.Date(2027, 10, 31, 0, 30, 0, 0, time.UTC)) // the first 01:30 of that night
		c.Personal.Reference, c.Personal.Flight = "C-17", "ET 900 to Addis Ababa, then ET 700"
	})
	before, desk := g.saved(), g.open()
	uitest.Press(t, desk, "Edit details")
	field(t, desk, "Phone").Control.(*xwidget.TextField).SetText("07700 900123")
	field(t, desk, "What do they need from a room?").Control.(*xwidget.CheckGroup).SetValues("step-free")
	uitest.Press(t, desk, "Save changes")
	want, after := before.Seen(), g.saved()
	want.Personal.Phone = "07700 900123"
	want.Facts.Needs &^= core.NeedParking
	expect.Equal(t, after.Seen(), want)
}

func TestClosingAsksWhy(t *testing.T) {
	g := newGuest(t)
	desk := g.open()
	uitest.Press(t, desk, "Close arrival")
	uitest.Answer(t, desk, "Close arrival")
	expect.Equal(t, desk.Done[0].(arrivals.CloseArrival).Reason, core.ReasonArrivalCancelled)
	expect.Equal(t, g.saved().Closed, true)
}

func TestAStayThatIsOverNeedsNoWelcome(t *testing.T) {
	arrives := func(g guest, stay core.ID) { g.do(bookings.MarkArrived{Booking: stay, On: g.Today() - 1}) }
	leavesAfter := func(days int) func(guest, core.ID) {
		return func(g guest, stay core.ID) {
			arrives(g, stay)
			g.pass(days - 1)
			g.do(bookings.MarkLeft{Booking: stay, On: g.Today()})
		}
	}
	for state, test := range map[core.BookingState]struct {
		happens func(guest, core.ID)
		urged   bool
	}{
		core.StateConfirmed:  {func(guest, core.ID) {}, true},
		core.StateArrived:    {arrives, true},
		core.StateCompleted:  {leavesAfter(28), false},
		core.StateEndedEarly: {leavesAfter(5), false},
		core.StateNoShow:     {func(g guest, stay core.ID) { g.do(bookings.MarkNoShow{Booking: stay}) }, false},
	} {
		t.Run(state.String(), func(t *testing.T) {
			g := newGuest(t)
			stay := g.book(g.Member("Pat Lane"))
			g.pass(landsIn + 1) // until then, a buddy waits for whatever the journey lacks
			test.happens(g, stay)
			expect.Equal(t, g.Booking(stay).State, state)
			expect.Equal(t, uitest.Button(g.open().Page(), "Find a buddy").Kind == xwidget.Primary, test.urged)
		})
	}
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

func TestTheFormTellsNoTimeFromMidday(t *testing.T) {
	unknown := core.LandingOn(core.NewDate(2027, time.January, 22))
	for typed, want := range map[string]core.Instant{"": unknown, "12:00": core.LandingAt(unknown.Time())} {
		g := newGuest(t, func(c *arrivals.RecordArrival) { c.Facts.At = unknown })
		desk := g.open()
		uitest.Press(t, desk, "Edit details")
		clock := field(t, desk, "Landing time").Control.(*xwidget.ClockField)
		expect.Equal(t, clock.Text(), "")
		clock.SetText(typed)
		field(t, desk, "Taxi phone").Control.(*xwidget.TextField).SetText("01632 960555")
		uitest.Press(t, desk, "Save changes")
		expect.Equal(t, g.saved().At, want)
		expect.Equal(t, g.saved().Personal.TaxiPhone, "01632 960555")
	}
}

func TestAnotherAirportClearsTheRecordedTerminal(t *testing.T) {
	for typed, want := range map[string]string{"4": "", "South": "South"} {
		g := newGuest(t, func(c *arrivals.RecordArrival) { c.Personal.Terminal = "4" })
		desk := g.open()
		uitest.Press(t, desk, "Edit details")
		field(t, desk, "Terminal").Control.(*xwidget.TextField).SetText(typed)
		airport := field(t, desk, "Airport").Control.(*xwidget.Select)
		airport.SetValue("LGW")
		airport.OnChanged(airport.Options[airport.Selected])
		uitest.Press(t, desk, "Save changes")
		expect.Equal(t, g.saved().Airport, "LGW")
		expect.Equal(t, g.saved().Personal.Terminal, want)
	}
}

func TestAClosedFoldIsGuardedCheckedAndSaved(t *testing.T) {
	g := newGuest(t)
	desk, screen := show(g.Scheme, g.Founder, g.route())
	uitest.Press(t, desk, "Edit details")
	expect.Equal(t, screen.(ui.Leaver).Leave(), "")
	enterAndFold := func(rent string) {
		field(t, desk, "Maximum rent").Control.(*xwidget.MoneyField).SetText(rent)
		for _, fold := range uitest.All[*xwidget.Details](desk.Page()) {
			fold.SetOpen(false)
		}
		uitest.Lacks(t, desk.Page(), "Maximum rent")
	}
	enterAndFold("plenty")
	expect.Contains(t, screen.(ui.Leaver).Leave(), "not saved")
	uitest.Press(t, desk, "Cancel")
	expect.Len(t, desk.Asked, 1)
	uitest.Press(t, desk, "Save changes")
	uitest.Wants(t, desk.Page(), "Error: Enter an amount")
	uitest.Lacks(t, desk.Page(), "Taxi firm")

	enterAndFold("90000")
	uitest.Press(t, desk, "Save changes")
	uitest.Wants(t, desk.Page(), "Error: £90,000.00 is not a valid weekly rent.")

	enterAndFold("90")
	uitest.Press(t, desk, "Save changes")
	expect.Equal(t, g.saved().Budget, 9000)
}

func TestSomeoneInTheUKNeedsNoFlight(t *testing.T) {
	for firstNight, want := range map[string]struct{ day, nights int }{"": {12, 0}, "9 7 2027": {9, 28}} {
		s := smallscheme.New(t)
		desk, _ := show(s, s.Founder, ui.To(ui.PageArrival))
		field(t, desk, "Given name").Control.(*xwidget.TextField).SetText("Su")
		for label, code := range map[string]string{"Staff group": "doctor", "Workplace": "RA201", "Airport": "LHR"} {
			field(t, desk, label).Control.(*xwidget.Select).SetValue(code)
		}
		uitest.Find(desk.Window().Content(), func(c *xwidget.CheckBox) bool { return c.Label == "Already in the UK" }).Tapped(nil)
		field(t, desk, "First working day").Control.(*xwidget.DateField).SetText("12 7 2027")
		field(t, desk, "First night").Control.(*xwidget.DateField).SetText(firstNight)
		uitest.Press(t, desk, "Add arrival")
		got := onlyArrival(t, s)
		expect.Equal(t, got.At, core.LandingOn(core.NewDate(2027, 7, want.day)))
		expect.Equal(t, got.Nights, want.nights)
		expect.Equal(t, got.Airport, "")
	}
}
