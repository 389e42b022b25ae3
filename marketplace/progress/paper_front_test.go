package progress

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func headingsOf(sections []report.Section) (all []string) {
	for _, s := range sections {
		all = append(all, s.Heading)
	}
	return all
}

func rowsOf(r report.Report, heading string) (all []string) {
	for _, row := range sectionOf(r, heading).Table.Rows {
		all = append(all, fmt.Sprint(row))
	}
	return all
}

var missed = arrivals.PlannedStep{Due: today - 1}

func TestANewSystemsPaperIsOnlyAFrontPage(t *testing.T) {
	r := (&source{}).paper(t, 0)
	expect.Equal(t, headingsOf(r.Sections), []string{"The board is asked to note", "Next steps", "Not in this paper"})
	expect.Equal(t, r.Front, len(r.Sections))
	expect.Equal(t, opening(r), "Nights: No nights were recorded in this period.")
	expect.Equal(t, rowsOf(r, "Next steps"), []string{
		"[Suggested: Answer the 5 self-assessment questions in Settle. Not agreed Not agreed]",
		"[Suggested: Enter the latest workforce figures in Settle. Not agreed Not agreed]",
	})
	expect.Equal(t, r.Sections[2].Paragraphs, []string{"Not yet recorded for these dates: nights, help given by volunteers, " +
		"support arranged, offers of help, workforce figures, self-assessments, pledges. " +
		"Only a coordinator or a recruitment lead can include figures on guest safety."})
}

func TestHiddenFiguresAreNotCalledUnrecorded(t *testing.T) {
	var s source
	s.add(2, "A", 1, 10, met)
	r := s.paper(t, 3)
	expect.Equal(t, r.Front, len(r.Sections))
	expect.Contains(t, sectionOf(r, "Not in this paper").Paragraphs[0], "Too few people to show: nights, help given by volunteers, support arranged.")
	expect.Lacks(t, opening(r), "no risks")
}

func TestTheFrontPageLeadsFromRisksToOwnersAndDates(t *testing.T) {
	var s source
	s.add(20, "A", 1, 10, met)
	s.add(10, "B", 1, 10, met)
	s.add(10, "B", 1, 10, missed)
	s.leavers("A", 2026, 30, 30)
	s.leavers("B", 2025, 15, 10)
	s.leavers("B", 2026, 20, 10)
	s.answer("A", "data", core.RatingRed)
	s.answer("B", "welcome", core.RatingRed)
	s.answer("B", "growth", core.RatingAmber)
	s.pledge("A", "data", "We will ask leavers why.", today-1)
	s.pledge("B", "", "We will meet every flight.", today).OwnerLeft = true
	s.pledge("B", "", "We will write a guide.", today).State = core.PledgeDone
	r := s.paper(t, 3)
	expect.Equal(t, rowsOf(r, "Key figures"), []string{
		"[Guests who stayed (to the nearest 5) 40 0 Up 40]", "[Nights that guests stayed 400 0 Up 400]", "[Total rent, whoever pays it £4,000 £0 Up £4,000]",
		"[Estimated savings on rent £2,000 £0 Up £2,000]", "[Airport pickups (to the nearest 5) 30 0 Up 30]",
	})
	expect.Equal(t, r.Sections[0].Paragraphs, []string{
		"Support: Recorded support is low at B (1 step).",
		"Retention: Turnover of staff trained overseas at B was 20% in the year ending in 2026, compared with 15% the year " +
			"before and 10% for staff trained in the UK.",
		"Nights: In 3 months, guests stayed for 400 nights across the whole scheme. The rent was an estimated £2,000 below the local average.",
	})
	expect.Equal(t, sectionOf(r, "Other risks").Paragraphs, []string{
		"Self-assessment: A rates itself red for knowing why staff leave. B rates itself red for welcoming new staff.",
		"Action plan: 1 pledge is overdue. 1 pledge belongs to someone who has left.",
	})
	expect.Equal(t, sectionOf(r, "Next steps").Paragraphs, []string{
		"Agree a new date for each overdue pledge, and a new owner for each pledge whose owner has left. " +
			"Ask for a report on support for arrivals and staff turnover from each organisation concerned.",
	})
	expect.Equal(t, rowsOf(r, "Next steps"), []string{
		"[We will ask leavers why. Ada Price, A 14 January 2027 (overdue)]",
		"[We will meet every flight. Ada Price (has left), B 15 January 2027]",
		"[Suggested: We will confirm a bed and an airport pickup for everyone before they fly. Not agreed (B) Not agreed]",
	})
}

