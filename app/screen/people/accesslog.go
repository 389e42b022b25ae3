package people

import (
	"cmp"
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
)

// accessLog is the tab that shows who was given access, and who erased or exported personal details.
type accessLog struct {
	s      *screen
	latest ui.Latest
	loaded bool
	all    accesslog.Log
	rows   []accesslog.Event

	kind, person, org *xwidget.Select
	from, to          *xwidget.DateField
	filters           *fyne.Container
	grid              *xwidget.Grid
	card              *xwidget.Card
}

func newAccessLog(s *screen) *accessLog {
	t := &accessLog{s: s}
	kinds := []xwidget.Option{{Label: "All types"}}
	for _, k := range accesslog.Kinds() {
		kinds = append(kinds, xwidget.Option{Value: string(k), Label: k.Label()})
	}
	chose := func(xwidget.Option) { s.chose() }
	t.kind, t.person, t.org = xwidget.Named("Type", xwidget.NewSelect("All types", kinds, chose)),
		xwidget.Named("Person", xwidget.NewSelect("Everyone", nil, chose)),
		xwidget.Named("Organisation", xwidget.NewSelect("All organisations", nil, chose))
	t.from, t.to = xwidget.NewDateField(func(time.Time) { s.chose() }), xwidget.NewDateField(func(time.Time) { s.chose() })
	t.from.Now, t.to.Now = s.desk.Now, s.desk.Now
	fields := []fyne.CanvasObject{xwidget.Sized(150, t.kind), xwidget.Sized(180, t.person)}
	if !s.desk.Me().OneTrust {
		fields = append(fields, xwidget.Sized(200, t.org))
	}
	fields = append(fields, xwidget.Prefixed(258, "From", &t.from.TextField), xwidget.Prefixed(240, "To", &t.to.TextField))
	t.filters = xwidget.Stack(xwidget.NewFilterBar(fields...))
	t.grid = xwidget.NewTwoLineGrid([]xwidget.Column[accesslog.Event]{
		{Title: "When", Width: 170, Cell: func(e accesslog.Event) xwidget.Cell {
			return xwidget.Cell{Text: e.At.Date().Long(), Secondary: e.At.Time().In(core.London).Format("15:04")}
		}},
		{Title: "What happened", Flex: 3, Cell: func(e accesslog.Event) xwidget.Cell {
			return xwidget.Cell{Text: e.What, Secondary: "By " + e.By}
		}},
		{Title: "About", Flex: 1, HideBelow: 560, Cell: func(e accesslog.Event) xwidget.Cell {
			return xwidget.Cell{Text: e.About, Secondary: e.OrgName}
		}},
	}, xwidget.RowsOf(&t.rows))
	t.grid.OnActivated = t.open
	t.card = xwidget.NewPlainCard(t.grid)
	return t
}

// load reads the log, if its tab is shown.
func (t *accessLog) load() {
	if t.s.view != viewLog {
		return
	}
	ui.Load(t.s.desk.Work(), &t.latest, func(ctx context.Context) (accesslog.Log, error) {
		return accesslog.Read(ctx, t.s.data)
	}, func(log accesslog.Log, err error) {
		t.all, t.loaded = log, err == nil
		switch {
		case t.s.view != viewLog:
		case err != nil:
			t.s.put(xwidget.VBox(0, ui.Failure(err, t.load)))
		default:
			t.offerChoices()
			t.s.fill()
		}
	})
}

// offerChoices lists the people and organisations that are in the log.
func (t *accessLog) offerChoices() {
	people, orgs := map[string]string{}, map[string]string{}
	for _, e := range t.all {
		people[e.ByID.String()], people[e.AboutID.String()], orgs[e.Org] = e.By, e.About, e.OrgName
	}
	delete(people, core.ID{}.String())
	delete(orgs, "")
	options := func(all string, labels map[string]string) (list []xwidget.Option) {
		for value, label := range labels {
			list = append(list, xwidget.Option{Value: value, Label: label})
		}
		slices.SortFunc(list, func(a, b xwidget.Option) int {
			return cmp.Or(cmp.Compare(a.Label, b.Label), cmp.Compare(a.Value, b.Value))
		})
		return slices.Insert(list, 0, xwidget.Option{Label: all})
	}
	t.person.SetOptions(options("Everyone", people))
	t.org.SetOptions(options("All organisations", orgs))
}

