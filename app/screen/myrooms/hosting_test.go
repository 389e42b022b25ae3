package myrooms_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// paidStay has a guest from 6 January at £10 a night, whose trust pays. It is 2 February, and finance has January's list.
type paidStay struct {
	hosted
	booking core.ID
}

func newPaidStay(t *testing.T) paidStay {
	t.Helper()
	h := newHosted(t, costing(70_00))
	p := paidStay{h, h.MoveIn(h.room, h.Guest("Jaya", 1))}
	p.Do(p.Founder, trustPays(p.booking))
	p.goTo(on(2, 2))
	p.Do(p.Founder, p.january().List)
	return p
}

func (p paidStay) january() *payment.Month {
	p.T.Helper()
	month, err := payment.ReadMonth(p.T.Context(), p.Founder.Store, "RA2", on(1, 1), p.Today())
	expect.NoError(p.T, err)
	return month
}

// markHost records the day on which the host's balance was settled. A zero day means that the payment came back.
func (p paidStay) markHost(day core.Date) {
	p.T.Helper()
	month := p.january()
	host, err := month.FindPayee(p.host.Person.String())
	expect.NoError(p.T, err)
	p.Do(p.Founder, month.MarkPayee(host, day))
}

// newOverpaidStay has a host who was paid for 7 nights after the guest left, and has not been told.
func newOverpaidStay(t *testing.T) paidStay {
	t.Helper()
	p := newPaidStay(t)
	p.markHost(p.Today())
	p.Do(p.Founder, bookings.MarkLeft{Booking: p.booking, On: on(1, 25)})
	p.Request(p.room, p.Guest("Amara", 16), 16)
	return p
}

func (p paidStay) aboveTheRequest() string {
	p.T.Helper()
	above, _, found := strings.Cut(uitest.Said(p.cards()), "would like to stay")
	expect.Equal(p.T, found, true)
	return above
}

func TestMoneyToRepayComesFirst(t *testing.T) {
	t.Run("before finance knows", func(t *testing.T) {
		p := newOverpaidStay(t)
		uitest.Lacks(t, p.cards(), "repay")
		p.tellOfDeparture()
		expect.Contains(t, p.aboveTheRequest(), "You may need to repay £70")
	})
	t.Run("from when finance knows until it is repaid", func(t *testing.T) {
		p := newOverpaidStay(t)
		p.Do(p.Founder, p.january().List)
		uitest.Lacks(t, p.cards(), "repay")
		p.tellOfDeparture()
		expect.Contains(t, p.aboveTheRequest(), "You have £70 to repay")

		p.goTo(on(2, 5))
		p.markHost(p.Today())
		uitest.Lacks(t, p.cards(), "repay")
		uitest.Wants(t, p.open(taxes).Page(), "last payment from a trust was £260 on 2 February")
	})
}

func TestHomeAsksForBankDetailsUntilTheGuestsTrustHasPaid(t *testing.T) {
	const asks = "bank details"
	p := newPaidStay(t)
	uitest.Wants(t, p.cards(), asks, "With finance\n£260")
	p.markHost(p.Today())
	uitest.Wants(t, p.cards(), "Jaya Example is staying", "Paid by the trust\n£260")
	uitest.Lacks(t, p.cards(), asks)

	otherTrust := p.As(p.Join("Tom Price", "RTP", core.RoleLead))
	next := otherTrust.Book(p.room, otherTrust.Guest("Amara", 16), 16)
	p.Do(p.Founder, trustPays(next))
	uitest.Wants(t, p.cards(), asks)
	p.Do(p.Founder, bookings.CancelBooking{Booking: next, Side: core.SideGuest, Reason: core.ReasonArrivalCancelled})
	uitest.Lacks(t, p.cards(), asks)

	p.markHost(0)
	uitest.Wants(t, p.cards(), asks)
}

func TestACardLeavesToATaskWhatTheTaskSays(t *testing.T) {
	h := newHosted(t)
	request := h.Request(h.room, h.Guest("Amara", 16), 16)
	h.LowerCap()
	said := []string{"would like to stay", "The rent cap is now"}
	uitest.Wants(t, h.cards(), said...)
	uitest.Lacks(t, h.home(map[core.TaskKind][]core.ID{"request_overtaken": {request}, command.TaskReprice: {h.room}}).Content(), said...)
}

func TestAGuestIsOnlyComingWhileNothingPutsThatInDoubt(t *testing.T) {
	h := newHosted(t)
	guest := h.Do(h.Founder, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(h.Now.AddDate(0, 0, 16).Add(6 * time.Hour)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Amara", Family: "Osei", Phone: "07700 900123"},
	}).Subjects[0]
	h.Book(h.room, guest, 16)
	uitest.Wants(t, h.cards(), "Amara Osei is coming to stay", "07700 900123")
	h.Do(h.Founder, arrivals.CloseArrival{Arrival: guest, Reason: core.ReasonArrivalCancelled})
	uitest.Wants(t, h.cards(), "Booking for Amara Osei", "may no longer be coming")
}

