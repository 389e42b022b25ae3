package find_test

import (
	"cmp"
	"context"
	"fmt"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/screen/find"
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
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// on is a day of 2027. The scheme begins on 5 January.
func on(month time.Month, day int) core.Date { return core.NewDate(2027, month, day) }

var (
	february = core.Range{From: on(2, 1), To: on(3, 1)}
	anywhere = ui.To(ui.PageFind).Set("arrive", "2027-02-01").Set("leave", "2027-03-01")
	stay     = anywhere.Set("near", "RA201")
)

func searchFor(guest core.ID) ui.Route { return ui.To(ui.PageFind).SetID("arrival", guest) }

// market is 6 rooms around Guildford and one in Redhill, with approved hosts.
// The family house is blocked from the last night of February.
type market struct {
	*smallscheme.Scheme
	quiet, garden, college, family, loft, common, redhill core.ID
}

func newMarket(t *testing.T) *market {
	t.Helper()
	k := &market{Scheme: smallscheme.New(t)}
	k.Do(k.Founder, members.RecordOrganisation{Code: "UNIS", Name: "University of Surrey", Type: core.OrgUniversity})
	approve := safety.Approve{Checks: safety.UsualPolicy().Host}
	host := func(name string) core.ID {
		person := k.Member(name)
		approve.People = append(approve.People, person)
		return person
	}
	k.quiet = k.Room(host("Siân Rees"), offer("Quiet double room near the hospital", 96_00, core.Desk|core.Lock), func(c *rooms.ListRoom) {
		c.Facts.Included, c.Facts.MinNights, c.Facts.NoticeDays = core.IncludesBills|core.IncludesInternet, 7, 3
		c.Facts.Household = core.Household{Adults: 2, Children: 1, Languages: []string{"en", "ml"}}
	})
	k.garden = k.Room(host("Amara Obi"), offer("Garden room with its own bathroom", 115_00, core.Desk|core.Parking|core.Garden), at("GU2", 5125, -62),
		func(c *rooms.ListRoom) { c.Facts.Bathroom = core.BathroomPrivate })
	k.college = k.Room(k.Founder.Person, offer("Single room, Stag Hill Court", 102_00, core.Desk|core.Lock|core.Bicycle), at("GU2", 5124, -59), func(c *rooms.ListRoom) {
		c.Facts.Supply, c.Facts.HostOrg, c.Facts.Home, c.Facts.Bed = core.SupplyUniversity, "UNIS", core.ID{}, core.BedSingle
	})
	k.family = k.Room(host("Ruth Adams"), offer("Room in a family house", 88_00, core.HalalKitchen|core.ChildrenWelcome), at("GU1", 5124, -56), func(c *rooms.ListRoom) {
		c.Facts.Pending, c.Facts.Import, c.Safety = true, core.ImportKey(core.AggregateRoom, "list", "R1"), rooms.RoomSafety{}
	})
	k.loft = k.Room(host("Nora Field"), offer("Loft room with a desk", 99_00, core.Desk|core.BusNearby), at("GU4", 5126, -52))
	k.common = k.Room(host("Ben Cole"), offer("Double room by the common", 117_00, core.Parking|core.TrainNearby), at("GU7", 5119, -61))
	k.redhill = k.Room(host("Farah Khan"), offer("Halal household near East Surrey Hospital", 105_00, core.HalalKitchen), at("RH1", 5124, -17),
		func(c *rooms.ListRoom) { c.Facts.Area = "Crawley and Reigate" })
	k.Do(k.Founder, approve)
	k.block(k.family, core.Range{From: on(2, 28), To: on(3, 17)})
	return k
}

func offer(title string, week core.Pence, features core.Features) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) {
		c.Words.Title, c.Week, c.Facts.Features = title, week, features|core.Wifi|core.Kitchen|core.Washer|core.NoSmoking
	}
}

