package arrivallist_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/arrivallist"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

type world struct {
	storetest.World
	office, lead *storetest.Computer
}

func newWorld(t *testing.T) *world {
	w := &world{World: storetest.World{T: t, Now: time.Date(2026, 11, 21, 9, 0, 0, 0, time.UTC), Tick: time.Second}}
	f := markettest.Founding(core.DateOf(w.Now))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	w.office = w.Add(sqlite.Found(t.Context(), t.TempDir(), founding, w.Options()))
	return w
}

func (w *world) arrival(name, org string, inDays int) arrivals.RecordArrival {
	return arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: org, Group: "nurse", At: core.InstantOf(w.Now.AddDate(0, 0, inDays)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: name, Family: "Example"},
	}
}

// newScheme has 5 people. Bea is at Tom's trust, Ada has a bed, and Eve's record is closed.
func newScheme(t *testing.T) *world {
	w := newWorld(t)
	w.lead = w.Invite(w.office, members.InvitePerson{Name: "Tom Price", Org: "RTP", Roles: core.RoleLead})
	ada := w.arrival("Ada", "RA2", 3)
	w.Do(w.office, arrivals.Arrange{Arrival: w.Do(w.office, ada).Subjects[0], Gap: core.GapBed})
	flying := w.arrival("Bea", "RTP", 20)
	flying.Personal.Flight = "AI 131"
	bea := w.Do(w.lead, flying).Subjects[0]
	w.Do(w.lead, arrivals.NameTeam{Arrival: bea, Role: core.TeamManager, Name: "Cleo Marsh"})
	w.Do(w.lead, arrivals.TickStep{Arrival: bea, Step: core.DayStart, State: core.StepPlanned, On: core.NewDate(2027, 2, 1)})
	w.Do(w.office, w.arrival("Cai", "RA2", 100))
	w.Do(w.office, w.arrival("Dev", "RA2", -100))
	w.Do(w.office, arrivals.CloseArrival{Arrival: w.Do(w.office, w.arrival("Eve", "RA2", 25)).Subjects[0], Reason: core.ReasonPlansChanged})
	return w
}

func (w *world) desk(on *storetest.Computer) *uitest.Desk {
	desk := uitest.New(w.T)
	me, err := on.Me(w.T.Context())
	expect.NoError(w.T, err)
	desk.Person, desk.Time = me, w.Now
	return desk
}

func (w *world) open(on *storetest.Computer, choices string) *uitest.Desk {
	desk := w.desk(on)
	desk.Put(arrivallist.Open(desk, on.Store, ui.Route{Page: ui.PageArrivals, With: choices}))
	return desk
}

func listed(desk *uitest.Desk) string {
	var names []string
	for g := grid(desk); g != nil && len(names) < g.Len(); {
		names = append(names, strings.TrimSuffix(g.Cells(len(names))[0].Text, " Example"))
	}
	return strings.Join(names, " ")
}

