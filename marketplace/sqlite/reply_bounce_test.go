package sqlite_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/pack"
)

// bounce returns a report that an email to the guest has just come back.
func (p *plan) bounce() string {
	return "From: post@example.org\nDate: " + p.c.now.Format(time.RFC1123Z) + "\nX-Failed-Recipients: ada@example.net\n\n"
}

// saveReport returns how many records the report changed.
func (p *plan) saveReport(report string) int {
	defer p.meet()
	preview := sure(reply.Preview(p.t.Context(), p.lead, mailOf(report)))
	return sure(preview.Save(p.t.Context(), p.lead)).Count(reply.Saved)
}

func (p *plan) sendPack() { p.tick(p.lead, core.StepPack, core.StepDone, 0) }
func (p *plan) packIsSent() bool {
	return p.journey(p.lead).Step(core.StepPack).Status == arrivals.StatusDone
}

var bouncedPacks = map[string]func(*plan){
	"a first pack is to be sent again, once": func(p *plan) {
		p.sendPack()
		report := p.bounce()
		p.equal(p.saveReport(report), 1)
		p.equal(p.packIsSent(), false)
		p.equal(p.saveReport(report), 0)
		p.sendPack()
		p.equal(p.saveReport(report), 0)
		p.equal(p.packIsSent(), true)
		p.equal(p.saveReport(p.bounce()), 1)
	},
	"it was marked as sent on the day after it came back": func(p *plan) {
		report := p.bounce()
		p.day(-34)
		p.sendPack()
		p.equal(p.saveReport(report), 1)
	},
	"an old report is not about a later update": func(p *plan) {
		p.sendPack()
		report := p.bounce()
		p.day(-34)
		p.landsOn(1)
		p.sendPack()
		p.equal(p.saveReport(report), 0)
	},
	"an update is compared with the pack that she has": func(p *plan) {
		p.sendPack()
		p.day(-7)
		p.landsOn(1)
		p.sendPack()
		p.equal(p.saveReport(p.bounce()), 1)
		p.reads(p.lead, "the last email to them was not delivered")
		_, email := sure(pack.Read(p.t.Context(), p.lead, p.guest, p.c.now)).Mailto()
		expect.Contains(p.t, email, "We have updated your arrival")
		p.sendPack()
		p.equal(p.packIsSent(), true)
	},
	"an update after she has landed is a task again": func(p *plan) {
		p.sendPack()
		p.day(5)
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
		p.bookNextRoom()
		p.sendPack()
		p.equal(p.tasksOf(p.lead, "send_update"), 0)
		report := p.bounce()
		p.equal(p.saveReport(report), 1)
		p.equal(p.tasksOf(p.lead, "send_update"), 1)
		p.sendPack()
		p.equal(p.saveReport(report), 0)
		p.equal(p.tasksOf(p.lead, "send_update"), 0)
	},
	"her address was corrected before the report was imported": func(p *plan) {
		p.sendPack()
		report := p.bounce()
		p.change(p.lead, func(seen *arrivals.ArrivalSeen) { seen.Personal.Email = "ada.obi@example.net" })
		p.equal(p.saveReport(report), 1)
		p.equal(p.packIsSent(), false)
		p.sendPack()
		p.equal(p.saveReport(report), 0)
	},
	"an update has gone to her corrected address": func(p *plan) {
		p.sendPack()
		report := p.bounce()
		p.change(p.lead, func(seen *arrivals.ArrivalSeen) { seen.Personal.Email = "ada.obi@example.net" })
		p.landsOn(1)
		p.sendPack()
		p.equal(p.saveReport(report), 0)
	},
	"2 guests have the address": func(p *plan) {
		p.sendPack()
		p.guest = theArrival(p.t, p.lead, p.c, "RXX")
		p.change(p.lead, func(seen *arrivals.ArrivalSeen) { seen.Personal.Given, seen.Personal.Email = "Bea", "ada@example.net" })
		p.sendPack()
		p.equal(p.saveReport(p.bounce()), 2)
	},
	"an email to her host only mentions her": func(p *plan) {
		p.do(p.founder, members.ChangeRoles{Person: p.person(p.host), Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer})
		p.do(p.host, amend.SetContact{Email: new("sian@example.org")})
		p.sendPack()
		p.saveReport("From: post@example.org\nSubject: Undeliverable: Your guest\n\nTo: sian@example.org\nGuest: ada@example.net")
		p.equal(p.packIsSent(), true)
	},
}

func TestAPackThatBouncedIsNotSent(t *testing.T) {
	for name, story := range bouncedPacks {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newPlan(t)
			p.change(p.lead, func(seen *arrivals.ArrivalSeen) { seen.Personal.Email = "ada@example.net" })
			story(p)
		})
	}
}

func TestACancellationThatBouncedIsUntoldAfterTheAddressIsCorrected(t *testing.T) {
	b := newPostbag(t, "draft")
	b.booking = b.confirm(b.room, b.guest)
	b.post("confirmed")
	b.post("cancelled", bookings.CancelBooking{Booking: b.booking, Side: core.SideGuest})
	report := "From: post@example.org\nDate: " + b.c.now.Format(time.RFC1123Z) + "\nX-Failed-Recipients: priya@example.org\n\n"
	b.do(b.lead, amend.SetContact{Person: b.priya, Email: new("p.nair@example.org")})
	expect.Equal(t, b.saveReport(report), 1)
	calls := notice.CallSheet(sure(b.lead.Notices(t.Context(), b.booking)))
	expect.Equal(t, calls[0].State, notice.Refused)
	expect.Equal(t, calls[0].Reach.Refused, false, "her new address has not failed")
}
