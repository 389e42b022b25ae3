package sqlite_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

const checkSafe = "Check that it is safe to tell them"

func (p *mailing) leaveEarly() {
	p.moveInWithPack()
	p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
}

// trustPays returns the command that makes the trust pay for the booking.
func (p *mailing) trustPays() command.Command {
	return payment.Set{Booking: p.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}}
}

func (p *mailing) hostHearsNothing() {
	p.t.Helper()
	for _, e := range p.due() {
		expect.Lacks(p.t, e.Body, p.booking.String()[:10])
	}
	p.equal(p.tasksOf(p.host, command.TaskSeeBooking), 0)
}

func (p *mailing) tellHost(by *sqlite.Store) {
	p.t.Helper()
	p.do(by, p.reads(by, checkSafe)[0].Do)
}

func (p *mailing) keepsCardAfter(departure command.Command) {
	ctx := p.t.Context()
	p.do(p.lead, p.trustPays())
	row := sure(p.host.BookingDetail(ctx, p.booking)).BookingRow
	payers := sure(p.host.WhoPays(ctx, p.booking)).Rows(payment.ToHost).Payers()
	p.do(p.lead, departure)
	card := sure(p.host.Plan(ctx, p.booking)).Untold
	p.equal(fmt.Sprint(plural.And(card.Names), card.Payers), fmt.Sprint(row.AllGuests(), payers))
	p.tellHost(p.lead)
	p.equal(sure(p.host.Plan(ctx, p.booking)).Untold == nil, true)
}

func (p *mailing) moveToOtherRoom(from core.Date) {
	home := sure(p.host.RoomDetail(p.t.Context(), p.room)).Facts.Home
	p.do(p.host, rooms.ChangeHome{Home: home, LodgerLimit: 4})
	other := p.do(p.host, room(func(l *rooms.ListRoom) { l.Facts.Home = home }))
	next := p.do(p.lead, bookings.RequestBooking{Room: other, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: from, To: p.dates.To}, Instead: p.booking})
	p.do(p.host, bookings.AcceptBooking{Booking: next})
	p.do(p.lead, bookings.MoveBooking{Booking: p.booking, To: next})
	p.do(p.lead, bookings.ConfirmBooking{Booking: next})
}

