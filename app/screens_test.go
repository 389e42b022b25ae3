package app

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/arrival"
	"settle.example/settle/app/screen/packscreen"
	"settle.example/settle/app/screen/scheme"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// alone returns the desk and data of someone who has just set up a system.
func alone(t *testing.T) (*uitest.Desk, data) {
	t.Helper()
	d := uitest.New(t)
	founding := setup.Founding{System: "Surrey", Person: "Cora Vale", Org: "RA2", Roles: core.RoleLead, Rehearsal: true}
	store, err := setup.Found(t.Context(), t.TempDir(), d.Reference(), founding, sqlite.Options{Now: d.Now})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, store.Close()) })
	d.Person, err = store.Me(t.Context())
	expect.NoError(t, err)
	d.Do = func(c command.Command) (command.Receipt, error) { return store.Do(t.Context(), c) }
	return d, data{Store: store, status: func() replication.Status { return replication.Status{} }}
}

func firstStepsOf(t *testing.T, source data) (kinds string) {
	t.Helper()
	agenda, err := source.Agenda(t.Context(), today.Query{Summary: true})
	expect.NoError(t, err)
	for _, step := range agenda.FirstSteps {
		kinds += string(step.Kind) + " "
	}
	return kinds
}

func TestOnePageRecordsTheSchemesDetails(t *testing.T) {
	d, source := alone(t)
	control := func(label string) xwidget.Input { return controlOf(d, label) }
	save := func(answers map[string]string) {
		for label, text := range answers {
			control(label).(*xwidget.TextField).SetText(text)
		}
		uitest.Press(t, d, "Save details")
	}
	d.Put(scheme.New(d, source, ui.To(ui.PageScheme)))
	save(nil)
	expect.Len(t, d.Routes, 1)
	expect.Contains(t, firstStepsOf(t, source), string(today.StepScheme))

	d.Put(scheme.New(d, source, ui.To(ui.PageScheme)))
	save(map[string]string{"Out-of-hours": "ext 4411", "Work email": "gmail.com", "Freedom": "cora vale"})
	uitest.Wants(t, d.Page(), "with its area code", "Only enter work domains", "is already a member", "guardian’s full phone number")
	expect.Len(t, d.Routes, 1)

	control("Who pays").(*xwidget.Select).SetValue("all")
	save(map[string]string{
		"Out-of-hours": "+44 1632 960150", "Work email": "nhs.net", "Freedom": "Gail Rowe", "Guardian’s": "01632 960151",
		"Your work": "01632 960152", "Your team": "team@example.org",
	})
	expect.Lacks(t, firstStepsOf(t, source), string(today.StepScheme))
	guardians, err := source.Guardians(t.Context())
	expect.NoError(t, err)
	expect.Equal(t, guardians[0].Name+", "+guardians[0].Phone, "Gail Rowe, 01632 960151")

	d.Put(scheme.New(d, source, ui.To(ui.PageScheme)))
	uitest.Lacks(t, d.Page(), "Guardian’s phone number", "Your work phone number")
	expect.Equal(t, control("Work email").(*xwidget.TextField).Text(), "nhs.net")
	_, err = d.Do(pack.SetWords{Org: "RA2", Topic: "mailbox", Text: "newer@example.org"})
	expect.NoError(t, err)
	save(nil)
	words, err := source.Words(t.Context(), "RA2")
	expect.NoError(t, err)
	expect.Equal(t, words.Current("RA2", "mailbox", command.English).Text, "newer@example.org")
}

