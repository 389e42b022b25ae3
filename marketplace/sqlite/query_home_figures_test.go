package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// The date stays the same throughout, because a new day is always compared afresh.
func TestHomeKeepsUpWithExportedRentDuringADay(t *testing.T) {
	k := storetest.NewLedByHana(t)
	k.Clock.RunOn(t, 3, k.Everyone...)
	k.Do(k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From})
	k.Do(k.Lead, payment.SetDefault{Org: "RXX", From: k.Dates.From, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}})
	k.Clock.RunOn(t, 3, k.Everyone...)
	export := func() {
		storetest.Must(k.Lead.Do(t.Context(), storetest.Must(k.Lead.PaymentBooks(t.Context(), "RXX")).List(k.Dates.From)))
	}
	warned := func() bool { return k.HasTask(k.Lead, "exported_rent_changed") }
	addArrival := func() {
		facts := core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(k.Clock.Time.AddDate(0, 0, 30)), Nights: 28}
		k.Do(k.Lead, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Adaeze"}})
	}
	export()
	expect.Equal(t, warned(), false)

	k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From + 1})
	addArrival()
	expect.Equal(t, warned(), true, "an unrelated change must not hide the departure")
	addArrival()
	expect.Equal(t, warned(), true)

	export()
	expect.Equal(t, warned(), false)
}
