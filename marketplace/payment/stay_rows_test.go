package payment_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func stayOnTerms(b *bookings.BookingDetail, terms core.PaymentTerms) payment.Stay {
	set := &core.Entry{Fact: &core.PaymentSet{Booking: b.Booking, Terms: terms}}
	return payment.StayOf(bookings.PaymentFacts{Entries: []*core.Entry{set}}, b, nil)
}

func TestRowsSayWhoPaysAndWhen(t *testing.T) {
	const whole, finance = "£420 for 42 nights from 14 January", "|We send this to finance after each month ends."
	viaTrust := core.PaymentTerms{Payer: core.PayerGuest, When: core.WeeklyInAdvance, ViaTrust: true}
	for _, c := range []struct {
		terms core.PaymentTerms
		to    payment.Reader
		want  string
	}{
		{core.PaymentTerms{}, payment.ToHost, "Who pays: Not recorded yet|"},
		{trustPays(0), payment.ToGuest, "Your trust pays: " + whole + "|"},
		{core.PaymentTerms{Payer: core.PayerGuest}, payment.ToStaff, "Guest pays: " + whole + ", on dates to be agreed|"},
		{viaTrust, payment.ToHost, "Guest pays through the trust: " + whole + finance},
		{viaTrust, payment.ToGuest, "You pay your trust: " + whole + ", at £70 a week in advance|The trust then pays your host."},
		{
			core.PaymentTerms{Payer: core.PayerTrust, Nights: 28, When: core.MonthlyInAdvance},
			payment.ToHost,
			"Trust pays: £280 for 28 nights from 14 January" + finance + "|Guest pays: £140 for 14 nights from 11 February, in one payment in advance|",
		},
	} {
		var got []string
		for _, row := range stayOnTerms(&bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 42)}, c.terms).Rows(c.to).Payers() {
			got = append(got, row.String(), row.Note)
		}
		expect.Equal(t, strings.Join(got, "|"), c.want)
	}
}

func TestAGuestInAnOrganisationsRoomIsToldWhoToPay(t *testing.T) {
	for _, c := range []struct {
		provider        string
		via             bool
		label, sentence string
	}{
		{"Royal Surrey", false, "You pay Royal Surrey", "The guest pays Royal Surrey £"},
		{"Royal Surrey", true, "You pay Royal Surrey", "Royal Surrey pays £280"},
		{"the university", false, "You pay the university", "The guest pays the university £"},
		{"the university", true, "You pay Royal Surrey", "The trust then pays the university."},
	} {
		b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 42), Provider: c.provider}
		set := &core.Entry{Fact: &core.PaymentSet{Booking: b.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28, ViaTrust: c.via}}}
		stay := payment.StayOf(bookings.PaymentFacts{OrgName: "Royal Surrey", Entries: []*core.Entry{set}}, b, nil)
		row, agreement := stay.Rows(payment.ToGuest).Guest, strings.Join(stay.ForAgreement().Sentences, " ")
		expect.Equal(t, row.Label, c.label)
		expect.Equal(t, row.Note, "Ask your recruitment lead how to pay.")
		expect.Contains(t, agreement, c.sentence)
		expect.Lacks(t, agreement+stay.Rows(payment.ToStaff).Guest.Note, "host")
	}
}

func TestAPostponedStayHasTheDefaultOfItsNewFirstNight(t *testing.T) {
	b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28), Fold: core.Booking{Week: 7000}}
	facts := bookings.PaymentFacts{Entries: []*core.Entry{
		{Fact: &core.PaymentDefaultSet{From: first, Terms: trustPays(28)}},
		{Fact: &core.PaymentDefaultSet{From: first + 7, Terms: trustPays(7)}},
	}}
	later := payment.StayOf(facts, b, nil).Corrected(&b.Fold, core.Range{From: first + 7, To: first + 35}, nil)
	expect.Equal(t, later.Rows(payment.ToHost).Trust.Value, "£70")
}

func TestRowsFollowALateArrivalANewRentAndASharerWhoLeaves(t *testing.T) {
	b := &bookings.BookingDetail{BookingRow: booking(1, core.StateArrived, first-1, 29)}
	b.ArrivedOn, b.Fold.Included = first, core.IncludesBills
	b.Fold.Earlier = []core.EarlierRent{{Until: first + 7, Week: 6350}}
	terms := core.PaymentTerms{Payer: core.PayerGuest, When: core.WeeklyInAdvance}
	rows := stayOnTerms(b, terms).Rows(payment.ToStaff)
	expect.Equal(t, rows.Arrives.String(), "Arrived: Thursday 14 January 2027")
	expect.Equal(t, rows.Rent.String(), "Rent: £63.50 a week including bills, then £70 a week from 21 January")
	expect.Equal(t, rows.Total.String(), "Total: £273.50 for 28 nights")
	expect.Contains(t, rows.Guest.Detail, "split into payments every week")

	b.Fold.Facts.People, b.Fold.GuestsLeft = []core.ID{{9}, {8}}, []core.GuestLeft{{Arrival: core.ID{8}, On: first + 7}}
	rows = stayOnTerms(b, terms).For(core.ID{8}).Rows(payment.ToGuest)
	expect.Equal(t, rows.Leaves.String(), "Leaves: Thursday 21 January 2027")
	expect.Equal(t, rows.Total.String(), "Your part: £31.75 for 7 nights")
}

func TestLeavingEarlyNamesWhatWasDueInAdvance(t *testing.T) {
	for _, c := range []struct {
		when           core.Frequency
		booked, stayed core.Date
		want           string
	}{
		{core.WeeklyInAdvance, 42, 4, "£70 was due in advance, which is £30 more"},
		{core.WeeklyInAdvance, 10, 8, "£100 was due in advance, which is £20 more"},
		{core.MonthlyInAdvance, 42, 4, "About £310 was due in advance, which is £270 more"},
		{core.WeeklyInAdvance, 42, 14, ""},
		{core.WeeklyInAdvance, 10, 10, ""},
		{core.MonthlyInArrears, 42, 4, ""},
	} {
		b := &bookings.BookingDetail{BookingRow: booking(1, core.StateEndedEarly, first, 1)}
		b.Dates.To, b.ArrivedOn, b.LeftOn = first+c.booked, first, first+c.stayed
		stay := stayOnTerms(b, core.PaymentTerms{Payer: core.PayerGuest, When: c.when})
		row := stay.Rows(payment.ToHost).Guest
		expect.Contains(t, stay.Summary()[0], c.want)
		due, _, _ := strings.Cut(row.Note, ".")
		expect.Equal(t, due, c.want)
		if c.want != "" {
			expect.Lacks(t, row.Detail, "in advance")
		}
	}
}
