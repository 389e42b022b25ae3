package offer_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/offer"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

type data struct {
	offer    marketplace.OfferDetail
	arrivals []marketplace.ArrivalRow
	asked    []marketplace.ArrivalFilter
	err      error
}

func (d *data) OfferDetail(context.Context, marketplace.ID) (marketplace.OfferDetail, error) {
	return d.offer, d.err
}

func (d *data) Arrivals(_ context.Context, f marketplace.ArrivalFilter) ([]marketplace.ArrivalRow, error) {
	d.asked = append(d.asked, f)
	return d.arrivals, d.err
}

func (d *data) ArrivalDetail(_ context.Context, id marketplace.ID) (marketplace.ArrivalDetail, error) {
	for _, a := range d.arrivals {
		if a.Arrival == id {
			return marketplace.ArrivalDetail{ArrivalRow: a}, nil
		}
	}
	return marketplace.ArrivalDetail{}, marketplace.Errorf(marketplace.NotFound, "This arrival is not here (yet).")
}

func id(b byte) marketplace.ID { return marketplace.ID{b} }

func at(day, hour int) marketplace.Instant {
	return marketplace.InstantOf(time.Date(2026, 11, day, hour, 30, 0, 0, time.UTC))
}

// lift is a colleague's offer of a lift, with a question, two pairings and one that is over.
func lift() *data {
	return &data{
		offer: marketplace.OfferDetail{
			OfferRow: marketplace.OfferRow{
				Offer: id(11), Title: "A lift from Heathrow", Note: "Room for two large suitcases.", Volunteer: "Tomasz Nowak", OrgName: "Royal Surrey NHS Foundation Trust", Taken: 1, Mine: true,
				Facts: marketplace.OfferFacts{
					Kind: marketplace.OfferPickup, Volunteer: id(9), Org: "RA2", Languages: []string{"en", "pl"}, Outcodes: []string{"GU1", "GU2"}, Airports: []string{"LHR"},
					Days: 0x60, Capacity: 2, Until: marketplace.NewDate(2027, 3, 31),
				},
			},
			Pairings: []marketplace.PairingRow{
				{Pairing: id(1), Kind: marketplace.OfferPickup, Guest: "Amara Osei", At: at(29, 6), Deadline: at(24, 9), Side: marketplace.SideHost, MayAnswer: true},
				{Pairing: id(2), Kind: marketplace.OfferPickup, Guest: "Dhruv Nayar", At: at(28, 8), State: marketplace.PairingAccepted, Side: marketplace.SideGuest},
				{Pairing: id(3), Kind: marketplace.OfferPickup, Guest: "Nurse, 4 November, LHR", At: at(4, 8), State: marketplace.PairingDone},
				{Pairing: id(4), Kind: marketplace.OfferPickup, Guest: "Leila Haddad", At: at(2, 8), State: marketplace.PairingDeclined, Reason: marketplace.ReasonTooBusy, Side: marketplace.SideGuest},
			},
		},
		arrivals: []marketplace.ArrivalRow{
			{Arrival: id(31), Name: "Ikhidie Olaoluwa", At: at(28, 6), Airport: "LHR"},
			{Arrival: id(32), Alias: "Midwife, 4 December, LHR", At: at(34, 17), Airport: "LHR"},
		},
	}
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
	desk := uitest.New(t)
	uitest.Shot(t, desk, "offer", offer.New(desk, lift(), ui.ToID(ui.PageOffer, id(11))))
	uitest.Wants(t, desk.Page(), "A lift from Heathrow", "Tomasz Nowak, Royal Surrey NHS Foundation Trust · 2 passenger seats", "Weekends", "31 March 2027",
		"English, Polish", "Room for two large suitcases.", "29 November 2026, 06:30 · answer due by Tuesday 24 November, 09:30", "Too busy at the moment",
	)
	uitest.Press(t, desk, "Answer request")
	uitest.Press(t, desk, "View details")
	if want := []ui.Route{ui.ToID(ui.PageWelcome, id(1)), ui.ToID(ui.PageWelcome, id(2))}; !slices.Equal(desk.Routes, want) {
		t.Fatalf("went to %v", desk.Routes)
	}
}

