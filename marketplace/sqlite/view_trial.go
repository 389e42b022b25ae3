package sqlite

import (
	"context"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
)

// WithView calls read with a snapshot, which it must not keep. Commands can be tried on it but are not written.
func (s *Store) WithView(ctx context.Context, read func(command.View) error) error {
	return s.ask(ctx, func(a *asking) error { return read(trialView{ctx, a}) })
}

// WithShown is [Store.WithView] for a reader that also lists what the user may see.
func (s *Store) WithShown(ctx context.Context, read func(command.View, query.Shown) error) error {
	return s.ask(ctx, func(a *asking) error { return read(trialView{ctx, a}, storeIndex{ctx, a}) })
}

// trialView lets a query decide commands as a dry run, to find out which ones it can offer.
type trialView struct {
	ctx context.Context // of the query
	a   *asking
}

func (v trialView) Now() time.Time { return v.a.now.Time() }

func (v trialView) Actor() core.Actor { return v.a.me }

func (v trialView) System() *core.System { return v.a.sys }

func (v trialView) Home(id core.ID) (*core.Home, error) {
	f, err := v.a.fold(v.ctx, id, core.AggregateHome)
	return found(f.home, err, "home")
}

func (v trialView) Room(id core.ID) (*core.Room, error) {
	f, err := v.a.fold(v.ctx, id, core.AggregateRoom)
	return found(f.room, err, "room")
}

func (v trialView) Arrival(id core.ID) (*core.Arrival, error) {
	if arrival := v.a.folded[id]; arrival != nil {
		return arrival, nil
	}
	if arrival := v.a.plans.guests[id]; arrival != nil {
		return arrival, nil
	}
	f, err := v.a.fold(v.ctx, id, core.AggregateArrival)
	if v.a.plans.guests != nil {
		v.a.plans.guests[id] = f.arrival
	}
	return found(f.arrival, err, "arrival")
}

func (v trialView) Offer(id core.ID) (*core.Offer, error) {
	f, err := v.a.fold(v.ctx, id, core.AggregateOffer)
	return found(f.offer, err, "offer")
}

func (v trialView) RoomOfBooking(booking core.ID) (*core.Room, error) {
	id, err := roomOfBooking(v.ctx, v.a, booking)
	if err != nil {
		return nil, err
	}
	return v.Room(id)
}

func (v trialView) OfferOfPairing(pairing core.ID) (*core.Offer, error) {
	id, err := offerOfPairing(v.ctx, v.a, pairing)
	if err != nil {
		return nil, err
	}
	return v.Offer(id)
}

func (v trialView) LodgersIn(home core.ID, dates core.Range, except core.ID) (int, error) {
	return lodgersIn(v.ctx, v.a, home, dates, except)
}

func (v trialView) BookedElsewhere(arrival core.ID, dates core.Range, except core.ID) (core.ID, error) {
	return bookedElsewhere(v.ctx, v.a, v.a.now, arrival, dates, except)
}

func (v trialView) Imported(key [16]byte) (core.ID, error) { return imported(v.ctx, v.a, key) }

func (v trialView) Opened(ref core.Ref) (map[core.Field]string, error) {
	return v.a.s.opened(v.ctx, v.a.querier, ref)
}

func (v trialView) Text(ref core.Ref) (map[core.Field]string, error) {
	return v.a.s.text(v.ctx, v.a.querier, ref)
}

// No command that a query offers depends on the state of the logs.

func (trialView) Next(int) core.Ref { return core.Ref{} }

func (trialView) Head(core.DeviceID) uint64 { return 0 }

func (trialView) Complete(core.Ref) bool { return true }

func (trialView) Lost([]core.ID) []core.ID { return nil }
