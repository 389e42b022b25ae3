package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// sentRow is a row with all that has happened to it.
type sentRow struct {
	core.RentRow
	payee   Payee
	sums    Sums     // see [balance]
	balance *Balance // its payee's, which is set with sums

	sent   *exported   // the first list that gave it to finance, or nil
	marked *exported   // the first that covers it and is marked as paid, or nil
	own    *exception  // the statement that overrides the lists, or nil
	paid   *settlement // nil while it is open
}

// exception is a statement about one payee's rows.
type exception struct {
	*core.PayeePaid
	list  *exported
	order int
	step  Step
}

// settlement is money that passed between the trust and one payee. All the rows that it covers share it.
type settlement struct {
	pence core.Pence // negative if it was recovered
	on    core.Date
	step  Step
}

// missed reports whether the row is recorded as not paid.
func (r sentRow) missed() bool { return r.own != nil && r.paid == nil }

// follows reports whether paying a list that has this row would cover it.
func (r sentRow) follows(list *exported) bool {
	return r.own == nil || r.own.Again && r.own.list.number <= list.number
}

// awaits reports whether neither a list nor any before it has been marked as paying the row.
func (r sentRow) awaits(list *exported) bool {
	return r.follows(list) && (r.marked == nil || r.marked.number > list.number)
}

// history follows a list's rows through all the lists of its month, so that exporting again undoes no payment.
func (l *exported) history() []sentRow {
	rows := make([]sentRow, len(l.Rows))
	for i, r := range l.Rows {
		rows[i].RentRow = r
	}
	rowsIn := map[*exported][]*sentRow{}
	var exceptions []exception
	for _, version := range l.versions {
		if !version.withdrawn() {
			rowsIn[version] = version.claim(rows)
			exceptions = append(exceptions, version.exceptions...)
		}
	}
	for i := range rows {
		rows[i].payee = rows[i].payeeIn(l.books.Rooms[rows[i].Booking], l.books.Merges)
	}
	slices.SortFunc(exceptions, func(x, y exception) int { return cmp.Compare(x.order, y.order) })
	for _, x := range exceptions {
		x.apply(rowsIn[x.list])
	}
	for _, version := range l.versions {
		if version.paid {
			version.pay(rowsIn[version])
		}
	}
	return rows
}

// claim finds each of the list's rows among some others, or nil, and records that those were sent.
func (l *exported) claim(rows []sentRow) []*sentRow {
	unmatched := make(map[core.RentRow][]*sentRow, len(rows))
	for i := range rows {
		r := rows[i].RentRow
		r.Exported = 0 // 2 computers may export the same row on different days
		unmatched[r] = append(unmatched[r], &rows[i])
	}
	found := make([]*sentRow, len(l.Rows))
	for i, r := range l.Rows {
		r.Exported = 0
		if same := unmatched[r]; len(same) > 0 {
			found[i], unmatched[r] = same[0], same[1:]
			found[i].sent = cmp.Or(found[i].sent, l)
		}
	}
	return found
}

func (x *exception) apply(rows []*sentRow) {
	paid := &settlement{on: x.On, step: x.step}
	for _, i := range x.Rows {
		if i >= uint(len(rows)) || rows[i] == nil {
			continue
		}
		r := rows[i]
		if x.Again && r.paid != nil { // its author had not heard of the payment
			continue
		}
		r.own, r.paid = x, nil
		if !x.On.IsZero() {
			r.paid = paid
			paid.pence += r.Owed
		}
	}
}

// pay settles a paid list's open rows. Finance cannot pay a negative total, so such a payee's rows stay open.
func (l *exported) pay(rows []*sentRow) {
	rows = slices.DeleteFunc(rows, func(r *sentRow) bool { return r == nil || r.paid != nil || !r.follows(l) })
	payments := map[Payee]*settlement{}
	for _, r := range rows {
		if payments[r.payee] == nil {
			payments[r.payee] = &settlement{on: l.paidOn, step: l.marked}
		}
		payments[r.payee].pence += r.Owed
	}
	for _, r := range rows {
		r.marked = cmp.Or(r.marked, l)
		if payments[r.payee].pence >= 0 {
			r.paid = payments[r.payee]
		}
	}
}

// payeeIn returns who receives the row's rent. It is zero until the room reaches this computer.
func (r sentRow) payeeIn(room *core.Room, merges command.Merges) Payee {
	switch {
	case room == nil:
		return Payee{}
	case room.Facts.Supply != core.SupplyHome:
		return Payee{Org: room.Facts.HostOrg}
	}
	return Payee{ID: cmp.Or(r.formerHost(room, merges), merges.Kept(room.HostPerson()), room.Facts.Home, room.ID)}
}
