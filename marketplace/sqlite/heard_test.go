package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// bookNora replaces the plan with a stay whose host has an email address and no computer. She has had her confirmation.
func (p *mailing) bookNora() {
	p.do(p.lead, payment.SetDefault{Org: "RXX", From: core.DateOf(p.c.now), Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}})
	nora := core.PersonOf(do(p.t, p.founder, imports.ImportPerson{Name: "Nora Field", Org: "RA2", Roles: core.RoleHost | core.RoleVolunteer}).Refs[0])
	p.do(p.founder, amend.SetContact{Person: nora, Email: new("nora@example.org")})
	facts := room().Facts
	facts.HostOrg, facts.Import = "RA2", core.ImportKey(core.AggregateRoom, "RA2", "N1")
	listed := imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: "Back bedroom"}, Week: 98_00, Owner: nora, Address: "2 Elm Row"}
	p.do(p.founder, listed)
	p.room = sure(p.founder.Rooms(p.t.Context(), rooms.RoomFilter{Text: "Back bedroom"}))[0].Room
	p.guest = theArrival(p.t, p.lead, p.c, "RXX")
	p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.Airport = "" })
	p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
	p.do(p.founder, bookings.AcceptBooking{Booking: p.booking, Via: core.ViaPhone})
	p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
	p.sends("is confirmed", "Trust pays: £392")
	p.do(p.lead, p.call())
}

func (p *mailing) call() bookings.RecordNotices {
	return sure(p.lead.Notices(p.t.Context(), p.booking))[0].Told(core.InstantOf(p.c.now))
}

func (p *mailing) arriveLate() {
	p.goTo(p.dates.From + 2)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From + 2})
}

func (p *mailing) fund(nights int) {
	p.do(p.lead, payment.Set{Booking: p.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: nights}})
}

var differences = map[string]func(*mailing){
	"a late guest's host is emailed the new total, and nobody phones": func(p *mailing) {
		p.arriveLate()
		p.sends("Your total rent has changed", "£364, instead of £392", "Trust pays: £364")
		p.saysNothing()
	},
	"an email that bounces becomes a call, which is not urgent": func(p *mailing) {
		p.arriveLate()
		p.sends("£364")
		all := sure(p.lead.Notices(p.t.Context(), p.booking))
		p.do(p.lead, notice.Bounced(all, all[0].Person, core.InstantOf(p.c.now)))
		expect.Contains(p.t, shown(p.t, p.lead, today.Query{Kind: "telephone"}), "£364, instead of £392")
		expect.Lacks(p.t, shown(p.t, p.lead, today.Query{Urgent: true}), "£364")
		p.do(p.lead, p.call())
		p.saysNothing()
	},
	"a guest who comes on the day is no news": func(p *mailing) {
		p.goTo(p.dates.From + 2)
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
		p.saysNothing()
	},
	"a first airport is no news, but a second is": func(p *mailing) {
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.Airport = "LHR" })
		p.saysNothing()
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		p.sends("flight has changed", "LHR")
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.Airport = "LGW" })
		p.sends("flight has changed", "LGW")
	},
	"a change that is undone before she hears is no news": func(p *mailing) {
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At -= 3600 })
		p.fund(10)
		p.fund(35) // which still covers every night
		p.saysNothing()
	},
	"a call from a computer that had old terms is corrected": func(p *mailing) {
		p.fund(10)
		stale := p.call()
		p.fund(20)
		p.sends("Trust pays: £280")
		p.do(p.lead, stale)
		p.sends("who pays it has changed", "Trust pays: £280")
	},
	"a change that she agreed to is confirmed by email, and nobody phones": func(p *mailing) {
		p.extend()
		p.sends("Guest pays: £98", "They pay you directly")
		p.do(p.founder, bookings.AnswerChange{Booking: p.booking, Agree: true})
		p.wait(2)
		p.equal(p.tasksOf(p.lead, "telephone"), 0)
		p.sends("Thank you for agreeing", "Guest pays: £98")
		p.saysNothing()
	},
	"a new payer reprices a question that is still open": func(p *mailing) {
		p.extend()
		p.sends("Guest pays: £98")
		p.fund(14)
		p.sends("Guest pays: £196", "If you agree to the change", "Guest pays: £294")
	},
	"a call gives the news that was waiting for an email": func(p *mailing) {
		p.extend()
		p.sends("(was ")
		p.do(p.lead, bookings.AnswerChange{Booking: p.booking})
		p.edit(func(a *arrivals.ArrivalSeen) { a.Personal.Phone = "07700 900999" })
		p.reads(p.lead, "The change that we proposed is not going ahead")
	},
	"an earlier version's call counts": func(p *mailing) {
		p.fund(10)
		older := p.call()
		for i := range older {
			older[i].Terms = ""
		}
		p.do(p.lead, older)
		p.saysNothing()
		p.arriveLate()
		p.sends("£364, instead of £392", "Trust pays: £140")
	},
	"a difference from before an upgrade is left to a lead": func(p *mailing) {
		p.arriveLate()
		p.upgrade()
		expect.Len(p.t, p.due(), 0)
		p.reads(p.lead, "before Settle was updated")
	},
	"a host who is stopped hears nothing new": func(p *mailing) {
		p.goTo(p.dates.From + 2)
		p.do(p.founder, safety.StopPlacements{Subject: sure(p.lead.Notices(p.t.Context(), p.booking))[0].Person})
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From + 2})
		p.saysNothing()
	},
	"a new total does not give away an early departure": func(p *mailing) {
		p.arriveLate()
		p.goTo(p.dates.From + 5)
		p.do(p.lead, bookings.CorrectBooking{Booking: p.booking, Dates: core.Range{From: p.dates.From + 3}})
		p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 5})
		expect.Len(p.t, p.due(), 0)
		p.reads(p.lead, "Check that it is safe")
	},
	"a buddy hears of a new day, but not of a new time": func(p *mailing) {
		nora := sure(p.lead.Notices(p.t.Context(), p.booking))[0].Person
		p.guest = theArrival(p.t, p.lead, p.c, "RXX")
		offer := p.do(p.founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: nora, Org: "RA2", Capacity: 1}})
		p.booking = p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.guest})
		p.do(p.founder, volunteers.AcceptPairing{Pairing: p.booking})
		p.do(p.lead, p.call())
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 60 })
		p.saysNothing()
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At = core.LandingOn(p.dates.From + 42) })
		p.sends("arrival date is now " + (p.dates.From + 42).Long())
	},
}

func TestThereIsNewsWhenTheTermsDiffer(t *testing.T) {
	for name, story := range differences {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newMailing(t)
			p.do(p.lead, arrivals.CloseArrival{Arrival: p.guest, Open: &arrivals.Agreed{Bookings: []core.ID{p.booking}, Pairings: []core.ID{p.lift().Pairing}}})
			p.goTo(core.DateOf(p.c.now) + 1)
			p.bookNora()
			story(p)
		})
	}
}

func TestAHostWhoRecordsALateArrivalNeedsNoNotice(t *testing.T) {
	for byHost, emails := range map[bool]int{true: 0, false: 1} {
		p := newMailing(t)
		p.goTo(p.dates.From + 2)
		recorder := p.lead
		if byHost {
			recorder = p.host
		}
		p.do(recorder, bookings.MarkArrived{Booking: p.booking, On: p.dates.From + 2})
		expect.Len(t, p.due(), emails)
		expect.Equal(t, p.tasksOf(p.host, command.TaskSeeBooking), emails)
	}
}