func TestANewArrivalCanHaveATaxiAndAFirstWorkingDay(t *testing.T) {
	d, source := alone(t)
	d.Put(arrival.New(d, source, ui.To(ui.PageArrival)))
	control := func(label string) xwidget.Input { return controlOf(d, label) }
	lands := core.DateOf(d.Now()) + 20
	control("Given name").(*xwidget.TextField).SetText("Ada")
	control("Staff group").(*xwidget.Select).SetValue(d.Reference().StaffGroupsByLabel()[0].Code)
	control("Workplace").(*xwidget.Select).SetValue("RA201")
	control("Airport").(*xwidget.Select).SetValue("LHR")
	control("Landing date").(*xwidget.DateField).SetValue(lands.Time())
	control("First working day").(*xwidget.DateField).SetValue((lands - 1).Time())
	control("Airport pickup").(*xwidget.CheckGroup).SetValues("taxi")
	uitest.Press(t, d, "Add arrival")
	uitest.Wants(t, d.Page(), "on or after the landing date", "Enter the taxi firm")
	expect.Len(t, d.Done, 0)

	control("First working day").(*xwidget.DateField).SetValue((lands + 3).Time())
	control("Taxi firm").(*xwidget.TextField).SetText("Invented Cars")
	control("Taxi phone").(*xwidget.TextField).SetText("01632 960160")
	uitest.Press(t, d, "Add arrival")
	d.Put(arrival.New(d, source, d.Routes[0]))
	uitest.Wants(t, uitest.Unfold(d.Page()), (lands + 3).Long())
	uitest.Lacks(t, d.Page(), "No pickup")
}

func controlOf(d *uitest.Desk, label string) xwidget.Input {
	return uitest.Find(uitest.Unfold(d.Page()), func(f *xwidget.Field) bool { return strings.HasPrefix(f.Label, label) }).Control
}

func TestAPackIsSavedAndMarkedWithTheLastConfirmation(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.untilItSays("Leave the demo")
	d.outside = d.store
	meera := firstOf[guests.ArrivalRow](t)(d.store.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Meera"})).Arrival
	read := func() *pack.Pack {
		p, err := pack.Read(t.Context(), d.store, meera, d.o.Now)
		expect.NoError(t, err)
		return p
	}
	isSent := func() bool {
		on, changed := read().Sent()
		return !on.IsZero() && changed == ""
	}
	d.do(read().Journey.Tick(core.StepPack, core.StepOpen, 0))

	desk := tour{uitest.New(t), d.screens()}
	desk.Person, desk.Time = d.shell.Me(), d.o.Now
	desk.Do = func(c command.Command) (command.Receipt, error) { return d.store.Do(t.Context(), c) }
	save := func() {
		desk.Dialogs = nil
		desk.open(ui.To(ui.PageCallSheet).Set("text", "meera"))
		uitest.Press(t, desk.Desk, "Save 1 email and 1 pack")
		expect.Len(t, desk.Drafts("*.eml"), 2)
		expect.Equal(t, isSent(), false, "saving is not sending")
	}

	save()
	pairings, err := d.store.Pairings(t.Context(), volunteers.PairingFilter{Arrival: meera, Open: true})
	expect.NoError(t, err)
	for _, p := range pairings {
		if p.Kind == core.OfferPickup {
			d.do(volunteers.GivePhone{Pairing: p.Pairing, Phone: "07700 900123"})
		}
	}
	uitest.All[*xwidget.CheckBox](desk.Dialogs[0].Content)[0].Checked = false
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, isSent(), false, "the saved pack has the driver’s old number")
	expect.Contains(t, core.Sentence(desk.Failed[0]), "Meera Krishnan")

	save()
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, isSent(), true)
	expect.Len(t, desk.Drafts("*"), 0)
	uitest.Lacks(t, desk.open(ui.To(ui.PageCallSheet).Set("text", "meera")), "Save 1 email")
}

