//go:build trials

package demo_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

func fourTrustsWithoutStars(t *testing.T, s *sqlite.Store) {
	p, err := progress.Read(t.Context(), s, demoNow)
	expect.NoError(t, err)
	cover, err := p.Cover(t.Context(), progress.CoverMonths)
	expect.NoError(t, err)
	expect.Len(t, cover.Orgs, 4)
	paper, err := p.BoardPaper(t.Context(), progress.PaperPeriod{Months: 6})
	expect.NoError(t, err)
	expect.Equal(t, paper.Subtitle, "1 May 2026 to 31 October 2026")
	for _, section := range cover.Report().Sections {
		expect.Lacks(t, fmt.Sprint(section.Table), report.Star, section.Heading)
	}
	for _, section := range paper.Sections[paper.Front:] {
		if !slices.Contains([]string{"Guest safety", "Support arranged", "Homes and calls"}, section.Heading) { // 6 months have too few people for these
			expect.Lacks(t, fmt.Sprint(section.Table), report.Star, section.Heading)
		}
	}
	tables := paper.Sections[paper.Front:]
	guestSafety := tables[slices.IndexFunc(tables, func(s report.Section) bool { return s.Heading == "Guest safety" })]
	expect.Contains(t, guestSafety.Paragraphs[0], "about 15 approved hosts")
	expect.Equal(t, fmt.Sprint(guestSafety.Table.Rows[2]), "[Guests who felt safe 100% 100%]")
}

func believableStory(t *testing.T, s *sqlite.Store) {
	ctx, budgets := t.Context(), map[core.ID]core.Pence{}
	arrivals, err := s.Arrivals(ctx, guests.ArrivalFilter{Limit: 500})
	expect.NoError(t, err)
	for _, a := range arrivals {
		budgets[a.Arrival] = a.Budget
	}
	stays, err := s.Stays(ctx, nights.Filter{})
	expect.NoError(t, err)
	for _, stay := range stays {
		expect.AtMost(t, stay.Week, budgets[stay.Persons[0]], stay.Guest)
		expect.Equal(t, stay.HostID.IsZero(), stay.Supply != core.SupplyHome, stay.Title)
	}
	people, err := s.Arrived(ctx, support.Filter{Landed: core.Range{To: core.DateOf(demoNow)}, Detail: support.Steps})
	expect.NoError(t, err)
	expect.Len(t, people.Where(func(p *support.Person) bool { return !p.Unhoused.IsZero() }), 1)
	for _, p := range people.With("buddy_named", support.Received) {
		help, err := s.Pairings(ctx, volunteers.PairingFilter{Arrival: p.Arrival})
		expect.NoError(t, err)
		expect.Equal(t, slices.ContainsFunc(help, func(h volunteers.PairingRow) bool { return h.Kind == core.OfferBuddy }), true, p.Landed)
	}
}

func shortPaper(t *testing.T, s *sqlite.Store) {
	p, err := progress.Read(t.Context(), s, demoNow)
	expect.NoError(t, err)
	for _, months := range []int{3, 6, 12} {
		paper, err := p.PrintedPaper(t.Context(), progress.PaperPeriod{Months: months})
		expect.NoError(t, err)
		expect.Equal(t, paper.Practice, true)
		expect.Lacks(t, fmt.Sprint(paper.Sections), "too few rooms")
		var pdf strings.Builder
		expect.NoError(t, report.WritePDF(&pdf, paper))
		expect.AtMost(t, len(expect.PDFPages(t, pdf.String())), 5)
	}
}