func (t *accessLog) filter() accesslog.Filter {
	date := func(f *xwidget.DateField) core.Date {
		if day, err := f.Value(); err == nil && !day.IsZero() {
			return core.DateOf(day)
		}
		return 0
	}
	person, _ := core.ParseID(t.person.Value()) // zero is everyone
	return accesslog.Filter{Kind: accesslog.Kind(t.kind.Value()), Person: person, Org: t.org.Value(), From: date(t.from), To: date(t.to)}
}

func (t *accessLog) clearFilters() {
	for _, choice := range []*xwidget.Select{t.kind, t.person, t.org} {
		choice.SetValue("")
	}
	t.from.SetValue(time.Time{})
	t.to.SetValue(time.Time{})
	t.s.chose()
}

// head selects the rows, and returns the line under the title with the actions.
func (t *accessLog) head() (subtitle string, actions []fyne.CanvasObject) {
	if t.rows = t.all.Where(t.filter()); len(t.rows) == 0 {
		return "Changes to access, erasures and exports", nil
	}
	return plural.Count(len(t.rows), "event", "events") + ", newest first",
		append(actions, xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Export", t.export))
}

func (t *accessLog) show() fyne.CanvasObject {
	t.grid.Reload()
	switch {
	case !t.loaded:
		return xwidget.Middle(xwidget.NewText(xwidget.Muted, "Loading the access log…"))
	case len(t.rows) == 0:
		return xwidget.Middle(xwidget.NewEmptyState(look.IconFind, "No events found", "Check the filters and the dates.",
			xwidget.NewButton(xwidget.Secondary, "Show all events", t.clearFilters)))
	}
	return t.card
}

// open shows an event in full, because its row may be cut short.
func (t *accessLog) open(i int) {
	if i < 0 || i >= len(t.rows) {
		return
	}
	e, content := t.rows[i], xwidget.VBox(look.Space16)
	for _, part := range [][2]string{
		{"What happened", e.What + "."},
		{"When", e.At.String()},
		{"Done by", e.By + ", on computer " + e.Computer.String()[:8]},
		{"About", e.About},
		{"Organisation", e.OrgName},
	} {
		if part[1] != "" {
			content.Add(xwidget.VBox(2, xwidget.NewText(xwidget.Strong, part[0]), xwidget.NewText(xwidget.Body, part[1])))
		}
	}
	t.s.desk.Dialog(e.Kind.Label(), content, ui.Verb{Text: "Close", Kind: xwidget.Secondary})
}

func (t *accessLog) export() {
	log := accesslog.Log(t.rows)
	save := func(format string) func() bool {
		return func() bool {
			t.save(log, format)
			return true
		}
	}
	t.s.desk.Dialog("Export the access log", xwidget.NewText(xwidget.Body, "The file will contain the "+
		plural.Count(len(log), "event", "events")+" shown. It includes members’ names, so keep it private."),
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: "Save as CSV", Kind: xwidget.Secondary, Do: save("csv")},
		ui.Verb{Text: "Save for Excel", Kind: xwidget.Primary, Do: save("xlsx")})
}

func (t *accessLog) save(log accesslog.Log, format string) {
	desk := t.s.desk
	write := log.Writer(format, report.SystemOf(desk.Me()), desk.Now())
	file := ui.FileToSave{Title: "Save the access log", Name: "access-log-" + t.s.today().String() + "." + format, What: "The access log"}
	file.Save(desk, func(ctx context.Context, path string) error {
		return ui.WriteExport(ctx, desk, log.Export(), path, file.What, write)
	})
}

func accessLogHelp() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "What is listed", Body: "The log lists invitations, computers, roles, guardians, approvals and erasures. " +
			"It also lists each time someone saved personal details to a file. Select a row to read it in full."},
		{Heading: "What is not listed", Body: "The log never shows concerns, incidents or stopped placements, and never names an " +
			"arrival. It does not record who has looked at a page."},
		{Heading: "Who can see it", Body: "Coordinators and registrars can see the log. Nobody can change or delete an event. " +
			"Events from another computer appear once that computer has shared its changes."},
	}
}
