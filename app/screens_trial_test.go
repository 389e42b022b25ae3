//go:build trials

package app

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/look"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// releasedRoutes has words that each route must show in the demo. People keep routes in shortcuts, so remove none.
var releasedRoutes = map[core.Roles]map[string]string{
	core.RoleHost: {
		"my-rooms":          "Room by the river",
		"my-rooms?view=tax": "Rent a Room",
		"list-room":         "Weekly rent",
		"bookings":          "Bookings",
	},
	core.RoleVolunteer: {
		"welcome":            "Airport pickup",
		"welcome?view=mine":  "Airport pickup",
		"welcome?view=asked": "Airport pickup",
	},
	core.RoleCoordinator: {
		"home":                   "Your tasks",
		"home?tasks=all":         "Back to Home",
		"home?view=reminders":    "Open reminders",
		"find":                   "Find a room",
		"compare":                "Compare",
		"room/{room}":            "a week",
		"my-rooms":               "Import rooms",
		"my-rooms?view=tax":      "Rent a Room",
		"list-room":              "Whose room is it?",
		"bookings":               "Chart",
		"bookings?view=list":     "Chart",
		"bookings?view=board":    "Save this list",
		"bookings?view=timeline": "Chart",
		"bookings?view=forecast": "Beds needed",
		"booking/{booking}":      "History",
		"call-sheet":             "Import replies",
		"who-pays":               "Rent owed",
		"who-pays?show=default":  "Who usually pays",
		"arrivals":               "need a bed",
		"arrivals?show=all":      "Overview",
		"arrival":                "Given name",
		"arrival/{arrival}":      "Add a note",
		"cohort":                 "Find beds",
		"pack/{arrival}":         "pack",
		"packs":                  "packs",
		"paragraphs":             "Pack text",
		"scheme":                 "Scheme details",
		"steps":                  "Arrival steps",
		"import?what=arrivals":   "Import arrivals",
		"import?what=rooms":      "Import rooms",
		"welcome":                "All offers",
		"welcome?view=mine":      "My volunteering",
		"match":                  "Match a cohort",
		"match?view=waiting":     "waiting for help",
		"match?view=colleagues":  "Colleagues",
		"offer":                  "Offer help",
		"directory":              "Directory",
		"nights":                 "Nights",
		"progress":               "Progress",
		"people":                 "People",
		"people?view=incidents":  "Incidents",
		"incident/{incident}":    "incident",
		"cap":                    "Rent cap",
		"settings":               "This computer",
		"sharing":                "Sharing",
		"speak-up":               "Speak up",
	},
}

func TestEveryReleasedRouteOpensItsContent(t *testing.T) {
	for role, routes := range releasedRoutes {
		t.Run(role.String(), func(t *testing.T) {
			d := newDesktop(t)
			first := d.emptyFolder()
			d.putDemo()
			d.dir = demo.Folder(d.dir, role)
			first.Open()
			d.untilItSays("Directory")
			ids := strings.NewReplacer()
			if role == core.RoleCoordinator {
				ids = d.firstRecords()
			}
			for address, words := range routes {
				route, err := ui.ParseRoute(ids.Replace(address))
				expect.NoError(t, err)
				d.shell.Go(route)
				d.until(address+" has loaded", func() bool { return !d.work.Busy() })
				if said := uitest.Said(d.page()); !strings.Contains(said, words) {
					t.Errorf("%s lacks %q: %.300s", address, words, said)
				}
				if !route.ID.IsZero() && uitest.Find(d.page(), func(b *xwidget.Button) bool { return b.Icon.Name() == look.IconArrowLeft.Name() }) == nil {
					t.Errorf("%s has no way back", address)
				}
			}
		})
	}
}

// page leaves out the menu, which also names pages.
func (d *testDesktop) page() fyne.CanvasObject {
	frame := d.window.Content().(*fyne.Container).Objects[0]
	return frame.(*fyne.Container).Objects[0]
}

// firstRecords replaces {room} and the like with the ID of the first one.
func (d *testDesktop) firstRecords() *strings.Replacer {
	t, ctx := d.t, d.t.Context()
	return strings.NewReplacer(
		"{room}", firstOf[rooms.RoomRow](t)(d.store.Rooms(ctx, rooms.RoomFilter{})).Room.String(),
		"{booking}", firstOf[bookings.BookingRow](t)(d.store.Bookings(ctx, bookings.BookingFilter{})).Booking.String(),
		"{arrival}", firstOf[guests.ArrivalRow](t)(d.store.Arrivals(ctx, guests.ArrivalFilter{})).Arrival.String(),
		"{incident}", firstOf[safety.Incident](t)(safety.ReadAll(ctx, d.store, safety.Incidents)).ID.String(),
		"{offer}", firstOf[volunteers.OfferRow](t)(d.store.Offers(ctx, volunteers.OfferFilter{})).Offer.String())
}

