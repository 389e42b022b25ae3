package bookinglist_test

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"github.com/xuri/excelize/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

var (
	usual      = ui.To(ui.PageBookings)
	asList     = usual.Set("view", "list")
	asTimeline = usual.Set("view", "timeline")
)

// show opens the page on someone's computer. Nothing that is done there may fail.
func show(t *testing.T, s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) (*uitest.Desk, ui.Screen) {
	t.Helper()
	d := s.Desk(on)
	screen := bookinglist.New(d, on.Store, r)
	d.Put(screen)
	t.Cleanup(func() { expect.Len(t, d.Failed, 0) })
	return d, screen
}

func find[W fyne.CanvasObject](t *testing.T, d *uitest.Desk) W {
	t.Helper()
	all := uitest.All[W](d.Page())
	if len(all) == 0 {
		t.Fatalf("there is no %T", *new(W))
	}
	return all[0]
}

func titled(title string) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) { c.Words.Title = title }
}

func costing(week core.Pence) func(*rooms.ListRoom) { return func(c *rooms.ListRoom) { c.Week = week } }

// nurse lands in so many days, and needs 28 nights.
func nurse(s *smallscheme.Scheme, name, org string, inDays core.Date) arrivals.RecordArrival {
	return arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: org, Group: "nurse", At: core.LandingOn(s.Today() + inDays), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: name, Family: "Example"},
	}
}

func nightsFrom(s *smallscheme.Scheme, inDays, nights core.Date) core.Range {
	return core.Range{From: s.Today() + inDays, To: s.Today() + inDays + nights}
}

// accept records that the host of a requested room has agreed.
func accept(s *smallscheme.Scheme, room, booking core.ID) core.ID {
	s.T.Helper()
	c := bookings.AcceptBooking{Booking: booking}
	if s.AnswersFor(room) == s.Founder {
		c.Via = core.ViaPhone
	}
	s.Do(s.AnswersFor(room), c)
	return booking
}

// doubleBook lets a week pass. The lead confirms her guest's room in time, but her computer is offline, so the nights go
// to a guest of another trust.
func doubleBook(s *smallscheme.Scheme, lead *storetest.Computer, room core.ID, name string, inDays core.Date) core.ID {
	s.T.Helper()
	hers := s.As(lead)
	booking := accept(s, room, hers.Request(room, hers.Guest(name, int(inDays)), inDays))
	everyone := s.Online
	s.Online = slices.DeleteFunc(slices.Clone(everyone), func(c *storetest.Computer) bool { return c == lead })
	s.Do(lead, bookings.ConfirmBooking{Booking: booking})
	s.Now = s.Now.AddDate(0, 0, 7)
	s.Do(s.AnswersFor(room), bookings.ReleaseBooking{Booking: booking})
	s.Book(room, s.Do(s.Founder, nurse(s, "Rival", "RTP", inDays-7)).Subjects[0], inDays-7)
	s.Online = everyone
	s.Share()
	return booking
}

// market has bookings in most states on 4 February 2027. Its lead is not a coordinator.
type market struct {
	*smallscheme.Scheme
	lead  *storetest.Computer
	rooms map[string]core.ID // by the first word of the title
	grace core.ID            // the open booking that starts first
}

func newMarket(t *testing.T) *market {
	t.Helper()
	s := smallscheme.New(t)
	w := &market{Scheme: s, lead: s.Join("Jane Mercer", "RA2", core.RoleLead), rooms: map[string]core.ID{}}
	for title, host := range map[string]string{
		"Double room by the common": "Amara Obi", "Family house": "Bola Ade", "Garden room": "Cleo Marsh", "Single room": "Dan Reed",
	} {
		w.rooms[strings.Fields(title)[0]] = s.Room(s.Member(host), titled(title))
	}
	w.rooms["Loft"] = s.Room(s.Member("Eve Stone"), titled("Loft room"), costing(11500))
	w.rooms["Twin"] = s.Room(s.Member("Fay Wood"), titled("Twin room"), func(c *rooms.ListRoom) { c.Facts.Guests = 2 })
	elsewhere := core.PersonOf(s.Do(s.Founder, imports.ImportPerson{Name: "Gil Park", Org: "RTP", Roles: members.ImportedRoles}).Refs[0])
	w.rooms["Quiet"] = s.Room(elsewhere, titled("Quiet room"))
	w.addPast()
	w.addFuture()
	return w
}

func (w *market) book(name, room string, inDays core.Date) core.ID {
	hers := w.As(w.lead)
	return hers.Book(w.rooms[room], hers.Guest(name, int(inDays)), inDays)
}