func TestTheFrontPageDescribesEachQuestion(t *testing.T) {
	for _, it := range Lists[0].Items {
		expect.Contains(t, questionTopics[it.Key], " ")
	}
}

func TestGoodFiguresAskForNoDecision(t *testing.T) {
	var s source
	s.add(20, "A", 1, 10, met)
	s.leavers("A", 2026, 10, 10)
	s.answer("A", "data", core.RatingGreen)
	r := s.paper(t, 3)
	expect.Len(t, sectionOf(r, "Next steps").Paragraphs, 0)
	expect.Contains(t, opening(r), "found no risks")
	expect.Len(t, rowsOf(r, "Next steps"), 0)
}

func TestNoRiskIsMadeFromAHiddenFigure(t *testing.T) {
	var s source
	s.supported("A", 30, 30)
	s.leavers("A", 2026, 7, 0)
	expect.Contains(t, opening(s.paper(t, 3)), "found no risks")

	p := s.read(t)
	b := &paper{Progress: p}
	riskOf := func(f safety.Figures) string {
		b.safety = guestSafety{now: f}
		return strings.Join(b.safetyRisk().facts, " ")
	}
	expect.Equal(t, riskOf(safety.Figures{Hosts: 1}), "", "nobody has stayed")
	for guests := 1; guests < 18; guests++ {
		expect.Equal(t, riskOf(safety.Figures{Guests: guests, FeltSafe: guests - 1}), "", guests)
	}
	for n := 1; n <= 7; n++ {
		expect.Equal(t, riskOf(safety.Figures{Guests: 40, FeltSafe: 40 - n, Opened: n, Stayed: 40, WithUnapproved: n}),
			"Not every guest felt safe. At least one incident was opened in this period. At least one guest stayed with a host who was not approved.", n)
	}
	expect.Equal(t, riskOf(safety.Figures{Guests: 40, FeltSafe: 40, Opened: 12, Hosts: 9, ApprovedHosts: 1}), "About 10 incidents were opened in this period.")
	expect.Contains(t, riskOf(safety.Figures{StillOpen: 1, UnreadIncidents: 1}), "is still open. At least one incident is not counted")
	mostUnsafe := safety.Figures{Guests: 20, FeltSafe: 3}
	expect.Equal(t, feltSafe(mostUnsafe), report.Suppressed())
	expect.Equal(t, riskOf(mostUnsafe), "Not every guest felt safe.")
}

func TestALeadsSafetyFiguresNameTheirTrust(t *testing.T) {
	b := &paper{Progress: (&source{}).read(t), safety: guestSafety{allowed: true, org: "A", now: safety.Figures{Opened: 2}}}
	expect.Contains(t, b.safetyRisk().topic, "Guest safety (A only)")
	expect.Equal(t, fmt.Sprint(b.keyFigures()[0].Table.Rows), "[[Incidents opened (A only) * 0 ]]")
	b.safety = guestSafety{}
	expect.Equal(t, leftOut([]topic{b.safetyTopic()}), []string{"Only a coordinator or a recruitment lead can include figures on guest safety."})
}

func TestGapsAreNamedOnceInsteadOfFillingTables(t *testing.T) {
	var s source
	for _, org := range []string{"A", "B", "C"} {
		s.add(10, org, 1, 10, met)
	}
	for kind, orgs := range map[core.OfferKind]string{core.OfferBuddy: "AB", core.OfferMentor: "B"} {
		for _, org := range orgs {
			facts := core.OfferFacts{Org: string(org), Kind: kind, Capacity: 2}
			s.offers = append(s.offers, volunteers.OfferRow{Facts: facts, State: core.OfferOpen})
		}
	}
	s.answer("A", "data", core.RatingGreen)
	s.leavers("A", 2026, 10, 10)
	r := s.paper(t, 3)
	expect.Equal(t, rowsOf(r, offersHeading), []string{"[Buddy 2 places 2 places]"})
	expect.Equal(t, sectionOf(r, offersHeading).Paragraphs[1:], []string{
		"Only B offers this help: " + core.OfferMentor.Label() + " (2 places).", "No offers at the moment from: C.",
	})
	expect.Contains(t, fmt.Sprint(sectionOf(r, "Five questions").Paragraphs), "No answers yet from: B, C.")
	var text strings.Builder
	expect.NoError(t, report.WriteTable(&text, r))
	for _, gap := range []string{"Not offered", "Not answered", "Not available", "Not due", "Retention checklist", "Action plan"} {
		expect.Lacks(t, text.String(), gap)
	}
}

