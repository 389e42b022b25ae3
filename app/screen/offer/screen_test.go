package offer_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/offer"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// lift is Tomasz's offer of a lift from Heathrow at weekends.
type lift struct {
	*smallscheme.Scheme
	tomasz *storetest.Computer
	offer  core.ID
}

// The days from the scheme's start to the first weekends.
const saturday, sunday, nextSaturday = 4, 5, 11

func newLift(t *testing.T) *lift {
	t.Helper()
	s := smallscheme.New(t)
	l := &lift{Scheme: s, tomasz: s.Join("Tomasz Nowak", "RA2", core.RoleVolunteer)}
	l.offer = s.Offer(l.tomasz.Person, core.OfferPickup, func(c *volunteers.MakeOffer) {
		c.Title, c.Note = "A lift from Heathrow", "Room for two large suitcases."
		c.Facts.Languages, c.Facts.Outcodes, c.Facts.Airports = []string{"en", "pl"}, []string{"GU1", "GU2"}, []string{"LHR"}
		c.Facts.Days, c.Facts.Capacity, c.Facts.Until = 0x60, 2, core.NewDate(2027, 6, 30)
	})
	return l
}

func (l *lift) route() ui.Route { return ui.ToID(ui.PageOffer, l.offer) }

// show opens the offer's page on someone's computer.
func (l *lift) show(on *storetest.Computer) (*uitest.Desk, ui.Screen) {
	l.T.Helper()
	return open(l.Scheme, on, l.route())
}

func (l *lift) stored() volunteers.OfferDetail {
	l.T.Helper()
	detail, err := l.tomasz.OfferDetail(l.T.Context(), l.offer)
	expect.NoError(l.T, err)
	return detail
}

// open shows a route. The test fails if it ends with an error on display.
func open(s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) (*uitest.Desk, ui.Screen) {
	s.T.Helper()
	desk := s.Desk(on)
	screen := offer.New(desk, on.Store, r)
	desk.Put(screen)
	s.T.Cleanup(func() { expect.Len(s.T, desk.Failed, 0) })
	return desk, screen
}

// volunteerForm opens an empty form for a new volunteer, Anju.
func volunteerForm(t *testing.T) (*uitest.Desk, ui.Screen, *storetest.Computer) {
	t.Helper()
	s := smallscheme.New(t)
	anju := s.Join("Anju Thomas", "RA2", core.RoleVolunteer)
	desk, screen := open(s, anju, ui.To(ui.PageOffer))
	return desk, screen, anju
}

func offersOn(t *testing.T, on *storetest.Computer) []volunteers.OfferRow {
	t.Helper()
	all, err := on.Offers(t.Context(), volunteers.OfferFilter{})
	expect.NoError(t, err)
	return all
}

// field is the control of a form group by its label, in the page or in a dialog.
func field[W fyne.CanvasObject](t *testing.T, o fyne.CanvasObject, label string) W {
	t.Helper()
	f := uitest.Find(o, func(f *xwidget.Field) bool { return strings.HasPrefix(f.Label, label) })
	if f == nil {
		t.Fatalf("there is no field %q", label)
	}
	w, ok := f.Control.(W)
	if !ok {
		t.Fatalf("the field %q holds a %T", label, f.Control)
	}
	return w
}

func tick(t *testing.T, desk *uitest.Desk, text string) {
	t.Helper()
	c := uitest.Find(desk.Window().Content(), func(c *xwidget.CheckBox) bool { return c.Label == text })
	if c == nil {
		t.Fatalf("there is no tick box %q", text)
	}
	c.Tapped(nil)
}

