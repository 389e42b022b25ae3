package nightsreport

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
)

// grouping is one way to group the table.
type grouping struct {
	name  string
	by    nights.By
	label string
}

var groupings = []grouping{
	{"month", nights.ByMonth, "Month"},
	{"host_org", nights.ByHostOrg, "Host’s organisation"},
	{"guest_org", nights.ByGuestOrg, "Guest’s organisation"},
	{"area", nights.ByArea, "Rental area"},
	{"staff_group", nights.ByGroup, "Staff group"},
	{"supply", nights.BySupply, "Type of room"},
}

// groupingNamed returns the grouping of a name; by month for one that is not known.
func groupingNamed(name string) grouping {
	for _, w := range groupings {
		if w.name == name {
			return w
		}
	}
	return groupings[0]
}

// groupingOf returns the grouping of a set with one member.
func groupingOf(by nights.By) grouping {
	for _, w := range groupings {
		if w.by == by {
			return w
		}
	}
	return groupings[0]
}

// filterOf reads a route's parameters. It ignores malformed values.
func filterOf(r ui.Route) (nights.Filter, nights.By) {
	f := nights.Filter{HostOrg: r.Get("host"), GuestOrg: r.Get("guest"), Follow: r.Get("follow") == "yes"}
	if d, err := core.ParseDate(r.Get("from")); err == nil {
		f.From = d
	}
	if d, err := core.ParseDate(r.Get("to")); err == nil {
		f.To = d
	}
	return f, groupingNamed(r.Get("by")).by
}

// filters is the row of choices at the top.
type filters struct {
	s           *screen
	periods     *xwidget.Select
	from, to    *xwidget.DateField
	host, guest *xwidget.Select
	follow      *xwidget.CheckBox
	root        fyne.CanvasObject
}

func newFilters(s *screen) *filters {
	f := &filters{s: s}
	f.from = xwidget.NewDateField(func(time.Time) { f.changed() })
	f.to = xwidget.NewDateField(func(time.Time) { f.changed() })
	f.host = xwidget.NewSelect("All organisations", nil, func(xwidget.Option) { f.changed() })
	f.guest = xwidget.NewSelect("All organisations", nil, func(xwidget.Option) { f.changed() })
	f.follow = xwidget.NewCheckBox("Combine merged organisations", func(bool) { f.changed() })
	f.follow.SetChecked(s.f.Follow)
	f.from.SetValue(ui.DayOf(s.f.From))
	if !s.f.To.IsZero() {
		f.to.SetValue((s.f.To - 1).Time())
	}
	var options []xwidget.Option
	for _, p := range nights.PeriodsOn(s.today()) {
		options = append(options, xwidget.Option{Value: p.Label, Label: p.Label})
	}
	f.periods = xwidget.NewSelect("Other dates", options, func(xwidget.Option) { f.period(nights.PeriodsOn(s.today())[f.periods.Selected].Days) })
	f.showPeriod()
	f.setOrgs(nil)
	fields := []fyne.CanvasObject{
		xwidget.Sized(200, xwidget.Named("Period", f.periods)),
		xwidget.Prefixed(260, "From", &f.from.TextField),
		xwidget.Prefixed(360, "Up to and including", &f.to.TextField),
	}
	if !s.desk.Me().OneTrust || s.f.HostOrg != "" || s.f.GuestOrg != "" {
		fields = append(fields,
			xwidget.Sized(320, xwidget.Named("Guest’s organisation", f.guest)),
			xwidget.Sized(320, xwidget.Named(f.provider()+"’s organisation", f.host)),
			f.follow)
	}
	bar := xwidget.NewFilterBar(fields...)
	if bar.Always = 3; s.desk.Me().Roles.Has(core.RoleLead) {
		bar.Always++ // whose guests
	}
	f.root = bar
	return f
}

func (f *filters) provider() string {
	if f.s.showsHelp() {
		return "Volunteer"
	}
	return "Host"
}

// showPeriod names the dates, if they have a name. In March, 2 names fit the same dates.
func (f *filters) showPeriod() {
	all := nights.PeriodsOn(f.s.today())
	fits := func(p nights.Period) bool { return p.Days.From == f.s.f.From && p.Days.To == f.s.f.To }
	if chosen := f.periods.Selected; chosen < 0 || !fits(all[chosen]) {
		f.periods.Selected = slices.IndexFunc(all, fits)
		f.periods.Refresh()
	}
}

func (f *filters) setOrgs(orgs []members.OrgRow) {
	fillOrgs(f.host, f.provider()+"s from ", orgs, f.s.f.HostOrg)
	fillOrgs(f.guest, "Guests from ", orgs, f.s.f.GuestOrg)
}

// fillOrgs always includes the chosen organisation, because the bar would hide a filter that looks empty.
func fillOrgs(choice *xwidget.Select, prefix string, orgs []members.OrgRow, chosen string) {
	options := []xwidget.Option{{Label: prefix + "all organisations"}}
	if chosen != "" && !slices.ContainsFunc(orgs, func(o members.OrgRow) bool { return o.Code == chosen }) {
		options = append(options, xwidget.Option{Value: chosen, Label: prefix + chosen})
	}
	for _, o := range orgs {
		options = append(options, xwidget.Option{Value: o.Code, Label: prefix + assets.ShortOrgName(o.NameText)})
	}
	choice.SetOptions(options)
	choice.SetValue(chosen)
}

// any reports whether any filter is set.
func (f *filters) any() bool {
	n := f.s.f
	return !n.From.IsZero() || !n.To.IsZero() || n.HostOrg != "" || n.GuestOrg != ""
}

func (f *filters) clear() {
	f.host.SetValue("")
	f.guest.SetValue("")
	f.period(core.Range{})
}

func (f *filters) period(r core.Range) {
	f.from.SetValue(ui.DayOf(r.From))
	if r.To.IsZero() {
		f.to.SetValue(time.Time{})
	} else {
		f.to.SetValue((r.To - 1).Time())
	}
	f.changed()
}

// changed reads the filters and reloads. It ignores an incomplete date.
func (f *filters) changed() {
	s := f.s
	s.f.From, s.f.To = ui.DateIn(f.from), ui.DateIn(f.to)
	if !s.f.To.IsZero() {
		s.f.To++
	}
	s.f.HostOrg, s.f.GuestOrg, s.f.Follow = f.host.Value(), f.guest.Value(), f.follow.Checked
	f.showPeriod()
	s.saveRoute()
	s.load()
}

// saveRoute keeps the choices in the route, so that Back returns to them.
func (s *screen) saveRoute() {
	follow := ""
	if s.f.Follow {
		follow = "yes"
	}
	s.route = s.route.Set("from", s.f.From.String()).Set("to", s.f.To.String()).Set("host", s.f.HostOrg).Set("guest", s.f.GuestOrg).
		Set("follow", follow).Set("by", groupingOf(s.by).name)
	s.desk.Replace(s.route)
}

func (s *screen) today() core.Date { return core.DateOf(s.desk.Now()) }
