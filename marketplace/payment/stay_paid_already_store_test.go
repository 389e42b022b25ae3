package payment_test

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
	"settle.example/settle/marketplace/sqlite/storetest"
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
			k := storetest.NewKeptAway(t, core.RoleHost)
			storetest.Do(t, k.Lead, payment.SetDefault{Org: "RXX", Terms: c.was})
			k.BookWithHana()
			k.Clock.RunOn(t, 5, k.Everyone...)
			k.Do(k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From})

			change := payment.Set{Booking: k.WithHana, Terms: c.now}
			warning := storetest.CautionsFor(t, k.Lead, change)
			expect.Contains(t, warning, c.lead)
			expect.Equal(t, warning == "", c.lead == "")
			expect.Equal(t, strings.Contains(warning, "paid for in advance"), c.lead != "")
			forDefault, _, startsLater := strings.Cut(warning, " The change applies to the whole stay.")
			expect.Equal(t, startsLater, c.was == trust || c.was == viaTrust, "rent for those nights goes through finance")
			expect.Equal(t, storetest.CautionsFor(t, k.Lead, payment.SetDefault{Org: "RXX", From: k.Dates.From, Terms: c.now}), forDefault)
			pay := storetest.Must(k.Lead.WhoPays(t.Context(), k.WithHana))
			preview := storetest.Must(phonecall.PreviewCorrection(t.Context(), k.Lead, bookings.CorrectBooking{Booking: k.WithHana, Pays: change}, pay))
			expect.Contains(t, fmt.Sprint(preview.Notes), warning)

			k.Do(k.Lead, change)
			expect.Equal(t, storetest.Must(k.Hana.WhoPays(t.Context(), k.WithHana)).PaidAlreadyForHost() != "", c.host)
			expect.Equal(t, len(rentMonth(k, k.Lead).Checks()) > 0, c.finance)
		})
	}
}

func TestALowerRentSaysWhatHasBeenOverpaid(t *testing.T) {
	k := newPaidStay(t)
	lower := func() (notes, script string) {
		pay := storetest.Must(k.Lead.WhoPays(t.Context(), k.WithHana))
		week := storetest.Must(k.Lead.BookingDetail(t.Context(), k.WithHana)).Week
		preview := storetest.Must(phonecall.PreviewCorrection(t.Context(), k.Lead, bookings.CorrectBooking{Booking: k.WithHana, Week: week - 14_00, Agreed: true}, pay))
		return fmt.Sprint(preview.Notes), payment.InSentences(preview.NewShares()...)
	}
	notes, script := lower()
	expect.Lacks(t, notes+script, "Finance has", "£6")

	k.Do(k.Lead, rentMonth(k, k.Lead).List) // 3 nights
	notes, script = lower()
	expect.Contains(t, notes, "Finance has already been asked to pay £6.00 too much.")
	expect.Contains(t, script, "Overpaid: £6")

	k = newPaidStay(t)
	k.Do(k.Lead, payment.Set{Booking: k.WithHana, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	notes, script = lower()
	expect.Contains(t, notes, "If the guest has paid for the nights so far, they should get £6.00 back.")
	expect.Contains(t, script, "Refund: £6 to your guest")

	k = storetest.NewKeptAway(t, core.RoleHost)
	sharers := []core.ID{k.Guest}
	k.RecordGuest(k.Lead)
	facts := storetest.Must(k.NewHost.RoomDetail(t.Context(), k.NewRoom)).Facts
	facts.Guests = 2
	k.Do(k.NewHost, rooms.ChangeRoom{Room: k.NewRoom, Facts: facts})
	k.WithHana = k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: append(sharers, k.Guest), Dates: k.Dates})
	k.Do(k.NewHost, bookings.AcceptBooking{Booking: k.WithHana})
	k.Do(k.Lead, bookings.ConfirmBooking{Booking: k.WithHana})
	k.Clock.RunOn(t, 4, k.Everyone...)
	k.Do(k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From})
	k.Do(k.Lead, payment.Set{Booking: k.WithHana, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	notes, script = lower()
	expect.Contains(t, notes, "If the guests have paid for the nights so far, they should get £6.00 back in total.")
	expect.Contains(t, script, "Refund: £6 in total to your guests")
}