func (w *market) request(name, room string, inDays core.Date) core.ID {
	hers := w.As(w.lead)
	return hers.Request(w.rooms[room], hers.Guest(name, int(inDays)), inDays)
}

// addPast lets 30 days pass. Grace and her friend are at another trust, and nobody has recorded that they left.
func (w *market) addPast() {
	w.T.Helper()
	start := w.Today()
	friends := w.Do(w.Founder, command.Batch{Commands: []command.Command{nurse(w.Scheme, "Grace", "RTP", 1), nurse(w.Scheme, "Hope", "RTP", 1)}}).Began
	w.grace = w.Do(w.Founder, bookings.RequestBooking{Room: w.rooms["Twin"], Arrivals: friends, Dates: nightsFrom(w.Scheme, 1, 28)}).Began[0]
	w.Do(w.Founder, bookings.ConfirmBooking{Booking: accept(w.Scheme, w.rooms["Twin"], w.grace)})
	tendai, daniel, anjali := w.book("Tendai", "Single", 2), w.book("Daniel", "Double", 2), w.book("Anjali", "Garden", 20)
	w.book("Kofi", "Loft", 28)
	w.Now = w.Now.AddDate(0, 0, 23)
	doubleBook(w.Scheme, w.lead, w.rooms["Quiet"], "Maria", 31)
	for _, c := range []command.Command{
		bookings.MarkArrived{Booking: w.grace, On: start + 1},
		bookings.MarkArrived{Booking: anjali, On: start + 20},
		bookings.MarkArrived{Booking: tendai, On: start + 2},
		bookings.MarkLeft{Booking: tendai, On: start + 30},
		bookings.MarkArrived{Booking: daniel, On: start + 4},
		bookings.MarkLeft{Booking: daniel, On: start + 17},
	} {
		w.Do(w.Founder, c)
	}
}

func (w *market) addFuture() {
	w.T.Helper()
	w.book("Reena", "Double", 1)
	w.Do(w.lead, bookings.ProposeChange{Booking: w.book("Samuel", "Family", 17), Side: core.SideGuest, Dates: nightsFrom(w.Scheme, 18, 28)})
	w.Do(w.Founder, bookings.DeclineBooking{Booking: w.request("Aisha", "Single", 3), Reason: core.ReasonOther})
	accept(w.Scheme, w.rooms["Garden"], w.request("Blessing", "Garden", 19))
	accept(w.Scheme, w.rooms["Single"], w.request("Precious", "Single", 35))
	w.request("Ngozi", "Twin", 16)
	w.request("Joy", "Loft", 27)
	arjun := w.As(w.lead).Guest("Arjun", 60)
	w.Do(w.lead, bookings.DraftBooking{Room: w.rooms["Family"], Arrivals: []core.ID{arjun}, Dates: nightsFrom(w.Scheme, 60, 28)})
}

// open shows the page to the lead.
func (w *market) open(t *testing.T, r ui.Route) (*uitest.Desk, ui.Screen) {
	t.Helper()
	return show(t, w.Scheme, w.lead, r)
}

// These share one market, because it takes many commands to build. None of them changes it.
func TestAMarketOfBookings(t *testing.T) {
	w := newMarket(t)
	t.Run("the board's route opens the list", w.theBoardsRouteOpensTheList)
	t.Run("the view is kept on this computer", w.theViewIsKept)
	t.Run("a route with a state shows the list", w.aRouteWithAStateShowsTheList)
	t.Run("filters ask for less", w.filtersAskForLess)
	t.Run("the list is sorted by its columns", w.theListIsSortedByItsColumns)
	t.Run("a row opens its booking", w.aRowOpensItsBooking)
	t.Run("nothing matches offers all bookings", w.nothingMatchesOffersAllBookings)
	t.Run("what cannot be read", w.whatCannotBeRead)
	t.Run("strange choices in a route restrict nothing", w.strangeChoicesInARouteRestrictNothing)
	t.Run("help, search and dark", w.helpSearchAndDark)
	t.Run("a coordinator starts with every trust", w.aCoordinatorStartsWithEveryTrustAndCanChooseOne)
	t.Run("pictures", func(t *testing.T) {
		picture(t, w.Scheme, "bookings", usual)
		picture(t, w.Scheme, "bookings-list", asList)
	})
}

func (w *market) theBoardsRouteOpensTheList(t *testing.T) {
	d, _ := w.open(t, usual.Set("view", "board"))
	uitest.Wants(t, d.Page(), "1 double booking · 2 to be confirmed", "11 bookings", "Next step", "Update needed")
	uitest.Lacks(t, d.Page(), "Rival", "Board")
}

