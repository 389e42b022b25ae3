//go:build trials

package demo_test

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/assess"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

func fourTrustsWithoutStars(t *testing.T, s *sqlite.Store) {
	p, err := assess.Read(t.Context(), s, demoNow)
	expect.NoError(t, err)
	cover, err := p.Cover(t.Context(), assess.CoverMonths)
	expect.NoError(t, err)
	expect.Len(t, cover.Orgs, 4)
	paper, err := p.BoardPaper(t.Context(), assess.PaperPeriod{})
	expect.NoError(t, err)
	expect.Equal(t, paper.Subtitle, "1 May 2026 to 31 October 2026")
	for _, section := range cover.Report().Sections {
		expect.Lacks(t, fmt.Sprint(section.Table), report.Star, section.Heading)
	}
	for _, section := range paper.Sections[paper.Front:] {
		if section.Heading != "Guest safety" && section.Heading != "Support arranged" { // 6 months have too few people for these
			expect.Lacks(t, fmt.Sprint(section.Table), report.Star, section.Heading)
		}
	}
	tables := paper.Sections[paper.Front:]
	guestSafety := tables[slices.IndexFunc(tables, func(s report.Section) bool { return s.Heading == "Guest safety" })]
	expect.Contains(t, guestSafety.Paragraphs[0], "fewer than 8 approved hosts") // a stopped host does not count
	expect.Equal(t, fmt.Sprint(guestSafety.Table.Rows[2]), "[Guests who felt safe 100% 100%]")
}
