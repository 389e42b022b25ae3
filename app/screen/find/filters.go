package find

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// filters is the line of search criteria. It reports every change at once.
type filters struct {
	s   *screen
	bar *xwidget.FilterBar

	arrive, leave *xwidget.DateField
	leaveField    *xwidget.Field
	near          *xwidget.Lookup
	within        *xwidget.Select
	sleeps        *xwidget.Select
	rent          *xwidget.MoneyField
	bathroom      *xwidget.Chip
	chips         map[core.Features]*xwidget.Chip
}

// commonFeatures come before the others.
var commonFeatures = []core.Features{core.Desk, core.Lock}

// distances have kilometres as their values, as routes do.
var distances = []xwidget.Option{
	{Value: "5", Label: "Within 3 miles"},
	{Value: "10", Label: "Within 6 miles"},
	{Value: "20", Label: "Within 12 miles"},
	{Value: "40", Label: "Within 25 miles"},
	{Value: anything, Label: "Any distance"},
}

func newFilters(s *screen) *filters {
	f := &filters{s: s, chips: map[core.Features]*xwidget.Chip{}}
	f.arrive, f.leave = xwidget.NewDateField(f.arriveOn), xwidget.NewDateField(f.leaveOn)
	f.arrive.Now, f.leave.Now = s.desk.Now, s.desk.Now
	f.arrive.Chars, f.leave.Chars = 0, 0 // as wide as their columns
	f.near = xwidget.NewLookup("Hospital, town or postcode", f.suggest, func(o xwidget.Option) {
		c := s.c
		c.Near = o.Value
		f.setWithin(o.Value != "")
		s.changed(c)
	})
	f.near.Hint, f.near.None = "Enter a hospital, town, postcode or airport.", "No places found. Try entering the first "+
		"part of the postcode."
	f.within = xwidget.Named("Distance", xwidget.NewSelect("Distance", distances, func(o xwidget.Option) {
		c := s.c
		c.within = criteriaOf(s.route.Set("within", o.Value)).within
		s.changed(c)
	}))
	f.sleeps = newSleepsFilter(s)
	f.rent = xwidget.NewMoneyField("a week")
	f.rent.Prefix, f.rent.Placeholder = "Up to £", "any"
	xwidget.Named("Highest weekly rent", f.rent)
	f.rent.OnChanged = f.rentTyped
	f.bathroom = xwidget.NewChip(look.IconBath, "Own bathroom", func(on bool) {
		c := s.c
		c.bathroom = core.BathroomUnknown
		if on {
			c.bathroom = core.BathroomPrivate
		}
		s.changed(c)
	})
	for _, feature := range core.AllFeatures() {
		f.chips[feature] = xwidget.NewChip(listing.FeatureIcon(feature), listing.FeatureLabel(feature), func(on bool) {
			c := s.c
			c.features &^= feature
			if on {
				c.features |= feature
			}
			s.changed(c)
		})
	}
	f.leaveField = xwidget.NewField("Leaving date", "", f.leave)
	f.bar = xwidget.NewFilterBar(f.inOrder()...)
	f.bar.Always = 3
	f.show(s.c)
	return f
}

// show fills the fields without calling back.
func (f *filters) show(c criteria) {
	f.arrive.SetValue(ui.DayOf(c.Dates.From))
	f.leave.SetValue(ui.DayOf(c.Dates.To))
	f.bound(c.Dates)
	chosen := xwidget.Option{}
	if place, ok := listing.Place(f.s.desk.Reference(), c.Near); ok {
		chosen = optionOf(place)
		chosen.Value = c.Near
	}
	f.near.SetChosen(chosen)
	f.within.SetValue(numberOr(int64(c.within)))
	f.setWithin(chosen.Value != "")
	f.sleeps.Selected = max(c.sleeps-1, 0)
	f.sleeps.Refresh()
	if c.maxWeek == 0 {
		f.rent.SetText("")
	} else {
		f.rent.SetPence(int64(c.maxWeek))
	}
	f.rent.SetInvalid(false)
	f.bathroom.SetOn(c.bathroom == core.BathroomPrivate)
	for feature, chip := range f.chips {
		chip.SetOn(c.features.Has(feature))
	}
	f.bar.Refresh()
}

