package arrivallist

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
)

const periodWidth, trustWidth, searchWidth = 272, 210, 236

// chips are the filters that are on or off, with their keys in the route.
var chips = []struct {
	key, label string
	icon       look.Icon
}{{"nobed", "Without a bed", look.IconBed}, {"closed", "Include closed", look.IconEye}}

func seesAllTrusts(desk ui.Desk) bool { return desk.Me().Roles.Has(core.RoleCoordinator) }

// filter reads the route.
func (s *screen) filter() roster.Filter {
	r := s.route
	f := periodFilter(periodOf(r), core.DateOf(s.desk.Now()))
	f.Org, f.Lead, f.Text, f.OrManager = r.Get("org"), r.GetID("lead"), r.Get("text"), true
	f.WithoutBed, f.Closed = r.Get("nobed") == "yes", r.Get("closed") == "yes"
	f.Sort, f.Descending = r.Get("sort"), r.Get("down") == "yes"
	if f.Group != roster.Due && f.Group != roster.InNeed { // which start with the most urgent
		f.Sort = cmp.Or(f.Sort, roster.ByLanding)
	}
	return f
}

func (s *screen) filterBar() fyne.CanvasObject {
	s.period = s.newPeriod()
	s.showPeriods()
	line := []fyne.CanvasObject{xwidget.Sized(periodWidth, s.period)}
	if org := s.route.Get("org"); seesAllTrusts(s.desk) {
		options := append([]xwidget.Option{{Label: "All trusts"}, {Value: roster.Supported, Label: "Everyone you support"}}, s.trusts(org)...)
		s.trust = xwidget.NewSelect(s.trustName(org), options, func(o xwidget.Option) { s.chooseOthers(s.route.Set("org", o.Value)) })
		s.trust.SetValue(org)
		if org != "" || s.desk.Me().SeesSeveralTrusts() {
			line = append(line, xwidget.Sized(trustWidth, xwidget.Named("Trust", s.trust)))
		}
	}
	s.search = xwidget.NewSearchField(s.searchHint())
	s.search.SetText(s.route.Get("text"))
	s.search.OnChanged = func(text string) {
		s.justTyped = text != ""
		s.narrow(s.route.Set("text", text))
	}
	line = append(line, xwidget.Sized(searchWidth, s.search))
	always := len(line)
	line = append(line, s.lead.build(func(lead string) { s.narrow(s.route.Set("lead", lead)) }))
	for _, c := range chips {
		chip := xwidget.NewChip(c.icon, c.label, func(on bool) { s.narrow(s.route.SetFlag(c.key, on)) })
		chip.SetOn(s.route.Get(c.key) == "yes")
		line = append(line, chip)
	}
	bar := xwidget.NewFilterBar(line...)
	bar.Always = always
	return bar
}

// searchHint has no room for everything that the search looks in.
func (s *screen) searchHint() string {
	if len(s.own.all) > 0 {
		return "Name or your columns"
	}
	return "Name, flight or manager"
}

// narrow applies a search, filter or order, and keeps the selection.
func (s *screen) narrow(to ui.Route) {
	s.route = to
	s.remember()
	s.load()
}

// chooseOthers starts again with nobody selected.
func (s *screen) chooseOthers(to ui.Route) {
	clear(s.ticked)
	s.grid.Select(-1)
	s.grid.ScrollToTop()
	s.narrow(to)
	s.loadFollowUps()
}

func (s *screen) trusts(chosen string) (options []xwidget.Option) {
	for _, o := range s.desk.Reference().LocalOrganisations() {
		if o.Until.IsZero() || o.Code == chosen {
			options = append(options, xwidget.Option{Value: o.Code, Label: s.trustName(o.Code)})
		}
	}
	slices.SortFunc(options, func(a, b xwidget.Option) int { return cmp.Compare(a.Label, b.Label) })
	return options
}

// trustName returns an organisation's name without the suffix that all trusts share.
func (s *screen) trustName(code string) string {
	return assets.ShortOrgName(s.desk.Reference().OrganisationName(code))
}
