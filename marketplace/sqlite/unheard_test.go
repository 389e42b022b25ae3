package sqlite_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// onDay lets time pass until some days after the booking's first night.
func (p *plan) onDay(day core.Date) {
	p.c.runOn(p.t, int(p.dates.From+day-core.DateOf(p.c.now)), p.founder, p.lead, p.host)
}

// landsOn moves the guest's landing to some days after the booking's first night.
func (p *plan) landsOn(day core.Date) {
	p.change(p.lead, func(seen *arrivals.ArrivalSeen) { seen.Facts.At = core.LandingOn(p.dates.From + day) })
}

func (p *plan) firstCall() arrivals.TickStep {
	return new(sure(p.lead.Journey(p.t.Context(), p.guest))).Tick(catchup.First, core.StepDone, 0)
}

// shown writes out someone's tasks as "quiet: title. detail".
func shown(t *testing.T, s *sqlite.Store, q today.Query) string {
	q.Every, q.Limit = true, 100
	var all strings.Builder
	for _, task := range sure(s.Agenda(t.Context(), q)).Tasks {
		fmt.Fprintf(&all, "[%s] %s. %s %s\n", task.Quiet, task.Title, task.Detail, task.Also)
	}
	return all.String()
}

// How [shown] writes the tasks about the first call to the guest.
const (
	asksForCall = "[] Check that Adaeze Nwosu has arrived safely"
	saysUnheard = "[] Nobody has heard from Adaeze Nwosu"
	callIsOld   = "[old] Check that Adaeze Nwosu has arrived safely"
)

func TestABedAloneStartsThePackAndTheCalls(t *testing.T) {
	p := newPlan(t)
	steps := func(day core.Date) string {
		p.onDay(day)
		return shown(t, p.lead, today.Query{Kind: arrivals.TaskJourneySteps})
	}
	expect.Equal(t, steps(-15), "")
	expect.Equal(t, steps(-14), "[] Adaeze Nwosu: Send the arrival pack. Due "+(p.dates.From-14).Long()+". \n")
	expect.Contains(t, steps(1), asksForCall)
	expect.Contains(t, steps(15), asksForCall)
	expect.Contains(t, steps(16), saysUnheard)
	expect.Contains(t, steps(28), "[covered] Catch up with Adaeze Nwosu after 4 weeks")
	expect.Contains(t, steps(42), saysUnheard)
	expect.Contains(t, steps(43), callIsOld)
	expect.Contains(t, steps(182), "[] Catch up with Adaeze Nwosu after 6 months")
	expect.Equal(t, sure(p.lead.Journey(t.Context(), p.guest)).Begun, false)
}

func TestAGuestWhomNobodyHasHeardFromComesBeforePaperwork(t *testing.T) {
	p := newPlan(t)
	p.onDay(21)
	agenda := sure(p.lead.Agenda(t.Context(), today.Query{Summary: true}))
	expect.AtLeast(t, len(agenda.Lines), 2)
	expect.Equal(t, agenda.Lines[0].Title, "Nobody has heard from 1 guest")
}

