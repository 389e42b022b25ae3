package markettest

import (
	"context"
	"math/rand/v2"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
)

// drawCorrections adds mistakes that are put right, at once or weeks later, and each trust's monthly export.
func (y *year) drawCorrections(r *rand.Rand, add func(core.Date, string, func(*year, *rand.Rand))) {
	add(y.Today(), "The trusts pay their hosts", (*year).agreeToPay)
	for _, n := range y.newcomers {
		if n.nights == 0 {
			continue
		}
		lands := n.lands.Date()
		for range 2 {
			add(lands+2+core.Date(r.IntN(n.nights-2)), n.name+"’s departure is recorded by mistake", func(y *year, _ *rand.Rand) { y.undoDeparture(n) })
		}
		add(lands+core.Date(n.nights+3+r.IntN(20)), n.name+"’s leaving date is mistyped", func(y *year, r *rand.Rand) { y.mistypeDeparture(n, r) })
		if chance(r, 30) {
			add(lands+core.Date(20+r.IntN(30)), n.name+" was to pay the host after all", func(y *year, _ *rand.Rand) { y.chargeGuest(n) })
		}
	}
	for day := y.Today() + 1; day < y.Today()+core.Date(y.days); day++ {
		if day.Time().Day() != 1 {
			continue
		}
		for _, org := range trusts {
			for range 1 + r.IntN(2) {
				add(day+core.Date(r.IntN(6)), org+" exports last month’s rent", func(y *year, r *rand.Rand) { y.export(y.anyLeadOf(org, r), org, day-1) })
			}
		}
	}
}

// agreeToPay has every night go through the trust, so that it owes the whole rent of each stay.
func (y *year) agreeToPay(*rand.Rand) {
	for i, org := range trusts {
		terms := core.PaymentTerms{Payer: core.PayerTrust, Nights: 10 * i, ViaTrust: true}
		if !y.try(y.staff[0], payment.SetDefault{Org: org, Terms: terms}) {
			y.breaks("money", "nobody can say who pays at %s", org)
		}
	}
}

