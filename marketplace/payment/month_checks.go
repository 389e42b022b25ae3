package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/reimport"
)

// audit is what finance needs to check a list.
type audit struct {
	preparer, exporter Host // the reader, and whoever saved the recorded list; only their names and keys are set
	practice           bool
	merges             command.Merges
	formerHosts        map[core.ID][]Host // by booking: those for whom some of its rent was exported
	isTracked          map[core.ID]bool   // by booking: a lead has said which of its months were paid
	selfArranged       map[core.ID]bool   // by booking
	elsewhere          map[core.ID][]core.Range
	paidOnOtherList    map[core.ID]core.Pence
	paidOutside        []*exported
	recorded           Balances // of the list that finance has
	otherMonths        map[Payee]Account
}

func (m *Month) readAudit(v command.View) (err error) {
	a, sys := &m.audit, v.System()
	a.practice = sys.Rehearsal
	a.formerHosts, a.selfArranged = map[core.ID][]Host{}, map[core.ID]bool{}
	if a.merges, err = v.Index().Merges(); err != nil {
		return err
	}
	a.paidOnOtherList = map[core.ID]core.Pence{}
	for _, r := range m.List.rivals {
		a.paidOnOtherList[r.Booking] += r.Owed
	}
	a.preparer = member(v, v.Actor().Person)
	for _, list := range m.List.sent {
		a.exporter = member(v, authorOf(sys, list.ref))
	}
	for _, r := range sentRows(m.books.unreplaced()) {
		who := m.names[r.Booking]
		if who.listing == nil {
			continue
		}
		if former := r.formerHost(who.listing, a.merges); !former.IsZero() {
			a.formerHosts[r.Booking] = append(a.formerHosts[r.Booking], member(v, former))
		}
	}
	imports, err := reimport.Read(v, reimport.List{})
	if err != nil {
		return err
	}
	a.isTracked = map[core.ID]bool{}
	for id, who := range m.names {
		a.isTracked[id] = who.booking != nil && imports.KnowsPaidMonths(who.booking.Began)
		a.selfArranged[id] = !who.host.key.ID.IsZero() && arrangedBy(sys, who.host.key.ID, who.booking, m.books.Facts.Entries)
	}
	a.paidOutside = m.books.paidOutside()
	return nil
}

func authorOf(sys *core.System, ref core.Ref) core.ID {
	if d := sys.Devices[ref.Device]; d != nil {
		return d.Person
	}
	return core.ID{}
}

func member(v command.View, id core.ID) Host {
	var text map[core.Field]string
	if p := v.System().Persons[id]; p != nil {
		text, _ = v.Text(p.Name) // the reference still identifies them
	}
	return Host{Name: cmp.Or(text[core.FieldName], "Member "+PayeeReference(id)), key: Payee{ID: id}}
}

// arrangedBy reports whether someone requested or confirmed a booking, or set who pays for it.
func arrangedBy(sys *core.System, person core.ID, b *core.Booking, terms []*core.Entry) bool {
	confirmed := func(s core.Step) bool { return s.By == person && s.What == "confirmed" }
	setPayer := func(e *core.Entry) bool {
		switch f := e.Fact.(type) {
		case *core.PaymentSet:
			return f.Booking == b.ID && authorOf(sys, e.Ref) == person
		case *core.GuestPayerSet:
			return slices.Contains(b.Facts.People, f.Arrival) && authorOf(sys, e.Ref) == person
		}
		return false
	}
	return b.Facts.Lead == person || slices.ContainsFunc(b.Trail, confirmed) || slices.ContainsFunc(terms, setPayer)
}

// nightsInTwoStays returns, by booking, the nights that one of its guests is also recorded as spending in another.
// It leaves out those that a lead has chosen to pay as booked, because finance is never told why.
func (b *Books) nightsInTwoStays(asBooked map[core.ID][]core.Range) map[core.ID][]core.Range {
	type visit struct {
		booking core.ID
		nights  core.Range
	}
	slept, twice := map[core.ID][]core.Range{}, map[core.ID][]core.Range{}
	for i := range b.Stays {
		slept[b.Stays[i].Booking] = append(slept[b.Stays[i].Booking], b.Stays[i].Paid)
	}
	visits := map[core.ID][]visit{}
	for _, row := range b.Bookings {
		for _, guest := range row.Everyone {
			for _, nights := range slept[row.Booking] {
				visits[guest] = append(visits[guest], visit{row.Booking, bookings.OwnNights(nights, guest, row.Left)})
			}
		}
	}
	for _, all := range visits {
		for _, one := range all {
			for _, other := range all {
				if both := one.nights.Clip(other.nights); one.booking != other.booking && both.Nights() > 0 {
					chosen := slices.Concat(asBooked[one.booking], asBooked[other.booking])
					twice[one.booking] = append(twice[one.booking], both.Without(chosen...)...)
				}
			}
		}
	}
	return twice
}

// preparedBy returns whose list it is. A copy is its original author's.
func (m *Month) preparedBy() Host {
	if m.isCopy {
		return m.audit.exporter
	}
	return m.audit.preparer
}