func TestWhatEndsTheFirstCall(t *testing.T) {
	by := func(command func(*plan) command.Command) func(*plan) {
		return func(p *plan) { p.do(p.lead, command(p)) }
	}
	email := func(topic arrivals.MessageTopic) func(*plan) {
		return by(func(p *plan) command.Command { return arrivals.RecordMessage{Arrival: p.guest, Topic: topic} })
	}
	const isOld = "[old] Adaeze Nwosu: " // an email begins her journey, so the call shares a task with other steps
	answers := func(p *plan, from core.Side) command.Command {
		return safety.Answers{Booking: p.booking, From: from, Safe: core.WishYes}
	}
	for name, c := range map[string]struct {
		happens       func(*plan)
		later, latest string // 3 weeks and 3 months after the landing
	}{
		"her answers":        {by(func(p *plan) command.Command { return answers(p, core.SideGuest) }), callIsOld, callIsOld},
		"her email":          {email(arrivals.MessageWell), isOld, isOld},
		"a new flight":       {email(arrivals.MessageFlight), saysUnheard, isOld},
		"her host's answers": {func(p *plan) { p.do(p.host, answers(p, core.SideHost)) }, saysUnheard, callIsOld},
		"her arrival":        {by(func(p *plan) command.Command { return bookings.MarkArrived{Booking: p.booking, On: p.dates.From} }), saysUnheard, callIsOld},
		"no answer":          {by(func(p *plan) command.Command { return arrivals.RecordNoAnswer{Arrival: p.guest} }), saysUnheard, saysUnheard},
		"a missed pickup": {
			by(func(p *plan) command.Command {
				return volunteers.FinishPairing{Pairing: p.lift().Pairing, To: core.PairingNotDone}
			}), saysUnheard, saysUnheard,
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlan(t)
			p.onDay(2)
			c.happens(p)
			p.onDay(21)
			expectCall := func(want string) {
				tasks := shown(t, p.lead, today.Query{})
				expect.Contains(t, tasks, want)
				expect.Equal(t, strings.Contains(tasks, saysUnheard), want == saysUnheard, tasks)
			}
			expectCall(c.later)
			isBadNews := c.latest == saysUnheard
			expect.Equal(t, strings.Contains(shown(t, p.lead, today.Query{Urgent: true}), saysUnheard), isBadNews, "urgent")
			p.onDay(90)
			expectCall(c.latest)
			expect.Lacks(t, shown(t, p.lead, today.Query{Urgent: true}), saysUnheard)
			p.do(p.lead, p.firstCall())
			expect.Lacks(t, shown(t, p.lead, today.Query{}), "arrived safely")
			expect.Lacks(t, shown(t, p.lead, today.Query{}), saysUnheard)
		})
	}
}

func TestACallBeforeALaterLandingIsMadeAgain(t *testing.T) {
	p := newPlan(t)
	p.onDay(1)
	p.do(p.lead, p.firstCall())
	p.landsOn(6)
	p.onDay(7)
	expect.Contains(t, shown(t, p.lead, today.Query{}), asksForCall)
	p.do(p.lead, p.firstCall())
	expect.Lacks(t, shown(t, p.lead, today.Query{}), asksForCall)
}

func TestACallBeforeTheLandingDoesNotShowThatSheArrived(t *testing.T) {
	p := newPlan(t)
	p.onDay(1)
	p.landsOn(6)
	p.onDay(2)
	p.do(p.lead, p.firstCall())
	expect.Equal(t, new(sure(p.lead.Journey(t.Context(), p.guest))).Step(catchup.First).Status, arrivals.StatusDone)
	p.onDay(7)
	expect.Contains(t, shown(t, p.lead, today.Query{}), asksForCall)
	p.do(p.lead, p.firstCall())
	expect.Lacks(t, shown(t, p.lead, today.Query{}), asksForCall)
}

func TestAGuestWhoHasResignedIsPhonedWhileSheStays(t *testing.T) {
	p := newPlan(t)
	p.onDay(3)
	p.do(p.host, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.lead, arrivals.RecordLeaving{Arrival: p.guest})
	expect.Equal(t, strings.Count(shown(t, p.lead, today.Query{Kind: arrivals.TaskJourneySteps}), "\n"), 1, "no other step")
	p.do(p.lead, arrivals.RecordNoAnswer{Arrival: p.guest})
	expect.Contains(t, shown(t, p.lead, today.Query{}), asksForCall)
	p.do(p.lead, p.firstCall())
	expect.Lacks(t, shown(t, p.lead, today.Query{}), asksForCall)
	p.onDay(30)
	expect.Equal(t, shown(t, p.lead, today.Query{Kind: arrivals.TaskJourneySteps}), "")
}

