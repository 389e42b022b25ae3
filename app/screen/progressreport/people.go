package progressreport

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/progress"
)

// Lists other than those of the people who missed a step.
const (
	listLeavers = "left"
	listWorkers = "msw"
)

// peopleList is the page of the people behind one figure.
type peopleList struct {
	desk   ui.Desk
	data   Data
	route  ui.Route
	latest ui.Latest
	named
	shown []*support.Person

	header     *xwidget.PageHeader
	who, trust *xwidget.Select
	grid       *xwidget.Grid
	body       *fyne.Container
	card, root fyne.CanvasObject
}

type named struct {
	arrived
	progress *progress.Progress
	names    map[core.ID]string
}

// Content builds the page and begins to load it.
func (l *peopleList) Content() fyne.CanvasObject {
	back := xwidget.NewButton(xwidget.Secondary, "Back to Progress", func() { l.desk.Go(l.route.Set("who", "").Set("org", "")) })
	l.who, l.trust = l.choice("People to show", "who"), l.choice("Trust", "org")
	filters := []fyne.CanvasObject{xwidget.NewFilterBar(xwidget.Sized(280, l.who), xwidget.Sized(280, l.trust))}
	columns := []xwidget.Column[*support.Person]{
		{Title: "Name", Bold: true, Flex: 1.4, Text: func(p *support.Person) string { return l.names[p.Arrival] }},
		{Title: "Trust", Text: func(p *support.Person) string { return l.progress.Name(p.Org) }},
		{Title: "Arrived", HideBelow: 640, Text: func(p *support.Person) string { return p.Landed.Long() }},
		{Title: "Record", Text: recordWords},
	}
	if l.route.Get("who") == listWorkers {
		filters = nil
		columns[1].Title, columns[1].Text = "Registration", func(p *support.Person) string { return p.Stage.Label() }
	} else if l.desk.Me().OneTrust {
		filters[0] = xwidget.NewFilterBar(xwidget.Sized(280, l.who))
		columns = slices.Delete(columns, 1, 2)
	}
	l.header = xwidget.NewPageHeader(l.title(), "", back)
	l.grid = xwidget.NewGrid(columns, xwidget.RowsOf(&l.shown))
	l.grid.Empty = muted("There is nobody in this list.")
	l.grid.OnActivated = func(row int) { l.desk.Go(ui.ToID(ui.PageArrival, l.shown[row].Arrival)) }
	l.card, l.body = xwidget.NewPlainCard(l.grid), xwidget.Stack(muted("Loading…"))
	l.root = xwidget.NewTablePage(l.header, nil, l.body, filters...)
	l.Reload(core.Change{})
	return l.root
}

func (l *peopleList) title() string {
	switch l.route.Get("who") {
	case listWorkers:
		return "Medical support workers"
	case listLeavers:
		return "Who has left"
	}
	return "Who missed out"
}

func recordWords(p *support.Person) string {
	switch {
	case !p.Left.IsZero():
		return "Left on " + p.Left.Long()
	case p.Closed:
		return "Closed"
	}
	return "Open"
}

func (l *peopleList) choice(question, key string) *xwidget.Select {
	return xwidget.Named(question, xwidget.NewSelect(question, nil, func(o xwidget.Option) {
		l.route = l.route.Set(key, o.Value)
		l.desk.Replace(l.route)
		l.grid.Select(-1)
		l.show()
	}))
}

// Reload reads the people again.
func (l *peopleList) Reload(core.Change) {
	now, route, roles := l.desk.Now(), l.route, l.desk.Me().Roles
	ui.Load(l.desk.Work(), &l.latest, func(ctx context.Context) (n named, err error) {
		if !visibility.Figures.OpenTo(roles) {
			return n, visibility.Figures.Refusal()
		}
		if n.progress, err = progress.Read(ctx, l.data, now); err != nil {
			return n, err
		}
		if n.arrived, err = readArrived(ctx, l.data, n.progress, route); err != nil {
			return n, err
		}
		filter := guests.ArrivalFilter{Closed: true}
		if route.Get("who") != listWorkers {
			filter.From, filter.To = n.cover.Landed.From, n.cover.Landed.To
		}
		rows, err := l.data.Arrivals(ctx, filter)
		n.names = map[core.ID]string{}
		for i := range rows {
			n.names[rows[i].Arrival] = cmp.Or(rows[i].Name, "Name not available")
		}
		return n, err
	}, func(n named, err error) {
		if err != nil {
			l.body.Objects[0] = xwidget.VBox(0, ui.Failure(err, func() { l.Reload(core.Change{}) }))
			l.root.Refresh()
			return
		}
		l.named, l.body.Objects[0] = n, l.card
		l.fillChoices()
		l.show()
	})
}

func (l *peopleList) fillChoices() {
	var lists []xwidget.Option
	for _, step := range l.steps() {
		lists = append(lists, xwidget.Option{Value: step.Key, Label: "Not recorded: " + step.Label})
	}
	l.who.SetOptions(append(lists, xwidget.Option{Value: listLeavers, Label: "Left their job"}))
	l.who.SetValue(l.route.Get("who"))
	trusts := []xwidget.Option{{Label: "All trusts"}}
	for _, org := range l.orgs() {
		trusts = append(trusts, xwidget.Option{Value: org, Label: l.progress.Name(org)})
	}
	l.trust.SetOptions(trusts)
	l.trust.SetValue(l.route.Get("org"))
}

func (l *peopleList) show() {
	who, org := l.route.Get("who"), l.route.Get("org")
	scope := " who arrived " + arrivedWords(l.cover.Landed)
	switch who {
	case listWorkers:
		l.shown, scope = l.own.SupportWorkers(), " at your trust"
	case listLeavers:
		l.shown = l.cover.People().At(org).Leavers()
	default:
		l.shown = l.dueFor(who).At(org).With(who, support.Missed)
	}
	if who == support.Mentor && !l.progress.Leads(org) {
		scope += ". You can only see wishes for a mentor at your own trust"
	}
	l.header.SetTitle(l.title(), plural.Count(len(l.shown), "person", "people")+scope+". Do not share this list.")
	l.grid.Reload()
	l.root.Refresh()
}