func at(outcode string, lat, lon int32) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) { c.Facts.Outcode, c.Facts.Cell = outcode, core.Cell{Lat: lat, Lon: lon} }
}

func (k *market) block(room core.ID, nights core.Range) {
	k.Do(k.Founder, rooms.BlockDates{Room: room, Ranges: []core.Range{nights}})
}

// addLofts imports rooms that are further from the hospital than the market's nearest 4.
func (k *market) addLofts(n int) {
	var list command.Batch
	for i := range n {
		title := fmt.Sprintf("Loft %d", i)
		list.Commands = append(list.Commands, imports.ImportRoom{
			Facts: core.RoomFacts{Outcode: "GU4", Cell: core.Cell{Lat: 5126, Lon: -50}, Area: "Guildford", Import: core.ImportKey(core.AggregateRoom, "list", title)},
			Words: rooms.RoomWords{Title: title}, Week: 100_00 + core.Pence(i),
		})
	}
	k.Do(k.Founder, list)
}

// addNgozi records a nurse who needs a room for February.
func addNgozi(s *smallscheme.Scheme, edit ...func(*core.ArrivalFacts)) core.ID {
	facts := core.ArrivalFacts{
		Site: "RA201", Group: "nurse", At: core.InstantOf(time.Date(2027, 2, 1, 6, 5, 0, 0, time.UTC)), Airport: "LHR", Nights: 28,
		Needs: core.NeedHalalKitchen | core.NeedQuiet, Budget: 116_00,
	}
	for _, f := range edit {
		f(&facts)
	}
	return s.Do(s.Founder, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Ngozi", Family: "Adeyemi"}}).Subjects[0]
}

// window shows a search or a comparison.
type window struct {
	*uitest.Desk
	screen ui.Screen
}

func show(d *uitest.Desk, screen ui.Screen) window {
	d.Put(screen)
	return window{d, screen}
}

func openAt(s *smallscheme.Scheme, user *storetest.Computer, r ui.Route) window {
	d := s.Desk(user)
	return show(d, find.New(d, user.Store, r))
}

// open searches as the founder, who is a lead and coordinator.
func (k *market) open(r ui.Route) window { return openAt(k.Scheme, k.Founder, r) }

func (w window) reload()                { w.screen.(ui.Reloader).Reload(core.Change{}) }
func (w window) list() *xwidget.RowList { return first[*xwidget.RowList](w.Page()) }

// back is the route to which Back would return.
func (w window) back() ui.Route { return w.Noted[len(w.Noted)-1] }

func (w window) rows() []xwidget.Item {
	source := w.list().Source
	rows := make([]xwidget.Item, source.Len())
	for i := range rows {
		source.Item(i, &rows[i])
	}
	return rows
}

func (w window) typeKeys(keys ...fyne.KeyName) {
	for _, key := range keys {
		w.Window().Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: key})
	}
}

func typeIn(c fyne.Canvas, text string) {
	for _, r := range text {
		c.Focused().TypedRune(r)
	}
}

// first returns the first widget of a type.
func first[W fyne.CanvasObject](in fyne.CanvasObject) W { return uitest.All[W](in)[0] }

// labelled is a widget that reads itself out.
type labelled interface {
	fyne.CanvasObject
	fyne.Tappable
	AccessibilityLabel() string
}

// tap clicks what reads itself out so.
func tap(t *testing.T, in fyne.CanvasObject, label string) {
	t.Helper()
	found := uitest.Find(in, func(v labelled) bool { return v.AccessibilityLabel() == label })
	if found == nil {
		t.Fatalf("there is nothing to click that says %q in: %s", label, uitest.Painted(in))
	}
	test.Tap(found)
}

// unreadable cannot read rooms while it has an error.
type unreadable struct {
	*sqlite.Store
	err error
}

func (s *unreadable) FindRooms(ctx context.Context, search bookings.RoomSearch) ([]bookings.RoomHit, error) {
	hits, err := s.Store.FindRooms(ctx, search)
	return hits, cmp.Or(s.err, err)
}

