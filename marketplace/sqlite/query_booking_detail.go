package sqlite

import (
	"context"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/detail"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/volunteers"
)

// BookingDetail implements [query.Queries].
func (s *Store) BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error) {
	var d bookings.BookingDetail
	err := s.ask(ctx, func(a *asking) error {
		r, b, err := a.booking(ctx, id)
		if err != nil {
			return err
		}
		var w where
		w.and("b.id = ?", id)
		a.noDraftsOfOthers(&w)
		a.onlyOwnBeds(&w)
		rows, err := a.bookingsWhere(ctx, w)
		switch {
		case err != nil:
			return err
		case len(rows) == 0 && b.State == core.StateDraft:
			return notHere("booking")
		case len(rows) == 0:
			return visibility.Stays.Refusal()
		}
		if err := a.fillMisfit(ctx, &rows[0]); err != nil {
			return err
		}

		d, err = decide(ctx, a, func(l *lookups) bookings.BookingDetail { return detail.Of(l, rows[0], r, b) })
		if err != nil {
			return err
		}
		if d.Turn, err = a.turn(ctx, r, b); err != nil {
			return err
		}
		if err := a.bookingWaiting(ctx, &d, r); err != nil {
			return err
		}
		return a.fillUnreadable(ctx, &d, r)
	})
	return d, err
}

// partyNames returns the name, or else the alias, of each guest. It skips guests with neither.
func (a *asking) partyNames(ctx context.Context, people []core.ID) ([]string, error) {
	var names []string
	for _, id := range people {
		name, alias, err := a.arrivalNames(ctx, id)
		switch {
		case err != nil:
			return nil, err
		case name != "":
			names = append(names, name)
		case alias != "":
			names = append(names, alias)
		}
	}
	return names, nil
}

// booking folds a booking with its room, adds when its guests come, and opens its right to rent checks.
func (a *asking) booking(ctx context.Context, id core.ID) (*core.Room, *core.Booking, error) {
	room, err := roomOfBooking(ctx, a.querier, id)
	if err != nil {
		return nil, nil, err
	}
	f, err := a.fold(ctx, room, core.AggregateRoom)
	if err != nil {
		return nil, nil, err
	}
	if f.room == nil {
		return nil, nil, notHere("booking")
	}
	b, ok := f.room.BookingByID(id)
	if !ok {
		return nil, nil, notHere("booking")
	}
	if b, err = a.landed(ctx, b); err != nil {
		return nil, nil, err
	}
	b, err = b.WithChecksOpened(func(ref core.Ref) (map[core.Field]string, error) {
		return a.s.opened(ctx, a.querier, ref)
	})
	return f.room, b, err
}

// The rest implement [detail.Records].

func (l *lookups) PartyNames(guests []core.ID) []string {
	names, err := l.a.partyNames(l.ctx, guests)
	l.Keep(err)
	return names
}

func (l *lookups) Guardians(org string) []string {
	names, err := l.a.guardians(l.ctx, org)
	l.Keep(err)
	return names
}

func (l *lookups) OpenPairings(guest core.ID) []volunteers.PairingRow {
	all, err := l.a.pairings(l.ctx, volunteers.PairingFilter{Arrival: guest, Open: true})
	l.Keep(err)
	return all
}
