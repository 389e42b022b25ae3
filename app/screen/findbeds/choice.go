package findbeds

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/measure"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
)

const maxKM = 999

// choiceOf reads what routeOf wrote. It ignores malformed values.
func choiceOf(r ui.Route) cohort.Choice {
	date := func(s string) core.Date { d, _ := core.ParseDate(s); return d }
	id := func(s string) core.ID { id, _ := core.ParseID(s); return id }
	c := cohort.Choice{From: date(r.Get("from")), To: date(r.Get("to")), Org: r.Get("org"), Group: r.Get("group"), WithinKM: cohort.UsualKM}
	c.Arrivals, c.Counted = r.People(), r.Get("counted") != ""
	if km, err := strconv.ParseUint(r.Get("within"), 10, 16); err == nil {
		c.WithinKM = float64(min(km, maxKM))
	}
	if pence, err := strconv.ParseUint(r.Get("rent"), 10, 31); err == nil {
		c.MaxWeek = core.Pence(pence)
	}
	if pence, err := strconv.ParseUint(r.Get("extra"), 10, 31); err == nil {
		c.ExtraRent = core.Pence(pence)
	}
	for pin := range strings.FieldsSeq(r.Get("pins")) {
		if f := strings.Split(pin, "."); len(f) == 4 {
			c.Pins = append(c.Pins, cohort.Pin{Arrival: id(f[0]), Room: id(f[1]), Nights: core.Range{From: date(f[2]), To: date(f[3])}})
		}
	}
	for pair := range strings.FieldsSeq(r.Get("together")) {
		first, second, _ := strings.Cut(pair, ".")
		c.Together = append(c.Together, []core.ID{id(first), id(second)})
	}
	return c
}

// routeOf leaves out second places: a school or a place of worship is not for an unsealed setting.
func routeOf(c cohort.Choice) ui.Route {
	var pins, together []string
	for _, p := range c.Pins {
		pins = append(pins, fmt.Sprintf("%s.%s.%s.%s", p.Arrival, p.Room, p.Nights.From, p.Nights.To))
	}
	for _, pair := range c.Together {
		together = append(together, fmt.Sprintf("%s.%s", pair[0], pair[1]))
	}
	extra := ""
	if c.ExtraRent > 0 {
		extra = fmt.Sprint(int64(c.ExtraRent))
	}
	page := ui.To(ui.PageCohort)
	if c.Counted {
		page = page.Set("counted", "yes")
	}
	return page.Set("from", c.From.String()).Set("to", c.To.String()).Set("org", c.Org).Set("group", c.Group).
		Set("within", fmt.Sprint(c.WithinKM)).Set("rent", fmt.Sprint(int64(c.MaxWeek))).Set("extra", extra).
		Set("pins", strings.Join(pins, " ")).Set("together", strings.Join(together, " "))
}

func (s *screen) remember() {
	r := routeOf(s.choice)
	s.desk.Replace(r.WithPeople(s.choice.Arrivals)) // a selection is not kept for the next visit
	if s.desk.Setting(ui.SettingCohort) != r.With {
		s.desk.SetSetting(ui.SettingCohort, r.With)
	}
}

// pinsBut returns a copy, since a search may still be reading the choice.
func (s *screen) pinsBut(of func(arrival core.ID) bool) []cohort.Pin {
	return slices.DeleteFunc(slices.Clone(s.choice.Pins), func(p cohort.Pin) bool { return of(p.Arrival) })
}

