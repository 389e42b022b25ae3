package payment_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/payment"
)

func statements(t *testing.T, facts ...core.Fact) bookings.PaymentFacts {
	t.Helper()
	all, err := source{facts: facts}.PaymentFacts(t.Context(), "RA2")
	expect.NoError(t, err)
	all.OrgName = "The trust"
	return all
}

func TestASummarySaysWhoPaysAndAnyDeposit(t *testing.T) {
	usual := &core.PaymentDefaultSet{From: first, Terms: trustPays(1)}
	deposit := &core.PaymentSet{Booking: core.ID{1}, Terms: trustPays(0), Deposit: 5000}
	sharers := []core.ID{{8}, {9}}
	for name, c := range map[string]struct {
		fact   core.Fact
		guests []core.ID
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
			b := bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 7)}
			b.Fold.Facts.People = c.guests
			expect.Contains(t, strings.Join(payment.StayOf(statements(t, c.fact), &b, nil).Summary(), " "), c.want)
		})
	}
	stay := payment.StayOf(statements(t, usual), &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 7)}, nil)
	expect.Contains(t, stay.ForReader(true)[0], "pays you")
	expect.Contains(t, stay.ForReader(false)[0], "pays the host")
	expect.Lacks(t, strings.Join(stay.Summary(), " "), "deposit")
	expect.Contains(t, payment.Stay{}.ForReader(true)[0], "not yet recorded")
}

func TestADefaultInWords(t *testing.T) {
	for want, terms := range map[string]core.PaymentTerms{
		"No default has been set":                {},
		"pays for the whole stay":                trustPays(0),
		"first 28 nights. After that, the guest": trustPays(28),
		"pays the trust every week":              {Payer: core.PayerGuest, ViaTrust: true, When: payment.FrequencyOf("weekly")},
	} {
		expect.Contains(t, payment.DescribeDefault(core.PaymentDefaultSet{From: first, Terms: terms}), want)
	}
}

func TestAHostIsOnlyToldOfARealChangeOfPayer(t *testing.T) {
	guest, b := core.PaymentTerms{Payer: core.PayerGuest}, booking(1, core.StateConfirmed, first, 7)
	for name, c := range map[string]struct {
		was, now core.PaymentTerms
		changed  bool
	}{
		"the first payer":    {core.PaymentTerms{}, guest, false},
		"another payer":      {trustPays(0), guest, true},
		"only when they pay": {guest, core.PaymentTerms{Payer: core.PayerGuest, When: core.WeeklyInAdvance}, false},
	} {
		t.Run(name, func(t *testing.T) {
			facts := statements(t, &core.PaymentSet{Booking: b.Booking, Terms: c.was}, &core.PaymentSet{Booking: b.Booking, Terms: c.now})
			facts.Entries[1].Clock = core.Clock(first.Time().UnixMilli()) << 16
			expect.Equal(t, !payment.StayOf(facts, &bookings.BookingDetail{BookingRow: b}, nil).PayerChanged().IsZero(), c.changed)
		})
	}
}

func TestADefaultNeedsARealDateAndIsSavedOnce(t *testing.T) {
	lead, set := markettest.NewWorld(t).Founder, payment.SetDefault{Org: "RA2", Terms: trustPays(28)}
	lead.Do(set)
	expect.Len(t, lead.Do(set).Refs, 0)
	set.From = core.MaxDate + 1
	_, err := lead.Try(set)
	expect.Equal(t, core.CodeOf(err), core.Invalid)
}
