package payment

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// A stay whose arrival is overdue owes nothing yet. This file works out what it would owe.

// AddOverdue adds a booking, if its arrival is overdue. It keeps neither argument.
func (b *Books) AddOverdue(room *core.Room, booking *core.Booking) {
	if !booking.ArrivalOverdue(b.Today) || !slices.Contains(b.Orgs, booking.Facts.GuestOrg) {
		return
	}
	nights := booking.Dates.Clip(booking.Held)
	if first := bookings.ProbableFirstNight(booking.Dates, b.Landings[booking.ID]); first <= b.Today {
		nights.From = max(nights.From, first)
	}
	nights.To = min(nights.To, b.Today)
	b.overdue = append(b.overdue, overdue{booking.ID, sentRow{}.payeeIn(room, b.Merges), nights, booking.Week, booking.Earlier})
}

// overdue is much smaller than a [nights.Stay], because Home may read thousands.
type overdue struct {
	booking core.ID
	payee   Payee
	nights  core.Range // that would count if the guest arrived on the probable first night
	week    core.Pence
	earlier []core.EarlierRent
}

func (o overdue) stay() nights.Stay {
	return nights.Stay{Booking: o.booking, Paid: o.nights, Began: o.nights.From, Week: o.week, Earlier: o.earlier}
}

// estimate adds the overdue stays to the months that are due. unexported is the rows behind those months.
func (b *Books) estimate(lists []*exported, due Months, unexported []core.RentRow) (e Estimate) {
	if len(b.overdue) == 0 {
		return e
	}
	notSent, hosts := map[core.Date]core.Pence{}, map[Payee]bool{}
	thisMonth, index := monthOf(b.Today).From, b.AsIfAllArrived().index()
	for _, o := range b.overdue {
		row := index.byID[o.booking]
		if row == nil || o.nights.From >= thisMonth {
			continue
		}
		stay, owes := newStay(b.Facts, row, index.bookingsOf), false
		e.NoPayer = e.NoPayer || stay.lacksPayer() && o.week > 0
		for month := monthOf(o.nights.From); month.From < min(o.nights.To, thisMonth); month = monthOf(month.To) {
			for _, at := range stay.paid(byTrust|viaTrust, o.stay(), o.nights.Clip(month)) {
				notSent[month.From] += at.Rent
				owes = true
			}
		}
		if owes {
			hosts[o.payee] = true
			e.Stays++
		}
	}
	if e.Stays == 0 {
		return e
	}
	for _, m := range due {
		notSent[m.First] += m.NotSent
	}
	for _, first := range slices.Sorted(maps.Keys(notSent)) {
		e.Months = append(e.Months, MonthProgress{First: first, NotSent: notSent[first]})
	}
	b.addUnpaidHosts(hosts, unexported)
	e.Hosts, e.Next = len(hosts), nextToExport(e.Months, lists)
	return e
}

// addUnpaidHosts adds those who have recorded nights in past months that were never exported.
func (b *Books) addUnpaidHosts(hosts map[Payee]bool, unexported []core.RentRow) {
	unpaid, thisMonth := map[core.ID]bool{}, monthOf(b.Today).From
	for _, r := range unexported {
		if r.From < thisMonth && !r.Adjusts {
			unpaid[r.Booking] = true
		}
	}
	var room core.Room
	for i := range b.Stays {
		if s := &b.Stays[i]; unpaid[s.Booking] {
			room.ID, room.Facts = s.Room, core.RoomFacts{Host: s.HostID, HostOrg: s.HostOrg, Home: s.Home, Supply: s.Supply}
			hosts[sentRow{}.payeeIn(&room, b.Merges)] = true
		}
	}
}

// nextToExport returns the first month without a list, or else the last. Its list will adjust the months before it.
func nextToExport(months Months, lists []*exported) core.Date {
	for _, m := range months {
		if !slices.ContainsFunc(lists, func(l *exported) bool { return l.Month == m.First && !l.withdrawn() }) {
			return m.First
		}
	}
	return months[len(months)-1].First
}

// assuming returns the books as they would be if the guests of some overdue bookings had arrived on their probable first nights.
func (b *Books) assuming(arrived func(booking core.ID) bool) *Books {
	then, firstNights := *b, map[core.ID]core.Date{}
	then.Stays = slices.Clip(b.Stays)
	then.Bookings = slices.Clone(b.Bookings)
	then.overdue = nil
	for _, o := range b.overdue {
		if arrived(o.booking) {
			then.Stays, firstNights[o.booking] = append(then.Stays, o.stay()), o.nights.From
		} else {
			then.overdue = append(then.overdue, o)
		}
	}
	for i := range then.Bookings {
		if row := &then.Bookings[i]; !firstNights[row.Booking].IsZero() { // the trust's paid nights count from there
			row.State = core.StateArrived
			row.ArrivedOn = firstNights[row.Booking]
			row.Lands = 0
		}
	}
	return &then
}

