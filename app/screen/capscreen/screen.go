package capscreen

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
)

// Data is what the page reads.
type Data interface {
	CapPolicies(ctx context.Context) ([]rooms.CapPolicy, error)
	AreaMismatches(ctx context.Context) ([]region.Mismatch, error)
	RoomsOver(ctx context.Context, next rooms.SetCap) (rooms.CapPreview, error)
}

type screen struct {
	desk     ui.Desk
	data     Data
	policies []rooms.CapPolicy // the latest to come into force first
	chosen   core.Ref          // the version whose areas are shown; zero is the one in force

	route      ui.Route
	mismatches []region.Mismatch

	latest, live ui.Latest

	header     *xwidget.PageHeader
	tabs       *xwidget.Tabs
	search     *xwidget.TextField
	searchNote *xwidget.Text
	body       *fyne.Container
	page       *fyne.Container
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
)

// New makes the page. With view=postcodes it shows a coordinator the rooms and postcodes to check. With do=newer it
// previews the newer averages.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r}
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Rent cap", "The highest rent a host can charge")
	s.search, s.searchNote = xwidget.NewSearchField("Area or postcode"), xwidget.NewText(xwidget.Caption, "")
	s.search.MaxLength = core.MaxName
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading the cap…")))
	s.tabs = xwidget.NewTabs(nil, "", func(view string) {
		s.route = s.route.Set("view", view)
		s.desk.Replace(s.route)
		s.show()
	})
	s.tabs.Hide()
	s.page = xwidget.NewPage(xwidget.VBox(look.Space8, s.header, s.tabs), s.body)
	s.load()
	return s.page
}

// Reload reads the policies again.
func (s *screen) Reload(core.Change) { s.load() }

func (s *screen) load() {
	type loaded struct {
		policies   []rooms.CapPolicy
		mismatches []region.Mismatch
	}
	checksRooms := s.mayChange()
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (got loaded, err error) {
		got.policies, err = s.data.CapPolicies(ctx)
		if checksRooms && err == nil {
			got.mismatches, err = s.data.AreaMismatches(ctx)
		}
		return got, err
	}, func(got loaded, err error) {
		if err != nil {
			s.put(ui.Failure(err, s.load))
			return
		}
		s.policies, s.mismatches = got.policies, got.mismatches
		s.show()
		if s.route.Get("do") == newerAverages {
			s.route = s.route.Set("do", "")
			s.desk.Replace(s.route)
			s.reviewNewer()
		}
	})
}

func (s *screen) put(cards ...fyne.CanvasObject) {
	s.body.Objects = slices.DeleteFunc(cards, func(card fyne.CanvasObject) bool { return card == nil })
	s.page.Refresh()
}

func (s *screen) show() {
	postcodes := s.mayChange() && s.route.Get("view") == viewPostcodes
	s.showActions(postcodes)
	p, ok := s.shown()
	if !ok {
		s.put(s.empty())
		return
	}
	s.header.SetTitle("Rent cap", s.subtitle())
	if postcodes {
		s.put(s.shortfallBanner(), s.mismatchCard(), s.correctionsCard())
		return
	}
	var caution, services fyne.CanvasObject = nil, xwidget.NewInsetText(rooms.ServicesNote(p.Services, s.today()))
	if p.Now && p.Services == (core.Services{}) {
		services = xwidget.NewBanner(xwidget.BannerInfo, "", rooms.ServicesNote(p.Services, s.today()))
	}
	var scope fyne.CanvasObject
	if p.HomesOnly {
		scope = xwidget.NewInsetText(rentcap.HomesOnlyNote)
	}
	if newer := s.newer(); !newer.From.IsZero() {
		title, detail := newer.Words()
		caution = xwidget.NewBanner(xwidget.BannerInfo, title, detail, xwidget.NewButton(xwidget.Secondary, "Preview the new cap", s.reviewNewer))
	} else if text := rentcap.CautionFor(&p.Cap); text != "" {
		caution = xwidget.NewInsetText(text)
	}
	areas, local := s.desk.Reference().AreasLocalFirst(slices.Collect(maps.Keys(p.Areas)))
	s.put(s.shortfallBanner(), s.tiles(p, areas[:local]), caution, scope, s.table(p, areas), services,
		xwidget.Columns(2, 360, look.PageGap, s.source(p), s.history()))
}

