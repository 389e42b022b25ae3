package progress_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

var anInternalYear = progress.PaperPeriod{Months: 12, Internal: true}

func TestAnInternalPaperTellsACarelessSchemeFromACarefulOne(t *testing.T) {
	risks := []string{"2 of 5 hosts had a guest without being approved", "No first call is recorded for 2 of 5 guests"}
	for cared, careless := range map[int]bool{5: false, 3: true} {
		s := newScheme(t, 5)
		s.Do(s.lead, safety.Approve{People: s.hosts[:cared], Checks: safety.UsualPolicy().Host})
		s.moveIn(s.bookings)
		for _, guest := range s.guests[:cared] {
			s.Do(s.lead, arrivals.TickStep{Arrival: guest, Step: "checkin_1", State: core.StepDone})
		}
		s.wait(70)
		s.Do(s.coordinator, safety.StopPlacements{Subject: s.hosts[0]})
		pages := s.pages(anInternalYear)
		for _, risk := range risks {
			expect.Equal(t, strings.Contains(pages[0], risk), careless, pages[0])
		}
		for _, want := range []string{
			"5 people housed, with 5 hosts 140 nights provided", "whoever pays it £1,800.00", "Recorded support is low at",
			fmt.Sprintf("approved for the whole stay %d of 5 Guests phoned after arriving %[1]d of 5", cared),
		} {
			expect.Contains(t, pages[0], want)
		}
		for _, page := range pages {
			expect.Contains(t, page, "No host should read this.")
			expect.Lacks(t, page, "Holt")
			expect.Lacks(t, page, "Kurian")
		}
		expect.Contains(t, strings.Join(pages, " "), "Confirmed bed * Airport pickup 0 of 5")
	}
}

func TestChecksAndCallsThatCameLateDoNotReadAsCareful(t *testing.T) {
	s := newScheme(t, 3)
	approve := func(host int) {
		s.Do(s.lead, safety.Approve{People: s.hosts[host : host+1], Checks: safety.UsualPolicy().Host})
	}
	s.moveIn(s.bookings)
	approve(0)
	s.wait(1)
	approve(1)
	s.wait(7)
	s.Do(s.lead, arrivals.TickStep{Arrival: s.guests[0], Step: "checkin_1", State: core.StepDone})
	s.wait(1)
	s.Do(s.lead, arrivals.TickStep{Arrival: s.guests[1], Step: "checkin_1", State: core.StepDone})
	s.wait(18)
	approve(2)
	s.wait(45)
	page := s.firstPage(anInternalYear)
	for _, want := range []string{
		"2 of 3 hosts had a guest without being approved", "whole stay 1 of 3 Guests phoned after arriving 1 of 3",
		"No first call is recorded for 1 of 3 guests. The first call was over a week late for 1 of 3 guests.",
	} {
		expect.Contains(t, page, want)
	}
}

func TestAHostWhoseApprovalLapsedForSomeNightsIsARisk(t *testing.T) {
	s := newScheme(t, 1)
	approve := safety.Approve{People: s.hosts, Checks: safety.UsualPolicy().Host}
	expiring := approve
	expiring.On = core.DateOf(s.Now.AddDate(-2, 0, 10))
	s.Do(s.lead, expiring)
	s.moveIn(s.bookings)
	s.wait(15)
	s.Do(s.lead, approve)
	s.wait(55)
	expect.Contains(t, s.firstPage(anInternalYear), "1 of 1 host had a guest without being approved")
}

