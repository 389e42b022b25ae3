package offer_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/offer"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

type withContact struct{ *members }

func (d withContact) Contact(_ context.Context, person m.ID) (m.ContactDetails, error) {
	return m.ContactOf(d.View(), person)
}

func TestSeveralKindsOfHelpAreOfferedInOneForm(t *testing.T) {
	w, desk := markettest.NewWorld(t), uitest.New(t)
	anju := w.Join("Anju Thomas", "RA2", m.RoleVolunteer)
	anju.Do(m.SetContact{Email: new("anju@example.org")})
	desk.Person.Roles, desk.Person.Person, desk.Do = m.RoleVolunteer, anju.Person, anju.Try
	desk.Put(offer.New(desk, withContact{&members{Device: anju}}, ui.To(ui.PageOffer)))
	expect.Equal(t, field[*xwidget.TextField](t, desk.Page(), "Email").Text(), "anju@example.org")

	for _, kind := range []m.OfferKind{m.OfferBuddy, m.OfferTour, m.OfferMentor, m.OfferTour} { // the tour is ticked by mistake
		tick(t, desk, kind.Label())
	}
	uitest.Lacks(t, desk.Page(), "Number of passenger seats", "Airports", "Title")
	tick(t, desk, "Airport pickup")
	field[*xwidget.NumberField](t, desk.Page(), "Number of passenger seats").SetValue(3)
	field[*xwidget.NumberField](t, desk.Page(), "Maximum number of people").SetValue(2)
	field[*xwidget.CheckGroup](t, desk.Page(), "Airports").SetValues("LHR")
	field[*xwidget.TextField](t, desk.Page(), "Phone").SetText("07700 900123")
	uitest.Picture(t, desk, "offer-form-several")
	uitest.Press(t, desk, "Save offer")

	places := map[m.OfferKind]int{}
	for _, id := range w.OfferIDs() {
		facts := w.Offer(id).Facts
		places[facts.Kind] = facts.Capacity
		expect.Equal(t, len(facts.Airports) > 0, facts.Kind == m.OfferPickup)
	}
	expect.Equal(t, places, map[m.OfferKind]int{m.OfferPickup: 3, m.OfferBuddy: 2, m.OfferMentor: 2})
	saved, err := m.ContactOf(anju.View(), anju.Person)
	expect.NoError(t, err)
	expect.Equal(t, saved.Phone+" "+saved.Email, "07700 900123 anju@example.org")
	expect.Equal(t, desk.Routes, []ui.Route{ui.To(ui.PageHome)})
}

func TestCancelAsksBeforeItDiscardsAnOffer(t *testing.T) {
	desk := uitest.New(t)
	form := offer.New(desk, lift(), ui.To(ui.PageOffer))
	desk.Put(form)
	tick(t, desk, "Airport pickup")
	for _, discards := range []bool{false, true} {
		desk.SayYes = discards
		uitest.Press(t, desk, "Cancel")
		expect.Equal(t, form.(ui.Leaver).Leave() == "", discards)
	}
}
