package volunteering

import (
	"context"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// finder is a lead's view: who offers what, for an arrival or for nobody in particular yet.
type finder struct {
	s       *screen
	latest  ui.Latest
	one     ui.Latest
	rows    []volunteers.OfferRow
	loaded  bool
	f       volunteers.OfferFilter
	arrival *arrivals.ArrivalDetail

	kind     *xwidget.Select
	language *xwidget.Select
	on       *xwidget.DateField
	near     *xwidget.TextField
	full     *xwidget.Chip
	filters  fyne.CanvasObject
	whom     *fyne.Container
	grid     *xwidget.Grid
	card     fyne.CanvasObject
	body     *fyne.Container
}

func newFinder(s *screen) *finder {
	f := &finder{s: s, f: filterOf(s.route)}
	return f
}

// filterOf reads a route's parameters. It ignores malformed values.
func filterOf(r ui.Route) volunteers.OfferFilter {
	f := volunteers.OfferFilter{Language: r.Get("language"), Outcode: r.Get("near"), OpenOnly: r.Get("full") != "yes", Limit: maxRows}
	if k, err := core.ParseOfferKind(r.Get("kind")); err == nil {
		f.Kind = &k
	}
	if d, err := core.ParseDate(r.Get("on")); err == nil {
		f.On = d
	}
	return f
}

// page lays the view out: choices above, the list in what is left.
func (f *finder) page() fyne.CanvasObject {
	if f.grid == nil {
		f.build()
	}
	f.s.header.SetTitle(f.title())
	over := f.s.tabs
	if !f.s.route.GetID("arrival").IsZero() {
		over = f.whom
	}
	return xwidget.NewTablePage(f.s.header, over, f.body, f.filters)
}

func (f *finder) build() {
	kinds := []xwidget.Option{{Value: "", Label: "Any type"}}
	for _, k := range core.OfferKinds() {
		kinds = append(kinds, xwidget.Option{Value: k.String(), Label: k.Label()})
	}
	f.kind = xwidget.Named("Type of help", xwidget.NewSelect("Any type", kinds, func(xwidget.Option) { f.changed() }))
	languages := []xwidget.Option{{Value: "", Label: "Any language"}}
	for _, l := range f.s.desk.Reference().Languages() {
		languages = append(languages, xwidget.Option{Value: l.Code, Label: l.Name})
	}
	f.language = xwidget.Named("Language", xwidget.NewSelect("Any language", languages, func(xwidget.Option) { f.changed() }))
	f.on = xwidget.NewDateField(func(time.Time) { f.changed() })
	f.on.Now = f.s.desk.Now
	f.near = xwidget.NewTextField("Any")
	f.near.MaxLength = 4
	f.near.OnChanged = func(string) { f.changed() }
	f.full = xwidget.NewChip(look.IconEye, "Include full offers", func(bool) { f.changed() })
	f.filters = xwidget.NewFilterBar(xwidget.Sized(200, f.kind), xwidget.Sized(164, f.language),
		xwidget.Prefixed(310, "Available on", &f.on.TextField), xwidget.Prefixed(194, "Postcode area", f.near), f.full)
	f.fill()

	f.grid = xwidget.NewTwoLineGrid(f.columns(), xwidget.RowsOf(&f.rows))
	f.grid.OnActivated = func(i int) {
		if i < len(f.rows) {
			f.s.desk.Go(f.offerRoute(f.rows[i]))
		}
	}
	f.card = xwidget.NewPlainCard(f.grid)
	f.whom = xwidget.VBox(look.Space8)
	f.body = container.NewStack(xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading…")))
}

// fill shows the choices in the fields.
func (f *finder) fill() {
	f.kind.SetValue("")
	if f.f.Kind != nil {
		f.kind.SetValue(f.f.Kind.String())
	}
	f.language.SetValue(f.f.Language)
	f.on.SetValue(ui.DayOf(f.f.On))
	f.near.SetText(f.f.Outcode)
	f.full.SetOn(!f.f.OpenOnly)
}

// changed stores the filters in the route, so that Back returns to them, and reloads.
func (f *finder) changed() {
	f.f.Kind = nil
	if k, err := core.ParseOfferKind(f.kind.Value()); err == nil {
		f.f.Kind = &k
	}
	f.f.Language, f.f.Outcode, f.f.OpenOnly = f.language.Value(), strings.TrimSpace(f.near.Text()), !f.full.On
	f.f.On = 0
	if t, err := f.on.Value(); err == nil {
		f.f.On = ui.DateOf(t)
	}
	f.saveRoute()
	f.search()
}

func (f *finder) saveRoute() {
	s, full := f.s, ""
	if !f.f.OpenOnly {
		full = "yes"
	}
	s.route = s.route.Set("kind", f.kind.Value()).Set("language", f.f.Language).Set("on", f.f.On.String()).Set("near", f.f.Outcode).Set("full", full)
	s.desk.Replace(s.route)
}

// load reads the arrival, then the offers.
func (f *finder) load() {
	id := f.s.route.GetID("arrival")
	if id.IsZero() {
		f.search()
		return
	}
	ui.Load(f.s.desk.Work(), &f.one, func(ctx context.Context) (arrivals.ArrivalDetail, error) { return f.s.data.ArrivalDetail(ctx, id) },
		func(a arrivals.ArrivalDetail, err error) {
			if err != nil {
				f.fail(err)
				return
			}
			first := f.arrival == nil
			f.arrival = &a
			if first && f.s.route.Get("kind") == "" && f.s.route.Get("on") == "" {
				f.preset()
			}
			f.showWhom()
			f.search()
		})
}

func (f *finder) lacksPickup() bool {
	a := f.arrival
	return a != nil && (!a.HasPickup || a.PickupGap.Kind == core.GapPickup) && !a.PickupArranged && a.Airport != "" && core.LandedBy(a.At).Time().After(f.s.desk.Now())
}

// preset chooses what the arrival lacks first: somebody at the airport, then a buddy.
func (f *finder) preset() {
	a := f.arrival
	kind := core.OfferBuddy
	switch {
	case f.lacksPickup():
		kind, f.f.On = core.OfferPickup, a.At.Date()
	case a.HasBuddy:
		return
	}
	f.f.Kind = &kind
	f.fill()
	f.saveRoute()
}

// search asks for the offers that match.
func (f *finder) search() {
	asked := f.f
	if f.arrival != nil {
		asked.Begins = f.arrival.At.Date()
	}
	if f.arrival != nil && asked.Kind != nil && *asked.Kind == core.OfferPickup {
		asked.Airport = f.arrival.Airport
	}
	ui.Load(f.s.desk.Work(), &f.latest, func(ctx context.Context) ([]volunteers.OfferRow, error) { return f.s.data.Offers(ctx, asked) },
		func(rows []volunteers.OfferRow, err error) {
			if err != nil {
				f.fail(err)
				return
			}
			f.rows, f.loaded = rows, true
			if len(rows) == 0 {
				f.put(f.none())
			} else {
				f.put(f.card)
			}
			f.grid.Reload()
			if f.s.view == viewFind {
				f.s.header.SetTitle(f.title())
			}
		})
}

func (f *finder) put(o fyne.CanvasObject) {
	if len(f.body.Objects) == 1 && f.body.Objects[0] == o {
		return
	}
	f.body.Objects = []fyne.CanvasObject{o}
	f.body.Refresh()
}

func (f *finder) fail(err error) {
	f.put(ui.Failure(err, f.load))
}

// title returns the page's title and subtitle.
func (f *finder) title() (title, line string) {
	title, line = "All offers", "Help offered by volunteers"
	switch n := len(f.rows); {
	case !f.loaded:
	case n >= maxRows:
		line = "Showing the first " + plural.Number(n) + " offers. Select a type of help or a date to narrow the list."
	case n > 0:
		line = plural.Count(n, "offer found", "offers found")
	default:
		line = "No offers found"
	}
	if a := f.arrival; a != nil {
		title = "Offers of help for " + a.Name
		verb := "Lands "
		if a.Airport == "" {
			verb = "Arrival on "
		} else if core.LandedBy(a.At).Time().Before(f.s.desk.Now()) {
			verb = "Landed "
		}
		line = verb + core.LandingInFull(a.At) + " " + a.Airport + " · " + lower(line)
		if wish := a.Personal.VolunteerWish(); wish != "" {
			line += " · Their wish: “" + wish + "”"
		}
	}
	return title, line
}