func TestOnlyACoordinatorCreatesAnInternalPaper(t *testing.T) {
	s := newScheme(t, 1)
	p, err := progress.Read(t.Context(), s.lead, s.Now)
	expect.NoError(t, err)
	_, err = p.BoardPaper(t.Context(), anInternalYear)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestAnInternalPaperLeavesTheNextOneOrdinary(t *testing.T) {
	s := newScheme(t, 2)
	s.moveIn(s.bookings)
	s.wait(70)
	p := s.progress()
	before := papers(t, p, aYear)
	papers(t, p, anInternalYear)
	expect.Equal(t, papers(t, p, aYear), before)
}

func TestWhenAPaperIsMostlyStars(t *testing.T) {
	for guests, want := range map[int]bool{0: false, 5: true, 8: false} {
		s := newScheme(t, guests)
		s.moveIn(s.bookings)
		s.wait(70)
		hidden, err := s.progress().MostlyHidden(t.Context(), aYear)
		expect.NoError(t, err)
		expect.Equal(t, hidden, want, guests)
	}
}

// papers returns all the words of the long paper and the printed one.
func papers(t *testing.T, p *progress.Progress, period progress.PaperPeriod) string {
	var words strings.Builder
	for _, create := range []func(context.Context, progress.PaperPeriod) (report.Report, error){p.BoardPaper, p.PrintedPaper} {
		paper, err := create(t.Context(), period)
		expect.NoError(t, err)
		expect.NoError(t, report.WriteTable(&words, paper))
	}
	return words.String()
}

// randomScheme is the same for the same seed. It also returns the people who could be stopped.
func randomScheme(t *testing.T, seed uint64) (s *scheme, stoppable []core.ID) {
	random := rand.New(rand.NewPCG(seed, 0))
	s = newScheme(t, 2+random.IntN(9))
	stoppable = append(stoppable, s.hosts...)
	often := func() bool { return random.IntN(4) > 0 }
	var arrived []core.ID
	for i, guest := range s.guests {
		if often() {
			s.Do(s.lead, safety.Approve{People: s.hosts[i : i+1], Checks: safety.UsualPolicy().Host})
		}
		if often() {
			buddy := core.PersonOf(s.Do(s.coordinator, members.InvitePerson{Name: fmt.Sprintf("%cvy Kind", 'A'+i), Org: org, Roles: core.RoleVolunteer}).Refs[0])
			offer := s.Do(s.lead, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: buddy, Capacity: 1}}).Began[0]
			s.Do(s.lead, volunteers.AnswerPairing{Pairing: s.Do(s.lead, volunteers.AskVolunteer{Offer: offer, Arrival: guest}).Began[0], Accept: true})
			stoppable = append(stoppable, buddy)
		}
		if often() {
			arrived = append(arrived, s.bookings[i])
		}
	}
	s.moveIn(arrived)
	for _, guest := range s.guests {
		for _, step := range []string{"checkin_1", "welcome_call", core.StepPack, "induction"} {
			if often() {
				s.Do(s.lead, arrivals.TickStep{Arrival: guest, Step: step, State: core.StepDone})
			}
		}
	}
	return s, stoppable
}

func TestAnInternalPaperSaysNoMoreAboutAnswersIncidentsOrStops(t *testing.T) {
	matches := 0
	for seed := range expect.Rounds(uint64(40)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			internalFor := map[string]string{}
			for variant := range uint64(3) {
				s, stoppable := randomScheme(t, seed)
				random := rand.New(rand.NewPCG(seed, 1+variant))
				booking := func() core.ID { return s.bookings[random.IntN(len(s.bookings))] }
				for range 1 + random.IntN(len(s.bookings)) {
					safe := []core.Wish{core.WishYes, core.WishYes, core.WishNo}[random.IntN(3)]
					s.Do(s.lead, safety.Answers{Booking: booking(), From: core.SideGuest, Safe: safe, Going: safety.GoingOK, Again: safe})
				}
				for range 1 + random.IntN(3) {
					s.Do(s.lead, safety.Report{Booking: booking(), Kind: safety.KindHome, Text: "No lock."})
				}
				s.Now, s.Tick = markettest.Start.AddDate(0, 0, 27+40*int(seed%2)), 0 // during the stays, or after them
				for range 4 {
					p := s.progress()
					ordinary, internal := papers(t, p, aYear), papers(t, p, anInternalYear)
					if earlier, seen := internalFor[ordinary]; seen {
						matches++
						expect.Equal(t, internal, earlier)
					}
					internalFor[ordinary] = internal
					s.Do(s.coordinator, safety.StopPlacements{Subject: stoppable[random.IntN(len(stoppable))]})
				}
			}
		})
	}
	expect.AtLeast(t, matches, 10)
}
