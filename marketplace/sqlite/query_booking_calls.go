package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/today"
)

// Calls returns the calls for nights to come of the arrivals for whom this person may act, in the order of the landings.
func (s *Store) Calls(ctx context.Context) (all []bookings.CallRow, err error) {
	err = s.ask(ctx, func(a *asking) error {
		a.folds = map[aggregateOfKind]folded{}
		rows, err := a.called(ctx, "a.at + max(a.nights, ?) * ? > ?", core.UsualNights, day, a.now)
		src := a.lookups(ctx)
		all = today.CallRows(src, rows)
		return cmp.Or(err, src.err)
	})
	return all, err
}

// called returns the open arrivals with calls for whom this person may act.
func (a *asking) called(ctx context.Context, condition string, args ...any) ([]guests.ArrivalRow, error) {
	var found []int64
	err := a.each(ctx, "SELECT a.arrival, a.org FROM call c CROSS JOIN arrival a ON a.arrival = c.arrival WHERE a.closed = 0 AND "+condition+" ORDER BY a.at, a.id",
		args, func(scan scanner) error {
			var row int64
			var org string
			err := scan(&row, &org)
			if a.actsFor(org) {
				found = append(found, row)
			}
			return err
		})
	if err != nil {
		return nil, err
	}
	return a.arrivals(ctx, found)
}

func (a *asking) callsOf(ctx context.Context, id core.ID) ([]bookings.CallStatus, error) {
	v := trialView{ctx, a}
	arrival, err := v.Arrival(id)
	if err != nil {
		return nil, err
	}
	return bookings.CallsAt(v, arrival)
}

// openCalls returns the calls that have found no bed yet, by each of their arrivals.
func (a *asking) openCalls(ctx context.Context) (map[core.ID][]bookings.CallStatus, error) {
	if a.bedCalls != nil {
		return a.bedCalls, nil
	}
	a.bedCalls = map[core.ID][]bookings.CallStatus{}
	ids, err := a.ids(ctx, "SELECT a.id FROM call c CROSS JOIN arrival a ON a.arrival = c.arrival WHERE c.open")
	for _, id := range ids {
		calls, err := a.callsOf(ctx, id)
		if err != nil {
			return nil, err
		}
		for _, s := range calls {
			for _, person := range s.People() {
				if s.State == bookings.CallAsking && !isTakenOff(&s, person) || s.State == bookings.CallRanOut {
					a.bedCalls[person] = append(a.bedCalls[person], s)
				}
			}
		}
	}
	return a.bedCalls, err
}

// isTakenOff reports whether a sharer has been removed from every request that a call is waiting for.
func isTakenOff(s *bookings.CallStatus, person core.ID) (off bool) {
	for _, r := range s.Requests {
		if r.Booking == nil || r.Booking.State != core.StateRequested {
			continue
		}
		if off = !slices.Contains(r.Booking.Guests(), person); !off {
			break
		}
	}
	return off
}

func (a *asking) fillTurn(ctx context.Context, b *bookings.BookingRow) error {
	// Once a host has declined, the search is no longer her business.
	if b.State != core.StateRequested && (b.State != core.StateDeclined || !a.me.Roles.Has(core.FullRoles)) {
		return nil
	}
	if copied, err := a.ownPlanCopy(ctx, b.Booking, b.Arrival); copied != nil {
		b.TurnEnds = copied.TurnEnds
		return err
	} else if err != nil {
		return err
	}
	if open, err := one(ctx, a, "SELECT 1 FROM call WHERE open AND arrival = record(?)", []any{b.Arrival}, nil); !open {
		return err
	}
	calls, err := a.callsOf(ctx, b.Arrival)
	for _, s := range calls {
		for _, x := range s.Requests {
			if x.Booking.ID == b.Booking {
				b.TurnEnds = s.TurnEnd(x.Booking.RequestedAt)
			}
		}
	}
	return err
}
