package nightsreport

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// Data is what the page reads.
type Data interface {
	asplanned.Source
	nights.HelpSource
	nights.HotelSource
	probable.NightsSource
	Nights(ctx context.Context, f nights.Filter) ([]nights.Row, error)
	Stays(ctx context.Context, f nights.Filter) ([]nights.Stay, error)
	Organisations(ctx context.Context) ([]members.OrgRow, error)
}

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route
	f     nights.Filter
	by    nights.By
	got   figures
	help  nights.HelpCounts
	orgs  members.OrgNames

	latest, names, staysLoad ui.Latest

	header  *xwidget.PageHeader
	filters *filters
	body    *fyne.Container
	tiles   *tiles
	chart   *xwidget.BarChart
	table   *table
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
)

// figures is everything that the page shows for one choice of filters.
type figures struct {
	total   nights.Row
	months  []nights.Row
	rows    []nights.Row
	supply  []nights.Row
	hotels  nights.Hotels
	caveats probable.Nights
	orgs    members.OrgNames // for the caveats and subtitle, which may be shown before the page has its own
}

// New makes the page for a route. Its route parameters are from, to, by, host, guest, follow and show.
// Without any, a lead starts with their own trust's guests.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	if me := desk.Me(); r.With == "" && me.Roles.Has(core.RoleLead) && !me.Roles.Has(core.RoleCoordinator) && !me.OneTrust {
		r = r.Set("guest", me.Org)
	}
	s := &screen{desk: desk, data: data, route: r}
	s.f, s.by = filterOf(r)
	if r.Get("by") == "" {
		s.by = groupingNamed(desk.Setting(ui.SettingNightsBy)).by
	}
	if !s.mayGroup(s.by) {
		s.by = nights.ByMonth
	}
	return s
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	importStays := xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Import stays", func() {
		s.desk.Go(ui.To(ui.PageImport).Set("what", "stays"))
	})
	importStays.Hidden = s.showsHelp() || !s.desk.Me().Roles.Has(core.RoleLead|core.RoleCoordinator)
	s.header = xwidget.NewPageHeader("Nights", "How many nights colleagues have stayed in rooms booked through Settle", importStays,
		xwidget.NewIconButton(xwidget.Primary, look.IconDownload, "Export", s.export))
	if s.showsHelp() {
		s.header.SetTitle(helpTitle, "Pickups, buddies, mentoring and other help from volunteers")
	}
	s.filters = newFilters(s)
	s.tiles = newTiles(s)
	s.chart = xwidget.NewBarChart(nil, "nights")
	s.table = newTable(s)
	s.body = container.NewStack(xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading the figures…")))
	s.loadNames()
	s.load()
	return xwidget.NewPage(s.header, xwidget.VBox(look.PageGap, s.tabs(), s.filters.root, s.body))
}

// Reload reloads the figures and keeps the filters.
func (s *screen) Reload(core.Change) { s.load() }

func (s *screen) loadNames() {
	ui.Load(s.desk.Work(), &s.names, s.data.Organisations, func(orgs []members.OrgRow, err error) {
		if err != nil {
			return // codes replace names; loading the figures reports the error
		}
		s.orgs.Recorded = orgs
		s.filters.setOrgs(orgs)
		s.table.reload()
	})
}

func (s *screen) load() {
	if s.showsHelp() {
		s.loadHelp()
		return
	}
	f, by := s.f, s.by
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (figures, error) { return s.addUp(ctx, f, by) }, func(got figures, err error) {
		switch {
		case err != nil:
			s.put(ui.Failure(err, s.load))
		case !s.exact():
			s.got = got
			s.showShared()
		case got.total.Nights+got.total.Planned+got.caveats.Unrecorded.Nights+got.hotels.Nights == 0:
			s.got = got
			s.header.SetTitle("Nights", s.subtitle())
			s.put(s.empty())
		default:
			s.show(got)
		}
	})
}

// addUp loads the total, the months and the groups.
func (s *screen) addUp(ctx context.Context, f nights.Filter, by nights.By) (figures, error) {
	var got figures
	whole, err := s.data.Nights(ctx, f)
	if err != nil {
		return got, err
	}
	if len(whole) > 0 {
		got.total = whole[0]
	}
	if got.caveats, err = s.data.UnrecordedNights(ctx, f); err != nil {
		return got, err
	}
	if got.hotels, err = s.hotels(ctx, f); err != nil {
		return got, err
	}
	if len(got.caveats.ByTrust) > 0 || f.GuestOrg != "" {
		if got.orgs.Recorded, err = s.data.Organisations(ctx); err != nil {
			return got, err
		}
	}
	f.By = nights.BySupply
	if got.supply, err = s.data.Nights(ctx, f); err != nil {
		return got, err
	}
	f.By = nights.ByMonth
	if got.months, err = s.data.Nights(ctx, f); err != nil {
		return got, err
	}
	if by == nights.ByMonth {
		got.rows = slices.Clone(got.months)
		return got, nil
	}
	f.By = by
	got.rows, err = s.data.Nights(ctx, f)
	return got, err
}

// hotels has none for one organisation's hosts, or for someone who only sees shared figures.
func (s *screen) hotels(ctx context.Context, f nights.Filter) (nights.Hotels, error) {
	if f.HostOrg != "" {
		return nights.Hotels{}, nil
	}
	hotels, err := s.data.HotelNights(ctx, f)
	if core.CodeOf(err) == core.NotAllowed {
		return nights.Hotels{}, nil
	}
	return hotels, err
}

