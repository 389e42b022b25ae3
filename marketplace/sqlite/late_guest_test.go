package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

func (p *mailing) callsToday() string {
	return shown(p.t, p.lead, today.Query{Urgent: true, Kind: "telephone"})
}

// stopEmails leaves Nora to be phoned.
func (p *mailing) stopEmails() {
	p.do(p.founder, amend.SetContact{Person: sure(p.lead.Notices(ctx, p.booking))[0].Person, Email: new("")})
}

// bookHerSecondRoom has Nora's guest stay for a week more, which the trust does not pay for.
func (p *mailing) bookHerSecondRoom() {
	next := p.do(p.lead, bookings.RequestBooking{Room: p.otherRoomOfNora(), Arrivals: []core.ID{p.guest}, Dates: core.Range{From: p.dates.To, To: p.dates.To + 7}})
	p.do(p.founder, bookings.AcceptBooking{Booking: next, Via: core.ViaPhone})
	p.do(p.lead, bookings.ConfirmBooking{Booking: next})
	p.sends("Guest pays: £98")
}

func (p *mailing) otherRoomOfNora() core.ID {
	facts := room().Facts
	facts.HostOrg, facts.Import = "RA2", core.ImportKey(core.AggregateRoom, "RA2", "N2")
	nora := sure(p.lead.Notices(ctx, p.booking))[0].Person
	p.do(p.founder, imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: "Annexe"}, Week: 98_00, Owner: nora, Address: "4 Elm Row"})
	return sure(p.founder.Rooms(ctx, rooms.RoomFilter{Text: "Annexe"}))[0].Room
}

func (p *mailing) delayAWeek() {
	p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Facts.Airport = core.LandingOn(p.dates.From+7), "LHR" })
}

var lateGuests = map[string]func(*mailing){
	"the call about a late flight is for today from the booked night until it is made": func(p *mailing) {
		p.stopEmails()
		p.delayAWeek()
		p.goTo(p.dates.From - 5)
		expect.Lacks(p.t, p.callsToday(), "Nora")
		for _, day := range []core.Date{0, 3, 6} {
			p.goTo(p.dates.From + day)
			expect.Contains(p.t, p.callsToday(), "Nora")
			expect.Lacks(p.t, p.callsToday(), "starts tonight")
		}
		p.do(p.lead, p.call())
		expect.Lacks(p.t, p.callsToday(), "Nora")
	},
	"a cancellation that nobody passed on is for today until its nights have passed": func(p *mailing) {
		p.stopEmails()
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
		p.goTo(p.dates.To - 1)
		expect.Contains(p.t, p.callsToday(), "Nora")
		p.goTo(p.dates.To)
		expect.Lacks(p.t, p.callsToday(), "Nora")
	},
	"a change of payer can wait": func(p *mailing) {
		p.stopEmails()
		p.goTo(p.dates.From + 1)
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
		p.fund(10)
		p.goTo(p.dates.From + 3)
		expect.Contains(p.t, shown(p.t, p.lead, today.Query{Kind: "telephone"}), "Nora")
		expect.Lacks(p.t, p.callsToday(), "Nora")
	},
	"the host of her second room hears that the trust pays instead": func(p *mailing) {
		p.bookHerSecondRoom()
		p.delayAWeek()
		p.sends("Trust pays: £98 for 7 nights")
	},
	"but an upgrade does not email her": func(p *mailing) {
		p.bookHerSecondRoom()
		p.delayAWeek()
		p.upgrade()
		expect.Lacks(p.t, p.emails(), "Trust pays: £98")
	},
	"Home follows her share as it changes, and changes back": func(p *mailing) {
		updates := func() string { return shown(p.t, p.lead, today.Query{Kind: "send_update"}) }
		p.fund(14)
		p.delayAWeek()
		p.sendPack()
		p.equal(updates(), "")
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapAstray})
		expect.Contains(p.t, updates(), "what they pay has changed. Their share of the rent now comes to £196.")
		p.do(p.lead, arrivals.Unarrange{Arrival: p.guest, Gap: core.GapAstray})
		p.equal(updates(), "")
	},
	"a pack from an earlier version is updated once a late arrival is recorded": func(p *mailing) {
		p.fund(14)
		p.delayAWeek()
		p.sendEarlierPack()
		p.goTo(p.dates.From + 8)
		p.equal(p.packStatus(), arrivals.StatusDone)
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From + 7})
		p.equal(p.packStatus(), arrivals.StatusOpen)
	},
	"but not one that already gave the lower share": func(p *mailing) {
		p.fund(14)
		p.delayAWeek()
		p.sendPack()
		p.goTo(p.dates.From + 8)
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From + 7})
		p.equal(p.packStatus(), arrivals.StatusDone)
	},
}

func TestLateGuestsAreTold(t *testing.T) {
	for name, story := range lateGuests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newMailing(t)
			p.bookNora()
			story(p)
		})
	}
}

func TestAStoppedHostsPageDoesNotFollowANewFlight(t *testing.T) {
	p := newMailing(t)
	p.do(p.lead, p.trustPays())
	before := sure(p.host.WhoPays(ctx, p.booking)).Rows(payment.ToHost)
	p.do(p.lead, safety.Report{Booking: p.booking, Kind: safety.KindSafety, Text: "He shouted at her on the phone."})
	p.delayAWeek()
	expect.Equal(t, sure(p.host.WhoPays(ctx, p.booking)).Rows(payment.ToHost).Days, before.Days)
	expect.Equal(t, sure(p.lead.WhoPays(ctx, p.booking)).Days().MovesIn, p.dates.From+7)
}
