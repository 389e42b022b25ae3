package sqlite_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// team is a plan whose guest's trust has a second lead.
type team struct {
	*storetest.Plan
	colleague *sqlite.Store
}

func (p team) steps(s *sqlite.Store) string {
	storetest.ExchangeAll(p.T, p.Founder, p.Lead, p.Host, p.colleague)
	return storetest.TaskText(p.T, s, today.Query{Kind: arrivals.TaskJourneySteps})
}

// workingDay moves to some working days after the landing, or to the day itself.
func (p team) workingDay(n int) {
	p.SetDay(0)
	for n > 0 {
		if p.Clock.Time = p.Clock.Time.AddDate(0, 0, 1); core.DateOf(p.Clock.Time).IsWorkingDay() {
			n--
		}
	}
}

func (p team) pastoralContactPhones() *sqlite.Store {
	pat := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Pat Kindly", "RXX", core.RoleVolunteer)
	storetest.ExchangeAll(p.T, p.Founder, pat, p.Lead)
	namePastoral(p.Plan, pat)
	p.SetDay(0)
	p.Clock.Time = core.LandedBy(p.Journey(p.Lead).Lands).Time()
	storetest.ExchangeAll(p.T, p.Founder, p.Lead, pat)
	p.Tick(pat, "checkin_1", core.StepDone, 0)
	storetest.ExchangeAll(p.T, p.Founder, pat, p.Lead)
	return pat
}

func (p team) fleesToAHotel() {
	p.SetDay(1)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 1})
	p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{From: p.Dates.From + 1, To: p.Dates.To}})
}

const askAboutStay = "about their stay with Siân Rees"

var coveredCalls = map[string]func(team){
	"a colleague gets an unsent pack just before the flight": func(p team) {
		p.SetDay(-7)
		expect.Lacks(p.T, p.steps(p.colleague), "arrival pack")
		p.SetDay(-1)
		expect.Contains(p.T, p.steps(p.colleague), "Send the arrival pack. Their lead is Tom Price.")
		p.SetDay(1)
		expect.Lacks(p.T, p.steps(p.colleague), "arrival pack")
	},
	"and an update": func(p team) {
		p.Tick(p.Lead, core.StepPack, core.StepDone, 0)
		p.MoveLanding(1)
		p.SetDay(-7)
		expect.Contains(p.T, p.steps(p.Lead), "Send an update")
		expect.Lacks(p.T, p.steps(p.colleague), "Send an update")
		p.SetDay(-1)
		expect.Contains(p.T, p.steps(p.colleague), "Their lead is Tom Price. Send an update")
	},
	"and an update just before she moves to her next room": func(p team) {
		p.Tick(p.Lead, core.StepPack, core.StepDone, 0)
		p.SetDay(5)
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
		p.BookNextRoom()
		p.steps(p.colleague)
		expect.Equal(p.T, p.CountTasks(p.Lead, "send_update"), 1)
		expect.Equal(p.T, p.CountTasks(p.colleague, "send_update"), 0)
		p.SetDay(p.Dates.Nights() - 1)
		expect.Equal(p.T, p.CountTasks(p.colleague, "send_update"), 1)
	},
	"a home that she reaches after her first call is asked about after the next": func(p team) {
		pat := p.pastoralContactPhones()
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
		p.Do(p.Lead, safety.Answers{Booking: p.Booking, From: core.SideGuest, Safe: core.WishYes})
		next := p.BookNextRoom()
		p.SetDay(p.Dates.Nights())
		p.Do(p.Lead, bookings.MoveBooking{Booking: p.Booking, To: next})
		expect.Lacks(p.T, p.steps(p.Lead), "about their stay")
		storetest.ExchangeAll(p.T, p.Founder, pat, p.Lead)
		p.Tick(pat, "checkin_28", core.StepDone, 0)
		storetest.ExchangeAll(p.T, p.Founder, pat, p.Lead)
		expect.Equal(p.T, strings.Count(p.steps(p.Lead), "about their stay"), 1)
		expect.Lacks(p.T, p.steps(p.Lead)+p.steps(p.colleague), askAboutStay)
		expect.Lacks(p.T, p.steps(p.colleague), "about their stay")
		p.SetDay(p.Dates.Nights() + 6)
		expect.Contains(p.T, p.steps(p.colleague), "about their stay")
	},
	"and the first call after 3 working days": func(p team) {
		p.workingDay(2)
		expect.Lacks(p.T, p.steps(p.colleague), "arrived safely")
		p.workingDay(3)
		expect.Contains(p.T, p.steps(p.colleague), "has arrived safely. Their lead is Tom Price.")
	},
	"her lead asks what her pastoral contact could not record": func(p team) {
		p.pastoralContactPhones()
		p.SetDay(1)
		expect.Contains(p.T, p.steps(p.Lead), askAboutStay+". Pat Kindly called them")
		expect.Lacks(p.T, p.steps(p.colleague), askAboutStay)
		p.workingDay(3)
		expect.Contains(p.T, p.steps(p.colleague), askAboutStay)
		p.Do(p.Lead, safety.Answers{Booking: p.Booking, From: core.SideGuest, Safe: core.WishYes})
		expect.Lacks(p.T, p.steps(p.Lead)+p.steps(p.colleague), askAboutStay)
	},
	"for 14 days": func(p team) {
		p.pastoralContactPhones()
		p.SetDay(14)
		expect.Contains(p.T, p.steps(p.Lead), askAboutStay)
		p.SetDay(15)
		expect.Lacks(p.T, p.steps(p.Lead), askAboutStay)
	},
	"a lead's own call needs no second task": func(p team) {
		p.SetDay(1)
		p.Tick(p.Lead, "checkin_1", core.StepDone, 0)
		expect.Lacks(p.T, p.steps(p.Lead), askAboutStay)
	},
	"a home that she fled is asked about, before and after her first call": func(p team) {
		p.fleesToAHotel()
		expect.Contains(p.T, p.steps(p.Lead), askAboutStay+". They left on")
		p.Tick(p.Lead, "checkin_1", core.StepDone, 0)
		expect.Contains(p.T, p.steps(p.Lead), askAboutStay)
	},
	"but not by her host, who is a lead": func(p team) {
		p.Do(p.Founder, members.ChangeRoles{Person: p.Person(p.Host), Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer | core.RoleLead})
		p.fleesToAHotel()
		p.workingDay(4)
		expect.Contains(p.T, p.steps(p.colleague), askAboutStay)
		expect.Lacks(p.T, p.steps(p.Host), askAboutStay)
		expect.Lacks(p.T, p.steps(p.Host), "arrived safely")
	},
	"an upgrade revives no stay": func(p team) {
		p.fleesToAHotel()
		p.SetDay(3)
		expect.NoError(p.T, sqlite.UpgradeNow(p.T.Context(), p.Lead))
		expect.Lacks(p.T, p.steps(p.Lead), askAboutStay)
	},
}

func TestNoGuestDependsOnOnePerson(t *testing.T) {
	for name, story := range coveredCalls {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := team{Plan: storetest.NewPlan(t)}
			p.colleague = storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Ben Okoro", "RXX", core.RoleLead)
			storetest.ExchangeAll(t, p.Founder, p.Lead, p.colleague)
			story(p)
		})
	}
}