func (s *screen) show(got figures) {
	s.got = got
	s.header.SetTitle("Nights", s.subtitle())
	s.tiles.set(got.total, got.caveats.Unrecorded.Nights)
	s.drawChart()
	s.table.reload()
	notes := append(report.SavingNotes(got.total, true), nights.NotedLaterWords(got.total.NotedLater, s.f.To))
	about := xwidget.NewText(xwidget.Muted, strings.TrimSpace(strings.Join(notes, " ")))
	about.Hidden = about.Content == ""
	page := xwidget.VBox(look.PageGap, about)
	if len(got.rows) > 0 {
		page.Add(s.table.root)
	}
	inHomes := xwidget.NewText(xwidget.Strong, "Nights provided in staff homes: "+s.ledger(true).InStaffHomes().String())
	inHotels := xwidget.NewText(xwidget.Body, got.hotels.Words())
	inHotels.Hidden = inHotels.Content == ""
	s.put(page, s.tiles.root, inHomes, inHotels, xwidget.NewTitledCard("By month", s.chart))
}

// put shows o under any warnings about the figures. The objects in top come before those warnings.
func (s *screen) put(o fyne.CanvasObject, top ...fyne.CanvasObject) {
	warn := func(words, action string, record func()) {
		if words == "" || s.showsHelp() {
			return
		}
		var actions []fyne.CanvasObject
		if s.exact() {
			actions = append(actions, xwidget.NewButton(xwidget.Secondary, action, record))
		}
		o = xwidget.VBox(look.PageGap, xwidget.NewBanner(xwidget.BannerWarning, "", words, actions...), o)
	}
	warn(s.got.caveats.Assumed(s.exact()), "Record departures", func() { forms.OpenAsPlanned(s.desk, s.data, asplanned.Departure) })
	warn(s.uncounted(), "Record arrivals", func() { forms.OpenUncounted(s.desk, s.data, s.f) })
	s.body.Objects = []fyne.CanvasObject{xwidget.VBox(look.PageGap, append(top, o)...)}
	s.body.Refresh()
}

// uncounted also says whose the nights are, unless they are all the reader's to record.
func (s *screen) uncounted() string {
	nights, me := s.got.caveats, s.desk.Me()
	words := nights.Uncounted(s.exact())
	if me.Roles.Has(core.RoleLead) && nights.ByTrust[me.Org] == nights.Unrecorded.Nights {
		return words
	}
	return strings.TrimSpace(words + " " + nights.Whose(s.got.orgs.Name))
}

// subtitle returns the line under the title.
func (s *screen) subtitle() string {
	whole := s.got.total
	line := plural.Of(whole.Nights, "night") + " of accommodation provided for " + people(whole.People)
	if s.f.GuestOrg != "" {
		line += " from " + s.got.orgs.Name(s.f.GuestOrg)
	} else if !s.desk.Me().OneTrust {
		line += " from all trusts"
	}
	if whole.Planned > 0 {
		line += ", with " + plural.Number(whole.Planned) + " more planned"
	}
	return line
}

func people(n int) string { return plural.Count(n, "person", "people") }

func (s *screen) empty() fyne.CanvasObject {
	if s.filters.any() {
		return xwidget.NewCard(xwidget.NewEmptyState(look.IconNights, "No stays found", "There are no past or planned "+
			"stays for these organisations in this period.",
			xwidget.NewButton(xwidget.Secondary, "Show all nights", s.filters.clear)))
	}
	return xwidget.NewCard(xwidget.NewEmptyState(look.IconNights, "No stays yet", "Once a guest is marked as arrived, "+
		"each night of their stay will be counted here.",
		xwidget.NewButton(xwidget.Secondary, "View bookings", func() { s.desk.Go(ui.To(ui.PageBookings)) })))
}

// Help says what is counted.
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "How nights are counted", Body: "Nights are counted from the day a guest arrives until the day they " +
			"leave, using the dates recorded in Settle. If 2 people share a room for a night, this counts as 1 night. " +
			"Future nights are not included in the total. If they have been agreed, they are shown separately as planned nights. " +
			"Past nights of a confirmed booking are shown as “not recorded yet” until someone records that the guest arrived."},
		{Heading: "Hotels", Body: "Nights in hotels are counted separately, up to last night, whoever paid. " +
			"Only recruitment leads and coordinators see them, and only an internal report includes them."},
		{Heading: "How help is counted", Body: report.HelpCounted},
		{Heading: "How savings are calculated", Body: "The saving is the area’s average rent for a room in a shared home, " +
			"minus all the agreed rent. It does not include planned nights, or imported stays for which Settle has no average. " +
			"If the rent includes bills or meals, Settle increases the average by the amount that the rent cap allows for " +
			"them. Each stay keeps the average from the day its rent was set. University and trust rooms above the cap are left out."},
		{Heading: "Exports", Body: "Small numbers are hidden in exports. Figures that cover fewer than 8 people, or only " +
			"one room or volunteer, are replaced with a star. Some other figures are also hidden, to make them harder to " +
			"work out. Comparing exports whose dates or groups overlap can still reveal them, so check each export " +
			"against those already shared. A coordinator can export an internal report with every figure, for the scheme’s managers."},
		{Heading: "Organisations that have merged or closed", Body: "Under “More filters”, select “Combine merged organisations” to count a " +
			"closed organisation’s nights under the organisation that replaced it. This lets you compare figures over time."},
	}
	return ui.HelpFor(s.desk, everyone, []ui.HelpSection{
		{Heading: "Viewing the stays that make up a total", Body: "Select a total or a row in the table to see the stays it " +
			"includes. Then select a stay to open its booking. Only recruitment leads and coordinators can do this."},
	})
}
