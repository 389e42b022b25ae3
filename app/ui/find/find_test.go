package find_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"pgregory.net/rapid"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/find"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/commute"
	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

// day is a date of the winter in which the invented arrivals come.
func day(d int, m time.Month) marketplace.Date {
	y := 2026
	if m < time.June {
		y = 2027
	}
	return marketplace.NewDate(y, m, d)
}

// market is six invented rooms around Guildford and one in Redhill, with two arrivals.
func market() *fake {
	blob := func(n byte) marketplace.BlobID { return marketplace.BlobID{n} }
	hit := func(n byte, title, outcode string, week marketplace.Pence, f marketplace.Features, more func(*marketplace.RoomHit)) marketplace.RoomHit {
		h := marketplace.RoomHit{
			Room: id(n), Title: title, Outcode: outcode, Area: "Guildford", Week: week, CapWeek: 11771, AvgWeek: 13079, Features: f,
			Bathroom: marketplace.BathroomShared, Bed: marketplace.BedDouble, HostOrg: "RA2", HostName: "Siân Rees", Photo: blob(n),
		}
		if more != nil {
			more(&h)
		}
		return h
	}
	all := marketplace.Wifi | marketplace.Kitchen | marketplace.Washer | marketplace.NoSmoking
	f := &fake{rooms: []room{
		{RoomHit: hit(1, "Quiet double room near the hospital", "GU2", 9600, all|marketplace.Desk|marketplace.Lock, nil), lat: 51.24, lon: -0.60},
		{RoomHit: hit(2, "Garden room with its own bathroom", "GU2", 11500, all|marketplace.Desk|marketplace.Parking|marketplace.Garden, func(h *marketplace.RoomHit) {
			h.Bathroom, h.Asked, h.HostName = marketplace.BathroomPrivate, 1, "Amara Obi"
		}), lat: 51.25, lon: -0.62},
		{RoomHit: hit(3, "Single room, Stag Hill Court", "GU2", 10200, all|marketplace.Desk|marketplace.Lock|marketplace.Bicycle, func(h *marketplace.RoomHit) {
			h.Supply, h.HostOrg, h.HostName, h.Bed = marketplace.SupplyUniversity, "UNIS", "", marketplace.BedSingle
		}), lat: 51.243, lon: -0.59},
		{RoomHit: hit(4, "Room in a family house", "GU1", 8800, all|marketplace.HalalKitchen|marketplace.ChildrenWelcome, func(h *marketplace.RoomHit) {
			h.Pending, h.HostName, h.Photo = true, "", marketplace.BlobID{}
		}), lat: 51.24, lon: -0.56, busy: []marketplace.Range{{From: day(3, time.January), To: day(20, time.January)}}},
		{RoomHit: hit(5, "Loft room with a desk", "GU4", 9900, all|marketplace.Desk|marketplace.BusNearby, nil), lat: 51.26, lon: -0.52},
		{RoomHit: hit(6, "Double room by the common", "GU7", 13200, all|marketplace.Parking|marketplace.TrainNearby, nil), lat: 51.19, lon: -0.61},
		{RoomHit: hit(7, "Halal household near East Surrey Hospital", "RH1", 10500, all|marketplace.HalalKitchen, func(h *marketplace.RoomHit) {
			h.Area, h.HostOrg, h.HostName = "Crawley & Reigate", "RTP", "Farah Khan"
		}), lat: 51.24, lon: -0.17},
	}}
	f.arrivals = []marketplace.ArrivalRow{
		{
			Arrival: id(101), Name: "Ngozi Adeyemi", Org: "RA2", Site: "RA201", Group: "nurse", At: marketplace.InstantOf(time.Date(2026, 12, 7, 6, 5, 0, 0, time.UTC)),
			Airport: "LHR", Nights: 28, Needs: marketplace.NeedHalalKitchen | marketplace.NeedQuiet, Budget: 12000,
		},
		{Arrival: id(102), Name: "Jun Tanaka", Org: "RA2", Site: "RA201", Group: "ahp", At: marketplace.InstantOf(time.Date(2027, 1, 18, 14, 0, 0, 0, time.UTC)), Nights: 42},
	}
	return f
}

var stay = ui.To(ui.PageFind).Set("near", "RA201").Set("arrive", "2026-12-07").Set("leave", "2027-01-04")

