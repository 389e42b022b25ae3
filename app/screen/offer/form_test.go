package offer_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

func TestCancelAsksBeforeItDiscardsAnOffer(t *testing.T) {
	desk, form, _ := volunteerForm(t)
	tick(t, desk, "Airport pickup")
	for _, discards := range []bool{false, true} {
		desk.SayYes = discards
		uitest.Press(t, desk, "Cancel")
		expect.Equal(t, form.(ui.Leaver).Leave() == "", discards)
	}
}

func TestAnOfferIsMadeInAMinute(t *testing.T) {
	desk, _, anju := volunteerForm(t)
	if first, ok := desk.Window().Canvas().Focused().(*xwidget.CheckBox); !ok || first.Label != "Airport pickup" {
		t.Error("the keyboard is not at the first choice")
	}
	uitest.Picture(t, desk, "offer-form")
	tick(t, desk, "Airport pickup")
	page := uitest.Unfold(desk.Page())
	tick(t, desk, "Sat")
	field[*xwidget.CheckGroup](t, page, "Airports").SetValues("LHR")
	field[*xwidget.TextField](t, page, "Postcode areas").SetText("gu1, GU2 4")
	uitest.Press(t, desk, "Save offer")
	uitest.Wants(t, desk.Page(), "“4” is not the first part of a postcode")
	field[*xwidget.TextField](t, page, "Postcode areas").SetText("gu1, GU2")
	field[*xwidget.DateField](t, page, "Last day").SetValue(core.NewDate(2027, 3, 31).Time())
	field[*xwidget.NumberField](t, page, "Number of passenger seats").SetValue(2)
	uitest.Picture(t, desk, "offer-form-filled")
	uitest.Press(t, desk, "Save offer")
	made := offersOn(t, anju)
	expect.Len(t, made, 1)
	expect.Equal(t, made[0].Facts, core.OfferFacts{
		Kind: core.OfferPickup, Volunteer: anju.Person, Org: "RA2", Languages: []string{"en"}, Outcodes: []string{"GU1", "GU2"},
		Airports: []string{"LHR"}, Days: 1 << 5, Capacity: 2, Until: core.NewDate(2027, 3, 31),
	})
	expect.Equal(t, desk.Noted, []ui.Route{ui.ToID(ui.PageOffer, made[0].Offer)})
	expect.Len(t, desk.Routes, 0)
	uitest.Wants(t, desk.Page(), "Offer details")
}

func TestAFormSaysWhatIsMissing(t *testing.T) {
	desk, s, _ := volunteerForm(t)
	page := desk.Window().Content()
	field[*xwidget.NumberField](t, page, "Maximum number of people").SetText("0")
	uitest.Unfold(page)
	field[*xwidget.DateField](t, page, "Last day").SetValue(core.NewDate(2026, 11, 20).Time())
	uitest.Press(t, desk, "Save offer")
	uitest.Wants(t, desk.Page(), "Select the type of help you would like to offer", "Enter how many people you can help, from 1 to 100", "The last day must be today or later, and cannot be before the first day")
	expect.Len(t, desk.Done, 0)
	uitest.Picture(t, desk, "offer-form-wrong")
	if s.(ui.Leaver).Leave() != "" {
		t.Error("it asks before nothing is lost")
	}
	tick(t, desk, "Buddy")
	if s.(ui.Leaver).Leave() == "" {
		t.Error("it does not ask before what was written is lost")
	}
	desk.SayYes = true
	uitest.Press(t, desk, "Cancel")
	if desk.Backs != 1 {
		t.Error("cancel does not go back")
	}
}

// edit opens Tomasz's form, in which he adds a seat and removes a language.
func (l *lift) edit() (*uitest.Desk, ui.Screen) {
	l.T.Helper()
	desk, screen := l.show(l.tomasz)
	uitest.Press(l.T, desk, "Edit offer")
	field[*xwidget.NumberField](l.T, desk.Page(), "Number of passenger seats").SetValue(3)
	uitest.Find(desk.Page(), func(b *xwidget.Button) bool { return b.Hint == "Remove Polish" }).Tapped(nil)
	return desk, screen
}

func TestChangingAnOfferKeepsWhatIsNotChanged(t *testing.T) {
	l := newLift(t)
	want := l.stored().OfferRow
	desk, screen := l.edit()
	screen.(ui.Reloader).Reload(core.Change{})
	uitest.Press(t, desk, "Save changes")
	want.Facts.Capacity, want.Facts.Languages = 3, []string{"en"}
	expect.Equal(t, l.stored().OfferRow, want)
	uitest.Wants(t, desk.Page(), "Offer details")
}

func TestANoteCanBeTakenAway(t *testing.T) {
	l := newLift(t)
	desk, _ := l.edit()
	field[*xwidget.TextField](t, desk.Page(), "Other information").SetText("")
	uitest.Press(t, desk, "Save changes")
	expect.Equal(t, l.stored().Note, "")
}

func TestARefusalStaysInTheForm(t *testing.T) {
	l := newLift(t)
	desk, _ := l.show(l.Founder)
	uitest.Press(t, desk, "Edit offer")
	field[*xwidget.NumberField](t, desk.Page(), "Number of passenger seats").SetValue(1)
	uitest.Press(t, desk, "Save changes")
	uitest.Wants(t, desk.Page(), "another computer", "Edit “A lift from Heathrow”")
	expect.Equal(t, l.stored().Facts.Capacity, 2)
}

func TestAKeptOfferShowsWhatChangedMeanwhile(t *testing.T) {
	l := newLift(t)
	desk, screen := l.edit()
	facts := l.stored().Facts
	facts.Languages, facts.Days = []string{"en", "pl", "fr"}, 0x20
	l.Do(l.Founder, volunteers.ChangeOffer{Offer: l.offer, Facts: facts, Note: new("One suitcase only.")})
	uitest.Return(screen)
	expect.Contains(t, screen.(ui.Leaver).Leave(), "not saved")
	uitest.Press(t, desk, "Save changes")
	facts.Capacity, facts.Languages = 3, []string{"en", "fr"}
	expect.Equal(t, l.stored().Facts, facts)
	expect.Equal(t, l.stored().Note, "One suitcase only.")
}
