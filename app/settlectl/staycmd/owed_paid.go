package staycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
)

// mark records or undoes a payment, and prints the months.
func (c *OwedCmd) mark(e *cli.Env, s *sqlite.Store, m *payment.Month) error {
	command, err := c.payment(m)
	if err != nil {
		return err
	}
	if _, err := e.Do(s, command); err != nil {
		return err
	}
	if m, err = payment.ReadMonth(e.Ctx, s, m.Org, m.Days.From, core.DateOf(e.Time())); err != nil {
		return err
	}
	return printMonths(e, m)
}

// payment returns the command that the flags ask for.
func (c *OwedCmd) payment(m *payment.Month) (command.Command, error) {
	var earlier payment.Months
	switch {
	case c.PaidOutside && c.Host != nil:
		host, err := m.FindHost(*c.Host)
		return m.HostPaidOutside(host.Payee), err
	case c.PaidOutside && c.AndEarlier:
		return m.PaidOutside(core.MinDate, m.Days.From), nil
	case c.PaidOutside:
		return m.PaidOutside(m.Days.From, m.Days.From), nil
	case c.Net:
		host, err := m.FindPayee(*c.Host)
		return payment.MarkNet{Account: m.Months.Accounts()[host.Payee], Org: m.Org, Name: host.Name, On: c.Paid}, err
	case c.Host != nil:
		host, err := m.FindPayee(*c.Host)
		return m.MarkPayee(host, c.Paid), err
	case c.AndEarlier:
		earlier = m.EarlierUnpaid()
	}
	var except []payment.Payee
	for _, typed := range c.Except {
		host, err := m.FindPayee(typed)
		if err != nil {
			return nil, err
		}
		except = append(except, host.Payee)
	}
	return m.MarkPaidExcept(c.Paid, earlier, except...), nil
}

type toPayOut struct {
	Paid      core.Pence `json:"paid_pence"`
	ToPay     core.Pence `json:"to_pay_pence"`
	ToRecover core.Pence `json:"to_recover_pence"`
}

func toPayOf(s payment.Sums) toPayOut { return toPayOut{s.Paid, s.ToPay, s.ToRecover} }

type payeeOut struct {
	Host      string `json:"host"`
	Reference string `json:"payee_reference"`
	toPayOut
}

func payeesOf(balances payment.Balances) (all []payeeOut) {
	for _, b := range balances {
		all = append(all, payeeOut{b.Name, b.Reference(), toPayOf(b.Sums)})
	}
	return cli.OrEmpty(all)
}

func printToPay(p *cli.Paper, balances payment.Balances) {
	var rows [][]string
	for _, b := range append(balances, payment.Balance{Name: "All hosts", Sums: balances.Total()}) {
		rows = append(rows, []string{b.Name, b.Reference(), b.ToPay.String(), b.Paid.String(), b.ToRecover.String()})
	}
	cli.Table(p, "HOST|PAYEE REFERENCE|TO PAY|ALREADY PAID|TO RECOVER", rows)
	p.Printf("\n")
}

type owedMonthOut struct {
	Month   string        `json:"month"`
	State   payment.State `json:"state"`
	On      core.Date     `json:"on,omitzero"`
	NotSent core.Pence    `json:"not_sent_pence"`
	Sent    core.Pence    `json:"sent_pence"`
	toPayOut
	Twice   bool   `json:"exported_twice,omitempty"`
	NoPayer int    `json:"stays_without_payer,omitempty"`
	Year    string `json:"financial_year"`
}

func printMonths(e *cli.Env, m *payment.Month) error {
	if len(m.Months) == 0 && m.List.Refusal() != nil {
		return m.List.Refusal()
	}
	if words := m.UncheckedMonths(); words != "" {
		e.Say("%s", words)
	}
	var months []owedMonthOut
	var rows [][]string
	for _, each := range m.Months {
		sum := each.Balances.Total()
		state, on := each.State, each.On
		if each.OnlyToRecover() { // or a script would mark it as paid again
			state, on = payment.Paid, each.PaidOn
		}
		months = append(months, owedMonthOut{
			each.First.Time().Format("2006-01"), state, on, each.NotSent, sum.ToPay, toPayOf(sum),
			each.Twice, each.NoPayer, each.FinancialYear(),
		})
		rows = append(rows, []string{each.Name(), each.Status(), each.NotSent.String(), sum.ToPay.String(), each.Paid.String()})
	}
	return e.Answer(cli.OrEmpty(months), func(p *cli.Paper) {
		if len(rows) == 0 {
			p.Printf("There are no months to show for %s.\n", cli.OneLine(m.Trust))
			return
		}
		cli.Table(p, "MONTH|STATUS|NOT SENT|SENT, NOT PAID|PAID", rows)
		for _, total := range m.Months.YearTotals() {
			p.Printf("%s\n", total)
		}
	})
}