func TestAnEmailedPackStaysOnlyUntilItIsNotNeeded(t *testing.T) {
	for name, ends := range map[string]func(guest core.ID) command.Command{
		"sent": func(guest core.ID) command.Command {
			return arrivals.TickStep{Arrival: guest, Step: core.StepPack, State: core.StepDone}
		},
		"erased": func(guest core.ID) command.Command { return amend.EraseSubject{Subject: guest} },
	} {
		t.Run(name, func(t *testing.T) {
			d, source, guest := addedGuest(t)
			_, err := source.Do(t.Context(), arrivals.EditPersonal{Arrival: guest.ID, Edit: func(p *core.Personal) { p.Email = "ancy@example.org" }})
			expect.NoError(t, err)
			d.Data = source.Dir()
			d.Put(packscreen.New(d, source, ui.ToID(ui.PagePack, guest.ID)))
			uitest.Press(t, d, "Email pack")
			uitest.Wants(t, d.Page(), "Ready to send", "Open folder")
			expect.Len(t, d.Drafts("*.eml"), 1)
			_, err = source.Do(t.Context(), ends(guest.ID))
			expect.NoError(t, err)
			expect.Len(t, d.Drafts("*.eml"), 0)
		})
	}
}

func TestKeptSchemeDetailsShowWhatChangedMeanwhile(t *testing.T) {
	d, source := alone(t)
	input := func(label string) *xwidget.TextField { return controlOf(d, label).(*xwidget.TextField) }
	s := scheme.New(d, source, ui.To(ui.PageScheme))
	d.Put(s)
	input("Out-of-hours").SetText("+44 1632")
	for topic, text := range map[string]string{"mailbox": "newer@example.org", "out_of_hours": "+44 1632 960150"} {
		_, err := d.Do(pack.SetWords{Org: "RA2", Topic: topic, Text: text})
		expect.NoError(t, err)
	}
	uitest.Return(s)
	expect.Equal(t, input("Your team").Text(), "newer@example.org")
	expect.Equal(t, input("Out-of-hours").Text(), "+44 1632")
}

// newGuest fills in the form for a guest who flies, without saving it.
func newGuest(t *testing.T) (*uitest.Desk, data) {
	d, source := alone(t)
	d.Put(arrival.New(d, source, ui.To(ui.PageArrival)))
	typeAt(d, "Given name", "Ancy")
	controlOf(d, "Staff group").(*xwidget.Select).SetValue("nurse")
	controlOf(d, "Workplace").(*xwidget.Select).SetValue("RA201")
	controlOf(d, "Airport").(*xwidget.Select).SetValue("LHR")
	controlOf(d, "Landing date").(*xwidget.DateField).SetValue((core.DateOf(d.Now()) + 20).Time())
	return d, source
}

func typeAt(d *uitest.Desk, label, text string) {
	controlOf(d, label).(*xwidget.TextField).SetText(text)
}

// addedGuest shows a new guest's page, and returns its route.
func addedGuest(t *testing.T) (*uitest.Desk, data, ui.Route) {
	d, source := newGuest(t)
	uitest.Press(t, d, "Add arrival")
	d.Put(arrival.New(d, source, d.Routes[0]))
	return d, source, d.Routes[0]
}

func TestThePackNamesWhoWillMeetThem(t *testing.T) {
	for answer, c := range map[string]struct {
		typed []string
		want  string
	}{
		"me":        {[]string{"07700 900111"}, " will meet you"},
		"colleague": {[]string{"Nora Field", "07700 900112"}, "Nora Field will meet you"},
		"taxi":      {[]string{"Wey Cars", "01632 960160"}, "A taxi is arranged"},
		"nobody":    {nil, "You are making your own way"},
	} {
		t.Run(answer, func(t *testing.T) {
			d, source, guest := addedGuest(t)
			uitest.Press(t, d, "Who will meet them?")
			form := d.Dialogs[0]
			form.Verbs[1].Do()
			uitest.Wants(t, form.Content, "Select who will meet them")
			who := uitest.All[*xwidget.RadioGroup](form.Content)[0]
			who.SetValue(answer)
			who.OnChanged(xwidget.Option{})
			for i, text := range c.typed {
				uitest.All[*xwidget.TextField](form.Content)[i].SetText(text)
			}
			form.Verbs[1].Do()
			d.Put(packscreen.New(d, source, ui.ToID(ui.PagePack, guest.ID)))
			uitest.Wants(t, d.Page(), append(c.typed, c.want)...)
		})
	}
}