func TestTheOfferSaysWhatItIsAndWhomItLooksAfter(t *testing.T) {
	l := newLift(t)
	agreed := l.Match(l.offer, l.Guest("Dhruv", saturday))
	declined := l.Ask(l.offer, l.Guest("Leila", sunday))
	l.Do(l.tomasz, volunteers.AnswerPairing{Pairing: declined, Reason: core.ReasonTooBusy})
	asked := l.Ask(l.offer, l.Guest("Amara", nextSaturday))

	desk, _ := l.show(l.Founder)
	uitest.Picture(t, desk, "offer")
	uitest.Wants(t, desk.Page(), "A lift from Heathrow", "Tomasz Nowak, Royal Surrey NHS Foundation Trust · 2 passenger seats", "Weekends", "30 June 2027",
		"English, Polish", "Room for two large suitcases.", "16 January 2027, 10:00 · LHR · answer due by Friday 8 January, 12:00", "Too busy at the moment",
	)
	desk, _ = l.show(l.tomasz)
	uitest.Press(t, desk, "Answer request")
	uitest.Press(t, desk, "View details")
	expect.Equal(t, desk.Routes, []ui.Route{ui.ToID(ui.PageWelcome, asked), ui.ToID(ui.PageWelcome, agreed)})
}

func TestAnOfferIsPausedClosedAndOpened(t *testing.T) {
	l := newLift(t)
	for _, step := range []struct {
		daysLater   int
		says, press string
		want        core.OfferState
	}{
		{0, "Your offer", "Pause offer", core.OfferPaused},
		{0, "This offer is paused", "Reopen offer", core.OfferOpen},
		{0, "Your offer", "Close offer", core.OfferClosed},
		{0, "This offer is closed", "Reopen offer", core.OfferOpen},
		{91, "90 days", "Confirm offer", core.OfferOpen},
	} {
		l.Now = l.Now.AddDate(0, 0, step.daysLater)
		desk, _ := l.show(l.tomasz)
		desk.SayYes = true
		uitest.Wants(t, desk.Page(), step.says)
		uitest.Press(t, desk, step.press)
		expect.Equal(t, l.stored().State, step.want, step.press)
		expect.Equal(t, desk.Undos[0] != nil, step.want != core.OfferOpen, "undo", step.press)
	}
}

func TestOnlyThoseWhoMayChangeAnOfferDo(t *testing.T) {
	l := newLift(t)
	desk, _ := l.show(l.Join("Anju Thomas", "RA2", core.RoleVolunteer|core.RoleGuardian))
	uitest.Wants(t, desk.Page(), "A lift from Heathrow")
	uitest.Lacks(t, desk.Page(), "Pause offer", "Close offer", "Edit offer", "Request help")
}

func TestAFailureIsASentenceWithAWayOn(t *testing.T) {
	l := newLift(t)
	l.Online = []*storetest.Computer{l.tomasz}
	l.offer = l.Offer(l.tomasz.Person, core.OfferBuddy)
	desk, _ := l.show(l.Founder)
	uitest.Wants(t, desk.Page(), "Settle cannot find this offer")
	l.Send(l.tomasz, l.Founder)
	uitest.Press(t, desk, "Try again")
	uitest.Wants(t, desk.Page(), "Offer details")
}

func TestOnlyTheVolunteerAndCoordinatorsEraseAnOffer(t *testing.T) {
	const erase = "Erase personal details"
	for _, name := range []string{"the volunteer", "a coordinator"} {
		l := newLift(t)
		desk, _ := l.show(map[string]*storetest.Computer{"the volunteer": l.tomasz, "a coordinator": l.Founder}[name])
		uitest.Press(t, desk, erase)
		uitest.Answer(t, desk, "Erase details")
		expect.Equal(t, l.stored().Note, "", name)
	}
	l := newLift(t)
	desk, _ := l.show(l.Join("Megan Price", "RA2", core.RoleLead))
	uitest.Wants(t, desk.Page(), "Offer details")
	uitest.Lacks(t, desk.Page(), erase)
}

func TestAStoppedVolunteerCannotBeAsked(t *testing.T) {
	l := newLift(t)
	desk, _ := l.show(l.Founder)
	uitest.Wants(t, desk.Page(), "has not been approved yet", "Request help")
	uitest.Press(t, desk, "Stop placements")
	desk.LastDialog().Verbs[1].Do()
	expect.Equal(t, desk.Done, []command.Command{safety.StopPlacements{Subject: l.tomasz.Person}})
	uitest.Wants(t, desk.Page(), command.NotAvailable)
	uitest.Lacks(t, desk.Page(), "Request help", "Stop placements")
}
