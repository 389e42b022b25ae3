package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/sync/oplog"
)

// HotelNights implements [nights.HotelSource]. The rules are in [arrivals.HotelCounter].
func (s *Store) HotelNights(ctx context.Context, f nights.Filter) (hotels nights.Hotels, _ error) {
	err := s.askAbout(ctx, visibility.Figures, func(a *asking) error {
		people, err := a.travellersWhere(ctx, "1", " WHERE "+hasBedOutside, nil)
		if err != nil {
			return err
		}
		if err := a.prepareJourneys(ctx, people); err != nil {
			return err
		}

		counter := arrivals.HotelCounter{Filter: f, Open: a.open(ctx), WasSealed: func(ref core.Ref) (bool, error) { return a.hadPrivatePart(ctx, ref) }}
		for _, p := range people {
			guest := a.folded[p.id]
			if guest == nil || a.mask.hides(p.id) || !f.AdmitsGuestsOf(a.sys, guest.Facts.Org) {
				continue
			}
			imported, err := a.finishedStays(ctx, p.id, guest.Facts.At)
			if err != nil {
				return err
			}
			plan := arrivals.PlanOf(arrivals.JourneyInput{Arrival: guest, Now: a.now, Beds: p.beds, Imported: imported})
			if err := counter.Add(&plan); err != nil {
				return err
			}
		}
		hotels = counter.Hotels
		return nil
	})
	return hotels, err
}

func (a *asking) hadPrivatePart(ctx context.Context, ref core.Ref) (bool, error) {
	row, err := entryRow(ctx, a.querier, ref)
	if err != nil {
		return false, err
	}
	_, state, err := partAt(ctx, a.querier, row)
	return state != oplog.NoPrivate, err
}
