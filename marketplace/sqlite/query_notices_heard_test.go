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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// bookNora replaces the plan with a stay whose host has an email address and no computer. She has had her confirmation.
func bookNora(p *storetest.Mailing) {
	p.Do(p.Lead, payment.SetDefault{Org: "RXX", From: core.DateOf(p.Clock.Time), Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}})
	sendDueEmails(p) // the plan's own host may hear of the first payer
	nora := core.PersonOf(storetest.Do(p.T, p.Founder, imports.ImportPerson{Name: "Nora Field", Org: "RA2", Roles: core.RoleHost | core.RoleVolunteer}).Refs[0])
	p.Do(p.Founder, amend.SetContact{Person: nora, Email: new("nora@example.org")})
	facts := storetest.Listing().Facts
	facts.HostOrg, facts.Import = "RA2", core.ImportKey(core.AggregateRoom, "RA2", "N1")
	listed := imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: "Back bedroom"}, Week: 98_00, Owner: nora, Address: "2 Elm Row"}
	p.Do(p.Founder, listed)
	p.Room = storetest.Must(p.Founder.Rooms(p.T.Context(), rooms.RoomFilter{Text: "Back bedroom"}))[0].Room
	p.Guest = storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
	p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.Airport = "" })
	p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: p.Booking, Via: core.ViaPhone})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
	wantEmail(p, "is confirmed", "Trust pays: £392")
	p.Do(p.Lead, recordCall(p))
}

func recordCall(p *storetest.Mailing) bookings.RecordNotices {
	return storetest.Must(p.Lead.Notices(p.T.Context(), p.Booking))[0].Told(core.InstantOf(p.Clock.Time))
}

func arriveLate(p *storetest.Mailing) {
	goToMidday(p, p.Dates.From+2)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 2})
}

func fundNights(p *storetest.Mailing, nights int) {
	p.Do(p.Lead, payment.Set{Booking: p.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: nights}})
}

