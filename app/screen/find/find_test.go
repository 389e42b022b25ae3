package find_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"pgregory.net/rapid"

	"settle.example/settle/app/screen/find"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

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

func TestTypingDatesSearchesAtOnce(t *testing.T) {
	w := newMarket(t).open(ui.To(ui.PageFind))
	c := w.Window().Canvas()
	expect.NotEqual(t, c.Focused(), nil)
	typeIn(c, "1 2 2027")
	c.FocusNext() // the calendar's button
	c.FocusNext()
	typeIn(c, "1 3 2027")
	uitest.Wants(t, w.Page(), "6 rooms available for 28 nights")
	expect.Equal(t, listing.StayOf(w.back()).Dates, february)
}

func TestALaterDayOfArrivingKeepsTheNights(t *testing.T) {
	s := smallscheme.New(t)
	w := openAt(s, s.Founder, stay)
	field, c := first[*xwidget.DateField](w.Page()), w.Window().Canvas()
	c.Focus(field.FocusTarget())
	field.SetText("")
	typeIn(c, "10 3 2027")
	uitest.Wants(t, w.Page(), "Leaving date (28 nights)", "7 April 2027")
}

func TestAPlaceIsLookedUp(t *testing.T) {
	w := newMarket(t).open(anywhere)
	c := w.Window().Canvas()
	c.Focus(first[*xwidget.Lookup](w.Page()))
	typeIn(c, "east surrey h")
	w.typeKeys(fyne.KeyReturn)
	uitest.Wants(t, w.Page(), "1 room available for 28 nights", "About 1 mile away in RH1", "The cross marks East Surrey Hospital")
	expect.Equal(t, w.back().Get("within"), "20")
}

func TestRentAndFeatures(t *testing.T) {
	w := newMarket(t).open(stay)
	page := w.Page()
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
	c := w.Window().Canvas()
	c.Focus(first[*xwidget.MoneyField](page).FocusTarget())
	typeIn(c, "100")
	uitest.Wants(t, page, "2 rooms available")
	typeIn(c, "x")
	uitest.Wants(t, page, "5 rooms available")
	for key, want := range map[string]string{"rent": "any", "with": "any", "bathroom": "any", "within": "20"} {
		expect.Equal(t, w.back().Get(key), want, key)
	}
}

func TestForAnArrival(t *testing.T) {
	k := newMarket(t)
	ngozi := addNgozi(k.Scheme)
	w := k.open(searchFor(ngozi))
	uitest.Wants(t, w.Page(), "Ngozi Adeyemi (nurse) arrives on 1 February 2027, 06:05.",
		"Needs: halal kitchen and quiet by day.", "Leaving date (28 nights)", "4 rooms available for 28 nights")
	uitest.Lacks(t, w.Page(), "You have already requested")
	needed := listing.Stay{Arrival: ngozi, Dates: february, Near: "RA201"}
	expect.Equal(t, listing.StayOf(w.back()), needed)
	expect.Equal(t, w.back().Get("rent"), "11600")
	expect.Equal(t, w.back().Get("with"), "any", "a listing that does not mention a need may still meet it")

	w = k.open(w.back())
	uitest.Wants(t, w.Page(), "Ngozi Adeyemi (nurse) arrives", "4 rooms available for 28 nights")
	w.list().OnActivated(slices.IndexFunc(w.rows(), func(row xwidget.Item) bool { return row.Title == "Loft room with a desk" }))
	expect.Equal(t, w.Routes, []ui.Route{needed.On(ui.ToID(ui.PageRoom, k.loft))})
}

func TestAFamilyIsSearchedForBySize(t *testing.T) {
	s := smallscheme.New(t)
	s.Room(s.Member("Ruth Adams"), offer("Single room", 90_00, 0))
	s.Room(s.Member("Nora Field"), offer("Family room", 100_00, 0), func(c *rooms.ListRoom) { c.Facts.Guests = 3 })
	family := addNgozi(s, func(f *core.ArrivalFacts) { f.Needs, f.Nights = core.NeedCouple|core.NeedChildren, 0 })
	w := openAt(s, s.Founder, searchFor(family))
	uitest.Wants(t, w.Page(), "For 3 people", "1 room available", "Family room")
	expect.Equal(t, w.back().Get("with"), "any")
	expect.Equal(t, listing.StayOf(w.back()).Dates.Nights(), core.UsualNights)
}

