package arrivals_test

import (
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
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

func firstCall(p *storetest.Plan) arrivals.TickStep {
	return new(storetest.Must(p.Lead.Journey(p.T.Context(), p.Guest))).Tick(catchup.First, core.StepDone, 0)
}

func TestABedAloneStartsThePackAndTheCalls(t *testing.T) {
	p := storetest.NewPlan(t)
	steps := func(day core.Date) string {
		p.RunToDay(day)
		return storetest.TaskText(t, p.Lead, today.Query{Kind: arrivals.TaskJourneySteps})
	}
	expect.Equal(t, steps(-15), "")
	expect.Equal(t, steps(-14), "[] Adaeze Nwosu: Send the arrival pack. Due "+(p.Dates.From-14).Long()+". \n")
	expect.Contains(t, steps(1), storetest.AsksForCall)
	expect.Contains(t, steps(15), storetest.AsksForCall)
	expect.Contains(t, steps(16), storetest.SaysUnheard)
	expect.Contains(t, steps(28), "[covered] Catch up with Adaeze Nwosu after 4 weeks")
	expect.Contains(t, steps(42), storetest.SaysUnheard)
	expect.Contains(t, steps(43), storetest.CallIsOld)
	expect.Contains(t, steps(182), "[] Catch up with Adaeze Nwosu after 6 months")
	expect.Equal(t, storetest.Must(p.Lead.Journey(t.Context(), p.Guest)).Begun, false)
}

func TestAGuestWhomNobodyHasHeardFromComesBeforePaperwork(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(21)
	agenda := storetest.Must(p.Lead.Agenda(t.Context(), today.Query{Summary: true}))
	expect.AtLeast(t, len(agenda.Lines), 2)
	expect.Equal(t, agenda.Lines[0].Title, "Nobody has heard from 1 guest")
}

func TestWhatEndsTheFirstCall(t *testing.T) {
	by := func(command func(*storetest.Plan) command.Command) func(*storetest.Plan) {
		return func(p *storetest.Plan) { p.Do(p.Lead, command(p)) }
	}
	email := func(topic arrivals.MessageTopic) func(*storetest.Plan) {
		return by(func(p *storetest.Plan) command.Command { return arrivals.RecordMessage{Arrival: p.Guest, Topic: topic} })
	}
	const isOld = "[old] Adaeze Nwosu: " // an email begins her journey, so the call shares a task with other steps
	answers := func(p *storetest.Plan, from core.Side) command.Command {
		return safety.Answers{Booking: p.Booking, From: from, Safe: core.WishYes}
	}
	for name, c := range map[string]struct {
		happens       func(*storetest.Plan)
		later, latest string // 3 weeks and 3 months after the landing
	}{
		"her answers":        {by(func(p *storetest.Plan) command.Command { return answers(p, core.SideGuest) }), storetest.CallIsOld, storetest.CallIsOld},
		"her email":          {email(arrivals.MessageWell), isOld, isOld},
		"a new flight":       {email(arrivals.MessageFlight), storetest.SaysUnheard, isOld},
		"her host's answers": {func(p *storetest.Plan) { p.Do(p.Host, answers(p, core.SideHost)) }, storetest.SaysUnheard, storetest.CallIsOld},
		"her arrival": {by(func(p *storetest.Plan) command.Command {
			return bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From}
		}), storetest.SaysUnheard, storetest.CallIsOld},
		"no answer": {by(func(p *storetest.Plan) command.Command { return arrivals.RecordNoAnswer{Arrival: p.Guest} }), storetest.SaysUnheard, storetest.SaysUnheard},
		"a missed pickup": {
			by(func(p *storetest.Plan) command.Command {
				return volunteers.FinishPairing{Pairing: p.Lift().Pairing, To: core.PairingNotDone}
			}), storetest.SaysUnheard, storetest.SaysUnheard,
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := storetest.NewPlan(t)
			p.RunToDay(2)
			c.happens(p)
			p.RunToDay(21)
			expectCall := func(want string) {
				tasks := storetest.TaskText(t, p.Lead, today.Query{})
				expect.Contains(t, tasks, want)
				expect.Equal(t, strings.Contains(tasks, storetest.SaysUnheard), want == storetest.SaysUnheard, tasks)
			}
			expectCall(c.later)
			isBadNews := c.latest == storetest.SaysUnheard
			expect.Equal(t, strings.Contains(storetest.TaskText(t, p.Lead, today.Query{Urgent: true}), storetest.SaysUnheard), isBadNews, "urgent")
			p.RunToDay(90)
			expectCall(c.latest)
			expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{Urgent: true}), storetest.SaysUnheard)
			p.Do(p.Lead, firstCall(p))
			expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{}), "arrived safely")
			expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.SaysUnheard)
		})
	}
}

func TestACallBeforeALaterLandingIsMadeAgain(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(1)
	p.Do(p.Lead, firstCall(p))
	p.MoveLanding(6)
	p.RunToDay(7)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.AsksForCall)
	p.Do(p.Lead, firstCall(p))
	expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.AsksForCall)
}

