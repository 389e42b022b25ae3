package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// ownShares changes the bookings that a guest was taken off to how they ended for that guest.
func (a *asking) ownShares(ctx context.Context, d *arrivals.ArrivalDetail) error {
	return a.each(ctx, `SELECT b.id, p.left_on FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = ? AND p.left_on IS NOT NULL`, []any{d.Arrival}, func(scan scanner) error {
		var left core.GuestLeft
		err := scan(&left.Booking, &left.On)
		for i := range d.Bookings {
			if r := &d.Bookings[i]; r.Booking == left.Booking {
				own := command.PlannedBed{ArrivedOn: r.ArrivedOn, LeftOn: r.LeftOn}.For(&left)
				r.State, r.ArrivedOn, r.LeftOn, r.Deadline, r.Gap = own.State, own.ArrivedOn, own.LeftOn, 0, command.Gap{}
				r.Arrival, r.Guest, r.Sharers, r.People = d.Arrival, d.Name, "", 1
			}
		}
		return err
	})
}

// nameInParty picks one guest from the names that were sent with a booking or pairing, and corrects the name.
func (a *asking) nameInParty(ctx context.Context, names []string, began int64, arrival core.ID) (string, error) {
	var place int
	var booking core.ID
	if _, err := one(ctx, a, `SELECT p.place, b.id FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = ? AND b.began_entry = ?`, []any{arrival, began}, &place, &booking); err != nil {
		return "", err
	}
	return a.currentName(ctx, booking, arrival, names[min(place, len(names)-1)])
}

// fillLatestLanding gives a shared booking the landing that changed last, so that its host hears about every guest's.
func (a *asking) fillLatestLanding(ctx context.Context, g *notice.Agreement) error {
	latest := *g
	_, err := one(ctx, a, `SELECT v.id, v.at, v.airport, max(v.lands_since, v.airport_since) AS moved
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE b.id = ? AND p.left_on IS NULL AND moved >= b.accepted_at
		ORDER BY v.at >= ? AND moved >= ? DESC, moved DESC, p.place LIMIT 1`, // someone who has landed must not hide another's news
		[]any{g.ID, a.now, g.Since}, &latest.Arrival, &latest.Lands, &latest.Airport, &latest.Moved)
	if err == nil && g.Lands.IsZero() { // the first guest is not coming from the airport, but another may be
		latest.Lands, err = a.landingFor(ctx, g.ID, latest.Arrival, latest.Lands, g.Dates.From)
	}
	if !latest.Lands.IsZero() {
		*g = latest
	}
	return err
}

// fillSameTrip counts the other people whom a volunteer has agreed to help on the same trip.
func (a *asking) fillSameTrip(ctx context.Context, g *notice.Agreement) error {
	trip, untimed := core.Span{From: g.Meeting - guests.SameTrip, Until: g.Meeting + guests.SameTrip}, core.Instant(0)
	if day := g.Meeting.Date(); g.Help == core.OfferPickup {
		if untimed = core.LandingOn(day); g.Meeting == untimed { // it could be with anyone who lands that day
			trip = core.Span{From: startOf(day) - 1, Until: startOf(day + 1)}
		}
	}
	if waiting.IsOuting(g.Help) { // or one that has moved by an hour would seem to have lost a guest
		trip = core.Span{From: g.Meeting - 1, Until: g.Meeting + 1}
	}
	_, err := one(ctx, a, `SELECT count(DISTINCT n.arrival), max(n.at) FROM pairing p CROSS JOIN pairing n ON n.offer = p.offer
		WHERE p.id = ? AND n.arrival <> p.arrival AND n.state = {pairing: accepted} AND (n.at > ? AND n.at < ? OR n.at = ?)`,
		[]any{g.ID, trip.From, trip.Until, untimed}, &g.Others, &g.OthersAt)
	return err
}
