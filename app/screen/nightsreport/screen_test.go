package nightsreport_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/nightsreport"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

var (
	february = core.NewDate(2027, time.February, 1)
	may      = time.Date(2027, time.May, 10, 9, 0, 0, 0, time.UTC)
	page     = ui.To(ui.PageNights)
)

// scheme is a small scheme in which time has passed.
type scheme struct{ *smallscheme.Scheme }

// guest records a trust's nurse who lands on a day.
func (s scheme) guest(org string, lands core.Date) core.ID {
	facts := core.ArrivalFacts{Org: org, Group: "nurse", At: core.InstantOf(lands.Time().Add(10 * time.Hour)), Airport: "LHR", Nights: 28}
	return s.Do(s.Founder, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Amara", Family: "Osei"}}).Subjects[0]
}

// stayed records a new guest's past stay, and returns its booking.
func (s scheme) stayed(room core.ID, org string, from, nights core.Date) core.ID {
	stay := bookings.NoteStay{Room: room, Arrivals: []core.ID{s.guest(org, from)}, Nights: core.Range{From: from, To: from + nights}}
	return s.Do(s.Founder, stay).Began[0]
}

// oneStay is on 10 May 2027. Its only guest stayed for 7 nights in February.
func oneStay(t *testing.T) scheme {
	t.Helper()
	s := scheme{smallscheme.New(t)}
	room := s.Room(s.Member("Pat Lane"))
	s.Now = may
	s.stayed(room, "RA2", february, 7)
	return s
}

// busyFebruary is on 10 May 2027, and has just enough guests for a shared report. In February, 8 from RA2 stayed for a
// week each in 2 homes. One from RTP stayed for 28 nights in that trust's room, which is the booking returned.
func busyFebruary(t *testing.T) (scheme, core.ID) {
	t.Helper()
	s := scheme{smallscheme.New(t)}
	homes := []core.ID{s.Room(s.Member("Pat Lane")), s.Room(s.Member("Ruth Adams"))}
	facts := core.RoomFacts{HostOrg: "RTP", Supply: core.SupplyTrust, Outcode: "GU2", Area: "Guildford", Import: core.ImportKey(core.AggregateRoom, "RTP", "A1")}
	trustRoom := s.Do(s.Founder, imports.ImportRoom{Facts: facts, Week: 110_00}).Began[0]
	s.Now = may
	for _, home := range homes {
		for week := range core.Date(4) {
			s.stayed(home, "RA2", february+7*week, 7)
		}
	}
	return s, s.stayed(trustRoom, "RTP", february, 28)
}

func (s scheme) open(on *storetest.Computer, r ui.Route) *uitest.Desk {
	d := s.Desk(on)
	d.Put(nightsreport.New(d, on.Store, r))
	return d
}

func choosePeriod(d *uitest.Desk, name string) {
	periods := uitest.All[*xwidget.Select](d.Page())[0]
	periods.SetValue(name)
	periods.OnChanged(periods.Options[periods.Selected])
}

// startExport opens the dialog and chooses a format and a file. It returns the dialog's tick boxes.
func startExport(t *testing.T, d *uitest.Desk, format string) []*xwidget.CheckBox {
	t.Helper()
	d.Pick = filepath.Join(t.TempDir(), "report."+format)
	uitest.Press(t, d, "Export")
	uitest.All[*xwidget.RadioGroup](d.LastDialog().Content)[0].SetValue(format)
	return uitest.All[*xwidget.CheckBox](d.LastDialog().Content)
}

// finishExport presses a button of the last dialog, and returns the file that it saves.
func finishExport(t *testing.T, d *uitest.Desk, verb string) string {
	t.Helper()
	uitest.Answer(t, d, verb)
	expect.Len(t, d.Failed, 0)
	file, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	return string(file)
}

func firstGrid(o fyne.CanvasObject) *xwidget.Grid { return uitest.All[*xwidget.Grid](o)[0] }

func TestNightsShowsTheWholeTheMonthsAndTheTable(t *testing.T) {
	s, _ := busyFebruary(t)
	s.Book(s.Room(s.Member("Omar Shah")), s.Guest("Maria", 10), 10)
	d := s.Desk(s.Founder)
	uitest.Shot(t, d, "nights", nightsreport.New(d, s.Founder.Store, page))
	uitest.Shot(t, d, "nights-orgs", nightsreport.New(d, s.Founder.Store, page.Set("by", "host_org")))
	uitest.Wants(t, d.Page(), "Nights provided 84", "Nights provided in staff homes: 56", "Nights planned 28",
		"84 nights of accommodation provided for 9 people from all trusts, with 28 more planned")
	expect.Equal(t, firstGrid(d.Page()).Len(), 2)
}

func TestAFigureOpensToItsStaysAndAStayToItsBooking(t *testing.T) {
	s, booking := busyFebruary(t)
	d := s.open(s.Founder, page.Set("by", "guest_org"))
	firstGrid(d.Page()).OnActivated(1)
	expect.Len(t, d.Sheets, 1)
	expect.Contains(t, d.Sheets[0].Title, "Surrey and Sussex")
	uitest.Wants(t, d.Sheets[0].Content, "1 stay: 28 nights provided (£440.00 in rent, £83.16 saved compared with average rent)")
	firstGrid(d.Sheets[0].Content).OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, booking)})
}

