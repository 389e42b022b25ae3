package progress

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

func TestShareCountsOnlyPeopleWhoWereDue(t *testing.T) {
	var s source
	s.add(8, "A", 1, 1, met)
	s.add(4, "A", 1, 1, arrivals.PlannedStep{Due: today - 1})
	s.add(5, "A", 0, 1, arrivals.PlannedStep{Due: today})
	s.add(5, "A", 1, 1, arrivals.PlannedStep{Due: today - 1, Status: arrivals.StatusNotNeeded})
	s.add(9, "A", 13, 1, met)
	c, err := s.read(t).Cover(t.Context(), 12)
	expect.NoError(t, err)
	expect.Equal(t, c.Arrivals("A").String(), "20")
	expect.Equal(t, c.Share("A", "pickup_arranged").Cell().String(), "70%")
	for share, want := range map[Share]string{{}: "Not due for anyone", {due: 7, received: 0}: "*", {due: 40, received: 7}: "Fewer than 8 of about 40", {due: 40, received: 0}: "0%", {due: 300, received: 8}: "Under 5%", {due: 10, received: 9}: "85% or more"} {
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
	offer := func(org string, kind core.OfferKind, state core.OfferState, capacity, taken int) {
		facts := core.OfferFacts{Org: org, Kind: kind, Capacity: capacity}
		s.offers = append(s.offers, volunteers.OfferRow{Facts: facts, State: state, Taken: taken})
	}
	offer("A", core.OfferBuddy, core.OfferOpen, 9, 2)
	offer("B", core.OfferBuddy, core.OfferFull, 2, 2)
	offer("B", core.OfferBuddy, core.OfferPaused, 5, 0)
	offer("C", core.OfferMentor, core.OfferOpen, 2, 0)
	offer("A", core.OfferWorship, core.OfferOpen, 9, 0)
	c, err := s.read(t).Cover(t.Context(), 12)
	expect.NoError(t, err)
	expect.Equal(t, c.Loans(), []Loan{{core.OfferBuddy, "A", []string{"B"}, 3}, {core.OfferMentor, "C", []string{"A", "B"}, 2}})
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

func TestATrustIsOnlyBehindIfItsWholeRangeIs(t *testing.T) {
	var s source
	ranking := func() []string { return sectionOf(s.paper(t, 3), supportHeading).Paragraphs[1:] }
	s.supported("A", 18, 20)
	s.supported("B", 16, 20)
	s.supported("C", 1, 8)
	s.supported("D", 0, 7)
	expect.Len(t, ranking(), 0, "B is within rounding, C could be 7 of 8, and D is a star")
	s.supported("C", 2, 16)
	s.supported("E", 20, 20) // B is behind this, but is not weak
	expect.Equal(t, ranking(), []string{"C is behind at least one other organisation on: Airport pickup."})
}
