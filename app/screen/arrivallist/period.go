package arrivallist

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// A period says who is listed. It is one of these, a [roster.Group], a number of days, the first of a month or some past
// months, such as 2026-07..2026-09. The menu only offers the views and single months, but released routes ask for the rest.
const expectedAndStaying, everyone, everyoneExpected = "", "everyone", "expected"

const recentDays = 7 // how long someone is still in everyoneExpected after landing

var views = []xwidget.Option{
	{Value: expectedAndStaying, Label: "Current"},
	{Value: standing.InNeedPeriod, Label: "Needs something"},
	{Value: everyone, Label: "Everyone"},
}

// groups are the periods that Home's counts open, with their labels.
var groups = map[roster.Group]string{
	roster.NoBed:    "No bed now or within 5 weeks",
	roster.Staying:  "Staying now",
	roster.ThisWeek: "Arriving within 7 days",
	roster.Arriving: "Arriving within 5 weeks",
}

func isGroup(period string) bool { return groups[roster.Group(period)] != "" }

func (s *screen) newPeriod() *xwidget.Select {
	return xwidget.Named("Who is listed", xwidget.NewSelect("", nil, func(o xwidget.Option) {
		to := withPeriod(s.route, o.Value)
		if to.Get("sort") == "" {
			to = to.SetFlag("down", o.Value == everyone)
		}
		s.chooseOthers(to)
	}))
}

// showPeriods offers the views, then the months that have someone in them. Any other period is only there while it is open.
func (s *screen) showPeriods() {
	if s.period == nil {
		return
	}
	chosen, f := periodOf(s.route), s.filter()
	options := slices.Clone(views)
	for _, first := range s.list.Months {
		month := xwidget.Option{Value: first.String(), Label: monthLabel(first)}
		if f.Dates == roster.Month(first) {
			month.Value = chosen
		} else if roster.Month(first).To <= core.DateOf(s.desk.Now()) {
			month.Value = first.Time().Format("2006-01..2006-01")
		}
		options = append(options, month)
	}
	if !slices.ContainsFunc(options, func(o xwidget.Option) bool { return o.Value == chosen }) {
		options = slices.Insert(options, len(views), xwidget.Option{Value: chosen, Label: periodLabel(f)})
	}
	if !slices.Equal(options, s.period.Options) {
		s.period.Options = options
		s.period.SetValue(chosen)
	}
}

// periodLabel describes a period that is not one of the views.
func periodLabel(f roster.Filter) string {
	switch {
	case f.Group == roster.Due:
		return "Next " + plural.Count(f.Days, "day", "days") + ", plus problems"
	case f.Group != roster.Landing:
		return groups[f.Group]
	case f.Dates.To.IsZero():
		return "Everyone expected"
	case f.Dates == roster.Month(f.Dates.From):
		return monthLabel(f.Dates.From)
	}
	return monthLabel(f.Dates.From) + " to " + monthLabel(f.Dates.To-1)
}

// periodOf reads a route. Unless it has show=gaps, any choice but days starts from everyone who is expected.
func periodOf(r ui.Route) string {
	switch {
	case isGroup(r.Get("who")):
		return r.Get("who")
	case r.Get("show") == "gaps", r.Set("days", "") == ui.To(ui.PageArrivals):
		return cmp.Or(r.Get("month"), r.Get("days"))
	case r.Get("landed") != "":
		return r.Get("landed")
	case r.Get("within7") == "yes":
		return string(roster.ThisWeek)
	case r.Get("past") == "yes":
		return cmp.Or(r.Get("month"), everyone)
	}
	return cmp.Or(r.Get("month"), everyoneExpected)
}

// withPeriod keeps a route's other choices. A period that means nothing gives the default.
func withPeriod(r ui.Route, period string) ui.Route {
	for _, key := range []string{"who", "days", "month", "landed", "within7", "past"} {
		r = r.Set(key, "")
	}
	_, isPast := parseMonths(period)
	_, notMonth := core.ParseDate(period)
	days, _ := strconv.Atoi(period)
	switch {
	case isGroup(period):
		return r.Set("show", "all").Set("who", period)
	case isPast:
		return r.Set("show", "all").Set("landed", period)
	case period == everyone, period == everyoneExpected:
		return r.Set("show", "all").SetFlag("past", period == everyone)
	case notMonth == nil:
		r = r.Set("month", period)
	case days > 0, period == standing.InNeedPeriod:
		r = r.Set("days", period)
	}
	return r.Set("show", "gaps")
}

func periodFilter(period string, day core.Date) roster.Filter {
	if months, isPast := parseMonths(period); isPast {
		return roster.Filter{Group: roster.Landing, Dates: months}
	}
	if first, err := core.ParseDate(period); err == nil {
		month := roster.Month(first)
		return roster.Filter{Group: roster.Landing, Dates: month, Days: max(1, int(month.To-day))}
	}
	switch {
	case isGroup(period), period == standing.InNeedPeriod:
		return roster.Filter{Group: roster.Group(period)}
	case period == everyone:
		return roster.Filter{Group: roster.Landing}
	case period == everyoneExpected:
		return roster.Filter{Group: roster.Landing, Dates: core.Range{From: day - recentDays}}
	}
	days, _ := strconv.Atoi(period) // zero for the default
	return roster.Filter{Days: min(days, guests.JourneyLasts)}
}

func parseMonths(period string) (days core.Range, ok bool) {
	first, last, _ := strings.Cut(period, "..")
	from, fromErr := core.ParseDate(first + "-01")
	lastMonth, lastErr := core.ParseDate(last + "-01")
	if fromErr != nil || lastErr != nil {
		return days, false
	}
	days = core.Range{From: from, To: roster.Month(lastMonth).To}
	return days, days.From < days.To
}

func monthLabel(d core.Date) string { return d.Time().Format("January 2006") }