func TestALeadHearsWhenThePastoralContactHasNotPhoned(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, arrivals.NameTeam{Arrival: p.guest, Role: core.TeamPastoral, Person: sure(p.founder.Me(t.Context())).Person})
	p.onDay(1)
	expect.Contains(t, shown(t, p.founder, today.Query{}), asksForCall)
	expect.Lacks(t, shown(t, p.lead, today.Query{}), asksForCall)
	p.onDay(2)
	expect.Contains(t, shown(t, p.lead, today.Query{}), asksForCall)
}

func TestNightsThatAreEnteredLaterStartNothing(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
	p.onDay(10)
	p.do(p.lead, bookings.NoteStay{Room: p.room, Arrivals: []core.ID{p.guest}, Nights: core.Range{From: p.dates.From, To: p.dates.From + 9}})
	expect.Equal(t, shown(t, p.lead, today.Query{Kind: arrivals.TaskJourneySteps}), "")
}

func TestAnUpgradeRevivesNoStayThatHasEnded(t *testing.T) {
	for day, revived := range map[core.Date]bool{27: true, 28: false} {
		p := newPlan(t)
		p.onDay(2)
		p.do(p.lead, arrivals.RecordNoAnswer{Arrival: p.guest})
		p.onDay(day)
		expect.NoError(t, sqlite.UpgradeNow(t.Context(), p.lead))
		p.onDay(50)
		tasks := shown(t, p.lead, today.Query{})
		expect.Equal(t, strings.Contains(tasks, saysUnheard), revived, tasks)
		expect.Equal(t, strings.Contains(tasks, "[old] Did Adaeze Nwosu arrive"), !revived, tasks)
	}
}

func TestAQuestionAboutAStayInDoubtNeverBecomesOld(t *testing.T) {
	p := newPlan(t)
	p.onDay(2)
	p.do(p.lead, p.firstCall())
	p.onDay(60)
	arrival := func() string { return shown(t, p.lead, today.Query{Kind: command.TaskMarkArrived}) }
	expect.Contains(t, arrival(), "[old]")
	p.do(p.lead, probable.Never{Booking: p.booking})
	expect.Contains(t, arrival(), "[] Did Adaeze Nwosu arrive")
	expect.Contains(t, arrival(), "They had not moved in by")

	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	departure := func() string { return shown(t, p.lead, today.Query{Kind: command.TaskMarkLeft}) }
	expect.Contains(t, departure(), "[old]")
	p.do(p.lead, arrivals.PlanNextHome{Arrival: p.guest, Home: core.NextHome{State: core.HomeFound, From: p.dates.To - 5}})
	expect.Contains(t, departure(), "[] Did Adaeze Nwosu leave")
}

func TestALandingAfterTheRecordedArrivalIsAGap(t *testing.T) {
	p := newPlan(t)
	p.onDay(5)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From, AsPlanned: true})
	p.landsOn(9) // which also leaves her without a driver, and without a bed for her last nights
	expect.Contains(t, shown(t, p.lead, today.Query{}), "Their stay is recorded from "+p.dates.From.Long())
	p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: core.Range{From: p.dates.To, To: p.dates.To + 9}})
	p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing})
	p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapPickup})
	ways := p.reads(p.lead, "but their stay is recorded from "+p.dates.From.Long())
	expect.Equal(t, ways[0], bookings.CorrectionWay(p.booking))
	p.do(p.lead, bookings.CorrectBooking{Booking: p.booking, NotArrived: true})
	expect.Lacks(t, shown(t, p.lead, today.Query{}), "stay is recorded")
}

func TestAnAssumedLateArrivalDoesNotHideWhatTheHostSaw(t *testing.T) {
	p := newPlan(t)
	p.landsOn(4)
	p.onDay(9)
	do(t, p.host, bookings.MarkArrived{Booking: p.booking, On: p.dates.From + 6})
	p.onDay(10)
	_, err := p.lead.Do(t.Context(), bookings.MarkArrived{Booking: p.booking, On: p.dates.From + 3, AsPlanned: true})
	expect.Equal(t, core.CodeOf(err), core.Changed, "it is neither the booked night nor the landing's")
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From + 4, AsPlanned: true})
	ways := p.reads(p.lead, "recorded that the guest arrived on "+(p.dates.From+6).Long())
	p.do(p.lead, ways[1].Do)
	expect.Equal(t, shown(t, p.lead, today.Query{Kind: "stay_records_differ"}), "")
}

