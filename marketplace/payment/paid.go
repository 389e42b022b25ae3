package payment

import (
	"slices"

	"settle.example/settle/internal/rentpaid"
	"settle.example/settle/marketplace"
)

// markPaid names the lists that its user saw, so that a colleague's later export is not marked by accident.
type markPaid struct {
	month   *Month
	on      marketplace.Date // zero undoes
	earlier rentpaid.Months
}

// MarkPaid returns the command that records when finance paid the month's list, or corrects that date. A zero date undoes
// the month's latest payment.
func (m *Month) MarkPaid(on marketplace.Date) marketplace.Command { return markPaid{m, on, nil} }

// EarlierUnpaid returns the earlier months that were sent, and are not marked as paid.
func (m *Month) EarlierUnpaid() rentpaid.Months {
	return m.Months.Where(func(each rentpaid.Month) bool { return each.First < m.Days.From && each.Sent != 0 })
}

// MarkPaidWithEarlier also marks [Month.EarlierUnpaid]. They get no date, because hosts use the dates for tax.
func (m *Month) MarkPaidWithEarlier(on marketplace.Date) marketplace.Command {
	return markPaid{m, on, m.EarlierUnpaid()}
}

// Decide implements [marketplace.Command].
func (c markPaid) Decide(v marketplace.View) (drafts []marketplace.Draft, _ error) {
	m := c.month
	if _, err := factsToChange(v, m.Org, marketplace.RentPaid{}.Kind()); err != nil {
		return nil, err
	}
	lists := m.List.unpaid()
	if c.on.IsZero() || len(lists) == 0 {
		lists = m.List.lastPaid()
	}
	switch {
	case m.List.incomplete:
		return nil, m.List.Refusal()
	case c.on.IsZero() && len(lists) == 0:
		return nil, marketplace.Errorf(marketplace.Refused, "%s is not marked as paid. Check the month.", m.Name())
	case len(lists) == 0:
		return nil, marketplace.Errorf(marketplace.Refused, "No rent has been exported for %s. "+
			"Export the month first, or record that it was paid outside Settle.", m.Name())
	case !c.on.IsZero() && (c.on < m.Days.From || c.on > marketplace.DateOf(v.Now())):
		return nil, marketplace.Errorf(marketplace.Invalid, "Enter a date between %s and today.", m.Days.From.Long()).On("paid")
	}
	for _, list := range lists {
		drafts = append(drafts, marketplace.Draft{Fact: &marketplace.RentPaid{Org: m.Org, List: list.ref, On: c.on}})
	}
	for _, month := range c.earlier {
		for _, list := range m.books.List(month.First).unpaid() {
			drafts = append(drafts, marketplace.Draft{Fact: &marketplace.RentPaid{Org: m.Org, List: list.ref, Undated: true}})
		}
	}
	return drafts, nil
}

// unpaid returns the recorded lists that have a row to pay, or a twin. There can be several after trusts have merged.
func (l List) unpaid() (lists []*exported) {
	for _, list := range l.sent {
		if slices.ContainsFunc(list.history(), func(r sentRow) bool { return r.paid == nil }) {
			lists = append(lists, list)
		}
	}
	return appendNew(lists, l.twice...)
}

// lastPaid returns the lists that were marked with the month's latest payment. Colleagues may each have marked their own.
func (l List) lastPaid() (lists []*exported) {
	if len(l.sent) == 0 {
		return nil
	}
	for _, version := range slices.Backward(l.sent[0].versions) {
		if !version.paid {
			continue
		}
		if len(lists) == 0 || version.Org != lists[0].Org || total(version.Rows) == total(lists[0].Rows) {
			lists = append(lists, version)
		}
	}
	return lists
}

type paidOutside struct {
	books  *Books
	months rentpaid.Months
}

// PaidOutside returns the command that records the months from first to last as paid, without a file. It only covers
// months that have ended and were never sent.
func (m *Month) PaidOutside(first, last marketplace.Date) marketplace.Command {
	return paidOutside{m.books, m.Months.NeverSent().Where(func(each rentpaid.Month) bool {
		return each.First >= first && each.First <= last
	})}
}

// Decide implements [marketplace.Command].
func (c paidOutside) Decide(v marketplace.View) (drafts []marketplace.Draft, _ error) {
	if len(c.months) == 0 {
		return nil, marketplace.Errorf(marketplace.Refused, "Choose a month that has ended, has rent owed and has not been exported. "+
			"If it has been exported, mark it as paid instead.")
	}
	for _, month := range c.months {
		list := c.books.List(month.First)
		// Nobody has paid the adjustments to earlier lists, so they wait for a real export.
		list.Rows = slices.DeleteFunc(list.Rows, func(r marketplace.RentRow) bool { return r.From < month.First })
		parts, err := list.Decide(v)
		if err != nil {
			return nil, err
		}
		paid := &marketplace.RentPaid{Org: list.record.Org, List: v.Next(len(drafts)), Outside: true}
		drafts = append(append(drafts, parts...), marketplace.Draft{Fact: paid})
	}
	return drafts, nil
}

// Copy returns the month with only the rows that were exported. Its files say that they are copies, and its List records nothing.
func (m *Month) Copy() (*Month, error) {
	if err := m.List.Refusal(); err != nil {
		return nil, err
	}
	if len(m.List.sent) == 0 {
		return nil, marketplace.Errorf(marketplace.Refused, "%s has not been exported, so there is no list to copy. Export it first.", m.Name())
	}
	recorded := List{Rows: m.List.Rows[:len(m.List.Rows)-m.List.New], Before: m.List.Before, sent: m.List.sent}
	return &Month{Org: m.Org, Trust: m.Trust, Days: m.Days, List: recorded, names: m.names, audit: m.audit, isCopy: true}, nil
}
