package bookings_test

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"github.com/xuri/excelize/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestTheBoardsRouteOpensTheList(t *testing.T) {
	d, _ := open(t, market(), ui.To(ui.PageBookings).Set("view", "board"))
	uitest.Wants(t, d.Page(), "1 double booking · 2 to be confirmed", "11 bookings", "Next step", "Update needed")
	uitest.Lacks(t, d.Page(), "Somebody else’s", "Board")
}

func TestTheViewIsKeptOnThisMachine(t *testing.T) {
	d, _ := open(t, market(), ui.To(ui.PageBookings))
	find[*xwidget.Timeline](t, d)
	uitest.OpenTab(t, d, "List")
	d.Put(bookings.New(d, market(), ui.To(ui.PageBookings)))
	uitest.Wants(t, d.Page(), "11 bookings")
}

func TestARouteWithAStateShowsTheList(t *testing.T) {
	d, _ := open(t, market(), ui.To(ui.PageBookings).Set("state", "arrived"))
	uitest.Wants(t, d.Page(), "2 bookings", "Anjali Pillai", "Leaves in 18 days")
	uitest.Lacks(t, d.Page(), "Reena Thomas")
}

func TestFiltersAskForLess(t *testing.T) {
	choose := func(label, value string) func(*testing.T, *uitest.Desk) {
		return func(t *testing.T, d *uitest.Desk) {
			s := uitest.Find(d.Window().Content(), func(s *xwidget.Select) bool {
				return slices.ContainsFunc(s.Options, func(o xwidget.Option) bool { return o.Label == label })
			})
			if s == nil {
				t.Fatalf("there is no choice %q", label)
			}
			s.SetValue(value)
			s.OnChanged(s.Options[s.Selected])
		}
	}
	for _, c := range []struct {
		name  string
		do    func(*testing.T, *uitest.Desk)
		want  string
		there string
	}{
		{"every state", choose("Any status", "any"), "14 bookings", "Tendai Ncube"},
		{"open again", choose("Any status", "open"), "11 bookings", "Ngozi Adeyemi"},
		{"ended", choose("Any status", "ended"), "3 bookings", "Stayed 31 nights"},
		{"one state", choose("Any status", "declined"), "1 booking", "Did not stay"},
		{"the whole system", choose("All organisations", "all"), "12 bookings", "Ngozi Adeyemi"},
		{"our guests", choose("All organisations", "guests"), "10 bookings", "Ngozi Adeyemi"},
		{"our rooms", choose("All organisations", "rooms"), "11 bookings", "Ngozi Adeyemi"},
		{"a month", choose("Any month", "2027-02"), "2 bookings", "Arjun Nair"},
		{"a word", func(t *testing.T, d *uitest.Desk) {
			text := find[*xwidget.TextField](t, d)
			d.Window().Canvas().Focus(text.FocusTarget())
			for _, r := range "loft" {
				test.Type(text.FocusTarget(), string(r))
			}
		}, "2 bookings", "Joy Mathew"},
	} {
		t.Run(c.name, func(t *testing.T) {
			d, _ := open(t, market(), ui.To(ui.PageBookings).Set("view", "list"))
			c.do(t, d)
			uitest.Wants(t, d.Page(), c.want, c.there)
		})
	}
}

func TestTheListIsSortedByItsColumns(t *testing.T) {
	f := market()
	d, _ := open(t, f, ui.To(ui.PageBookings).Set("view", "list"))
	grid := find[*xwidget.Grid](t, d)
	for _, c := range []struct {
		name   string
		column string
		desc   bool
		want   string
	}{
		{"guest", "guest", false, "Anjali Pillai"},
		{"guest, the other way", "guest", true, "Samuel Okafor"},
		{"room", "room", false, "Reena Thomas"},
		{"nights", "dates", false, "Grace Banda and 1 other"},
		{"nights, the other way", "dates", true, "Arjun Nair"},
		{"rent", "rent", true, "Joy Mathew"},
		{"state", "state", false, "Arjun Nair"},
		{"next", "next", false, "Maria Santos"},
	} {
		grid.OnSort(c.column, c.desc)
		if got := grid.Cells(0)[0].Text; got != c.want {
			t.Errorf("by %s: %q stands first, want %q", c.name, got, c.want)
		}
		if grid.Sort != c.column || grid.SortDescending != c.desc {
			t.Errorf("by %s: the heading shows column %s, descending %t", c.name, grid.Sort, grid.SortDescending)
		}
	}
	if len(d.Noted) == 0 || d.Noted[len(d.Noted)-1].Get("sort") != "next" {
		t.Errorf("noted %v", d.Noted)
	}
}

