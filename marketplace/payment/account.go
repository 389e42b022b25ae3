package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Account is one payee's held rent and debts across a trust's lists. It is only shown. No list deducts another's debt,
// because finance may have invoiced it, and 2 lists could both deduct it.
type Account struct {
	Payee
	Held, Overpaid Months // each with only this payee's balance

	ToPay, ToRecover, Lowered core.Pence // in those months
}

// Accounts returns the account of each payee who has held rent or a debt.
func (all Months) Accounts() map[Payee]Account {
	accounts := map[Payee]Account{}
	for _, m := range all {
		for _, b := range m.Balances {
			if b.Unsettled() {
				accounts[b.Payee] = accounts[b.Payee].With(m.First, b)
			}
		}
	}
	return accounts
}

// With returns the account with one more month's balance.
func (a Account) With(first core.Date, b Balance) Account {
	month := Months{{First: first, Balances: Balances{b}}}
	a.Payee = b.Payee
	switch {
	case b.Missed > 0:
		a.Held = inOrder(a.Held, month)
		a.ToPay += b.ToPay
		a.Lowered += b.Lowered
	case b.ToRecover > 0:
		a.Overpaid = inOrder(a.Overpaid, month)
		a.ToRecover += b.ToRecover
	}
	return a
}

func inOrder(some, more Months) Months {
	all := slices.Concat(some, more)
	slices.SortFunc(all, func(x, y MonthProgress) int { return cmp.Compare(x.First, y.First) })
	return all
}

// Months returns the months that are held or overpaid.
func (a Account) Months() Months { return inOrder(a.Held, a.Overpaid) }

// Split reports whether one list holds the payee's rent while another asks them for money back.
func (a Account) Split() bool { return len(a.Held) > 0 && len(a.Overpaid) > 0 }

// Net returns words such as "£216.00 to pay".
func (a Account) Net() string { return DescribeNet(a.ToPay - a.ToRecover) }

// DescribeNet words an amount that may be owed either way.
func DescribeNet(net core.Pence) string {
	switch {
	case net < 0:
		return (-net).String() + " to recover"
	case net == 0:
		return "nothing to pay"
	}
	return net.String() + " to pay"
}

// MarkNet records that finance has paid or recovered the difference in a split account, which settles all its months.
type MarkNet struct {
	Account
	Org  string
	Name string // the payee's
	On   core.Date
}

// Decide implements [command.Command].
func (c MarkNet) Decide(v command.View) (drafts []core.Draft, _ error) {
	if err := c.check(v); err != nil {
		return nil, err
	}
	for _, m := range c.Months() {
		for _, fact := range m.Balances[0].Open {
			fact.Org, fact.On = c.Org, c.On
			drafts = append(drafts, core.Draft{Fact: &fact})
		}
	}
	return drafts, nil
}

func (c MarkNet) check(v command.View) error {
	var sent core.Date
	for _, m := range c.Held {
		sent = max(sent, m.Balances[0].LastSent)
	}
	switch today := core.DateOf(v.Now()); {
	case !bookings.PaymentFactsOf(v.System(), v.Actor(), nil, c.Org, today).MayChange:
		return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can mark rent as paid. "+
			"Ask one of them.", command.OrgLabel(c.Org))
	case !c.Split():
		return core.Errorf(core.Refused, "%s does not have both a missed payment and money to recover. "+
			"Mark each month separately.", c.Name)
	case c.Lowered > 0:
		return core.Errorf(core.Refused, "%s’s unpaid rent has gone down. Export %s again first.", c.Name, c.Held.Names())
	case c.On < sent || c.On > today:
		return core.Errorf(core.Invalid, "Enter a date between %s and today.", sent.Long()).On("paid")
	}
	return nil
}
