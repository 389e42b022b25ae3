package sqlite_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// ownTerms is Ada's booking for 28 nights from today, on her own terms. Her trust usually pays for 7.
type ownTerms struct {
	*mover
	ada, first core.ID
	nights     core.Range
}

func paidNights(n int) core.PaymentTerms { return core.PaymentTerms{Payer: core.PayerTrust, Nights: n} }

func newOwnTerms(t *testing.T, terms core.PaymentTerms) *ownTerms {
	store, clock := found(t)
	o := &ownTerms{mover: &mover{t: t, store: store, clock: clock, org: "RA2"}}
	o.nights = core.Range{From: o.today(), To: o.today() + 28}
	o.do(payment.SetDefault{Org: o.org, Terms: paidNights(7)})
	o.ada = o.guest("Ada", o.nights)
	o.first = o.book(o.ada, o.nights, core.ID{})
	o.do(payment.Set{Booking: o.first, Terms: terms, Deposit: 5000})
	return o
}

func (o *ownTerms) after(nights core.Date) core.Range {
	return core.Range{From: o.nights.From + nights, To: o.nights.To}
}

func (o *ownTerms) cautions(c command.Command) string {
	return strings.Join(caution.Load(o.t.Context(), o.store, c).Sentences(caution.Read), " ")
}

func TestTermsOnlyFollowIntoTheSameStay(t *testing.T) {
	for name, c := range map[string]struct {
		terms, want core.PaymentTerms
		gap         core.Date
		caution     string
	}{
		"unused nights, after a hotel": {paidNights(35), paidNights(7), 3, "Ada Mover keeps the terms"},
		"unused nights, months later":  {paidNights(35), core.PaymentTerms{Payer: core.PayerGuest}, 90, "will not apply"},
		"after a fully paid booking":   {paidNights(0), core.PaymentTerms{Payer: core.PayerGuest}, 0, "will not apply"},
	} {
		t.Run(name, func(t *testing.T) {
			o := newOwnTerms(t, c.terms)
			request := o.request(o.ada, core.Range{From: o.nights.To + c.gap, To: o.nights.To + c.gap + 14}, core.ID{})
			expect.Contains(t, o.cautions(request), c.caution)
			expect.Equal(t, o.pay(o.do(request).Began[0]).Terms, c.want)
		})
	}
}

func TestAnotherHostAsksForNoDeposit(t *testing.T) {
	o := newOwnTerms(t, paidNights(21))
	next := o.pay(o.do(o.request(o.ada, o.nights, o.first)).Began[0])
	expect.Equal(t, next.Terms, paidNights(21))
	expect.Equal(t, next.Deposit, 0)
}

func TestCarriedTermsCanBeChanged(t *testing.T) {
	o := newOwnTerms(t, paidNights(21))
	o.do(bookings.MarkArrived{Booking: o.first})
	next := o.book(o.ada, o.after(4), o.first)
	older := sure(o.store.PaymentFacts(t.Context(), o.org)).SetFor(next)
	expect.Equal(t, older.Terms, paidNights(17), "what an older version reads")
	expect.Contains(t, o.cautions(payment.Set{Booking: o.first}), o.after(4).String())
	o.do(payment.Set{Booking: next})
	expect.Equal(t, o.pay(next).Terms, paidNights(3))
}

func TestSharersKeepTheirOwnTerms(t *testing.T) {
	o := newOwnTerms(t, paidNights(21))
	o.do(bookings.MarkArrived{Booking: o.first})
	bea := o.guest("Bea", o.nights)
	share := bookings.AddGuest{Booking: o.first, Arrival: bea, From: o.after(4).From}
	expect.Contains(t, o.cautions(share), "Bea Mover will have the same terms")
	o.book(bea, core.Range{From: o.nights.From, To: share.From}, core.ID{})
	both := o.pay(o.do(share).Began[0])
	expect.Equal(t, both.For(o.ada).Terms, paidNights(17))
	expect.Equal(t, both.For(bea).Terms, paidNights(3))
}

func TestCorrectingAMovePreviewsWhatIsThenOwed(t *testing.T) {
	o := newOwnTerms(t, paidNights(14))
	o.do(bookings.MarkArrived{Booking: o.first})
	next := o.book(o.ada, o.after(10), o.first)
	o.waitUntil(o.after(10).From)
	o.do(bookings.MoveBooking{Booking: o.first, To: next})
	o.do(bookings.MarkArrived{Booking: next})
	earlier := bookings.CorrectBooking{Booking: next, Dates: o.after(7)}
	preview := sure(phonecall.PreviewCorrection(t.Context(), o.store, earlier, o.pay(next)))
	expect.Contains(t, strings.Join(preview.Cautions, " "), "another booking in another room")
	expect.Equal(t, preview.After.Guest, preview.Before.Guest)
	o.do(earlier)
	trust, _ := o.pay(next).Parts()
	expect.Equal(t, trust.Rent, preview.After.Trust)
}

func TestErasingOneSharerLeavesTheOthersName(t *testing.T) {
	o := newOwnTerms(t, paidNights(0))
	o.do(bookings.CancelBooking{Booking: o.first, Side: core.SideGuest})
	both := o.agree(o.do(bookings.RequestBooking{Room: o.room(), Arrivals: []core.ID{o.ada, o.guest("Bea", o.nights)}, Dates: o.nights}).Began[0])
	o.do(bookings.MarkArrived{Booking: both})
	o.waitUntil(o.nights.To)
	o.do(bookings.MarkLeft{Booking: both})
	o.do(amend.EraseSubject{Subject: o.ada})
	month := sure(payment.ReadMonth(t.Context(), o.store, o.org, o.nights.From, o.today()))
	expect.Contains(t, month.Hosts[0].Lines[0].Guest, "Bea Mover")
}

func TestASharerWithNoPayerIsChased(t *testing.T) {
	o := newOwnTerms(t, paidNights(0))
	o.do(payment.SetDefault{Org: o.org})
	o.do(bookings.CancelBooking{Booking: o.first, Side: core.SideGuest})
	o.agree(o.do(bookings.RequestBooking{Room: o.room(), Arrivals: []core.ID{o.guest("Bea", o.nights), o.ada}, Dates: o.nights}).Began[0])
	month := sure(payment.ReadMonth(t.Context(), o.store, o.org, o.nights.From, o.today()))
	expect.Len(t, month.Unrecorded, 1)
	expect.Equal(t, month.Booked, 14*nightly, "Ada's half")
}