func TestThousandsAreReadAPageAtATime(t *testing.T) {
	f := crowd(5312)
	d, _ := open(t, f, ui.To(ui.PageBookings).Set("view", "list").Set("state", "any"))
	uitest.Wants(t, d.Page(), "5,312 bookings", "Guest 0000")
	grid := find[*xwidget.Grid](t, d)
	for _, i := range []int{2640, 5311, 7, 2641} {
		grid.Cells(i) // asks for its page
		if cells := grid.Cells(i); cells[0].Text != f.rows[i].Guest {
			t.Errorf("row %d: %q, want %q", i, cells[0].Text, f.rows[i].Guest)
		}
	}
	if grid.Cells(5312) != nil {
		t.Error("there is a row after the last")
	}
	read := 0
	for _, q := range f.asked {
		if q.Limit > 200 {
			t.Errorf("%d bookings were asked for at once", q.Limit)
		}
		read += q.Limit
	}
	if read > 1000 {
		t.Errorf("%d bookings were read to show a few", read)
	}
	grid.OnSort("dates", true)
	if cells := grid.Cells(0); cells[0].Text != "Guest 5311" {
		t.Errorf("the other way %q stands first", cells[0].Text)
	}
}

func TestARowOpensItsBooking(t *testing.T) {
	d, _ := open(t, market(), asList)
	find[*xwidget.Grid](t, d).OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, id(11))})
}

func TestReloadKeepsTheRowAndWhatIsTyped(t *testing.T) {
	f := market()
	d, s := open(t, f, ui.To(ui.PageBookings).Set("view", "list").Set("sort", "guest").Set("text", "a"))
	grid := find[*xwidget.Grid](t, d)
	grid.Select(2)
	was := grid.Cells(2)[0].Text
	f.rows = append(f.rows, row(40, "Aaliyah Khan", "Attic", marketplace.StateConfirmed, 3, 7, nil))
	s.(ui.Reloader).Reload(marketplace.Change{})
	if cells := grid.Cells(grid.Current()); cells[0].Text != was || grid.Current() != 3 {
		t.Errorf("row %d, %q, is current; want %q", grid.Current(), cells[0].Text, was)
	}
	if got := find[*xwidget.TextField](t, d).Text(); got != "a" {
		t.Errorf("the text is %q", got)
	}
}

func TestWhoComesTodayPresses(t *testing.T) {
	confirmed, today := marketplace.StateConfirmed, "arriving today"
	for name, test := range map[string]struct {
		rows []marketplace.BookingRow
		want string
		not  []string
	}{
		"one today":         {[]marketplace.BookingRow{row(1, "Joy Mathew", "Loft room", confirmed, 0, 7, nil)}, "1 arriving today", []string{"Nothing is urgent", "overdue"}},
		"two today":         {[]marketplace.BookingRow{row(1, "Joy Mathew", "Loft room", confirmed, 0, 7, nil), row(2, "Kofi Mensah", "Loft room", confirmed, 0, 7, nil)}, "2 arriving today", nil},
		"one of the past":   {[]marketplace.BookingRow{row(1, "Joy Mathew", "Loft room", confirmed, -2, 7, nil)}, "1 arrival overdue", []string{today}},
		"a whole stay past": {[]marketplace.BookingRow{row(1, "Joy Mathew", "Loft room", confirmed, -20, 7, nil)}, "1 arrival overdue", []string{today}},
		"a great many":      {late(260), "260 arrivals overdue", nil},
		"one tomorrow":      {[]marketplace.BookingRow{row(1, "Joy Mathew", "Loft room", confirmed, 1, 7, nil)}, "No requests or arrivals are waiting", []string{today}},
		"one who came":      {[]marketplace.BookingRow{row(1, "Joy Mathew", "Loft room", marketplace.StateArrived, 0, 7, nil)}, "No requests or arrivals are waiting", []string{today}},
	} {
		t.Run(name, func(t *testing.T) {
			d, _ := open(t, &fake{rows: test.rows}, ui.To(ui.PageBookings))
			uitest.Wants(t, d.Page(), test.want)
			uitest.Lacks(t, d.Page(), test.not...)
		})
	}
}

// late is so many bookings whose guest was to come yesterday.
func late(n int) (rows []marketplace.BookingRow) {
	for i := range n {
		rows = append(rows, row(i+1, "Joy Mathew", "Loft room", marketplace.StateConfirmed, -1, 7, nil))
	}
	return rows
}

func TestTheWayOfTheYesIsSaid(t *testing.T) {
	via := func(v marketplace.Via) func(*marketplace.BookingRow) {
		return func(r *marketplace.BookingRow) { r.Via = v }
	}
	f := &fake{rows: []marketplace.BookingRow{
		row(1, "Joy Mathew", "Loft room", marketplace.StateConfirmed, 3, 7, via(marketplace.ViaPhone)),
		row(2, "Kofi Mensah", "Loft room", marketplace.StateAccepted, 20, 7, via(marketplace.ViaRules)),
		row(3, "Arjun Nair", "Loft room", marketplace.StateArrived, -3, 7, via(marketplace.ViaApp)),
	}}
	d, _ := open(t, f, asList)
	d.Pick = filepath.Join(t.TempDir(), "list.xlsx")
	uitest.Press(t, d, "Save this list")
	d.Dialogs[0].Verbs[2].Do()
	book, err := excelize.OpenFile(d.Pick)
	expect.NoError(t, err)
	saved, err := book.GetRows(book.GetSheetName(0))
	expect.NoError(t, cmp.Or(err, book.Close()))
	for _, words := range []string{"accepted by phone", "To confirm · auto-accepted", "accepted in Settle"} {
		expect.Contains(t, fmt.Sprint(saved), words)
	}
}

