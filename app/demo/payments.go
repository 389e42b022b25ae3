package demo

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// payments has every trust pay for each person's first four weeks.
func (s *stage) payments() {
	for _, org := range []string{"RA2", "RTK", "RTP", "RXX"} {
		s.on(firstDay+1, 13, func() error {
			terms := core.PaymentTerms{Payer: core.PayerTrust, Nights: 28, When: core.WeeklyInAdvance}
			_, err := s.founder.store.Do(s.ctx, payment.SetDefault{Org: org, Terms: terms})
			return err
		})
		s.on(-1, 16, func() error { return s.payHosts(org) })
	}
}

// payHosts leaves last month to be sent. The latest month before it is exported and paid, and the rest were paid outside Settle.
func (s *stage) payHosts(org string) error {
	store, today := s.founder.store, core.DateOf(s.clock)
	books, err := store.PaymentBooks(s.ctx, org)
	if err != nil {
		return err
	}
	lastMonth := core.DateOf(s.today.Time().AddDate(0, -1, 1-s.today.Time().Day()))
	months, _ := books.Review()
	months = months.Where(func(m payment.MonthProgress) bool { return m.First < lastMonth })
	if len(months) == 0 {
		return nil
	}
	latest := months[len(months)-1].First
	if _, err := store.Do(s.ctx, books.List(latest)); err != nil {
		return err
	}
	month, err := payment.ReadMonth(s.ctx, store, org, latest, today)
	if err != nil {
		return err
	}
	if _, err := store.Do(s.ctx, month.MarkPaid(month.Days.To+9)); err != nil || len(months) == 1 {
		return err
	}
	_, err = store.Do(s.ctx, month.PaidOutside(core.MinDate, latest))
	return err
}
