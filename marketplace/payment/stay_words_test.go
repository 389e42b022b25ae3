package payment_test

import (
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestTheSentencesSayWhoIsPaidHowMuchAndUntilWhen(t *testing.T) {
	facts := regexp.MustCompile(`Surrey|host|£[\d.]+\d|\d+ \w+ 2027`)
	const first4Weeks, last2Weeks = "£280.00, 14 January 2027, 10 February 2027", "£140.00, 11 February 2027, 24 February 2027"
	for name, c := range map[string]struct {
		terms core.PaymentTerms
		want  string
	}{
		"nothing recorded":     {core.PaymentTerms{}, ""},
		"the trust pays":       {trustPays(0), "Surrey, host, £420.00, 14 January 2027, 24 February 2027"},
		"then the guest":       {trustPays(28), "Surrey, host, " + first4Weeks + ", host, " + last2Weeks},
		"then through a trust": {core.PaymentTerms{Payer: core.PayerTrust, Nights: 28, ViaTrust: true}, "Surrey, host, " + first4Weeks + ", Surrey, " + last2Weeks + ", host"},
	} {
		t.Run(name, func(t *testing.T) {
			b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 42)}
			set := &core.Entry{Fact: &core.PaymentSet{Booking: b.Booking, Terms: c.terms}}
			stay := payment.StayOf(bookings.PaymentFacts{OrgName: "Surrey", Entries: []*core.Entry{set}}, b, nil)
			expect.Equal(t, strings.Join(facts.FindAllString(strings.Join(stay.Sentences(), " "), -1), ", "), c.want)
		})
	}
}

func TestANewDefaultReplacesThoseThatStartLater(t *testing.T) {
	var facts bookings.PaymentFacts
	for i, from := range []core.Date{january, march2027, february} {
		facts.Entries = append(facts.Entries, &core.Entry{Fact: &core.PaymentDefaultSet{From: from, Terms: trustPays(i + 1)}})
	}
	expect.Len(t, payment.Defaults(facts), 2)
	expect.Equal(t, payment.DefaultOn(facts, february-1).Terms, trustPays(1))
	expect.Equal(t, payment.DefaultOn(facts, march2027).Terms, trustPays(3))
	expect.Equal(t, payment.ReplacedDefaults(facts, january), []core.Date{february})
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

func TestOnlyAStayOfSeveralPeriodsIsSplit(t *testing.T) {
	from := core.NewDate(2027, 1, 20)
	for _, c := range []struct {
		when   core.Frequency
		nights core.Date
		want   string
	}{
		{core.WeeklyInAdvance, 7, "one payment"},
		{core.WeeklyInAdvance, 8, "split"},
		{core.MonthlyInAdvance, 28, "one payment"},
		{core.MonthlyInAdvance, 40, "split"},
		{core.MonthlyInArrears, 12, "one payment"},
		{core.MonthlyInArrears, 13, "split"},
	} {
		b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, from, c.nights)}
		set := &core.Entry{Fact: &core.PaymentSet{Booking: b.Booking, Terms: core.PaymentTerms{Payer: core.PayerGuest, When: c.when}}}
		stay := payment.StayOf(bookings.PaymentFacts{Entries: []*core.Entry{set}}, b, nil)
		expect.Contains(t, strings.Join(stay.Sentences(), " "), c.want)
	}
}
