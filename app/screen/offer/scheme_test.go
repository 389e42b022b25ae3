package offer_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/offer"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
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
