//go:build trials

package app

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// counts returns each count on a page with the route that it opens: figures, and lines or buttons that start with a number.
func (d tour) counts(r ui.Route) map[string]ui.Route {
	all, line := map[string]ui.Route{}, ""
	follow := func(words string, tapped func()) {
		if d.Routes = nil; firstNumber(words) >= 0 {
			tapped()
			all[words] = d.Routes[0]
		}
	}
	uitest.Walk(d.open(r), func(o fyne.CanvasObject) {
		switch o := o.(type) {
		case *xwidget.StatTile:
			follow(o.Figure+" "+o.Label, o.OnTapped)
		case *xwidget.Link:
			if o.Hint != "" { // in the table of trusts
				follow(o.Text+" "+o.Hint, o.OnTapped)
			}
		case *xwidget.Text:
			if o.Style == xwidget.Strong {
				line = o.Content
			}
		case *xwidget.Button:
			if r.Page != ui.PageHome {
				line = o.Text
			}
			if !strings.HasPrefix(o.Text, "They ") { // “They arrived” and “They left” open a form
				follow(line, o.OnTapped)
			}
			line = ""
		}
	})
	return all
}

func TestThePagesOfTheDemoAgree(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.untilItSays("Leave the demo")

	agenda, err := d.store.Agenda(t.Context(), today.Query{Summary: true})
	expect.NoError(t, err)
	pressing, err := d.store.Agenda(t.Context(), today.Query{Urgent: true})
	expect.NoError(t, err)
	badge := uitest.Find(d.window.Content(), func(i *xwidget.NavItem) bool { return i.Label == "Home" })
	expect.Equal(t, badge.Count, agenda.Urgent+pressing.ToAnswer)

	desk := tour{uitest.New(t), d.screens()}
	desk.Person, desk.Time = d.shell.Me(), d.o.Now
	t.Run("a count is the number of rows that it opens", func(t *testing.T) { checkCounts(t, desk) })
	t.Run("unpaid rent is on the page that it opens", func(t *testing.T) {
		links := uitest.All[*xwidget.Link](desk.open(ui.To(ui.PageHome)))
		links = slices.DeleteFunc(links, func(l *xwidget.Link) bool { return !strings.HasPrefix(l.Text, "£") })
		expect.Len(t, links, 4)
		for _, l := range links {
			l.OnTapped()
			uitest.Wants(t, desk.open(desk.Routes[len(desk.Routes)-1]), l.Text)
		}
	})
	t.Run("Find and Arrivals count the same people with no bed", func(t *testing.T) {
		uitest.Wants(t, desk.open(ui.To(ui.PageFind)), "9 colleagues need a bed")
		uitest.Wants(t, desk.open(ui.To(ui.PageArrivals)), "9 need a bed")
	})
	t.Run("the same people are ready to travel", func(t *testing.T) {
		meera := firstOf[guests.ArrivalRow](t)(d.store.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Meera"}))
		pairings, err := d.store.Pairings(t.Context(), volunteers.PairingFilter{Arrival: meera.Arrival})
		expect.NoError(t, err)
		pickup := pairings[slices.IndexFunc(pairings, func(p volunteers.PairingRow) bool { return p.Kind == core.OfferPickup })]
		expect.Equal(t, whoIsReady(t, desk)[meera.Name], true)
		for _, phone := range []string{"07700 900123", ""} {
			_, err := d.store.Do(t.Context(), volunteers.GivePhone{Pairing: pickup.Pairing, Phone: phone})
			expect.NoError(t, err)
			expect.Equal(t, whoIsReady(t, desk)[meera.Name], false, "after the driver’s number changed to "+phone)
		}
		gaps := uitest.All[*xwidget.Grid](desk.open(ui.To(ui.PageArrivals).Set("show", "gaps").Set("org", roster.Supported)))[0]
		var nextFlight []string // in any order, because ties go by random IDs
		for row := range 6 {    // the guest in a stopped room, and 2 with no next home, come first
			nextFlight = append(nextFlight, gaps.Cells(row)[0].Text)
		}
		expect.Equal(t, slices.Contains(nextFlight, meera.Name), true, "with the others on the next flight", nextFlight)
	})
}

func checkCounts(t *testing.T, desk tour) {
	opened := map[ui.Page]bool{}
	for _, from := range []ui.Page{ui.PageHome, ui.PageArrivals} {
		for words, to := range desk.counts(ui.To(from)) {
			page, n := desk.open(to), firstNumber(words)
			switch opened[to.Page] = true; to.Page {
			case ui.PageHome:
				expect.Equal(t, firstNumber(uitest.All[*xwidget.PageHeader](page)[0].Title), n, words)
			case ui.PageFind:
				uitest.Wants(t, page, strconv.Itoa(n)+" rooms available")
			case ui.PageNights:
				expect.NotEqual(t, uitest.Find(page, func(s *xwidget.StatTile) bool { return s.Figure == strconv.Itoa(n) }), nil, words)
			default:
				expect.Equal(t, uitest.All[*xwidget.Grid](page)[0].Len(), n, words)
			}
		}
	}
	for _, page := range []ui.Page{ui.PageHome, ui.PageArrivals, ui.PageCallSheet, ui.PageFind} {
		expect.Equal(t, opened[page], true, page)
	}
}