func TestAnotherArrivalKeepsOnlyWhatIsShared(t *testing.T) {
	d, _ := newGuest(t)
	typeAt(d, "Email", "a@example.org; b@example.org")
	uitest.Press(t, d, "Save and add another")
	expect.Len(t, d.Done, 0)
	typeAt(d, "Email", "Cherian, Ancy <ancy@example.org>")
	uitest.Press(t, d, "Save and add another")
	typeAt(d, "Given name", "Bea")
	uitest.Press(t, d, "Add arrival")
	first, second := d.Done[0].(arrivals.RecordArrival), d.Done[1].(arrivals.RecordArrival)
	expect.Equal(t, first.Personal.Email, "ancy@example.org")
	expect.Equal(t, second.Personal, core.Personal{Given: "Bea"})
	expect.Equal(t, second.Facts, first.Facts)
}

func TestAButtonOpensItsField(t *testing.T) {
	d, source, guest := addedGuest(t)
	hasCursor := func(label string) bool { return d.Window().Canvas().Focused() == controlOf(d, label).FocusTarget() }
	uitest.Press(t, d, "Enter landing time")
	expect.Equal(t, hasCursor("Landing time"), true)

	page := arrival.New(d, source, guest.Set("do", "start"))
	d.Put(page)
	page.(ui.Shower).Shown()
	expect.Equal(t, hasCursor("First working day"), true)
	start := core.DateOf(d.Now()) + 25
	controlOf(d, "First working day").(*xwidget.DateField).SetValue(start.Time())
	uitest.Press(t, d, "Save changes")
	uitest.Wants(t, uitest.Unfold(d.Page()), start.Long())
}

func TestCancelAsksBeforeDiscardingAnswers(t *testing.T) {
	d, source, guest := addedGuest(t)
	d.Put(arrival.New(d, source, guest.Set("do", "answers")))
	typeAt(d, "Is anything worrying you?", "The exam")
	d.SayYes = false
	uitest.Press(t, d, "Cancel")
	uitest.Wants(t, d.Page(), "Save answers")
}

func TestALeadReportsAProblemFromTheGuestsPage(t *testing.T) {
	d, _, _ := addedGuest(t)
	uitest.Press(t, d, "Report a problem")
	uitest.Wants(t, d.Dialogs[0].Content, "What happened?")
}