func TestTheBusiestFrontPageIsStillOnePage(t *testing.T) {
	var s source
	for _, key := range []string{"bed_booked", "next_home", "right_to_rent"} {
		step := missed
		step.Key = key
		s.add(1, "A", 1, 10, step)
	}
	for _, org := range []string{"A", "B", "C", "D", "E", "F", "G"} {
		s.add(10, org, 1, 10, met)
		s.add(10, org, 1, 10, missed)
		s.leavers(org, 2026, 20, 10)
		for _, it := range Lists[0].Items {
			s.answer(org, it.Key, core.RatingRed)
		}
		s.pledge(org, "", "We will"+strings.Repeat(" welcome many more", 21), today-1).OwnerLeft = true
	}
	r := s.paper(t, 3)
	expect.Len(t, rowsOf(r, "Next steps"), maxSteps)
	expect.Contains(t, rowsOf(r, "Next steps")[maxSteps-1], "Not agreed (7 organisations)")
	expect.Contains(t, sectionOf(r, "Next steps").Paragraphs[0], "has 5 more open pledges.")
	expect.Contains(t, fmt.Sprint(sectionOf(r, "Other risks")), "At least one person ended a stay with no next home recorded. At")
	r, err := s.read(t).PrintedPaper(t.Context(), PaperPeriod{Months: 3})
	expect.NoError(t, err)
	var pdf bytes.Buffer
	expect.NoError(t, report.WritePDF(&pdf, r))
	pages := expect.PDFPages(t, pdf.String())
	for _, want := range []string{"For a private meeting", "The board is asked to", "7 pledges are overdue", "Key figures"} {
		expect.Contains(t, pages[0], want)
	}
	expect.Contains(t, fmt.Sprint(pages), "The first 6 pledges are shown here")
}

func TestAPaperCoversOnlyMonthsThatHaveEnded(t *testing.T) {
	p := (&source{}).read(t)
	for wanted, want := range map[PaperPeriod]string{
		{Months: 37}: "1 to 36 months", {Months: -1}: "1 to 36 months", {Before: today + 17}: "months that have ended",
	} {
		_, err := p.BoardPaper(t.Context(), wanted)
		expect.Equal(t, core.CodeOf(err), core.Invalid, wanted)
		expect.Contains(t, core.Sentence(err), want)
	}
	r, err := p.BoardPaper(t.Context(), PaperPeriod{Months: 1, Before: today + 16})
	expect.NoError(t, err)
	expect.Equal(t, r.Subtitle, "1 December 2026 to 31 December 2026")
}

func TestMissingChecksAndHomesAreRisksUnlessFewPeopleArrived(t *testing.T) {
	for people, want := range map[int]string{
		7: "",
		9: "At least one person ended a stay with no next home recorded. About 10 people had no right to rent check recorded.",
	} {
		b := paper{cover: &Cover{p: (&source{}).read(t), Orgs: []string{"A"}, arrivals: map[string]int{}, shares: map[orgStep]Share{}}}
		check, home := missed, missed
		check.Key, home.Key = "right_to_rent", "next_home"
		for days := range core.Date(people) {
			person := support.Of(&arrivals.Journey{StayEnds: today + days, Steps: []arrivals.PlannedStep{check, home}}, today)
			person.Org = "A"
			b.cover.count(&person)
		}
		expect.Equal(t, strings.Join(b.stayRisk().facts, " "), want)
	}
}

