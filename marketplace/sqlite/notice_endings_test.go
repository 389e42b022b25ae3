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
	"settle.example/settle/marketplace/volunteers"
)

func (p *mailing) upgrade() {
	p.wait(1)
	for _, s := range []*sqlite.Store{p.node, p.lead, p.founder} {
		expect.NoError(p.t, sqlite.UpgradeNow(p.t.Context(), s))
	}
}

// goTo moves to midday, and sends the day's reminders.
func (p *mailing) goTo(day core.Date) {
	p.c.now = day.Time().Add(12 * time.Hour)
	for _, e := range p.due() {
		p.do(p.node, e.Record(core.NoticeMailed))
	}
}

func (p *mailing) saysNothing() {
	p.t.Helper()
	expect.Len(p.t, p.due(), 0)
	p.equal(p.tasksOf(p.lead, "telephone"), 0)
}

func (p *mailing) extend() {
	p.do(p.lead, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To + 7}})
}

func (p *mailing) sendPack() { p.do(p.lead, p.journey(p.lead).Tick(core.StepPack, core.StepDone, 0)) }

// sendEarlierPack records no bill, like a version before 0.12.0.
func (p *mailing) sendEarlierPack() {
	sent := p.journey(p.lead).Tick(core.StepPack, core.StepDone, 0)
	sent.Bills = ""
	p.do(p.lead, sent)
}

func (p *mailing) moveInWithPack() {
	p.sendPack()
	p.goTo(p.dates.From + 3)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
}

// moveTwoIn starts a shared stay with a new host, who is not also a driver.
func (p *mailing) moveTwoIn() {
	p.host = invite(p.t, p.founder, p.c, p.t.TempDir(), "Owen Vale", "RA2", core.RoleHost)
	even(p.t, p.founder, p.host)
	p.do(p.founder, amend.SetContact{Person: p.person(p.host), Email: new("owen@example.org")})
	home := sure(p.host.RoomDetail(p.t.Context(), liveAt(p.t, p.host, p.c, 1, "9 Ash Road, Guildford"))).Facts.Home
	p.room = p.do(p.host, room(func(l *rooms.ListRoom) { l.Facts.Home, l.Facts.Guests = home, 2 }))
	p.guest = theArrival(p.t, p.lead, p.c, "RXX")
	p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest, theArrival(p.t, p.lead, p.c, "RXX")}, Dates: p.dates})
	p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
	p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
	p.moveInWithPack()
}

func (p *mailing) guestPays() command.Command {
	return payment.Set{Booking: p.booking, Terms: core.PaymentTerms{Payer: core.PayerGuest}}
}

func (p *mailing) packStatus() arrivals.StepStatus {
	return p.journey(p.lead).Step(core.StepPack).Status
}

