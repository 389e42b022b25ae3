package payment_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/payment"
)

func statements(t *testing.T, facts ...m.Fact) m.PaymentFacts {
	t.Helper()
	all, err := source{facts: facts}.PaymentFacts(t.Context(), "RA2")
	expect.NoError(t, err)
	all.OrgName = "The trust"
	return all
}

func TestASummarySaysWhoPaysAndAnyDeposit(t *testing.T) {
	usual := &m.PaymentDefaultSet{From: first, Terms: trustPays(1)}
	deposit := &m.PaymentSet{Booking: m.ID{1}, Terms: trustPays(0), Deposit: 5000}
	sharers := []m.ID{{8}, {9}}
	for name, c := range map[string]struct {
		fact   m.Fact
		guests []m.ID
		want   string
	}{
		"nothing recorded": {nil, nil, "Nobody has recorded who pays"},
		"the default":      {usual, nil, "the trust’s default arrangement"},
		"one night":        {usual, nil, "£10.00 for the night of 14 January"},
		"a deposit":        {deposit, nil, "a deposit of £50.00."},
		"sharers' deposit": {deposit, sharers, "one deposit for everyone"},
		"sharers' rent":    {usual, sharers, "for the whole room"},
	} {
		t.Run(name, func(t *testing.T) {
			b := m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, 7)}
			b.Fold.Facts.People = c.guests
			expect.Contains(t, strings.Join(payment.Of(statements(t, c.fact), &b, nil).Summary(), " "), c.want)
		})
	}
	stay := payment.Of(statements(t, usual), &m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, 7)}, nil)
	expect.Contains(t, stay.ForReader(true)[0], "pays you")
	expect.Contains(t, stay.ForReader(false)[0], "pays the host")
	expect.Lacks(t, strings.Join(stay.Summary(), " "), "deposit")
	expect.Contains(t, payment.Stay{}.ForReader(true)[0], "not yet recorded")
}

func TestADefaultInWords(t *testing.T) {
	for want, terms := range map[string]m.PaymentTerms{
		"No default has been set":                {},
		"pays for the whole stay":                trustPays(0),
		"first 28 nights. After that, the guest": trustPays(28),
		"pays the trust every week":              {Payer: m.PayerGuest, ViaTrust: true, When: payment.FrequencyOf("weekly")},
	} {
		expect.Contains(t, payment.DescribeDefault(m.PaymentDefaultSet{From: first, Terms: terms}), want)
	}
}

func TestAHostIsOnlyToldOfARealChangeOfPayer(t *testing.T) {
	guest, b := m.PaymentTerms{Payer: m.PayerGuest}, booking(1, m.StateConfirmed, first, 7)
	for name, c := range map[string]struct {
		was, now m.PaymentTerms
		changed  bool
	}{
		"the first payer":    {m.PaymentTerms{}, guest, false},
		"another payer":      {trustPays(0), guest, true},
		"only when they pay": {guest, m.PaymentTerms{Payer: m.PayerGuest, When: m.WeeklyInAdvance}, false},
	} {
		t.Run(name, func(t *testing.T) {
			facts := statements(t, &m.PaymentSet{Booking: b.Booking, Terms: c.was}, &m.PaymentSet{Booking: b.Booking, Terms: c.now})
			facts.Entries[1].Clock = m.Clock(first.Time().UnixMilli()) << 16
			expect.Equal(t, !payment.Of(facts, &m.BookingDetail{BookingRow: b}, nil).PayerChanged().IsZero(), c.changed)
		})
	}
}

func TestADefaultNeedsARealDateAndIsSavedOnce(t *testing.T) {
	lead, set := markettest.NewWorld(t).Founder, payment.SetDefault{Org: "RA2", Terms: trustPays(28)}
	lead.Do(set)
	expect.Len(t, lead.Do(set).Refs, 0)
	set.From = m.MaxDate + 1
	_, err := lead.Try(set)
	expect.Equal(t, m.CodeOf(err), m.Invalid)
}
