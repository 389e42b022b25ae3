package arrival_test

import (
	"testing"
	"time"

	"settle.example/settle/app/screen/arrival"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// landsIn is how many days away the guest's flight is, unless a test changes it.
const landsIn = 17

// guest is a scheme with one arrival, Ikhidie Olaoluwa. Nothing is arranged at first.
type guest struct {
	*smallscheme.Scheme
	id core.ID
}

// newGuest records a nurse who lands at Heathrow at 06:05 on 22 January 2027.
func newGuest(t *testing.T, edit ...func(*arrivals.RecordArrival)) guest {
	t.Helper()
	s := smallscheme.New(t)
	c := arrivals.RecordArrival{
		Facts: core.ArrivalFacts{
			Org: "RA2", Site: "RA201", Group: "nurse", Route: core.RouteInternational, At: core.InstantOf(time.Date(2027, 1, 22, 6, 5, 0, 0, time.UTC)),
			Airport: "LHR", Nights: 28, Budget: 11500, Languages: []string{"en", "yo"},
		},
		Personal: core.Personal{Given: "Ikhidie", Family: "Olaoluwa", Flight: "BA 74"},
	}
	for _, f := range edit {
		f(&c)
	}
	return guest{s, s.Do(s.Founder, c).Subjects[0]}
}

func withNeeds(c *arrivals.RecordArrival) { c.Facts.Needs = core.NeedStepFree | core.NeedParking }

// do runs a command on the founder's computer.
func (g guest) do(c command.Command) {
	g.T.Helper()
	g.Do(g.Founder, c)
}

func (g guest) pass(days int) { g.Now = g.Now.AddDate(0, 0, days) }

func (g guest) saved() arrivals.ArrivalDetail { return g.Arrival(g.id) }

func (g guest) journey() *arrivals.Journey {
	g.T.Helper()
	j, err := g.Founder.Journey(g.T.Context(), g.id)
	expect.NoError(g.T, err)
	return &j
}

// change is an edit that is saved while the page is open.
func (g guest) change(edit func(*core.ArrivalFacts, *core.Personal)) {
	g.T.Helper()
	saved := g.saved()
	seen := saved.Seen()
	edit(&seen.Facts, &seen.Personal)
	g.do(arrivals.ChangeArrival{Arrival: g.id, Facts: seen.Facts, Personal: &seen.Personal})
}

// book confirms the guest's nights in a host's loft room.
func (g guest) book(host core.ID) core.ID {
	return g.Book(g.Room(host, func(c *rooms.ListRoom) { c.Words.Title = "Loft room" }), g.id, landsIn)
}

// moveIn books a room, and lets the time pass until 04:00 on the day after the landing.
func (g guest) moveIn(host core.ID) core.ID {
	g.T.Helper()
	booking := g.book(host)
	g.pass(landsIn + 1)
	g.do(bookings.MarkArrived{Booking: booking, On: g.Today() - 1})
	return booking
}

// ask requests the help of a new volunteer, who does not use Settle.
func (g guest) ask(name string, kind core.OfferKind) (pairing, volunteer core.ID) {
	g.T.Helper()
	volunteer = g.Member(name)
	offer := g.Offer(volunteer, kind, func(c *volunteers.MakeOffer) {
		if kind == core.OfferPickup {
			c.Facts.Airports = []string{"LHR"}
		}
	})
	return g.Ask(offer, g.id), volunteer
}

// match is ask, and records that they accepted.
func (g guest) match(name string, kind core.OfferKind) (pairing, volunteer core.ID) {
	g.T.Helper()
	pairing, volunteer = g.ask(name, kind)
	g.do(volunteers.AcceptPairing{Pairing: pairing})
	return pairing, volunteer
}

func (g guest) route() ui.Route { return ui.ToID(ui.PageArrival, g.id) }

// open shows the guest's page to the founder.
func (g guest) open() *uitest.Desk {
	desk, _ := show(g.Scheme, g.Founder, g.route())
	return desk
}

// show opens a page on someone's computer. Nothing that is done there may fail, except in a form.
func show(s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) (*uitest.Desk, ui.Screen) {
	desk := s.Desk(on)
	screen := arrival.New(desk, on.Store, r)
	desk.Put(screen)
	s.T.Cleanup(func() { expect.Len(s.T, desk.Failed, 0) })
	return desk, screen
}

func field(t *testing.T, desk *uitest.Desk, label string) *xwidget.Field {
	t.Helper()
	f := uitest.Find(uitest.Unfold(desk.Window().Content()), func(f *xwidget.Field) bool { return f.Label == label })
	if f == nil {
		t.Fatalf("there is no field %q", label)
	}
	return f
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
