package main

import (
	"settle.example/settle/internal/rentpaid"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// payment returns the command that the flags ask for, or nil.
func (c *owedCmd) payment(m *payment.Month) marketplace.Command {
	switch {
	case c.AndEarlier && !c.PaidOutside:
		return m.MarkPaidWithEarlier(c.Paid)
	case c.AndEarlier:
		return m.PaidOutside(marketplace.MinDate, m.Days.From)
	case c.PaidOutside:
		return m.PaidOutside(m.Days.From, m.Days.From)
	case c.Unpaid || !c.Paid.IsZero():
		return m.MarkPaid(c.Paid)
	}
	return nil
}

type owedMonthOut struct {
	Month   string            `json:"month"`
	State   rentpaid.State    `json:"state"`
	On      marketplace.Date  `json:"on,omitzero"`
	NotSent marketplace.Pence `json:"not_sent_pence"`
	Sent    marketplace.Pence `json:"sent_pence"`
	Paid    marketplace.Pence `json:"paid_pence"`
	Twice   bool              `json:"exported_twice,omitempty"`
}

func printMonths(e *env, m *payment.Month) error {
	if len(m.Months) == 0 && m.List.Refusal() != nil {
		return m.List.Refusal()
	}
	var months []owedMonthOut
	var rows [][]string
	for _, each := range m.Months {
		months = append(months, owedMonthOut{each.First.Time().Format("2006-01"), each.State, each.On, each.NotSent, each.Sent, each.Paid, each.Twice})
		rows = append(rows, []string{each.Name(), each.Status(), each.NotSent.String(), each.Sent.String(), each.Paid.String()})
	}
	return e.answer(list(months), func(p *paper) {
		if len(rows) == 0 {
			p.f("There are no months to show for %s.\n", line(m.Trust))
			return
		}
		table(p, "MONTH|STATUS|NOT SENT|SENT, NOT PAID|PAID", rows)
	})
}
