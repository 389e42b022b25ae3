package payment

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
)

// A list has every host's rent, so each host is given only the rows of their own bookings.

type listedKey struct {
	booking core.ID
	month   core.Date
}

// listedRent has at most one statement for each booking and month.
type listedRent map[listedKey]*core.RentListed

func (all listedRent) inOrder() []*core.RentListed {
	return slices.SortedFunc(maps.Values(all), func(x, y *core.RentListed) int {
		return cmp.Or(cmp.Compare(x.Month, y.Month), slices.Compare(x.Booking[:], y.Booking[:]))
	})
}

// LatestListed returns those of some statements, oldest first, that count.
func LatestListed(statements []*core.Entry) []*core.RentListed {
	all := listedRent{}
	for _, e := range statements {
		if f, ok := e.Fact.(*core.RentListed); ok {
			all[listedKey{f.Booking, f.Month}] = f
		}
	}
	return all.inOrder()
}

// ListedDue returns what the hosts of some bookings must be told, given what they have been. It reads no stays.
func (b *Books) ListedDue(wanted func(booking core.ID) bool, told []*core.RentListed) []*core.RentListed {
	due := listedRent{}
	for _, now := range b.listedIn(b.unreplaced(), wanted) {
		due[listedKey{now.Booking, now.Month}] = now
	}
	for _, was := range told {
		key := listedKey{was.Booking, was.Month}
		if now := due[key]; now != nil && slices.Equal(now.Rows, was.Rows) {
			delete(due, key)
		} else if now == nil && len(was.Rows) > 0 && wanted(was.Booking) {
			due[key] = &core.RentListed{Org: b.Facts.Org, Booking: was.Booking, Month: was.Month}
		}
	}
	return due.inOrder()
}

// listedIn returns some bookings' rows in the lists that count.
func (b *Books) listedIn(lists []*exported, wanted func(booking core.ID) bool) []*core.RentListed {
	all := listedRent{}
	for _, list := range lists {
		if !list.counts {
			continue
		}
		rows, owesTrust := list.history(), map[Payee]bool{}
		for _, owed := range balance(rows) {
			owesTrust[owed.Payee] = owed.ToRecover > 0
		}
		for _, r := range rows {
			if key := (listedKey{r.Booking, list.Month}); wanted(r.Booking) {
				all[key] = cmp.Or(all[key], &core.RentListed{Org: b.Facts.Org, Booking: r.Booking, Month: list.Month})
				all[key].Rows = append(all[key].Rows, r.listed(owesTrust[r.payee]))
			}
		}
	}
	return all.inOrder()
}

// listed returns the row as its host sees it.
func (r sentRow) listed(owesTrust bool) core.ListedRow {
	a := r.amount()
	if a.State == Sent && owesTrust {
		a.Recovery, a.Missed = true, false
		a.On, a.Marked = 0, Step{}
	}
	listed := core.ListedRow{
		Row: r.RentRow, State: string(a.State), On: a.On, Missed: a.Missed, Recovery: a.Recovery,
		SentIn: a.Exported.Ref, MarkedIn: a.Marked.Ref, MarkedAt: a.Marked.Clock,
	}
	if r.sent != nil {
		listed.SentAt = r.sent.clock
	}
	return listed
}

func listedAmount(list *core.RentListed, r core.ListedRow) Amount {
	a := sentRow{RentRow: r.Row}.amount()
	a.State, a.On = State(r.State), r.On
	a.Missed, a.Recovery = r.Missed, r.Recovery
	a.Marked, a.List = Step{Ref: r.MarkedIn, Clock: r.MarkedAt}, ListKey{Org: list.Org, Month: list.Month}
	if !r.SentIn.IsZero() {
		a.Exported = Step{Ref: r.SentIn, Clock: r.SentAt}
	}
	return a
}
