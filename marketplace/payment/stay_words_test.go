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
	for i, from := range []core.Date{january, theMarch, february} {
		facts.Entries = append(facts.Entries, &core.Entry{Fact: &core.PaymentDefaultSet{From: from, Terms: trustPays(i + 1)}})
	}
	expect.Len(t, payment.Defaults(facts), 2)
	expect.Equal(t, payment.DefaultOn(facts, february-1).Terms, trustPays(1))
	expect.Equal(t, payment.DefaultOn(facts, theMarch).Terms, trustPays(3))
	expect.Equal(t, payment.ReplacedDefaults(facts, january), []core.Date{february})
}
