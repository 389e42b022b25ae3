package payment

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// List is the rows of a month's export. It keeps the rows of the month's earlier list, which it replaces, and adds
// what no list has had yet. As a command it records that it was saved. Reading it records nothing.
type List struct {
	Rows   []core.RentRow
	New    int       // how many of the last rows no list has had
	Before core.Date // when the month was last exported; zero if never

	record core.RentExported // zero if saving the list changes nothing
	known  int               // how many statements it was worked out from
	sent   []*exported       // the recorded lists that finance has had, and that still count
	twice  []*exported       // those of them that have twins, and the twins
	rivals []sentRow         // see addRivals

	asBooked map[core.ID][]core.Range // see [Books.nightsAsBooked]

	leftOut    core.Pence // changes to its own month that wait for another list
	incomplete bool       // it may lack the rows of a hidden booking
}

// List returns the list for the month of a day. It adjusts that month and earlier ones. A future month's is empty.
func (b *Books) List(day core.Date) List {
	month, lists := monthOf(day), b.unreplaced()
	if month.From > b.Today {
		return List{}
	}
	l := List{known: len(b.Exports), asBooked: b.nightsAsBooked(lists)}
	record := core.RentExported{Org: b.Facts.Org, Month: month.From, Through: min(b.Today, month.To), Covers: b.Orgs}
	same := false
	for _, old := range lists {
		if old.Month != month.From {
			continue
		}
		same = record.Replaces == nil && old.Through == record.Through && old.Org == record.Org && !old.withdrawn()
		record.AsBooked = appendNew(record.AsBooked, old.AsBooked...)
		if record.Replaces = append(append(record.Replaces, old.ref), old.joined...); old.counts {
			l.Rows = append(l.Rows, old.Rows...)
		}
		if old.counts && !old.withdrawn() {
			l.sent, l.Before = append(l.sent, old), old.on
			if twins := old.twins(lists); len(twins) > 0 {
				l.twice = append(append(l.twice, old), twins...)
			}
		}
	}
	l.incomplete = b.hidesNightsBefore(month.To)
	l.Rows = slices.DeleteFunc(l.Rows, func(r core.RentRow) bool {
		l.incomplete = l.incomplete || b.hides(r.Booking)
		return b.hides(r.Booking)
	})
	l.addRivals(b)
	unexported, _ := b.unexported(lists, month.From, b.index())
	unexported = slices.DeleteFunc(unexported, func(r core.RentRow) bool { return r.From >= month.To })
	left := b.leftForHeldLists(l, month.From, lists, unexported)
	for _, r := range unexported {
		if !left[stayMonthOf(r)] {
			r.Adjusts, r.Exported = r.Adjusts || r.From < month.From, b.Today
			l.Rows, l.New = append(l.Rows, r), l.New+1
		} else if r.From >= month.From {
			l.leftOut += r.Owed
		}
	}
	record.AsBooked = appendNew(record.AsBooked, b.asBooked...)
	hasNewRows := l.New > 0 || len(b.asBooked) > 0
	asksAgain := func() bool { return len(b.Payees) > 0 && l.hasNewlyMissed() }
	if !same || hasNewRows || asksAgain() {
		l.record = record
	}
	return l
}

// addRivals allows for what finance paid from a list that does not count, because a colleague exported another offline.
// Each such row is repeated and reversed, so what is owed stays the same and what is left to pay goes down.
func (l *List) addRivals(b *Books) {
	for _, latest := range l.sent {
		for _, other := range slices.Backward(latest.versions) {
			if other.counts || other.Org != latest.Org {
				continue
			}
			rows := l.history()
			kept := other.claim(rows)
			for i, r := range other.history() {
				// If both lists are marked, finance has already worked out the difference.
				paidSince := func(own sentRow) bool {
					return own.Booking == r.Booking && own.paid != nil && own.sent.number > other.number
				}
				if kept[i] != nil || r.paid == nil || latest.paid || b.hides(r.Booking) || slices.ContainsFunc(rows, paidSince) {
					continue
				}
				reversal := r.RentRow
				reversal.Nights, reversal.Owed = -r.Nights, -r.Owed
				reversal.Adjusts, reversal.Exported = true, b.Today
				l.rivals = append(l.rivals, r)
				l.Rows, l.New = append(l.Rows, r.RentRow, reversal), l.New+2
			}
		}
	}
}

// incompleteList gives no reason, because its reader must not be told that they are stopped.
const incompleteList = "This list may not include every stay, so you cannot export it at the moment. " +
	"Ask another lead or a coordinator to export it."

