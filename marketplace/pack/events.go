package pack

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// event is something in the newcomer's first weeks.
type event struct {
	key, title string
	day        core.Date
	at         core.Instant // zero is all day
	with       string       // a volunteer's first name
	kind       eventKind
	suggested  bool // the day is advice, not an appointment
	cancelled  bool
	listed     bool      // in the directory, for anyone who wants to come
	lastDay    core.Date // if it lasts several days
	clashes    core.Date // the bank holiday for which somebody planned it
}

// eventKind says what an event depends on.
type eventKind uint8

const (
	appointment  eventKind = iota // needs somebody else, so it is shown only once it is arranged
	shopErrand                    // the newcomer can do it alone, except on a holiday
	officeErrand                  // the same, but only on a working day
)

// line returns the event as a sentence of the document.
func (e event) line() string {
	text := strings.TrimSuffix(e.title, ".") + labelled(" with ", e.with)
	if !e.at.IsZero() {
		text += " at " + clock(e.at)
	}
	if e.suggested {
		text += " (suggested)"
	}
	return text + "."
}

// calendarSteps is the steps that the calendar holds, in the newcomer's words. With landing and first working day they are
// twelve events at most.
var calendarSteps = []event{
	{key: "home_called", title: "Get a UK SIM card", kind: shopErrand},
	{key: "checkin_1", title: "Chat about how your first night went"},
	{key: "shops_transport", title: "Practise your journey to work and find your local shops", kind: shopErrand},
	{key: "bank", title: "Open a bank account", kind: officeErrand},
	{key: "ni_number", title: "Apply for a National Insurance number", kind: officeErrand},
	{key: "gp", title: "Register with a GP", kind: officeErrand},
	{key: "checkin_7", title: "Chat about how your first week went"},
	{key: "tour", title: "Look around the town"},
	{key: "induction", title: "Induction at the trust"},
	{key: "guardian_met", title: "Meet the Freedom to Speak Up guardian"},
}

// events returns the calendar's events. One that may be in an earlier file and no longer applies is cancelled.
func (p *Pack) events() []event {
	lands := p.Arrival.At.Date()
	landing := event{key: "landing", title: "You arrive", day: p.expectedOn()}
	if p.flies() {
		landing.title = "You land" + labelled(" at ", p.airportName())
		if p.timed() {
			landing.at = p.Arrival.At
		}
	}
	var all []event
	if !p.Journey.InUK || !p.Journey.OwnHome {
		all = append(all, landing)
	}
	if start := p.firstWorkingDay(); p.firstTick(core.DayStart) >= 0 {
		all = append(all, event{key: core.DayStart, title: "Your first working day", day: cmp.Or(start, lands), cancelled: start.IsZero()})
	}
	for _, e := range calendarSteps {
		s := p.Journey.Step(e.key)
		if s != nil && !s.Private {
			e = p.scheduled(e, s)
		}
		if e.day.IsZero() && p.mayHaveShown(e, s) {
			e.day, e.cancelled = lands, true
		}
		if !e.day.IsZero() {
			all = append(all, e)
		}
	}
	return all
}

// scheduled gives an event the time agreed with a volunteer, the day that somebody chose, or a suggested day for an
// errand. Otherwise the day stays zero.
func (p *Pack) scheduled(e event, s *arrivals.PlannedStep) event {
	e.cancelled = s.Status == arrivals.StatusNotNeeded
	switch {
	case s.Status == arrivals.StatusDone && !s.On.IsZero():
		e.day = s.On
	case s.Planned && s.Due >= p.Arrival.At.Date(): // an earlier day was for a flight that has moved
		e.day = s.Due
	}
	for _, h := range p.helpers() {
		if h.Kind.OneOff() && h.Kind.String() == s.Helper {
			e.day, e.at, e.with = h.At.Date(), h.At, firstName(h.Volunteer, "")
			if h.Kind == core.OfferPickup && core.MayLackTime(h.At) {
				e.at = 0
			}
		}
	}
	if e.kind == officeErrand && !e.day.IsZero() && isHoliday(e.day) && !s.Answered() {
		e.clashes, e.day, e.at, e.with = e.day, 0, 0, ""
	}
	if e.day.IsZero() && e.kind != appointment && !s.Due.IsZero() && !s.About {
		e.day, e.suggested = p.openDay(e.kind, s.Due), true
	}
	return e
}

