package payments_test

import (
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestASecondListAsksWhetherTheFirstWasPaid(t *testing.T) {
	for answer, toPay := range map[string]core.Pence{"Replace the first list": 142_86, "Mark as paid": 42_86} {
		t.Run(answer, func(t *testing.T) {
			s := booked(t).trustPays(7).completed()
			s.export(nights.From)
			s.Do(s.Founder, payment.Set{Booking: s.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
			d, _ := s.open(january.Set("do", "export"))
			expect.Equal(t, d.LastDialog().Title, "Has finance paid the first list?")

			uitest.Answer(t, d, answer)
			if answer == "Mark as paid" {
				uitest.Answer(t, d, "Mark as paid")
				d, _ = s.open(january.Set("do", "export"))
			}
			d.Pick = filepath.Join(t.TempDir(), "rent.xlsx")
			uitest.Answer(t, d, "Choose where to save")
			sent, err := s.month(nights.From).Copy()
			expect.NoError(t, err)
			expect.Equal(t, sent.Balances().Total().ToPay, toPay)
		})
	}
}
