package progress

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/progress/recorded"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/volunteers"
)

func TestPaperChoosesAPeriodThatShowsFigures(t *testing.T) {
	for eachMonth, from := range map[int]string{0: "1 October 2026", 3: "1 October 2026", 2: "1 July 2026", 1: "1 January 2026"} {
		var s source
		for monthsAgo := range 25 {
			s.add(eachMonth, "A", monthsAgo, 10, met)
		}
		expect.Equal(t, s.paper(t, 0).Subtitle, from+" to 31 December 2026", eachMonth)
	}
}

func TestPaperComparesWithThePreviousPeriod(t *testing.T) {
	var s source
	s.add(9, "A", 0, 10, met) // this month has not ended
	s.add(14, "A", 3, 10, met)
	s.add(8, "A", 4, 10, met)
	s.add(9, "B", 6, 5, met)
	r := s.paper(t, 0)
	expect.Equal(t, fmt.Sprint(sectionOf(r, "Nights and savings").Table.Rows), "[[A 140 80 60 £700 £400 £300] [B 0 45 -45 £0 £230 -£230]]")
	expect.Equal(t, fmt.Sprint(sectionOf(r, "Nights and savings").Table.Total), "[Total 140 125 15 £700 £630 £70]")
	expect.Equal(t, fmt.Sprint(sectionOf(r, "Help given by volunteers").Table.Rows), "[[Airport pickups 15 15 0]]")
}

// A figure cannot be worked out if a different one would give exactly the same paper.
func TestNoHiddenNightsOrSavingsFollowFromThePaper(t *testing.T) {
	random, hidden := rand.New(rand.NewPCG(1, 2)), 0
	for trial := range expect.Rounds(600) {
		var s source
		for _, org := range []string{"A", "B", "C", "D"}[:1+random.IntN(4)] {
			s.add(random.IntN(14), org, 1, 3+random.IntN(12), met)
			s.add(random.IntN(14), org, 4, 3+random.IntN(12), met)
		}
		paper := s.paper(t, 3)
		for _, row := range sectionOf(paper, "Nights and savings").Table.Rows {
			for column, monthsAgo := range map[int]int{1: 1, 2: 4} {
				inRow := func(g guest) bool { return g.org == row[0].String() && g.lands == monthsBefore(today, monthsAgo).From }
				others := slices.DeleteFunc(slices.Clone(s.guests), inRow)
				if isSmall(len(s.guests)-len(others)) || row[column] == report.Suppressed() {
					hidden++
					expect.Equal(t, hasTwin(t, s, slices.IndexFunc(s.guests, inRow), paper), true, trial, row)
				}
			}
		}
	}
	expect.AtLeast(t, hidden, 100)
}

// hasTwin changes one guest's stay by a night, perhaps at the expense of another trust, and looks for the same paper.
func hasTwin(t *testing.T, s source, changed int, paper report.Report) bool {
	for other, g := range s.guests {
		if other > 0 && s.guests[other-1].org == g.org && s.guests[other-1].lands == g.lands {
			continue
		}
		for _, night := range []int{1, -1} {
			twin := source{guests: slices.Clone(s.guests)}
			if twin.guests[changed].nights += night; g.org != s.guests[changed].org {
				twin.guests[other].nights -= night
			}
			if reflect.DeepEqual(twin.paper(t, 3), paper) {
				return true
			}
		}
	}
	return false
}

func TestSmallCountsOfPeopleAllGiveTheSamePaper(t *testing.T) {
	paperWith := func(people int) report.Report {
		var s source
		// The rounded totals are the same, because A and B make up the difference within their own rounding.
		for org, n := range map[string]int{"A": 22 - people/2, "B": 32 - (people+1)/2} {
			s.add(n-1, org, 1, 1, missed)
			s.add(1, org, 1, 8*publishCount(n)-n, missed)
		}
		s.add(20, "A", 4, 10, met)
		s.add(people-1, "C", 1, 1, met)
		s.add(1, "C", 1, 15-people, met)
		return s.paper(t, 3)
	}
	for people := 2; people <= 7; people++ {
		expect.Equal(t, reflect.DeepEqual(paperWith(people), paperWith(1)), true, people)
	}
	expect.Equal(t, reflect.DeepEqual(paperWith(8), paperWith(1)), false)
}