func TestNothingYetSaysWhatToDoFirst(t *testing.T) {
	d, _ := open(t, &fake{}, ui.To(ui.PageBookings))
	uitest.Wants(t, d.Page(), "No bookings yet", "No requests or arrivals are waiting")
	uitest.Press(t, d, "Find a room")
	if !slices.Equal(d.Routes, []ui.Route{ui.To(ui.PageFind)}) {
		t.Errorf("went to %v", d.Routes)
	}
	host := uitest.New(t)
	host.Person.Roles = marketplace.RoleHost
	host.Put(bookings.New(host, &fake{}, ui.To(ui.PageBookings)))
	uitest.Wants(t, host.Page(), "When a recruitment lead requests your room")
	uitest.Lacks(t, host.Page(), "All organisations", "Find a room")
}

func TestNothingMatchesOffersAllBookings(t *testing.T) {
	d, _ := open(t, market(), ui.To(ui.PageBookings).Set("view", "list").Set("text", "zzz"))
	uitest.Wants(t, d.Page(), "No matching bookings")
	uitest.Press(t, d, "Show all bookings")
	uitest.Wants(t, d.Page(), "14 bookings")
	if got := find[*xwidget.TextField](t, d).Text(); got != "" {
		t.Errorf("the text is still %q", got)
	}
}

func TestWhatCannotBeRead(t *testing.T) {
	f := market()
	f.err = marketplace.Errorf(marketplace.Damaged, "The database is damaged.")
	d, _ := open(t, f, ui.To(ui.PageBookings))
	uitest.Wants(t, d.Page(), "The bookings could not be loaded", "The database is damaged.")
	f.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), "Ngozi Adeyemi")
}

func TestStrangeChoicesInARouteRestrictNothing(t *testing.T) {
	r := ui.To(ui.PageBookings).Set("view", "sideways").Set("state", "lost").Set("month", "2026-99").Set("sort", "colour")
	d, _ := open(t, market(), r)
	uitest.Wants(t, d.Page(), "Ngozi Adeyemi", "Requested")
}

func TestHelpSearchAndDark(t *testing.T) {
	d, s := open(t, market(), ui.To(ui.PageBookings))
	if len(s.(ui.Helper).Help()) < 3 {
		t.Error("there is little help")
	}
	s.(ui.Searcher).FocusSearch()
	if d.Window().Canvas().Focused() == nil {
		t.Error("the search has not got the keyboard")
	}
	fyne.CurrentApp().Settings().SetTheme(look.New(look.Dark))
	uitest.Wants(t, d.Page(), "Ngozi Adeyemi")
}

func TestTheListGivesTheNightsThatWereStayed(t *testing.T) {
	data := &fake{rows: []marketplace.BookingRow{
		row(1, "Ada First", "Attic", marketplace.StateEndedEarly, -20, 28, func(r *marketplace.BookingRow) {
			r.ArrivedOn, r.LeftOn = r.Dates.From+2, r.Dates.From+15
		}),
		row(2, "Bea Second", "Garden", marketplace.StateNoShow, -5, 28, nil),
	}}
	d := uitest.New(t)
	d.Put(bookings.New(d, data, asList.Set("state", "any")))
	painted := uitest.Painted(d.Page())
	expect.Contains(t, painted, "3 Nov – 16 Nov")
	expect.Equal(t, strings.Contains(painted, "28 nights"), false)
}

func TestACoordinatorStartsWithEveryTrustAndCanChooseOne(t *testing.T) {
	d, _ := open(t, market(), ui.To(ui.PageBookings))
	d.Person.Roles = marketplace.RoleCoordinator
	d.Put(bookings.New(d, market(), asList))
	uitest.Wants(t, d.Page(), "12 bookings", "Maria Santos")
	d.Put(bookings.New(d, market(), asList.Set("whose", "guests-RTP")))
	uitest.Lacks(t, d.Page(), "Maria Santos")
	uitest.Wants(t, d.Page(), "Grace Banda")
}

func TestOneTrustHasNoFilterForTrusts(t *testing.T) {
	d := uitest.New(t)
	d.Person.Roles, d.Person.OneTrust = marketplace.RoleLead, true
	s := bookings.New(d, crowd(3), asList)
	d.Put(s)
	uitest.Lacks(t, d.Page(), "All our bookings")
	d.Person.OneTrust = false
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, d.Page(), "All our bookings")
}