// openDay returns the last day for an errand up to its due day. If that is not after the landing, it looks ahead instead.
func (p *Pack) openDay(kind eventKind, due core.Date) core.Date {
	lands := p.Arrival.At.Date()
	open := func(d core.Date) bool { return d.IsWorkingDay() || kind == shopErrand && !isHoliday(d) }
	for day := due; day > lands; day-- {
		if open(day) {
			return day
		}
	}
	day := max(due, lands)
	for !open(day) {
		day++
	}
	return day
}

func isWeekend(d core.Date) bool {
	return d.Time().Weekday() == time.Saturday || d.Time().Weekday() == time.Sunday
}

func isBankHoliday(d core.Date) bool { return !isWeekend(d) && !d.IsWorkingDay() }

// isHoliday adds Easter Sunday, and Christmas Day, Boxing Day and New Year's Day at a weekend.
func isHoliday(d core.Date) bool {
	date := d.Time().Format("01-02")
	easter := d.Time().Weekday() == time.Sunday && isBankHoliday(d-2) && isBankHoliday(d+1)
	return isBankHoliday(d) || easter || date == "12-25" || date == "12-26" || date == "01-01"
}

// mayHaveShown reports whether an earlier calendar file may have had an event that this one lacks. s may be nil.
func (p *Pack) mayHaveShown(e event, s *arrivals.PlannedStep) bool {
	wasAgreed := func(h volunteers.PairingRow) bool {
		return s != nil && h.Kind.String() == s.Helper && h.State != core.PairingAsked && h.State != core.PairingExpired
	}
	return p.firstTick(e.key) >= 0 || slices.ContainsFunc(p.Arrival.Pairings, wasAgreed) || e.kind != appointment && p.replanned()
}

// firstTick returns the position in the history of a step's first tick, or -1.
func (p *Pack) firstTick(step string) int {
	return slices.IndexFunc(p.Facts.History, func(e *core.Entry) bool {
		tick, ok := e.Fact.(*core.StepTicked)
		return ok && tick.Step == step
	})
}

// replanned reports whether steps may have left the plan since a pack was first sent.
func (p *Pack) replanned() bool {
	sent := p.firstTick(core.StepPack)
	return sent >= 0 && slices.ContainsFunc(p.Facts.History[sent:], func(e *core.Entry) bool {
		set, isSet := e.Fact.(*core.JourneySet)
		_, changed := e.Fact.(*core.ArrivalChanged)
		return changed || isSet && (set.Org == "" || set.Org == p.Arrival.Org)
	})
}

const agendaDays = 28

// agenda returns the document's events: bank holidays, the calendar's, a change of the clocks, moves between rooms, and
// the newcomer's other steps.
func (p *Pack) agenda() (all []event) {
	lands := p.Arrival.At.Date()
	for day := lands; day <= lands+agendaDays; day++ {
		if isBankHoliday(day) {
			all = append(all, event{title: "This is a bank holiday (a public holiday), so banks and most GP surgeries are closed", day: day})
		}
	}
	all = append(all, p.events()...)
	local := p.Arrival.At.Time().In(core.London)
	if _, change := local.ZoneBounds(); !change.IsZero() && change.IsDST() != local.IsDST() {
		way := map[bool]string{true: "forward", false: "back"}[change.IsDST()]
		all = append(all, event{title: "UK clocks go " + way + " by 1 hour today, in the early morning", day: core.DateOf(change)})
	}
	for _, s := range p.stays {
		alreadyThere := slices.ContainsFunc(p.Arrival.Bookings, func(b bookings.BookingRow) bool {
			return b.Room == s.Room && b.Agreed() && b.State != core.StateNoShow &&
				b.Dates.From < s.Dates.From && cmp.Or(b.LeftOn, b.Dates.To) == s.Dates.From
		})
		if s.Dates.From > lands && !alreadyThere {
			all = append(all, event{title: "You move to “" + s.RoomTitle + "”", day: s.Dates.From})
		}
	}
	for _, s := range p.Journey.Steps {
		inCalendar := slices.ContainsFunc(calendarSteps, func(e event) bool { return e.key == s.Key })
		if s.Who == "arrival" && !s.Private && !inCalendar && s.Due >= lands {
			all = append(all, p.scheduled(event{title: s.Title, kind: officeErrand}, &s))
		}
	}
	return slices.DeleteFunc(all, func(e event) bool { return e.cancelled || e.day.IsZero() || e.day > lands+agendaDays })
}
