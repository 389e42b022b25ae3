package arrivals

import (
	"slices"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/written"
)

// matching returns the people who fit a route's search and lead.
func matching(people []today.Person, teams starters, r ui.Route) []today.Person {
	words, lead := strings.Fields(written.Fold(r.Get("text"))), r.GetID("lead")
	holds := func(texts ...string) bool {
		text := written.Fold(strings.Join(texts, " "))
		return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
	}
	return slices.DeleteFunc(people, func(p today.Person) bool {
		team := teams[p.Arrival]
		found := holds(p.Name, p.Airport, p.Flight, strings.ReplaceAll(p.Flight, " ", "")) || holds(team.Manager.Name)
		return !found || !lead.IsZero() && team.Lead.Person != lead
	})
}

func (s *gaps) searching() bool { return s.leads() && strings.TrimSpace(s.route.Get("text")) != "" }

// narrow applies a new search or lead. The first one has to read everyone's team.
func (s *gaps) narrow(to ui.Route) {
	s.route = to
	if s.teams == nil {
		s.load()
	} else {
		s.searchAllDates()
	}
	s.show()
	s.remember()
}

// searchAllDates repeats the search outside the period, to find someone such as a guest who is already staying.
func (s *gaps) searchAllDates() {
	if !s.searching() {
		return
	}
	if s.allDates == nil {
		s.allDates = newList(s.desk, s.data, s.route)
		s.allDates.build()
		s.allDates.grid.OnSort = func(string, bool) { s.searchAllDates() }
		s.allDates.rows.Changed = s.show
		s.allDates.rows.Failed = func(err error) { s.put(ui.Failure(err, s.load)) }
		heading := xwidget.Bar(xwidget.NewText(xwidget.Strong, "Results for all landing dates"))
		s.allDates.card = xwidget.NewPlainCard(xwidget.Frame(xwidget.Edges{Top: heading}, s.allDates.grid))
	}
	list := s.allDates
	list.route = withPeriod(s.route, everyone).Set("sort", list.grid.Sort).SetFlag("down", list.grid.SortDescending)
	list.readRoute()
	list.travel.expire()
	list.rows.Reset()
}

// foundOnAllDates is 0 without a search.
func (s *gaps) foundOnAllDates() int {
	if s.allDates == nil || !s.searching() {
		return 0
	}
	return s.allDates.rows.Len()
}

// showsAllDates reports whether those results replace the period's, in which nobody matches.
func (s *gaps) showsAllDates() bool { return len(s.shown) == 0 && s.foundOnAllDates() > 0 }
