package sqlite

import (
	"context"
	"strconv"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// fillFlightAsked adds the landing that the driver last agreed to, or was asked about.
func (a *asking) fillFlightAsked(ctx context.Context, g *notice.Agreement) error {
	o, err := trialView{ctx, a}.OfferOfPairing(g.ID)
	if err != nil {
		return err
	}
	p, ok := o.PairingByID(g.ID)
	if !ok {
		return nil
	}
	if r := p.Retimed; r != nil {
		if g.WasLanding, g.WasAirport = r.At, r.Airport; r.At == g.Lands && r.Airport == g.Airport && g.Moved <= max(r.LandsSince, r.AirportSince) {
			g.Moved = 0
		}
		return nil
	}
	// The projection's asked_entry will not do, because it moves on whenever the volunteer is sent new details.
	var asked core.Clock
	row, err := entryRow(ctx, a.querier, p.Asked)
	if err == nil {
		_, err = one(ctx, a, "SELECT clock FROM entry WHERE id = ?", []any{row}, &asked)
	}
	if err != nil {
		return err
	}
	was, err := a.arrivalAsOf(ctx, g.Arrival, asked)
	if was != nil {
		g.WasLanding, g.WasAirport = was.Facts.At, was.Facts.Airport
	}
	return err
}

// fillEmailTerms adds the terms that take time to read: who pays a host, and where a driver is going.
func (a *asking) fillEmailTerms(ctx context.Context, g *notice.Agreement) (err error) {
	if g.Help != core.OfferPickup || g.Lands.IsZero() || g.Stage != notice.Asked && g.Stage != notice.Confirmed {
		return a.fillWhoPays(ctx, g)
	}
	g.Going, err = a.destination(ctx, g.ID, g.Arrival)
	return err
}

// introduceIfUnheard treats a driver as if they had no computer, while it lacks a guest's new details or destination.
func (a *asking) introduceIfUnheard(ctx context.Context, g *notice.Agreement, briefed core.Instant) error {
	redirected, err := a.redirected(ctx, g.ID, g.Arrival, g.Lands, g.Since)
	if err != nil {
		return err
	}
	changed := max(briefed, redirected)
	if changed <= max(g.Since, g.Moved) { // those have their own news
		return nil
	}
	t, err := a.tracker(ctx)
	if err != nil || !t.Tracks(changed, t.computers[g.Person]) {
		return err
	}
	entries, err := collect(ctx, a, `SELECT d.key, e.id - (d.id << 40) FROM entry e CROSS JOIN device d ON d.id = e.id >> 40
		WHERE instant(e.clock) = :changed AND e.aggregate IN (SELECT offer FROM pairing WHERE id = :id
			UNION ALL SELECT b.room FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = :arrival)`,
		params{"id": g.ID, "arrival": g.Arrival, "changed": changed}.Args(), func(r *core.Ref) []any { return []any{&r.Device, &r.Seq} })
	if err != nil {
		return err
	}
	progress, err := t.progress(ctx, g.Person, changed, entries)
	if progress.IsOverdue(changed, g.Lands, a.now) {
		g.Introduction = notice.Introduction{Version: strconv.FormatInt(int64(changed), 10), Since: changed}
	}
	return err
}