func (s *unreadable) RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error) {
	detail, err := s.Store.RoomDetail(ctx, id)
	return detail, cmp.Or(s.err, err)
}

// actions returns each result's button, by the room's title.
func (w window) actions() map[string]string {
	all := map[string]string{}
	for _, row := range w.rows() {
		all[row.Title] = row.Action
	}
	return all
}

func TestALeadBooksFromAResult(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Hana Host", "RA2", core.RoleHost)
	s.Room(s.Member("Ruth Adams"), offer("Attic", 90_00, 0), func(c *rooms.ListRoom) { c.Facts.NoticeDays = 2 })
	s.Room(s.Member("Nora Field"), offer("Cabin", 95_00, 0))
	boxRoom := s.Room(host.Person, offer("Box room", 100_00, 0))
	guest := s.Guest("Ancy", 1)

	w := openAt(s, s.Founder, searchFor(guest))
	uitest.Wants(t, w.Page(), "Asks for 2 days’ notice: phone first")
	expect.Equal(t, w.actions(), map[string]string{"Attic": "Book", "Box room": "Request", "Cabin": "Book"})
	w.typeKeys(fyne.KeyHome, fyne.KeyRight, fyne.KeyReturn)
	expect.Contains(t, w.list().FocusTarget().(fyne.Accessible).AccessibilityLabel(), "Book Cabin")
	expect.Len(t, w.Dialogs, 1)
	expect.Equal(t, w.LastDialog().Title, "Phone Nora Field on 07700 900111")
	expect.Len(t, w.Routes, 0)

	guardian := s.Join("Gita Shah", "RA2", core.RoleGuardian)
	expect.Equal(t, openAt(s, host, ui.To(ui.PageFind)).actions(), map[string]string{"Box room": ""})
	expect.Equal(t, openAt(s, guardian, ui.To(ui.PageFind)).actions(), map[string]string{"Attic": "", "Box room": "", "Cabin": ""})

	s.Book(boxRoom, guest, 1)
	s.Do(s.Founder, members.ChangeRoles{Person: host.Person, Org: "RA2", Roles: core.RoleHost | core.RoleLead})
	s.Do(s.Founder, safety.StopPlacements{Subject: host.Person})
	expect.Equal(t, openAt(s, s.Founder, searchFor(guest)).actions(), map[string]string{"Attic": "Phone", "Cabin": "Phone"}, "she could be traced")
}

func TestRoomsThatAreFree(t *testing.T) {
	k := newMarket(t)
	colleague := k.As(k.Join("Tom Price", "RTP", core.RoleLead))
	colleague.Request(k.garden, colleague.Guest("Jun", 27), 27)
	page := k.open(stay).Page()
	uitest.Wants(t, page, "5 rooms available for 28 nights, nearest first", "Quiet double room near the hospital", "About 1 mile away in GU2 · Guildford",
		"£96.00 a week", "£35 below the area average", "University residence", "University of Surrey", "1 request waiting", "Own bathroom",
		"Leaving date (28 nights)", "1 February 2027", "1 March 2027")
	uitest.Lacks(t, page, "Room in a family house", "East Surrey") // one is blocked, the other too far away
}

func TestARowDoesNotRepeatItsTitle(t *testing.T) {
	s := smallscheme.New(t)
	s.Room(s.Member("Siân Rees"), offer("Room, GU2", 96_00, 0))
	page := openAt(s, s.Founder, stay).Page()
	uitest.Wants(t, page, "Siân Rees’s room, GU2", "About 1 mile away in GU2 · Guildford")
	uitest.Lacks(t, page, "· Siân Rees")
}