func TestAChangesCardSaysWhoWouldPayBeforeSheAnswers(t *testing.T) {
	h := newHosted(t)
	booking := h.Book(h.room, h.Guest("Amara", 27), 27)
	h.Do(h.Founder, trustPays(booking))
	longer := bookings.ProposeChange{Booking: booking, Dates: core.Range{From: on(2, 1), To: on(3, 8)}}
	h.Do(h.Founder, longer)
	tasks := map[core.TaskKind][]core.ID{command.TaskAnswerChange: {booking}}
	page := h.home(tasks)
	uitest.Wants(t, page.Content(), "Can Amara Example stay 7 more nights?", "Monday 8 March 2027\n(was Monday 1 March 2027)",
		"Extra rent\n£110\nfrom the guest, who pays you directly", "Trust pays\n£440")
	expect.Equal(t, page.Covers(command.Task{Kind: command.TaskAnswerChange, About: booking}), true)

	h.Do(h.host, bookings.AnswerChange{Booking: booking})
	longer.Week = 100_00
	h.Do(h.Founder, longer)
	uitest.Wants(t, h.home(tasks).Content(), "Can the rent change for Amara Example?", "New rent\n£100 a week")
}

// newUntoldDeparture has 2 guests who were booked from 6 January to 3 February, and left after 3 nights.
func newUntoldDeparture(t *testing.T) hosted {
	t.Helper()
	h := newHosted(t, costing(70_00), func(c *rooms.ListRoom) { c.Facts.Guests = 2 })
	h.Do(h.Founder, payment.SetDefault{Org: "RA2", From: h.Today(), Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	booking := h.book(core.Range{From: on(1, 6), To: on(2, 3)}, h.Guest("Amara", 1), h.Guest("Bola", 1))
	h.goTo(on(1, 10))
	h.Do(h.Founder, bookings.MarkArrived{Booking: booking, On: on(1, 6)})
	h.Do(h.Founder, bookings.MarkLeft{Booking: booking, On: on(1, 9)})
	return h
}

func TestAnUntoldDepartureKeepsItsCardAndIsNotAPastGuest(t *testing.T) {
	h := newUntoldDeparture(t)
	uitest.Wants(t, uitest.Unfold(h.cards()), "Amara Example and Bola Example are staying", "3 February", "£280 for 28 nights", "You have no past guests.")
	h.tellOfDeparture()
	uitest.Lacks(t, uitest.Unfold(h.cards()), " staying", "You have no past guests.")
}

func TestIncomeNamesEachGuestWithoutShowingAnUntoldDeparture(t *testing.T) {
	h := newUntoldDeparture(t)
	row := func() []string {
		cells := first[*xwidget.Grid](h.open(taxes).Page()).Cells(0)
		return []string{cells[0].Text, cells[1].Text}
	}
	expect.Equal(t, row(), []string{"Amara Example and Bola Example", "6 Jan 2027 to 3 Feb 2027"})
	h.tellOfDeparture()
	expect.Equal(t, row(), []string{"Amara Example and Bola Example", "6 Jan 2027 to 9 Jan 2027"})
}

func TestARoomsCardSaysWhoCanStayAndWhenItsHostIsAway(t *testing.T) {
	h := newHosted(t, func(c *rooms.ListRoom) { c.Facts.Features = core.WomenGuests | core.Wifi })
	for want, away := range map[string]core.Range{
		"3 to 11 March":          {From: on(3, 3), To: on(3, 12)},
		"27 February to 2 March": {From: on(2, 27), To: on(3, 3)},
		"3 March":                {From: on(3, 3), To: on(3, 4)},
	} {
		h.Do(h.host, volunteers.DescribeVolunteer{Profile: volunteers.VolunteerProfile{Away: []core.Range{away}}})
		uitest.Wants(t, h.cards(), "Women guests only · Away "+want)
	}
}

func TestAHostSeesTheirOwnProgress(t *testing.T) {
	h := newHosted(t)
	after := func(checks safety.Checks, want string) {
		t.Helper()
		h.Do(h.Founder, safety.Approve{People: []core.ID{h.host.Person}, Checks: checks})
		uitest.Wants(t, h.open(all).Page(), want)
	}
	after(safety.CheckIdentity|safety.CheckHousehold|safety.CheckReference, "Waiting for your home visit")
	after(safety.CheckHome, "Approved until")
}
