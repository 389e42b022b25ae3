package payments

import (
	"context"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

const paidOutsideAdvice = "If a host has already been paid for this month, select “Paid outside Settle” before you export."

// askPaidOutside offers the hosts of the month on show or, in the list of months, of the latest that was never sent.
func (s *screen) askPaidOutside() {
	m, today := s.got.month, core.DateOf(s.desk.Now())
	if m.Progress().NewToFinance() {
		s.askWhatWasPaid(m)
		return
	}
	months := m.Months.NeverSent()
	ui.LoadOrFail(s.desk, &s.checking, func(ctx context.Context) (*payment.Month, error) {
		return payment.ReadMonth(ctx, s.data, m.Org, months[len(months)-1].First, today)
	}, s.askWhatWasPaid)
}

func (s *screen) askWhatWasPaid(m *payment.Month) {
	var which answers
	offer := func(label string, months payment.Months) {
		which.add("Every host, for "+label+" ("+months.NotSent().String()+")", func(core.Date) command.Command {
			return m.PaidOutside(months[0].First, months[len(months)-1].First)
		})
	}
	months := m.Months.NeverSent()
	for i, month := range slices.Backward(months) {
		if i > 0 {
			offer(month.Name()+" and all earlier months", months[:i+1])
		}
		offer(month.Name()+" only", months[i:i+1])
	}
	hosts := m.Balances().Where(func(b payment.Balance) bool { return b.ToPay > 0 })
	for _, host := range hosts {
		label := "Only " + nameOf(host, hosts) + ", for " + m.Name() + " (" + host.ToPay.String() + ")"
		which.add(label, func(core.Date) command.Command { return m.HostPaidOutside(host.Payee) })
	}
	s.askToMark(marking{
		title: "Paid outside Settle", as: "paid", question: "What has been paid?", answers: which,
		about: "Use this if hosts have already been paid without a list from Settle. Hosts will see this rent as paid. " +
			"It does not affect months that you have exported.",
	})
}