func TestTheChoicesGoIntoTheQuestionAndTheRoute(t *testing.T) {
	s := oneStay(t)
	room, april := s.Room(s.Member("Ruth Adams")), core.NewDate(2027, time.April, 1)
	s.Do(s.Founder, bookings.NoteStay{Room: room, Arrivals: []core.ID{s.guest("RA2", april-2)}, Nights: core.Range{From: april - 2, To: april + 3}, Week: 110_00})
	d := s.open(s.Founder, page)
	uitest.Wants(t, d.Page(), "12 nights of accommodation provided for 2 people")
	choosePeriod(d, "This financial year")
	uitest.Wants(t, d.Page(), "3 nights of accommodation provided for 1 person")
	kept := d.Noted[len(d.Noted)-1]
	expect.Equal(t, kept.Get("from")+" "+kept.Get("to"), "2027-04-01 2028-04-01")
	expect.Len(t, uitest.All[*xwidget.BarChart](d.Page())[0].Table().Rows, 12, "the chart has every month of the period")
}

// unreadable fails to add up the nights while it has an error.
type unreadable struct {
	*sqlite.Store
	err error
}

func (u *unreadable) Nights(ctx context.Context, f nights.Filter) ([]nights.Row, error) {
	if u.err != nil {
		return nil, u.err
	}
	return u.Store.Nights(ctx, f)
}

func TestNoNightsYetSaysWhatIsCounted(t *testing.T) {
	s := smallscheme.New(t)
	d, data := s.Desk(s.Founder), &unreadable{Store: s.Founder.Store, err: core.Errorf(core.Damaged, "The database is damaged.")}
	d.Put(nightsreport.New(d, data, page))
	uitest.Wants(t, d.Page(), "The database is damaged.")
	data.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), "No stays yet")
}

func TestARegistrarSeesOnlyTheFiguresOfASharedReport(t *testing.T) {
	s, _ := busyFebruary(t)
	registrar := s.Join("Joan Ede", "RA2", core.RoleRegistrar)
	for org, want := range map[string]string{"RA2": "56", "RTP": "*"} {
		d := s.open(registrar, page.Set("guest", org))
		uitest.Wants(t, d.Page(), "Only recruitment leads and coordinators")
		expect.Equal(t, firstGrid(d.Page()).Cells(0)[1].Text, want)
		expect.Len(t, uitest.All[*xwidget.StatTile](d.Page()), 0, "a tile opens the stays behind it")
	}
}

func TestUnrecordedNightsAreShownBesideTheFigure(t *testing.T) {
	s := scheme{smallscheme.New(t)}
	for _, org := range []string{"RA2", "RA2", "RTP"} {
		s.Book(s.Room(s.Member("Pat Lane")), s.guest(org, february), february-s.Today())
	}
	s.Now = may.AddDate(0, -2, 0)
	d := s.open(s.Founder, page)
	uitest.Wants(t, d.Page(), "The leads at Royal Surrey (56 nights)", "Record arrivals")
	tile := uitest.All[*xwidget.StatTile](d.Page())[0]
	expect.Equal(t, tile.Figure+" "+tile.Note, "0 and 84 not recorded yet")
	expect.Equal(t, uitest.All[*xwidget.BarChart](d.Page())[0].Table().Rows, [][]string{{"Feb 2027", "0", "84", "84"}, {"Mar 2027", "0", "0", "0"}})
}
