package sqlite_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func upgradeStores(p *storetest.Mailing) {
	p.Wait(1)
	for _, s := range []*sqlite.Store{p.Node, p.Lead, p.Founder} {
		expect.NoError(p.T, sqlite.UpgradeNow(p.T.Context(), s))
	}
}

// goToMidday moves to midday, and sends the day's reminders.
func goToMidday(p *storetest.Mailing, day core.Date) {
	p.Clock.Time = day.Time().Add(12 * time.Hour)
	for _, e := range p.DueEmails() {
		p.Do(p.Node, e.Record(core.NoticeMailed))
	}
}

func wantSilence(p *storetest.Mailing) {
	p.T.Helper()
	expect.Len(p.T, p.DueEmails(), 0)
	p.Equal(p.CountTasks(p.Lead, "telephone"), 0)
}

func extendStay(p *storetest.Mailing) {
	p.Do(p.Lead, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To + 7}})
}

func sendPack(p *storetest.Mailing) {
	p.Do(p.Lead, p.Journey(p.Lead).Tick(core.StepPack, core.StepDone, 0))
}

// sendEarlierPack records no bill, like a version before 0.12.0.
func sendEarlierPack(p *storetest.Mailing) {
	sent := p.Journey(p.Lead).Tick(core.StepPack, core.StepDone, 0)
	sent.Bills = ""
	p.Do(p.Lead, sent)
}

func moveInWithPack(p *storetest.Mailing) {
	sendPack(p)
	goToMidday(p, p.Dates.From+3)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
}

// moveTwoIn starts a shared stay with a new host, who is not also a driver.
func moveTwoIn(p *storetest.Mailing) {
	p.Host = storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Owen Vale", "RA2", core.RoleHost)
	storetest.Exchange(p.T, p.Founder, p.Host)
	p.Do(p.Founder, amend.SetContact{Person: p.Person(p.Host), Email: new("owen@example.org")})
	home := storetest.Must(p.Host.RoomDetail(p.T.Context(), storetest.AddRoomAt(p.T, p.Host, p.Clock, 1, "9 Ash Road, Guildford"))).Facts.Home
	p.Room = p.Do(p.Host, storetest.Listing(func(l *rooms.ListRoom) { l.Facts.Home, l.Facts.Guests = home, 2 }))
	p.Guest = storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
	p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest, storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")}, Dates: p.Dates})
	p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
	moveInWithPack(p)
}

func guestPays(p *storetest.Mailing) command.Command {
	return payment.Set{Booking: p.Booking, Terms: core.PaymentTerms{Payer: core.PayerGuest}}
}

func packStatus(p *storetest.Mailing) arrivals.StepStatus {
	return p.Journey(p.Lead).Step(core.StepPack).Status
}