func (w *market) theViewIsKept(t *testing.T) {
	d, _ := w.open(t, usual)
	find[*xwidget.Timeline](t, d)
	uitest.OpenTab(t, d, "List")
	d.Put(bookinglist.New(d, w.lead.Store, usual))
	uitest.Wants(t, d.Page(), "11 bookings")
}

func (w *market) aRouteWithAStateShowsTheList(t *testing.T) {
	d, _ := w.open(t, usual.Set("state", "arrived"))
	uitest.Wants(t, d.Page(), "2 bookings", "Anjali Example", "Leaves in 18 days")
	uitest.Lacks(t, d.Page(), "Reena")
}

func (w *market) filtersAskForLess(t *testing.T) {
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
		{"every state", choose("Any status", "any"), "14 bookings", "Tendai"},
		{"open again", choose("Any status", "open"), "11 bookings", "Ngozi"},
		{"ended", choose("Any status", "ended"), "3 bookings", "Stayed 13 nights"},
		{"one state", choose("Any status", "declined"), "1 booking", "Did not stay"},
		{"the whole system", choose("All organisations", "all"), "12 bookings", "Ngozi"},
		{"our guests", choose("All organisations", "guests"), "10 bookings", "Ngozi"},
		{"our rooms", choose("All organisations", "rooms"), "10 bookings", "Ngozi"},
		{"a month", choose("Any month", "2027-04"), "2 bookings", "Arjun"},
		{"a word", func(t *testing.T, d *uitest.Desk) {
			text := find[*xwidget.TextField](t, d)
			d.Window().Canvas().Focus(text.FocusTarget())
			for _, r := range "loft" {
				test.Type(text.FocusTarget(), string(r))
			}
		}, "2 bookings", "Joy"},
	} {
		t.Run(c.name, func(t *testing.T) {
			d, _ := w.open(t, asList)
			c.do(t, d)
			uitest.Wants(t, d.Page(), c.want, c.there)
		})
	}
}

func (w *market) theListIsSortedByItsColumns(t *testing.T) {
	d, _ := w.open(t, asList)
	grid := find[*xwidget.Grid](t, d)
	for _, c := range []struct {
		name   string
		column string
		desc   bool
		want   string
	}{
		{"guest", "guest", false, "Anjali Example"},
		{"guest, the other way", "guest", true, "Samuel Example"},
		{"room", "room", false, "Reena Example"},
		{"nights", "dates", false, "Grace Example and 1 other"},
		{"nights, the other way", "dates", true, "Arjun Example"},
		{"rent", "rent", true, "Joy Example"},
		{"state", "state", false, "Arjun Example"},
		{"next", "next", false, "Maria Example"},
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

func (w *market) aRowOpensItsBooking(t *testing.T) {
	d, _ := w.open(t, asList)
	find[*xwidget.Grid](t, d).OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, w.grace)})
}

func (w *market) nothingMatchesOffersAllBookings(t *testing.T) {
	d, _ := w.open(t, asList.Set("text", "zzz"))
	uitest.Wants(t, d.Page(), "No matching bookings")
	uitest.Press(t, d, "Show all bookings")
	uitest.Wants(t, d.Page(), "14 bookings")
	if got := find[*xwidget.TextField](t, d).Text(); got != "" {
		t.Errorf("the text is still %q", got)
	}
}

// failingStore cannot read bookings while it has an error.
type failingStore struct {
	*sqlite.Store
	err error
}

func (s *failingStore) CountBookings(ctx context.Context, f bookings.BookingFilter) (int, error) {
	if s.err != nil {
		return 0, s.err
	}
	return s.Store.CountBookings(ctx, f)
}

func (w *market) whatCannotBeRead(t *testing.T) {
	d, store := w.Desk(w.lead), &failingStore{w.lead.Store, core.Errorf(core.Damaged, "The database is damaged.")}
	d.Put(bookinglist.New(d, store, usual))
	uitest.Wants(t, d.Page(), "The bookings could not be loaded", "The database is damaged.")
	store.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), "Ngozi")
}

func (w *market) strangeChoicesInARouteRestrictNothing(t *testing.T) {
	r := usual.Set("view", "sideways").Set("state", "lost").Set("month", "2026-99").Set("sort", "colour")
	d, _ := w.open(t, r)
	uitest.Wants(t, d.Page(), "Ngozi", "Requested")
}