// read takes dates and limits from their fields, and places again if they changed. A field that cannot be read takes
// the proposal away, since it would be for other people than were meant.
func (s *screen) read() {
	was, wasFault := routeOf(s.choice), s.fault
	s.fault = ""
	check := func(label string, f interface {
		Text() string
		SetInvalid(invalid bool)
	}, err error,
	) {
		wrong := err != nil && f.Text() != ""
		if f.SetInvalid(wrong); wrong {
			s.fault = cmp.Or(s.fault, label+": "+err.Error())
		}
	}
	from, err := s.from.Value()
	check("Arriving from", s.from, err)
	to, err := s.to.Value()
	if err == nil && !to.After(from) {
		err = core.Errorf(core.Invalid, "Enter a date after %s.", xwidget.FormatDay(from))
	}
	check("Arriving before", s.to, err)
	miles, err := s.miles.Value()
	check("Within", s.miles, err)
	pence, err := s.rent.Pence()
	check("Maximum rent", s.rent, err)
	if c := &s.choice; s.fault == "" {
		if c.MaxWeek != core.Pence(pence) {
			c.ExtraRent = 0
		}
		if c.WithinKM == 0 || miles != measure.WholeMiles(c.WithinKM) { // rounding must not change an untouched limit
			c.WithinKM = math.Round(float64(miles) * measure.MileKM)
		}
		c.From, c.To, c.MaxWeek = ui.DateOf(from), ui.DateOf(to), core.Pence(pence)
	}
	if s.fault != wasFault || routeOf(s.choice) != was {
		s.place()
	}
}

func (s *screen) filters() fyne.CanvasObject {
	c, ref := &s.choice, s.desk.Reference()
	var groups, trusts []xwidget.Option
	for _, g := range ref.StaffGroupsByLabel() {
		groups = append(groups, xwidget.Option{Value: g.Code, Label: g.Label})
	}
	for _, o := range ref.LocalOrganisations() {
		if o.Until.IsZero() || o.Code == c.Org {
			trusts = append(trusts, xwidget.Option{Value: o.Code, Label: ref.OrganisationName(o.Code)})
		}
	}
	slices.SortFunc(trusts, func(a, b xwidget.Option) int { return cmp.Compare(a.Label, b.Label) })
	who := []fyne.CanvasObject{s.oneOf(164, "Staff group", "All staff groups", &c.Group, groups)}
	if s.desk.Me().SeesSeveralTrusts() || c.Org != "" {
		who = append(who, s.oneOf(204, "Trust", "All trusts", &c.Org, trusts))
	}
	s.from, s.to = s.day(c.From), s.day(c.To)
	when := []fyne.CanvasObject{
		standing.SelectedOnly(s.desk, len(c.Arrivals), ui.To(ui.PageCohort)),
		xwidget.Prefixed(310, "Arriving from", &s.from.TextField), xwidget.Prefixed(268, "Before", &s.to.TextField),
	}
	return xwidget.NewFilterBar(slices.Concat(when, who, s.limits())...)
}

func (s *screen) day(value core.Date) *xwidget.DateField {
	f := xwidget.NewDateField(nil)
	f.Now, f.Placeholder = s.desk.Now, "Any date"
	f.SetValue(ui.DayOf(value))
	normalise := f.OnBlur
	f.OnDate = func(time.Time) { s.read() }
	f.OnBlur = func() {
		normalise()
		s.read()
	}
	return f
}

func (s *screen) oneOf(width float32, question, all string, part *string, options []xwidget.Option) fyne.CanvasObject {
	f := xwidget.Named(question, xwidget.NewSelect(all, append([]xwidget.Option{{Label: all}}, options...), func(o xwidget.Option) {
		*part = o.Value
		s.place()
	}))
	f.SetValue(*part)
	return xwidget.Sized(width, f)
}

func (s *screen) limits() []fyne.CanvasObject {
	s.miles, s.rent = xwidget.NewNumberField(1, measure.WholeMiles(maxKM)), xwidget.NewMoneyField("")
	s.miles.Suffix, s.miles.Placeholder, s.rent.Placeholder = "miles", "Any", "Cap"
	s.showLimits()
	s.miles.OnBlur, s.rent.OnBlur = s.read, s.read
	return []fyne.CanvasObject{xwidget.Prefixed(192, "Within", &s.miles.TextField), xwidget.Prefixed(220, "Maximum rent £", &s.rent.TextField)}
}

func (s *screen) showLimits() {
	if s.choice.WithinKM > 0 {
		s.miles.SetValue(measure.WholeMiles(s.choice.WithinKM))
	}
	if s.choice.MaxWeek > 0 {
		s.rent.SetPence(int64(s.choice.MaxWeek))
	}
}