// AsIfAllArrived returns the books as they would be if every overdue guest had arrived as booked.
func (b *Books) AsIfAllArrived() *Books {
	return b.assuming(func(core.ID) bool { return true })
}

// readAdditions finds what each overdue stay would add to the list, including adjustments to earlier months.
func (m *Month) readAdditions(ctx context.Context, from MonthSource) error {
	if len(m.books.overdue) == 0 || m.List.incomplete {
		return nil
	}
	owed, earlier := map[core.ID]core.Pence{}, map[core.ID]core.Pence{}
	count := func(rows []core.RentRow, sign core.Pence) {
		for _, r := range rows {
			owed[r.Booking] += sign * r.Owed
			if r.From < m.Days.From {
				earlier[r.Booking] += sign * r.Owed
			}
		}
	}
	full := m.books.AsIfAllArrived().List(m.Days.From)
	count(full.Rows, 1)
	count(m.List.Rows, -1)
	if err := m.readNames(ctx, from, full.Rows); err != nil {
		return err
	}
	for _, o := range m.books.overdue {
		if who := m.names[o.booking]; owed[o.booking] > 0 && who.booking != nil {
			m.Additions = append(m.Additions, Addition{
				Lodging: who.lodging(), Dates: who.booking.Dates, FirstNight: o.nights.From,
				Owed: owed[o.booking], Earlier: earlier[o.booking],
			})
		}
	}
	slices.SortFunc(m.Additions, func(x, y Addition) int {
		return cmp.Or(cmp.Compare(x.Guest, y.Guest), cmp.Compare(x.Dates.From, y.Dates.From))
	})
	return nil
}

func (n names) lodging() Lodging {
	return Lodging{Booking: n.booking.ID, Guest: n.guest, Host: n.host.Name}
}

// Ongoing returns the stays that the list pays for, by guest.
func (m *Month) Ongoing() (all []Ongoing) {
	rowsOf, toPay := map[core.ID][]sentRow{}, map[core.ID]core.Pence{}
	var bookings []core.ID
	rows, _ := m.balanced()
	for _, r := range rows {
		if rowsOf[r.Booking] == nil {
			bookings = append(bookings, r.Booking)
		}
		rowsOf[r.Booking] = append(rowsOf[r.Booking], r)
		toPay[r.Booking] += r.sums.ToPay
	}
	for _, id := range bookings {
		who := m.names[id]
		if who.booking == nil || toPay[id] <= 0 {
			continue
		}
		stay := Ongoing{
			Lodging: who.lodging(), Owed: toPay[id], ToDecide: m.toDecide(who.booking, rowsOf[id]),
			HasLeft: !who.booking.LeftOn.IsZero(), InHome: !who.host.key.ID.IsZero(),
		}
		for _, r := range rowsOf[id] {
			if r.Nights > 0 {
				stay.Nights.From = min(cmp.Or(stay.Nights.From, r.From), r.From)
				stay.Nights.To = max(stay.Nights.To, r.From+core.Date(r.Nights))
			}
		}
		if stay.Nights.Nights() > 0 {
			all = append(all, stay)
		}
	}
	slices.SortStableFunc(all, func(x, y Ongoing) int { return cmp.Compare(x.Guest, y.Guest) })
	return all
}

// AsPlanned returns the month as it will be once the guests of some of its Additions are recorded as arriving as booked.
// Once its file is written, do record instead of its List. That saves the arrivals and the list together, or neither.
func (m *Month) AsPlanned(chosen []core.ID) (then *Month, record command.Command) {
	var batch command.Batch
	var rest []Addition
	firstNights := map[core.ID]core.Date{}
	for _, a := range m.Additions {
		if !slices.Contains(chosen, a.Booking) {
			rest = append(rest, a)
			continue
		}
		firstNights[a.Booking] = a.FirstNight
		batch.Commands = append(batch.Commands, bookings.MarkArrived{Booking: a.Booking, On: a.FirstNight, AsPlanned: true})
	}
	if len(firstNights) == 0 {
		return m, m.List
	}
	then = &Month{Org: m.Org, Trust: m.Trust, Days: m.Days, Additions: rest, audit: m.audit, imported: m.imported, names: maps.Clone(m.names)}
	then.addAll(m.staysAssuming(m.stays, firstNights), m.books.Today)
	for _, s := range m.staysAssuming(m.adjusted, firstNights) {
		then.addAdjusted(s)
	}
	then.compareWith(m.books.assuming(func(id core.ID) bool { return !firstNights[id].IsZero() }))
	batch.Commands = append(batch.Commands, then.List)
	return then, batch
}