// inOrder returns the filters, the most used first.
func (f *filters) inOrder() []fyne.CanvasObject {
	all := []fyne.CanvasObject{
		xwidget.Sized(200, xwidget.NewField("Arrival date", "", f.arrive)), xwidget.Sized(210, f.leaveField),
		xwidget.Sized(290, xwidget.NewField("Near", "", f.near)), xwidget.Sized(166, f.within),
		xwidget.Sized(206, f.rent), xwidget.Sized(146, f.sleeps), f.bathroom,
	}
	for _, feature := range slices.Concat(commonFeatures, core.AllFeatures()) {
		if chip := fyne.CanvasObject(f.chips[feature]); !slices.Contains(all, chip) {
			all = append(all, chip)
		}
	}
	return all
}

// bound keeps the day of leaving after that of arriving, and says how many nights lie between.
func (f *filters) bound(dates core.Range) {
	f.leave.Min = (core.DateOf(f.s.desk.Now()) + 1).Time()
	if !dates.From.IsZero() {
		f.leave.Min = dates.From.Time().AddDate(0, 0, 1)
	}
	f.leaveField.Label = "Leaving date"
	if dates.Valid() {
		f.leaveField.Label = "Leaving date (" + plural.Count(dates.Nights(), "night", "nights") + ")"
	}
	f.leaveField.Refresh()
}

// arriveOn sets the first night. If the leaving date no longer fits, it moves too and keeps the number of nights.
func (f *filters) arriveOn(t time.Time) {
	c := f.s.c
	was := c.Dates
	c.Dates.From = ui.DateOf(t)
	if was.Valid() && !t.IsZero() && c.Dates.From >= was.To {
		c.Dates.To = c.Dates.From + core.Date(was.Nights())
		f.leave.SetValue(c.Dates.To.Time())
	}
	f.bound(c.Dates)
	f.s.changed(c)
}

func (f *filters) leaveOn(t time.Time) {
	c := f.s.c
	c.Dates.To = ui.DateOf(t)
	f.bound(c.Dates)
	f.s.changed(c)
}

func (f *filters) rentTyped(text string) {
	pence, err := f.rent.Pence()
	f.rent.SetInvalid(err != nil && text != "")
	c := f.s.c
	c.maxWeek = core.Pence(pence)
	if err != nil {
		c.maxWeek = 0
	}
	if c.maxWeek != f.s.c.maxWeek {
		f.s.changed(c)
	}
}

// setWithin lets a distance be chosen where there is a place.
func (f *filters) setWithin(place bool) {
	if place {
		f.within.Enable()
	} else {
		f.within.Disable()
	}
}

// suggest returns the places that match a text; before one types, the local workplaces.
func (f *filters) suggest(typed string) []xwidget.Option {
	ref := f.s.desk.Reference()
	var options []xwidget.Option
	if typed == "" {
		sites, local := ref.SitesLocalFirst(f.s.desk.Me().Org)
		for _, site := range sites[:local] {
			options = append(options, optionOf(assets.Place{Kind: assets.PlaceSite, Code: site.Code, Name: site.Name}))
		}
		return options
	}
	for _, place := range ref.FindPlace(typed) {
		option := optionOf(place)
		if site, ok := ref.Site(place.Code); ok {
			option.Note = site.Postcode // many hospitals share a name
		}
		options = append(options, option)
	}
	return options
}

var placeKinds = map[assets.PlaceKind]string{
	assets.PlaceSite: "Workplace", assets.PlaceTown: "Town", assets.PlaceAirport: "Airport", assets.PlaceOutcode: "Postcode area",
}

func optionOf(p assets.Place) xwidget.Option {
	return xwidget.Option{Value: p.Code, Label: listing.PlaceName(p), Note: placeKinds[p.Kind]}
}
