package pack_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestAGuestWhoPaysNothingIsNotToldOfARentBook(t *testing.T) {
	w := newWorld(t, landing(1, 14, 9))
	_, booking := w.confirmedBed(landing(1, 14, 9).Date())
	expect.Contains(t, text(w.pack()), "rent book")
	w.do(payment.Set{Booking: booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	expect.Lacks(t, text(w.pack()), "rent book")
}