func TestSomeoneWhoHasLandedStillNeedsABed(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
	for _, c := range [][2]int{{-1, 1}, {3, 1}, {28, 0}} {
		day, listed := core.Date(c[0]), c[1]
		p.onDay(day)
		expect.Len(t, sure(p.lead.Arrivals(t.Context(), guests.ArrivalFilter{NeedsBed: true})), listed, day)
		expect.Equal(t, checkHomeCounts(t, p.founder).NoBed, listed, day)
	}
}

func TestSomeoneWhoHasNotSaidHowLongNeedsABedForTheUsualNights(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
	p.change(p.lead, func(seen *arrivals.ArrivalSeen) { seen.Facts.Nights = 0 })
	for _, c := range [][2]int{{12, 1}, {core.UsualNights + 1, 0}} {
		p.onDay(core.Date(c[0]))
		expect.Equal(t, checkHomeCounts(t, p.founder).NoBed, c[1], c[0])
	}
}

func TestAnUnsentPackLeadsHerStepsAndIsUrgentBeforeSheFlies(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, arrivals.NameTeam{Arrival: p.guest, Role: core.TeamPastoral, Person: sure(p.lead.Me(t.Context())).Person})
	const sendPack = "Adaeze Nwosu: Send the arrival pack"
	p.onDay(-5)
	expect.Contains(t, shown(t, p.lead, today.Query{}), sendPack)
	expect.Lacks(t, shown(t, p.lead, today.Query{Urgent: true}), sendPack)
	p.onDay(-2)
	expect.Contains(t, shown(t, p.lead, today.Query{Urgent: true}), sendPack)
}

func TestAnArrivalThatWasUndoneIsNotAssumedAgain(t *testing.T) {
	p := newPlan(t)
	p.onDay(5)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From, AsPlanned: true})
	p.do(p.lead, bookings.CorrectBooking{Booking: p.booking, NotArrived: true})
	detail := sure(p.lead.BookingDetail(t.Context(), p.booking))
	begun, doubt := probable.Begun(sure(p.lead.KnownStays(t.Context(), []core.ID{p.booking}))[p.booking], &detail)
	expect.Equal(t, begun, false)
	expect.Equal(t, doubt, probable.NotMovedIn(p.dates.From+5))
}

func TestAnotherTrustsHostIsLeftToItsLeadUntilTheAnswerIsLate(t *testing.T) {
	p := newPlan(t)
	nora := core.PersonOf(do(t, p.founder, imports.ImportPerson{Name: "Nora Field", Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
	offer := p.do(p.founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: nora, Org: "RA2", Capacity: 1}})
	asked := p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.guest})
	calls := today.Query{Kind: "telephone"}
	expect.Contains(t, shown(t, p.founder, calls), "[] Please phone Nora Field")
	expect.Contains(t, shown(t, p.lead, calls), "[not_yet] Maya Okafor has a task to phone Nora Field")
	due := sure(p.lead.Notices(t.Context(), asked))[0].Due
	p.c.now = due.Time().Add(-time.Hour)
	expect.Contains(t, shown(t, p.lead, calls), "[] Ask Maya Okafor to phone Nora Field")
}

func TestAHotelGuestGetsHerPackAndCalls(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
	p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed})
	p.onDay(-14)
	expect.Contains(t, shown(t, p.lead, today.Query{}), "Send the arrival pack")
	p.onDay(1)
	expect.Contains(t, shown(t, p.lead, today.Query{Urgent: true}), "Ask whether they feel safe where they are")
	p.onDay(30)
	expect.Contains(t, shown(t, p.lead, today.Query{}), saysUnheard)
	expect.NoError(t, sqlite.UpgradeNow(t.Context(), p.lead))
	expect.Lacks(t, shown(t, p.lead, today.Query{}), saysUnheard)
}

