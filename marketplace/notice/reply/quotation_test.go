package reply_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// earlierRequest is worded as version 0.6.0 sends it.
const earlierRequest = `Hello Nora Field,

Can a new colleague stay in your room?

Room: Room, GU2
Dates: 25 January 2037 to 22 March 2037 (56 nights)
Rent: £120.00 a week
Who pays: Royal Surrey pays you £480.00 for 28 nights, from 25 January 2037 up to and including 21 February 2037. The guest
pays you £480.00 for 28 nights, from 22 February 2037 up to and including 21 March 2037. This is one payment, made in advance.
Flight lands: 25 January 2037, 07:30 (LHR)
Recruitment lead: Bea Moss, Royal Surrey
Reference: REF

Before the guest moves in, please give us the dates of your gas safety check and alarm tests.

Please answer by 7 January 2037, 09:00. Reply with “yes” or “no”, and a recruitment lead will record your answer. We will
only give the guest your address once you have accepted and we have confirmed the booking.`

func TestAYesMayQuoteTheRequestButTheLeadReadsOneInUnknownWords(t *testing.T) {
	o := newOffice(t)
	a := o.asked[0]
	a.Dates, a.Week = core.Range{From: core.NewDate(2037, 1, 25), To: core.NewDate(2037, 3, 22)}, 12000
	a.Lands, a.Airport = core.InstantOf(time.Date(2037, 1, 25, 7, 30, 0, 0, time.UTC)), "LHR"
	a.RoomTitle, a.OnlyRoom, a.LeadName, a.LeadOrgName = "Room, GU2", true, "Bea Moss", "Royal Surrey"
	terms := &core.Entry{Fact: &core.PaymentSet{Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28, When: core.MonthlyInAdvance}}}
	booking := &bookings.BookingDetail{BookingRow: bookings.BookingRow{Dates: a.Dates, Week: a.Week}}
	a.Stay = new(payment.StayOf(bookings.PaymentFacts{OrgName: "Royal Surrey", Entries: []*core.Entry{terms}}, booking, nil))
	a.Pays = strings.Join(a.Stay.ForReader(true), " ")
	present := notice.Of([]notice.Agreement{*a}, a.Since)[0].Draft(a.Since).Body
	a.AnswerBy += 7200 // their turn has been extended since
	for request, want := range map[string]string{
		present: accepts, strings.Replace(present, "£120", "£130", 1): "For you to decide", earlierRequest: "For you to decide",
	} {
		body := "Yes\n\n-----Original Message-----\nFrom: Settle\n\n" + request
		starts(t, o.preview(o.email(asked, body)), want, body)
	}
}
