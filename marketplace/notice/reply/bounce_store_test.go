package reply_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// bounceReport returns a report that an email to the guest has just come back.
func bounceReport(p *storetest.Plan) string {
	return "From: post@example.org\nDate: " + p.Clock.Time.Format(time.RFC1123Z) + "\nX-Failed-Recipients: ada@example.net\n\n"
}

func sendPack(p *storetest.Plan) { p.Tick(p.Lead, core.StepPack, core.StepDone, 0) }
func packIsSent(p *storetest.Plan) bool {
	return p.Journey(p.Lead).Step(core.StepPack).Status == arrivals.StatusDone
}

var bouncedPacks = map[string]func(*storetest.Plan){
	"a first pack is to be sent again, once": func(p *storetest.Plan) {
		sendPack(p)
		report := bounceReport(p)
		p.Equal(p.SaveBounce(report), 1)
		p.Equal(packIsSent(p), false)
		p.Equal(p.SaveBounce(report), 0)
		sendPack(p)
		p.Equal(p.SaveBounce(report), 0)
		p.Equal(packIsSent(p), true)
		p.Equal(p.SaveBounce(bounceReport(p)), 1)
	},
	"it was marked as sent on the day after it came back": func(p *storetest.Plan) {
		report := bounceReport(p)
		p.SetDay(-34)
		sendPack(p)
		p.Equal(p.SaveBounce(report), 1)
	},
	"an old report is not about a later update": func(p *storetest.Plan) {
		sendPack(p)
		report := bounceReport(p)
		p.SetDay(-34)
		p.MoveLanding(1)
		sendPack(p)
		p.Equal(p.SaveBounce(report), 0)
	},
	"an update is compared with the pack that she has": func(p *storetest.Plan) {
		sendPack(p)
		p.SetDay(-7)
		p.MoveLanding(1)
		sendPack(p)
		p.Equal(p.SaveBounce(bounceReport(p)), 1)
		p.WantTask(p.Lead, "the last email to them was not delivered")
		_, email := storetest.Must(pack.Read(p.T.Context(), p.Lead, p.Guest, p.Clock.Time)).Mailto()
		expect.Contains(p.T, email, "We have updated your arrival")
		sendPack(p)
		p.Equal(packIsSent(p), true)
	},
	"an update after she has landed is a task again": func(p *storetest.Plan) {
		sendPack(p)
		p.SetDay(5)
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
		p.BookNextRoom()
		sendPack(p)
		p.Equal(p.CountTasks(p.Lead, "send_update"), 0)
		report := bounceReport(p)
		p.Equal(p.SaveBounce(report), 1)
		p.Equal(p.CountTasks(p.Lead, "send_update"), 1)
		sendPack(p)
		p.Equal(p.SaveBounce(report), 0)
		p.Equal(p.CountTasks(p.Lead, "send_update"), 0)
	},
	"her address was corrected before the report was imported": func(p *storetest.Plan) {
		sendPack(p)
		report := bounceReport(p)
		p.Change(p.Lead, func(seen *arrivals.ArrivalSeen) { seen.Personal.Email = "ada.obi@example.net" })
		p.Equal(p.SaveBounce(report), 1)
		p.Equal(packIsSent(p), false)
		sendPack(p)
		p.Equal(p.SaveBounce(report), 0)
	},
	"an update has gone to her corrected address": func(p *storetest.Plan) {
		sendPack(p)
		report := bounceReport(p)
		p.Change(p.Lead, func(seen *arrivals.ArrivalSeen) { seen.Personal.Email = "ada.obi@example.net" })
		p.MoveLanding(1)
		sendPack(p)
		p.Equal(p.SaveBounce(report), 0)
	},
	"2 guests have the address": func(p *storetest.Plan) {
		sendPack(p)
		p.Guest = storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		p.Change(p.Lead, func(seen *arrivals.ArrivalSeen) { seen.Personal.Given, seen.Personal.Email = "Bea", "ada@example.net" })
		sendPack(p)
		p.Equal(p.SaveBounce(bounceReport(p)), 2)
	},
	"an email to her host only mentions her": func(p *storetest.Plan) {
		p.Do(p.Founder, members.ChangeRoles{Person: p.Person(p.Host), Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer})
		p.Do(p.Host, amend.SetContact{Email: new("sian@example.org")})
		sendPack(p)
		p.SaveBounce("From: post@example.org\nSubject: Undeliverable: Your guest\n\nTo: sian@example.org\nGuest: ada@example.net")
		p.Equal(packIsSent(p), true)
	},
}

func TestAPackThatBouncedIsNotSent(t *testing.T) {
	for name, story := range bouncedPacks {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := storetest.NewPlan(t)
			p.Change(p.Lead, func(seen *arrivals.ArrivalSeen) { seen.Personal.Email = "ada@example.net" })
			story(p)
		})
	}
}
