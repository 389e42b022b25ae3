package assess

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestShareCountsOnlyPeopleWhoWereDue(t *testing.T) {
	var s source
	s.add(8, "A", 1, 1, met)
	s.add(4, "A", 1, 1, marketplace.PlannedStep{Due: today - 1})
	s.add(5, "A", 0, 1, marketplace.PlannedStep{Due: today})
	s.add(5, "A", 1, 1, marketplace.PlannedStep{Due: today - 1, Status: marketplace.StatusNotNeeded})
	s.add(9, "A", 13, 1, met)
	c, err := s.read(t).Cover(t.Context(), 12)
	expect.NoError(t, err)
	expect.Equal(t, c.Arrivals("A").String(), "20")
	expect.Equal(t, c.Share("A", "pickup_arranged").Cell().String(), "70%")
	for share, want := range map[Share]string{{}: "Not due for anyone", {due: 7, received: 0}: "*", {due: 40, received: 7}: "*", {due: 40, received: 0}: "0%", {due: 300, received: 8}: "Under 5%", {due: 10, received: 9}: "85% or more"} {
		expect.Equal(t, share.Cell().String(), want, share)
	}
}

func TestNoShareRevealsASmallCount(t *testing.T) {
	possible := map[string]map[int]bool{}
	for due := range 203 {
		for received := range due + 1 {
			for what, n := range map[string]int{"received": received, "missed": due - received} {
				printed := fmt.Sprintln(what, Share{due: due, received: received}.Cell(), "of", publishCount(due))
				if possible[printed] == nil {
					possible[printed] = map[int]bool{}
				}
				possible[printed][n] = true
			}
		}
	}
	for printed, counts := range possible {
		for n := range counts {
			expect.Equal(t, isSmall(n) && len(counts) == 1, false, printed)
		}
	}
}

func TestLendersKeepPlacesForTheirOwnArrivals(t *testing.T) {
	var s source
	s.add(1, "A", 1, 1, met)
	s.add(1, "B", 1, 1, met)
	offer := func(org string, kind marketplace.OfferKind, state marketplace.OfferState, capacity, taken int) {
		facts := marketplace.OfferFacts{Org: org, Kind: kind, Capacity: capacity}
		s.offers = append(s.offers, marketplace.OfferRow{Facts: facts, State: state, Taken: taken})
	}
	offer("A", marketplace.OfferBuddy, marketplace.OfferOpen, 9, 2)
	offer("B", marketplace.OfferBuddy, marketplace.OfferFull, 2, 2)
	offer("B", marketplace.OfferBuddy, marketplace.OfferPaused, 5, 0)
	offer("C", marketplace.OfferMentor, marketplace.OfferOpen, 2, 0)
	offer("A", marketplace.OfferWorship, marketplace.OfferOpen, 9, 0)
	c, err := s.read(t).Cover(t.Context(), 12)
	expect.NoError(t, err)
	expect.Equal(t, c.Loans(), []Loan{{marketplace.OfferBuddy, "A", []string{"B"}, 3}, {marketplace.OfferMentor, "C", []string{"A", "B"}, 2}})
}

func TestManyOrganisationsContinueInFurtherTables(t *testing.T) {
	var s source
	for _, org := range "ABCDEFG" {
		s.add(10, string(org), 1, 1, met)
	}
	c, err := s.read(t).Cover(t.Context(), 12)
	expect.NoError(t, err)
	second := c.Report().Sections[1].Table
	expect.Equal(t, second.Columns[1].Title, "F")
	expect.Equal(t, fmt.Sprint(second.Rows[0]), "[Arrivals 10 10]")
}

func TestTheWidestGapUsesOnlySharesThatAreShown(t *testing.T) {
	var s source
	gap := func() []string {
		c, err := s.read(t).Cover(t.Context(), 12)
		expect.NoError(t, err)
		return c.widestGap()
	}
	s.add(20, "A", 1, 1, met)
	s.add(18, "B", 1, 1, met)
	s.add(2, "B", 1, 1, missed)
	s.add(3, "C", 1, 1, met)
	s.add(30, "C", 1, 1, missed)
	expect.Len(t, gap(), 0, "B is within rounding, and C is a star")
	s.add(10, "B", 1, 1, missed)
	expect.Equal(t, gap(), []string{"The biggest difference between organisations is in the figures for “Airport pickup”. This support was recorded for 60% of arrivals at B, compared with 100% at A."})
	expect.Contains(t, fmt.Sprint(sectionOf(s.paper(t, 3), "Support arranged").Paragraphs), "1 October 2026 to 31 December 2026. "+
		"A bed, pickup or buddy counts here once it is arranged, even if it was not received. The biggest")
}