func TestACallBeforeTheLandingDoesNotShowThatSheArrived(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(1)
	p.MoveLanding(6)
	p.RunToDay(2)
	p.Do(p.Lead, firstCall(p))
	expect.Equal(t, new(storetest.Must(p.Lead.Journey(t.Context(), p.Guest))).Step(catchup.First).Status, arrivals.StatusDone)
	p.RunToDay(7)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.AsksForCall)
	p.Do(p.Lead, firstCall(p))
	expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.AsksForCall)
}

func TestAGuestWhoHasResignedIsPhonedWhileSheStays(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(3)
	p.Do(p.Host, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	p.Do(p.Lead, arrivals.RecordLeaving{Arrival: p.Guest})
	expect.Equal(t, strings.Count(storetest.TaskText(t, p.Lead, today.Query{Kind: arrivals.TaskJourneySteps}), "\n"), 1, "no other step")
	p.Do(p.Lead, arrivals.RecordNoAnswer{Arrival: p.Guest})
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.AsksForCall)
	p.Do(p.Lead, firstCall(p))
	expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.AsksForCall)
	p.RunToDay(30)
	expect.Equal(t, storetest.TaskText(t, p.Lead, today.Query{Kind: arrivals.TaskJourneySteps}), "")
}

func TestALeadHearsWhenThePastoralContactHasNotPhoned(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, arrivals.NameTeam{Arrival: p.Guest, Role: core.TeamPastoral, Person: storetest.Must(p.Founder.Me(t.Context())).Person})
	p.RunToDay(1)
	expect.Contains(t, storetest.TaskText(t, p.Founder, today.Query{}), storetest.AsksForCall)
	expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.AsksForCall)
	p.RunToDay(2)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.AsksForCall)
}

func TestNightsThatAreEnteredLaterStartNothing(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
	p.RunToDay(10)
	p.Do(p.Lead, bookings.NoteStay{Room: p.Room, Arrivals: []core.ID{p.Guest}, Nights: core.Range{From: p.Dates.From, To: p.Dates.From + 9}})
	expect.Equal(t, storetest.TaskText(t, p.Lead, today.Query{Kind: arrivals.TaskJourneySteps}), "")
}

func TestAQuestionAboutAStayInDoubtNeverBecomesOld(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(2)
	p.Do(p.Lead, firstCall(p))
	p.RunToDay(60)
	arrival := func() string { return storetest.TaskText(t, p.Lead, today.Query{Kind: command.TaskMarkArrived}) }
	expect.Contains(t, arrival(), "[old]")
	p.Do(p.Lead, probable.Never{Booking: p.Booking})
	expect.Contains(t, arrival(), "[] Did Adaeze Nwosu arrive")
	expect.Contains(t, arrival(), "They had not moved in by")

	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	departure := func() string { return storetest.TaskText(t, p.Lead, today.Query{Kind: command.TaskMarkLeft}) }
	expect.Contains(t, departure(), "[old]")
	p.Do(p.Lead, arrivals.PlanNextHome{Arrival: p.Guest, Home: core.NextHome{State: core.HomeFound, From: p.Dates.To - 5}})
	expect.Contains(t, departure(), "[] Did Adaeze Nwosu leave")
}

func TestALandingAfterTheRecordedArrivalIsAGap(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(5)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From, AsPlanned: true})
	p.MoveLanding(9) // which also leaves her without a driver, and without a bed for her last nights
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), "Their stay is recorded from "+p.Dates.From.Long())
	p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{From: p.Dates.To, To: p.Dates.To + 9}})
	p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing})
	p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapPickup})
	ways := p.WantTask(p.Lead, "but their stay is recorded from "+p.Dates.From.Long())
	expect.Equal(t, ways[0], bookings.CorrectionWay(p.Booking))
	p.Do(p.Lead, bookings.CorrectBooking{Booking: p.Booking, NotArrived: true})
	expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{}), "stay is recorded")
}

func TestAnAssumedLateArrivalDoesNotHideWhatTheHostSaw(t *testing.T) {
	p := storetest.NewPlan(t)
	p.MoveLanding(4)
	p.RunToDay(9)
	storetest.Do(t, p.Host, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 6})
	p.RunToDay(10)
	_, err := p.Lead.Do(t.Context(), bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 3, AsPlanned: true})
	expect.Equal(t, core.CodeOf(err), core.Changed, "it is neither the booked night nor the landing's")
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 4, AsPlanned: true})
	ways := p.WantTask(p.Lead, "recorded that the guest arrived on "+(p.Dates.From+6).Long())
	p.Do(p.Lead, ways[1].Do)
	expect.Equal(t, storetest.TaskText(t, p.Lead, today.Query{Kind: "stay_records_differ"}), "")
}