func TestAnOfferIsPausedClosedAndOpened(t *testing.T) {
	for _, c := range []struct {
		name  string
		state marketplace.OfferState
		press string
		says  string
		want  marketplace.OfferState
	}{
		{"paused", marketplace.OfferOpen, "Pause offer", "", marketplace.OfferPaused},
		{"closed", marketplace.OfferFull, "Close offer", "", marketplace.OfferClosed},
		{"opened again", marketplace.OfferPaused, "Reopen offer", "This offer is paused", marketplace.OfferOpen},
		{"opened once closed", marketplace.OfferClosed, "Reopen offer", "This offer is closed", marketplace.OfferOpen},
		{"confirmed", marketplace.OfferLapsed, "Confirm offer", "90 days", marketplace.OfferOpen},
	} {
		t.Run(c.name, func(t *testing.T) {
			desk, d := uitest.New(t), lift()
			desk.SayYes = true
			d.offer.State = c.state
			desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11))))
			uitest.Wants(t, desk.Page(), c.says)
			uitest.Press(t, desk, c.press)
			expect.Equal(t, desk.Done, []marketplace.Command{marketplace.MoveOffer{Offer: id(11), To: c.want}})
			if undo := desk.Undos[0]; (undo != nil) != (c.want != marketplace.OfferOpen) {
				t.Error("undo is offered where it should not be, or not where it should")
			}
		})
	}
}

func TestOnlyThoseWhoMayChangeAnOfferDo(t *testing.T) {
	desk, d := uitest.New(t), lift()
	desk.Person.Roles, d.offer.Mine = marketplace.RoleVolunteer, false
	desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11))))
	for _, verb := range []string{"Pause offer", "Close offer", "Edit offer", "Request help"} {
		if b := uitest.Find(desk.Window().Content(), func(b *xwidget.Button) bool { return b.Text == verb }); b != nil {
			t.Errorf("there is a button %q", verb)
		}
	}
}

func TestALeadAsksForAnArrival(t *testing.T) {
	desk, d := uitest.New(t), lift()
	desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11)).Set("arrival", id(31).String())))
	uitest.Press(t, desk, "Request help for Ikhidie Olaoluwa")
	dialog := desk.Dialogs[0]
	if at := field[*xwidget.ClockField](t, dialog.Content, "Time").Text(); dialog.Title != "Request help from Tomasz Nowak" || at != "06:30" {
		t.Errorf("%q asks for %q", dialog.Title, at)
	}
	note := field[*xwidget.TextField](t, dialog.Content, "Note for")
	note.SetText("Two suitcases.")
	dialog.Verbs[0].Do()
	want := []marketplace.Command{marketplace.AskVolunteer{Offer: id(11), Arrival: id(31), At: at(28, 6), Note: "Two suitcases."}}
	expect.Equal(t, desk.Done, want)
	if !desk.Dialogs[0].Closed || desk.Toasts[0] != "You have asked Tomasz Nowak to help Ikhidie Olaoluwa." {
		t.Errorf("closed %v, said %q", desk.Dialogs[0].Closed, desk.Toasts)
	}
}

func TestWhatIsWrongWithAQuestionStaysInTheDialog(t *testing.T) {
	desk, d := uitest.New(t), lift()
	d.offer.Facts.Kind = marketplace.OfferTour
	desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11))))
	uitest.Press(t, desk, "Request help")
	dialog := desk.Dialogs[0]
	dialog.Verbs[0].Do()
	for _, want := range []string{"Select who needs this help", "Enter a date, for example 7 12 2026", "Enter a time, for example 14:30"} {
		if f := uitest.Find(dialog.Content, func(f *xwidget.Field) bool { return f.Error == want }); f == nil {
			t.Errorf("it does not say %q", want)
		}
	}
	field[*xwidget.Select](t, dialog.Content, "Who needs this help").SetValue(id(32).String())
	field[*xwidget.DateField](t, dialog.Content, "Date").SetValue(marketplace.NewDate(2026, 12, 8).Time())
	field[*xwidget.ClockField](t, dialog.Content, "Time").SetText("14:00")
	desk.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.Refused, "The volunteer is not free on a Tuesday.")
	}
	dialog.Verbs[0].Do()
	refused := uitest.Find(dialog.Content, func(x *xwidget.Text) bool { return x.Content == "The volunteer is not free on a Tuesday." })
	expect.Len(t, desk.Done, 1)
	expect.NotEqual(t, refused, nil)
	expect.Equal(t, desk.Dialogs[0].Closed, false)
}

