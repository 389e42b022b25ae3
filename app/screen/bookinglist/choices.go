package bookinglist

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// The views.
const (
	viewTimeline = "timeline" // people know it as the chart
	viewList     = "list"
	viewForecast = "forecast"
)

// Whose bookings are shown.
const (
	whoseMine   = "mine"
	whoseGuests = "guests" // guests of my organisation
	whoseRooms  = "rooms"  // rooms of my organisation
	whoseAll    = "all"
	whoseTrust  = "guests-" // and the code of their organisation
)

// choices is what the person chose to see.
type choices struct {
	view, whose, state, month, text string

	sort  string // a column's key; "" is by the dates
	desc  bool
	week  core.Date // the first of the timeline; zero is this week
	guest core.ID   // who is selected on the timeline
}

// stateGroup is a labelled group of states.
type stateGroup struct {
	key, label string
	states     []core.BookingState
}

var ended = []core.BookingState{
	core.StateCompleted, core.StateEndedEarly, core.StateMoved, core.StateCancelled, core.StateDeclined,
	core.StateWithdrawn, core.StateExpired, core.StateNoShow,
}

// The options for all states and for open ones, which is the list's default.
const (
	stateAny  = "any"
	stateOpen = "open"
)

var stateGroups = []stateGroup{
	{stateOpen, "Open", []core.BookingState{
		core.StateDraft, core.StateRequested, core.StateAccepted, core.StateConfirmed,
		core.StateArrived, core.StateConflict,
	}},
	{stateAny, "Any status", everyState},
	{"asked", "Requested or draft", []core.BookingState{core.StateDraft, core.StateRequested}},
	{"booked", "Confirmed or double booked", []core.BookingState{core.StateConfirmed, core.StateConflict}},
	{"ended", "Ended", ended},
}

// everyState is the states, in the order of a booking's life.
var everyState = slices.Concat([]core.BookingState{
	core.StateDraft, core.StateRequested, core.StateAccepted, core.StateConfirmed,
	core.StateArrived, core.StateConflict,
}, ended)

// usualView is the view that the user last chose. At first, only those who place guests get the timeline.
func usualView(desk ui.Desk) string {
	switch last := desk.Setting(ui.SettingBookingsView); {
	case last == viewList, last == viewTimeline:
		return last
	case placesGuests(desk.Me()):
		return viewTimeline
	}
	return viewList
}

func placesGuests(me command.Me) bool {
	return me.Roles.Has(core.RoleLead | core.RoleCoordinator)
}

// choicesOf parses a route and ignores unknown values. A filter or an order implies the list.
func choicesOf(r ui.Route, view string) choices {
	c := choices{view: r.Get("view"), whose: r.Get("whose"), state: r.Get("state"), month: r.Get("month"), text: r.Get("text"), sort: r.Get("sort"), desc: r.Get("desc") == "yes"}
	if c.view == "" {
		c.view = view
		if cmp.Or(c.state, c.month, c.text, c.sort) != "" {
			c.view = viewList
		}
	}
	if c.view != viewTimeline && c.view != viewForecast {
		c.view = viewList
	}
	c.week, _ = core.ParseDate(r.Get("week")) // zero if malformed
	c.guest = r.GetID("arrival")
	if c.whose == "" {
		c.whose = whoseMine
	}
	if statesOf(c.state) == nil || c.state == stateOpen {
		c.state = ""
	}
	if _, ok := monthOf(c.month); !ok {
		c.month = ""
	}
	c.sort = routeSort(c.sort)
	return c
}

// on returns the route with the choices in it.
func (c choices) on(r ui.Route) ui.Route {
	desc := ""
	if c.desc {
		desc = "yes"
	}
	return r.Set("view", c.view).Set("whose", c.whose).Set("state", c.state).Set("month", c.month).Set("text", c.text).Set("sort", c.sort).Set("desc", desc).
		Set("week", c.week.String()).SetID("arrival", c.guest)
}

// filter converts the choices to a query.
func (c choices) filter(desk ui.Desk) bookings.BookingFilter {
	f := bookings.BookingFilter{Text: c.text}
	switch c.whose {
	case whoseGuests:
		f.GuestOrg = desk.Me().Org
	case whoseRooms:
		f.HostOrg = desk.Me().Org
	case whoseAll:
	default:
		f.GuestOrg = c.trust()
		f.Mine = f.GuestOrg == ""
	}
	if c.view == viewList {
		f.States = statesOf(cmp.Or(c.state, stateOpen))
	}
	if r, ok := monthOf(c.month); ok {
		f.From, f.To = r.From, r.To
	}
	return f
}

// trust returns the organisation whose guests were chosen by name, if any.
func (c choices) trust() string {
	if code, chosen := strings.CutPrefix(c.whose, whoseTrust); chosen {
		return code
	}
	return ""
}

// statesOf returns the states of a choice; nil restricts nothing.
func statesOf(key string) []core.BookingState {
	for _, s := range stateGroups {
		if s.key == key {
			return s.states
		}
	}
	if s, err := core.ParseBookingState(key); err == nil {
		return []core.BookingState{s}
	}
	return nil
}

// monthOf returns the days of a month such as 2026-12.
func monthOf(s string) (core.Range, bool) {
	t, err := time.Parse("2006-01", s)
	if err != nil {
		return core.Range{}, false
	}
	r := core.Range{From: core.NewDate(t.Year(), t.Month(), 1), To: core.NewDate(t.Year(), t.Month()+1, 1)}
	return r, r.Valid()
}

// months returns the months to choose from: half a year back and a year ahead.
func months(now time.Time) []xwidget.Option {
	options := []xwidget.Option{{Value: "", Label: "Any month"}}
	y, m, _ := now.In(core.London).Date()
	for i := -6; i <= 12; i++ {
		t := time.Date(y, m+time.Month(i), 1, 0, 0, 0, 0, time.UTC)
		options = append(options, xwidget.Option{Value: t.Format("2006-01"), Label: t.Format("January 2006")})
	}
	return options
}

func stateOptions() []xwidget.Option {
	var options []xwidget.Option
	for _, s := range stateGroups {
		options = append(options, xwidget.Option{Value: s.key, Label: s.label})
	}
	for _, s := range everyState {
		options = append(options, xwidget.Option{Value: s.String(), Label: standing.Word(s)})
	}
	return options
}