func (y *year) chargeGuest(n *newcomer) {
	lead := y.leadOf(n.org)
	for _, id := range sorted(lead.d.replica().stays[n.id]) {
		y.try(lead, payment.Set{Booking: id, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	}
}

// undoDeparture ends a stay that is going on, and undoes that once the others have heard.
func (y *year) undoDeparture(n *newcomer) {
	lead, id := y.leadOf(n.org), n.booking
	b := lead.d.replica().stays[n.id][id]
	if b == nil || b.State != core.StateArrived || b.Dates.To <= y.Today() || lead.d.alone != nil || y.unwritten(n) {
		return
	}
	if !y.try(lead, bookings.MarkLeft{Booking: id}) {
		return
	}
	y.converge()
	if !y.try(lead, bookings.UndoDeparture{Booking: id}) {
		return // the guest does leave
	}
	y.converge()
	if b = y.Booking(id); b.State == core.StateArrived {
		y.count("undone departures")
	} else if b.NotReopened(y.Instant()) == "" {
		y.breaks("undo", "%s’s booking is %s after the departure was undone, and nobody is told", n.name, b.State)
	}
}

// mistypeDeparture makes a finished stay a night shorter. The right date is recorded weeks later.
func (y *year) mistypeDeparture(n *newcomer, r *rand.Rand) {
	lead := y.leadOf(n.org)
	for _, id := range sorted(lead.d.replica().stays[n.id]) {
		b := lead.d.replica().stays[n.id][id]
		if b.LeftOn < b.ArrivedOn+2 || b.State == core.StateMoved || lead.d.alone != nil || y.unwritten(n) {
			continue
		}
		right, why := note{on: y.Today() + core.Date(5+r.IntN(30)), who: n, booking: id, left: true, came: b.ArrivedOn, day: b.LeftOn}, b.Reason
		if !y.try(lead, bookings.MarkLeft{Booking: id, On: b.LeftOn - 1}) {
			continue
		}
		y.noted = append(y.noted, right)
		y.count("corrected dates")
		if now := lead.d.replica().stays[n.id][id].Reason; now != why {
			y.breaks("reason", "correcting %s’s leaving date changed the reason from %s to %s", n.name, why, now)
		}
	}
}

// anyLeadOf returns someone who may export for a trust. Their computer may be offline.
func (y *year) anyLeadOf(org string, r *rand.Rand) *colleague {
	for _, c := range shuffled(r, slices.Clone(y.staff)) {
		if a, ok := c.d.replica().sys.ActorOf(c.d.ID); ok && y.here(c) && a.Speaks(org) {
			return c
		}
	}
	return nil
}

// export saves a month's list. If the computer is up to date, all lists together must then equal what is owed.
func (y *year) export(c *colleague, org string, day core.Date) {
	if c == nil {
		return
	}
	y.converge()
	paysOutside := (int(day.Time().Month())+slices.Index(trusts, org))%2 == 1
	if month := y.rentMonth(c, org, day); month != nil && paysOutside && y.try(c, month.PaidOutside(month.Days.From, day)) {
		y.count("months paid outside")
		y.converge()
	}
	books, online := y.booksOf(c, org), c.d.alone == nil
	_, changes := books.Review()
	if month := y.misstated(org, day, false); online && !month.IsZero() && len(books.Hidden) == 0 &&
		!slices.ContainsFunc(changes, func(c payment.Change) bool { return c.Month == month }) {
		y.breaks("money", "%s’s month from %s has changed since it was exported, and nobody is told", org, month.Long())
	}
	list := books.List(day)
	if !y.try(c, list) {
		return
	}
	y.count("exports")
	y.markPaid(c, org, day)
	for _, row := range list.Rows[len(list.Rows)-list.New:] {
		if off := 7*row.Owed - row.Week*core.Pence(row.Nights); max(off, -off) > 7*3 {
			y.breaks("money", "%d nights at %s are exported as %s", row.Nights, row.Week.Week(), row.Owed)
		}
		if row.Adjusts {
			y.count("adjustments")
		}
	}
	y.converge()
	if month := y.misstated(org, day, true); online && !month.IsZero() {
		y.breaks("money", "%s’s lists do not add up to what it owes for the month from %s", org, month.Long())
	}
}

// rentMonth returns nil for a computer that has no store.
func (y *year) rentMonth(c *colleague, org string, day core.Date) *payment.Month {
	store, ok := c.d.store.(payment.MonthSource)
	if !ok {
		return nil
	}
	month, err := payment.ReadMonth(context.Background(), store, org, day, y.Today())
	if err != nil {
		y.breaks("money", "%s cannot read a month of %s: %v", c.name, org, err)
	}
	return month
}

// markPaid must leave nothing waiting for finance, and change no list.
func (y *year) markPaid(c *colleague, org string, day core.Date) {
	before := y.rentMonth(c, org, day)
	if before == nil || !y.try(c, before.MarkPaidExcept(y.Today(), before.EarlierUnpaid())) {
		return
	}
	y.count("months marked as paid")
	after := y.rentMonth(c, org, day)
	if after.Progress().Waiting() != 0 || len(after.EarlierUnpaid()) > 0 || after.List.Total() != before.List.Total() {
		y.breaks("money", "marking %s as paid left some of %s’s rent unpaid, or changed its list", after.Name(), org)
	}
	y.returnPayment(c, after)
}

// returnPayment has a bank return one host's payment, which finance then makes again.
func (y *year) returnPayment(c *colleague, month *payment.Month) {
	paid := month.Progress().Balances.Where(func(b payment.Balance) bool { return len(b.Payments) == 1 && b.Paid > 0 && b.Paid == b.Owed })
	if len(paid) == 0 || !y.try(c, month.MarkPayee(paid[0], 0)) {
		return
	}
	month = y.rentMonth(c, month.Org, month.Days.From)
	missed := month.Progress().Missed().Where(func(b payment.Balance) bool { return b.Payee == paid[0].Payee })
	if missed.Total().ToPay != paid[0].Paid {
		y.breaks("money", "a returned payment of %s for %s is not left to pay", paid[0].Paid, month.Name())
		return
	}
	y.try(c, month.MarkPayee(missed[0], y.Today()))
}

// exportAtLast makes sure that corrections after the last monthly export are checked too.
func (y *year) exportAtLast() {
	for i, org := range trusts {
		y.export(y.anyLeadOf(org, y.random(i, 9)), org, y.Today())
	}
}

// misstated returns an exported month, up to that of a day, whose rows in the latest lists differ from the rent of its
// nights. Unless unfinished is set, it skips months that were exported before they ended.
func (y *year) misstated(org string, day core.Date, unfinished bool) core.Date {
	latest := map[core.Date]*core.RentExported{}
	for _, e := range y.shared.statementsOf(org, core.RentExported{}.Kind()) {
		list := e.Fact.(*core.RentExported)
		latest[list.Month] = list
	}
	guestPays, told := map[core.ID]bool{}, map[core.Date]core.Pence{}
	for _, e := range y.shared.statementsOf(org, core.PaymentSet{}.Kind()) {
		guestPays[e.Fact.(*core.PaymentSet).Booking] = true
	}
	for _, list := range latest {
		for _, row := range list.Rows {
			told[row.From+1-core.Date(row.From.Time().Day())] += row.Owed
		}
	}
	stays := y.shared.ledger(y.Today())
	for month := day - 366; month <= day; month++ {
		list := latest[month]
		if list == nil || !unfinished && list.Through.Time().Month() == month.Time().Month() {
			continue
		}
		for _, s := range nights.SelectStays(stays, nights.Filter{GuestOrg: org, WithMonth: month}, y.System()) {
			if !guestPays[s.Booking] {
				told[month] -= s.Rent()
			}
		}
		if told[month] != 0 {
			return month
		}
	}
	return 0
}

func (y *year) booksOf(c *colleague, org string) *payment.Books {
	if store, ok := c.d.store.(payment.BooksSource); ok {
		books, err := store.PaymentBooks(context.Background(), org)
		if err != nil {
			y.breaks("money", "%s cannot read what %s owes: %v", c.name, org, err)
		}
		return books
	}
	r := c.d.replica()
	books := &payment.Books{
		Orgs: []string{org}, Today: y.Today(), Stays: r.ledger(y.Today()), Exports: r.statementsOf(org, core.RentExported{}.Kind()),
		Facts: bookings.PaymentFacts{Org: org, Entries: r.statementsOf(org, core.PaymentDefaultSet{}.Kind(), core.PaymentSet{}.Kind())},
	}
	for _, id := range r.births(core.AggregateRoom) {
		if r.rooms[id] == nil {
			continue
		}
		for _, b := range r.rooms[id].Bookings {
			if b.Facts.GuestOrg == org {
				books.Bookings = append(books.Bookings, payment.Booking{Everyone: b.Facts.People, Left: b.GuestsLeft, BookingRow: bookings.BookingRow{
					Booking: b.ID, GuestOrg: org, Arrival: b.Guests()[0], State: b.StateAt(y.Instant()), Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn,
				}})
			}
		}
	}
	return books
}

// statementsOf returns a trust's statements about payments that are in effect, oldest first.
func (r *replica) statementsOf(org string, kinds ...string) (all []*core.Entry) {
	for _, id := range r.births(core.AggregateStatement) {
		if e := r.entries[id][0]; slices.Contains(kinds, e.Kind) && len(r.verdicts[id]) == 0 {
			all = append(all, e)
		}
	}
	slices.SortFunc(all, func(a, b *core.Entry) int {
		if a.Before(b) {
			return -1
		}
		return 1
	})
	return bookings.PaymentFactsOf(r.sys, core.Actor{}, all, org, core.MaxDate).Entries
}

func (r *replica) ledger(today core.Date) (all []nights.Stay) {
	for _, id := range r.births(core.AggregateRoom) {
		if room := r.rooms[id]; room != nil {
			all = append(all, StaysOf(r.sys, room, today)...)
		}
	}
	return all
}

// checkCalendars checks that no night is held for 2 bookings, and that a guest who is staying has all their nights.
func (y *year) checkCalendars() {
	for _, id := range y.RoomIDs() {
		bookings := y.Room(id).Bookings
		for i, b := range bookings {
			if b.State == core.StateArrived && b.Dates.Clip(b.Held) != b.Dates {
				y.breaks("double", "a guest is staying from %s, but only %s is held", b.Dates, b.Held)
			}
			if slices.ContainsFunc(bookings[:i], func(other *core.Booking) bool { return other.Held.Overlaps(b.Held) }) {
				y.breaks("double", "some of the nights from %s are held for 2 bookings", b.Held)
			}
		}
	}
}
