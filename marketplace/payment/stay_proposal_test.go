package payment_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestAnExtensionSaysWhoWouldPayForIt(t *testing.T) {
	stay := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}
	stay.Fold = core.Booking{Dates: stay.Dates, Week: stay.Week}
	change := &core.BookingChange{Facts: core.ChangeProposed{Dates: core.Range{From: first, To: first + 38}, Week: stay.Week}}
	for want, terms := range map[string]core.PaymentTerms{
		"":                                      {},
		"from the trust":                        trustPays(0),
		"from the guest, who pays you directly": trustPays(28),
		"from the guest, through the trust":     {Payer: core.PayerGuest, ViaTrust: true},
		"(£20 from the trust and £80 from the guest, who pays you directly)": trustPays(30),
	} {
		proposal := stayOnTerms(stay, terms).After(&stay.Fold, change, first, payment.ToHost)
		expect.Equal(t, proposal.Extra, payment.Row{Label: "Extra rent", Value: "£100", Detail: want})
		expect.Equal(t, payment.InSentences(proposal.Changed...),
			"New leaving date: Sunday 21 February 2027 (was Thursday 11 February 2027). New total: £380 for 38 nights (was £280).")
	}
	change.Facts.Dates.To = first + 21
	expect.Equal(t, stayOnTerms(stay, trustPays(0)).After(&stay.Fold, change, first, payment.ToHost).Extra, payment.Row{})
}

func TestAChangeStartsFromOneThatWaitsForTheCalendar(t *testing.T) {
	stay := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}
	until := func(nights core.Date) core.ChangeProposed {
		return core.ChangeProposed{Dates: core.Range{From: first, To: first + nights}, Week: stay.Week}
	}
	stay.Fold = core.Booking{Dates: stay.Dates, Week: stay.Week, Changes: []core.BookingChange{{State: core.ChangeAgreed, Facts: until(35)}}}
	proposal := stayOnTerms(stay, trustPays(0)).After(&stay.Fold, &core.BookingChange{Facts: until(42)}, first, payment.ToHost)
	expect.Equal(t, proposal.Total.String(), "New total: £420 for 42 nights (was £350)")
}

func TestAProposalInBriefSaysWhoPays(t *testing.T) {
	b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}
	b.Fold = core.Booking{Dates: b.Dates, Week: b.Week}
	change := &core.BookingChange{Facts: core.ChangeProposed{Dates: nightsFrom(first, 35), Week: b.Week}}
	var got []string
	for _, row := range stayOnTerms(b, trustPays(28)).After(&b.Fold, change, first, payment.ToHost).InBrief() {
		got = append(got, row.Label+": "+row.Value)
	}
	expect.Equal(t, got, []string{
		"New leaving date: Thursday 18 February 2027", "New total: £350", "Extra rent: £70",
	})
}