func TestUncheckedTravelIsSaidOnce(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Member("Siân Rees"))
	page := openAt(s, s.Founder, stay).Page()
	uitest.Wants(t, page, "Check travel to work if no time is shown", "About 1 mile away")
	uitest.Lacks(t, page, rooms.CommuteNotChecked)

	s.Do(s.Founder, rooms.StateCommute{Room: room, Commute: core.Commute{Site: "RA201", By: rooms.TravelBus, Minutes: 20}})
	page = openAt(s, s.Founder, stay).Page()
	uitest.Wants(t, page, "20 minutes by bus")
	uitest.Lacks(t, page, "Check travel to work")
}

func TestBeforeAnyDates(t *testing.T) {
	w := newMarket(t).open(ui.To(ui.PageFind))
	uitest.Wants(t, w.Page(), "7 rooms listed, cheapest first", "Incomplete", "Enter the dates first.")
	uitest.Lacks(t, w.Page(), "Host not approved")
}

func TestARequestFromTheRoomsPageShowsOnReturning(t *testing.T) {
	const requested = "You have already requested “Loft”."
	s := smallscheme.New(t)
	room, ngozi := s.Room(s.Member("Ruth Adams"), offer("Loft", 99_00, 0)), addNgozi(s)
	w := openAt(s, s.Founder, searchFor(ngozi))
	booking := s.Request(room, ngozi, 27)
	w.reload()
	uitest.Wants(t, w.Page(), requested)
	uitest.Press(t, w.Desk, "View booking")
	expect.Equal(t, w.Routes, []ui.Route{ui.ToID(ui.PageBooking, booking)})
	uitest.Wants(t, openAt(s, s.Founder, searchFor(ngozi)).Page(), requested)
}

func TestWhatCannotBeRead(t *testing.T) {
	const why = "The disk is full. Free some space and try again."
	k := newMarket(t)
	d, store := k.Desk(k.Founder), &unreadable{k.Founder.Store, core.Errorf(core.Unavailable, why)}
	d.Put(find.New(d, store, stay))
	uitest.Wants(t, d.Page(), "The rooms could not be loaded", why)
	store.err = nil
	tap(t, d.Page(), "Try again")
	uitest.Wants(t, d.Page(), "5 rooms available for 28 nights")
}

func TestTicksLeadToTheComparison(t *testing.T) {
	k := newMarket(t)
	w := k.open(stay)
	list := w.list()
	list.OnTick(0)
	uitest.Wants(t, w.Page(), "Tick another room to compare")
	uitest.Lacks(t, w.Page(), "Compare (1)", "Compare (2)")
	list.OnTick(1)
	list.OnTick(2)
	list.OnTick(3)
	expect.Equal(t, w.Toasts, []string{"You can compare up to 3 rooms at a time. Untick a room first."})
	list.OnTick(2)
	tap(t, w.Page(), "Compare (2)")
	expect.Equal(t, w.Routes, []ui.Route{withRooms(stay, k.quiet, k.college)})
	expect.Equal(t, w.back().Get("rooms"), w.Routes[0].Get("rooms"))
}

func TestReloadKeepsTheRow(t *testing.T) {
	k := newMarket(t)
	w := k.open(stay)
	w.list().Select(3)
	k.Book(k.quiet, k.Guest("Jun", 27), 27) // the nearest
	w.reload()
	expect.Equal(t, w.list().Current(), 2)
	uitest.Wants(t, w.Page(), "4 rooms available for 28 nights")
}

// scrollTo brings a row into view, and leaves the current row as it is.
func scrollTo(t *testing.T, list *xwidget.RowList, row int) {
	t.Helper()
	current := list.Current()
	list.Select(row)
	list.Keep(current, 0)
	expect.AtLeast(t, list.First(), 5)
}

