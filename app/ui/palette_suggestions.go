package ui

import (
	"slices"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// How much each kind of suggestion counts.
const (
	jobWeight  = 1
	pageWeight = 0.9
	helpWeight = 0.6
)

// suggestions is what the palette offers for words that are not a name: jobs, pages and help.
type suggestions struct {
	index    searchIndex
	commands []xwidget.Command
}

func (g *suggestions) add(c xwidget.Command, names []string, text string, weight float64) {
	g.index.Add(append(names, c.Title), text, weight)
	g.commands = append(g.commands, c)
}

func (g *suggestions) find(query string) (found []xwidget.Command) {
	for _, i := range g.index.Find(query) {
		found = append(found, g.commands[i])
	}
	return found
}

// suggestions indexes what this user can do and read.
func (s *Shell) suggestions() *suggestions {
	g, pages := &suggestions{}, s.destinations()
	for _, job := range JobsFor(s.o.Me.Roles) {
		start, ok := startOf(job.Routes, pages)
		if !ok || s.o.Me.Removed {
			continue
		}
		c := xwidget.Command{Title: job.Title, Hint: start.label, Icon: start.icon, Run: s.goes(start.route)}
		if job.Steps != "" {
			c.Run = func() { s.explain(job.Title, job.Steps, start) }
		}
		g.add(c, job.Names, job.Steps, jobWeight)
	}
	for _, c := range s.commands() {
		g.add(c, []string{c.Words}, "", pageWeight)
	}
	s.addHelp(g, pages)
	return g
}

// destinations returns the pages that the user can open by name.
func (s *Shell) destinations() (all []menuItem) {
	for _, item := range s.nav.menu {
		all = append(append(all, item.parts...), item) // a part has the more exact name
	}
	for _, a := range s.acts() {
		all = append(all, menuItem{label: a.title, icon: a.icon, route: a.route})
	}
	return all
}

// startOf returns the first of the routes that is among the pages.
func startOf(routes []string, pages []menuItem) (menuItem, bool) {
	for _, route := range routes {
		if i := slices.IndexFunc(pages, func(p menuItem) bool { return p.route.String() == route }); i >= 0 {
			return pages[i], true
		}
	}
	return menuItem{}, false
}

// recordPages has the pages about one record, by the route of the list that leads to them.
var recordPages = map[Route][]Page{
	To(PageArrivals): {PageArrival, PagePack},
	To(PageBookings): {PageBooking},
	To(PageFind):     {PageRoom},
	To(PageMyRooms):  {PageMyRooms},
}

// addHelp adds each page's help. A screen reads nothing until it is shown, so any ID will do for a record.
func (s *Shell) addHelp(g *suggestions, pages []menuItem) {
	added := map[HelpSection]bool{}
	for _, start := range pages {
		sections := s.helpAt(start.route)
		for _, page := range recordPages[start.route] {
			sections = append(sections, s.helpAt(ToID(page, core.ID{1}))...)
		}
		for _, section := range sections {
			if added[section] {
				continue
			}
			added[section] = true
			show := func() { s.explain(section.Heading, section.Body, start) }
			g.add(xwidget.Command{Title: section.Heading, Hint: "Help: " + start.label, Icon: look.IconHelp, Run: show}, nil, section.Body, helpWeight)
		}
	}
}

func (s *Shell) helpAt(r Route) []HelpSection {
	maker, ok := s.o.Makers[r.Page]
	if !ok {
		return nil
	}
	if helper, ok := maker(s, r).(Helper); ok {
		return helper.Help()
	}
	return nil
}

// explain says what to do, and offers the page. It does not go there yet, because the right record may be open already.
func (s *Shell) explain(title, steps string, start menuItem) {
	s.Ask(Question{Title: title, Body: steps, Verb: "Go to " + start.label, Keep: "Close"}, s.goes(start.route))
}
