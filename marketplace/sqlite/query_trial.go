package sqlite

import (
	"context"
	"time"

	"settle.example/settle/marketplace"
)

// trialView lets a query decide commands without writing, to find out which acts it may offer.
type trialView struct {
	ctx context.Context // of the query
	a   *asking
}

var _ marketplace.View = trialView{}

func (v trialView) Now() time.Time              { return v.a.now.Time() }
func (v trialView) Actor() marketplace.Actor    { return v.a.me }
func (v trialView) System() *marketplace.System { return v.a.sys }

func (v trialView) Home(id marketplace.ID) (*marketplace.Home, error) {
	f, err := v.a.fold(v.ctx, id, marketplace.AggregateHome)
	return found(f.home, err, "home")
}

func (v trialView) Room(id marketplace.ID) (*marketplace.Room, error) {
	f, err := v.a.fold(v.ctx, id, marketplace.AggregateRoom)
	return found(f.room, err, "room")
}

func (v trialView) Arrival(id marketplace.ID) (*marketplace.Arrival, error) {
	f, err := v.a.fold(v.ctx, id, marketplace.AggregateArrival)
	return found(f.arrival, err, "arrival")
}

func (v trialView) Offer(id marketplace.ID) (*marketplace.Offer, error) {
	f, err := v.a.fold(v.ctx, id, marketplace.AggregateOffer)
	return found(f.offer, err, "offer")
}

func (v trialView) RoomOfBooking(booking marketplace.ID) (*marketplace.Room, error) {
	id, err := roomOfBooking(v.ctx, v.a, booking)
	if err != nil {
		return nil, err
	}
	return v.Room(id)
}

func (v trialView) OfferOfPairing(pairing marketplace.ID) (*marketplace.Offer, error) {
	id, err := offerOfPairing(v.ctx, v.a, pairing)
	if err != nil {
		return nil, err
	}
	return v.Offer(id)
}

func (v trialView) LodgersIn(home marketplace.ID, dates marketplace.Range, except marketplace.ID) (int, error) {
	return lodgersIn(v.ctx, v.a, home, dates, except)
}

func (v trialView) BookedElsewhere(arrival marketplace.ID, dates marketplace.Range, except marketplace.ID) (marketplace.ID, error) {
	return bookedElsewhere(v.ctx, v.a, v.a.now, arrival, dates, except)
}

func (v trialView) Imported(key [16]byte) (marketplace.ID, error) { return imported(v.ctx, v.a, key) }

func (v trialView) Opened(ref marketplace.Ref) (map[marketplace.Field]string, error) {
	return v.a.s.opened(v.ctx, v.a.querier, ref)
}

func (v trialView) Text(ref marketplace.Ref) (map[marketplace.Field]string, error) {
	return v.a.s.text(v.ctx, v.a.querier, ref)
}

// No act that a query offers depends on the state of the logs.

func (trialView) Next(int) marketplace.Ref                           { return marketplace.Ref{} }
func (trialView) Head(marketplace.DeviceID) uint64                   { return 0 }
func (trialView) Complete(marketplace.Ref) bool                      { return true }
func (trialView) Lost([]marketplace.ID) []marketplace.ID             { return nil }
func (trialView) Parts(marketplace.ID) ([]*marketplace.Entry, error) { return nil, nil }