func TestEveryRouteListsItsPeople(t *testing.T) {
	w := newScheme(t)
	tom := w.lead.Person.String()
	for choices, want := range map[string]string{
		"":                             "Ada Bea Cai",
		"show=gaps":                    "Ada Bea Cai",
		"days=35":                      "Ada Bea",
		"days=56":                      "Ada Bea",
		"days=-3":                      "Ada Bea Cai",
		"days=7":                       "Ada",
		"days=now":                     "Ada Bea",
		"days=nonsense":                "Ada Bea Cai",
		"show=gaps&days=366":           "Ada Bea Cai",
		"show=gaps&month=2027-03-01":   "Cai",
		"show=gaps&org=RTP":            "Bea",
		"show=gaps&org=mine":           "Ada Cai",
		"show=gaps&lead=" + tom:        "Bea",
		"show=gaps&text=ai131":         "Bea",
		"show=gaps&nobed=yes":          "Bea Cai",
		"show=gaps&closed=yes":         "Ada Bea Eve Cai",
		"show=gaps&days=35&closed=yes": "Ada Bea Eve",
		"show=all":                     "Ada Bea Cai",
		"show=all&past=yes&down=yes":   "Cai Bea Ada Dev",
		"org=RA2":                      "Ada Cai",
		"lead=" + tom:                  "Bea",
		"text=dev&search=yes":          "Dev",
		"text=marsh":                   "Bea",
		"month=2026-12-01":             "Bea",
		"landed=2026-07..2026-09":      "Dev",
		"within7=yes":                  "Ada",
		"nobed=yes":                    "Bea Cai",
		"closed=yes":                   "Ada Bea Eve Cai",
		"past=yes&sort=name":           "Ada Bea Cai Dev",
		"sort=bed":                     "Bea Cai Ada",
		"sort=at&down=yes":             "Cai Bea Ada",
		"sort=group":                   "Ada Bea Cai",
		"who=nobed":                    "Bea",
		"who=arriving":                 "Ada Bea",
		"who=staying":                  "",
	} {
		expect.Equal(t, listed(w.open(w.office, choices)), want, choices)
	}
	for _, choices := range []string{"", "show=all", "past=yes&org=RA2", "text=example"} {
		expect.Equal(t, listed(w.open(w.lead, choices)), "Bea", "for a lead:", choices)
	}
}

func TestThePageSaysWhoItCovers(t *testing.T) {
	w := newScheme(t)
	for choices, want := range map[string]string{
		"":                        "3 people at all trusts. 1 needs a bed within 5 weeks, 1 later.",
		"show=all":                "1 needs a bed within 5 weeks, 1 later.",
		"org=RTP":                 "1 person at Surrey and Sussex",
		"landed=2026-10..2026-12": "not including 1 closed record",
		"show=gaps&text=example":  "Show 4 results for all arrival dates",
		"show=gaps&text=dev":      "Results for all arrival dates",
		"text=dev":                "None recorded",
		"month=2027-06-01":        "3 people are expected. The next arrival is on 24 November 2026.",
		"org=RTK":                 "No arrivals yet",
	} {
		uitest.Wants(t, w.open(w.office, choices).Page(), want)
	}
	w.Now = w.Now.AddDate(2, 0, 0)
	uitest.Wants(t, w.open(w.office, "").Page(), "Nobody is expected or staying", "Show past and closed arrivals")
	uitest.Wants(t, w.open(w.office, "show=all").Page(), "5 past or closed arrivals are not shown")
}

func TestFiltersOutlastAChangeOfPeriodAndBack(t *testing.T) {
	w := newScheme(t)
	desk := w.open(w.office, "show=gaps&nobed=yes")
	grid(desk).OnSort("name", true)
	uitest.All[*xwidget.Select](desk.Page())[0].OnChanged(xwidget.Option{Value: "expected"})
	expect.Equal(t, listed(desk), "Cai Bea")
	expect.Equal(t, listed(w.open(w.office, desk.Noted[len(desk.Noted)-1].With)), "Cai Bea")
}

func TestNobodyOutOfSightIsSelected(t *testing.T) {
	w := newScheme(t)
	desk := w.open(w.office, "")
	selectAll(desk)
	uitest.Wants(t, desk.Page(), "Find drivers (3)")
	uitest.All[*xwidget.TextField](desk.Page())[0].OnChanged("marsh")
	uitest.Wants(t, desk.Page(), "Find drivers (1)")
	uitest.Press(t, desk, "More")
	uitest.Wants(t, desk.Sheets[0].Content, "Find a room")
}

func TestALongListIsReadAsItIsNeeded(t *testing.T) {
	const people = 410
	w := newWorld(t)
	w.Do(w.office, command.Batch{Commands: slices.Repeat([]command.Command{w.arrival("Ada", "RA2", 50)}, people)})
	desk := w.open(w.office, "show=all")
	expect.Equal(t, grid(desk).Cells(people - 1)[2].Tag, "No bed")
	selectAll(desk)
	uitest.Wants(t, desk.Page(), "410 need a bed", "Find beds (410)")
}

