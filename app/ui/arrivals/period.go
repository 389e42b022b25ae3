package arrivals

import (
	"slices"
	"strconv"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

const (
	// A period also lists anyone outside it who needs help now, and its label says so.
	andProblems = ", plus problems"

	// These two can be thousands of people, so they are read a page at a time, without their journeys.
	everyone, everyoneExpected = "everyone", "expected"

	periodWidth, searchWidth = 272, 236
)

// newPeriod returns the control that chooses who is listed. It calls reload unless the choice needs other columns or filters.
func (s entrance) newPeriod(route *ui.Route, reload func(ui.Route)) *xwidget.Select {
	quarters, months := pastPeriods(marketplace.DateOf(s.desk.Now()))
	options := slices.Concat([]xwidget.Option{
		{Value: "7", Label: "Next 7 days" + andProblems},
		{Label: "Next 5 weeks" + andProblems},
		{Value: "56", Label: "Next 8 weeks" + andProblems},
		{Value: strconv.Itoa(longestPeriod), Label: "Next 12 months" + andProblems},
		{Value: standing.InNeed, Label: "Needs something"},
		{Value: everyoneExpected, Label: "Everyone expected"},
		{Value: everyone, Label: "Everyone, past and future"},
	}, quarters[:2], s.months(), months, quarters[2:])
	period := xwidget.Named("Landing dates", xwidget.NewSelect("Other dates", options, func(o xwidget.Option) {
		to := withPeriod(*route, o.Value)
		if listsEveryone(to) == listsEveryone(*route) && looksBack(to) == looksBack(*route) {
			reload(to)
		} else {
			s.desk.Go(to.Set("focus", "period"))
		}
	}))
	period.SetValue(periodOf(*route))
	return period
}

func listsEveryone(r ui.Route) bool { return r.Get("show") != "gaps" }

func looksBack(r ui.Route) bool { return r.Get("landed") != "" }

func periodOf(r ui.Route) string {
	switch {
	case !listsEveryone(r):
		return r.Get("days") + r.Get("month")
	case looksBack(r):
		return r.Get("landed")
	case r.Get("past") == "yes":
		return everyone
	}
	return everyoneExpected
}

// withPeriod keeps the search, trust and lead, and any other filters that the period has too.
func withPeriod(r ui.Route, period string) ui.Route {
	kept := ui.To(ui.PageArrivals).Set("text", r.Get("text")).Set("org", r.Get("org")).Set("lead", r.Get("lead"))
	_, isPast := parseMonths(period)
	if isPast || period == everyone || period == everyoneExpected {
		if !listsEveryone(r) {
			r = kept.Set("show", "all").SetFlag("down", period == everyone)
		}
		if isPast {
			return r.Set("landed", period).Set("month", "").Set("within7", "")
		}
		return r.Set("landed", "").SetFlag("past", period == everyone)
	}
	key := "month"
	if _, err := strconv.Atoi(period); err == nil || period == standing.InNeed {
		key = "days"
	}
	return kept.Set("show", "gaps").Set(key, period)
}

// keepFocus leaves the keyboard on the period, if choosing one has rebuilt the page.
func (s entrance) keepFocus(r ui.Route, period *xwidget.Select) {
	if period != nil && r.Get("focus") == "period" {
		s.desk.Window().Canvas().Focus(period)
	}
}
