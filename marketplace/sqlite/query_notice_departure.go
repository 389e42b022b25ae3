package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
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
	if notice.NewsOf(core.StateEndedEarly, notice.Facts{ByThem: byHost, AskedAgain: staysOn && !d.Sharer}).Kind != notice.EarlyEnd {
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
func (a *asking) markUntold(ctx context.Context, rent payment.RentpaidAmounts) error {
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

// Untold reads less than untoldDeparture, because searches for a bed ask it, and notices depend on those. Its answer
// does not depend on the user's trust. It includes the nights of any other listing that may be for the same bed.
func (x helpIndex) Untold(r *core.Room) (all []command.UntoldNights, _ error) {
	elsewhere, err := x.bookingsOfVacatedTwins(r)
	if err != nil {
		return nil, err
	}
	for _, b := range slices.Concat(r.Bookings, elsewhere) {
		if b.Dates.To <= x.a.today || b.LeftOn.IsZero() && len(b.GuestsLeft) == 0 {
			continue
		}
		if _, until := b.Reopening(); x.a.now <= until { // the guest is still there
			continue
		}
		g := notice.Agreement{ID: b.ID}
		_, err := one(x.ctx, x.a, `SELECT r.id, ifnull(b.host, b.owner), max(b.asked_at, b.accepted_at, b.confirmed_at, b.ended_at),
			`+earlyDeparture+`, NOT `+endedEarly+` FROM booking b CROSS JOIN room r ON r.room = b.room WHERE b.id = ?`,
			[]any{b.ID}, &g.Room, &g.Person, &g.Since, &g.Departure.On, &g.Departure.Sharer)
		if err != nil {
			return nil, err
		}
		g.OfTrust = g.Person.IsZero() && r.Facts.Supply != core.SupplyHome
		if err := x.a.fillDeparture(x.ctx, &g); err != nil {
			return nil, err
		}
		given, err := x.a.noticesGiven(x.ctx, []core.ID{b.ID})
		if err != nil {
			return nil, err
		}
		if g.Given = given[b.ID]; g.HasUntoldDeparture() && g.Departure.IsSinceUpgrade() {
			all = append(all, command.UntoldNights{Booking: b.ID, Nights: core.Range{From: g.Departure.On, To: b.Dates.To}})
		}
	}
	return all, nil
}

// vacatedRooms returns, by host, the rooms in which a guest has given up nights that are still to come.
func (x helpIndex) vacatedRooms() (map[core.ID][]core.ID, error) {
	type key struct{}
	if byHost, ok := x.Memo()[key{}].(map[core.ID][]core.ID); ok {
		return byHost, nil
	}
	rows, err := collect(x.ctx, x.a, `SELECT ifnull(r.host, r.owner), r.id FROM booking b CROSS JOIN room r ON r.room = b.room
		WHERE b.news_at > 0 AND b.left_on BETWEEN 1 AND b.ends - 1 AND b.ends > ?`,
		[]any{x.a.today}, func(row *[2]core.ID) []any { return []any{&row[0], &row[1]} })
	if err != nil {
		return nil, err
	}
	byHost := map[core.ID][]core.ID{}
	for _, row := range rows {
		if host, room := row[0], row[1]; !slices.Contains(byHost[host], room) {
			byHost[host] = append(byHost[host], room)
		}
	}
	x.Memo()[key{}] = byHost
	return byHost, nil
}

func (x helpIndex) bookingsOfVacatedTwins(r *core.Room) (all []*core.Booking, _ error) {
	vacated, err := x.vacatedRooms()
	for _, id := range vacated[r.HostPerson()] {
		if id == r.ID || r.Facts.Supply != core.SupplyHome {
			continue
		}
		other, err := trialView(x).Room(id)
		if err != nil {
			return nil, err
		}
		twin, err := bookings.LooksLikeTwinOf(trialView(x), r, other)
		if err != nil {
			return nil, err
		}
		if twin || !r.HostPerson().IsZero() && x.a.mayShareBed(r, other) {
			all = append(all, other.Bookings...)
		}
	}
	return all, err
}

// withoutUntold returns the nights that Settle can propose.
func (a *asking) withoutUntold(ctx context.Context, r *core.Room, free []core.Range) (rest []core.Range, _ error) {
	untold, err := helpIndex{ctx, a}.Untold(r)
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
