package payment_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

var guestPays = m.PaymentTerms{Payer: m.PayerGuest}

func TestTermsThatFollowAGuest(t *testing.T) {
	guest, old, id := m.ID{9}, m.ID{2}, m.ID{1}
	usual := func(from m.Date, terms m.PaymentTerms) m.Fact { return &m.PaymentDefaultSet{From: from, Terms: terms} }
	via := m.PaymentTerms{Payer: m.PayerTrust, Nights: 28, ViaTrust: true}
	for name, c := range map[string]struct { // after 10 nights in another room
		facts []m.Fact
		want  m.PaymentTerms
	}{
		"the default of their first stay": {[]m.Fact{usual(first-30, trustPays(28)), usual(first-5, trustPays(14))}, trustPays(18)},
		"carried from that room": {
			[]m.Fact{&m.PaymentSet{Booking: old, Terms: trustPays(21)}, &m.TermsCarried{Booking: id, Arrival: guest, First: old, Terms: trustPays(21)}},
			trustPays(11),
		},
		"their own payer":      {[]m.Fact{usual(first-30, via), &m.GuestPayerSet{Arrival: guest, Payer: m.PayerGuest}}, m.PaymentTerms{Payer: m.PayerGuest, ViaTrust: true}},
		"the trust, for them":  {[]m.Fact{usual(first-30, guestPays), &m.GuestPayerSet{Arrival: guest, Payer: m.PayerTrust}}, trustPays(0)},
		"someone else's payer": {[]m.Fact{usual(first-30, trustPays(28)), &m.GuestPayerSet{Arrival: m.ID{8}, Payer: m.PayerGuest}}, trustPays(18)},
	} {
		b := &m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, 28)}
		stay := payment.Of(statements(t, c.facts...), b, []m.BookingRow{booking(2, m.StateMoved, first-10, 10)})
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
	expect.Equal(t, m.CodeOf(err), m.Refused)
}

func TestWhoseMoneyPaysForAStay(t *testing.T) {
	for name, c := range map[string]struct { // 14 nights from 25 January
		terms                     m.PaymentTerms
		january, direct, unstated m.Pence
		isFromFinance             bool
	}{
		"the trust":         {trustPays(0), 7000, 0, 0, true},
		"5 nights":          {trustPays(5), 5000, 9000, 0, true},
		"the guest":         {guestPays, 0, 14000, 0, false},
		"through the trust": {m.PaymentTerms{Payer: m.PayerGuest, ViaTrust: true}, 0, 0, 0, true},
		"nobody":            {m.PaymentTerms{}, 0, 0, 14000, false},
	} {
		t.Run(name, func(t *testing.T) {
			o, month := newOffice(t, c.terms), m.Range{From: january, To: february}
			o.stay(0, nights(january+24, 14), 7000)
			expect.Equal(t, o.Cost(month)[o.Stays[0].Booking], c.january)
			expect.Equal(t, o.LacksPayer(month), c.unstated > 0)
			expect.Equal(t, o.LacksPayer(m.Range{From: january - 31, To: january}), false)

			stay := stayOnTerms(&m.BookingDetail{BookingRow: booking(1, m.StateCompleted, january+24, 14)}, c.terms)
			direct, unstated := stay.Direct(o.Stays[0], o.Stays[0].Paid)
			expect.Equal(t, []m.Pence{direct, unstated}, []m.Pence{c.direct, c.unstated})
			expect.Equal(t, stay.IsPaidByFinance(), c.isFromFinance)
		})
	}
}

func TestAHostIsWarnedWhenPastNightsChangePayer(t *testing.T) {
	for name, c := range map[string]struct {
		terms m.PaymentTerms
		want  string
	}{
		"the last 3 nights":  {trustPays(7), "The trust may already have paid you £30.00 for 3 nights from 12 January 2027."},
		"finance still pays": {m.PaymentTerms{Payer: m.PayerGuest, ViaTrust: true}, ""},
	} {
		x := newTrust(t).owingForJanuary()
		warning := x.books().PaidAlready(&m.Entry{Fact: &m.PaymentSet{Booking: x.sam, Terms: c.terms}})
		expect.Contains(t, warning, "The trust may already have paid the host £", name)
		x.lead.Do(payment.Set{Booking: x.sam, Terms: c.terms})
		stay, err := payment.Read(t.Context(), x, &m.BookingDetail{BookingRow: x.row(x.sam), Fold: *x.Booking(x.sam)})
		expect.NoError(t, err)
		expect.Contains(t, stay.PaidAlreadyForHost(), c.want, name)
		expect.Equal(t, stay.PaidAlreadyForHost() == "", c.want == "", name)
		expect.Equal(t, stay.ChangedSince(x.entries(m.PaymentDefaultSet{}.Kind())[0].Clock), true, name)
		expect.Equal(t, stay.ChangedSince(stay.LastChange().Clock), false, name)
	}
}

func TestAProposalInBriefSaysWhoPays(t *testing.T) {
	b := &m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, 28)}
	b.Fold = m.Booking{Dates: b.Dates, Week: b.Week}
	change := &m.BookingChange{Facts: m.ChangeProposed{Dates: nights(first, 35), Week: b.Week}}
	var got []string
	for _, row := range stayOnTerms(b, trustPays(28)).After(&b.Fold, change, first, payment.ToHost).InBrief() {
		got = append(got, row.Label+": "+row.Value)
	}
	expect.Equal(t, got, []string{
		"New leaving date: Thursday 18 February 2027", "New total: £350", "Extra rent: £70",
	})
}

func TestSavingAFormUnchangedKeepsCarriedTerms(t *testing.T) {
	carried := &m.TermsCarried{Booking: m.ID{1}, Arrival: m.ID{9}, First: m.ID{2}, Terms: trustPays(21)}
	own := &m.PaymentSet{Booking: m.ID{1}, Terms: guestPays}
	for name, c := range map[string]struct {
		facts []m.Fact
		saved m.PaymentTerms
		keeps bool
	}{
		"unchanged":             {[]m.Fact{carried}, m.PaymentTerms{}, true},
		"new terms":             {[]m.Fact{carried}, guestPays, false},
		"unchanged, of its own": {[]m.Fact{own, carried}, trustPays(21), true},
		"back to the default":   {[]m.Fact{own, carried}, m.PaymentTerms{}, false},
		"nothing was carried":   {[]m.Fact{own}, guestPays, false},
	} {
		stay := payment.Of(statements(t, c.facts...), &m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, 28)}, nil)
		expect.Equal(t, stay.Change(c.saved, 0).DepositOnly, c.keeps, name)
	}
}

func TestASharerWithoutAPayerLeavesHalfTheRentOffTheList(t *testing.T) {
	o := newOffice(t, m.PaymentTerms{})
	o.Facts.Entries = append(o.Facts.Entries, &m.Entry{Fact: &m.GuestPayerSet{Arrival: m.ID{9}, Payer: m.PayerTrust}})
	o.stay(0, nights(january, 7), 7000)
	o.Bookings[0].Everyone = []m.ID{{9}, {8}}
	month := m.Range{From: january, To: february}
	expect.Equal(t, o.List(january).Total(), 3500)
	expect.Equal(t, o.LacksPayer(month), true)

	o.Bookings[0].Left = []m.GuestLeft{{Arrival: m.ID{8}, On: january}}
	expect.Equal(t, o.List(january).Total(), 7000, "the sharer never stayed")
	expect.Equal(t, o.LacksPayer(month), false)
}