// counts returns each count on a page with the route that it opens: figures, and lines or buttons that start with a number.
func (d tour) counts(r ui.Route) map[string]ui.Route {
	all, line := map[string]ui.Route{}, ""
	follow := func(words string, tapped func()) {
		if d.Routes = nil; firstNumber(words) >= 0 {
			tapped()
			all[words] = d.Routes[0]
		}
	}
	uitest.Walk(d.open(r), func(o fyne.CanvasObject) {
		switch o := o.(type) {
		case *xwidget.StatTile:
			follow(o.Figure+" "+o.Label, o.OnTapped)
		case *xwidget.Link:
			if o.Hint != "" { // in the table of trusts
				follow(o.Text+" "+o.Hint, o.OnTapped)
			}
		case *xwidget.Text:
			if o.Style == xwidget.Strong {
				line = o.Content
			}
		case *xwidget.Button:
			if r.Page != ui.PageHome {
				line = o.Text
			}
			if !strings.HasPrefix(o.Text, "They ") { // “They arrived” and “They left” open a form
				follow(line, o.OnTapped)
			}
			line = ""
		}
	})
	return all
}

func TestThePagesOfTheDemoAgree(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.untilItSays("Leave the demo")

	agenda, err := d.store.Agenda(t.Context(), today.Query{Summary: true})
	expect.NoError(t, err)
	pressing, err := d.store.Agenda(t.Context(), today.Query{Urgent: true})
	expect.NoError(t, err)
	badge := uitest.Find(d.window.Content(), func(i *xwidget.NavItem) bool { return i.Label == "Home" })
	expect.Equal(t, badge.Count, agenda.Urgent+pressing.ToAnswer)

	desk := tour{uitest.New(t), d.screens()}
	desk.Person, desk.Time = d.shell.Me(), d.o.Now
	t.Run("a count is the number of rows that it opens", func(t *testing.T) { checkCounts(t, desk) })
	t.Run("unpaid rent is on the page that it opens", func(t *testing.T) {
		links := uitest.All[*xwidget.Link](desk.open(ui.To(ui.PageHome)))
		links = slices.DeleteFunc(links, func(l *xwidget.Link) bool { return !strings.HasPrefix(l.Text, "£") })
		expect.Len(t, links, 4)
		for _, l := range links {
			l.OnTapped()
			uitest.Wants(t, desk.open(desk.Routes[len(desk.Routes)-1]), l.Text)
		}
	})
	t.Run("Find and Arrivals count the same people with no bed", func(t *testing.T) {
		uitest.Wants(t, desk.open(ui.To(ui.PageFind)), "9 colleagues need a bed")
		uitest.Wants(t, desk.open(ui.To(ui.PageArrivals)), "9 need a bed")
	})
	t.Run("the same people are ready to travel", func(t *testing.T) {
		meera := firstOf[guests.ArrivalRow](t)(d.store.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Meera"}))
		pairings, err := d.store.Pairings(t.Context(), volunteers.PairingFilter{Arrival: meera.Arrival})
		expect.NoError(t, err)
		pickup := pairings[slices.IndexFunc(pairings, func(p volunteers.PairingRow) bool { return p.Kind == core.OfferPickup })]
		expect.Equal(t, whoIsReady(t, desk)[meera.Name], true)
		for _, phone := range []string{"07700 900123", ""} {
			_, err := d.store.Do(t.Context(), volunteers.GivePhone{Pairing: pickup.Pairing, Phone: phone})
			expect.NoError(t, err)
			expect.Equal(t, whoIsReady(t, desk)[meera.Name], false, "after the driver’s number changed to "+phone)
		}
		gaps := uitest.All[*xwidget.Grid](desk.open(ui.To(ui.PageArrivals).Set("show", "gaps").Set("org", roster.Supported)))[0]
		var nextFlight []string // in any order, because ties go by random IDs
		for row := range 6 {    // the guest in a stopped room, and 2 with no next home, come first
			nextFlight = append(nextFlight, gaps.Cells(row)[0].Text)
		}
		expect.Equal(t, slices.Contains(nextFlight, meera.Name), true, "with the others on the next flight", nextFlight)
	})
}

func checkCounts(t *testing.T, desk tour) {
	opened := map[ui.Page]bool{}
	for _, from := range []ui.Page{ui.PageHome, ui.PageArrivals} {
		for words, to := range desk.counts(ui.To(from)) {
			page, n := desk.open(to), firstNumber(words)
			switch opened[to.Page] = true; to.Page {
			case ui.PageHome:
				expect.Equal(t, firstNumber(uitest.All[*xwidget.PageHeader](page)[0].Title), n, words)
			case ui.PageFind:
				uitest.Wants(t, page, strconv.Itoa(n)+" rooms available")
			case ui.PageNights:
				expect.NotEqual(t, uitest.Find(page, func(s *xwidget.StatTile) bool { return s.Figure == strconv.Itoa(n) }), nil, words)
			default:
				expect.Equal(t, uitest.All[*xwidget.Grid](page)[0].Len(), n, words)
			}
		}
	}
	for _, page := range []ui.Page{ui.PageHome, ui.PageArrivals, ui.PageCallSheet, ui.PageFind} {
		expect.Equal(t, opened[page], true, page)
	}
}

// rowsInView returns the height of the page's rows that is inside the window, without headings, and how many whole
// rows that is.
func (d *testDesktop) rowsInView() (height float32, rows int) {
	uitest.Walk(d.window.Content(), func(o fyne.CanvasObject) {
		switch o.(type) {
		case *xwidget.Grid, *xwidget.RowList, *xwidget.Timeline:
			list := o.(interface{ FocusTarget() fyne.Focusable }).FocusTarget().(fyne.CanvasObject)
			top := d.fyne.Driver().AbsolutePositionForObject(list).Y
			height = min(list.Size().Height, d.window.Canvas().Size().Height-top)
			rows = int(height / list.MinSize().Height)
		}
	})
	return height, rows
}

func TestListsGetMostOfALaptopsScreen(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.until("the demo is open", func() bool { return !d.work.Busy() })
	inviter := peopleData{data{Store: d.store, status: func() replication.Status { return replication.Status{} }}}
	_, err := inviter.Invitation(t.Context(), members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead}, nil)
	expect.NoError(t, err)
	laptop := fyne.NewSize(1366, 768)
	d.window.Resize(laptop)

	check := func(page string, least int) {
		t.Helper()
		d.window.Content().Refresh() // a real window lays out again when a part grows
		height, rows := d.rowsInView()
		share := 100 * height / laptop.Height
		t.Logf("%s: %.1f%%, %d rows", page, share, rows)
		if share < 68 || rows < least {
			t.Errorf("%s: rows get %.1f%% of the height and %d fit, want 68%% and %d", page, share, rows, least)
		}
		if need := d.window.Content().MinSize().Width; need > 1366/1.5 {
			t.Errorf("%s needs a width of %.0f, which a laptop at 150%% does not have", page, need)
		}
	}
	open := func(page string) {
		t.Helper()
		route, err := ui.ParseRoute(page)
		expect.NoError(t, err)
		d.shell.Go(route)
		d.until(page+" has loaded", func() bool { return !d.work.Busy() })
	}
	open("find?arrive=2027-02-01&leave=2027-03-01&near=RA201")
	check("find", 6)
	arrivals, err := d.store.Arrivals(t.Context(), guests.ArrivalFilter{WithoutBed: true})
	expect.NoError(t, err)
	full := 0
	for _, a := range arrivals { // their budget and family put the filters on two lines
		open(ui.To(ui.PageFind).Set("arrival", a.Arrival.String()).String())
		d.window.Content().Refresh()
		if height, rows := d.rowsInView(); rows >= 5 {
			full++
		} else if height > 0 {
			t.Errorf("%d rooms fit for %s, in a height of %.0f", rows, a.Name, height)
		}
	}
	expect.Equal(t, full > 0, true, "rooms are found for somebody")
	for _, page := range []string{
		"arrivals", "arrivals?show=all", "cohort", "steps", "packs", "call-sheet", "bookings?view=list", "bookings?view=timeline",
		"my-rooms", "match?kind=pickup", "match?kind=buddy", "match?view=colleagues", "match?view=waiting", "welcome?view=offers", "directory", "who-pays",
		"people", "people?view=approvals", "people?view=incidents", "people?view=invitations", "people?view=organisations",
		"people?view=workplaces", "people?view=log",
	} {
		open(page)
		check(page, 12)
	}

	list, path := "Name,Landing date,Airport,Profession\n", filepath.Join(t.TempDir(), "list.csv")
	for i := range 20 {
		list += fmt.Sprintf("Ada Number%c,%d March 2027,LHR,Nurse\n", 'a'+i, i+1)
	}
	expect.NoError(t, os.WriteFile(path, []byte(list), 0o600))
	open(ui.To(ui.PageImport).Set("what", "arrivals").Set("file", path).String())
	d.press("Preview all 20 people")
	check("import", 12)
}

