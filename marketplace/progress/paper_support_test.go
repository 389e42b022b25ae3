package progress

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/report"
)

const weakestHeading = "Where support is weakest"

func TestRisksNameEveryTrustWithPoorSupport(t *testing.T) {
	var s source
	s.supported("A", 1, 8)
	s.supported("B", 30, 60)
	s.supported("C", 3, 24)
	s.supported("D", 16, 20)
	s.supported("E", 0, 7)
	r := s.paper(t, 3)
	expect.Contains(t, opening(r), "Recorded support is low at B (1 step) and C (1 step), and a hidden figure could be lower.")
	expect.Equal(t, rowsOf(r, weakestHeading), []string{
		"[Airport pickup C Fewer than 8 of about 25]", "[Airport pickup B 50%]",
	})
	expect.Contains(t, sectionOf(r, "Other risks").Paragraphs[0], "at A and E, so it could be low")
}

func TestATrustIsOnlyCalledLowIfItsFigureShowsThat(t *testing.T) {
	for due := 8; due <= 16; due++ {
		for received := range due + 1 {
			var s source
			s.supported("A", received, due)
			first, isLow := opening(s.paper(t, 3)), support.Count{Due: due, Received: received}.Low()
			expect.Equal(t, strings.Contains(first, "is low at A") && !isLow, false, first)
			expect.Equal(t, strings.Contains(first, " at A") || !isLow, true, first)
		}
	}
}

func TestTheTrustWithMostLowStepsComesFirst(t *testing.T) {
	var s source
	s.supported("A", 8, 11)
	s.supported("B", 0, 10)
	noInduction := missed
	noInduction.Key = "induction"
	s.add(10, "B", 1, 10, noInduction)
	r := s.paper(t, 3)
	expect.Contains(t, opening(r), "at B (2 steps) and A (1 step).")
	expect.Equal(t, rowsOf(r, weakestHeading)[1], "[Airport pickup A 70%]")
}

func TestTheScreenAndThePaperAgreeOnWhatIsLow(t *testing.T) {
	for due := 8; due <= 200; due++ {
		for received := range due + 1 {
			share, low := Share{due: due, received: received}, support.Count{Due: due, Received: received}.Low()
			least, most := share.bounds()
			exact := 100 * float64(received) / float64(due)
			expect.Equal(t, least <= exact && exact <= most, true, share)
			expect.Equal(t, low, exact < 75, share)
			expect.Equal(t, low && !share.isLow() && !share.isUnclear() || !low && share.isLow(), false, share)
		}
	}
}

func TestEverySmallCountOfSupportGivesTheSamePaper(t *testing.T) {
	for seed := range expect.Rounds(uint64(100)) {
		exported := func(small func() int) []report.Section {
			var s source
			random := rand.New(rand.NewPCG(seed, 0))
			for _, org := range "ABCDEFG"[:1+random.IntN(7)] {
				for _, step := range CoverSteps[:3] {
					due := 1 + random.IntN(40)
					received := random.IntN(due + 1)
					if isSmall(received) {
						received = min(small(), due)
					}
					done, undone := met, missed
					done.Key, undone.Key = step.Key, step.Key
					s.add(received, string(org), 1, 10, done)
					s.add(due-received, string(org), 1, 10, undone)
				}
			}
			// This source counts each step that is done as a pickup, which the help given adds up.
			return slices.DeleteFunc(s.paper(t, 3).Sections, func(s report.Section) bool {
				return slices.Contains([]string{"Key figures", "Help given by volunteers", "Not in this paper"}, s.Heading)
			})
		}
		want, other := exported(func() int { return 1 }), rand.New(rand.NewPCG(seed, 1))
		for range 6 {
			expect.Equal(t, reflect.DeepEqual(exported(func() int { return 1 + other.IntN(7) }), want), true, seed)
		}
	}
}

func TestAQuartersRiskNamesATrustThatIsLowOverTheYear(t *testing.T) {
	var s source
	s.supported("A", 7, 8)
	s.supported("B", 0, 6)
	s.add(6, "B", 5, 10, missed)
	s.add(20, "C", 13, 10, missed)
	s.add(20, "D", 0, 10, missed)
	expect.Contains(t, opening(s.paper(t, 3)), "Support: Over the 12 months to 31 December 2026, recorded support is low at B, and a hidden "+
		"figure could be lower.\n")
}

func TestEverySmallCountOverTheYearGivesTheSameRisk(t *testing.T) {
	risk := func(inQuarter, earlier int) string {
		var s source
		s.supported("A", inQuarter, 6)
		s.add(earlier, "A", 5, 10, met)
		s.add(6-earlier, "A", 5, 10, missed)
		return s.paper(t, 3).Sections[0].Paragraphs[0]
	}
	expect.Contains(t, risk(1, 0), "too few people to show some support at A, so it could be low")
	for inQuarter := 1; inQuarter <= 6; inQuarter++ {
		for earlier := range 8 - inQuarter {
			expect.Equal(t, risk(inQuarter, earlier), risk(1, 0))
		}
	}
}