var differences = map[string]func(*storetest.Mailing){
	"a late guest's host is emailed the new total, and nobody phones": func(p *storetest.Mailing) {
		arriveLate(p)
		wantEmail(p, "Your total rent has changed", "£364, instead of £392", "Trust pays: £364")
		wantSilence(p)
	},
	"so is a host whose guest turns out to have come on the day": func(p *storetest.Mailing) {
		arriveLate(p)
		wantEmail(p, "£364")
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
		wantEmail(p, "Your total rent has changed", "£392, instead of £364")
	},
	"an email that bounces becomes a call, which is not urgent": func(p *storetest.Mailing) {
		arriveLate(p)
		wantEmail(p, "£364")
		all := storetest.Must(p.Lead.Notices(p.T.Context(), p.Booking))
		p.Do(p.Lead, notice.Bounced(all, all[0].Person, core.InstantOf(p.Clock.Time)))
		expect.Contains(p.T, storetest.TaskText(p.T, p.Lead, today.Query{Kind: "telephone"}), "£364, instead of £392")
		expect.Lacks(p.T, storetest.TaskText(p.T, p.Lead, today.Query{Urgent: true}), "£364")
		p.Do(p.Lead, recordCall(p))
		wantSilence(p)
	},
	"a guest who comes on the day is no news": func(p *storetest.Mailing) {
		goToMidday(p, p.Dates.From+2)
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
		wantSilence(p)
	},
	"a first airport is no news, but a second is": func(p *storetest.Mailing) {
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.Airport = "LHR" })
		wantSilence(p)
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		wantEmail(p, "flight has changed", "LHR")
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.Airport = "LGW" })
		wantEmail(p, "flight has changed", "LGW")
	},
	"a change that is undone before she hears is no news": func(p *storetest.Mailing) {
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At -= 3600 })
		fundNights(p, 10)
		fundNights(p, 35) // which still covers every night
		wantSilence(p)
	},
	"a call from a computer that had old terms is corrected": func(p *storetest.Mailing) {
		fundNights(p, 10)
		stale := recordCall(p)
		fundNights(p, 20)
		wantEmail(p, "Trust pays: £280")
		p.Do(p.Lead, stale)
		wantEmail(p, "who pays it has changed", "Trust pays: £280")
	},
	"a change that she agreed to is confirmed by email, and nobody phones": func(p *storetest.Mailing) {
		extendStay(p)
		wantEmail(p, "Guest pays: £98", "They pay you directly")
		p.Do(p.Founder, bookings.AnswerChange{Booking: p.Booking, Agree: true})
		p.Wait(2)
		p.Equal(p.CountTasks(p.Lead, "telephone"), 0)
		wantEmail(p, "Thank you for agreeing", "Guest pays: £98")
		wantSilence(p)
	},
	"a new payer reprices a question that is still open": func(p *storetest.Mailing) {
		extendStay(p)
		wantEmail(p, "Guest pays: £98")
		fundNights(p, 14)
		wantEmail(p, "Guest pays: £196", "If you agree to the change", "Guest pays: £294")
	},
	"a call gives the news that was waiting for an email": func(p *storetest.Mailing) {
		extendStay(p)
		wantEmail(p, "(was ")
		p.Do(p.Lead, bookings.AnswerChange{Booking: p.Booking})
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Personal.Phone = "07700 900999" })
		p.WantTask(p.Lead, "The change that we proposed is not going ahead")
	},
	"an earlier version's call counts": func(p *storetest.Mailing) {
		fundNights(p, 10)
		older := recordCall(p)
		for i := range older {
			older[i].Terms = ""
		}
		p.Do(p.Lead, older)
		wantSilence(p)
		arriveLate(p)
		wantEmail(p, "£364, instead of £392", "Trust pays: £140")
	},
	"a difference from before an upgrade is left to a lead": func(p *storetest.Mailing) {
		arriveLate(p)
		upgradeStores(p)
		expect.Len(p.T, p.DueEmails(), 0)
		p.WantTask(p.Lead, "before Settle was updated")
	},
	"a host who is stopped hears nothing new": func(p *storetest.Mailing) {
		goToMidday(p, p.Dates.From+2)
		p.Do(p.Founder, safety.StopPlacements{Subject: storetest.Must(p.Lead.Notices(p.T.Context(), p.Booking))[0].Person})
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 2})
		wantSilence(p)
	},
	"a new total does not give away an early departure": func(p *storetest.Mailing) {
		arriveLate(p)
		goToMidday(p, p.Dates.From+5)
		p.Do(p.Lead, bookings.CorrectBooking{Booking: p.Booking, Dates: core.Range{From: p.Dates.From + 3}})
		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 5})
		expect.Len(p.T, p.DueEmails(), 0)
		p.WantTask(p.Lead, "Check that it is safe")
	},
	"a buddy hears of a new day, but not of a new time": func(p *storetest.Mailing) {
		nora := storetest.Must(p.Lead.Notices(p.T.Context(), p.Booking))[0].Person
		p.Guest = storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		offer := p.Do(p.Founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: nora, Org: "RA2", Capacity: 1}})
		p.Booking = p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest})
		p.Do(p.Founder, volunteers.AcceptPairing{Pairing: p.Booking})
		p.Do(p.Lead, recordCall(p))
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 60 })
		wantSilence(p)
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At = core.LandingOn(p.Dates.From + 42) })
		wantEmail(p, "arrival date is now "+(p.Dates.From+42).Long())
	},
}

func TestThereIsNewsWhenTheTermsDiffer(t *testing.T) {
	for name, story := range differences {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := storetest.NewMailing(t)
			p.Do(p.Lead, arrivals.CloseArrival{Arrival: p.Guest, Open: &arrivals.Agreed{Bookings: []core.ID{p.Booking}, Pairings: []core.ID{p.Lift().Pairing}}})
			goToMidday(p, core.DateOf(p.Clock.Time)+1)
			bookNora(p)
			story(p)
		})
	}
}

func TestAHostWhoRecordsALateArrivalNeedsNoNotice(t *testing.T) {
	for byHost, emails := range map[bool]int{true: 0, false: 1} {
		p := storetest.NewMailing(t)
		goToMidday(p, p.Dates.From+2)
		recorder := p.Lead
		if byHost {
			recorder = p.Host
		}
		p.Do(recorder, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 2})
		expect.Len(t, p.DueEmails(), emails)
		expect.Equal(t, p.CountTasks(p.Host, command.TaskSeeBooking), emails)
	}
}
