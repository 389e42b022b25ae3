package arrival_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrival"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

type data struct {
	*sqlite.Store
	d   marketplace.ArrivalDetail
	err error
}

func (d *data) ArrivalDetail(context.Context, marketplace.ID) (marketplace.ArrivalDetail, error) {
	return d.d, d.err
}

// BookingDetail hides the store's own booking, which is only a request.
func (*data) BookingDetail(context.Context, marketplace.ID) (marketplace.BookingDetail, error) {
	return marketplace.BookingDetail{}, marketplace.Errorf(marketplace.NotFound, "Booking not found.")
}

func someone() *data {
	return &data{Store: empty.Store, d: marketplace.ArrivalDetail{
		ArrivalRow: marketplace.ArrivalRow{
			Arrival: empty.Arrival, Name: "Ikhidie Olaoluwa", Alias: "Nurse, 8 December, LHR", Org: "RA2", Site: "RA201", Group: "nurse", Route: marketplace.RouteInternational,
			At: marketplace.InstantOf(time.Date(2026, 12, 8, 6, 5, 0, 0, time.UTC)), Airport: "LHR", Nights: 28, Needs: marketplace.NeedStepFree | marketplace.NeedParking, Budget: 11500,
		},
		Given: "Ikhidie", Family: "Olaoluwa", Flight: "BA 74", Languages: []string{"yo", "en"}, Mine: true,
		Pairings: []marketplace.PairingRow{{
			Pairing: marketplace.ID{5}, Offer: marketplace.ID{6}, Kind: marketplace.OfferPickup, Volunteer: "Tom Bright", State: marketplace.PairingAccepted,
			At: marketplace.InstantOf(time.Date(2026, 12, 8, 7, 0, 0, 0, time.UTC)),
		}},
	}}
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
	desk := uitest.New(t)
	uitest.Shot(t, desk, "arrival", arrival.New(desk, someone(), ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Find a room")
	want := ui.To(ui.PageFind).Set("arrival", empty.Arrival.String()).Set("arrive", "2026-12-08").Set("leave", "2027-01-05").Set("near", "RA201")
	if len(desk.Routes) != 1 || desk.Routes[0] != want {
		t.Fatalf("went to %v", desk.Routes)
	}
}

func TestAnEmptyFormSaysWhatIsMissing(t *testing.T) {
	desk := uitest.New(t)
	uitest.Shot(t, desk, "arrival-form", arrival.New(desk, someone(), ui.To(ui.PageArrival)))
	uitest.Press(t, desk, "Add arrival")
	if len(desk.Done) != 0 {
		t.Fatal("an empty form recorded somebody")
	}
	if got := field(t, desk, "Staff group").Error; got != "Select a staff group" {
		t.Errorf("of the staff group it says %q", got)
	}
}

func TestAFullFormRecordsWhatWasWritten(t *testing.T) {
	desk := uitest.New(t)
	s := arrival.New(desk, someone(), ui.To(ui.PageArrival))
	desk.Put(s)
	for label, text := range map[string]string{"Given name": "Amara", "Family name": "Osei", "Flight number": "BA 74"} {
		field(t, desk, label).Control.(*xwidget.TextField).SetText(text)
	}
	field(t, desk, "Landing time").Control.(*xwidget.ClockField).SetText("6.05am")
	field(t, desk, "Staff group").Control.(*xwidget.Select).SetValue("midwife")
	field(t, desk, "Workplace").Control.(*xwidget.Select).SetValue("RA201")
	field(t, desk, "Airport").Control.(*xwidget.Select).SetValue("LHR")
	field(t, desk, "Landing date").Control.(*xwidget.DateField).SetValue(time.Date(2027, 7, 7, 0, 0, 0, 0, time.UTC))
	field(t, desk, "What do they need from a room?").Control.(*xwidget.CheckGroup).SetValues("halal-kitchen")
	uitest.Press(t, desk, "Add arrival")
	uitest.Press(t, desk, "Add arrival") // a second press adds nobody
	if len(desk.Done) != 1 {
		for _, l := range []string{"Given name", "Staff group", "Landing date", "Landing time", "Workplace", "Nights needed", "Maximum rent"} {
			t.Logf("%s: %q", l, field(t, desk, l).Error)
		}
		t.Fatalf("%d commands ran", len(desk.Done))
	}
	got := desk.Done[0].(marketplace.RecordArrival)
	// Six o'clock in July is five in UTC: the United Kingdom is on summer time.
	if want := marketplace.InstantOf(time.Date(2027, 7, 7, 5, 5, 0, 0, time.UTC)); got.Facts.At != want {
		t.Errorf("lands at %v, want %v", got.Facts.At, want)
	}
	expect.Equal(t, got.Facts.Group, "midwife")
	expect.Equal(t, got.Facts.Nights, 28)
	expect.Equal(t, got.Facts.Needs, marketplace.NeedHalalKitchen)
	expect.Equal(t, got.Personal.Family, "Osei")
	if q := s.(ui.Leaver).Leave(); q != "" {
		t.Errorf("after saving it still asks %q", q)
	}
}

func TestChangingKeepsWhatWasNotTouchedAndARefusalIsShown(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(arrival.New(desk, someone(), ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Edit details")
	desk.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.Changed, "Somebody changed this arrival meanwhile. Look again.")
	}
	uitest.Press(t, desk, "Save changes")
	got := desk.Done[0].(marketplace.ChangeArrival)
	want := someone().d
	expect.Equal(t, got.Facts.At, want.At)
	expect.Equal(t, got.Facts.Needs, want.Needs)
	expect.Equal(t, got.Facts.Budget, want.Budget)
	expect.Equal(t, got.Personal.Flight, "BA 74")
	if len(desk.Toasts) != 0 {
		t.Error("a refusal was said to be saved")
	}
}

func TestTheFormKeepsWhatItDoesNotShow(t *testing.T) {
	desk, d := uitest.New(t), someone()
	d.d.Ref, d.d.Site, d.d.Airport, d.d.Group = "C-17", "ZZ999", "ZZZ", "orthoptist"
	d.d.Flight = "ET 900 to Addis Ababa, then ET 700"
	d.d.Needs = d.d.Needs.WithFamily(5)
	d.d.At = marketplace.InstantOf(time.Date(2027, 10, 31, 0, 30, 0, 0, time.UTC)) // the first 01:30 of that night
	desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Edit details")
	field(t, desk, "Phone").Control.(*xwidget.TextField).SetText("07700 900123")
	field(t, desk, "What do they need from a room?").Control.(*xwidget.CheckGroup).SetValues("step-free")
	uitest.Press(t, desk, "Save changes")
	edited := d.d.Seen()
	edited.Personal.Phone = "07700 900123"
	edited.Facts.Needs &^= marketplace.NeedParking
	want := []marketplace.Command{marketplace.ChangeArrival{Arrival: d.d.Arrival, Facts: edited.Facts, Personal: &edited.Personal, Was: d.d.Seen()}}
	if diff := cmp.Diff(want, desk.Done); diff != "" {
		t.Errorf("commands (-want +got):\n%s", diff)
	}
}

func TestClosingAsksWhy(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(arrival.New(desk, someone(), ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Press(t, desk, "Close arrival")
	desk.Dialogs[0].Verbs[1].Do()
	got, ok := desk.Done[0].(marketplace.CloseArrival)
	expect.Equal(t, ok, true)
	expect.Equal(t, got.Reason, marketplace.ReasonArrivalCancelled)
}

func TestAStayThatIsOverNeedsNoWelcome(t *testing.T) {
	for name, test := range map[string]struct {
		bed     marketplace.BookingState
		welcome bool
	}{
		"confirmed": {marketplace.StateConfirmed, true}, "staying": {marketplace.StateArrived, true}, "over": {marketplace.StateCompleted, false},
		"left early": {marketplace.StateEndedEarly, false}, "never came": {marketplace.StateNoShow, false},
	} {
		t.Run(name, func(t *testing.T) {
			desk, d := uitest.New(t), someone()
			d.d.Booking, d.d.BedState = marketplace.ID{9}, test.bed
			d.d.HasPickup, d.d.Pickup = true, marketplace.PairingAccepted
			desk.Time = d.d.At.Time().AddDate(0, 0, 1) // until then, a buddy waits for whatever the journey lacks
			desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
			if got := uitest.Find(desk.Window().Content(), func(b *xwidget.Button) bool { return b.Text == "Find a buddy" && b.Kind == xwidget.Primary }) != nil; got != test.welcome {
				t.Errorf("a welcome is to be found: %v", got)
			}
		})
	}
}

func TestErasing(t *testing.T) {
	lead := marketplace.RoleLead
	for name, test := range map[string]struct {
		roles   marketplace.Roles
		mine    bool
		refused string
		offered bool
		note    bool
	}{
		"a lead":                             {roles: lead, mine: true, offered: true, note: true},
		"a coordinator":                      {roles: marketplace.RoleCoordinator, mine: true, offered: true},
		"a host":                             {roles: marketplace.RoleHost},
		"a lead of what a colleague wrote":   {roles: lead, mine: true, offered: true, note: true, refused: "Someone else entered these details. Ask a coordinator to erase them."},
		"a lead when it has gone long since": {roles: lead, mine: true, offered: true, note: true, refused: "There are no details to erase."},
	} {
		t.Run(name, func(t *testing.T) {
			desk, d := uitest.New(t), someone()
			desk.Person.Roles, d.d.Mine = test.roles, test.mine
			desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
			if got := uitest.Button(desk.Page(), "Erase personal details") != nil; got != test.offered {
				t.Fatalf("erasing is offered: %v", got)
			}
			if !test.offered {
				return
			}
			uitest.Press(t, desk, "Erase personal details")
			shown := &desk.Dialogs[0]
			if len(desk.Done) != 0 {
				t.Fatal("it erased before it asked")
			}
			says := func(words string) bool {
				return uitest.Find(shown.Content, func(x *xwidget.Text) bool { return strings.Contains(x.Content, words) }) != nil
			}
			for _, words := range []string{"You cannot undo this", "These details will be erased from each computer", "their accommodation needs, languages, recruitment route", "These details will be kept", "any incidents that involve them", "workplace, staff group, arrival and leaving dates, airport, length of stay and budget"} {
				if !says(words) {
					t.Errorf("it does not say %q", words)
				}
			}
			uitest.Wants(t, shown.Content, "hidden until its deletion date")
			if says("ask a coordinator") != test.note {
				t.Errorf("that a coordinator erases the rest: %v", !test.note)
			}
			if test.refused != "" {
				desk.Do = func(marketplace.Command) (marketplace.Receipt, error) {
					return marketplace.Receipt{}, marketplace.Errorf(marketplace.Refused, "%s", test.refused)
				}
			}
			shown.Verbs[1].Do()
			expect.Equal[any](t, desk.Done[0], marketplace.EraseSubject{Subject: empty.Arrival})
			if refused := test.refused != ""; shown.Closed == refused || refused && !says(test.refused) {
				t.Errorf("closed: %v, of a refusal %q", shown.Closed, test.refused)
			}
		})
	}
}

func TestTheFormTellsNoTimeFromMidday(t *testing.T) {
	unknown := marketplace.LandingOn(marketplace.NewDate(2026, time.December, 8))
	for typed, want := range map[string]marketplace.Instant{"": unknown, "12:00": marketplace.LandingAt(unknown.Time())} {
		desk, d := uitest.New(t), someone()
		d.d.At = unknown
		desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival)))
		uitest.Press(t, desk, "Edit details")
		clock := field(t, desk, "Landing time").Control.(*xwidget.ClockField)
		expect.Equal(t, clock.Text(), "")
		clock.SetText(typed)
		field(t, desk, "Taxi phone").Control.(*xwidget.TextField).SetText("01632 960555")
		uitest.Press(t, desk, "Save changes")
		got := desk.Done[0].(marketplace.ChangeArrival)
		expect.Equal(t, got.Facts.At, want)
		expect.Equal(t, got.Personal.TaxiPhone, "01632 960555")
	}
}

func TestAnotherAirportClearsTheRecordedTerminal(t *testing.T) {
	for typed, want := range map[string]string{"4": "", "South": "South"} {
		desk, person := uitest.New(t), someone()
		person.d.Terminal = "4"
		desk.Put(arrival.New(desk, person, ui.ToID(ui.PageArrival, empty.Arrival)))
		uitest.Press(t, desk, "Edit details")
		field(t, desk, "Terminal").Control.(*xwidget.TextField).SetText(typed)
		airport := field(t, desk, "Airport").Control.(*xwidget.Select)
		airport.SetValue("LGW")
		airport.OnChanged(airport.Options[airport.Selected])
		uitest.Press(t, desk, "Save changes")
		expect.Equal(t, desk.Done[0].(marketplace.ChangeArrival).Personal.Terminal, want)
	}
}

func TestAClosedFoldIsGuardedCheckedAndSaved(t *testing.T) {
	desk := uitest.New(t)
	desk.SayYes = false
	s := arrival.New(desk, someone(), ui.ToID(ui.PageArrival, empty.Arrival))
	desk.Put(s)
	uitest.Press(t, desk, "Edit details")
	expect.Equal(t, s.(ui.Leaver).Leave(), "")
	enterAndFold := func(rent string) {
		field(t, desk, "Maximum rent").Control.(*xwidget.MoneyField).SetText(rent)
		for _, fold := range uitest.All[*xwidget.Details](desk.Page()) {
			fold.SetOpen(false)
		}
		uitest.Lacks(t, desk.Page(), "Maximum rent")
	}
	enterAndFold("plenty")
	expect.Contains(t, s.(ui.Leaver).Leave(), "not saved")
	uitest.Press(t, desk, "Cancel")
	expect.Len(t, desk.Asked, 1)
	uitest.Press(t, desk, "Save changes")
	uitest.Wants(t, desk.Page(), "Error: Enter an amount")
	uitest.Lacks(t, desk.Page(), "Taxi firm")

	enterAndFold("9000")
	desk.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.Invalid, "That is too much.").On("budget")
	}
	uitest.Press(t, desk, "Save changes")
	expect.Equal(t, desk.Done[0].(marketplace.ChangeArrival).Facts.Budget, 900000)
	uitest.Wants(t, desk.Page(), "Error: That is too much.")
}