func TestAPickupIsAskedOnlyForWhomItDrivesTo(t *testing.T) {
	desk, d := uitest.New(t), lift()
	d.arrivals[0].Airport = "LGW"
	desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11))))
	uitest.Press(t, desk, "Request help")
	who := field[*xwidget.Select](t, desk.Dialogs[0].Content, "Who needs this help")
	expect.Len(t, who.Options, 1)
	expect.Equal(t, who.Options[0].Label, "Midwife, 4 December, LHR")
	expect.Equal(t, who.Options[0].Note, "4 Dec 2026 LHR")
}

func TestWithNobodyWhoArrivesThereIsNobodyToAskFor(t *testing.T) {
	desk, d := uitest.New(t), lift()
	d.arrivals = nil
	desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11))))
	uitest.Press(t, desk, "Request help")
	if len(desk.Dialogs) != 0 || len(desk.Toasts) != 1 {
		t.Errorf("said %v", desk.Toasts)
	}
}

func TestAnOfferIsMadeInAMinute(t *testing.T) {
	desk := uitest.New(t)
	desk.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{Began: []marketplace.ID{id(77)}}, nil
	}
	uitest.Shot(t, desk, "offer-form", offer.New(desk, &data{}, ui.To(ui.PageOffer)))
	if first, ok := desk.Window().Canvas().Focused().(*xwidget.CheckBox); !ok || first.Label != "Airport pickup" {
		t.Error("the keyboard is not at the first choice")
	}
	tick(t, desk, "Airport pickup")
	uitest.Unfold(desk.Page())
	tick(t, desk, "Sat")
	page := desk.Window().Content()
	field[*xwidget.CheckGroup](t, page, "Airports").SetValues("LHR")
	field[*xwidget.TextField](t, page, "Postcode areas").SetText("gu1, GU2 4")
	uitest.Press(t, desk, "Save offer")
	uitest.Wants(t, desk.Page(), "“4” is not the first part of a postcode")
	field[*xwidget.TextField](t, page, "Postcode areas").SetText("gu1, GU2")
	field[*xwidget.DateField](t, page, "Last day").SetValue(marketplace.NewDate(2027, 3, 31).Time())
	field[*xwidget.NumberField](t, page, "Number of passenger seats").SetValue(2)
	uitest.Picture(t, desk, "offer-form-filled")
	uitest.Press(t, desk, "Save offer")
	want := marketplace.MakeOffer{Facts: marketplace.OfferFacts{
		Kind: marketplace.OfferPickup, Languages: []string{"en"}, Outcodes: []string{"GU1", "GU2"}, Airports: []string{"LHR"}, Days: 1 << 5, Capacity: 2,
		Until: marketplace.NewDate(2027, 3, 31),
	}}
	expect.Len(t, desk.Done, 1)
	expect.Equal[any](t, desk.Done[0], want)
	if want := []ui.Route{ui.ToID(ui.PageOffer, id(77))}; !slices.Equal(desk.Noted, want) || len(desk.Routes) != 0 {
		t.Fatalf("noted %v, went to %v", desk.Noted, desk.Routes)
	}
	uitest.Wants(t, desk.Page(), "Offer details")
}

func TestAFormSaysWhatIsMissing(t *testing.T) {
	desk := uitest.New(t)
	s := offer.New(desk, &data{}, ui.To(ui.PageOffer))
	desk.Put(s)
	page := desk.Window().Content()
	field[*xwidget.NumberField](t, page, "Maximum number of people").SetText("0")
	uitest.Unfold(page)
	field[*xwidget.DateField](t, page, "Last day").SetValue(marketplace.NewDate(2026, 11, 20).Time())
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

func TestChangingAnOfferKeepsWhatIsNotChanged(t *testing.T) {
	desk, d := uitest.New(t), lift()
	s := offer.New(desk, d, ui.ToID(ui.PageOffer, id(11)))
	desk.Put(s)
	uitest.Press(t, desk, "Edit offer")
	field[*xwidget.NumberField](t, desk.Window().Content(), "Number of passenger seats").SetValue(3)
	uitest.Find(desk.Page(), func(b *xwidget.Button) bool { return b.Hint == "Remove Polish" }).Tapped(nil)
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Press(t, desk, "Save changes")
	facts := lift().offer.Facts
	facts.Capacity, facts.Languages = 3, []string{"en"}
	note := "Room for two large suitcases."
	want := marketplace.ChangeOffer{Offer: id(11), Facts: facts, Title: "A lift from Heathrow", Note: &note, Was: &lift().offer.OfferRow}
	expect.Len(t, desk.Done, 1)
	expect.Equal[any](t, desk.Done[0], want)
	uitest.Wants(t, desk.Page(), "Offer details")
}

func TestANoteCanBeTakenAway(t *testing.T) {
	desk, d := uitest.New(t), lift()
	desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11))))
	uitest.Press(t, desk, "Edit offer")
	field[*xwidget.TextField](t, desk.Window().Content(), "Other information").SetText("")
	uitest.Press(t, desk, "Save changes")
	c, ok := desk.Done[0].(marketplace.ChangeOffer)
	expect.Equal(t, ok, true)
	expect.NotEqual(t, c.Note, nil)
	expect.Equal(t, *c.Note, "")
}