// payee returns who a row names. Changing a room's host must not rewrite what finance was sent.
func (m *Month) payee(r sentRow) Host {
	who := m.names[r.Booking]
	for _, former := range m.audit.formerHosts[r.Booking] {
		if former.key.ID == r.formerHost(who.listing, m.audit.merges) {
			former.Org = who.host.Org
			return former
		}
	}
	who.host.key.ID = m.audit.merges.Kept(who.host.key.ID)
	return who.host
}

// Reference identifies the host to finance. An organisation's is its code.
func (h Host) Reference() string { return h.key.Reference() }

// Checks returns the reasons to check some rows of the list before paying them.
func (m *Month) Checks() (all []Check) {
	rows, _ := m.balanced()
	for _, r := range rows {
		all = appendNew(all, m.checksOf(r)...)
	}
	return all
}

// MayBePaidOutside reports whether a month that was never sent has unpaid nights from before their stay was entered.
func (m *Month) MayBePaidOutside() bool {
	return m.Progress().NewToFinance() && slices.ContainsFunc(m.List.history(), m.enteredLate)
}

// enteredLate reports whether a row is unpaid, and has nights from before Settle had its stay. Settle cannot know what was paid then,
// unless the lead said so when she imported her tracker.
func (m *Month) enteredLate(r sentRow) bool {
	return r.Nights > 0 && r.paid == nil && !m.audit.isTracked[r.Booking] && r.From < m.names[r.Booking].enteredOn()
}

// missedPaymentOutside reports whether a row's month was paid outside Settle while its stay was not on the list.
func (m *Month) missedPaymentOutside(r core.RentRow) bool {
	sameStay := func(listed core.RentRow) bool { return listed.Booking == r.Booking }
	return r.Nights > 0 && slices.ContainsFunc(m.audit.paidOutside, func(list *exported) bool {
		return list.Month == monthOf(r.From).From && !list.isPartial() && !slices.ContainsFunc(list.Rows, sameStay)
	})
}

// paidOutside returns the lists that are marked as paid outside Settle, even if a month has been exported since.
func (b *Books) paidOutside() (all []*exported) {
	for _, list := range b.unreplaced() {
		all = append(all, list.versions...)
	}
	return slices.DeleteFunc(all, func(list *exported) bool { return !list.outside || !list.paid })
}

// checksOf names no guests, because the list by host has none.
func (m *Month) checksOf(r sentRow) (all []Check) {
	host, booking := m.names[r.Booking].host, "booking "+r.Booking.String()[:10]
	add := func(label, text string) {
		all = appendNew(all, Check{Booking: r.Booking, Label: label, Text: text})
	}
	m.checkAccount(r, add)
	if paid := m.audit.paidOnOtherList[r.Booking]; paid > 0 && m.isCopy && r.sums.ToPay > 0 {
		add("Paid on another list", m.payee(r).Name+" was paid "+paid.String()+" for "+booking+" on another list for this month. "+
			"Do not pay from this copy. Ask the recruitment lead to export the month again.")
	}
	nights := core.Range{From: r.From, To: r.From + core.Date(r.Nights)}
	if r.Nights > 0 && slices.ContainsFunc(m.audit.elsewhere[r.Booking], nights.Overlaps) {
		add("Same nights in 2 stays", host.Name+"’s guest ("+booking+") is recorded in 2 stays for the same nights. "+
			"The guest’s lead needs to check the dates.")
	}
	if m.enteredLate(r) {
		add("May already be paid", host.Name+" may already have been paid for nights before "+m.names[r.Booking].enteredOn().Long()+
			", when "+booking+" was entered. Check your earlier records.")
	}
	if m.missedPaymentOutside(r.RentRow) && r.paid == nil {
		add("May already be paid", host.Name+" may already have been paid for "+r.From.Time().Format("January 2006")+
			". That month was marked as paid outside Settle before "+booking+" was counted. Check your earlier records.")
	}
	wasGuests := func(n switchedNight) bool {
		return n.was != byTrust && n.now != byGuest && nights.From <= n.date && n.date < nights.To
	}
	if switched := m.names[r.Booking].switched.where(wasGuests); len(switched) > 0 && r.paid == nil {
		add("Guest may have paid", switched.warning(host.Name, "Ask the recruitment lead whether "+booking+" needs a refund."))
	}
	for _, former := range m.audit.formerHosts[r.Booking] {
		add("Host has changed", "Rent for "+booking+" was exported for "+former.Name+", but the host is now "+host.Name+". "+
			"Check who should receive that rent.")
	}
	if m.audit.selfArranged[r.Booking] {
		add("Arranged by its host", host.Name+" arranged "+booking+" in their own room. Someone else should approve this rent.")
	} else if !host.key.ID.IsZero() && host.key == m.preparedBy().key {
		add("Your own room", host.Name+" prepared this list, and is the host of "+booking+". Someone else should approve this rent.")
	}
	return all
}

func appendNew[T comparable](all []T, more ...T) []T {
	for _, each := range more {
		if !slices.Contains(all, each) {
			all = append(all, each)
		}
	}
	return all
}

// Check is a reason to look at a stay before paying its rent.
type Check struct {
	Booking     core.ID
	Label, Text string
}