func TestTheDemoSaysTheSameOfEachPersonEverywhere(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.untilItSays("Leave the demo")
	t.Run("no status is cut", func(t *testing.T) { checkStatusesFit(t, d) })

	desk := tour{uitest.New(t), d.screens()}
	desk.Person, desk.Time = d.shell.Me(), d.o.Now
	t.Run("a bed and a pickup have one word and colour", func(t *testing.T) {
		for _, org := range []string{"RA2", "RTK", "RTP"} {
			checkNeeds(t, desk, org)
		}
	})
	t.Run("a flight is listed whole, with or without beds", func(t *testing.T) {
		listed := needsIn(desk, ui.To(ui.PageArrivals).Set("show", "gaps").Set("org", "RTK"))
		for _, name := range []string{"Emily Reyes", "Patience Moyo", "Sindhu Nair"} {
			expect.NotEqual(t, listed[name].bed, xwidget.Cell{}, name)
		}
	})
	t.Run("someone who lands this week without a bed is under Today", func(t *testing.T) {
		agenda, err := d.store.Agenda(t.Context(), today.Query{Summary: true})
		expect.NoError(t, err)
		expect.Equal(t, slices.ContainsFunc(agenda.First, func(task command.Task) bool {
			return task.Kind == command.TaskPlaceArrival && strings.Contains(task.Title, "Rosalie")
		}), true)
	})
	t.Run("Home and Gaps count the same beds", func(t *testing.T) {
		uitest.Wants(t, desk.open(ui.To(ui.PageHome)), "Miriam Lungu needs to move", "Rosalie Tan arrives on Saturday 28 November and has no bed",
			"Nadia Rahman arrives on Saturday 12 December and has no bed", "Elena Petrova arrives on Saturday 12 December and has no bed")
		uitest.Wants(t, desk.open(ui.To(ui.PageArrivals).Set("show", "gaps").Set("org", roster.Supported)), "3 need a bed within 5 weeks")
	})
}

