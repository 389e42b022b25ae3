package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// markPaid names the lists that its user saw, so that a colleague's later export is not marked by accident.
type markPaid struct {
	month   *Month
	on      core.Date // zero undoes
	earlier Months
	except  []Payee
}

// MarkPaid returns the command that records when finance paid the month's list, or corrects that date. A zero date undoes
// the month's latest payment.
func (m *Month) MarkPaid(on core.Date) command.Command { return markPaid{month: m, on: on} }

// EarlierUnpaid returns the earlier months that were sent, and are not marked as paid.
func (m *Month) EarlierUnpaid() Months {
	return m.Months.Where(func(each MonthProgress) bool { return each.First < m.Days.From && each.Unmarked })
}

// MarkPaidExcept marks the month and any earlier ones, and records that some payees were not paid.
func (m *Month) MarkPaidExcept(on core.Date, earlier Months, except ...Payee) command.Command {
	return markPaid{m, on, earlier, except}
}

// Decide implements [command.Command].
func (c markPaid) Decide(v command.View) (drafts []core.Draft, _ error) {
	m := c.month
	if err := m.refuseMarking(v); err != nil {
		return nil, err
	}
	lists, corrects := c.lists()
	switch {
	case c.on.IsZero() && len(lists) == 0:
		return nil, core.Errorf(core.Refused, "%s is not marked as paid. Check the month.", m.Name())
	case len(lists) == 0 && len(m.Progress().Balances) > 0:
		return nil, core.Errorf(core.Refused, "Each host’s payment for %s has been recorded separately. "+
			"Choose the host whose payment you want to change.", m.Name())
	case len(lists) == 0:
		return nil, m.notExported()
	case corrects && c.on != lists[0].paidOn && c.mayMeanOneHost():
		return nil, core.Errorf(core.Refused, "This would change the date for the hosts who have already been paid. "+
			"To record a late payment, choose that host. To correct the date, leave out the hosts who have not been paid.")
	}
	if err := m.refuseDate(v, c.on); err != nil {
		return nil, err
	}
	for _, list := range lists {
		drafts = append(drafts, c.mark(list, core.RentPaid{On: c.on})...)
	}
	for _, month := range c.earlier {
		for _, list := range m.books.List(month.First).unpaid(c.on) {
			drafts = append(drafts, c.mark(list, core.RentPaid{Undated: true})...)
		}
	}
	return drafts, nil
}

// lists returns the lists to mark, and whether that only corrects their date.
func (c markPaid) lists() (_ []*exported, corrects bool) {
	l := c.month.List
	if c.on.IsZero() {
		return l.lastPaid(core.MaxDate), false
	}
	if unpaid := l.unpaid(c.on); len(unpaid) > 0 {
		return unpaid, false
	}
	return l.lastPaid(c.on), true
}

func (c markPaid) mayMeanOneHost() bool {
	return len(c.except) == 0 && len(c.month.Progress().Missed()) > 0
}

// mark leaves alone what an excepted payee had received before this list.
func (c markPaid) mark(list *exported, paid core.RentPaid) []core.Draft {
	paid.Org, paid.List = c.month.Org, list.ref
	rows, except := list.history(), slices.Clip(c.except)
	for _, b := range balance(rows) {
		if b.ToRecover > 0 && list.counts && !c.on.IsZero() { // or a later merge of hosts would make it look deducted
			except = append(except, b.Payee)
		}
	}
	missed := aboutRows(core.PayeePaid{Org: paid.Org, List: list.ref}, rows, func(r sentRow) bool {
		covered := r.paid == nil || r.paid.step == list.marked || r.awaits(list)
		return slices.Contains(except, r.payee) && r.follows(list) && covered
	})
	return append(missed, core.Draft{Fact: &paid}) // in this order, no computer shows them as paid meanwhile
}

