package sqlite

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/detail"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// roomsOfHost selects one room, and the rooms of a list of records, which it takes twice.
const roomsOfHost = `(SELECT room FROM room WHERE room = record(?) OR host IN ids(?)
	OR host IS NULL AND owner IN ids(?))`

func (x storeIndex) ShownBookings(of core.ID) ([]bookings.BookingDetail, error) {
	records, err := x.a.withDuplicates(x.ctx, of)
	if err != nil {
		return nil, err
	}
	var w where
	w.and(`b.booking IN (SELECT booking FROM booking WHERE id = ? UNION ALL SELECT booking FROM booking_person WHERE arrival = ?
		UNION ALL SELECT booking FROM booking WHERE room IN `+roomsOfHost+`)`, of, of, of, records, records)
	x.a.noDraftsOfOthers(&w)
	x.a.onlyOwnBeds(&w)
	rows, err := x.a.bookingsWhere(x.ctx, w)
	if err != nil {
		return nil, err
	}
	if x.a.folds == nil { // a host's bookings share a few rooms
		x.a.folds = map[aggregateOfKind]folded{}
	}
	var all []bookings.BookingDetail
	for _, row := range slices.Backward(rows) {
		_, b, err := x.a.booking(x.ctx, row.Booking)
		if err != nil {
			return nil, err
		}
		d, err := decide(x.ctx, x.a, func(l *lookups) bookings.BookingDetail { return detail.HistoryOf(l, row, b) })
		if err != nil {
			return nil, err
		}
		all = append(all, d)
	}
	return all, nil
}

func (x storeIndex) ShownPairings(of core.ID) (all []volunteers.PairingRow, _ error) {
	if x.a.sys.Persons[of] == nil {
		return x.a.pairings(x.ctx, volunteers.PairingFilter{Arrival: of})
	}
	offers, err := x.OffersBy(of)
	for _, offer := range offers {
		rows, err := x.a.pairings(x.ctx, volunteers.PairingFilter{Offer: offer})
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return all, err
}

func (x storeIndex) ShownRooms(host core.ID) ([]rooms.RoomRow, error) {
	records, err := x.a.withDuplicates(x.ctx, host)
	if err != nil {
		return nil, err
	}
	w, err := x.a.shownRooms(x.ctx)
	if err != nil {
		return nil, err
	}
	w.and("r.room IN "+roomsOfHost, host, records, records)
	return x.a.rooms(x.ctx, w, -1, 0)
}

func (x storeIndex) ShownEntries(record core.ID) ([]*core.Entry, error) {
	if !x.a.seesAll(visibility.Arrivals) { // a colleague who already lives here is in no list of arrivals
		f, err := x.a.fold(x.ctx, record, core.AggregateArrival)
		if err != nil {
			return nil, err
		}
		if f.arrival != nil && !x.a.supports(f.arrival) {
			return nil, visibility.Arrivals.Refusal()
		}
	}
	entries, err := entriesWhere(x.ctx, x.a.querier, "aggregate = record(?) AND outcome = {outcome: applied}", record)
	return foldable(x.a.mask.earlier(entries)), err
}

func (x storeIndex) ShownTerms(org string) ([]*core.Entry, error) {
	facts, err := decide(x.ctx, x.a, func(l *lookups) bookings.PaymentFacts { return l.Rent().Facts(org) })
	return slices.DeleteFunc(facts.Entries, func(e *core.Entry) bool { return x.a.mask != nil && x.a.mask.later[e.Ref] }), err
}