func (s *screen) showActions(postcodes bool) {
	if s.tabs.Hidden = !s.mayChange(); s.tabs.Hidden {
		s.header.SetActions()
		return
	}
	label, action := "Postcodes", xwidget.NewButton(xwidget.Primary, "Change the cap", s.change)
	if n := len(s.mismatches); n > 0 {
		label += fmt.Sprintf(" (%d to check)", n)
	}
	current := ""
	if postcodes {
		current, action = viewPostcodes, xwidget.NewButton(xwidget.Primary, "Correct a postcode’s area", s.correctPostcode)
	}
	s.tabs.Options = []xwidget.Option{{Label: "Caps"}, {Value: viewPostcodes, Label: label}}
	s.tabs.SetCurrent(current)
	s.header.SetActions(action)
}

// mayChange reports whether the user sets the cap.
func (s *screen) mayChange() bool { return s.desk.Me().Roles.Has(core.RoleCoordinator) }

func (s *screen) today() core.Date { return core.DateOf(s.desk.Now()) }

// inForce returns the policy of today.
func (s *screen) inForce() (rooms.CapPolicy, bool) {
	i := slices.IndexFunc(s.policies, func(p rooms.CapPolicy) bool { return p.Now })
	if i < 0 {
		return rooms.CapPolicy{}, false
	}
	return s.policies[i], true
}

// shown returns the version whose areas are shown: the one that was chosen, or that in force, or the next to come.
func (s *screen) shown() (rooms.CapPolicy, bool) {
	for _, p := range s.policies {
		if p.Ref == s.chosen && !s.chosen.IsZero() {
			return p, true
		}
	}
	if p, ok := s.inForce(); ok {
		return p, true
	}
	if len(s.policies) == 0 {
		return rooms.CapPolicy{}, false
	}
	return s.policies[len(s.policies)-1], true
}

// subtitle returns the line under the title.
func (s *screen) subtitle() string {
	p, ok := s.inForce()
	if !ok {
		return "There is no cap yet"
	}
	line := fmt.Sprintf("%d%% of each area’s average rent since %s", p.Percent, p.From.Long())
	for _, next := range slices.Backward(s.policies) {
		if next.From > s.today() {
			return line + fmt.Sprintf(". A new cap starts on %s.", next.From.Long())
		}
	}
	return line
}

func (s *screen) tiles(p rooms.CapPolicy, local []string) fyne.CanvasObject {
	scope := " local cap"
	if len(local) == 0 {
		scope, local = " cap", slices.Sorted(maps.Keys(p.Areas))
	}
	lowest, highest := bounds(p, local)
	tone, note := look.Success, "no rents need to be lowered"
	if p.Over > 0 {
		tone, note = look.Danger, "the rent must be lowered"
	} else if slices.ContainsFunc(s.mismatches, func(m region.Mismatch) bool { return m.OverCap > 0 }) {
		tone, note = look.Warning, "check the Postcodes tab"
	}
	return xwidget.Columns(4, 160, look.PageGap,
		xwidget.NewStatTile(look.Info, "Cap", strconv.Itoa(p.Percent)+"%", "of the average rent", nil),
		xwidget.NewStatTile(look.Neutral, "Lowest"+scope, lowest.limit.String(), "a week in "+lowest.area, nil),
		xwidget.NewStatTile(look.Neutral, "Highest"+scope, highest.limit.String(), "a week in "+highest.area, nil),
		xwidget.NewStatTile(tone, "Rooms over the cap", plural.Number(p.Over), note, nil))
}