func TestSomeoneWhoHasLandedIsSoughtARoomFromTonight(t *testing.T) {
	s, tonight := smallscheme.New(t), on(2, 7)
	ngozi := addNgozi(s)
	for _, hour := range []time.Duration{1, 15} {
		s.Now = tonight.Time().Add(hour * time.Hour)
		expect.Equal(t, listing.StayOf(openAt(s, s.Founder, searchFor(ngozi)).back()).Dates, core.Range{From: tonight, To: february.To})
	}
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

func TestAnArrivalIsChosenFromTheList(t *testing.T) {
	const nobodyChosen = "2 colleagues need a bed. Choose who the room is for."
	s := smallscheme.New(t)
	s.Guest("Jun", 10)
	addNgozi(s, func(f *core.ArrivalFacts) { f.Nights = 42 })
	page := openAt(s, s.Founder, ui.To(ui.PageFind)).Page()
	uitest.Wants(t, page, nobodyChosen)
	whom := first[*xwidget.Select](page)
	whom.OnChanged(whom.Options[2])
	uitest.Wants(t, page, "Ngozi Adeyemi (nurse) arrives", "Leaving date (42 nights)")
	whom.OnChanged(whom.Options[0])
	uitest.Wants(t, page, nobodyChosen)
}

func TestNoRoomOffersWhatWouldHelp(t *testing.T) {
	page := newMarket(t).open(stay.Set("within", "20").Set("rent", "12000").Set("with", "halal-kitchen")).Page()
	uitest.Wants(t, page, "No rooms available for 28 nights", "No rooms match your search", "within 12 miles of Royal Surrey County Hospital, available for 28 nights, with “Halal kitchen”, costing up to",
		"To find a room, try one of these changes:")
	tap(t, page, "Leave on 28 February 2027: 1 room")
	uitest.Wants(t, page, "1 room available for 27 nights", "Room in a family house", "28 February 2027")
}

func TestWhatIsOfferedFindsRooms(t *testing.T) {
	k, ctx := newMarket(t), t.Context()
	for i, room := range []core.ID{k.quiet, k.garden, k.college, k.loft, k.common} {
		k.block(room, core.Range{From: on(2, 5+6*i), To: on(3, 5+3*i)})
	}
	rapid.Check(t, func(t *rapid.T) {
		var features core.Features
		for _, f := range core.AllFeatures() {
			if rapid.IntRange(0, 9).Draw(t, "wanted") == 0 {
				features |= f
			}
		}
		from := on(1, rapid.IntRange(10, 60).Draw(t, "from"))
		c := find.Criteria{
			MaxWeek: core.Pence(rapid.IntRange(80, 140).Draw(t, "rent") * 100), Features: features, Within: 5, Near: "RA201",
			Dates: core.Range{From: from, To: from + 28},
		}
		ways, err := find.Ways(ctx, c, k.Founder.FindRooms)
		expect.NoError(t, err)
		for _, w := range ways {
			hits, err := k.Founder.FindRooms(ctx, w.Search)
			expect.NoError(t, err)
			expect.Len(t, hits, w.Rooms, w.Words)
			expect.AtLeast(t, w.Rooms, 1, w.Words)
		}
	})
}

func TestARouteKeepsWhatWasAskedFor(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := find.Criteria{
			Near: rapid.SampledFrom([]string{"", "RA201", "GU2", "Guildford (GU)"}).Draw(t, "near"), Within: rapid.IntRange(0, 1000).Draw(t, "within"),
			MaxWeek: core.Pence(rapid.IntRange(0, 100_000).Draw(t, "rent")), Features: core.Features(rapid.Uint32Range(0, 1<<22-1).Draw(t, "features")),
			Dates: core.Range{From: on(1, rapid.IntRange(1, 31).Draw(t, "from")), To: on(2, 20)},
		}
		own := rapid.Bool().Draw(t, "own bathroom")
		back, ownBack := find.Noted(c, own)
		expect.Equal(t, back, c)
		expect.Equal(t, ownBack, own)
	})
}

func TestNothingIsListedYet(t *testing.T) {
	s := smallscheme.New(t)
	w := openAt(s, s.Founder, ui.To(ui.PageFind))
	uitest.Wants(t, w.Page(), "No rooms have been offered yet", "Offer a room")
	tap(t, w.Page(), "Import rooms")
	expect.Equal(t, w.Routes, []ui.Route{ui.To(ui.PageImport).Set("what", "rooms")})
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

func TestAnArrivalThatIsNotHere(t *testing.T) {
	w := newMarket(t).open(stay.SetID("arrival", core.ID{99}))
	uitest.Wants(t, w.Page(), "5 rooms available for 28 nights")
	expect.Len(t, w.Failed, 1)
	expect.Equal(t, core.CodeOf(w.Failed[0]), core.NotFound)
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
	pause := func(room core.ID) command.Command { return bookings.MoveRoom{Room: room, To: core.RoomPaused} }
	publish := func(room core.ID) command.Command { return bookings.MoveRoom{Room: room, To: core.RoomLive} }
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

func TestTheFiltersFoldAway(t *testing.T) {
	k := newMarket(t)
	d := k.Desk(k.Founder)
	d.Window().Resize(fyne.NewSize(420, 800))
	w := show(d, find.New(d, k.Founder.Store, stay))
	uitest.Lacks(t, d.Page(), "Own bathroom, off", "Within 12 miles")
	uitest.Wants(t, d.Page(), "5 rooms available for 28 nights")
	w.screen.(ui.Searcher).FocusSearch()
	uitest.Wants(t, d.Page(), "Within 12 miles")
	expect.Equal(t, d.Window().Canvas().Focused() == first[*xwidget.Lookup](d.Page()), true, "the place must have the focus")

	d.Window().Resize(fyne.NewSize(420, 800))
	d.Window().SetContent(find.New(d, k.Founder.Store, stay).Content())
	uitest.Wants(t, d.Page(), "5 rooms available")
	uitest.Lacks(t, d.Page(), "Within 12 miles")
	tap(t, d.Page(), "Show filters")
	uitest.Wants(t, d.Page(), "Within 12 miles")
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

func TestAnEmptyResultSaysThatRoomsAreHidden(t *testing.T) {
	s := smallscheme.New(t)
	s.Room(s.Member("Ruth Adams"))
	s.Now = s.Now.AddDate(0, 7, 0)
	for _, route := range []ui.Route{stay.Set("arrive", "2027-09-01").Set("leave", "2027-09-29"), ui.To(ui.PageFind)} {
		uitest.Wants(t, openAt(s, s.Founder, route).Page(), "Some rooms are hidden")
	}
}