// Surprises implements [Marking].
func (c markPaid) Surprises() (all []string) {
	lists, corrects := c.lists()
	if c.on.IsZero() || len(lists) == 0 {
		return nil
	}
	for _, latest := range c.month.List.sent {
		if len(latest.sentBy(c.on).Rows) < len(latest.Rows) {
			all = append(all, notCovered(c.on, latest))
		}
	}
	rows := lists[0].history()
	awaits := func(r sentRow) bool { return r.awaits(lists[0]) }
	covered := func(r sentRow) bool { return awaits(r) && !slices.Contains(c.except, r.payee) }
	all = slices.Concat(all, c.month.whichList(rows, covered), c.month.mergedSince(lists[0], awaits))
	balance(rows)
	for _, r := range rows {
		if r.missed() && r.sums.ToPay > 0 && covered(r) {
			all = appendNew(all, c.month.restOfAccount(r.payee, c.month.payee(r).Name)...)
		}
		if r.missed() && r.sums.ToPay > 0 && !r.follows(lists[0]) && !slices.Contains(c.except, r.payee) {
			all = appendNew(all, c.month.payee(r).Name+" has rent that is marked as not paid. You must mark that as paid separately.")
		}
	}
	if was := lists[0].paidOn; corrects && !was.IsZero() && was != c.on {
		all = append(all, "This changes the date of the payment that was recorded for "+was.Long()+".")
	}
	return all
}

func (m *Month) refuseMarking(v command.View) error {
	_, err := factsToChange(v, m.Org, core.RentPaid{}.Kind())
	return cmp.Or(err, m.List.Refusal())
}

func (m *Month) refuseDate(v command.View, on core.Date) error {
	if !on.IsZero() && (on < m.Days.From || on > core.DateOf(v.Now())) {
		return core.Errorf(core.Invalid, "Enter a date between %s and today.", m.Days.From.Long()).On("paid")
	}
	return nil
}

func (m *Month) notExported() error {
	return core.Errorf(core.Refused, "No rent has been exported for %s. "+
		"Export the month first, or record that it was paid outside Settle.", m.Name())
}

// sentBy returns the version of a list that finance had on a day, or the first if they had none.
func (l *exported) sentBy(day core.Date) *exported {
	found := l
	for _, version := range slices.Backward(l.versions[:l.number]) {
		isEarlier := version.Org == found.Org || slices.Contains(found.Replaces, version.ref)
		if found.on > day && version.on < found.on && isEarlier && len(version.Rows) > 0 && !version.withdrawn() {
			found = version
		}
	}
	return found
}

// unpaid returns the lists that had a row to pay on a day, or have a twin. There can be several after trusts have merged.
func (l List) unpaid(day core.Date) (lists []*exported) {
	for _, latest := range l.sent {
		list := latest.sentBy(day)
		if slices.ContainsFunc(list.history(), func(r sentRow) bool { return r.awaits(list) }) {
			lists = append(lists, list)
		}
	}
	return appendNew(lists, l.twice...)
}

// lastPaid returns the last lists to be paid, of those sent by a day. Colleagues may each have marked their own.
func (l List) lastPaid(day core.Date) (lists []*exported) {
	if len(l.sent) == 0 {
		return nil
	}
	last := 0
	for _, latest := range l.sent {
		last = max(last, latest.sentBy(day).number)
	}
	for _, version := range slices.Backward(l.sent[0].versions[:last+1]) {
		if !version.paid {
			continue
		}
		if len(lists) == 0 {
			lists = append(lists, version)
			continue
		}
		newest := lists[0]
		isAnotherTrusts := version.Org != newest.Org
		isSameRequest := total(version.Rows) == total(newest.Rows) && !newest.asksAgain()
		if isAnotherTrusts || isSameRequest {
			lists = append(lists, version)
		}
	}
	return lists
}

// asksAgain reports whether a list has a payment of its own, even if its rows are those of the one before.
func (l *exported) asksAgain() bool {
	return slices.ContainsFunc(l.exceptions, func(x exception) bool { return x.Again })
}

// Copy returns the month with only the rows that were exported. Its files say that they are copies, and its List records nothing.
func (m *Month) Copy() (*Month, error) {
	if err := m.List.Refusal(); err != nil {
		return nil, err
	}
	if len(m.List.sent) == 0 {
		return nil, core.Errorf(core.Refused, "%s has not been exported, so there is no list to copy. Export it first.", m.Name())
	}
	recorded := List{Rows: m.List.Rows[:len(m.List.Rows)-m.List.New], Before: m.List.Before, sent: m.List.sent, asBooked: m.List.asBooked}
	return &Month{Org: m.Org, Trust: m.Trust, Days: m.Days, List: recorded, names: m.names, audit: m.audit, isCopy: true}, nil
}