func TestSomeoneInTheUKNeedsNoFlight(t *testing.T) {
	for firstNight, want := range map[string]struct{ day, nights int }{"": {12, 0}, "9 7 2027": {9, 28}} {
		desk := uitest.New(t)
		desk.Put(arrival.New(desk, someone(), ui.To(ui.PageArrival)))
		field(t, desk, "Given name").Control.(*xwidget.TextField).SetText("Su")
		for label, code := range map[string]string{"Staff group": "doctor", "Workplace": "RA201", "Airport": "LHR"} {
			field(t, desk, label).Control.(*xwidget.Select).SetValue(code)
		}
		uitest.Find(desk.Window().Content(), func(c *xwidget.CheckBox) bool { return c.Label == "Already in the UK" }).Tapped(nil)
		field(t, desk, "First working day").Control.(*xwidget.DateField).SetText("12 7 2027")
		field(t, desk, "First night").Control.(*xwidget.DateField).SetText(firstNight)
		uitest.Press(t, desk, "Add arrival")
		got := desk.Done[0].(marketplace.RecordArrival).Facts
		expect.Equal(t, got.At, marketplace.LandingOn(marketplace.NewDate(2027, 7, want.day)))
		expect.Equal(t, got.Nights, want.nights)
		expect.Equal(t, got.Airport, "")
	}
}
