package payment

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Surprises implements [Marking].
func (c markPayee) Surprises() (all []string) {
	for _, list := range c.month.List.sent {
		rows := list.history()
		covered := func(r sentRow) bool { return c.covers(list, r) }
		all = slices.Concat(all, c.month.whichList(rows, covered), c.month.mergedSince(list, covered))
		for _, r := range rows {
			if !c.on.IsZero() && r.payee == c.payee.Payee && r.paid == nil && !covered(r) {
				all = appendNew(all, notCovered(c.on, r.sent))
			}
		}
	}
	switch {
	case c.on.IsZero():
		return all
	case c.correctsDate():
		return append(all, c.mayMeanRepayment()...)
	case c.repaidEarly:
		all = append(all, "This records that "+c.payee.Name+" repaid "+c.payee.ToRecover.String()+" on "+c.on.Long()+
			", before the list asked for it.")
	}
	return append(all, c.month.restOfAccount(c.payee.Payee, c.payee.Name)...)
}

// mayMeanRepayment warns that there is nothing to repay until a reduction is exported. Exporting it silently would keep
// other hosts' adjustments from finance.
func (c markPayee) mayMeanRepayment() []string {
	isReduction := func(r sentRow) bool { return r.payee == c.payee.Payee && r.sent == nil && r.Owed < 0 }
	if rows, _ := c.month.balanced(); !slices.ContainsFunc(rows, isReduction) {
		return nil
	}
	was, first := "had no date", ""
	if on := c.payee.Payments[len(c.payee.Payments)-1].On; !on.IsZero() {
		was, first = "was "+on.Long(), "restore that date and "
	}
	return []string{"This only changes the date of " + c.payee.Name + "’s last payment, which " + was + ". " +
		"If they have repaid some rent, " + first + "export " + c.month.Name() + " again first. Then record the repayment."}
}

// restOfAccount says what settling this month leaves open for a payee.
func (m *Month) restOfAccount(payee Payee, name string) (all []string) {
	own, others := m.audit.recorded.Of(payee), m.audit.otherMonths[payee]
	if own.Lowered > 0 {
		all = append(all, "This records that "+name+" was paid the full "+own.ToPay.String()+". Their rent has since gone down by "+
			own.Lowered.String()+", so your next list will take that back.")
	}
	if own.Unsettled() && others.With(m.Days.From, own).Split() {
		all = append(all, "This only marks "+m.Name()+". If finance deducted "+name+"’s overpayment from their unpaid rent, also mark "+
			others.Months().Names()+".")
	}
	return all
}

// whichList warns if a payment covers rows from several lists, because finance may have paid one that was replaced.
func (m *Month) whichList(rows []sentRow, covered func(sentRow) bool) []string {
	rows = slices.DeleteFunc(slices.Clone(rows), func(r sentRow) bool {
		return r.sent == nil || r.paid != nil || r.marked != nil || r.own != nil || !covered(r)
	})
	later := slices.DeleteFunc(slices.Clone(rows), func(r sentRow) bool { return r.sent == rows[0].sent })
	balance(later)
	var changes []string
	for _, r := range later {
		if host := m.payee(r); r.balance.Owed != 0 {
			changes = appendNew(changes, DescribeNet(r.balance.Owed)+" for "+host.Name+" ("+host.Reference()+")")
		}
	}
	if len(changes) == 0 {
		return nil
	}
	return []string{"This payment includes changes that were not in the earlier list from " + rows[0].sent.on.Long() +
		". Check which list finance paid. If it was that one, they still have " + plural.And(changes) + "."}
}

// mergedSince warns if rows that are marked together were for separate hosts in the file that finance has.
func (m *Month) mergedSince(list *exported, covered func(sentRow) bool) (all []string) {
	rows := slices.DeleteFunc(list.history(), func(r sentRow) bool { return m.names[r.Booking].listing == nil || !covered(r) })
	byPayee := map[Payee][]sentRow{}
	for _, r := range rows {
		now := r.payee
		r.payee = Payee{ID: m.names[r.Booking].listing.HostAt(list.clock)}
		if !now.ID.IsZero() && m.audit.merges.Kept(r.payee.ID) == now.ID {
			byPayee[now] = append(byPayee[now], r)
		}
	}
	for _, r := range rows {
		var amounts []string
		for _, b := range balance(byPayee[r.payee]) {
			amounts = append(amounts, DescribeNet(b.Owed)+" for "+b.Reference())
		}
		delete(byPayee, r.payee)
		if len(amounts) > 1 {
			all = append(all, m.payee(r).Name+"’s records were merged after finance got this list, which has "+plural.And(amounts)+". "+
				"These are now marked together. If finance has only dealt with one, separate the records and mark each of them.")
		}
	}
	return all
}

func notCovered(paid core.Date, list *exported) string {
	return "A payment on " + paid.Long() + " does not cover the changes that were exported on " + list.on.Long() + "."
}

// Marking is a command that records a payment. Package caution asks what it leaves out.
type Marking interface {
	command.Command
	Surprises() []string
}
