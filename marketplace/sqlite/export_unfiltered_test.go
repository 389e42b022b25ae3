package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// Unfiltered reads what a store holds and its keys open, whatever its user is shown. Tests of encryption use it, so that
// hiding a record cannot make them pass.
type Unfiltered struct{ Of *Store }

func unfiltered[T any](ctx context.Context, s *Store, read func(*asking) (T, error)) (answer T, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		a.self = core.DeviceID{}
		answer, err = read(a)
		return err
	})
	return answer, err
}

func (u Unfiltered) ArrivalDetail(ctx context.Context, id core.ID) (arrivals.ArrivalDetail, error) {
	return unfiltered(ctx, u.Of, func(a *asking) (d arrivals.ArrivalDetail, err error) {
		err = a.readArrival(ctx, id, &d)
		return d, err
	})
}

func (u Unfiltered) Journey(ctx context.Context, id core.ID) (arrivals.Journey, error) {
	return unfiltered(ctx, u.Of, func(a *asking) (arrivals.Journey, error) { return a.journey(ctx, id, true) })
}

func (u Unfiltered) Pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error) {
	return unfiltered(ctx, u.Of, func(a *asking) ([]volunteers.PairingRow, error) { return a.pairings(ctx, f) })
}