// open shows the page for a route, on a desk that records.
func open(t *testing.T, m *fake, r ui.Route) (*uitest.Desk, fyne.CanvasObject) {
	t.Helper()
	d := uitest.New(t)
	d.Put(find.New(d, m, r))
	return d, d.Window().Content()
}

func TestRoomsThatAreFree(t *testing.T) {
	_, page := open(t, market(), stay)
	uitest.Wants(t, page, "5 rooms available for 28 nights, nearest first", "Quiet double room near the hospital", "About 1 mile away in GU2 · Guildford",
		"£96.00 a week", "£35 below the area average", "University residence", "University of Surrey", "1 request waiting", "Own bathroom",
		"Leaving date (28 nights)", "7 December 2026", "4 January 2027")
	uitest.Lacks(t, page, "Room in a family house", "East Surrey") // one is taken from 3 January, the other too far away
}

func TestARowDoesNotRepeatItsTitle(t *testing.T) {
	m := market()
	m.rooms = m.rooms[:1]
	m.rooms[0].Title = "Siân Rees’s room, GU2"
	_, page := open(t, m, stay)
	uitest.Wants(t, page, "Siân Rees’s room, GU2", "About 1 mile away in GU2 · Guildford")
	uitest.Lacks(t, page, "· Siân Rees")
}

func TestUncheckedTravelIsSaidOnce(t *testing.T) {
	m := market()
	for i := range m.rooms {
		m.rooms[i].Trip.To = "Royal Surrey County Hospital"
	}
	_, page := open(t, m, stay)
	uitest.Wants(t, page, "Check travel to work if no time is shown", "About 1 mile away")
	uitest.Lacks(t, page, commute.NotChecked)

	for i := range m.rooms {
		m.rooms[i].Trip.By, m.rooms[i].Trip.Minutes = commute.Bus, 20
	}
	_, page = open(t, m, stay)
	uitest.Wants(t, page, "20 minutes by bus")
	uitest.Lacks(t, page, "Check travel to work")
}

func TestBeforeAnyDates(t *testing.T) {
	d, page := open(t, market(), ui.To(ui.PageFind))
	uitest.Wants(t, page, "7 rooms listed, cheapest first", "Incomplete", "Enter the dates first.")
	if focused := d.Window().Canvas().Focused(); focused == nil {
		t.Error("the keyboard is nowhere")
	}
}

func TestTypingDatesSearchesAtOnce(t *testing.T) {
	m := market()
	d, page := open(t, m, ui.To(ui.PageFind))
	c := d.Window().Canvas()
	typeIn(c, "7 12 2026")
	c.FocusNext() // the calendar's button
	c.FocusNext()
	typeIn(c, "4 1 2027")
	last := m.searches[len(m.searches)-1]
	if want := (marketplace.Range{From: day(7, time.December), To: day(4, time.January)}); last.Dates != want {
		t.Errorf("asked for %v, want %v", last.Dates, want)
	}
	uitest.Wants(t, page, "6 rooms available for 28 nights")
	if r := d.Noted[len(d.Noted)-1]; r.Get("arrive") != "2026-12-07" || r.Get("leave") != "2027-01-04" {
		t.Errorf("Back would return to %v", r)
	}
}

func typeIn(c fyne.Canvas, text string) {
	for _, r := range text {
		c.Focused().TypedRune(r)
	}
}

func TestALaterDayOfArrivingKeepsTheNights(t *testing.T) {
	d, page := open(t, market(), stay)
	field := first[*xwidget.DateField](t, page)
	c := d.Window().Canvas()
	c.Focus(field.FocusTarget())
	field.SetText("")
	typeIn(c, "10 1 2027")
	uitest.Wants(t, page, "Leaving date (28 nights)", "7 February 2027")
}

// first is the first shown widget of a type.
func first[T fyne.CanvasObject](t *testing.T, in fyne.CanvasObject) (found T) {
	t.Helper()
	ok := false
	uitest.Walk(in, func(o fyne.CanvasObject) {
		if v, is := o.(T); is && !ok {
			found, ok = v, true
		}
	})
	if !ok {
		t.Fatalf("there is no %T", found)
	}
	return found
}

