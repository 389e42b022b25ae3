package payment

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

type paidOutside struct {
	books  *Books
	months Months
	only   []core.ID // bookings; nil for all
}

// PaidOutside returns the command that records the months from first to last as paid, without a file. It only covers
// months that have ended and were never sent.
func (m *Month) PaidOutside(first, last core.Date) command.Command {
	return paidOutside{books: m.books, months: m.Months.NeverSent().Where(func(each MonthProgress) bool {
		return each.First >= first && each.First <= last
	})}
}

// HostPaidOutside records that one host has been paid for the month. The others stay on its list.
func (m *Month) HostPaidOutside(host Payee) command.Command {
	c := paidOutside{books: m.books, months: Months{m.Progress()}.Where(MonthProgress.NewToFinance), only: []core.ID{}}
	for _, stay := range m.Stays() {
		if stay.Payee == host {
			c.only = append(c.only, stay.Booking)
		}
	}
	return c
}

// Decide implements [command.Command].
func (c paidOutside) Decide(v command.View) (drafts []core.Draft, _ error) {
	if len(c.months) == 0 {
		advice := ""
		if len(c.books.overdue) > 0 {
			advice = " No rent is owed for guests who are not recorded as arriving. Record those arrivals first."
		}
		return nil, core.Errorf(core.Refused, "Choose a month that has ended, has rent owed and has not been exported. "+
			"If it has been exported, mark it as paid instead.%s", advice)
	}
	for _, month := range c.months {
		list := c.list(month.First)
		parts, err := list.Decide(v)
		if err != nil {
			return nil, err
		}
		paid := &core.RentPaid{Org: list.record.Org, List: v.Next(len(drafts)), Outside: true}
		drafts = append(append(drafts, parts...), core.Draft{Fact: paid})
	}
	return drafts, nil
}

// beforeUndoing brings back what had been paid outside Settle before a later such payment was recorded and undone.
func beforeUndoing(lists []*exported) (kept []*exported) {
	for _, list := range lists {
		earlier := list
		for _, version := range list.versions[:list.number] {
			if list.withdrawn() && version.outside && version.paid && version.Org == list.Org {
				earlier = version
			}
		}
		if earlier == list || list.counts { // otherwise a newer list has replaced the one that came back
			earlier.counts = list.counts
			kept = append(kept, earlier)
		}
	}
	return kept
}

// joinPartial adds up the hosts whom colleagues marked as paid outside Settle, each unaware of the other.
func joinPartial(lists []*exported) []*exported {
	return slices.DeleteFunc(slices.Clone(lists), func(rival *exported) bool {
		i := slices.IndexFunc(lists, func(l *exported) bool { return l.counts && l.Month == rival.Month && l.Org == rival.Org })
		if rival.counts || !rival.isPartial() || !rival.paid || i < 0 || !lists[i].outside || !lists[i].paid {
			return false
		}
		listed := lists[i].Rows
		lists[i].joined = append(lists[i].joined, rival.ref)
		for _, r := range rival.Rows {
			if !slices.ContainsFunc(listed, func(own core.RentRow) bool { return own.Booking == r.Booking }) {
				lists[i].Rows = append(slices.Clip(lists[i].Rows), r)
			}
		}
		return true
	})
}

// list returns the rows of a month that have been paid.
func (c paidOutside) list(month core.Date) List {
	list := c.books.List(month)
	rows := list.history()
	list.Rows = nil
	for _, r := range rows {
		switch {
		case r.From < month: // nobody has paid the adjustments to earlier lists, so they wait for a real export
		case c.only == nil || r.paid != nil || slices.Contains(c.only, r.Booking):
			list.Rows = append(list.Rows, r.RentRow)
		default:
			list.record.Through = month // see [exported.isPartial]
		}
	}
	return list
}

// Months returns how far each month has got.
func (b *Books) Months() Months {
	months, _ := b.Review()
	return months
}

// PaidOutsideBefore returns the command that records some bookings as paid for each month before a day. It leaves alone any
// month that Settle has exported, and writes nothing if all are paid already.
func (b *Books) PaidOutsideBefore(day core.Date, bookings []core.ID) command.Command {
	c := paidOutside{books: b, only: append([]core.ID{}, bookings...)}
	c.months = b.Months().Where(func(m MonthProgress) bool {
		if m.First >= day || !m.NewToFinance() {
			return false
		}
		return slices.ContainsFunc(b.List(m.First).history(), func(r sentRow) bool {
			return r.From >= m.First && r.paid == nil && slices.Contains(bookings, r.Booking)
		})
	})
	if len(c.months) == 0 {
		return command.Batch{}
	}
	return c
}

// UndoPaidOutside returns the command that withdraws some of those records, unless a later list has replaced them. It also
// returns the day after their last month, and their bookings.
func (b *Books) UndoPaidOutside(chosen func(list core.Ref) bool) (undo command.Command, until core.Date, bookings []core.ID) {
	var lists takenBack
	for _, list := range b.unreplaced() {
		if !chosen(list.ref) || !list.outside || !list.paid {
			continue
		}
		lists = append(lists, list)
		until = max(until, monthOf(list.Month).To)
		for _, row := range list.Rows {
			bookings = append(bookings, row.Booking)
		}
	}
	return lists, until, bookings
}

// takenBack withdraws lists whose stays may be gone. A withdrawn list's rows still count, so the next one would ask to recover
// that rent. An empty list, which is withdrawn too, takes the place of each.
type takenBack []*exported

// Decide implements [command.Command].
func (c takenBack) Decide(v command.View) (drafts []core.Draft, _ error) {
	for _, list := range c {
		drafts = append(drafts, core.Draft{Fact: &core.RentPaid{Org: list.Org, List: list.ref}})
		if !list.counts {
			continue
		}

		empty := list.RentExported
		empty.Through, empty.Replaces, empty.Parts, empty.Rows = list.Month, []core.Ref{list.ref}, 1, nil
		ref := v.Next(len(drafts))
		drafts = append(drafts,
			core.Draft{Fact: &empty},
			core.Draft{Fact: &core.RentPaid{Org: list.Org, List: ref, Outside: true}},
			core.Draft{Fact: &core.RentPaid{Org: list.Org, List: ref}})
	}
	return drafts, nil
}
