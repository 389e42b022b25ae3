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
	"settle.example/settle/marketplace/today"
)

// team is a plan whose guest's trust has a second lead.
type team struct {
	*plan
	colleague *sqlite.Store
}

func (p team) steps(s *sqlite.Store) string {
	evenAll(p.t, p.founder, p.lead, p.host, p.colleague)
	return shown(p.t, s, today.Query{Kind: arrivals.TaskJourneySteps})
}

// workingDay moves to some working days after the landing, or to the day itself.
func (p team) workingDay(n int) {
	p.day(0)
	for n > 0 {
		if p.c.now = p.c.now.AddDate(0, 0, 1); core.DateOf(p.c.now).IsWorkingDay() {
			n--
		}
	}
}

func (p team) pastoralContactPhones() *sqlite.Store {
	pat := invite(p.t, p.founder, p.c, p.t.TempDir(), "Pat Kindly", "RXX", core.RoleVolunteer)
	evenAll(p.t, p.founder, pat, p.lead)
	p.pastoral(pat)
	p.day(0)
	p.c.now = core.LandedBy(p.journey(p.lead).Lands).Time()
	evenAll(p.t, p.founder, p.lead, pat)
	p.tick(pat, "checkin_1", core.StepDone, 0)
	evenAll(p.t, p.founder, pat, p.lead)
	return pat
}

func (p team) fleesToAHotel() {
	p.day(1)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 1})
	p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: core.Range{From: p.dates.From + 1, To: p.dates.To}})
}

const askAboutStay = "about their stay with Siân Rees"

var coveredCalls = map[string]func(team){
	"a colleague gets an unsent pack just before the flight": func(p team) {
		p.day(-7)
		expect.Lacks(p.t, p.steps(p.colleague), "arrival pack")
		p.day(-1)
		expect.Contains(p.t, p.steps(p.colleague), "Send the arrival pack. Their lead is Tom Price.")
		p.day(1)
		expect.Lacks(p.t, p.steps(p.colleague), "arrival pack")
	},
	"and an update": func(p team) {
		p.tick(p.lead, core.StepPack, core.StepDone, 0)
		p.landsOn(1)
		p.day(-7)
		expect.Contains(p.t, p.steps(p.lead), "Send an update")
		expect.Lacks(p.t, p.steps(p.colleague), "Send an update")
		p.day(-1)
		expect.Contains(p.t, p.steps(p.colleague), "Their lead is Tom Price. Send an update")
	},
	"and an update just before she moves to her next room": func(p team) {
		p.tick(p.lead, core.StepPack, core.StepDone, 0)
		p.day(5)
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
		p.bookNextRoom()
		p.steps(p.colleague)
		expect.Equal(p.t, p.tasksOf(p.lead, "send_update"), 1)
		expect.Equal(p.t, p.tasksOf(p.colleague, "send_update"), 0)
		p.day(p.dates.Nights() - 1)
		expect.Equal(p.t, p.tasksOf(p.colleague, "send_update"), 1)
	},
	"a home that she reaches after her first call is asked about after the next": func(p team) {
		pat := p.pastoralContactPhones()
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
		p.do(p.lead, safety.Answers{Booking: p.booking, From: core.SideGuest, Safe: core.WishYes})
		next := p.bookNextRoom()
		p.day(p.dates.Nights())
		p.do(p.lead, bookings.MoveBooking{Booking: p.booking, To: next})
		expect.Lacks(p.t, p.steps(p.lead), "about their stay")
		evenAll(p.t, p.founder, pat, p.lead)
		p.tick(pat, "checkin_28", core.StepDone, 0)
		evenAll(p.t, p.founder, pat, p.lead)
		expect.Equal(p.t, strings.Count(p.steps(p.lead), "about their stay"), 1)
		expect.Lacks(p.t, p.steps(p.lead)+p.steps(p.colleague), askAboutStay)
		expect.Lacks(p.t, p.steps(p.colleague), "about their stay")
		p.day(p.dates.Nights() + 6)
		expect.Contains(p.t, p.steps(p.colleague), "about their stay")
	},
	"and the first call after 3 working days": func(p team) {
		p.workingDay(2)
		expect.Lacks(p.t, p.steps(p.colleague), "arrived safely")
		p.workingDay(3)
		expect.Contains(p.t, p.steps(p.colleague), "has arrived safely. Their lead is Tom Price.")
	},
	"her lead asks what her pastoral contact could not record": func(p team) {
		p.pastoralContactPhones()
		p.day(1)
		expect.Contains(p.t, p.steps(p.lead), askAboutStay+". Pat Kindly called them")
		expect.Lacks(p.t, p.steps(p.colleague), askAboutStay)
		p.workingDay(3)
		expect.Contains(p.t, p.steps(p.colleague), askAboutStay)
		p.do(p.lead, safety.Answers{Booking: p.booking, From: core.SideGuest, Safe: core.WishYes})
		expect.Lacks(p.t, p.steps(p.lead)+p.steps(p.colleague), askAboutStay)
	},
	"for 14 days": func(p team) {
		p.pastoralContactPhones()
		p.day(14)
		expect.Contains(p.t, p.steps(p.lead), askAboutStay)
		p.day(15)
		expect.Lacks(p.t, p.steps(p.lead), askAboutStay)
	},
	"a lead's own call needs no second task": func(p team) {
		p.day(1)
		p.tick(p.lead, "checkin_1", core.StepDone, 0)
		expect.Lacks(p.t, p.steps(p.lead), askAboutStay)
	},
	"a home that she fled is asked about, before and after her first call": func(p team) {
		p.fleesToAHotel()
		expect.Contains(p.t, p.steps(p.lead), askAboutStay+". They left on")
		p.tick(p.lead, "checkin_1", core.StepDone, 0)
		expect.Contains(p.t, p.steps(p.lead), askAboutStay)
	},
	"but not by her host, who is a lead": func(p team) {
		p.do(p.founder, members.ChangeRoles{Person: p.person(p.host), Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer | core.RoleLead})
		p.fleesToAHotel()
		p.workingDay(4)
		expect.Contains(p.t, p.steps(p.colleague), askAboutStay)
		expect.Lacks(p.t, p.steps(p.host), askAboutStay)
		expect.Lacks(p.t, p.steps(p.host), "arrived safely")
	},
	"an upgrade revives no stay": func(p team) {
		p.fleesToAHotel()
		p.day(3)
		expect.NoError(p.t, sqlite.UpgradeNow(p.t.Context(), p.lead))
		expect.Lacks(p.t, p.steps(p.lead), askAboutStay)
	},
}

func TestNoGuestDependsOnOnePerson(t *testing.T) {
	for name, story := range coveredCalls {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := team{plan: newPlan(t)}
			p.colleague = invite(t, p.founder, p.c, t.TempDir(), "Ben Okoro", "RXX", core.RoleLead)
			evenAll(t, p.founder, p.lead, p.colleague)
			story(p)
		})
	}
}