func TestAPlaceIsLookedUp(t *testing.T) {
	m := market()
	d, page := open(t, m, ui.To(ui.PageFind).Set("arrive", "2026-12-07").Set("leave", "2027-01-04"))
	c := d.Window().Canvas()
	c.Focus(first[*xwidget.Lookup](t, page))
	typeIn(c, "east surrey h")
	c.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	uitest.Wants(t, page, "1 room available for 28 nights", "About 1 mile away in RH1", "The cross marks East Surrey Hospital")
	last := m.searches[len(m.searches)-1]
	expect.Equal(t, last.Near, true)
	expect.Equal(t, last.WithinKM, 20)
}

func TestRentAndFeatures(t *testing.T) {
	m := market()
	d, page := open(t, m, stay)
	tap(t, page, "More filters")
	tap(t, page, "Own bathroom, off")
	uitest.Wants(t, page, "1 room available for 28 nights", "Garden room")
	tap(t, page, "Own bathroom, on")
	tap(t, page, "Bus nearby, off")
	uitest.Wants(t, page, "1 room available", "Loft room with a desk")
	tap(t, page, "Bus nearby, on")
	tap(t, page, "Fewer filters")
	uitest.Lacks(t, page, "Bus nearby")
	tap(t, page, "More filters")
	c := d.Window().Canvas()
	c.Focus(first[*xwidget.MoneyField](t, page).FocusTarget())
	typeIn(c, "100")
	uitest.Wants(t, page, "2 rooms available")
	typeIn(c, "x")
	uitest.Wants(t, page, "5 rooms available")
	for key, want := range map[string]string{"rent": "any", "with": "any", "bathroom": "any", "within": "20"} {
		if got := d.Noted[len(d.Noted)-1].Get(key); got != want {
			t.Errorf("Back would return to %s=%q, want %q", key, got, want)
		}
	}
}

func TestForAnArrival(t *testing.T) {
	m := market()
	d, page := open(t, m, ui.To(ui.PageFind).Set("arrival", id(101).String()))
	uitest.Wants(t, page, "Ngozi Adeyemi (nurse) arrives on 7 December 2026, 06:05.",
		"Needs: halal kitchen and quiet by day.", "Leaving date (28 nights)")
	last := m.searches[0]
	expect.Equal(t, last.Features, 0, "a listing that does not mention a need may still meet it")
	expect.Equal(t, last.For, []marketplace.ID{id(101)})
	expect.Equal(t, last.MaxWeek, 12000)
	expect.Equal(t, last.Dates.Nights(), 28)
	expect.Equal(t, last.Near, true)
	uitest.Lacks(t, page, "You have already requested")
	r := d.Noted[len(d.Noted)-1]
	d2, page2 := open(t, m, r)
	uitest.Wants(t, page2, "Ngozi Adeyemi (nurse) arrives", "4 rooms available for 28 nights")
	list := first[*xwidget.RowList](t, page2)
	list.OnActivated(0)
	if went := d2.Routes[0]; went.Page != ui.PageRoom || went.ID != id(1) || went.GetID("arrival") != id(101) || went.Get("arrive") != "2026-12-07" {
		t.Errorf("went to %v", went)
	}
}

func TestAFamilyIsSearchedForBySize(t *testing.T) {
	m := market()
	m.arrivals[0].Needs, m.arrivals[0].Nights = marketplace.NeedCouple|marketplace.NeedChildren, 0
	_, page := open(t, m, ui.To(ui.PageFind).Set("arrival", id(101).String()))
	uitest.Wants(t, page, "For 3 people")
	expect.Equal(t, m.searches[0].Guests, 3)
	expect.Equal(t, m.searches[0].Features, 0)
	expect.Equal(t, m.searches[0].Dates.Nights(), marketplace.UsualNights)
}

func TestSomeoneWhoHasLandedIsSoughtARoomFromTonight(t *testing.T) {
	tonight := marketplace.NewDate(2026, 12, 13)
	for _, hour := range []time.Duration{1, 15} {
		m, d := market(), uitest.New(t)
		d.Time = tonight.Time().Add(hour * time.Hour)
		d.Put(find.New(d, m, ui.To(ui.PageFind).Set("arrival", id(101).String())))
		expect.Equal(t, m.searches[0].Dates, marketplace.Range{From: tonight, To: marketplace.NewDate(2027, 1, 4)})
	}
}

func TestAnArrivalThatIsAskedForAlready(t *testing.T) {
	m := market()
	m.arrivals[0].Booking, m.arrivals[0].BedState, m.arrivals[0].BedTitle = id(80), marketplace.StateRequested, "Loft room with a desk"
	_, page := open(t, m, ui.To(ui.PageFind).Set("arrival", id(101).String()))
	uitest.Wants(t, page, "You have already requested “Loft room with a desk”.")
}