type shownNeeds struct {
	bed, pickup xwidget.Cell
	page        ui.Route
}

// needsIn reads a list of arrivals. It gives a bed that is still to come by its place.
func needsIn(desk tour, r ui.Route) map[string]shownNeeds {
	const bedColumn, pickupColumn = 2, 5
	grid, all := uitest.All[*xwidget.Grid](desk.open(r))[0], map[string]shownNeeds{}
	for i := range grid.Len() {
		grid.OnActivated(i)
		cells := grid.Cells(i)
		bed := cells[bedColumn]
		if strings.HasPrefix(bed.Text, "From ") {
			bed.Text = bed.Secondary
		}
		all[cells[0].Text] = shownNeeds{bed, cells[pickupColumn], desk.Routes[len(desk.Routes)-1]}
	}
	return all
}

func checkNeeds(t *testing.T, desk tour, org string) {
	list := ui.To(ui.PageArrivals).Set("org", org)
	all, compared := needsIn(desk, list.Set("show", "all").Set("past", "yes")), 0
	for name, gaps := range needsIn(desk, list.Set("show", "gaps").Set("days", "366")) {
		compared++
		page := desk.open(gaps.page)
		for _, pair := range [][2]xwidget.Cell{{gaps.bed, all[name].bed}, {gaps.pickup, all[name].pickup}} {
			want, listed := pair[0], pair[1]
			want.Secondary, listed.Secondary = "", ""
			expect.Equal(t, listed, want, name)
			if !agreesWith(page, want) {
				t.Errorf("Gaps says %v of %s, and their page does not", want, name)
			}
		}
	}
	expect.NotEqual(t, compared, 0, org)
}

// agreesWith reports whether a page has a cell's status. A cell with a name has a warning unless its status is settled.
func agreesWith(page fyne.CanvasObject, cell xwidget.Cell) bool {
	isNoStatus := cell.Text == "Left" || cell.Text == "Own home"
	hasName := isNoStatus || cell.Tag == "" && strings.Contains(uitest.Said(page), strings.TrimPrefix(cell.Text, "With "))
	return slices.ContainsFunc(uitest.All[*xwidget.Tag](page), func(tag *xwidget.Tag) bool {
		status := parts.QuietCell(xwidget.TagCell(tag.Tone, tag.Text))
		return status == cell || hasName && (status.Tag == "") == (cell.Warning == "")
	})
}

func checkStatusesFit(t *testing.T, d *testDesktop) {
	for _, width := range []float32{911, 1024, 1100, 1280, 1366} {
		d.window.Resize(fyne.NewSize(width, 768))
		for _, show := range []string{"gaps", "all"} {
			d.shell.Go(ui.To(ui.PageArrivals).Set("show", show))
			d.until("the list has loaded", func() bool { return !d.work.Busy() })
			d.window.Content().Refresh()
			statuses := 0
			for _, o := range test.LaidOutObjects(uitest.All[*xwidget.Grid](d.window.Content())[0]) {
				if text, ok := o.(*canvas.Text); ok && !text.Hidden && text.TextStyle.Bold && text.TextSize == look.TextCaption &&
					text.Alignment == fyne.TextAlignCenter {
					statuses++
					expect.Equal(t, strings.HasSuffix(text.Text, "…"), false, text.Text, show, width)
				}
			}
			expect.NotEqual(t, statuses, 0, show)
		}
	}
}
