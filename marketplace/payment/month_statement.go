package payment

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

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
	balances := recorded.Balances()
	leftOut := m.hostsLeftOut(recorded.List.Rows)
	rowsOf := map[Payee][]tableRow{}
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

// Statement is one host's part of an exported list.
type Statement struct {
	Balance
	Month    core.Date
	WhenPaid string // in the trust's words; may be empty
	Stays    []StatedStay

	LacksStay bool // the list leaves out one of their stays
	NewHost   bool // one of their rooms has had another host since
}

// StatedStay is what a [Statement] has for one booking.
type StatedStay struct {
	Booking     core.ID
	Guest       string
	Nights      StatedNights // in the list's own month
	Adjustments []StatedNights

	GuestPaysRest bool // the stay has later nights in that month, which the list does not pay for

	// These are as the host last heard them. Package thanks adds them.
	Leaves  core.Date // zero if the guest never came, or stays on under another booking
	HasLeft bool
	IsPast  bool // the leaving date has passed, whether or not that is recorded
	Deposit core.Pence
}

// StatedNights is some nights in one month. An adjustment's count and sum may be negative.
type StatedNights struct {
	Month core.Date
	Count int
	Span  core.Range
	Owed  core.Pence
}
