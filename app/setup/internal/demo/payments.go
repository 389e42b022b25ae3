package demo

import (
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// payments has the founder's trust pay for each person's first four weeks.
func (s *stage) payments() {
	s.on(firstDay+1, 13, func() error {
		terms := marketplace.PaymentTerms{Payer: marketplace.PayerTrust, Nights: 28, When: marketplace.WeeklyInAdvance}
		_, err := s.founder.store.Do(s.ctx, payment.SetDefault{Org: "RA2", Terms: terms})
		return err
	})
}
