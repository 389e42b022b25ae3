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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

func callsToday(p *storetest.Mailing) string {
	return storetest.TaskText(p.T, p.Lead, today.Query{Urgent: true, Kind: "telephone"})
}

// stopEmails leaves Nora to be phoned.
func stopEmails(p *storetest.Mailing) {
	p.Do(p.Founder, amend.SetContact{Person: storetest.Must(p.Lead.Notices(ctx, p.Booking))[0].Person, Email: new("")})
}

// bookHerSecondRoom has Nora's guest stay for a week more, which the trust does not pay for.
func bookHerSecondRoom(p *storetest.Mailing) {
	next := p.Do(p.Lead, bookings.RequestBooking{Room: otherRoomOfNora(p), Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: p.Dates.To, To: p.Dates.To + 7}})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: next, Via: core.ViaPhone})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: next})
	wantEmail(p, "Guest pays: £98")
}

func otherRoomOfNora(p *storetest.Mailing) core.ID {
	facts := storetest.Listing().Facts
	facts.HostOrg, facts.Import = "RA2", core.ImportKey(core.AggregateRoom, "RA2", "N2")
	nora := storetest.Must(p.Lead.Notices(ctx, p.Booking))[0].Person
	p.Do(p.Founder, imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: "Annexe"}, Week: 98_00, Owner: nora, Address: "4 Elm Row"})
	return storetest.Must(p.Founder.Rooms(ctx, rooms.RoomFilter{Text: "Annexe"}))[0].Room
}

func delayAWeek(p *storetest.Mailing) {
	p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Facts.Airport = core.LandingOn(p.Dates.From+7), "LHR" })
}

var lateGuests = map[string]func(*storetest.Mailing){
	"the call about a late flight is for today from the booked night until it is made": func(p *storetest.Mailing) {
		stopEmails(p)
		delayAWeek(p)
		goToMidday(p, p.Dates.From-5)
		expect.Lacks(p.T, callsToday(p), "Nora")
		for _, day := range []core.Date{0, 3, 6} {
			goToMidday(p, p.Dates.From+day)
			expect.Contains(p.T, callsToday(p), "Nora")
			expect.Lacks(p.T, callsToday(p), "starts tonight")
		}
		p.Do(p.Lead, recordCall(p))
		expect.Lacks(p.T, callsToday(p), "Nora")
	},
	"a cancellation that nobody passed on is for today until its nights have passed": func(p *storetest.Mailing) {
		stopEmails(p)
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
		goToMidday(p, p.Dates.To-1)
		expect.Contains(p.T, callsToday(p), "Nora")
		goToMidday(p, p.Dates.To)
		expect.Lacks(p.T, callsToday(p), "Nora")
	},
	"a change of payer can wait": func(p *storetest.Mailing) {
		stopEmails(p)
		goToMidday(p, p.Dates.From+1)
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
		fundNights(p, 10)
		goToMidday(p, p.Dates.From+3)
		expect.Contains(p.T, storetest.TaskText(p.T, p.Lead, today.Query{Kind: "telephone"}), "Nora")
		expect.Lacks(p.T, callsToday(p), "Nora")
	},
	"the host of her second room hears that the trust pays instead": func(p *storetest.Mailing) {
		bookHerSecondRoom(p)
		delayAWeek(p)
		wantEmail(p, "Trust pays: £98 for 7 nights")
	},
	"but an upgrade does not email her": func(p *storetest.Mailing) {
		bookHerSecondRoom(p)
		delayAWeek(p)
		upgradeStores(p)
		expect.Lacks(p.T, sendDueEmails(p), "Trust pays: £98")
	},
	"Home follows her share as it changes, and changes back": func(p *storetest.Mailing) {
		updates := func() string { return storetest.TaskText(p.T, p.Lead, today.Query{Kind: "send_update"}) }
		fundNights(p, 14)
		delayAWeek(p)
		sendPack(p)
		p.Equal(updates(), "")
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapAstray})
		expect.Contains(p.T, updates(), "what they pay has changed. Their share of the rent now comes to £196.")
		p.Do(p.Lead, arrivals.Unarrange{Arrival: p.Guest, Gap: core.GapAstray})
		p.Equal(updates(), "")
	},
	"a pack from an earlier version is updated once a late arrival is recorded": func(p *storetest.Mailing) {
		fundNights(p, 14)
		delayAWeek(p)
		sendEarlierPack(p)
		goToMidday(p, p.Dates.From+8)
		p.Equal(packStatus(p), arrivals.StatusDone)
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 7})
		p.Equal(packStatus(p), arrivals.StatusOpen)
	},
	"but not one that already gave the lower share": func(p *storetest.Mailing) {
		fundNights(p, 14)
		delayAWeek(p)
		sendPack(p)
		goToMidday(p, p.Dates.From+8)
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 7})
		p.Equal(packStatus(p), arrivals.StatusDone)
	},
}

func TestLateGuestsAreTold(t *testing.T) {
	for name, story := range lateGuests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := storetest.NewMailing(t)
			bookNora(p)
			story(p)
		})
	}
}

func TestAStoppedHostsPageDoesNotFollowANewFlight(t *testing.T) {
	p := storetest.NewMailing(t)
	p.Do(p.Lead, p.TrustPays())
	before := storetest.Must(p.Host.WhoPays(ctx, p.Booking)).Rows(payment.ToHost)
	p.Do(p.Lead, safety.Report{Booking: p.Booking, Kind: safety.KindSafety, Text: "He shouted at her on the phone."})
	delayAWeek(p)
	expect.Equal(t, storetest.Must(p.Host.WhoPays(ctx, p.Booking)).Rows(payment.ToHost).Days, before.Days)
	expect.Equal(t, storetest.Must(p.Lead.WhoPays(ctx, p.Booking)).Days().MovesIn, p.Dates.From+7)
}