func TestARequestFromTheRoomsPageShowsOnReturning(t *testing.T) {
	m, d := market(), uitest.New(t)
	s := find.New(d, m, ui.To(ui.PageFind).Set("arrival", id(101).String()))
	d.Put(s)
	m.arrivals[0].Booking, m.arrivals[0].BedState, m.arrivals[0].BedTitle = id(80), marketplace.StateRequested, "Loft"
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, d.Page(), "You have already requested “Loft”.")
	uitest.Press(t, d, "View booking")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, id(80))})
}

func TestAnArrivalIsChosenFromTheList(t *testing.T) {
	m := market()
	_, page := open(t, m, ui.To(ui.PageFind))
	whom := first[*xwidget.Select](t, page)
	whom.OnChanged(whom.Options[2])
	uitest.Wants(t, page, "Jun Tanaka", "Leaving date (42 nights)")
	whom.OnChanged(whom.Options[0])
	uitest.Wants(t, page, "Enter the dates first.")
}

func TestNoRoomOffersWhatWouldHelp(t *testing.T) {
	m := market()
	_, page := open(t, m, stay.Set("within", "20").Set("rent", "12000").Set("with", "halal-kitchen"))
	uitest.Wants(t, page, "No rooms available for 28 nights", "No rooms match your search", "within 12 miles of Royal Surrey County Hospital, available for 28 nights, with “Halal kitchen”, costing up to",
		"To find a room, try one of these changes:")
	tap(t, page, "Leave on 3 January 2027: 1 room")
	uitest.Wants(t, page, "1 room available for 27 nights", "Room in a family house", "3 January 2027")
}

func TestWhatIsOfferedFindsRooms(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := market()
		for i := range m.rooms {
			if rapid.Bool().Draw(t, "taken") {
				m.rooms[i].busy = append(m.rooms[i].busy, marketplace.Range{From: day(rapid.IntRange(1, 31).Draw(t, "from"), time.December), To: day(20, time.January)})
			}
		}
		var features marketplace.Features
		for _, f := range marketplace.AllFeatures() {
			if rapid.IntRange(0, 9).Draw(t, "wanted") == 0 {
				features |= f
			}
		}
		c := find.Criteria{
			MaxWeek: marketplace.Pence(rapid.IntRange(80, 140).Draw(t, "rent") * 100), Features: features, Within: 5, Near: "RA201",
			Dates: marketplace.Range{From: day(7, time.December), To: day(4, time.January)},
		}
		ways, err := find.Ways(context.Background(), c, m.FindRooms)
		if err != nil {
			t.Fatal(err)
		}
		for _, w := range ways {
			hits, err := m.FindRooms(context.Background(), w.Search)
			if err != nil || len(hits) != w.Rooms || len(hits) == 0 {
				t.Fatalf("%q promises %d rooms and finds %d (%v)", w.Words, w.Rooms, len(hits), err)
			}
		}
	})
}

func TestARouteKeepsWhatWasAskedFor(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := find.Criteria{
			Near: rapid.SampledFrom([]string{"", "RA201", "GU2", "Guildford (GU)"}).Draw(t, "near"), Within: rapid.IntRange(0, 1000).Draw(t, "within"),
			MaxWeek: marketplace.Pence(rapid.IntRange(0, 100_000).Draw(t, "rent")), Features: marketplace.Features(rapid.Uint32Range(0, 1<<22-1).Draw(t, "features")),
			Dates: marketplace.Range{From: day(rapid.IntRange(1, 31).Draw(t, "from"), time.December), To: day(20, time.January)},
		}
		own := rapid.Bool().Draw(t, "own bathroom")
		back, ownBack := find.Noted(c, own)
		expect.Equal(t, back, c)
		expect.Equal(t, ownBack, own)
	})
}

func TestNothingIsListedYet(t *testing.T) {
	d, page := open(t, &fake{}, ui.To(ui.PageFind))
	uitest.Wants(t, page, "No rooms have been offered yet", "Offer a room")
	tap(t, page, "Import rooms")
	if r := d.Routes[0]; r.Page != ui.PageImport || r.Get("what") != "rooms" {
		t.Errorf("went to %v", r)
	}
}

