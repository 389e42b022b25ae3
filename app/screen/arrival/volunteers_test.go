package arrival_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func TestAWishToMoveAndTheDriversNumberAreShown(t *testing.T) {
	g := newGuest(t)
	pickup, _ := g.match("Tom Bright", core.OfferPickup)
	g.do(volunteers.GivePhone{Pairing: pickup, Phone: "07700 900123"})
	buddy, _ := g.match("Joan", core.OfferBuddy)
	g.do(volunteers.NoteWishToMove{Pairing: buddy})
	desk := g.open()
	uitest.Wants(t, desk.Page(), "07700 900123", "wants to move", "They mentioned this to Joan on 5 January 2027")
	uitest.Press(t, desk, "Mark as followed up")
	uitest.Lacks(t, g.open().Page(), "wants to move")
}

func TestTheQuestionnaireRecordsALanguageAndTheWishForIt(t *testing.T) {
	g := newGuest(t, func(c *arrivals.RecordArrival) { c.Facts.Languages = []string{"en"} })
	desk, _ := show(g.Scheme, g.Founder, g.route().Set("do", "answers"))
	uitest.Find(desk.Page(), func(c *xwidget.CheckBox) bool { return c.Label == "Speaks the same language" }).Tapped(&fyne.PointEvent{})
	uitest.All[*xwidget.Lookup](desk.Page())[0].OnChosen(xwidget.Option{Value: "ml"})
	uitest.Press(t, desk, "Save answers")
	expect.Equal(t, g.journey().Answers.Texts[core.FieldMatchBy], guests.MatchByLanguage)
	expect.Equal(t, g.saved().Languages, []string{"en", "ml"})
}

func TestChangingADriverCancelsThePickupAndFindsAnother(t *testing.T) {
	g := newGuest(t)
	pickup, _ := g.match("Tom Bright", core.OfferPickup)
	desk := g.open()
	desk.SayYes = true
	uitest.Press(t, desk, "Change driver")
	expect.Equal(t, desk.Done, []command.Command{volunteers.TakeBackPairing{Pairing: pickup, Reason: core.ReasonPlansChanged}})
	expect.Equal(t, g.saved().HasPickup, false)
	expect.Equal(t, desk.Routes[0].Get("kind"), "pickup")
}

func TestAStoppedVolunteerIsRedBesideAFormerOne(t *testing.T) {
	for _, kind := range []core.OfferKind{core.OfferBuddy, core.OfferMentor} {
		g := newGuest(t)
		former, _ := g.match("Joan Mensah", kind)
		g.do(volunteers.FinishPairing{Pairing: former, To: core.PairingEnded})
		_, volunteer := g.match("Sunil Rao", kind)
		g.do(safety.StopPlacements{Subject: volunteer})
		tag := uitest.Find(g.open().Page(), func(tag *xwidget.Tag) bool { return tag.Text == "Not available" })
		expect.Equal(t, tag != nil && tag.Tone == look.Danger, true, kind.Label())
	}
}

func TestATaxiThatIsNotArrangedIsNamed(t *testing.T) {
	g := newGuest(t, func(c *arrivals.RecordArrival) { c.Personal.Taxi = "Ace Cars" })
	uitest.Wants(t, g.open().Page(), "The taxi with Ace Cars is not marked as arranged")
}

func TestADriverCanBeChangedBeforeAnswering(t *testing.T) {
	g := newGuest(t)
	g.ask("Tom Bright", core.OfferPickup)
	desk := g.open()
	uitest.Press(t, desk, "Change driver")
	expect.Equal(t, desk.Asked[0].Verb, "Withdraw request and find a driver")
}