func TestAnUnsentPackLeadsHerStepsAndIsUrgentBeforeSheFlies(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Do(p.Lead, arrivals.NameTeam{Arrival: p.Guest, Role: core.TeamPastoral, Person: storetest.Must(p.Lead.Me(t.Context())).Person})
	const sendPack = "Adaeze Nwosu: Send the arrival pack"
	p.RunToDay(-5)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), sendPack)
	expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{Urgent: true}), sendPack)
	p.RunToDay(-2)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{Urgent: true}), sendPack)
}

func TestAnArrivalThatWasUndoneIsNotAssumedAgain(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(5)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From, AsPlanned: true})
	p.Do(p.Lead, bookings.CorrectBooking{Booking: p.Booking, NotArrived: true})
	detail := storetest.Must(p.Lead.BookingDetail(t.Context(), p.Booking))
	begun, doubt := probable.Begun(storetest.Must(p.Lead.KnownStays(t.Context(), []core.ID{p.Booking}))[p.Booking], &detail)
	expect.Equal(t, begun, false)
	expect.Equal(t, doubt, probable.NotMovedIn(p.Dates.From+5))
}

func TestAnotherTrustsHostIsLeftToItsLeadUntilTheAnswerIsLate(t *testing.T) {
	p := storetest.NewPlan(t)
	nora := core.PersonOf(storetest.Do(t, p.Founder, imports.ImportPerson{Name: "Nora Field", Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
	offer := p.Do(p.Founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: nora, Org: "RA2", Capacity: 1}})
	asked := p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest})
	calls := today.Query{Kind: "telephone"}
	expect.Contains(t, storetest.TaskText(t, p.Founder, calls), "[] Please phone Nora Field")
	expect.Contains(t, storetest.TaskText(t, p.Lead, calls), "[not_yet] Maya Okafor has a task to phone Nora Field")
	due := storetest.Must(p.Lead.Notices(t.Context(), asked))[0].Due
	p.Clock.Time = due.Time().Add(-time.Hour)
	expect.Contains(t, storetest.TaskText(t, p.Lead, calls), "[] Ask Maya Okafor to phone Nora Field")
}

func TestACallOnTheDayOnlyCountsAfterTheLanding(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(0)
	p.Change(p.Lead, func(seen *arrivals.ArrivalSeen) { seen.Facts.At = core.LandingAt(p.Clock.Time.Add(time.Hour)) })
	for _, called := range []core.Date{0, p.Dates.From} {
		p.Clock.Time = p.Clock.Time.Add(40 * time.Minute)
		p.Do(p.Lead, firstCall(p))
		j := storetest.Must(p.Lead.Journey(t.Context(), p.Guest))
		expect.Equal(t, j.Called, called)
		expect.Equal(t, j.Step(catchup.First).Answered(), !called.IsZero())
	}
}

func TestUndoingACallBringsBackItsQuestions(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(1)
	p.Do(p.Lead, safety.Answers{Booking: p.Booking, From: core.SideGuest, Safe: core.WishYes})
	p.Do(p.Lead, firstCall(p))
	p.Do(p.Lead, arrivals.TickStep{Arrival: p.Guest, Step: catchup.First})
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), "Ask about their stay")
	p.RunToDay(18)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), storetest.SaysUnheard)
}

func TestAPickupThatWasTickedAsDoneCanBeCorrected(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(1)
	pickup := p.Lift().Pairing
	p.Do(p.Lead, volunteers.FinishPairing{Pairing: pickup, To: core.PairingDone})
	p.Do(p.Lead, volunteers.FinishPairing{Pairing: pickup, To: core.PairingNotDone})
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{}), probable.NotMet)
}

func TestAMondayGuestsPackIsUrgentOnFriday(t *testing.T) {
	p := storetest.NewPlan(t)
	monday := core.Date(8 - p.Dates.From.Time().Weekday())
	p.MoveLanding(monday)
	p.RunToDay(monday - 4)
	expect.Lacks(t, storetest.TaskText(t, p.Lead, today.Query{Urgent: true}), "Send the arrival pack")
	p.RunToDay(monday - 3)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{Urgent: true}), "Send the arrival pack")
}

func TestAnOutOfDatePackIsNamedBeforeOtherUpdates(t *testing.T) {
	p := storetest.NewPlan(t)
	p.RunToDay(-10)
	for _, step := range storetest.Must(p.Lead.Journey(t.Context(), p.Guest)).Steps {
		if step.Due < p.Dates.From && !strings.HasPrefix(step.Key, "bed_") { // the booking ticks those
			p.Do(p.Lead, new(storetest.Must(p.Lead.Journey(t.Context(), p.Guest))).Tick(step.Key, core.StepDone, 0))
		}
	}
	p.MoveLanding(1)
	expect.Contains(t, storetest.TaskText(t, p.Lead, today.Query{Kind: arrivals.TaskJourneySteps}), "Adaeze Nwosu: Send the arrival pack. Send an update")
}