// source builds the card of where the figures come from.
func (s *screen) source(p rooms.CapPolicy) fyne.CanvasObject {
	parts := xwidget.VBox(12, xwidget.NewText(xwidget.Body, p.Source),
		xwidget.NewText(xwidget.Body, "If the table shows a base rate, the average is that rate multiplied by the "+
			"factor. The cap is a percentage of the average, rounded down to the nearest penny."))
	if age := rooms.AveragesAge(&p.Cap, s.today()); age != "" {
		parts.Add(xwidget.NewText(xwidget.Body, age))
	}
	if p.By != "" {
		parts.Add(xwidget.NewText(xwidget.Muted, "Set by "+p.By+" on "+p.At.Date().Long()+"."))
	}
	return xwidget.NewTitledCard("Where the figures come from", parts)
}

// history builds the card of all versions.
func (s *screen) history() fyne.CanvasObject {
	shown, _ := s.shown()
	parts := xwidget.VBox(12)
	for i, p := range s.policies {
		if i > 0 {
			parts.Add(xwidget.NewRule())
		}
		what := fmt.Sprintf("%d%% from %s", p.Percent, p.From.Long())
		note := plural.Count(len(p.Areas), "area", "areas")
		if p.By != "" {
			note = "Set by " + p.By + " on " + p.At.Date().Long() + " for " + note
		}
		row := []fyne.CanvasObject{xwidget.Grow(xwidget.VBox(2, xwidget.NewText(xwidget.Strong, what), xwidget.NewText(xwidget.Caption, note)))}
		switch {
		case p.Now:
			row = append(row, xwidget.NewTag(look.Success, "Current"))
		case p.From > s.today():
			row = append(row, xwidget.NewTag(look.Purple, "Upcoming"))
		}
		if p.Ref != shown.Ref {
			b := ui.CompactButton(xwidget.Quiet, "View areas", func() {
				s.chosen = p.Ref
				s.show()
			})
			row = append(row, b)
		}
		parts.Add(xwidget.Row(look.Space8, row...))
	}
	return xwidget.NewTitledCard("Versions", parts)
}

func (s *screen) empty() fyne.CanvasObject {
	if s.mayChange() {
		return xwidget.NewCard(xwidget.NewEmptyState(look.IconPound, "No cap has been set yet",
			"Rooms cannot be offered until you set a cap.",
			xwidget.NewButton(xwidget.Secondary, "Set the cap", s.change)))
	}
	return xwidget.NewCard(xwidget.NewEmptyState(look.IconPound, "No cap has been set yet", "Rooms cannot be offered until a coordinator sets a cap.", nil))
}

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "About the rent cap", Body: "The cap is the highest weekly rent a host can charge. It is a percentage of the average rent for a room in that rental area."},
		{Heading: "How the average is estimated", Body: "Settle starts from the official 30th percentile of room rents for " +
			"the year to September 2024. It adds 8% to estimate a typical (median) rent, then the region’s rise in rents over " +
			"the next year. In 28 areas it adds more, so that the cap is no lower than in earlier versions. " +
			"An estimate can be wrong by more than 10%."},
		{Heading: "Measured rents", Body: "For measured averages, import the Valuation Office Agency’s Shadow List of Rents. " +
			"Settle uses it for areas with at least 30 room rents. The “Rents” column shows how many there were."},
		{Heading: "Cap homes only", Body: "A coordinator can choose this when they change the cap. " + rentcap.HomesOnlyNote},
		{Heading: "Changing the cap", Body: "A coordinator can change the cap from today or a later date. " +
			"The rent for agreed bookings does not change. Rooms over the new cap are hidden from searches until their " +
			"rent is lowered."},
		{Heading: "Postcodes", Body: "Some postcodes cover more than one rental area. " +
			"If a room’s area does not match its postcode, Settle asks the coordinator to check it."},
	}
}
