package app

import (
	"context"
	"math"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// testDesktop is the window over a store that another process writes to as well.
type testDesktop struct {
	*App
	t       *testing.T
	queue   chan func()
	outside *sqlite.Store
}

// queuedApp hands fyne.Do to the test's goroutine, as a real window does. Fyne's test driver runs it on the caller's, so
// a photo or a timer would race with the test.
type queuedApp struct {
	fyne.App
	driver queuedDriver
}

func (a queuedApp) Driver() fyne.Driver { return a.driver }

type queuedDriver struct {
	fyne.Driver
	queue chan<- func()
}

func (d queuedDriver) DoFromGoroutine(f func(), wait bool) {
	if wait { // the caller may be the test, which would wait for itself
		f()
		return
	}
	d.queue <- f
}

func newDesktop(t *testing.T) *testDesktop {
	t.Helper()
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	outside, err := setup.Found(t.Context(), dir, ref, setup.Founding{
		System: "Surrey", Person: "Siân Rees", Org: "RA2", Roles: core.RoleLead | core.RoleHost | core.RoleVolunteer,
	}, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := outside.SetSetting(t.Context(), ui.SettingApart, "yes"); err != nil { // no port is opened here
		t.Fatal(err)
	}
	store, err := sqlite.Open(t.Context(), dir, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	d := &testDesktop{t: t, queue: make(chan func(), 10_000), outside: outside}
	f := test.NewTempApp(t)
	fyne.SetCurrentApp(queuedApp{f, queuedDriver{f.Driver(), d.queue}})
	window := test.NewWindow(nil)
	window.SetPadded(false)
	d.App = &App{fyne: f, window: window, dir: dir, reference: ref, store: store, o: Options{Theme: "light"}}
	d.background.icon = &fakeTray{absent: true}
	d.setTheme("light")
	d.work = ui.NewWork(context.Background(), func(deliver func()) { d.queue <- deliver })
	t.Cleanup(func() {
		d.stopBackground()
		d.close()
		window.Close()
		if err := outside.Close(); err != nil {
			t.Error(err)
		}
	})
	return d
}

// stopBackground ends the window's goroutines.
func (d *testDesktop) stopBackground() {
	d.disconnect()
	d.work.Close()
}

// open shows a page at a size, and waits until it stands.
func (d *testDesktop) open(route ui.Route, size fyne.Size) {
	d.t.Helper()
	start, err := d.begin(d.t.Context())
	if err != nil {
		d.t.Fatal(err)
	}
	d.o.Route = route.String()
	d.window.Resize(size)
	d.enter(start)
	d.window.Resize(size)
	d.until("the page stands", func() bool { return !d.work.Busy() })
}

// until does what was delivered until it holds.
func (d *testDesktop) until(what string, holds func() bool) {
	d.t.Helper()
	limit := time.NewTimer(time.Minute)
	defer limit.Stop()
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for !holds() {
		select {
		case f := <-d.queue:
			f()
		case <-tick.C:
		case <-limit.C:
			d.t.Fatalf("still not: %s. The page says: %s", what, d.says())
		}
	}
}

func (d *testDesktop) says() string {
	var all []string
	uitest.Walk(d.window.Content(), func(o fyne.CanvasObject) {
		switch v := o.(type) {
		case *xwidget.Text:
			all = append(all, v.Content)
		case *xwidget.StatTile:
			all = append(all, v.Label+" "+v.Figure)
		case fyne.Accessible:
			all = append(all, v.AccessibilityLabel())
		}
	})
	return strings.Join(all, " | ")
}

func (d *testDesktop) do(c command.Command) command.Receipt {
	d.t.Helper()
	r, err := d.outside.Do(d.t.Context(), c)
	expect.NoError(d.t, err, c)
	return r
}

// list lists a live room.
func (d *testDesktop) list(title string) core.ID {
	d.t.Helper()
	home := d.do(rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0]
	return d.do(liveRoom(home, title)).Began[0]
}

func liveRoom(home core.ID, title string) rooms.ListRoom {
	today := core.DateOf(time.Now())
	return rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Guests: 1,
			Bed: core.BedDouble, Bathroom: core.BathroomShared, Shared: core.SharedYes,
			Household: core.Household{Adults: 2, Languages: []string{"en"}}, Guards: core.Furnished,
		},
		Words:  rooms.RoomWords{Title: title},
		Safety: rooms.RoomSafety{VouchedBy: "Ward manager", Gas: today - 60, SmokeAlarm: today - 5, COAlarm: today - 5, Electrical: today - 400},
		Week:   9000, Live: true,
	}
}

// expect records an arrival so many days from now.
func (d *testDesktop) expect(family string, days int) core.ID {
	d.t.Helper()
	return d.do(arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(time.Now().AddDate(0, 0, days)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: family},
	}).Began[0]
}

