package arrivals

import (
	"cmp"
	"slices"
	"strconv"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/marketplace"
)

// A period says who is listed. It is one of these, a [roster.Group], a number of days, the first of a month or some past
// months.
const everyone, everyoneExpected = "everyone", "expected"

const (
	// A number of days also lists anyone else who needs help now, and its label says so.
	andProblems = ", plus problems"

	longestPeriod = 366 // the days in "Next 12 months"
	recentDays    = 7   // how long someone is still listed as expected after landing
)

// groups are the periods that Home's counts open.
var groups = []xwidget.Option{
	{Value: string(roster.NoBed), Label: "No bed now or within 5 weeks"},
	{Value: string(roster.Staying), Label: "Staying now"},
	{Value: string(roster.ThisWeek), Label: "Arriving within 7 days"},
	{Value: string(roster.Arriving), Label: "Arriving within 5 weeks"},
}

func isGroup(period string) bool {
	return slices.ContainsFunc(groups, func(o xwidget.Option) bool { return o.Value == period })
}

func (s *screen) newPeriod() *xwidget.Select {
	quarters, months := pastPeriods(marketplace.DateOf(s.desk.Now()))
	options := slices.Concat([]xwidget.Option{
		{Value: "7", Label: "Next 7 days" + andProblems},
		{Label: "Next 5 weeks" + andProblems},
		{Value: "56", Label: "Next 8 weeks" + andProblems},
		{Value: strconv.Itoa(longestPeriod), Label: "Next 12 months" + andProblems},
		{Value: standing.InNeed, Label: "Needs something"},
	}, groups, []xwidget.Option{
		{Value: everyoneExpected, Label: "Everyone expected"},
		{Value: everyone, Label: "Everyone, past and future"},
	}, quarters[:2], s.months(), months, quarters[2:])
	period := xwidget.Named("Who is listed", xwidget.NewSelect("Other dates", options, func(o xwidget.Option) {
		to := withPeriod(s.route, o.Value)
		if to.Get("sort") == "" {
			to = to.SetFlag("down", o.Value == everyone)
		}
		s.chooseOthers(to)
	}))
	period.SetValue(periodOf(s.route))
	return period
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

// withPeriod keeps a route's other choices.
func withPeriod(r ui.Route, period string) ui.Route {
	for _, key := range []string{"who", "days", "month", "landed", "within7", "past"} {
		r = r.Set(key, "")
	}
	_, isPast := parseMonths(period)
	_, notMonth := marketplace.ParseDate(period)
	switch {
	case isGroup(period):
		return r.Set("show", "all").Set("who", period)
	case isPast:
		return r.Set("show", "all").Set("landed", period)
	case period == everyone, period == everyoneExpected:
		return r.Set("show", "all").SetFlag("past", period == everyone)
	case notMonth == nil:
		return r.Set("show", "gaps").Set("month", period)
	}
	return r.Set("show", "gaps").Set("days", period)
}

func periodFilter(period string, day marketplace.Date) roster.Filter {
	if months, isPast := parseMonths(period); isPast {
		return roster.Filter{Group: roster.Landing, Dates: months}
	}
	if month, err := marketplace.ParseDate(period); err == nil {
		from, to := monthOf(month)
		return roster.Filter{Group: roster.Landing, Dates: marketplace.Range{From: from, To: to}, Days: max(1, int(to-day))}
	}
	switch {
	case isGroup(period), period == standing.InNeed:
		return roster.Filter{Group: roster.Group(period)}
	case period == everyone:
		return roster.Filter{Group: roster.Landing}
	case period == everyoneExpected:
		return roster.Filter{Group: roster.Landing, Dates: marketplace.Range{From: day - recentDays}}
	}
	days, _ := strconv.Atoi(period) // anything else is the usual period
	return roster.Filter{Days: max(0, min(days, marketplace.JourneyLasts))}
}

func (s *screen) months() (options []xwidget.Option) {
	first, _ := monthOf(marketplace.DateOf(s.desk.Now()))
	for range 14 {
		options = append(options, xwidget.Option{Value: first.String(), Label: first.Time().Format("January 2006")})
		_, first = monthOf(first)
	}
	return options
}

// monthOf returns the first of the month of a date and the first of the next.
func monthOf(d marketplace.Date) (from, to marketplace.Date) {
	y, m, _ := d.Time().Date()
	return marketplace.NewDate(y, m, 1), marketplace.NewDate(y, m+1, 1)
}
