package sqlite_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

func TestEveryoneIsWarnedWhenPastNightsChangePayer(t *testing.T) {
	trust, guest := core.PaymentTerms{Payer: core.PayerTrust}, core.PaymentTerms{Payer: core.PayerGuest}
	firstNight, viaTrust := core.PaymentTerms{Payer: core.PayerTrust, Nights: 1}, core.PaymentTerms{Payer: core.PayerGuest, ViaTrust: true}
	for name, c := range map[string]struct {
		was, now      core.PaymentTerms
		lead          string
		host, finance bool
	}{
		"more paid nights":      {firstNight, trust, " for 3 nights from ", true, true},
		"fewer paid nights":     {trust, firstNight, "The trust may already have paid the host", true, false},
		"now through the trust": {guest, viaTrust, "The guest may already have paid the host", true, true},
		"paid to the trust":     {viaTrust, trust, "The guest may already have paid the trust", false, true},
		"only future nights":    {core.PaymentTerms{Payer: core.PayerTrust, Nights: 4}, trust, "", false, false},
		"the first payer":       {core.PaymentTerms{}, trust, "", false, false},
	} {
		t.Run(name, func(t *testing.T) {
			k := newKeeping(t, core.RoleHost)
			do(t, k.lead, payment.SetDefault{Org: "RXX", Terms: c.was})
			k.hosts()
			k.c.runOn(t, 5, k.everyone...)
			k.do(k.lead, bookings.MarkArrived{Booking: k.own, On: k.dates.From})

			change := payment.Set{Booking: k.own, Terms: c.now}
			warning := cautionsFor(t, k.lead, change)
			expect.Contains(t, warning, c.lead)
			expect.Equal(t, warning == "", c.lead == "")
			expect.Equal(t, strings.Contains(warning, "paid for in advance"), c.lead != "")
			forDefault, _, startsLater := strings.Cut(warning, " The change applies to the whole stay.")
			expect.Equal(t, startsLater, c.was == trust || c.was == viaTrust, "rent for those nights goes through finance")
			expect.Equal(t, cautionsFor(t, k.lead, payment.SetDefault{Org: "RXX", From: k.dates.From, Terms: c.now}), forDefault)
			pay := sure(k.lead.WhoPays(t.Context(), k.own))
			preview := sure(phonecall.PreviewCorrection(t.Context(), k.lead, bookings.CorrectBooking{Booking: k.own, Pays: change}, pay))
			expect.Contains(t, fmt.Sprint(preview.Notes), warning)

			k.do(k.lead, change)
			expect.Equal(t, sure(k.hana.WhoPays(t.Context(), k.own)).PaidAlreadyForHost() != "", c.host)
			expect.Equal(t, len(k.rentMonth(k.lead).Checks()) > 0, c.finance)
		})
	}
}

func TestALowerRentSaysWhatHasBeenOverpaid(t *testing.T) {
	k := newPaidStay(t)
	lower := func() (notes, script string) {
		pay := sure(k.lead.WhoPays(t.Context(), k.own))
		week := sure(k.lead.BookingDetail(t.Context(), k.own)).Week
		preview := sure(phonecall.PreviewCorrection(t.Context(), k.lead, bookings.CorrectBooking{Booking: k.own, Week: week - 14_00, Agreed: true}, pay))
		return fmt.Sprint(preview.Notes), payment.InSentences(preview.NewShares()...)
	}
	notes, script := lower()
	expect.Lacks(t, notes+script, "Finance has", "£6")

	k.do(k.lead, k.rentMonth(k.lead).List) // 3 nights
	notes, script = lower()
	expect.Contains(t, notes, "Finance has already been asked to pay £6.00 too much.")
	expect.Contains(t, script, "Overpaid: £6")

	k = newPaidStay(t)
	k.do(k.lead, payment.Set{Booking: k.own, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	notes, script = lower()
	expect.Contains(t, notes, "If the guest has paid for the nights so far, they should get £6.00 back.")
	expect.Contains(t, script, "Refund: £6 to your guest")

	k = newKeeping(t, core.RoleHost)
	sharers := []core.ID{k.guest}
	k.enter(k.lead)
	facts := sure(k.newHost.RoomDetail(t.Context(), k.newRoom)).Facts
	facts.Guests = 2
	k.do(k.newHost, rooms.ChangeRoom{Room: k.newRoom, Facts: facts})
	k.own = k.do(k.lead, bookings.RequestBooking{Room: k.newRoom, Arrivals: append(sharers, k.guest), Dates: k.dates})
	k.do(k.newHost, bookings.AcceptBooking{Booking: k.own})
	k.do(k.lead, bookings.ConfirmBooking{Booking: k.own})
	k.c.runOn(t, 4, k.everyone...)
	k.do(k.lead, bookings.MarkArrived{Booking: k.own, On: k.dates.From})
	k.do(k.lead, payment.Set{Booking: k.own, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	notes, script = lower()
	expect.Contains(t, notes, "If the guests have paid for the nights so far, they should get £6.00 back in total.")
	expect.Contains(t, script, "Refund: £6 in total to your guests")
}
