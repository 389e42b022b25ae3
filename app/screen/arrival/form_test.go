package arrival_test

import (
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// onlyArrival returns the one person whom a form has added.
func onlyArrival(t *testing.T, s *smallscheme.Scheme) arrivals.ArrivalDetail {
	t.Helper()
	rows, err := s.Founder.Arrivals(t.Context(), guests.ArrivalFilter{})
	expect.NoError(t, err)
	expect.Len(t, rows, 1)
	return s.Arrival(rows[0].Arrival)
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

func TestAKeptFormShowsWhatChangedMeanwhile(t *testing.T) {
	g := newGuest(t, withNeeds)
	desk, screen := show(g.Scheme, g.Founder, g.route())
	uitest.Press(t, desk, "Edit details")
	clock := field(t, desk, "Landing time").Control.(*xwidget.ClockField)
	clock.SetText("9:")
	field(t, desk, "Staff group").Control.(*xwidget.Select).SetValue("midwife")
	field(t, desk, "What do they need from a room?").Control.(*xwidget.CheckGroup).SetValues("step-free")
	uitest.Return(screen)
	expect.Len(t, desk.Toasts, 0)

	g.change(func(f *core.ArrivalFacts, p *core.Personal) {
		f.At += 3 * 86400
		p.Flight, f.Airport, f.Languages = "VS 412", "LGW", []string{"yo"}
		f.Needs |= core.NeedHalalKitchen
	})
	uitest.Return(screen)
	expect.Len(t, desk.Toasts, 1)
	expect.Equal(t, field(t, desk, "Flight number").Control.(*xwidget.TextField).Text(), "VS 412")
	expect.Contains(t, screen.(ui.Leaver).Leave(), "not saved")
	clock = field(t, desk, "Landing time").Control.(*xwidget.ClockField)
	clock.SetText(clock.Text() + "30")

	before := g.saved()
	uitest.Press(t, desk, "Save changes")
	want, after := before.Seen(), g.saved()
	want.Facts.At = core.InstantOf(time.Date(2027, 1, 25, 9, 30, 0, 0, time.UTC))
	want.Facts.Group, want.Facts.Needs = "midwife", core.NeedStepFree|core.NeedHalalKitchen
	expect.Equal(t, after.Seen(), want)
}
