package arrivallist

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
)

// showEmpty says why nobody is listed.
func (s *screen) showEmpty() {
	switch f := s.filter(); {
	case !s.leads():
		s.putEmpty("You are not supporting anyone yet", "People will appear here when a lead assigns you as their pastoral contact.", nil)
	case f.Text != "" || !f.Lead.IsZero() || f.WithoutBed || isGroup(string(f.Group)):
		s.putEmpty("No matching arrivals", "Try a different search, or remove a filter.",
			s.buttonTo("Show everyone", withPeriod(ui.To(ui.PageArrivals), everyone)))
	case f.Group == roster.InNeed:
		s.putEmpty("Nobody needs anything now", "People will appear here if something is missing or late.", nil)
	default:
		route := s.route
		read := func(ctx context.Context) (roster.List, error) {
			return s.data.Roster(ctx, roster.Filter{Group: roster.Landing, Org: f.Org, Closed: true})
		}
		ui.Load(s.desk.Work(), &s.emptyLoad, read, func(all roster.List, err error) {
			switch {
			case len(s.shown) > 0 || s.route != route: // the page has moved on
			case err != nil:
				s.put(ui.Failure(err, s.load))
			default:
				s.offerOthers(all.People)
			}
		})
	}
}

// offerOthers leads from an empty period to the people outside it, who are in order of landing.
func (s *screen) offerOthers(all []*roster.Person) {
	title := "Nobody is arriving in this period"
	if periodOf(s.route) == expectedAndStaying {
		title = "Nobody is expected or staying"
	}
	day := core.DateOf(s.desk.Now())
	expected := slices.DeleteFunc(slices.Clone(all), func(p *roster.Person) bool { return p.Closed || p.Lands.Date() < day })
	switch {
	case len(all) == 0:
		s.putEmpty("No arrivals yet", "Import a file, paste rows from a spreadsheet or add people one at a time. You can then find rooms for them.",
			xwidget.NewButton(xwidget.Secondary, "Import a file", s.importFile))
	case len(expected) == 0:
		s.putEmpty(title, plural.Count(len(all), "past or closed arrival is", "past or closed arrivals are")+" not shown.",
			s.buttonTo("Show past and closed arrivals", withPeriod(s.route, everyone).SetFlag("closed", true)))
	default:
		next := "The next arrival is on " + expected[0].Lands.Date().Long() + "."
		s.putEmpty(title, plural.Count(len(expected), "person is", "people are")+" expected. "+next,
			s.buttonTo("Show who is expected and staying", withPeriod(s.route, expectedAndStaying)))
	}
}

func (s *screen) putEmpty(title, advice string, action fyne.CanvasObject) {
	s.put(xwidget.NewCard(xwidget.NewEmptyState(look.IconArrivals, title, advice, action)))
}

func (s *screen) buttonTo(label string, to ui.Route) *xwidget.Button {
	return xwidget.NewButton(xwidget.Secondary, label, func() { s.desk.Go(to) })
}
