package payment

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// BooksSource knows what has been exported. The store is one.
type BooksSource interface {
	PaymentBooks(ctx context.Context, org string) (*Books, error)
}

// View is a query's view, which can also work out rent.
type View interface {
	command.View
	HostRent(host core.ID) (Amounts, error)
	PaymentBooks(org string) (*Books, error)
}

// Books is one reading of an organisation's stays and of the lists that it has exported.
//
// Only the latest list of each month counts. Their rows together are what finance has been told. Whatever differs from
// the stays goes into the next list, so the lists add up to what is owed, whoever changed or exported what.
type Books struct {
	Facts    bookings.PaymentFacts
	Orgs     []string // the organisation and its predecessors
	Today    core.Date
	Exports  []*core.Entry      // its statements of kind payment.exported, oldest first
	Paid     []*core.Entry      // and of kind payment.paid
	Payees   []*core.Entry      // and of kind payment.payee
	Listed   []*core.RentListed // instead of those 3, on a computer that lacks the lists: see [LatestListed]
	Bookings []Booking
	Stays    []nights.Stay // whole, as the ledger has them

	// Rooms says, by booking, who is paid. Only each room's ID, home, supply, organisation and hosts are needed.
	Rooms  map[core.ID]*core.Room
	Merges command.Merges

	// Hidden holds the bookings that the reader may not see as they are now, with the first night slept, if there is one.
	// They are left out of Stays, and are never adjusted.
	Hidden map[core.ID]core.Date

	// Landings has the earliest landing of each booking whose arrival is overdue, if it may be after the first night.
	Landings map[core.ID]core.Instant

	overdue  []overdue
	asBooked []core.PaidAsBooked // that no list has recorded yet
}

// Booking is a booking's row, of which only the IDs, GuestOrg, State and dates are needed.
type Booking struct {
	bookings.BookingRow
	Everyone []core.ID // whom it was requested for
	Left     []core.GuestLeft
	Lands    core.Date // the day of its first guest's flight, while no arrival is recorded; else zero

	Dues []core.Due // never in [Books], which count only what is recorded
}

// HasBookings reports whether any stay has taken place, or is requested or agreed.
func (b *Books) HasBookings() bool {
	return slices.ContainsFunc(b.Stays, func(s nights.Stay) bool { return s.Paid.Nights() > 0 }) ||
		slices.ContainsFunc(b.Bookings, func(booking Booking) bool { return booking.State.Open() })
}

// bookingIndex finds the bookings of some books.
type bookingIndex struct {
	byID    map[core.ID]*Booking
	byGuest map[core.ID][]*Booking
}

func (b *Books) index() bookingIndex {
	n := len(b.Bookings)
	index := bookingIndex{make(map[core.ID]*Booking, n), make(map[core.ID][]*Booking, n)}
	for i := range b.Bookings {
		row := &b.Bookings[i]
		index.byID[row.Booking] = row
		for _, guest := range row.Everyone {
			index.byGuest[guest] = append(index.byGuest[guest], row)
		}
	}
	return index
}

func (x bookingIndex) bookingsOf(guest core.ID) []*Booking { return x.byGuest[guest] }

func (x bookingIndex) orgOf(booking core.ID) string {
	if row := x.byID[booking]; row != nil {
		return row.GuestOrg
	}
	return ""
}

func (b *Books) hides(booking core.ID) bool {
	_, hidden := b.Hidden[booking]
	return hidden
}

// hidesNightsBefore reports whether a hidden booking has a night slept before a day.
func (b *Books) hidesNightsBefore(day core.Date) bool {
	for _, first := range b.Hidden {
		if !first.IsZero() && first < day {
			return true
		}
	}
	return false
}

// exported is a whole list.
type exported struct {
	core.RentExported
	ref    core.Ref // of its first part
	on     core.Date
	parts  int  // that have arrived
	counts bool // it is the latest of its month

	books    *Books
	clock    core.Clock
	number   int         // its place in versions
	versions []*exported // all the lists of its month, including itself, oldest first

	paid, outside bool // see [core.RentPaid]
	paidOn        core.Date
	marked        Step
	markers       []core.DeviceID // every computer that has marked it, because their clocks may disagree
	exceptions    []exception
	joined        []core.Ref // see joinPartial
}

