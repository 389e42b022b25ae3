package nights

import (
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// grouping is one way to group the table.
type grouping struct {
	name  string
	by    marketplace.NightsBy
	label string
}

var groupings = []grouping{
	{"month", marketplace.ByMonth, "Month"},
	{"host_org", marketplace.ByHostOrg, "Host’s organisation"},
	{"guest_org", marketplace.ByGuestOrg, "Guest’s organisation"},
	{"area", marketplace.ByArea, "Rental area"},
	{"staff_group", marketplace.ByGroup, "Staff group"},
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
func groupingOf(by marketplace.NightsBy) grouping {
	for _, w := range groupings {
		if w.by == by {
			return w
		}
	}
	return groupings[0]
}

// filterOf reads a route's parameters. It ignores malformed values.
func filterOf(r ui.Route) (marketplace.NightsFilter, marketplace.NightsBy) {
	f := marketplace.NightsFilter{HostOrg: r.Get("host"), GuestOrg: r.Get("guest"), Follow: r.Get("follow") == "yes"}
	if d, err := marketplace.ParseDate(r.Get("from")); err == nil {
		f.From = d
	}
	if d, err := marketplace.ParseDate(r.Get("to")); err == nil {
		f.To = d
	}
	return f, groupingNamed(r.Get("by")).by
}

// filters is the row of choices at the top.
type filters struct {
	s           *screen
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
	hosts, all := "Host’s organisation", "All nights"
	if s.showsHelp() {
		hosts, all = "Volunteer’s organisation", "All help"
	}
	f.root = xwidget.NewCard(xwidget.VBox(look.Space16,
		xwidget.Columns(4, 200, look.Space16, xwidget.NewField("From", "", f.from), xwidget.NewField("Up to and including", "", f.to),
			xwidget.NewField(hosts, "", f.host), xwidget.NewField("Guest’s organisation", "", f.guest)),
		xwidget.Flow(look.Space16, f.follow, xwidget.NewButton(xwidget.Quiet, "Last quarter", func() { f.period(lastQuarter(s.today())) }),
			xwidget.NewButton(xwidget.Quiet, "This financial year", func() { f.period(s.today().FinancialYear()) }),
			xwidget.NewButton(xwidget.Quiet, "Last financial year", func() { f.period((s.today().FinancialYear().From - 1).FinancialYear()) }),
			xwidget.NewButton(xwidget.Quiet, "Last 12 months", func() { f.period(lastYear(s.today())) }),
			xwidget.NewButton(xwidget.Quiet, all, f.clear))))
	return f
}

func (f *filters) setOrgs(orgs []marketplace.OrgRow) {
	options := []xwidget.Option{{Value: "", Label: "All organisations"}}
	for _, o := range orgs {
		options = append(options, xwidget.Option{Value: o.Code, Label: o.NameText, Note: o.Code})
	}
	f.host.SetOptions(options)
	f.guest.SetOptions(options)
	f.host.SetValue(f.s.f.HostOrg)
	f.guest.SetValue(f.s.f.GuestOrg)
}

// any reports whether any filter is set.
func (f *filters) any() bool {
	n := f.s.f
	return !n.From.IsZero() || !n.To.IsZero() || n.HostOrg != "" || n.GuestOrg != ""
}

func (f *filters) clear() {
	f.host.SetValue("")
	f.guest.SetValue("")
	f.period(marketplace.Range{})
}

func (f *filters) period(r marketplace.Range) {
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

func (s *screen) today() marketplace.Date { return marketplace.DateOf(s.desk.Now()) }

// lastQuarter returns the last quarter that is over.
func lastQuarter(d marketplace.Date) marketplace.Range {
	y, m, _ := d.Time().Date()
	m -= (m - 1) % 3
	return marketplace.Range{From: marketplace.NewDate(y, m-3, 1), To: marketplace.NewDate(y, m, 1)}
}

// lastYear returns the current month and the eleven before it.
func lastYear(d marketplace.Date) marketplace.Range {
	y, m, _ := d.Time().Date()
	return marketplace.Range{From: marketplace.NewDate(y-1, m+1, 1), To: marketplace.NewDate(y, m+1, 1)}
}