func TestACallOnTheDayOnlyCountsAfterTheLanding(t *testing.T) {
	p := newPlan(t)
	p.onDay(0)
	p.change(p.lead, func(seen *arrivals.ArrivalSeen) { seen.Facts.At = core.LandingAt(p.c.now.Add(time.Hour)) })
	for _, called := range []core.Date{0, p.dates.From} {
		p.c.now = p.c.now.Add(40 * time.Minute)
		p.do(p.lead, p.firstCall())
		j := sure(p.lead.Journey(t.Context(), p.guest))
		expect.Equal(t, j.Called, called)
		expect.Equal(t, j.Step(catchup.First).Answered(), !called.IsZero())
	}
}

func TestUndoingACallBringsBackItsQuestions(t *testing.T) {
	p := newPlan(t)
	p.onDay(1)
	p.do(p.lead, safety.Answers{Booking: p.booking, From: core.SideGuest, Safe: core.WishYes})
	p.do(p.lead, p.firstCall())
	p.do(p.lead, arrivals.TickStep{Arrival: p.guest, Step: catchup.First})
	expect.Contains(t, shown(t, p.lead, today.Query{}), "Ask about their stay")
	p.onDay(18)
	expect.Contains(t, shown(t, p.lead, today.Query{}), saysUnheard)
}

func TestAPickupThatWasTickedAsDoneCanBeCorrected(t *testing.T) {
	p := newPlan(t)
	p.onDay(1)
	pickup := p.lift().Pairing
	p.do(p.lead, volunteers.FinishPairing{Pairing: pickup, To: core.PairingDone})
	p.do(p.lead, volunteers.FinishPairing{Pairing: pickup, To: core.PairingNotDone})
	expect.Contains(t, shown(t, p.lead, today.Query{}), probable.NotMet)
}

func TestAMondayGuestsPackIsUrgentOnFriday(t *testing.T) {
	p := newPlan(t)
	monday := core.Date(8 - p.dates.From.Time().Weekday())
	p.landsOn(monday)
	p.onDay(monday - 4)
	expect.Lacks(t, shown(t, p.lead, today.Query{Urgent: true}), "Send the arrival pack")
	p.onDay(monday - 3)
	expect.Contains(t, shown(t, p.lead, today.Query{Urgent: true}), "Send the arrival pack")
}

func TestAGuestWhoIsUnsafeInAHomeBeforeItsFirstNightIsMovedToday(t *testing.T) {
	p := newPlan(t)
	p.landsOn(-9)
	p.onDay(-8)
	p.do(p.lead, safety.Answers{Booking: p.booking, From: core.SideGuest, Guest: p.guest, Safe: core.WishNo})
	forToday := sure(p.lead.Agenda(t.Context(), today.Query{Summary: true})).First
	expect.AtLeast(t, len(forToday), 1)
	expect.Equal(t, forToday[0].Title, "Adaeze Nwosu needs to move to another room")
	expect.Contains(t, forToday[0].Detail, "in private today")
}

func TestAnOutOfDatePackIsNamedBeforeOtherUpdates(t *testing.T) {
	p := newPlan(t)
	p.onDay(-10)
	for _, step := range sure(p.lead.Journey(t.Context(), p.guest)).Steps {
		if step.Due < p.dates.From && !strings.HasPrefix(step.Key, "bed_") { // the booking ticks those
			p.do(p.lead, new(sure(p.lead.Journey(t.Context(), p.guest))).Tick(step.Key, core.StepDone, 0))
		}
	}
	p.landsOn(1)
	expect.Contains(t, shown(t, p.lead, today.Query{Kind: arrivals.TaskJourneySteps}), "Adaeze Nwosu: Send the arrival pack. Send an update")
}
