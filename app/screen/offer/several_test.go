package offer_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
)

func TestSeveralKindsOfHelpAreOfferedInOneForm(t *testing.T) {
	s := smallscheme.New(t)
	anju := s.Join("Anju Thomas", "RA2", core.RoleVolunteer)
	s.Do(anju, amend.SetContact{Email: new("anju@example.org")})
	desk, _ := open(s, anju, ui.To(ui.PageOffer))
	expect.Equal(t, field[*xwidget.TextField](t, desk.Page(), "Email").Text(), "anju@example.org")

	for _, kind := range []core.OfferKind{core.OfferBuddy, core.OfferTour, core.OfferMentor, core.OfferTour} { // the tour is ticked by mistake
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

	places := map[core.OfferKind]int{}
	for _, made := range offersOn(t, anju) {
		facts := made.Facts
		places[facts.Kind] = facts.Capacity
		expect.Equal(t, len(facts.Airports) > 0, facts.Kind == core.OfferPickup)
	}
	expect.Equal(t, places, map[core.OfferKind]int{core.OfferPickup: 3, core.OfferBuddy: 2, core.OfferMentor: 2})
	saved, err := anju.Contact(t.Context(), anju.Person)
	expect.NoError(t, err)
	expect.Equal(t, saved.Phone+" "+saved.Email, "07700 900123 anju@example.org")
	expect.Equal(t, desk.Routes, []ui.Route{ui.To(ui.PageHome)})
}