func TestTheChartSplitsAPeriodOnlyIfEveryQuarterCanBeShown(t *testing.T) {
	var s source
	s.add(9, "A", 1, 10, met)
	s.add(8, "A", 4, 10, met)
	s.add(9, "A", 7, 10, met)
	s.add(2, "A", 10, 10, met)
	expect.Equal(t, fmt.Sprint(sectionOf(s.paper(t, 6), "Nights and savings").Chart.Bars), "[{Jan 2026 to Jun 2026 110 0} {Jul 2026 to Sep 2026 80 0} {Oct 2026 to Dec 2026 90 0}]")
	expect.Equal(t, fmt.Sprint(sectionOf(s.paper(t, 3), "Nights and savings").Chart.Bars[:2]), "[{Jan 2026 to Mar 2026 * 0} {Apr 2026 to Jun 2026 90 0}]")
}

func TestAnOldPilotIsReportedUntilThereAreNewerFigures(t *testing.T) {
	var s source
	s.add(5, "A", 36, 10, met)
	expect.Contains(t, opening(s.paper(t, 0)), "In 36 months, guests stayed for 50 nights")
	s.add(3, "A", 1, 10, met)
	expect.Contains(t, opening(s.paper(t, 0)), "30 nights")
}

func TestTiedTrustsAreTreatedAlike(t *testing.T) {
	var s source
	s.add(10, "A", 1, 10, met)
	s.leavers("A", 2026, 15, 10)
	for _, org := range []string{"A", "B", "C"} {
		s.add(10, org, 1, 10, missed)
	}
	s.leavers("B", 2026, 20, 10)
	s.leavers("C", 2026, 20, 10)
	r := s.paper(t, 3)
	for _, want := range []string{"at A (1 step), B (1 step) and C (1 step).", "at B was 20%", "at C was 20%", "at 1 other organisation."} {
		expect.Contains(t, opening(r), want)
	}
	expect.Contains(t, sectionOf(r, "Workforce").Paragraphs[0], "20% (B, 2026; C, 2026)")
}

func TestTotalsOfPeopleAreOnlyHiddenIfTheyWouldRevealAStar(t *testing.T) {
	for each, want := range map[int][2]string{8: {"*", "Of those who"}, 10: {"20", "Of about 20 who"}} {
		var s source
		s.supported("A", each, each)
		s.supported("B", each, each)
		s.supported("C", 1, 1)
		figures := sectionOf(s.paper(t, 3), "Key figures")
		expect.Equal(t, figures.Table.Rows[0][1].String(), want[0])
		expect.Contains(t, figures.Paragraphs[1], want[1])
	}
}

func TestANewerSurveyDoesNotHideTurnover(t *testing.T) {
	var s source
	s.leavers("A", 2026, 30, 10)
	survey := core.FiguresGiven{Org: "A", Year: 2027, Survey: map[string]int{"speak_up": 615}}
	s.facts.Figures = append(s.facts.Figures, statementOf(&survey))
	r := s.paper(t, 3)
	expect.Contains(t, opening(r), "at A was 30% in the year ending in 2026")
	expect.Contains(t, fmt.Sprint(rowsOf(r, "Workforce")), "[Feel safe to speak up 61.5%]")
}

func TestTheUsualPaperComparesTheLatestBlockWithTheOneBefore(t *testing.T) {
	var s source
	s.add(9, "A", 10, 10, met)
	s.add(1, "A", 8, 10, met)
	s.add(8, "A", 5, 12, met)
	s.add(7, "A", 2, 10, met) // too few for another block
	r, err := s.read(t).BoardPaper(t.Context(), PaperPeriod{})
	expect.NoError(t, err)
	expect.Equal(t, r.Subtitle, "1 April 2026 to 30 September 2026")
	expect.Contains(t, opening(r), "In 6 months, guests stayed for about 100 nights")
	expect.Contains(t, sectionOf(r, "Key figures").Paragraphs[0], "1 January 2026 to 31 March 2026")
	expect.Equal(t, fmt.Sprint(sectionOf(r, "Nights and savings").Table.Total), "[Total 100 100  £500 £500 ]", "unequal periods have no change")
}