func TestRoomsThatComeAndGoDoNotMoveTheList(t *testing.T) {
	k := newMarket(t)
	k.addLofts(16)
	pause := func(room core.ID) command.Command { return rooms.SetListingState{Room: room, To: core.RoomPaused} }
	publish := func(room core.ID) command.Command { return rooms.SetListingState{Room: room, To: core.RoomLive} }
	k.Do(k.Founder, pause(k.quiet))
	far := k.Room(k.Member("Tom Hale"), at("GU4", 5126, -45))
	k.Do(k.Founder, pause(far))
	w := k.open(stay)
	list := w.list()
	list.Select(2)
	scrollTo(t, list, 15)
	seen := uitest.Painted(list)
	for _, c := range []struct {
		name    string
		changes []command.Command
		current int
	}{
		{"one comes above", []command.Command{publish(k.quiet)}, 3},
		{"two go above", []command.Command{pause(k.quiet), pause(k.garden)}, 1},
		{"one comes below", []command.Command{publish(far)}, 1},
	} {
		k.Do(k.Founder, command.Batch{Commands: c.changes})
		w.reload()
		expect.Equal(t, uitest.Painted(list), seen, c.name)
		expect.Equal(t, list.Current(), c.current, c.name)
	}
}

func TestPhotosOfAnotherComputerComeByThemselves(t *testing.T) {
	s := smallscheme.New(t)
	photo := s.Photo(s.Room(s.Join("Hana Host", "RA2", core.RoleHost).Person), 1, "")
	w := openAt(s, s.Founder, stay)
	uitest.Wants(t, w.Page(), "No photo yet")
	_, err := s.Founder.PutPhoto(t.Context(), photo)
	expect.NoError(t, err)
	w.reload()
	uitest.Lacks(t, w.Page(), "No photo yet")
}

// watched records how many rooms each search asks the store for.
type watched struct {
	*sqlite.Store
	limits []int
}

func (s *watched) FindRooms(ctx context.Context, search bookings.RoomSearch) ([]bookings.RoomHit, error) {
	s.limits = append(s.limits, search.Limit)
	return s.Store.FindRooms(ctx, search)
}

func TestALongListIsAskedForInTwoSteps(t *testing.T) {
	k := newMarket(t)
	k.addLofts(50)
	d, store := k.Desk(k.Founder), &watched{Store: k.Founder.Store}
	w := show(d, find.New(d, store, stay))
	uitest.Wants(t, w.Page(), "55 rooms available for 28 nights")
	expect.Equal(t, store.limits, []int{50, 500})
	scrollTo(t, w.list(), 54)
	before := uitest.Painted(w.list())
	w.reload()
	expect.Equal(t, store.limits, []int{50, 500, 500})
	expect.Equal(t, uitest.Painted(w.list()), before)
}

func TestTheListIsWorkedByKeyboard(t *testing.T) {
	k := newMarket(t)
	w := k.open(stay)
	w.Window().Canvas().Focus(w.list().FocusTarget())
	w.typeKeys(fyne.KeyDown, fyne.KeySpace, fyne.KeyDown, fyne.KeySpace, fyne.KeyReturn)
	uitest.Wants(t, w.Page(), "Compare (2)")
	expect.Len(t, w.Routes, 1)
	expect.Equal(t, w.Routes[0].ID, k.garden)
}

func TestHelpAndNames(t *testing.T) {
	s := smallscheme.New(t)
	d := s.Desk(s.Founder)
	for name, screen := range map[string]ui.Screen{"find": find.New(d, s.Founder.Store, stay), "compare": find.NewCompare(d, s.Founder.Store, stay)} {
		paragraphs := len(screen.(ui.Helper).Help())
		expect.AtLeast(t, paragraphs, 3, name)
		expect.AtMost(t, paragraphs, 6, name)
	}
}

func TestARoomThatSaidNoIsMarked(t *testing.T) {
	k := newMarket(t)
	ngozi := addNgozi(k.Scheme, func(f *core.ArrivalFacts) { f.Needs = 0 })
	k.Do(k.Founder, bookings.DeclineBooking{Booking: k.Request(k.quiet, ngozi, 27), Reason: core.ReasonNotSuitable})
	uitest.Wants(t, k.open(stay.SetID("arrival", ngozi)).Page(), "Previously declined", "best match first")
}