// unreplaced returns the lists that no later one has replaced knowingly, oldest first.
func (b *Books) unreplaced() (all []*exported) {
	begun := map[core.Ref]*exported{}
	byMonth := map[core.Date][]*exported{}
	for _, e := range b.Exports {
		f, ok := e.Fact.(*core.RentExported)
		if !ok {
			continue
		}
		first := core.Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - uint64(f.Part)}
		list := begun[first]
		if list == nil {
			list = &exported{RentExported: *f, ref: first, on: e.Clock.Instant().Date(), clock: e.Clock, books: b}
			begun[first] = list
		} else {
			list.Rows = append(slices.Clip(list.Rows), f.Rows...)
		}
		if list.parts++; list.parts != list.Parts {
			continue
		}
		all = slices.DeleteFunc(all, func(old *exported) bool { return old.Month == list.Month && slices.Contains(list.Replaces, old.ref) })
		for _, old := range all {
			old.counts = old.counts && (old.Month != list.Month || old.Org != list.Org)
		}
		list.counts, list.number = true, len(byMonth[list.Month])
		all = append(all, list)
		byMonth[list.Month] = append(byMonth[list.Month], list)
	}
	for _, list := range begun {
		list.versions = byMonth[list.Month]
	}
	for _, e := range b.Paid {
		if f, ok := e.Fact.(*core.RentPaid); ok && begun[f.List] != nil {
			begun[f.List].mark(f, Step{Ref: e.Ref, Clock: e.Clock})
		}
	}
	for order, e := range b.Payees {
		if f, ok := e.Fact.(*core.PayeePaid); ok && begun[f.List] != nil {
			list := begun[f.List]
			list.exceptions = append(list.exceptions, exception{f, list, order, Step{Ref: e.Ref, Clock: e.Clock}})
		}
	}
	return joinPartial(beforeUndoing(all))
}

// account is what one booking owes for one month, from the trust's money or the guest's.
type account struct {
	month     core.Date
	booking   core.ID
	fromGuest bool
}

func accountOf(r core.RentRow) account {
	return account{monthOf(r.From).From, r.Booking, r.FromGuest}
}

// trustMonth is a month of the bookings made by one organisation.
type trustMonth struct {
	month core.Date
	org   string
}

const everyMonth core.Date = -1

// unexported returns the rows that would make the lists agree with the stays. It looks at the months that have been
// exported and at the one that is being exported, which may be everyMonth. noPayer is as in [Books.owed].
func (b *Books) unexported(lists []*exported, exporting core.Date, index bookingIndex) (rows []core.RentRow, noPayer map[account]bool) {
	through, told := map[trustMonth]core.Date{}, map[account][]core.RentRow{}
	for _, list := range lists {
		waitsForOwnList := list.isPartial() && exporting != everyMonth && exporting != list.Month
		if !list.counts || waitsForOwnList {
			continue
		}
		for _, org := range list.Covers {
			through[trustMonth{list.Month, org}] = list.Through
		}
		for _, r := range list.Rows {
			told[accountOf(r)] = append(told[accountOf(r)], r)
		}
	}
	for _, listed := range b.Listed {
		for _, r := range listed.Rows {
			told[accountOf(r.Row)] = append(told[accountOf(r.Row)], r.Row)
		}
	}
	owed, noPayer := b.owed(index, func(m trustMonth) bool {
		return exporting == everyMonth || m.month == exporting || !through[m].IsZero()
	})
	for a := range told {
		known := index.orgOf(a.booking) != "" && !b.hides(a.booking) // it may not have arrived here yet
		if _, ok := owed[a]; !ok && known {
			owed[a] = nil
		}
	}
	for a, now := range owed {
		until := through[trustMonth{a.month, index.orgOf(a.booking)}]
		if exporting != everyMonth || !until.IsZero() || told[a] != nil { // otherwise there is nothing to compare or tidy
			now = a.difference(told[a], now, until)
		}
		rows = append(rows, now...)
	}
	if exporting == everyMonth { // these are only added up
		return rows, noPayer
	}
	slices.SortStableFunc(rows, func(x, y core.RentRow) int {
		return cmp.Or(cmp.Compare(x.From, y.From), slices.Compare(x.Booking[:], y.Booking[:]), cmp.Compare(x.Owed, y.Owed))
	})
	return rows, noPayer
}

// owed returns the rows of the wanted months, as the stays are now, and the accounts that have rent but no payer.
func (b *Books) owed(index bookingIndex, wanted func(trustMonth) bool) (all map[account][]core.RentRow, noPayer map[account]bool) {
	all, noPayer = map[account][]core.RentRow{}, map[account]bool{}
	for _, s := range b.Stays {
		row := index.byID[s.Booking]
		if row == nil || isOnlyHeld(&row.BookingRow) || s.Paid.Nights() <= 0 {
			continue
		}
		stay := newStay(b.Facts, row, index.bookingsOf)
		s.Began = s.Paid.From
		for month := monthOf(s.Paid.From); month.From < s.Paid.To; month = monthOf(month.To) {
			if !wanted(trustMonth{month.From, row.GuestOrg}) {
				continue
			}
			if stay.lacksPayer() && s.Rent() > 0 {
				noPayer[account{month: month.From, booking: s.Booking}] = true
			}
			for _, r := range stay.rows(s, s.Paid.Clip(month)) {
				all[accountOf(r)] = append(all[accountOf(r)], r)
			}
		}
	}
	return all, noPayer
}