func TestTheAverageRentIsExplainedOnce(t *testing.T) {
	basedOn := func(source string) period {
		whole := nights.Row{Nights: 7, Average: 10000, AveragesFrom: source}
		return period{ledger: report.Ledger{Whole: whole}, savingNotes: report.SavingNotes(whole, false)}
	}
	expect.Len(t, periods{now: basedOn("2026"), previous: basedOn("2026")}.earlierSavingNotes(), 0)
	expect.Contains(t, periods{now: basedOn("2026"), previous: basedOn("2025")}.earlierSavingNotes()[0], "Source: 2025")
}

var (
	testNow = time.Date(2027, time.January, 15, 9, 0, 0, 0, time.UTC)
	today   = core.DateOf(testNow)
)

// guest stays in a room of their own, within the month in which they land.
type guest struct {
	org    string
	lands  core.Date
	nights int
	pickup arrivals.PlannedStep
}

// source is read by a member with no role, so nothing asks it for costs or safety records.
type source struct {
	Source
	guests []guest
	offers []volunteers.OfferRow
	facts  recorded.Facts

	firstCap core.Date // earlier nights have no average
}

var met = arrivals.PlannedStep{Status: arrivals.StatusDone}

func (s *source) add(people int, org string, monthsAgo, nights int, pickup arrivals.PlannedStep) {
	pickup.Key = cmp.Or(pickup.Key, "pickup_arranged")
	s.guests = append(s.guests, slices.Repeat([]guest{{org, monthsBefore(today, monthsAgo).From, nights, pickup}}, people)...)
}

func (*source) Me(context.Context) (command.Me, error) { return command.Me{}, nil }

func (*source) Organisations(context.Context) (all []members.OrgRow, _ error) {
	for _, code := range "ABCDEFG" {
		all = append(all, members.OrgRow{Org: core.Org{Code: string(code)}})
	}
	return all, nil
}

func (s *source) ProgressFacts(context.Context) (recorded.Facts, error) {
	facts := s.facts
	facts.System = &core.System{}
	return facts, nil
}

func statementOf(f core.Fact) command.Statement {
	return command.Statement{Entry: &core.Entry{Fact: f, Clock: core.Clock(testNow.UnixMilli()) << 16}}
}

func (s *source) answer(org, item string, rating core.Rating) {
	s.facts.Assessments = append(s.facts.Assessments, statementOf(&core.AssessmentGiven{Org: org, Item: item, Rating: rating}))
}

// leavers records how many of 100 staff in each group left.
func (s *source) leavers(org string, year, overseas, uk int) {
	y := NewYear(year)
	y.Org = org
	for group, left := range map[string]int{TrainedOverseas: overseas, TrainedUK: uk} {
		y.putCount(group, Headcount, 100)
		y.putCount(group, Leavers, publishCount(left))
	}
	s.facts.Figures = append(s.facts.Figures, statementOf(&y.FiguresGiven))
}

// pledge adds an open pledge. Like the store, tests list them in order of date.
func (s *source) pledge(org, item, text string, due core.Date) *recorded.Pledge {
	made := core.PledgeMade{Org: org, Item: item, Due: due}
	s.facts.Pledges = append(s.facts.Pledges, recorded.Pledge{PledgeMade: made, Text: text, State: core.PledgeOpen, OwnerName: "Ada Price"})
	return &s.facts.Pledges[len(s.facts.Pledges)-1]
}

// sectionOf returns a paper's section, or one with an empty table if the paper leaves it out.
func sectionOf(r report.Report, heading string) report.Section {
	for _, s := range r.Sections {
		if s.Heading == heading {
			return s
		}
	}
	return report.Section{Table: &report.Table{}}
}