func (m *Month) staysAssuming(stays []monthStay, firstNights map[core.ID]core.Date) []monthStay {
	stays = slices.Clone(stays)
	for i, s := range stays {
		stays[i].terms = s.terms.assuming(firstNights)
		if firstNights[s.booking.Booking].IsZero() {
			continue
		}
		n := slices.IndexFunc(m.books.overdue, func(o overdue) bool { return o.booking == s.booking.Booking })
		booking, slept := *s.booking, m.books.overdue[n].stay()
		booking.State, slept.Paid = core.StateArrived, slept.Paid.Clip(m.Days)
		stays[i].booking, stays[i].slept = &booking, []nights.Stay{slept}
	}
	return stays
}

// uncheckedWarning gives no reason for any one stay, because finance reads it too.
func (m *Month) uncheckedWarning() string {
	stays := max(len(m.Additions), len(m.Unchecked())) // a source without books has no additions
	if stays == 0 {
		return ""
	}
	words := plural.Count(stays, "stay is", "stays are") + " not counted yet because nobody has recorded that the guest arrived."
	if sum := TotalAdded(m.Additions); sum > 0 {
		words += " This leaves out up to " + sum.String() + " of rent."
	}
	return words
}

// Estimate is the rent of past months that finance has not been sent, if every overdue guest arrived as booked. It has
// no months unless such a stay would add to the rent.
type Estimate struct {
	Months  Months // with only First and NotSent
	Hosts   int
	Stays   int       // whose arrival is overdue
	Next    core.Date // the month to export first
	NoPayer bool      // an overdue stay is left out, because nobody has recorded who pays
}

// Lodging names a stay.
type Lodging struct {
	Booking     core.ID
	Guest, Host string
}

// Who returns "Ada Alder, with Iris Okafor".
func (l Lodging) Who() string { return l.Guest + ", with " + l.Host }

// Addition is what a stay would add to a month's list if its arrival were recorded on its probable first night.
type Addition struct {
	Lodging
	Dates      core.Range // as booked
	FirstNight core.Date
	Owed       core.Pence
	Earlier    core.Pence // the part of Owed that adjusts earlier months
}

// Ongoing is a stay that an export may have to ask about.
type Ongoing struct {
	Lodging
	Nights core.Range // that the list pays for
	Owed   core.Pence

	ToDecide []core.Range // those that are not paid yet, and that no lead has chosen to pay as booked
	HasLeft  bool
	InHome   bool // its host is a person
}

// TotalAdded returns what some stays would add together.
func TotalAdded(all []Addition) (sum core.Pence) {
	for _, a := range all {
		sum += a.Owed
	}
	return sum
}

// CheckAndExport is a task's way to a month's list. The user has to choose the stays and a file, so it cannot be run.
type CheckAndExport struct {
	Org   string
	Month core.Date
}

// Decide implements [command.Command].
func (CheckAndExport) Decide(command.View) ([]core.Draft, error) {
	return nil, core.Errorf(core.Invalid, "Choose where to save the list of rent owed.")
}

// ViewBooking is a way to a booking's page. It cannot be run either.
type ViewBooking struct{ Booking core.ID }

// Decide implements [command.Command].
func (ViewBooking) Decide(command.View) ([]core.Draft, error) {
	return nil, core.Errorf(core.Invalid, "Open the booking to see what you can change.")
}

// Listed returns what this list pays for a booking. Its nights are those of the trust's other lists, if this one pays for
// none. It has no names.
func (m *Month) Listed(booking core.ID) (stay Ongoing, isListed bool) {
	isOther := func(r core.RentRow) bool { return r.Booking != booking }
	rows := slices.DeleteFunc(slices.Clone(m.List.Rows), isOther)
	if spanOf(rows).Nights() <= 0 {
		for _, list := range m.books.unreplaced() {
			if list.counts && list.Month != m.Days.From {
				rows = append(rows, list.Rows...)
			}
		}
	}
	stay.Booking, stay.Nights = booking, spanOf(slices.DeleteFunc(rows, isOther))
	for _, s := range m.Stays() {
		if s.Booking == booking {
			stay.Owed += s.ToPay
		}
	}
	return stay, stay.Nights.Nights() > 0
}
