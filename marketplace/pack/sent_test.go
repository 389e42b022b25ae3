package pack_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestAChangeToWhoPaysOutdatesAPackThatWasSent(t *testing.T) {
	w := newWorld(t, landing(1, 14, 9))
	w.included = core.IncludesBills
	_, booking := w.confirmedBed(landing(1, 14, 9).Date())
	w.do(w.pack().MarkSent())
	outdated := func() bool { _, changed := w.pack().Sent(); return changed != "" }
	expect.Equal(t, []bool{outdated(), slices.Contains(w.gaps(), "payer")}, []bool{false, true})

	w.do(payment.Set{Booking: booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 7}, Deposit: 4500})
	expect.Equal(t, []bool{outdated(), slices.Contains(w.gaps(), "payer"), slices.Contains(w.gaps(), "payment_time")}, []bool{true, false, true})
	for _, amount := range []string{"comes to £360.", "£270 in total", "£45 deposit"} { // the rent, the guest's part and the deposit
		expect.Contains(t, text(w.pack()), amount)
	}
	w.do(w.pack().MarkSent())
	expect.Equal(t, outdated(), false)
}