func (w *market) helpSearchAndDark(t *testing.T) {
	d, s := w.open(t, usual)
	if len(s.(ui.Helper).Help()) < 3 {
		t.Error("there is little help")
	}
	s.(ui.Searcher).FocusSearch()
	if d.Window().Canvas().Focused() == nil {
		t.Error("the search has not got the keyboard")
	}
	fyne.CurrentApp().Settings().SetTheme(look.New(look.Dark))
	uitest.Wants(t, d.Page(), "Ngozi")
}

func (w *market) aCoordinatorStartsWithEveryTrustAndCanChooseOne(t *testing.T) {
	d, _ := show(t, w.Scheme, w.Founder, asList)
	uitest.Wants(t, d.Page(), "12 bookings", "Maria Example")
	d, _ = show(t, w.Scheme, w.Founder, asList.Set("whose", "guests-RTP"))
	uitest.Wants(t, d.Page(), "2 bookings", "Grace Example", "Rival Example")
	uitest.Lacks(t, d.Page(), "Maria")
}

// watchedStore notes which rows of a list are read.
type watchedStore struct {
	*sqlite.Store
	pages [][2]int // the offset and limit of each
}

func (s *watchedStore) Bookings(ctx context.Context, f bookings.BookingFilter) ([]bookings.BookingRow, error) {
	s.pages = append(s.pages, [2]int{f.Offset, f.Limit})
	return s.Store.Bookings(ctx, f)
}

