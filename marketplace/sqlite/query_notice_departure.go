package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
)

const (
	// endedEarly is true of booking b unless it was entered, or removed as a mistake, when it was already over.
	endedEarly = `(b.left_on BETWEEN 1 AND b.ends - 1 AND (b.news_at > b.asked_at OR b.left_on >= b.asked_at / 86400)
		AND b.state <> {booking: declined} AND NOT (b.state = {booking: cancelled} AND b.left_on = b.arrived_on AND b.ends <= b.news_at / 86400))`

	// earlyDeparture is the day on which b ended early, or else the last on which a sharer left it early. It may be NULL.
	earlyDeparture = `iif(` + endedEarly + `, b.left_on, iif(b.guests_at > 0,
		(SELECT max(p.left_on) FROM booking_person p WHERE p.booking = b.booking AND p.left_on BETWEEN 1 AND b.ends - 1), NULL))`

	staysWithHost = `SELECT 1 FROM ` + withSameHost + ` AND n.starts <= b.left_on AND n.ends > b.left_on
		AND (n.state = {booking: confirmed} OR n.state = {booking: accepted} AND n.deadline >= ?2
			OR n.arrived_on > 0 AND (n.left_on = 0 OR n.left_on > b.left_on))`
)

// fillDeparture finds when an early departure was recorded, or clears one that is no news to the host.
func (a *asking) fillDeparture(ctx context.Context, g *notice.Agreement) error {
	d := g.Departure
	g.Departure = notice.Departure{}
	if d.On.IsZero() || g.OfTrust {
		return nil
	}
	entries, err := a.appliedSince(ctx, g.Room, startOf(d.On))
	if err != nil {
		return err
	}
	records := d.Records(g.ID, entries)
	byHost := slices.ContainsFunc(records, func(e *core.Entry) bool {
		_, author := a.sys.StandingOf(e.Ref)
		return !g.Person.IsZero() && author.Person == g.Person
	})
	staysOn, err := one(ctx, a, staysWithHost, []any{g.ID, a.now}, nil)
	if err != nil {
		return err
	}
	if notice.VerdictOf(core.StateEndedEarly, notice.Circumstances{ByThem: byHost, AskedAgain: staysOn && !d.Sharer}).Kind != notice.NewsEarlyEnd {
		return nil
	}
	d.At = g.Since
	if len(records) > 0 {
		d.At = records[0].Clock.Instant()
	}
	d.Upgraded, err = a.upgradedFor(ctx, settingDeparturesFrom)
	if err != nil {
		return err
	}
	g.Departure = d
	return nil
}

// markUntold marks the reductions of rent that would announce an early departure.
func (a *asking) markUntold(ctx context.Context, rent payment.Amounts) error {
	for i, amount := range rent {
		if amount.Pence >= 0 || amount.Booking.IsZero() {
			continue
		}
		untold, err := a.untoldDeparture(ctx, amount.Booking)
		if err != nil {
			return err
		}
		rent[i].Untold = !untold.On.IsZero()
	}
	return nil
}

// untoldDeparture is zero if there is none. It leaves out one from before an upgrade, which has already been shown.
func (a *asking) untoldDeparture(ctx context.Context, booking core.ID) (notice.Departure, error) {
	found, err := a.agreements(ctx, a.affairs(ctx).Orgs, booking)
	if err != nil || len(found) == 0 || !found[0].LeftEarly || !found[0].Departure.IsSinceUpgrade() {
		return notice.Departure{}, err
	}
	return found[0].Departure, nil
}

// withoutUntold returns the nights that Settle can propose.
func (a *asking) withoutUntold(ctx context.Context, r *core.Room, free []core.Range) (rest []core.Range, _ error) {
	untold, err := storeIndex{ctx, a}.Untold(r)
	var hidden []core.Range
	for _, u := range untold {
		hidden = append(hidden, u.Nights)
	}
	for _, nights := range free {
		rest = append(rest, nights.Without(hidden...)...)
	}
	return rest, err
}

// beforeUntoldDeparture returns what the host's Home keeps showing. It is nil if there is no such departure.
func (a *asking) beforeUntoldDeparture(ctx context.Context, booking core.ID) (*coming.AsBooked, error) {
	departure, err := a.untoldDeparture(ctx, booking)
	if err != nil || departure.On.IsZero() {
		return nil, err
	}
	_, b, err := a.keptBooking(ctx, booking)
	if err != nil || b == nil {
		return nil, err
	}
	names, err := a.guestNames(ctx, b)
	if err != nil {
		return nil, err
	}
	pay, err := a.whoPaysBefore(ctx, booking, departure)
	if err != nil {
		return nil, err
	}
	was, gone := &coming.AsBooked{Payers: pay.Rows(payment.ToHost).Payers(), Terms: pay.Rows(payment.ToHost)}, departure.Others(b.GuestsLeft)
	for i, guest := range b.Facts.People {
		if i < len(names) && !slices.ContainsFunc(gone, func(g core.GuestLeft) bool { return g.Arrival == guest }) {
			was.Names = append(was.Names, names[i])
		}
	}
	return was, nil
}
