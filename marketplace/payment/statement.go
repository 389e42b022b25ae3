package payment

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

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

// spanOf returns the first and last of the nights that some rows pay for, and do not take back.
func spanOf(rows []core.RentRow) (span core.Range) {
	if nights := paidNights(rows); len(nights) > 0 {
		span = core.Range{From: nights[0], To: nights[len(nights)-1] + 1}
	}
	return span
}

// Statements returns each host's part of the list that finance has. It leaves out organisations, and the reader's own rooms.
func (m *Month) Statements() (all []Statement, _ error) {
	if err := m.List.Refusal(); err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(m.List.sent, func(list *exported) bool { return !list.outside }) {
		return nil, core.Errorf(core.Refused, "%s has not been exported, so there are no rent emails. Export it first.", m.Name())
	}
	recorded, err := m.Copy()
	if err != nil {
		return nil, err
	}
	balances, leftOut, rowsOf := recorded.Balances(), m.hostsLeftOut(recorded.List.Rows), map[Payee][]tableRow{}
	for _, r := range recorded.tableRows() {
		rowsOf[r.host.key] = append(rowsOf[r.host.key], r)
	}
	for _, a := range m.Additions {
		if host := m.hostNow(a.Booking); balances.Of(host.key).Name == "" {
			balances = append(balances, Balance{Payee: host.key, Name: host.Name})
		}
	}
	me := m.audit.merges.Kept(m.audit.preparer.key.ID)
	for _, b := range balances {
		own := rowsOf[b.Payee]
		isMine := slices.ContainsFunc(own, func(r tableRow) bool { return m.hostNow(r.Booking).key.ID == me })
		if b.ID.IsZero() || b.ID == me || isMine {
			continue
		}
		all = append(all, Statement{
			Balance: b, Month: m.Days.From, WhenPaid: m.books.Facts.WhenPaid, Stays: m.statedStays(own), LacksStay: leftOut[b.Payee],
			NewHost: slices.ContainsFunc(own, func(r tableRow) bool { return m.hostNow(r.Booking).key != b.Payee }),
		})
	}
	return all, nil
}

func (m *Month) hostNow(booking core.ID) Host {
	return m.payee(sentRow{RentRow: core.RentRow{Booking: booking}})
}

// hostsLeftOut returns those who have a stay that some recorded rows lack.
func (m *Month) hostsLeftOut(recorded []core.RentRow) map[Payee]bool {
	hosts := map[Payee]bool{}
	for _, a := range m.Additions {
		hosts[m.hostNow(a.Booking).key] = true
	}
	for _, line := range m.Unrecorded {
		hosts[m.hostNow(line.Booking).key] = true
	}
	for _, r := range m.List.Rows[len(recorded):] {
		if r.Nights > 0 && !slices.ContainsFunc(recorded, func(sent core.RentRow) bool { return sent.Booking == r.Booking }) {
			hosts[m.hostNow(r.Booking).key] = true
		}
	}
	return hosts
}

// statedStays joins one host's rows by booking, and then by month.
func (m *Month) statedStays(rows []tableRow) (all []StatedStay) {
	var bookings []core.ID
	var months []core.Date
	byMonth := map[stayMonth][]core.RentRow{}
	for _, r := range rows {
		key := stayMonthOf(r.RentRow)
		bookings, months = appendNew(bookings, r.Booking), appendNew(months, key.month)
		byMonth[key] = append(byMonth[key], r.RentRow)
	}
	for _, booking := range bookings {
		stay := StatedStay{Booking: booking, Guest: m.names[booking].guest}
		for _, month := range months {
			of := byMonth[stayMonth{month, booking}]
			part := StatedNights{Month: month, Count: roomNights(of), Span: spanOf(of), Owed: total(of).Owed}
			if month == m.Days.From {
				stay.Nights = part
			} else if part.Owed != 0 {
				stay.Adjustments = append(stay.Adjustments, part)
			}
		}
		stay.GuestPaysRest = slices.ContainsFunc(m.stays, func(s monthStay) bool {
			direct := s.terms.part(byGuest).Nights
			return s.booking.Booking == booking && direct.Overlaps(m.Days) && direct.To > stay.Nights.Span.To
		})
		all = append(all, stay)
	}
	return all
}