// Refusal returns an error if the list may be short, and so must not be exported.
func (l List) Refusal() error {
	if !l.incomplete {
		return nil
	}
	return core.Errorf(core.Changed, "%s", incompleteList)
}

// Total adds up the rows, including adjustments and any that are paid. [Month.Balances] says what is left to pay.
func (l List) Total() core.Pence { return total(l.Rows).Owed }

// history returns the rows, each with any list that has already had it.
func (l List) history() []sentRow {
	recorded, rows := append(sentRows(l.sent), l.rivals...), make([]sentRow, len(l.Rows))
	for i, r := range l.Rows {
		rows[i].RentRow = r
		if len(recorded) > 0 && recorded[0].RentRow == r {
			rows[i], recorded = recorded[0], recorded[1:]
		}
	}
	return rows
}

// Decide implements [command.Command]. If it fails, the file must not be kept.
func (l List) Decide(v command.View) (drafts []core.Draft, _ error) {
	if err := l.Refusal(); err != nil || l.record.Org == "" {
		return nil, err
	}
	facts, err := factsToChange(v, l.record.Org, l.record.Kind())
	if err != nil {
		return nil, err
	}
	if len(facts.Entries) != l.known {
		return nil, core.Errorf(core.Changed, "Someone has just exported another list of rent owed. "+
			"Export this month again, so that nothing is paid twice.")
	}
	parts := max(1, (len(l.Rows)+core.MaxRentRows-1)/core.MaxRentRows)
	for i := range parts {
		part, rest := l.record, l.Rows[i*core.MaxRentRows:]
		part.Part, part.Parts = i, parts
		part.Rows = rest[:min(len(rest), core.MaxRentRows)]
		if i > 0 {
			part.AsBooked = nil
		}
		drafts = append(drafts, core.Draft{Fact: &part})
	}
	return append(drafts, l.askAgain(v.Next(0))...), nil
}

// askAgain records that the new list's To pay includes missed payments. An older version's list would not include them.
func (l List) askAgain(ref core.Ref) []core.Draft {
	again := core.PayeePaid{Org: l.record.Org, List: ref, Again: true}
	return aboutRows(again, l.history(), sentRow.newlyMissed)
}

func (r sentRow) newlyMissed() bool { return r.missed() && !r.own.Again }

func (l List) hasNewlyMissed() bool {
	rows := l.history()
	balance(rows)
	return slices.ContainsFunc(rows, func(r sentRow) bool { return r.newlyMissed() && r.sums.ToPay > 0 })
}

// Change is something that a trust's leads must know about a month that has been exported.
type Change struct {
	Month         core.Date
	Title, Detail string
}

func changesIn(lists []*exported, unexported []core.RentRow) (all []Change) {
	for _, lost := range lists {
		i := slices.IndexFunc(lists, func(l *exported) bool { return l.counts && l.Month == lost.Month && l.Org == lost.Org })
		if i < 0 || total(lost.Rows).Owed == total(lists[i].Rows).Owed {
			continue
		}
		all = append(all, Change{
			lost.Month, "Rent owed for " + monthName(lost.Month) + " was exported on 2 computers with different totals",
			fmt.Sprintf("Settle counts the later list (%s), not the earlier one (%s). Export the month again, and ask your "+
				"finance team to check it against what they have paid.", total(lists[i].Rows).Owed, total(lost.Rows).Owed),
		})
	}
	rows := slices.DeleteFunc(slices.Clone(unexported), func(r core.RentRow) bool { return !r.Adjusts })
	slices.SortFunc(rows, func(x, y core.RentRow) int { return cmp.Compare(x.From, y.From) })
	for len(rows) > 0 {
		month := monthOf(rows[0].From)
		stays := map[core.ID]bool{}
		n := 0
		for ; n < len(rows) && rows[n].From < month.To; n++ {
			stays[rows[n].Booking] = true
		}
		effect, ifRepaid := "The total is the same.", ""
		if by := total(rows[:n]).Owed; by > 0 {
			effect = "The trust owes " + by.String() + " more."
		} else if by < 0 {
			effect = "The trust owes " + (-by).String() + " less."
			ifRepaid = " " + RepaidAdvice
		}
		all = append(all, Change{
			month.From, "Rent owed for " + monthName(month.From) + " has changed since it was exported",
			plural.Count(len(stays), "stay has", "stays have") + " changed. " + effect + " Your next export will show this as an adjustment." + ifRepaid,
		})
		rows = rows[n:]
	}
	return all
}
