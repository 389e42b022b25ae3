package payment_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

var guestPays = core.PaymentTerms{Payer: core.PayerGuest}

func TestTermsThatFollowAGuest(t *testing.T) {
	guest, old, id := core.ID{9}, core.ID{2}, core.ID{1}
	usual := func(from core.Date, terms core.PaymentTerms) core.Fact {
		return &core.PaymentDefaultSet{From: from, Terms: terms}
	}
	via := core.PaymentTerms{Payer: core.PayerTrust, Nights: 28, ViaTrust: true}
	for name, c := range map[string]struct { // after 10 nights in another room
		facts []core.Fact
		want  core.PaymentTerms
	}{
		"the default of their first stay": {[]core.Fact{usual(first-30, trustPays(28)), usual(first-5, trustPays(14))}, trustPays(18)},
		"carried from that room": {
			[]core.Fact{&core.PaymentSet{Booking: old, Terms: trustPays(21)}, &core.TermsCarried{Booking: id, Arrival: guest, First: old, Terms: trustPays(21)}},
			trustPays(11),
		},
		"their own payer":      {[]core.Fact{usual(first-30, via), &core.GuestPayerSet{Arrival: guest, Payer: core.PayerGuest}}, core.PaymentTerms{Payer: core.PayerGuest, ViaTrust: true}},
		"the trust, for them":  {[]core.Fact{usual(first-30, guestPays), &core.GuestPayerSet{Arrival: guest, Payer: core.PayerTrust}}, trustPays(0)},
		"someone else's payer": {[]core.Fact{usual(first-30, trustPays(28)), &core.GuestPayerSet{Arrival: core.ID{8}, Payer: core.PayerGuest}}, trustPays(18)},
	} {
		b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}
		stay := payment.StayOf(statements(t, c.facts...), b, []bookings.BookingRow{booking(2, core.StateMoved, first-10, 10)})
		expect.Equal(t, stay.Terms, c.want, name)
	}
}

func TestWhoseMoneyPaysForAStay(t *testing.T) {
	for name, c := range map[string]struct { // 14 nights from 25 January
		terms                     core.PaymentTerms
		january, direct, unstated core.Pence
		isFromFinance             bool
	}{
		"the trust":         {trustPays(0), 7000, 0, 0, true},
		"5 nights":          {trustPays(5), 5000, 9000, 0, true},
		"the guest":         {guestPays, 0, 14000, 0, false},
		"through the trust": {core.PaymentTerms{Payer: core.PayerGuest, ViaTrust: true}, 0, 0, 0, true},
		"nobody":            {core.PaymentTerms{}, 0, 0, 14000, false},
	} {
		t.Run(name, func(t *testing.T) {
			o, month := newOffice(t, c.terms), core.Range{From: january, To: february}
			o.stay(0, nightsFrom(january+24, 14), 7000)
			expect.Equal(t, o.Cost(month)[o.Stays[0].Booking], c.january)
			expect.Equal(t, o.LacksPayer(month), c.unstated > 0)
			expect.Equal(t, o.LacksPayer(core.Range{From: january - 31, To: january}), false)

			stay := stayOnTerms(&bookings.BookingDetail{BookingRow: booking(1, core.StateCompleted, january+24, 14)}, c.terms)
			direct, unstated := stay.Direct(o.Stays[0], o.Stays[0].Paid)
			expect.Equal(t, []core.Pence{direct, unstated}, []core.Pence{c.direct, c.unstated})
			expect.Equal(t, stay.IsPaidByFinance(), c.isFromFinance)
		})
	}
}

func TestASharerWithoutAPayerLeavesHalfTheRentOffTheList(t *testing.T) {
	o := newOffice(t, core.PaymentTerms{})
	o.Facts.Entries = append(o.Facts.Entries, &core.Entry{Fact: &core.GuestPayerSet{Arrival: core.ID{9}, Payer: core.PayerTrust}})
	o.stay(0, nightsFrom(january, 7), 7000)
	o.Bookings[0].Everyone = []core.ID{{9}, {8}}
	month := core.Range{From: january, To: february}
	expect.Equal(t, o.List(january).Total(), 3500)
	expect.Equal(t, o.LacksPayer(month), true)

	o.Bookings[0].Left = []core.GuestLeft{{Arrival: core.ID{8}, On: january}}
	expect.Equal(t, o.List(january).Total(), 7000, "the sharer never stayed")
	expect.Equal(t, o.LacksPayer(month), false)
}