var hostsNews = map[string]func(*mailing){
	"a declined change is on Home, in the words of its email": func(p *mailing) {
		p.do(p.host, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To - 7}})
		p.do(p.lead, bookings.AnswerChange{Booking: p.booking})
		p.sends("we have not agreed to the change")
		p.reads(p.host, "we have not agreed to the change")
		p.wait(24 * 15)
		p.equal(p.tasksOf(p.host, command.TaskSeeBooking), 0)
	},
	"a new payer is on Home": func(p *mailing) {
		p.do(p.lead, p.trustPays())
		p.do(p.lead, p.guestPays())
		p.reads(p.host, "Guest pays: £")
	},
	"a declined change does not deny a new payer": func(p *mailing) {
		p.do(p.host, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To - 7}})
		p.do(p.lead, bookings.AnswerChange{Booking: p.booking})
		p.do(p.lead, p.trustPays())
		p.do(p.lead, p.guestPays())
		p.reads(p.host, "We have changed who pays")
		p.reads(p.host, "The dates and weekly rent stay as they were.")
	},
	"a new payer is news after the stay has finished": func(p *mailing) {
		p.do(p.lead, p.guestPays())
		p.moveInWithPack()
		p.day(28)
		p.do(p.host, bookings.MarkLeft{Booking: p.booking, On: p.dates.To})
		p.day(50)
		p.do(p.lead, p.trustPays())
		p.reads(p.host, "The guest may already have paid you")
		expect.Contains(p.t, p.emails(), "We have changed who pays")
	},
	"so is a backdated default, but not one for later guests": func(p *mailing) {
		usually := func(payer core.Payer, from core.Date) {
			p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: payer}, From: from})
		}
		usually(core.PayerGuest, p.dates.From)
		p.moveInWithPack()
		p.day(28)
		p.do(p.host, bookings.MarkLeft{Booking: p.booking, On: p.dates.To})
		p.day(50)
		usually(core.PayerTrust, p.dates.To)
		p.hostHearsNothing()
		usually(core.PayerTrust, p.dates.From)
		usually(core.PayerGuest, p.dates.From) // it was a slip
		p.hostHearsNothing()
		usually(core.PayerTrust, p.dates.From)
		p.reads(p.host, "The guest may already have paid you")
		expect.Contains(p.t, p.emails(), "We have changed who pays")
	},
	"an expired request is on Home until the host is asked again": func(p *mailing) {
		p.request()
		p.wait(24 * 6)
		p.reads(p.host, "We did not record an answer in time")
		p.do(p.lead, p.reads(p.lead, "has expired")[0].Do)
		p.equal(p.tasksOf(p.host, command.TaskSeeBooking), 0)
	},
	"a cancelled pickup is on Home until its day": func(p *mailing) {
		p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing})
		p.day(-1)
		p.equal(p.tasksOf(p.host, command.TaskSeePairing), 1)
		p.day(2)
		p.equal(p.tasksOf(p.host, command.TaskSeePairing), 0)
	},
	"a host's own cancellation is not on Home": func(p *mailing) {
		p.do(p.host, bookings.CancelBooking{Booking: p.booking})
		p.equal(p.tasksOf(p.host, command.TaskSeeBooking), 0)
	},
	"a landing after the first night is news, although another bed is arranged": func(p *mailing) {
		p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Nights: core.Range{From: p.dates.From - 1, To: p.dates.From + 5}})
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 2 * 24 * 3600 })
		expect.Contains(p.t, p.states(p.booking), "Flight change")
		p.expects(p.host, "The room is still booked from")
	},
	"a move to the host's other room is not a cancellation": func(p *mailing) {
		p.moveToOtherRoom(p.dates.From)
		expect.Lacks(p.t, p.emails(), "will not be staying")
		p.reads(p.host, "A new booking for the same guest replaces this one")
	},
	"nor is it an early departure": func(p *mailing) {
		p.moveInWithPack()
		p.moveToOtherRoom(p.dates.From + 3)
		expect.Lacks(p.t, p.states(p.booking), "Early departure")
	},
	"an early departure reaches Home once a lead has told the host": func(p *mailing) {
		p.leaveEarly()
		p.hostHearsNothing()
		p.reads(p.lead, "Its total rent is £")
		p.reads(p.lead, "you may need to repay")
		expect.Contains(p.t, fmt.Sprint(sure(thanks.Host(p.t.Context(), p.founder, p.booking)).Warnings), "left early")
		p.tellHost(p.lead)
		p.saysNothing()
		p.reads(p.host, "This stay ended on "+(p.dates.From+3).Long())

		p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3, Reason: core.ReasonFoundOwnHome})
		p.saysNothing()
		p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 2})
		p.hostHearsNothing()
		p.reads(p.lead, checkSafe)
	},
	"the stay's card waits for the same call": func(p *mailing) {
		p.moveInWithPack()
		p.keepsCardAfter(bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
	},
	"so does a shared stay's": func(p *mailing) {
		p.moveTwoIn()
		p.keepsCardAfter(bookings.RemoveGuest{Booking: p.booking, Arrival: p.guest, On: p.dates.From + 3})
	},
	"rent to repay waits for the same call": func(p *mailing) {
		p.do(p.lead, p.trustPays())
		p.moveInWithPack()
		p.day(27)
		p.do(p.lead, sure(p.lead.PaymentBooks(p.t.Context(), "RXX")).List(p.dates.From))
		p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
		untold := func() int {
			rent := sure(p.host.HostRent(p.t.Context(), p.person(p.host)))
			return len(rent) - len(rent.Told())
		}
		p.equal(untold(), 1)
		p.tellHost(p.lead)
		p.equal(untold(), 0)
	},
	"a call with later news still gives the rent that is due": func(p *mailing) {
		p.do(p.lead, p.guestPays())
		p.leaveEarly()
		p.do(p.lead, p.trustPays())
		p.reads(p.lead, "earlier than booked. Its total rent is £")
	},
	"time does not make it safe": func(p *mailing) {
		p.leaveEarly()
		p.day(60)
		p.reads(p.lead, checkSafe)
		p.day(90)
		p.equal(p.tasksOf(p.lead, "telephone"), 0)
		p.do(p.lead, bookings.CorrectBooking{Booking: p.booking, Dates: core.Range{From: p.dates.From + 1, To: p.dates.From + 3}})
		p.hostHearsNothing()
		p.tellHost(p.lead)
		p.reads(p.host, "We have corrected our record")
	},
	"a host who recorded the departure needs no call": func(p *mailing) {
		p.moveInWithPack()
		p.do(p.host, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
		p.saysNothing()
	},
	"a sharer's departure waits too": func(p *mailing) {
		p.moveTwoIn()
		p.do(p.lead, bookings.RemoveGuest{Booking: p.booking, Arrival: p.guest, On: p.dates.From + 3})
		p.hostHearsNothing()
		p.tellHost(p.lead)
		p.reads(p.host, "One of your guests left")
		p.reads(p.host, "has left ("+sure(p.host.RoomDetail(p.t.Context(), p.room)).Title+")")
	},
	"a stopped host is left to a coordinator": func(p *mailing) {
		p.leaveEarly()
		p.do(p.founder, safety.StopPlacements{Subject: p.person(p.host)})
		p.hostHearsNothing()
		p.reads(p.lead, "Before you contact them, ask a coordinator")
		p.reads(p.founder, checkSafe)
	},
	"upgrading neither announces a departure nor adds a call": func(p *mailing) {
		p.leaveEarly()
		p.upgrade()
		expect.NoError(p.t, sqlite.UpgradeNow(p.t.Context(), p.host))
		p.saysNothing()
		p.hostHearsNothing()
	},
}

func TestHostsNews(t *testing.T) {
	for name, story := range hostsNews {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(newMailing(t))
		})
	}
}

func TestAHostWhoIsALeadCannotTellThemselvesOfADeparture(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleLead)
	p := &plan{t: t}
	do(t, h.lead, bookings.MarkLeft{Booking: h.booking})
	h.share()
	told := p.reads(h.coordinator, checkSafe)[0].Do
	do(t, h.host, told)
	h.share()
	expect.Len(t, sure(h.host.Notices(t.Context(), h.booking)), 0)
	for _, task := range sure(h.host.Today(t.Context())).Tasks {
		t.Log(task.Title, task.Detail)
		expect.NotEqual(t, task.About, h.booking, task.Title)
		expect.NotEqual(t, task.Kind, command.TaskPlaceArrival, task.Title)
	}
	p.equal(p.tasksOf(h.lead, command.TaskPlaceArrival), 1)

	do(t, h.lead, p.reads(h.lead, checkSafe)[0].Do)
	h.share()
	p.reads(h.host, "This stay ended on")
}