func TestWhatCannotBeRead(t *testing.T) {
	m := market()
	m.err = marketplace.Errorf(marketplace.Unavailable, "The disk is full. Free some space and try again.")
	_, page := open(t, m, stay)
	uitest.Wants(t, page, "The rooms could not be loaded", "The disk is full. Free some space and try again.")
	m.err = nil
	tap(t, page, "Try again")
	uitest.Wants(t, page, "5 rooms available for 28 nights")
}

func TestAnArrivalThatIsNotHere(t *testing.T) {
	d, page := open(t, market(), stay.Set("arrival", id(99).String()))
	uitest.Wants(t, page, "5 rooms available for 28 nights")
	if len(d.Failed) != 1 {
		t.Errorf("said %v", d.Failed)
	}
}

func TestTicksLeadToTheComparison(t *testing.T) {
	d, page := open(t, market(), stay)
	list := first[*xwidget.RowList](t, page)
	list.OnTick(0)
	uitest.Wants(t, page, "Tick another room to compare")
	uitest.Lacks(t, page, "Compare (1)", "Compare (2)")
	list.OnTick(1)
	list.OnTick(2)
	list.OnTick(3)
	if len(d.Toasts) != 1 || !strings.Contains(d.Toasts[0], "up to 3 rooms at a time") {
		t.Errorf("said %q", d.Toasts)
	}
	list.OnTick(2)
	tap(t, page, "Compare (2)")
	r := d.Routes[0]
	if r.Page != ui.PageCompare || len(strings.Split(r.Get("rooms"), ",")) != 2 || r.Get("arrive") != "2026-12-07" {
		t.Errorf("went to %v", r)
	}
	if back := d.Noted[len(d.Noted)-1]; back.Get("rooms") != r.Get("rooms") {
		t.Errorf("Back would return to %v", back)
	}
}

func TestReloadKeepsTheRowAndWhatIsTyped(t *testing.T) {
	m := market()
	d := uitest.New(t)
	s := find.New(d, m, stay)
	d.Put(s)
	page := d.Window().Content()
	list := first[*xwidget.RowList](t, page)
	list.Select(3)
	m.rooms = slices.Delete(m.rooms, 0, 1) // the nearest is taken meanwhile
	s.(ui.Reloader).Reload(marketplace.Change{})
	if list.Current() != 2 {
		t.Errorf("the current row is %d, want the room that was current", list.Current())
	}
	uitest.Wants(t, page, "4 rooms available for 28 nights")
}

func TestRoomsThatComeAndGoDoNotMoveTheList(t *testing.T) {
	m := market()
	for n := range 40 {
		r := m.rooms[4]
		r.Room, r.Title = marketplace.ID{9, byte(n)}, fmt.Sprintf("Room %d", n)
		m.rooms = append(m.rooms, r)
	}
	d := uitest.New(t)
	s := find.New(d, m, stay)
	d.Put(s)
	list := first[*xwidget.RowList](t, d.Window().Content())
	list.Select(2)
	list.ScrollToOffset(104 * 20)
	seen := uitest.Painted(list)
	nearer := m.rooms[0]
	nearer.Room, nearer.Title = marketplace.ID{8}, "A nearer room"
	for _, c := range []struct {
		name    string
		change  func()
		current int
	}{
		{"one comes above", func() { m.rooms = slices.Insert(m.rooms, 0, nearer) }, 3},
		{"two go above", func() { m.rooms = slices.Delete(m.rooms, 0, 2) }, 1},
		{"one comes below", func() { m.rooms = append(m.rooms, m.rooms[40]) }, 1},
	} {
		c.change()
		s.(ui.Reloader).Reload(marketplace.Change{})
		if got := uitest.Painted(list); got != seen {
			t.Errorf("%s: the list moved from %.80q to %.80q", c.name, seen, got)
		}
		if list.Current() != c.current {
			t.Errorf("%s: the current row is %d, want %d", c.name, list.Current(), c.current)
		}
	}
}

// away is a market whose photos are on another computer.
type away struct {
	*fake
	here bool
}

func (a *away) Photo(ctx context.Context, id marketplace.BlobID) ([]byte, error) {
	if !a.here {
		return nil, marketplace.Errorf(marketplace.NotFound, "This photo is not on this computer (yet).")
	}
	return a.fake.Photo(ctx, id)
}

