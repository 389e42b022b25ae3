package matching

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// waitingList shows who is waiting for help. Its route's org and recent are those of [waiting.Filter].
type waitingList struct {
	*page
	filter     waiting.Filter
	all, shown []waiting.Person
	search     *xwidget.TextField
	grid       *xwidget.Grid
	doubt      *fyne.Container
}

// Content implements [ui.Screen].
func (s *waitingList) Content() fyne.CanvasObject {
	s.filter = waiting.Filter{Org: s.route.Get("org"), Recent: s.route.Get("recent") != ""}
	s.header = xwidget.NewPageHeader("Volunteers", "",
		forms.WithSupportPageButton(s.desk, s.data, xwidget.NewButton(xwidget.Primary, "Find volunteers", s.findVolunteers))...)
	s.search, s.doubt = xwidget.NewSearchField("Search by name, trust or type of help"), xwidget.VBox(0)
	s.search.OnChanged = func(string) { s.list() }
	columns := []xwidget.Column[waiting.Person]{
		{Title: "Name", Bold: true, Text: func(p waiting.Person) string { return p.Name }},
		{Title: "Trust", HideBelow: 900, Text: s.trust},
		{Title: "Waiting for", Flex: 2, Text: awaitedWords},
		{Title: "Due", Width: 170, HideBelow: 560, Cell: dueCell},
	}
	if s.desk.Me().OneTrust {
		columns = slices.Delete(columns, 1, 2)
	}
	s.grid = xwidget.NewGrid(columns, xwidget.RowsOf(&s.shown))
	s.grid.OnActivated = func(row int) { s.open(s.shown[row]) }
	s.grid.Empty = xwidget.NewText(xwidget.Muted, "Nobody matches your search.")
	filters := []fyne.CanvasObject{xwidget.Sized(350, s.search)}
	if s.filter != (waiting.Filter{}) {
		filters = append(filters, quietButton("Show everyone who is waiting", s.goes(ui.WaitingForHelp())))
	}
	s.root = xwidget.NewTablePage(s.header, standing.VolunteerTabs(s.desk, "waiting"), s.body, xwidget.NewFilterBar(filters...), s.doubt)
	s.Reload(core.Change{})
	return s.root
}

// Reload implements [ui.Reloader].
func (s *waitingList) Reload(core.Change) {
	load(s.page, func(ctx context.Context) (waiting.List, error) { return s.data.WaitingForHelp(ctx, s.filter) }, s.show)
}

func (s *waitingList) show(found waiting.List) {
	s.all = found.People
	s.list()
	count := plural.Count(len(s.all), "person is", "people are") + " waiting for help"
	if s.filter.Recent {
		count = waiting.RecentHeadline(len(s.all))
	}
	fill(s.doubt)
	if doubt := found.Doubt(); doubt != "" {
		fill(s.doubt, xwidget.NewBanner(xwidget.BannerWarning, "", doubt))
		count = "This list may be incomplete"
	}
	s.header.SetTitle("Volunteers", dotted(count, s.desk.Reference().OrganisationName(s.filter.Org)))
	fill(s.body, xwidget.NewPlainCard(s.grid))
	if len(s.all) == 0 {
		fill(s.body, emptyCard("Nobody is on this list", "People who need a pickup or ask for help appear here from 3 weeks before they arrive.", nil))
	}
}

func (s *waitingList) list() {
	s.shown = slices.DeleteFunc(slices.Clone(s.all), func(p waiting.Person) bool {
		return !written.Holds(written.Fold(dotted(p.Name, s.trust(p), awaitedWords(p))), s.search.Text())
	})
	s.grid.Reload()
}

func (s *waitingList) trust(p waiting.Person) string {
	return assets.ShortOrgName(s.desk.Reference().OrganisationName(p.Org))
}

func awaitedWords(p waiting.Person) string {
	words := make([]string, len(p.Awaited))
	for i, h := range p.Awaited {
		words[i] = h.Label()
		if h.State != arrivals.HelpNeeded {
			words[i] += " (" + strings.ToLower(waiting.Status(h)) + ")"
		}
	}
	return dotted(words...)
}

func dueCell(p waiting.Person) xwidget.Cell {
	due := p.Awaited[0].Due
	if due < p.Today {
		return xwidget.Cell{Tag: plural.Count(int(p.Today-due), "day", "days") + " overdue", Tone: look.Warning, Order: due.Short()}
	}
	return xwidget.Cell{Text: due.Short()}
}

// findVolunteers matches everyone who needs the first kind of help on the list for which nobody is being asked.
func (s *waitingList) findVolunteers() {
	need := match.Need{Kind: core.OfferBuddy}
	for _, p := range s.shown {
		if i := slices.IndexFunc(p.Awaited, func(h arrivals.WantedHelp) bool { return h.State == arrivals.HelpNeeded }); i >= 0 {
			need.Kind = p.Awaited[i].Kind
			break
		}
	}
	s.desk.Go(ui.FindVolunteer(need).Set("org", s.filter.Org))
}

// open shows what can be done about each of a person's wishes.
func (s *waitingList) open(p waiting.Person) {
	var dismiss func()
	closing := func(buttons ...fyne.CanvasObject) fyne.CanvasObject {
		for _, b := range buttons {
			do := b.(*xwidget.Button).OnTapped
			b.(*xwidget.Button).OnTapped = func() {
				dismiss()
				do()
			}
		}
		return xwidget.Flow(look.Space8, buttons...)
	}
	content := xwidget.VBox(look.Space16)
	for _, h := range p.Awaited {
		content.Add(xwidget.VBox(look.Space8, titled(h.Label(), waiting.Detail(h)), closing(ui.WayButtons(s.desk, waiting.Ways(p.Journey, h))...)))
	}
	record := quietButton("View arrival", s.goes(ui.ToID(ui.PageArrival, p.Arrival)))
	if p.Colleague {
		record = quietButton("View colleague", s.goes(ui.To(ui.PageMatch).Set("view", "colleagues").Set("text", p.Name)))
	}
	content.Add(closing(record))
	dismiss = s.desk.Sheet(p.Name, content)
}
