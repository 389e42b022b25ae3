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

func TestOneGuestsPayerCanBeSetUntilARoomIsRequested(t *testing.T) {
	x := newTrust(t)
	guest := x.lead.Arrival()
	expect.Len(t, x.lead.Do(payment.Set{Arrival: guest, Terms: trustPays(0)}).Refs, 0, "the default")
	expect.Len(t, x.lead.Do(payment.Set{Arrival: guest, Terms: guestPays}).Refs, 1)
	x.lead.Request(x.Founder.Room(), guest, x.Stay(35, 28))
	_, err := x.lead.Try(payment.Set{Arrival: guest, Terms: trustPays(0)})
	expect.Equal(t, core.CodeOf(err), core.Refused)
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
			o.stay(0, theNights(january+24, 14), 7000)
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

func TestAHostIsWarnedWhenPastNightsChangePayer(t *testing.T) {
	for name, c := range map[string]struct {
		terms core.PaymentTerms
		want  string
	}{
		"the last 3 nights":  {trustPays(7), "The trust may already have paid you £30.00 for 3 nights from 12 January 2027."},
		"finance still pays": {core.PaymentTerms{Payer: core.PayerGuest, ViaTrust: true}, ""},
	} {
		x := newTrust(t).owingForJanuary()
		warning := x.books().PaidAlready(&core.Entry{Fact: &core.PaymentSet{Booking: x.sam, Terms: c.terms}})
		expect.Contains(t, warning, "The trust may already have paid the host £", name)
		x.lead.Do(payment.Set{Booking: x.sam, Terms: c.terms})
		stay, err := payment.ReadStay(t.Context(), x, &bookings.BookingDetail{BookingRow: x.row(x.sam), Fold: *x.Booking(x.sam)})
		expect.NoError(t, err)
		expect.Contains(t, stay.PaidAlreadyForHost(), c.want, name)
		expect.Equal(t, stay.PaidAlreadyForHost() == "", c.want == "", name)
		expect.Equal(t, stay.ChangedSince(x.entries(core.PaymentDefaultSet{}.Kind())[0].Clock), true, name)
		expect.Equal(t, stay.ChangedSince(stay.LastChange().Clock), false, name)
	}
}

func TestAProposalInBriefSaysWhoPays(t *testing.T) {
	b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}
	b.Fold = core.Booking{Dates: b.Dates, Week: b.Week}
	change := &core.BookingChange{Facts: core.ChangeProposed{Dates: theNights(first, 35), Week: b.Week}}
	var got []string
	for _, row := range stayOnTerms(b, trustPays(28)).After(&b.Fold, change, first, payment.ToHost).InBrief() {
		got = append(got, row.Label+": "+row.Value)
	}
	expect.Equal(t, got, []string{
		"New leaving date: Thursday 18 February 2027", "New total: £350", "Extra rent: £70",
	})
}

func TestSavingAFormUnchangedKeepsCarriedTerms(t *testing.T) {
	carried := &core.TermsCarried{Booking: core.ID{1}, Arrival: core.ID{9}, First: core.ID{2}, Terms: trustPays(21)}
	own := &core.PaymentSet{Booking: core.ID{1}, Terms: guestPays}
	for name, c := range map[string]struct {
		facts []core.Fact
		saved core.PaymentTerms
		keeps bool
	}{
		"unchanged":             {[]core.Fact{carried}, core.PaymentTerms{}, true},
		"new terms":             {[]core.Fact{carried}, guestPays, false},
		"unchanged, of its own": {[]core.Fact{own, carried}, trustPays(21), true},
		"back to the default":   {[]core.Fact{own, carried}, core.PaymentTerms{}, false},
		"nothing was carried":   {[]core.Fact{own}, guestPays, false},
	} {
		stay := payment.StayOf(statements(t, c.facts...), &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}, nil)
		expect.Equal(t, stay.Change(c.saved, 0).DepositOnly, c.keeps, name)
	}
}

func TestASharerWithoutAPayerLeavesHalfTheRentOffTheList(t *testing.T) {
	o := newOffice(t, core.PaymentTerms{})
	o.Facts.Entries = append(o.Facts.Entries, &core.Entry{Fact: &core.GuestPayerSet{Arrival: core.ID{9}, Payer: core.PayerTrust}})
	o.stay(0, theNights(january, 7), 7000)
	o.Bookings[0].Everyone = []core.ID{{9}, {8}}
	month := core.Range{From: january, To: february}
	expect.Equal(t, o.List(january).Total(), 3500)
	expect.Equal(t, o.LacksPayer(month), true)

	o.Bookings[0].Left = []core.GuestLeft{{Arrival: core.ID{8}, On: january}}
	expect.Equal(t, o.List(january).Total(), 7000, "the sharer never stayed")
	expect.Equal(t, o.LacksPayer(month), false)
}