func TestPhotosOfAnotherComputerComeByThemselves(t *testing.T) {
	m := &away{fake: market()}
	d := uitest.New(t)
	s := find.New(d, m, stay)
	d.Put(s)
	page := d.Window().Content()
	uitest.Wants(t, page, "No photo yet")
	m.here = true
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Lacks(t, page, "No photo yet")
}

func TestALongListIsAskedForInTwoSteps(t *testing.T) {
	m := market()
	for n := range 120 {
		r := m.rooms[0]
		r.Room = marketplace.ID{9, byte(n)}
		r.Title = fmt.Sprintf("Room %d", n)
		m.rooms = append(m.rooms, r)
	}
	d := uitest.New(t)
	s := find.New(d, m, stay)
	d.Put(s)
	page := d.Window().Content()
	uitest.Wants(t, page, "125 rooms available for 28 nights")
	expect.Equal(t, len(m.searches), 2)
	expect.Equal(t, m.searches[0].Limit, 50)
	expect.Equal(t, m.searches[1].Limit, 500)
	list := first[*xwidget.RowList](t, page)
	list.ScrollToOffset(104 * 90)
	before := uitest.Painted(list)
	s.(ui.Reloader).Reload(marketplace.Change{})
	expect.Equal(t, len(m.searches), 3)
	expect.Equal(t, m.searches[2].Limit, 500)
	if after := uitest.Painted(list); after != before {
		t.Errorf("a reload moved the list from %.60q to %.60q", before, after)
	}
}

func TestTheListIsWorkedByKeyboard(t *testing.T) {
	d, page := open(t, market(), stay)
	c := d.Window().Canvas()
	c.Focus(first[*xwidget.RowList](t, page).FocusTarget())
	for _, k := range []fyne.KeyName{fyne.KeyDown, fyne.KeySpace, fyne.KeyDown, fyne.KeySpace, fyne.KeyReturn} {
		c.Focused().TypedKey(&fyne.KeyEvent{Name: k})
	}
	uitest.Wants(t, page, "Compare (2)")
	if len(d.Routes) != 1 || d.Routes[0].ID != id(2) {
		t.Errorf("went to %v", d.Routes)
	}
}

func TestTheFiltersFoldAway(t *testing.T) {
	d := uitest.New(t)
	s := find.New(d, market(), stay)
	d.Window().Resize(fyne.NewSize(420, 800))
	d.Put(s)
	page := d.Window().Content()
	uitest.Lacks(t, page, "Own bathroom, off", "Within 12 miles")
	uitest.Wants(t, page, "5 rooms available for 28 nights")
	s.(interface{ FocusSearch() }).FocusSearch()
	uitest.Wants(t, page, "Within 12 miles")
	if d.Window().Canvas().Focused() != fyne.Focusable(first[*xwidget.Lookup](t, page)) {
		t.Error("the keyboard is not on the place")
	}
	d.Window().Resize(fyne.NewSize(420, 800))
	narrow := find.New(d, market(), stay)
	d.Window().SetContent(narrow.Content())
	uitest.Wants(t, d.Page(), "5 rooms available")
	uitest.Lacks(t, d.Page(), "Within 12 miles")
	tap(t, d.Window().Content(), "Show filters")
	uitest.Wants(t, d.Page(), "Within 12 miles")
}

func TestHelpAndNames(t *testing.T) {
	d := uitest.New(t)
	for name, s := range map[string]ui.Screen{"find": find.New(d, market(), stay), "compare": find.NewCompare(d, market(), stay)} {
		sections := s.(ui.Helper).Help()
		if len(sections) < 3 || len(sections) > 6 {
			t.Errorf("%s has %d paragraphs of help", name, len(sections))
		}
	}
}

func TestARoomThatSaidNoIsMarked(t *testing.T) {
	m := market()
	m.arrivals[0].Needs = 0
	m.rooms[0].Findings = fit.TurnedDown
	_, page := open(t, m, stay.Set("arrival", m.arrivals[0].Arrival.String()))
	uitest.Wants(t, page, "Previously declined", "best match first")
}

func TestAnEmptyResultSaysThatRoomsAreHidden(t *testing.T) {
	for _, route := range []ui.Route{stay, ui.To(ui.PageFind)} {
		d := uitest.New(t)
		d.Put(find.New(d, &allLapsed{}, route))
		uitest.Wants(t, d.Window().Content(), "Some rooms are hidden")
	}
}
