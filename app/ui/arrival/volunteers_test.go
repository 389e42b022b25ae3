package arrival_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrival"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestAWishToMoveAndTheDriversNumberAreShown(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Pairings = []marketplace.PairingRow{
		{Kind: marketplace.OfferPickup, State: marketplace.PairingAccepted, PairingDetails: marketplace.PairingDetails{VolunteerPhone: "07700 900123"}},
		{Pairing: empty.Booking, Volunteer: "Joan", PairingDetails: marketplace.PairingDetails{WantsToMove: marketplace.NewDate(2026, 11, 20)}},
	}
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Wants(t, desk.Page(), "07700 900123", "wants to move", "They mentioned this to Joan on 20 November 2026")
	uitest.Press(t, desk, "Mark as followed up")
	expect.Equal(t, desk.Done, []marketplace.Command{marketplace.NoteWishToMove{Pairing: empty.Booking, Settled: true}})
}

func TestTheQuestionnaireRecordsALanguageAndTheWishForIt(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Languages = []string{"en"}
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival).Set("do", "answers")))
	uitest.Find(desk.Page(), func(c *xwidget.CheckBox) bool { return c.Label == "Speaks the same language" }).Tapped(&fyne.PointEvent{})
	uitest.All[*xwidget.Lookup](desk.Page())[0].OnChosen(xwidget.Option{Value: "ml"})
	uitest.Press(t, desk, "Save answers")
	saved := desk.Done[0].(marketplace.Batch).Commands
	expect.Equal(t, saved[0].(marketplace.RecordAnswers).Texts[marketplace.FieldMatchBy], marketplace.MatchByLanguage)
	expect.Equal(t, saved[1].(marketplace.ChangeArrival).Facts.Languages, []string{"en", "ml"})
}

func TestChangingADriverCancelsThePickupAndFindsAnother(t *testing.T) {
	desk := uitest.New(t)
	desk.SayYes = true
	desk.Put(arrival.New(desk, someone(), ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Change driver")
	expect.Equal[any](t, desk.Done[0], marketplace.TakeBackPairing{Pairing: marketplace.ID{5}, Reason: marketplace.ReasonPlansChanged})
	expect.Equal(t, desk.Routes[0].Get("kind"), "pickup")
}

func TestAStoppedVolunteerIsRedBesideAFormerOne(t *testing.T) {
	for _, kind := range []marketplace.OfferKind{marketplace.OfferBuddy, marketplace.OfferMentor} {
		desk, d := uitest.New(t), someone()
		d.d.Pairings = []marketplace.PairingRow{{Kind: kind, State: marketplace.PairingEnded}, {Kind: kind, State: marketplace.PairingAccepted}}
		d.d.Pairings[1].Clearance.Stopped = true
		desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
		tag := uitest.Find(desk.Page(), func(tag *xwidget.Tag) bool { return tag.Text == "Not available" })
		expect.Equal(t, tag != nil && tag.Tone == look.Danger, true, kind.Label())
	}
}

func TestATaxiThatIsNotArrangedIsNamed(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Pairings, d.d.Personal.Taxi = nil, "Ace Cars"
	d.d.PickupGap = marketplace.Gap{Kind: marketplace.GapPickup}
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Wants(t, desk.Page(), "The taxi with Ace Cars is not marked as arranged")
}

func TestADriverCanBeChangedBeforeAnswering(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Pairings[0].State = marketplace.PairingAsked
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Change driver")
	expect.Equal(t, desk.Asked[0].Verb, "Withdraw request and find a driver")
}
