package payments_test

import (
	"testing"

	"settle.example/settle/app/screen/payments"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestOneHostOfAStayEnteredLateCanBeMarkedAsPaidOutside(t *testing.T) {
	s := smallscheme.New(t)
	s.Do(s.Founder, payment.SetDefault{Org: s.Founder.Org, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	nights := core.Range{From: s.Today() - 18, To: s.Today() + 10} // 14 are in December
	for host, guest := range map[string]string{"Ruth Adams": "Maria", "Omar Shah": "Anju"} {
		s.Do(s.Founder, bookings.BookCurrentStay{Room: s.Room(s.Member(host)), Arrivals: []core.ID{s.Guest(guest, -18)}, Nights: nights})
	}
	toPay := func() map[string]core.Pence {
		month, err := payment.ReadMonth(t.Context(), s.Founder, s.Founder.Org, nights.From, s.Today())
		expect.NoError(t, err)
		owed := map[string]core.Pence{}
		for _, host := range month.Balances() {
			if host.ToPay != 0 {
				owed[host.Name] = host.ToPay
			}
		}
		return owed
	}
	expect.Equal(t, toPay(), map[string]core.Pence{"Ruth Adams": 22000, "Omar Shah": 22000})

	d := s.Desk(s.Founder)
	d.Put(payments.New(d, s.Founder.Store, ui.To(ui.PagePayments)))
	uitest.Wants(t, d.Page(), "View December 2026") // only on the list of months
	uitest.Press(t, d, "Paid outside Settle")
	uitest.Choose(t, d, "Only Ruth Adams, for December 2026 (£220.00)")
	uitest.Answer(t, d, "Mark as paid")
	expect.Equal(t, toPay(), map[string]core.Pence{"Omar Shah": 22000})

	d.Put(payments.New(d, s.Founder.Store, ui.To(ui.PagePayments).Set("month", "2026-12")))
	uitest.Wants(t, d.Page(), "To pay: £220.00", "Export December 2026")
	uitest.Lacks(t, d.Page(), "adjusted")
}