// newCrowd has one more confirmed booking than a page holds. Each is for one night, starting tomorrow.
func newCrowd(t *testing.T) *smallscheme.Scheme {
	t.Helper()
	s := smallscheme.New(t)
	var rooms []core.ID
	for range 5 {
		rooms = append(rooms, s.Room(s.Member("Pat Lane")))
	}
	var records, requests, answers, confirmations command.Batch
	for i := range core.Date(201) {
		record := nurse(s, fmt.Sprintf("Guest %03d", int(i)), "RA2", 1+i)
		record.Facts.Nights = 1
		records.Commands = append(records.Commands, record)
	}
	for i, guest := range s.Do(s.Founder, records).Began {
		requests.Commands = append(requests.Commands,
			bookings.RequestBooking{Room: rooms[i%len(rooms)], Arrivals: []core.ID{guest}, Dates: nightsFrom(s, core.Date(1+i), 1)})
	}
	for _, booking := range s.Do(s.Founder, requests).Began {
		answers.Commands = append(answers.Commands, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
		confirmations.Commands = append(confirmations.Commands, bookings.ConfirmBooking{Booking: booking})
	}
	s.Do(s.Founder, answers)
	s.Do(s.Founder, confirmations)
	return s
}

func TestALongListIsReadAPageAtATimeAndCountedInFull(t *testing.T) {
	s := newCrowd(t)
	picture(t, s, "bookings-crowd", usual)
	s.Now = s.Now.AddDate(0, 0, 202)
	d, store := s.Desk(s.Founder), &watchedStore{Store: s.Founder.Store}
	d.Put(bookinglist.New(d, store, asList.Set("state", "any")))
	uitest.Wants(t, d.Page(), "201 bookings", "201 arrivals overdue", "Guest 000")
	expect.Equal(t, store.pages, [][2]int{{0, 200}})
	grid := find[*xwidget.Grid](t, d)
	for _, i := range []int{200, 7, 199, 200} {
		grid.Cells(i) // asks for its page
		expect.Equal(t, grid.Cells(i)[0].Text, fmt.Sprintf("Guest %03d Example", i))
	}
	expect.Len(t, grid.Cells(201), 0)
	expect.Equal(t, store.pages, [][2]int{{0, 200}, {200, 200}})
	grid.OnSort("dates", true)
	expect.Equal(t, grid.Cells(0)[0].Text, "Guest 200 Example")
}

// bookAlone confirms a new guest in a new room.
func bookAlone(s *smallscheme.Scheme, name string, inDays core.Date) core.ID {
	return s.Book(s.Room(s.Member("Pat Lane")), s.Guest(name, int(inDays)), inDays)
}

func TestReloadKeepsTheRowAndWhatIsTyped(t *testing.T) {
	s := smallscheme.New(t)
	bookAlone(s, "Bea", 3)
	bookAlone(s, "Cai", 3)
	d, screen := show(t, s, s.Founder, asList.Set("sort", "guest").Set("text", "example"))
	grid := find[*xwidget.Grid](t, d)
	grid.Select(1)
	bookAlone(s, "Ada", 3)
	screen.(ui.Reloader).Reload(core.Change{})
	expect.Equal(t, grid.Current(), 2)
	expect.Equal(t, grid.Cells(2)[0].Text, "Cai Example")
	expect.Equal(t, find[*xwidget.TextField](t, d).Text(), "example")
}

func TestWhoComesTodayPresses(t *testing.T) {
	s := smallscheme.New(t)
	subtitle := func() string {
		d, _ := show(t, s, s.Founder, usual)
		return find[*xwidget.PageHeader](t, d).Subtitle
	}
	const nothing = "No requests or arrivals are waiting"
	joy, kofi, first := bookAlone(s, "Joy", 1), bookAlone(s, "Kofi", 1), s.Today()+1
	expect.Equal(t, subtitle(), nothing, "the day before")
	s.Now = s.Now.Add(32 * time.Hour)
	expect.Equal(t, subtitle(), "2 arriving today")
	s.Do(s.Founder, bookings.MarkArrived{Booking: joy, On: first})
	expect.Equal(t, subtitle(), "1 arriving today")
	s.Now = s.Now.AddDate(0, 0, 2)
	expect.Equal(t, subtitle(), "1 arrival overdue")
	s.Now = s.Now.AddDate(0, 0, 40)
	expect.Equal(t, subtitle(), "1 arrival overdue", "after the whole stay")
	s.Do(s.Founder, bookings.MarkArrived{Booking: kofi, On: first})
	expect.Equal(t, subtitle(), nothing)
}

func TestTheWayOfTheYesIsSaid(t *testing.T) {
	s := smallscheme.New(t)
	bookAlone(s, "Joy", 3)
	host := s.Join("Hana Host", "RA2", core.RoleHost)
	room := s.Room(host.Person)
	s.Book(room, s.Guest("Arjun", 3), 3)
	s.Do(host, rooms.SetInstantRules{Room: room, RoomRules: core.RoomRules{On: true, For: core.InstantAny}})
	s.Request(room, s.Guest("Kofi", 40), 40)
	d, _ := show(t, s, s.Founder, asList)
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
	s := smallscheme.New(t)
	picture(t, s, "bookings-none", usual)
	d, _ := show(t, s, s.Founder, usual)
	uitest.Wants(t, d.Page(), "No bookings yet", "No requests or arrivals are waiting")
	uitest.Press(t, d, "Find a room")
	expect.Equal(t, d.Routes, []ui.Route{ui.To(ui.PageFind)})
	d, _ = show(t, s, s.Join("Hana Host", "RTP", core.RoleHost), usual)
	uitest.Wants(t, d.Page(), "When a recruitment lead requests your room")
	uitest.Lacks(t, d.Page(), "All organisations", "My bookings", "Find a room")
}

func TestTheListGivesTheNightsThatWereStayed(t *testing.T) {
	s := smallscheme.New(t)
	ada, bea := bookAlone(s, "Ada", 1), bookAlone(s, "Bea", 1)
	s.Now = s.Now.AddDate(0, 0, 20)
	s.Do(s.Founder, bookings.MarkArrived{Booking: ada, On: core.NewDate(2027, 1, 8)})
	s.Do(s.Founder, bookings.MarkLeft{Booking: ada, On: core.NewDate(2027, 1, 21)})
	s.Do(s.Founder, bookings.MarkNoShow{Booking: bea})
	d, _ := show(t, s, s.Founder, asList.Set("state", "any"))
	uitest.Wants(t, d.Page(), "8 Jan – 21 Jan", "Stayed 13 nights", "Did not stay")
	uitest.Lacks(t, d.Page(), "28 nights")
}

func TestOneTrustHasNoFilterForTrusts(t *testing.T) {
	s := smallscheme.New(t)
	bookAlone(s, "Ada", 3)
	lead := s.Join("Jane Mercer", "RA2", core.RoleLead)
	d, screen := show(t, s, lead, asList)
	uitest.Lacks(t, d.Page(), "All our bookings")
	s.Do(s.Founder, imports.ImportPerson{Name: "Gil Park", Org: "RTP", Roles: members.ImportedRoles})
	me, err := lead.Me(t.Context()) // as the window does after a change
	expect.NoError(t, err)
	d.Person = me
	screen.(ui.Reloader).Reload(core.Change{})
	uitest.Wants(t, d.Page(), "All our bookings")
}

// beside is a screen with the navigation's width taken off at its left, as it stands in the window.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

// picture lays out the founder's page in each size and theme.
func picture(t *testing.T, s *smallscheme.Scheme, name string, r ui.Route) {
	t.Helper()
	d := s.Desk(s.Founder)
	uitest.Shot(t, d, name, beside{bookinglist.New(d, s.Founder.Store, r)})
}