type countingStore struct {
	*sqlite.Store
	reads int
}

func (s *countingStore) Roster(ctx context.Context, f roster.Filter) (roster.List, error) {
	s.reads++
	return s.Store.Roster(ctx, f)
}

func TestRowsFarApartAreEachReadOnce(t *testing.T) {
	w := newWorld(t)
	w.Do(w.office, command.Batch{Commands: slices.Repeat([]command.Command{w.arrival("Ada", "RA2", 3)}, 150)})
	desk, store := w.desk(w.office), &countingStore{Store: w.office.Store}
	desk.Put(arrivallist.Open(desk, store, ui.To(ui.PageArrivals)))
	for _, row := range []int{60, 149, 60, 149} {
		grid(desk).Cells(row)
	}
	expect.Equal(t, store.reads, 3)
}

func TestPeopleInTheUKCanStartEarlier(t *testing.T) {
	w := newWorld(t)
	var last core.ID
	for _, days := range []int{20, 100} {
		last = w.Do(w.office, w.arrival("Su", "RA2", days)).Subjects[0]
		w.Do(w.office, arrivals.SetFirstWorkingDay{Arrival: last, FirstDay: core.DateOf(w.Now) + core.Date(days), InUK: true})
	}
	desk := w.open(w.office, "text=Su")
	selectAll(desk)
	uitest.Press(t, desk, "More")
	pressIn(desk.Sheets[0].Content, "Set the first working day (2)")
	uitest.All[*xwidget.DateField](desk.Dialogs[0].Content)[0].SetText("1 12 2026")
	desk.Dialogs[0].Verbs[1].Do()
	w.Do(w.office, desk.Done[0])
	d, _ := w.office.ArrivalDetail(t.Context(), last)
	expect.Equal(t, d.At.Date(), core.NewDate(2026, 12, 1))
}

func TestOneTrustIsNotNamedOrFilteredBy(t *testing.T) {
	w := newWorld(t)
	w.Do(w.office, w.arrival("Ada", w.office.Actor.Org, 3))
	desk := w.open(w.office, "")
	uitest.Lacks(t, desk.Page(), "All trusts", "all trusts")
	expect.Equal(t, grid(desk).Cells(0)[0].Secondary, "Nurse")
	w.Do(w.office, w.arrival("Bea", "RTP", 3))
	uitest.Wants(t, w.open(w.office, "").Page(), "All trusts", "at all trusts")
}

var everyoneExpected = ui.To(ui.PageArrivals).Set("show", "all")

// cohort is 4 people at 3 trusts. Dhruv has a bed, and a room has been requested for Chizoba.
type cohort struct {
	*smallscheme.Scheme
	ikhidie, dhruv, mercy core.ID
}

func newCohort(t *testing.T) cohort {
	t.Helper()
	s := smallscheme.New(t)
	add := func(name, org, site string, inDays core.Date) core.ID {
		record := flying(s, name, "BA 74", inDays)
		record.Facts.Org, record.Facts.Site = org, site
		return s.Do(s.Founder, record).Subjects[0]
	}
	c := cohort{s, add("Ikhidie", "RA2", "RA201", 4), add("Dhruv", "RTP", "RTP04", 12), add("Mercy", "RA2", "RA201", 44)}
	room := s.Room(s.Member("Pat Lane"))
	notices, err := s.Founder.Notices(t.Context(), s.Book(room, c.dhruv, 12))
	expect.NoError(t, err)
	s.Do(s.Founder, notices[len(notices)-1].Told(core.InstantOf(s.Now)))
	s.Request(room, add("Chizoba", "RXX", "RXX22", 60), 60)
	return c
}

