package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

// askedClock returns the clock of a pairing's request. The projection's asked_entry will not do, because it moves on
// whenever the volunteer is sent new details, such as another flight number.
func (a *asking) askedClock(ctx context.Context, pairing marketplace.ID) (asked marketplace.Clock, err error) {
	o, err := trialView{ctx, a}.OfferOfPairing(pairing)
	if err != nil {
		return 0, err
	}
	i := slices.IndexFunc(o.Pairings, func(p *marketplace.Pairing) bool { return p.ID == pairing })
	if i < 0 {
		return 0, nil
	}
	row, err := entryRow(ctx, a.querier, o.Pairings[i].Asked)
	if err == nil {
		_, err = one(ctx, a, "SELECT clock FROM entry WHERE id = ?", []any{row}, &asked)
	}
	return asked, err
}

// fillFlightAsked folds the arrival as it was when the driver was asked.
func (a *asking) fillFlightAsked(ctx context.Context, g *notice.Agreement) error {
	asked, err := a.askedClock(ctx, g.ID)
	if err != nil {
		return err
	}
	entries, err := entriesWhere(ctx, a.querier, "aggregate = "+numberOf+" AND outcome = {outcome: applied}", g.Arrival)
	entries = slices.DeleteFunc(entries, func(e storedEntry) bool { return e.entry.Clock > asked })
	if err != nil || len(entries) == 0 {
		return err
	}
	if was, _ := marketplace.FoldArrival(a.sys, foldable(entries)); was != nil {
		g.WasLanding, g.WasAirport = was.Facts.At, was.Facts.Airport
	}
	return nil
}

// fillEmailTerms adds the terms that take time to read: who pays a host, and where a driver is going.
func (a *asking) fillEmailTerms(ctx context.Context, g *notice.Agreement) (err error) {
	if g.Help != marketplace.OfferPickup || g.Lands.IsZero() || g.Stage != notice.Asked && g.Stage != notice.Confirmed {
		return a.fillWhoPays(ctx, g)
	}
	g.Going, err = a.destination(ctx, g.Arrival, marketplace.NightOf(g.Lands))
	return err
}