func TestARefusalStaysInTheForm(t *testing.T) {
	desk, d := uitest.New(t), lift()
	desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11))))
	uitest.Press(t, desk, "Edit offer")
	desk.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.Refused, "How many people this offer takes is kept on another computer.")
	}
	uitest.Press(t, desk, "Save changes")
	uitest.Wants(t, desk.Page(), "How many people this offer takes is kept on another computer.", "Edit “A lift from Heathrow”")
}

func TestAFailureIsASentenceWithAWayOn(t *testing.T) {
	desk, d := uitest.New(t), lift()
	d.err = marketplace.Errorf(marketplace.NotFound, "This offer is not here (yet).")
	desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11))))
	uitest.Wants(t, desk.Page(), "This offer is not here (yet).")
	d.err = nil
	uitest.Press(t, desk, "Try again")
	uitest.Wants(t, desk.Page(), "A lift from Heathrow")
}

// TestAnOfferIsErased offers it to the volunteer and to coordinators alone.
func TestAnOfferIsErased(t *testing.T) {
	for name, tc := range map[string]struct {
		roles   marketplace.Roles
		own     bool
		offered bool
	}{
		"the volunteer": {marketplace.RoleVolunteer, true, true},
		"a coordinator": {marketplace.RoleCoordinator, false, true},
		"a lead":        {marketplace.RoleLead, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			desk, d := uitest.New(t), lift()
			desk.Person.Roles = tc.roles
			if tc.own {
				desk.Person.Person = d.offer.Facts.Volunteer
			}
			desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, id(11))))
			if got := uitest.Find(desk.Window().Content(), func(b *xwidget.Button) bool { return b.Text == "Erase personal details" }) != nil; got != tc.offered {
				t.Fatalf("erasing is offered: %v", got)
			}
			if !tc.offered {
				return
			}
			uitest.Press(t, desk, "Erase personal details")
			desk.Dialogs[0].Verbs[1].Do()
			expect.Len(t, desk.Done, 1)
			expect.Equal[any](t, desk.Done[0], marketplace.EraseSubject{Subject: id(11)})
		})
	}
}

func TestAKeptOfferShowsWhatChangedMeanwhile(t *testing.T) {
	desk, d := uitest.New(t), lift()
	s := offer.New(desk, d, ui.ToID(ui.PageOffer, id(11)))
	desk.Put(s)
	uitest.Press(t, desk, "Edit offer")
	field[*xwidget.NumberField](t, desk.Page(), "Number of passenger seats").SetValue(3)
	uitest.Find(desk.Page(), func(b *xwidget.Button) bool { return b.Hint == "Remove Polish" }).Tapped(nil)
	d.offer.Note, d.offer.Facts.Languages, d.offer.Facts.Days = "One suitcase only.", []string{"en", "pl", "fr"}, 0x20
	uitest.Return(s)
	expect.Contains(t, s.(ui.Leaver).Leave(), "not saved")
	uitest.Press(t, desk, "Save changes")
	facts := d.offer.Facts
	facts.Capacity, facts.Languages = 3, []string{"en", "fr"}
	expect.Equal[any](t, desk.Done[0], marketplace.ChangeOffer{Offer: id(11), Facts: facts, Title: d.offer.Title, Note: &d.offer.Note, Was: &d.offer.OfferRow})
}