func TestTheGridShowsWhoHasNoBed(t *testing.T) {
	c := newCohort(t)
	desk := c.Desk(c.Founder)
	uitest.Shot(t, desk, "arrivals", arrivallist.Open(desk, c.Founder.Store, everyoneExpected))
	for row, want := range []xwidget.Cell{
		{Tag: "No bed", Tone: look.Danger},
		{Text: "From 17 Jan", Secondary: "With Pat Lane"}, // what is settled has no colour
		{Tag: "No bed", Tone: look.Danger},
		{Tag: "Requested", Tone: look.Warning},
	} {
		expect.Equal(t, grid(desk).Cells(row)[bedColumn], want, "row", row)
	}
	header := uitest.All[*xwidget.PageHeader](desk.Page())[0]
	expect.Equal(t, header.Subtitle, "4 people at all trusts. 1 needs a bed within 5 weeks, 1 later.")
}

func TestARowLeadsToItsArrivalAndToItsRoom(t *testing.T) {
	c := newCohort(t)
	for row, want := range map[int]ui.Route{
		0: ui.To(ui.PageFind).SetID("arrival", c.ikhidie).Set("arrive", "2027-01-09").Set("leave", "2027-02-06"),
		2: ui.To(ui.PageFind).SetID("arrival", c.mercy).Set("arrive", "2027-02-18").Set("leave", "2027-03-18").Set("near", "RA201"),
	} {
		desk := show(c.Scheme, c.Founder, everyoneExpected)
		grid(desk).OnActivated(1)
		grid(desk).Tick(row, false)
		uitest.Press(t, desk, "More")
		pressIn(desk.Sheets[0].Content, "Find a room")
		expect.Equal(t, desk.Routes, []ui.Route{ui.ToID(ui.PageArrival, c.dhruv), want})
	}
}

func TestALeadSeesTheirOwnOrganisationsArrivals(t *testing.T) {
	c := newCohort(t)
	lead := c.Join("Sam Hart", "RA2", core.RoleLead)
	expect.Equal(t, listed(show(c.Scheme, lead, everyoneExpected)), "Ikhidie Mercy")
}

func TestPastedRowsGoToTheImport(t *testing.T) {
	s := smallscheme.New(t)
	desk := s.Desk(s.Founder)
	screen := arrivallist.Open(desk, s.Founder.Store, everyoneExpected)
	desk.Put(screen)
	screen.(ui.Paster).Pasted("ref\tgiven_name\nA1\tAmara")
	uitest.Press(t, desk, "Import a file")
	importer := ui.To(ui.PageImport).Set("what", "arrivals")
	expect.Equal(t, desk.Routes, []ui.Route{importer.Set("from", "clipboard"), importer})
}

// show opens the page on someone's computer. Nothing that is done there may fail.
func show(s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) *uitest.Desk {
	desk := s.Desk(on)
	desk.Put(arrivallist.Open(desk, on.Store, r))
	s.T.Cleanup(func() { expect.Len(s.T, desk.Failed, 0) })
	return desk
}

// flying is a nurse for the Royal Surrey, who lands at 06:30 in so many days.
func flying(s *smallscheme.Scheme, name, flight string, inDays core.Date) arrivals.RecordArrival {
	lands := (s.Today() + inDays).Time().Add(6*time.Hour + 30*time.Minute)
	return arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Site: "RA201", Group: "nurse", At: core.InstantOf(lands), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: name, Family: "Example", Flight: flight},
	}
}

func journeyOf(t *testing.T, s *smallscheme.Scheme, guest core.ID) *arrivals.Journey {
	t.Helper()
	j, err := s.Founder.Journey(t.Context(), guest)
	expect.NoError(t, err)
	return &j
}

func grid(desk *uitest.Desk) *xwidget.Grid {
	return uitest.Find(desk.Window().Content(), func(*xwidget.Grid) bool { return true })
}

func selectAll(desk *uitest.Desk) { uitest.All[*xwidget.CheckBox](desk.Page())[0].Tapped(nil) }

func pressIn(o fyne.CanvasObject, text string) {
	uitest.Find(o, func(b *xwidget.Button) bool { return b.Text == text }).Tapped(nil)
}