// difference returns the rows that turn told into owed. Nights before through are adjustments. Nights that only moved
// within the month change no money, and need no row.
func (a account) difference(told, owed []core.RentRow, through core.Date) (rows []core.RentRow) {
	rest := total(owed).Owed - total(told).Owed
	if rest == 0 && total(owed).Nights == total(told).Nights {
		return nil
	}
	missing := map[core.Pence]*[31]int{} // by rent and day of the month
	count := func(all []core.RentRow, times int) {
		for _, r := range all {
			if missing[r.Week] == nil {
				missing[r.Week] = &[31]int{}
			}
			for n := range max(r.Nights, -r.Nights) {
				missing[r.Week][int(r.From-a.month)+n] += times * cmp.Compare(r.Nights, 0)
			}
		}
	}
	count(owed, 1)
	count(told, -1)
	for _, week := range slices.Sorted(maps.Keys(missing)) {
		days := missing[week]
		for first := range days {
			for days[first] != 0 {
				r := core.RentRow{Booking: a.booking, From: a.month + core.Date(first), Week: week, FromGuest: a.fromGuest}
				r.Adjusts = r.From < through
				sign := cmp.Compare(days[first], 0)
				for d := first; d < len(days) && days[d]*sign > 0 && (a.month+core.Date(d) < through) == r.Adjusts; d++ {
					days[d], r.Nights = days[d]-sign, r.Nights+sign
				}
				r.Owed = multiplied(r)
				rows, rest = append(rows, r), rest-r.Owed
			}
		}
	}
	if rows == nil {
		rows = append(rows, core.RentRow{Booking: a.booking, From: a.month, FromGuest: a.fromGuest, Adjusts: true})
	}
	rows[len(rows)-1].Owed += rest // a stay's rent is rounded once
	return rows
}

// multiplied returns a row's nights times its weekly rent, divided by 7 and rounded to the nearest penny.
func multiplied(r core.RentRow) core.Pence {
	if r.Nights < 0 {
		return -core.Rent(r.Week, -r.Nights)
	}
	return core.Rent(r.Week, r.Nights)
}

func total(rows []core.RentRow) (sum Charge) {
	for _, r := range rows {
		sum.Nights, sum.Owed = sum.Nights+r.Nights, sum.Owed+r.Owed
		if r.FromGuest {
			sum.FromGuest += r.Owed
		}
	}
	return sum
}

// roomNights counts a shared night once, although it has a row for each payer.
func roomNights(rows []core.RentRow) int {
	type night struct {
		booking   core.ID
		date      core.Date
		fromGuest bool
	}
	times := map[night]int{}
	for _, r := range rows {
		for i := range max(r.Nights, -r.Nights) {
			times[night{r.Booking, r.From + core.Date(i), r.FromGuest}] += cmp.Compare(r.Nights, 0)
		}
	}
	sum := 0
	for n, count := range times {
		if !n.fromGuest || times[night{n.booking, n.date, false}] != count {
			sum += count
		}
	}
	return sum
}

func monthOf(day core.Date) core.Range {
	year, month, _ := day.Time().Date()
	first := core.NewDate(year, month, 1)
	return core.Range{From: first, To: core.DateOf(first.Time().AddDate(0, 1, 0))}
}

func monthName(day core.Date) string { return day.Time().Format("January 2006") }

// Cost returns the rent that the trust pays with its own money, by booking, for the nights slept in some whole months.
func (b *Books) Cost(months core.Range) map[core.ID]core.Pence {
	cost := map[core.ID]core.Pence{}
	owed, _ := b.owed(b.index(), func(m trustMonth) bool { return months.From <= m.month && m.month < months.To })
	for a, rows := range owed {
		if !a.fromGuest {
			cost[a.booking] += total(rows).Owed
		}
	}
	return cost
}

// LacksPayer reports whether nobody is recorded as paying for a stay in some whole months, so that the cost may be higher.
func (b *Books) LacksPayer(months core.Range) bool {
	_, noPayer := b.owed(b.index(), func(m trustMonth) bool { return months.From <= m.month && m.month < months.To })
	return len(noPayer) > 0
}