var failedPlans = map[string]func(*storetest.Mailing){
	"a no-show is news, and so is each undoing": func(p *storetest.Mailing) {
		goToMidday(p, p.Dates.From+2)
		for range 2 {
			p.Do(p.Lead, bookings.MarkNoShow{Booking: p.Booking})
			wantEmail(p, "did not arrive", "thank you", "no rent", "Tom Price")
			p.Do(p.Lead, bookings.UndoDeparture{Booking: p.Booking})
			wantEmail(p, "is going ahead")
		}
	},
	"a withdrawn change says that the booking stands, unless she never knew or refused it": func(p *storetest.Mailing) {
		extendStay(p)
		p.Do(p.Lead, bookings.AnswerChange{Booking: p.Booking})
		wantSilence(p)
		extendStay(p)
		wantEmail(p, "(was ")
		p.Do(p.Host, bookings.AnswerChange{Booking: p.Booking})
		wantSilence(p)
		extendStay(p)
		wantEmail(p, "(was ")
		p.Do(p.Lead, bookings.AnswerChange{Booking: p.Booking})
		wantEmail(p, "The dates and weekly rent stay as they were", "28 nights")
	},
	"a request that expires is news, although its nights were held for someone else": func(p *storetest.Mailing) {
		later := core.Range{From: p.Dates.To + 7, To: p.Dates.To + 21}
		ask := func() core.ID {
			return p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")}, Dates: later})
		}
		ask()
		wantEmail(p, "14 nights")
		p.Do(p.Host, bookings.AcceptBooking{Booking: ask()})
		p.Wait(24 * 6)
		expect.Contains(p.T, fmt.Sprint(p.DueEmails()), "this request has closed")
	},
	"a refused change does not hide an agreed one": func(p *storetest.Mailing) {
		for i, agree := range []bool{true, false} {
			p.Do(p.Host, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To + 7 + core.Date(i)}})
			p.Do(p.Lead, bookings.AnswerChange{Booking: p.Booking, Agree: agree})
		}
		wantEmail(p, "your earlier change", "35 nights")
	},
	"a request that replaces a booking still needs an answer": func(p *storetest.Mailing) {
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
		p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: p.Dates.From, To: p.Dates.To + 7}})
		wantEmail(p, "has been cancelled", "not confirmed yet")
	},
	"an open change does not show a host that her guest left early": func(p *storetest.Mailing) {
		moveInWithPack(p)
		extendStay(p)
		wantEmail(p, "(was ")
		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
		p.Wait(24 * 6)
		expect.Len(p.T, p.DueEmails(), 0)
		wantHostHearsNothing(p)
	},
	"news that shows an early departure is left to a lead": func(p *storetest.Mailing) {
		p.Do(p.Lead, payment.Set{Booking: p.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		moveInWithPack(p)
		storetest.Do(p.T, p.Lead, guestPays(p)) // the host's computer is off
		storetest.Do(p.T, p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
		storetest.ExchangeAll(p.T, p.Node, p.Lead)
		expect.Len(p.T, p.DueEmails(), 0)
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 7)
		p.WantTask(p.Lead, "Check that it is safe")
		all, now := storetest.Must(p.Lead.Notices(p.T.Context(), core.ID{})), core.InstantOf(p.Clock.Time)
		expect.Len(p.T, notice.Drafts(all, now), 0)
		expect.Contains(p.T, notice.CallSheet(all)[0].Draft(now).Caution(), "Check that it is safe")
	},
	"a host is not emailed that one of her guests left early": func(p *storetest.Mailing) {
		moveTwoIn(p)
		p.Do(p.Lead, bookings.RemoveGuest{Booking: p.Booking, Arrival: p.Guest, On: p.Dates.From + 3})
		expect.Len(p.T, p.DueEmails(), 0)
	},
	"a host who is stopped during the stay hears of no change": func(p *storetest.Mailing) {
		moveTwoIn(p)
		p.Do(p.Lead, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To - 7}})
		wantEmail(p, "(was ")
		p.Do(p.Founder, safety.StopPlacements{Subject: p.Person(p.Host)})
		p.Do(p.Lead, bookings.AnswerChange{Booking: p.Booking})
		wantSilence(p)
	},
	"a stopped host hears of no change": func(p *storetest.Mailing) {
		extendStay(p)
		wantEmail(p, "(was ")
		p.Do(p.Founder, safety.StopPlacements{Subject: p.Person(p.Host)})
		p.Do(p.Lead, bookings.AnswerChange{Booking: p.Booking})
		wantSilence(p)
	},
	"a reminder and its right to rent check have one reference": func(p *storetest.Mailing) {
		p.Do(p.Host, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing})
		p.Clock.Time = (p.Dates.From - 1).Time().Add(12 * time.Hour)
		p.Equal(strings.Count(p.DueEmails()[0].Body, "Reference:"), 1)
		wantEmail(p, "coming to stay tomorrow.", "Please check your guest's right to rent")
	},
	"upgrading sends nothing": func(p *storetest.Mailing) {
		p.RequestNext()
		extendStay(p)
		wantEmail(p, "2 requests")
		p.Wait(24 * 6)
		expect.Len(p.T, p.DueEmails(), 1)
		upgradeStores(p)
		wantSilence(p)
	},
	"a guest hears of a new payer and new dates until she leaves": func(p *storetest.Mailing) {
		moveInWithPack(p)
		p.Do(p.Lead, guestPays(p))
		p.WantTask(p.Lead, "Send an update: who pays has changed")
		p.Equal(p.CountTasks(p.Lead, "send_update"), 1)
		_, email := storetest.Must(pack.Read(p.T.Context(), p.Lead, p.Guest, p.Clock.Time)).Mailto()
		expect.Contains(p.T, email, "We have updated what you pay.")
		expect.Contains(p.T, email, "Rent: £110 a week\nYou pay your host: £440 for 28 nights")
		sendPack(p)
		p.Equal(packStatus(p), arrivals.StatusDone)
		extendStay(p)
		p.Do(p.Host, bookings.AnswerChange{Booking: p.Booking, Agree: true})
		p.WantTask(p.Lead, "Send an update: the dates of the stay have changed")
		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
		p.Equal(packStatus(p), arrivals.StatusDone)
	},
	"a guest whose next room was stopped hears that her first is back": func(p *storetest.Mailing) {
		other := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Owen Vale", "RA2", core.RoleHost)
		storetest.Exchange(p.T, p.Founder, other)
		room := storetest.AddRoomAt(p.T, other, p.Clock, 1, "9 Ash Road, Guildford")
		storetest.ExchangeAll(p.T, p.Founder, other, p.Lead)
		next := p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates, Instead: p.Booking})
		storetest.Exchange(p.T, p.Lead, other)
		p.Do(other, bookings.AcceptBooking{Booking: next})
		p.Do(p.Lead, bookings.MoveBooking{Booking: p.Booking, To: next})
		p.Do(p.Founder, safety.StopPlacements{Subject: room})
		sendPack(p)
		p.Do(p.Lead, bookings.UndoDeparture{Booking: p.Booking})
		p.Equal(packStatus(p), arrivals.StatusOpen)
	},
	"a stopped host hears of a cancellation once it will not be undone": func(p *storetest.Mailing) {
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
		again := p.Do(p.Lead, bookings.CorrectBooking{Booking: p.Booking, Reinstate: true})
		p.Do(p.Founder, safety.StopPlacements{Subject: p.Person(p.Host)})
		expect.Lacks(p.T, noticeStates(p, p.Booking), "Cancellation")
		p.Do(p.Lead, bookings.WithdrawBooking{Booking: again})
		expect.Contains(p.T, noticeStates(p, p.Booking), "Cancellation")
	},
	"a guest who has landed hears that her hotel is off": func(p *storetest.Mailing) {
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: p.Dates})
		sendPack(p)
		goToMidday(p, p.Dates.From+1)
		p.Do(p.Lead, arrivals.Unarrange{Arrival: p.Guest, Gap: core.GapBed})
		p.Equal(packStatus(p), arrivals.StatusOpen)
	},
	"a volunteer gets the name that a new lead could not read": func(p *storetest.Mailing) {
		buddy := p.Do(p.Host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		newLead := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Lea Osei", "RXX", core.RoleVolunteer)
		registrar := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Reg Hale", "RXX", core.RoleRegistrar) // who has no keys to pass on
		storetest.ExchangeAll(p.T, p.Founder, registrar, newLead)
		storetest.Do(p.T, registrar, members.ChangeRoles{Person: p.Person(newLead), Org: "RXX", Roles: core.RoleLead})
		storetest.Exchange(p.T, registrar, newLead)
		p.Do(newLead, volunteers.AskVolunteer{Offer: buddy, Arrival: p.Guest})
		both := storetest.Must(p.Host.Pairings(p.T.Context(), volunteers.PairingFilter{}))
		p.Equal(both[0].Guest, both[1].Guest)
	},
	"a change of driver on the day before is a call to the guest": func(p *storetest.Mailing) {
		sendPack(p)
		goToMidday(p, p.Dates.From-1)
		p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing})
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapPickup})
		p.WantTask(p.Lead, "Phone them too")
		_, email := storetest.Must(pack.Read(p.T.Context(), p.Lead, p.Guest, p.Clock.Time)).Mailto()
		expect.Contains(p.T, email, "Do not wait for the driver")
	},
	"a pack can miss a payer that was changed offline": func(p *storetest.Mailing) {
		storetest.Do(p.T, p.Founder, guestPays(p))
		p.Wait(1)
		sendPack(p)
		p.Equal(packStatus(p), arrivals.StatusOpen)
		sendPack(p)
		p.Equal(packStatus(p), arrivals.StatusDone)
	},
	"going back to the first room on the day of a move reopens the pack": func(p *storetest.Mailing) {
		moveInWithPack(p)
		home, moves := storetest.Must(p.Host.RoomDetail(p.T.Context(), p.Room)).Facts.Home, p.Dates.From+7
		p.Do(p.Host, rooms.ChangeHome{Home: home, LodgerLimit: 4})
		other := p.Do(p.Host, storetest.Listing(func(l *rooms.ListRoom) { l.Facts.Home = home }))
		next := p.Do(p.Lead, bookings.RequestBooking{Room: other, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: moves, To: p.Dates.To}, Instead: p.Booking})
		p.Do(p.Host, bookings.AcceptBooking{Booking: next})
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: next})
		sendPack(p)
		goToMidday(p, moves)
		p.Do(p.Lead, bookings.MarkArrived{Booking: next, On: moves})
		p.Equal(packStatus(p), arrivals.StatusDone)
		p.Do(p.Lead, bookings.MoveBooking{Booking: next, To: p.Booking})
		p.Equal(p.Journey(p.Lead).Step(core.StepPack).Changed, "the bed has changed")
		sendPack(p)
		p.Equal(packStatus(p), arrivals.StatusDone)
	},
	"upgrading reopens no pack": func(p *storetest.Mailing) {
		sendEarlierPack(p)
		goToMidday(p, p.Dates.From+3)
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
		p.Do(p.Lead, guestPays(p))
		extendStay(p)
		p.Do(p.Host, bookings.AnswerChange{Booking: p.Booking, Agree: true})
		upgradeStores(p)
		p.Equal(packStatus(p), arrivals.StatusDone)
	},
}

func TestFailedPlans(t *testing.T) {
	for name, story := range failedPlans {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(storetest.NewMailing(t))
		})
	}
}