func TestAReportedFlightChangeShowsUntilItIsFollowedUp(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.untilItSays("Leave the demo")
	desk := tour{uitest.New(t), d.screens()}
	desk.Person, desk.Time, desk.SayYes = d.shell.Me(), d.o.Now, false

	meera := firstOf[guests.ArrivalRow](t)(d.store.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Meera"}))
	_, err := d.store.Do(t.Context(), arrivals.RecordMessage{Arrival: meera.Arrival, Topic: arrivals.MessageFlight, Words: "Now ZZ 417"})
	expect.NoError(t, err)
	expect.Equal(t, whoIsReady(t, desk)[meera.Name], false)
	uitest.Wants(t, desk.open(ui.To(ui.PageArrivals)), "Flight change", "New flight")
	uitest.Wants(t, desk.open(ui.To(ui.PageArrivals).Set("show", "all")), "New flight")
	uitest.Wants(t, desk.open(ui.ToID(ui.PageArrival, meera.Arrival)), "Flight change reported", "Now ZZ 417", "Update flight")

	uitest.Press(t, desk.Desk, "Mark as followed up")
	expect.Equal(t, desk.Asked[0].Title, "Is their flight up to date in Settle?")
	expect.Len(t, desk.Done, 0)
	desk.SayYes = true
	uitest.Press(t, desk.Desk, "Mark as followed up")
	_, err = d.store.Do(t.Context(), desk.Done[0])
	expect.NoError(t, err)
	expect.Equal(t, whoIsReady(t, desk)[meera.Name], true)

	// Saving the form deals with the email only if the flight is new.
	_, err = d.store.Do(t.Context(), arrivals.RecordMessage{Arrival: meera.Arrival, Topic: arrivals.MessageFlight, Words: "Now ZZ 418"})
	expect.NoError(t, err)
	for _, flight := range []string{"", "ZZ 418"} {
		desk.open(ui.ToID(ui.PageArrival, meera.Arrival))
		uitest.Press(t, desk.Desk, "Update flight")
		uitest.Wants(t, desk.Page(), "They wrote: “Now ZZ 418”")
		if flight != "" {
			uitest.Find(desk.Page(), func(f *xwidget.Field) bool { return f.Label == "Flight number" }).Control.(*xwidget.TextField).SetText(flight)
		}
		uitest.Press(t, desk.Desk, "Save changes")
		_, err = d.store.Do(t.Context(), desk.Done[len(desk.Done)-1])
		expect.NoError(t, err)
	}
	page := desk.open(ui.ToID(ui.PageArrival, meera.Arrival))
	uitest.Wants(t, page, "ZZ 418")
	uitest.Lacks(t, page, "reported a changed flight")
}

// searches has what each role might type, by the title that must come first.
var searches = map[core.Roles]map[string]string{
	core.RoleLead: {
		"Report that someone is not safe":                  "not safe; unsafe; she doesn't feel safe; guest is scared of her host; safeguarding; safety concern; host touched her",
		"Report a problem with a room, money or behaviour": "boiler broken; guest is behind with rent",
		"Correct a mistake in a booking":                   "marked arrived by mistake",
		"Count nights and savings":                         "monthly numbers for my manager",
		"Change who pays for a stay":                       "deposit back",
		"Change a flight":                                  "flight changed; changed flights; her plane is delayed; she missed her flight; fligth; the flight was cancelled",
		"Record a right to rent check":                     "right to rent; Right-to-Rent checks; share code",
		"Move a guest to another room":                     "move; moving a nurse; Samuel wants to move; change rooms",
		"Extend or change a stay":                          "extend; exte; extension; how do I extend a stay?; she wants to stay longer; change the dates",
		"Cancel a booking":                                 "cancel; cancelled; cancellation; booking cancel; the host pulled out",
		"Record that a guest did not come":                 "did not come; didn't come; didn’t turn up; no show; no-shows; guest never arrived",
		"Record that a guest has arrived":                  "she has arrived; moved in; check in",
		"Record that a guest has left":                     "guest moved out; left early",
		"Hand over your arrivals before leave":             "on leave; annual leave; I'm going on holiday; handover; leave cover",
		"Close an arrival":                                 "visa refused; she resigned; no longer coming",
		"Pay hosts":                                        "pay hosts; paying a host; host payments; host hasn't been paid",
		"Add a new host":                                   "new host; add host; sign up a landlord",
		"Create a board paper":                             "board paper; report for the board",
		"Back up your data":                                "back up; backup; backups; backing up",
		"Arrange an airport pickup":                        "airport pick up; book a taxi",
		"Send an arrival pack":                             "resend the welcome pack",
		"Approve a host or volunteer":                      "DBS check; approve host",
		"Let any colleague ask for support":                "support page; existing staff",
		"Reserve rooms":                                    "reserve rooms",
		"Gas, alarms and electrical checks":                "electrical checks",
		"Directory":                                        "open the directory; Directory",
		"Bookings":                                         "Bookings; booking",
		"Nights":                                           "Nights",
		"Find a room":                                      "Find a room",
		"Import arrivals":                                  "Import arrivals; how do I import arrivals",
		"Offer a room":                                     "Offer a room",
		"Offer a room for a host or trust":                 "Offer a room for a host",
		"Samuel Addo":                                      "Samuel Addo; addo",
		noResults:                                          "xyzzy; what is the",
	},
	core.RoleCoordinator: {
		"Add or invite a person":           "invite someone; new user",
		"Change someone’s roles":           "make someone a lead; permissions",
		"Remove a lost or stolen computer": "laptop stolen; lost laptop",
		"Record that a colleague has left": "a lead has left; remove user",
		"Change the rent cap":              "raise the rent cap",
	},
	core.RoleHost: {
		"Report a problem with a guest":    "not safe; I feel unsafe; my lodger threatened me",
		"Block nights in your room":        "on leave; going on holiday; block dates",
		"Check what you have been paid":    "when do I get paid; I haven't been paid; pay hosts",
		"Check your income for tax":        "tax return; HMRC",
		"Change your rent or listing":      "put my rent up; add photos",
		"Pause or stop hosting":            "I want to stop hosting",
		"Record that a guest did not come": "my guest didn't arrive",
		"Cancel a booking":                 "cancel",
		"See who is coming to stay":        "flight changed",
		"Who to tell about a lodger":       "do I tell my insurer",
		noResults:                          "board paper",
	},
	core.RoleVolunteer: {
		"Report a problem with someone you help":       "not safe",
		"Add days when you cannot help":                "on leave; holiday",
		"Stop helping someone":                         "cancel; I can't make it",
		"Check a pickup or a changed flight":           "flight changed",
		"Record whether a pickup or outing took place": "no show",
		noResults: "board paper",
	},
	core.RoleGuardian: {
		"Read concerns sent to you":         "new concerns; reply to a concern",
		"Change your details as a guardian": "on leave",
		"Raise a concern with a guardian":   "not safe; bullying",
	},
}

const noResults = "No results. Open Help, or try other words"

func TestSearchFindsJobsInPeoplesOwnWords(t *testing.T) {
	for role, wanted := range searches {
		t.Run(role.String(), func(t *testing.T) {
			d := newDesktop(t)
			first := d.emptyFolder()
			d.putDemo()
			d.dir = demo.Folder(d.dir, role)
			first.Open()
			d.untilItSays("Directory")
			d.shell.OpenPalette()
			palette := d.shell.Window().Canvas().Overlays().Top().(*xwidget.CommandPalette)
			search := uitest.All[*xwidget.TextField](palette)[0]
			for title, phrases := range wanted {
				for phrase := range strings.SplitSeq(phrases, "; ") {
					search.SetText(phrase)
					search.OnChanged(phrase)
					d.until("the search has ended", func() bool { return !d.work.Busy() })
					if got := palette.AccessibilityLabel(); got != "Commands: "+title {
						t.Errorf("%q finds %q, not %q", phrase, got, title)
					}
				}
			}
		})
	}
}

// tour opens pages of the demo on a desk that loads them at once.
type tour struct {
	*uitest.Desk
	screens map[ui.Page]ui.Maker
}

func (d tour) open(r ui.Route) fyne.CanvasObject {
	d.Put(d.screens[r.Page](d.Desk, r))
	return d.Page()
}

func firstNumber(words string) int {
	first, _, _ := strings.Cut(words, " ")
	if n, err := strconv.Atoi(first); err == nil {
		return n
	}
	return -1
}

// whoIsReady reads the list of all arrivals, and checks that Gaps and each person's page agree.
func whoIsReady(t *testing.T, desk tour) map[string]bool {
	isReady := map[string]bool{}
	for _, show := range []string{"all", "gaps"} {
		grid := uitest.All[*xwidget.Grid](desk.open(ui.To(ui.PageArrivals).Set("show", show)))[0]
		routes := map[string]ui.Route{}
		for i := range grid.Len() {
			cells := grid.Cells(i)
			name, ready := cells[0].Text, slices.ContainsFunc(cells, func(c xwidget.Cell) bool { return c.Text == travel.Ready })
			if show == "all" {
				isReady[name] = ready
			}
			expect.Equal(t, ready, isReady[name], name)
			grid.OnActivated(i)
			routes[name] = desk.Routes[len(desk.Routes)-1]
		}
		for name, route := range routes {
			if show == "gaps" {
				expect.Equal(t, strings.Contains(uitest.Said(desk.open(route)), travel.Ready), isReady[name], name)
			}
		}
	}
	return isReady
}
