package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
)

// A lead can choose to pay for a room that was empty. The list records which nights, so that nobody is asked twice.

// PayingAsBooked returns the month with those choices, which its List will record.
func (m *Month) PayingAsBooked(chosen []core.PaidAsBooked) *Month {
	if len(chosen) == 0 {
		return m
	}
	then, books := *m, *m.books
	books.asBooked = chosen
	then.compareWith(&books)
	return &then
}

// nightsAsBooked returns the choices of all the lists, by booking.
func (b *Books) nightsAsBooked(lists []*exported) map[core.ID][]core.Range {
	all, nights := slices.Clone(b.asBooked), map[core.ID][]core.Range{}
	for _, list := range lists {
		all = append(all, list.AsBooked...)
	}
	for _, chosen := range all {
		nights[chosen.Booking] = append(nights[chosen.Booking], chosen.Nights)
	}
	return nights
}

// toDecide is [Ongoing.ToDecide] for one booking's rows. A room is not empty before a sharer's recorded departure.
func (m *Month) toDecide(b *core.Booking, rows []sentRow) (all []core.Range) {
	var unpaid []core.RentRow
	for _, r := range rows {
		if r.paid == nil {
			unpaid = append(unpaid, r.RentRow)
		}
	}
	decided := slices.Clone(m.List.asBooked[b.ID])
	for _, sharer := range b.GuestsLeft {
		decided = append(decided, core.Range{From: core.MinDate, To: sharer.On})
	}
	for _, night := range paidNights(unpaid) {
		all = append(all, core.Range{From: night, To: night + 1}.Without(decided...)...)
	}
	return all
}

// paidNights returns the nights that some rows pay for, and do not take back, in order.
func paidNights(rows []core.RentRow) (nights []core.Date) {
	times := map[core.Date]int{}
	for _, r := range rows {
		for i := range max(r.Nights, -r.Nights) {
			times[r.From+core.Date(i)] += cmp.Compare(r.Nights, 0)
		}
	}
	for night, count := range times {
		if count > 0 {
			nights = append(nights, night)
		}
	}
	slices.Sort(nights)
	return nights
}

// asBookedNotes never say why. A lead gets none for their own room, or they would learn that their guest has gone.
func (m *Month) asBookedNotes(rows []tableRow) (all []string) {
	reader := m.audit.merges.Kept(m.audit.preparer.key.ID)
	for _, r := range rows {
		nights := core.Range{From: r.From, To: r.From + core.Date(r.Nights)}
		isChosen := r.Nights > 0 && !r.booked && slices.ContainsFunc(m.List.asBooked[r.Booking], nights.Overlaps)
		isOwn := !reader.IsZero() && r.host.key.ID == reader
		if isChosen && !isOwn {
			all = appendNew(all, "Paid as booked: "+r.host.Name+", booking "+r.Booking.String()[:10]+".")
		}
	}
	return all
}