func TestASmallSchemesBoardGetsOnlyTheTotalOfNights(t *testing.T) {
	var s source
	s.add(3, "A", 1, 10, met)
	s.add(3, "B", 5, 7, met)
	for _, months := range []int{0, 6, 12} {
		r := s.paper(t, months)
		expect.Contains(t, opening(r), "guests stayed for 51 nights")
		nights := sectionOf(r, "Nights and savings")
		expect.Len(t, nights.Table.Rows, 0)
		expect.Equal(t, fmt.Sprint(nights.Table.Total), "[Total 51 0 51 * £0 *]")
		expect.Lacks(t, fmt.Sprint(nights.Chart.Bars), " 21 0}", "the first quarter")
	}
	expect.Contains(t, opening(s.paper(t, 3)), "is not shown")

	s.add(10, "A", 14, 10, met)
	expect.Contains(t, rowsOf(s.paper(t, 12), "Nights and savings")[0], "[A * 100 *", "a hidden figure is not zero")
}

func TestASmallSchemeIsToldThatRisksMayBeHidden(t *testing.T) {
	for people, told := range map[int]bool{7: true, 8: false} {
		var s source
		s.add(people, "A", 1, 10, met)
		s.answer("A", "data", core.RatingRed)
		expect.Equal(t, strings.Contains(opening(s.paper(t, 3)), "So few people arrived"), told, people)
	}
}

func TestThePaperSaysWhichNightsHaveNoSaving(t *testing.T) {
	intro := func(people, capMonthsAgo int) string {
		s := source{firstCap: monthsBefore(today, capMonthsAgo).From}
		s.add(people, "A", 2, 10, met)
		s.add(people, "A", 14, 10, met)
		return sectionOf(s.paper(t, 12), "Key figures").Paragraphs[0]
	}
	expect.Contains(t, intro(10, 1), "Savings for both periods leave out imported stays")
	expect.Contains(t, intro(10, 6), "Savings for the previous period leave out")
	expect.Lacks(t, intro(10, 20), "leave out")
	expect.Lacks(t, intro(3, 1), "leave out", "the savings are hidden")
}

func TestSilenceIsNotReadAsFeelingSafe(t *testing.T) {
	b := &paper{cover: &Cover{}}
	for f, want := range map[*safety.Figures]string{
		{Guests: 30, FeltSafe: 30, Unanswered: 1}: "[Some guests have no answer",
		{Unanswered: 2}:                            "[No guest’s answer is recorded.]",
		{Guests: 5, FeltSafe: 5}:                   "[The result is hidden",
		{Guests: 12, FeltSafe: 11}:                 "[The result is hidden",
		{Guests: 12, FeltSafe: 12, Unanswered: 28}: "[Most guests have no answer",
		{Guests: 30, FeltSafe: 30, Unread: 1}:      "[Some answers are not counted",
		{Guests: 30, FeltSafe: 30}:                 "[]",
	} {
		b.safety = guestSafety{allowed: true, now: *f}
		expect.Contains(t, fmt.Sprint(b.answersRisk().facts), want, f)
	}
}

func TestAPaperThatMentionsAnIncidentIsForAPrivateMeeting(t *testing.T) {
	b := &paper{cover: &Cover{}, Progress: &Progress{}}
	for f, private := range map[*safety.Figures]bool{{Opened: 1}: true, {StillOpen: 1}: true, {Hosts: 1}: false} {
		b.safety = guestSafety{allowed: true, now: *f}
		expect.Equal(t, strings.Contains(fmt.Sprint(requests([]risk{b.safetyRisk()})), "private meeting"), private, f)
	}
	earlier := safetySection("", safety.Figures{}, safety.Figures{Opened: 1}, false)
	expect.Contains(t, fmt.Sprint(earlier.Paragraphs), "private meeting")
}

func TestThePaperNamesShortHospitalsWithoutCounts(t *testing.T) {
	short := []cohort.HospitalGroup{{Hospitals: []string{"Crawley", "Redhill"}, Short: 3}}
	month := func(days core.Date, groups []cohort.HospitalGroup) cohort.Month {
		return cohort.Month{Nights: core.Range{From: today + days}, Groups: groups}
	}
	b := &paper{cover: &Cover{}, outlook: cohort.Outlook{Months: []cohort.Month{month(0, nil), month(30, short), month(60, short)}}}
	expect.Equal(t, fmt.Sprint(b.shortHospitals()), "[[Crawley and Redhill Feb and Mar]]")
	expect.Equal(t, b.bedRisk().facts, []string{"There are too few rooms for the people who need one in February 2027."})
}
