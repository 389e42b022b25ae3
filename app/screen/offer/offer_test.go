package offer_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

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
	desk, _ := l.show(l.Join("Anju Thomas", "RA2", core.RoleVolunteer))
	uitest.Wants(t, desk.Page(), "A lift from Heathrow")
	uitest.Lacks(t, desk.Page(), "Pause offer", "Close offer", "Edit offer", "Request help")
}

func TestALeadAsksForAnArrival(t *testing.T) {
	l := newLift(t)
	desk, _ := open(l.Scheme, l.Founder, l.route().SetID("arrival", l.Guest("Ikhidie", nextSaturday)))
	uitest.Press(t, desk, "Request help for Ikhidie Example")
	dialog := desk.LastDialog()
	expect.Equal(t, dialog.Title, "Request help from Tomasz Nowak")
	expect.Equal(t, field[*xwidget.ClockField](t, dialog.Content, "Time").Text(), "10:00")
	field[*xwidget.TextField](t, dialog.Content, "Note for").SetText("Two suitcases.")
	uitest.Answer(t, desk, "Send request")
	asked := l.stored().Pairings
	expect.Len(t, asked, 1, uitest.Said(dialog.Content))
	expect.Equal(t, []string{asked[0].Guest, asked[0].At.String(), asked[0].Note}, []string{"Ikhidie Example", "16 January 2027, 10:00", "Two suitcases."})
	expect.Equal(t, desk.Dialogs[0].Closed, true)
	expect.Equal(t, desk.Toasts[0], "You have asked Tomasz Nowak to help Ikhidie Example.")
}

func TestWhatIsWrongWithAQuestionStaysInTheDialog(t *testing.T) {
	l := newLift(t)
	l.offer = l.Offer(l.tomasz.Person, core.OfferTour, func(c *volunteers.MakeOffer) { c.Facts.Days = 0x60 })
	guest := l.Guest("Ada", 1)
	desk, _ := l.show(l.Founder)
	uitest.Press(t, desk, "Request help")
	form := desk.LastDialog().Content
	uitest.Answer(t, desk, "Send request")
	for _, want := range []string{"Select who needs this help", "Enter a date, for example 7 12 2026", "Enter a time, for example 14:30"} {
		expect.NotEqual(t, uitest.Find(form, func(f *xwidget.Field) bool { return f.Error == want }), nil, want)
	}
	field[*xwidget.Select](t, form, "Who needs this help").SetValue(guest.String())
	field[*xwidget.DateField](t, form, "Date").SetValue(core.NewDate(2027, 1, 12).Time())
	field[*xwidget.ClockField](t, form, "Time").SetText("14:00")
	uitest.Answer(t, desk, "Send request")
	uitest.Wants(t, form, "Before you send this request")
	uitest.Answer(t, desk, "Send request")
	uitest.Wants(t, form, "is not available on Tuesday")
	expect.Len(t, l.stored().Pairings, 0)
	expect.Equal(t, desk.LastDialog().Closed, false)
}

func TestAPickupIsAskedOnlyForWhomItDrivesTo(t *testing.T) {
	l := newLift(t)
	l.ChangeGuest(l.Guest("Ikhidie", saturday), func(f *core.ArrivalFacts) { f.Airport = "LGW" })
	desk, _ := l.show(l.Founder)
	uitest.Press(t, desk, "Request help")
	expect.Len(t, desk.Dialogs, 0)
	expect.Contains(t, desk.Toasts[0], "This volunteer cannot help any of the people on the Arrivals page.")

	guest := l.Guest("Amara", sunday)
	uitest.Press(t, desk, "Request help")
	who := field[*xwidget.Select](t, desk.LastDialog().Content, "Who needs this help")
	expect.Equal(t, who.Options, []xwidget.Option{{Value: guest.String(), Label: "Amara Example", Note: "10 Jan 2027 LHR"}})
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