// TestRaceWhatOthersChangeShowsAndMovesNothing changes the store from outside while somebody types, has a row chosen and has
// scrolled, on each of the busiest pages.
func TestRaceWhatOthersChangeShowsAndMovesNothing(t *testing.T) {
	day := func(n int) string { return (core.DateOf(time.Now()) + core.Date(n)).String() }
	for _, c := range []struct {
		page   string
		route  ui.Route
		typed  string // into the page's first field, where it has one
		before func(*testDesktop)
		change func(*testDesktop)
		shows  string
	}{
		{page: "home", route: ui.To(ui.PageHome), change: func(d *testDesktop) { d.expect("Nwosu", 5) }, shows: "Nwosu"},
		{
			page: "arrivals", route: ui.To(ui.PageArrivals).Set("show", "all"), typed: "Adaeze", before: func(d *testDesktop) { d.expect("Obi", 30) },
			change: func(d *testDesktop) { d.expect("Nwosu", 35) }, shows: "Nwosu",
		},
		{
			page: "find", route: ui.To(ui.PageFind).Set("arrive", day(30)).Set("leave", day(58)).Set("near", "RA201"), before: func(d *testDesktop) { d.list("Quiet double room") },
			change: func(d *testDesktop) { d.list("Loft room with a desk") }, shows: "Loft room with a desk",
		},
		{
			page: "bookings", route: ui.To(ui.PageBookings), typed: "Adaeze", change: func(d *testDesktop) {
				room, arrival := d.list("Quiet double room"), d.expect("Nwosu", 35)
				from := core.DateOf(time.Now()) + 36
				d.do(bookings.RequestBooking{Room: room, Arrivals: []core.ID{arrival}, Dates: core.Range{From: from, To: from + 28}})
			}, shows: "Nwosu",
		},
		{page: "nights", route: ui.To(ui.PageNights), change: func(d *testDesktop) { d.expect("Nwosu", 5) }},
	} {
		t.Run(c.page, func(t *testing.T) {
			d := newDesktop(t)
			if c.before != nil {
				c.before(d)
			}
			d.open(c.route, fyne.NewSize(1024, 500))
			field := uitest.Find(d.window.Content(), func(*xwidget.TextField) bool { return true })
			if c.typed != "" {
				field.SetText(c.typed)
				field.OnChanged(c.typed)
				d.window.Canvas().Focus(field.FocusTarget())
				d.until("what is typed is searched for", func() bool { return !d.work.Busy() })
			}
			scroll := uitest.Find(d.window.Content(), func(s *xwidget.Scroll) bool { return s.Position().X > 0 || s.Size().Width > 500 })
			offset := float32(-1)
			if scroll != nil {
				scroll.ScrollToOffset(math.MaxInt16)
				offset = scroll.Offset()
			}
			focused := d.window.Canvas().Focused()
			heard := false
			defer d.store.Subscribe(func(core.Change) { d.queue <- func() { heard = true } })()
			c.change(d)
			d.until("the change is heard of", func() bool { return heard && !d.work.Busy() })
			if c.shows != "" {
				d.until("the page shows it", func() bool { return strings.Contains(d.says(), c.shows) })
			}
			if c.typed != "" && (field.Text() != c.typed || !field.Visible()) {
				t.Errorf("the field holds %q", field.Text())
			}
			if got := d.window.Canvas().Focused(); got != focused {
				t.Errorf("the keyboard went from %T to %T", focused, got)
			}
			if scroll != nil && scroll.Offset() != offset {
				t.Errorf("the page was scrolled from %v to %v", offset, scroll.Offset())
			}
		})
	}
}

func TestTheWindowCanTellThatSomeoneWasErasedElsewhere(t *testing.T) {
	d, ctx := newDesktop(t), t.Context()
	added, err := d.outside.Do(ctx, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(d.now().AddDate(0, 0, 9)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Ada", Family: "Example"},
	})
	expect.NoError(t, err)
	before, err := d.store.PeopleErased(ctx)
	expect.NoError(t, err)
	_, err = d.outside.Do(ctx, amend.EraseSubject{Subject: added.Subjects[0]})
	expect.NoError(t, err)
	after, err := d.store.PeopleErased(ctx)
	expect.NoError(t, err)
	expect.Equal(t, []int{before, after}, []int{0, 1})
}

func TestAMergeAsksAgainIfARecordChangesMeanwhile(t *testing.T) {
	d := newDesktop(t)
	d.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	first, second := d.expect("Nwosu", 5), d.expect("Obi", 7)
	merged := false
	d.shell.Act(amend.SamePerson{Arrival: first, Other: second}, "", func(command.Receipt) { merged = true })
	for _, name := range []string{"Adaeze Obi", "Adaeze Eze"} {
		d.until("the window is idle", func() bool { return !d.work.Busy() })
		uitest.Wants(t, d.window.Canvas().Overlays().Top(), "Arrival", "Adaeze Nwosu", name)
		expect.Equal(t, merged, false)
		d.do(arrivals.EditPersonal{Arrival: second, Edit: func(p *core.Personal) { p.Family = "Eze" }})
		d.press("Merge with these details")
	}
	d.until("the records are merged", func() bool { return merged })
}