func (s *source) Offers(context.Context, volunteers.OfferFilter) ([]volunteers.OfferRow, error) {
	return s.offers, nil
}

func (s *source) landed(from, to core.Date) []guest {
	return slices.DeleteFunc(slices.Clone(s.guests), func(g guest) bool { return g.lands < from || g.lands >= to })
}

func (s *source) Arrived(_ context.Context, f support.Filter) (all support.People, _ error) {
	for _, g := range s.landed(f.Landed.From, f.Landed.To) {
		person := support.Of(&arrivals.Journey{StayEnds: g.lands, Steps: []arrivals.PlannedStep{g.pickup}}, today)
		person.Org, person.Landed = g.org, g.lands
		all = append(all, &person)
	}
	return all, nil
}

func (*source) SilentTrusts(context.Context) (map[string]core.Date, error) { return nil, nil }

func (*source) BedShortages(context.Context) (cohort.Outlook, error) {
	return cohort.Outlook{}, nil
}

func (*source) BookedUnchecked(context.Context, core.Range) (bool, error) { return false, nil }

func (*source) Caveats(context.Context, nights.Filter) (report.Caveats, error) {
	return report.Caveats{}, nil
}

func (s *source) HelpPairings(context.Context, bool) (all []nights.HelpPairing, _ error) {
	for i, g := range s.guests {
		if id := (core.ID{byte(i), byte(i >> 8)}); g.pickup.Status == arrivals.StatusDone {
			all = append(all, nights.HelpPairing{Kind: core.OfferPickup, Guest: id, Volunteer: id, State: core.PairingDone, FinishedOn: g.lands})
		}
	}
	return all, nil
}

func (s *source) Nights(_ context.Context, f nights.Filter) (rows []nights.Row, _ error) {
	for _, g := range s.landed(f.From, f.To) {
		if f.By == 0 || f.By == nights.BySupply {
			g.org = ""
		}
		if f.By == nights.ByMonth {
			rows = append(rows, nights.Row{Month: g.lands, Nights: g.nights})
			continue
		}
		i := slices.IndexFunc(rows, func(r nights.Row) bool { return r.GuestOrg == g.org })
		if i < 0 {
			i, rows = len(rows), append(rows, nights.Row{GuestOrg: g.org, Supply: "home"})
		}
		r := &rows[i]
		r.Hosts++
		r.Rent += core.Pence(1000 * g.nights)
		if g.lands < s.firstCap {
			r.NoAverage += g.nights
		}
		r.People, r.Rooms, r.Nights, r.Saving = r.People+1, r.Rooms+1, r.Nights+g.nights, r.Saving+core.Pence(500*g.nights)
	}
	return rows, nil
}

func (s *source) FixBlocks(_ context.Context, enough int) ([]core.Date, error) {
	var stays []nights.Stay
	for i, g := range s.guests {
		paid := core.Range{From: g.lands, To: g.lands + core.Date(g.nights)}
		stays = append(stays, nights.Stay{Paid: paid, Persons: []core.ID{{byte(i), byte(i >> 8)}}})
	}
	return nights.BlockEnds(nil, stays, enough, today), nil
}

func (s *source) read(t *testing.T) *Progress {
	t.Helper()
	p, err := Read(t.Context(), s, testNow)
	expect.NoError(t, err)
	return p
}

// paper ends with last month. With no months, it has the shortest period that shows figures.
func (s *source) paper(t *testing.T, months int) report.Report {
	t.Helper()
	r, err := s.read(t).BoardPaper(t.Context(), PaperPeriod{Months: months, Before: today})
	expect.NoError(t, err)
	return r
}

// supported adds last month's arrivals, of whom some had a pickup.
func (s *source) supported(org string, received, due int) {
	s.add(received, org, 1, 10, met)
	s.add(due-received, org, 1, 10, missed)
}

// opening returns what the board is asked to note.
func opening(r report.Report) string { return strings.Join(r.Sections[0].Paragraphs, "\n") }