var failedPlans = map[string]func(*mailing){
	"a no-show is news, and so is each undoing": func(p *mailing) {
		p.goTo(p.dates.From + 2)
		for range 2 {
			p.do(p.lead, bookings.MarkNoShow{Booking: p.booking})
			p.sends("did not arrive", "thank you", "no rent", "Tom Price")
			p.do(p.lead, bookings.UndoDeparture{Booking: p.booking})
			p.sends("is going ahead")
		}
	},
	"a withdrawn change says that the booking stands, unless she never knew or refused it": func(p *mailing) {
		p.extend()
		p.do(p.lead, bookings.AnswerChange{Booking: p.booking})
		p.saysNothing()
		p.extend()
		p.sends("(was ")
		p.do(p.host, bookings.AnswerChange{Booking: p.booking})
		p.saysNothing()
		p.extend()
		p.sends("(was ")
		p.do(p.lead, bookings.AnswerChange{Booking: p.booking})
		p.sends("The dates and weekly rent stay as they were", "28 nights")
	},
	"a request that expires is news, although its nights were held for someone else": func(p *mailing) {
		later := core.Range{From: p.dates.To + 7, To: p.dates.To + 21}
		ask := func() core.ID {
			return p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{theArrival(p.t, p.lead, p.c, "RXX")}, Dates: later})
		}
		ask()
		p.sends("14 nights")
		p.do(p.host, bookings.AcceptBooking{Booking: ask()})
		p.wait(24 * 6)
		expect.Contains(p.t, fmt.Sprint(p.due()), "this request has closed")
	},
	"a refused change does not hide an agreed one": func(p *mailing) {
		for i, agree := range []bool{true, false} {
			p.do(p.host, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To + 7 + core.Date(i)}})
			p.do(p.lead, bookings.AnswerChange{Booking: p.booking, Agree: agree})
		}
		p.sends("your earlier change", "35 nights")
	},
	"a request that replaces a booking still needs an answer": func(p *mailing) {
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
		p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: p.dates.From, To: p.dates.To + 7}})
		p.sends("has been cancelled", "not confirmed yet")
	},
	"an open change does not show a host that her guest left early": func(p *mailing) {
		p.moveInWithPack()
		p.extend()
		p.sends("(was ")
		p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
		p.wait(24 * 6)
		expect.Len(p.t, p.due(), 0)
		p.hostHearsNothing()
	},
	"news that shows an early departure is left to a lead": func(p *mailing) {
		p.do(p.lead, payment.Set{Booking: p.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		p.moveInWithPack()
		do(p.t, p.lead, p.guestPays()) // the host's computer is off
		do(p.t, p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
		evenAll(p.t, p.node, p.lead)
		expect.Len(p.t, p.due(), 0)
		p.c.now = p.c.now.AddDate(0, 0, 7)
		p.reads(p.lead, "Check that it is safe")
		all, now := sure(p.lead.Notices(p.t.Context(), core.ID{})), core.InstantOf(p.c.now)
		expect.Len(p.t, notice.Drafts(all, now), 0)
		expect.Contains(p.t, notice.CallSheet(all)[0].Draft(now).Caution(), "Check that it is safe")
	},
	"a host is not emailed that one of her guests left early": func(p *mailing) {
		p.moveTwoIn()
		p.do(p.lead, bookings.RemoveGuest{Booking: p.booking, Arrival: p.guest, On: p.dates.From + 3})
		expect.Len(p.t, p.due(), 0)
	},
	"a host who is stopped during the stay hears of no change": func(p *mailing) {
		p.moveTwoIn()
		p.do(p.lead, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To - 7}})
		p.sends("(was ")
		p.do(p.founder, safety.StopPlacements{Subject: p.person(p.host)})
		p.do(p.lead, bookings.AnswerChange{Booking: p.booking})
		p.saysNothing()
	},
	"a stopped host hears of no change": func(p *mailing) {
		p.extend()
		p.sends("(was ")
		p.do(p.founder, safety.StopPlacements{Subject: p.person(p.host)})
		p.do(p.lead, bookings.AnswerChange{Booking: p.booking})
		p.saysNothing()
	},
	"a reminder and its right to rent check have one reference": func(p *mailing) {
		p.do(p.host, volunteers.TakeBackPairing{Pairing: p.lift().Pairing})
		p.c.now = (p.dates.From - 1).Time().Add(12 * time.Hour)
		p.equal(strings.Count(p.due()[0].Body, "Reference:"), 1)
		p.sends("coming to stay tomorrow.", "Please check your guest's right to rent")
	},
	"upgrading sends nothing": func(p *mailing) {
		p.request()
		p.extend()
		p.sends("2 requests")
		p.wait(24 * 6)
		expect.Len(p.t, p.due(), 1)
		p.upgrade()
		p.saysNothing()
	},
	"a guest hears of a new payer and new dates until she leaves": func(p *mailing) {
		p.moveInWithPack()
		p.do(p.lead, p.guestPays())
		p.reads(p.lead, "Send an update: who pays has changed")
		p.equal(p.tasksOf(p.lead, "send_update"), 1)
		_, email := sure(pack.Read(p.t.Context(), p.lead, p.guest, p.c.now)).Mailto()
		expect.Contains(p.t, email, "We have updated what you pay.")
		expect.Contains(p.t, email, "Rent: £110 a week\nYou pay your host: £440 for 28 nights")
		p.sendPack()
		p.equal(p.packStatus(), arrivals.StatusDone)
		p.extend()
		p.do(p.host, bookings.AnswerChange{Booking: p.booking, Agree: true})
		p.reads(p.lead, "Send an update: the dates of the stay have changed")
		p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
		p.equal(p.packStatus(), arrivals.StatusDone)
	},
	"a guest whose next room was stopped hears that her first is back": func(p *mailing) {
		other := invite(p.t, p.founder, p.c, p.t.TempDir(), "Owen Vale", "RA2", core.RoleHost)
		even(p.t, p.founder, other)
		room := liveAt(p.t, other, p.c, 1, "9 Ash Road, Guildford")
		evenAll(p.t, p.founder, other, p.lead)
		next := p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.guest}, Dates: p.dates, Instead: p.booking})
		even(p.t, p.lead, other)
		p.do(other, bookings.AcceptBooking{Booking: next})
		p.do(p.lead, bookings.MoveBooking{Booking: p.booking, To: next})
		p.do(p.founder, safety.StopPlacements{Subject: room})
		p.sendPack()
		p.do(p.lead, bookings.UndoDeparture{Booking: p.booking})
		p.equal(p.packStatus(), arrivals.StatusOpen)
	},
	"a stopped host hears of a cancellation once it will not be undone": func(p *mailing) {
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
		again := p.do(p.lead, bookings.CorrectBooking{Booking: p.booking, Reinstate: true})
		p.do(p.founder, safety.StopPlacements{Subject: p.person(p.host)})
		expect.Lacks(p.t, p.states(p.booking), "Cancellation")
		p.do(p.lead, bookings.WithdrawBooking{Booking: again})
		expect.Contains(p.t, p.states(p.booking), "Cancellation")
	},
	"a guest who has landed hears that her hotel is off": func(p *mailing) {
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: p.dates})
		p.sendPack()
		p.goTo(p.dates.From + 1)
		p.do(p.lead, arrivals.Unarrange{Arrival: p.guest, Gap: core.GapBed})
		p.equal(p.packStatus(), arrivals.StatusOpen)
	},
	"a volunteer gets the name that a new lead could not read": func(p *mailing) {
		buddy := p.do(p.host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		newLead := invite(p.t, p.founder, p.c, p.t.TempDir(), "Lea Osei", "RXX", core.RoleVolunteer)
		registrar := invite(p.t, p.founder, p.c, p.t.TempDir(), "Reg Hale", "RXX", core.RoleRegistrar) // who has no keys to pass on
		evenAll(p.t, p.founder, registrar, newLead)
		do(p.t, registrar, members.ChangeRoles{Person: p.person(newLead), Org: "RXX", Roles: core.RoleLead})
		even(p.t, registrar, newLead)
		p.do(newLead, volunteers.AskVolunteer{Offer: buddy, Arrival: p.guest})
		both := sure(p.host.Pairings(p.t.Context(), volunteers.PairingFilter{}))
		p.equal(both[0].Guest, both[1].Guest)
	},
	"a change of driver on the day before is a call to the guest": func(p *mailing) {
		p.sendPack()
		p.goTo(p.dates.From - 1)
		p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing})
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapPickup})
		p.reads(p.lead, "Phone them too")
		_, email := sure(pack.Read(p.t.Context(), p.lead, p.guest, p.c.now)).Mailto()
		expect.Contains(p.t, email, "Do not wait for the driver")
	},
	"a pack can miss a payer that was changed offline": func(p *mailing) {
		do(p.t, p.founder, p.guestPays())
		p.wait(1)
		p.sendPack()
		p.equal(p.packStatus(), arrivals.StatusOpen)
		p.sendPack()
		p.equal(p.packStatus(), arrivals.StatusDone)
	},
	"going back to the first room on the day of a move reopens the pack": func(p *mailing) {
		p.moveInWithPack()
		home, moves := sure(p.host.RoomDetail(p.t.Context(), p.room)).Facts.Home, p.dates.From+7
		p.do(p.host, rooms.ChangeHome{Home: home, LodgerLimit: 4})
		other := p.do(p.host, room(func(l *rooms.ListRoom) { l.Facts.Home = home }))
		next := p.do(p.lead, bookings.RequestBooking{Room: other, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: moves, To: p.dates.To}, Instead: p.booking})
		p.do(p.host, bookings.AcceptBooking{Booking: next})
		p.do(p.lead, bookings.ConfirmBooking{Booking: next})
		p.sendPack()
		p.goTo(moves)
		p.do(p.lead, bookings.MarkArrived{Booking: next, On: moves})
		p.equal(p.packStatus(), arrivals.StatusDone)
		p.do(p.lead, bookings.MoveBooking{Booking: next, To: p.booking})
		p.equal(p.journey(p.lead).Step(core.StepPack).Changed, "the bed has changed")
		p.sendPack()
		p.equal(p.packStatus(), arrivals.StatusDone)
	},
	"upgrading reopens no pack": func(p *mailing) {
		p.sendEarlierPack()
		p.goTo(p.dates.From + 3)
		p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
		p.do(p.lead, p.guestPays())
		p.extend()
		p.do(p.host, bookings.AnswerChange{Booking: p.booking, Agree: true})
		p.upgrade()
		p.equal(p.packStatus(), arrivals.StatusDone)
	},
}

func TestFailedPlans(t *testing.T) {
	for name, story := range failedPlans {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(newMailing(t))
		})
	}
}
