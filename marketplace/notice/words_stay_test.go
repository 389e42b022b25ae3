package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

func paidBy(payer core.Payer, nights int) edit {
	return func(a *notice.Agreement) {
		terms := &core.Entry{Fact: &core.PaymentSet{Terms: core.PaymentTerms{Payer: payer, Nights: nights, When: core.WeeklyInAdvance}}}
		booking := &bookings.BookingDetail{BookingRow: bookings.BookingRow{State: core.StateConfirmed, Dates: a.Dates, Week: a.Week}}
		booking.Fold.Dues = []core.Due{{At: a.Lands, Kept: a.FirstNight.Kept}}
		a.Stay = new(payment.StayOf(bookings.PaymentFacts{Entries: []*core.Entry{terms}}, booking, nil))
		a.OnlyRoom = true
	}
}

func TestARequestOpensWithTheQuestionAndTheFigures(t *testing.T) {
	expect.Contains(t, emailText(newest(edited(request(), paidBy(core.PayerTrust, 14)))), `for 28 nights?

Arrives: Wednesday 7 July 2027
Leaves: Wednesday 4 August 2027
Rent: £95 a week
Total: £380 for 28 nights
Trust pays: £190 for 14 nights from 7 July
We send this to finance after each month ends.
Guest pays: £190 for 14 nights from 21 July, at £95 a week in advance
They pay you directly.

Please reply “yes” or “no” by Tuesday 8 June, 10:02.
`)
}

func TestAChangeGivesTheNewTotalAndWhoPaysIt(t *testing.T) {
	longer := request().Dates
	longer.To += 7
	n := newest(edited(request(), noRelay, paidBy(core.PayerTrust, 28), proposal(notice.Change{Dates: longer, Week: 9500, Asked: asked})))
	for _, text := range []string{emailText(n), n.ToPassOn()} {
		expect.Contains(t, text, "New total: £475 for 35 nights (was £380)")
		expect.Contains(t, text, "Guest pays: £95 for 7 nights from 4 August")
		expect.Lacks(t, text, "New rent")
	}
}

func TestAConfirmationSaysWhoIsComingAndWhatToDo(t *testing.T) {
	tenant := func(a *notice.Agreement) { a.Tenancy = "Get advice." }
	phrases{
		"a host":         {[]edit{expectsAda}, "Ada Guest is coming on Wednesday 7 July."},
		"a later flight": {[]edit{expectsAda, func(a *notice.Agreement) { a.Lands += 48 * hour }}, "Guest’s name: Ada Guest"},
		"the trust pays": {[]edit{expectsAda, paidBy(core.PayerTrust, 0)}, "1. Ask us for your guest’s number and arrival time. Also ask how to give finance"},
		"a tenant":       {[]edit{expectsAda, tenant}, "Take no rent until you have both signed"},
		"a driver":       {[]edit{expectsAda, pickup}, "You are meeting Ada Guest on Thursday 17 June."},
	}.check(t, emailText)
	expect.Lacks(t, emailText(newest(edited(request(), expectsAda, paidBy(core.PayerGuest, 0)))), "finance")
	expect.Lacks(t, emailText(newest(edited(request(), stage(notice.Cancelled), paidBy(core.PayerTrust, 0)))), "£")
}

func TestAGreetingOnlyShortensAPlainName(t *testing.T) {
	for name, want := range map[string]string{
		"Siân Rees": "Siân", "Dr Rees": "Dr Rees", "REES Siân": "REES Siân", "Rees, Siân": "Rees, Siân", "Mary Jane Cruz": "Mary Jane Cruz",
	} {
		expect.Contains(t, emailText(newest(edited(request(), func(a *notice.Agreement) { a.Name = name }))), "Hello "+want+",\n")
	}
}

func TestAGuestWhoseDatesAreKeptDoesNotArriveBeforeSheLands(t *testing.T) {
	text := emailText(newest(edited(request(), expectsAda, func(a *notice.Agreement) {
		a.Lands, a.Moved, a.FirstNight = a.Lands+72*hour, asked, bookings.FirstNight{On: a.Dates.From, Kept: true}
	}, paidBy(core.PayerTrust, 0))))
	expect.Contains(t, text, "Booked from: Wednesday 7 July")
	expect.Contains(t, text, "If your guest comes, rent still counts from 7 July.")
	expect.Equal(t, strings.Count(text, "£380"), 1)
	expect.Lacks(t, text, "Arrives")
}
