package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/today"
)

func (p *mailing) guestPaysInAdvance() {
	p.do(p.lead, payment.Set{Booking: p.booking, Terms: core.PaymentTerms{Payer: core.PayerGuest, When: core.WeeklyInAdvance}})
}

func (p *mailing) guideText() string {
	return textIn(sure(pack.Read(ctx, p.lead, p.guest, p.c.now)).Document())
}

func (p *mailing) callTasks() string { return shown(p.t, p.lead, today.Query{Kind: "telephone"}) }

func TestAnEarlyLeaverIsToldWhatSheOwes(t *testing.T) {
	p := newMailing(t)
	p.bookNora()
	p.guestPaysInAdvance()
	p.leaveEarly()
	left := p.dates.From + 3
	page, room := sure(p.lead.BookingDetail(ctx, p.booking)), sure(p.lead.RoomDetail(ctx, p.room))
	agreement := textIn(report.Agreement(&page, &room, report.Payment{}, "Trial", p.c.now))
	expect.Contains(t, agreement, "ended on "+left.Long())
	expect.Contains(t, agreement, "The total for the stay is £42.00")
	for _, want := range []string{"Your stay that ended on " + left.DayAndMonth(), "£42 for 3 nights", "which is £56 more"} {
		expect.Contains(t, p.guideText(), want)
	}
	expect.Lacks(t, p.guideText(), "Nora")
	expect.Contains(t, p.callTasks(), "Tell the guest too")
	next := bookings.RequestBooking{Room: p.room, Dates: core.Range{From: left, To: left + 2}} // that call ends the task
	expect.Contains(t, sure(phonecall.DepartureBefore(ctx, p.lead, next)).Say, "Tell the guest too")
	p.hostHearsNothing()
}

func TestAGuestWithNoRefundNeedsNoCall(t *testing.T) {
	p := newMailing(t)
	p.bookNora()
	p.leaveEarly()
	expect.Contains(t, p.callTasks(), checkSafe)
	expect.Lacks(t, p.callTasks(), "Tell the guest too")
	expect.Contains(t, p.guideText(), "You do not pay any rent for that stay")
}

func TestASharerWhoLeavesEarlyIsToldHerPart(t *testing.T) {
	p := newMailing(t)
	p.moveTwoIn()
	p.guestPaysInAdvance()
	p.do(p.lead, bookings.RemoveGuest{Booking: p.booking, Arrival: p.guest, On: p.dates.From + 3})
	for _, want := range []string{"Your part: ", "for 3 nights", "was due in advance"} {
		expect.Contains(t, p.guideText(), want)
	}
	expect.Contains(t, p.callTasks(), "Tell the guest too")
}
