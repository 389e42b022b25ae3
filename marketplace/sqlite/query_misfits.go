package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
)

// The queries of misfits share their arguments: one arrival or NULL, the user's organisations, now and the oldest news.
// They only choose what is worth checking, because checking means decrypting.
const (
	misfitArrival = "v.closed = 0 AND v.org IN " + myTrusts
	// No comparison with the time of the request, because an earlier edit can get here later.
	wasEdited = `EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = v.arrival
		AND e.clock < (SELECT clock FROM entry WHERE id = v.last_entry))`

	misfitBookings = misfitColumns + " FROM booking b" + misfitGuests + " ORDER BY b.id"
	// Without NOT INDEXED, SQLite reads every agreed booking by its state.
	misfitBookingsOfOne = misfitColumns + " FROM booking b NOT INDEXED" + misfitGuests +
		" AND b.booking IN (SELECT booking FROM booking_person WHERE arrival = ?1) ORDER BY b.id"

	misfitColumns = "SELECT b.id, b.room_changed, 1, v.last_entry, v.needs"
	misfitGuests  = ` CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE b.state IN ({booking: accepted, confirmed, arrived}) AND b.ends > ?4 AND (b.deadline = 0 OR b.deadline >= ?3)
			AND p.left_on IS NULL AND ` + misfitArrival + ` AND (b.room_changed OR ` + wasEdited + `)`

	misfitPairings = `SELECT p.id, o.volunteer, p.state = {pairing: declined}, o.kind = {help: pickup} AND ` + wasEdited + `,
			v.last_entry, v.needs
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE p.guest_org IN ` + myTrusts + ` AND (p.state = {pairing: accepted} AND (p.at > ?3 OR p.at = ?5) AND NOT o.volunteer_left
			OR p.state = {pairing: declined} AND iif(p.at > 0, p.at > ?3 OR p.at = ?5, p.answered_at > ?4)
				AND NOT EXISTS (SELECT 1 FROM help_call c WHERE c.arrival = p.arrival AND c.kind = o.kind AND (c.open OR c.at >= p.asked_at))
				AND (o.kind <> {help: pickup} OR EXISTS (SELECT 1 FROM gap x WHERE x.arrival = v.arrival AND x.kind = {gap: pickup}
					AND x.holds <= ?3 AND x.held > ?3))
				AND NOT EXISTS (SELECT 1 FROM pairing n CROSS JOIN offer f ON f.offer = n.offer WHERE n.arrival = p.arrival
					AND f.kind = o.kind AND n.id <> p.id AND (n.state IN ({pairing: accepted, done})
						OR n.state = {pairing: asked} AND n.deadline >= p.answered_at
						OR n.state = {pairing: declined} AND (n.answered_at, n.id) > (p.answered_at, p.id))))
			AND ` + misfitArrival + ` AND (?1 IS NULL OR v.id = ?1) ORDER BY p.id`
)

// misfitCandidate is a booking or pairing that may no longer fit its guest.
type misfitCandidate struct {
	id, volunteer marketplace.ID
	changed       bool // the room has, or the request was declined
	edited        bool // the guest's record has been
	last          int64
	needs         marketplace.Needs
}

// misfits returns the gaps that no projection can hold, for one arrival or, if that is zero, all in the user's care.
func (a *asking) misfits(ctx context.Context, arrival marketplace.ID) ([]taskrows.Gap, error) {
	if len(a.affairs(ctx).Orgs) == 0 {
		return nil, nil
	}
	rooms, err := a.misfitRooms(ctx, arrival)
	if err != nil {
		return nil, err
	}
	help, err := a.misfitHelp(ctx, arrival)
	all := slices.DeleteFunc(slices.Concat(rooms, help), func(g taskrows.Gap) bool {
		return g.Kind == 0 || !arrival.IsZero() && g.Arrival != arrival
	})
	for i := 0; i < len(all) && err == nil; i++ {
		g := &all[i]
		_, err = one(ctx, a, "SELECT at, org, airport FROM arrival WHERE arrival = "+numberOf, []any{g.Arrival}, &g.At, &g.Org, &g.Airport)
	}
	return all, err
}

func (a *asking) misfitRooms(ctx context.Context, arrival marketplace.ID) (all []taskrows.Gap, err error) {
	query := misfitBookingsOfOne
	if arrival.IsZero() {
		query = misfitBookings
	}
	found, err := collect(ctx, a, query, []any{orNull(arrival), list(a.affairs(ctx).Orgs), a.now, a.today},
		func(c *misfitCandidate) []any { return []any{&c.id, &c.changed, &c.edited, &c.last, &c.needs} })
	if err == nil {
		err = a.openNeeds(ctx, found)
	}
	if err != nil {
		return nil, err
	}
	found = slices.DeleteFunc(found, func(c misfitCandidate) bool { return !c.changed && c.needs == 0 })
	for _, c := range slices.CompactFunc(found, func(x, y misfitCandidate) bool { return x.id == y.id }) {
		r, b, err := a.keptBooking(ctx, c.id)
		if err != nil {
			return nil, err
		}
		if b == nil {
			continue
		}
		short, err := r.ShortfallOf(trialView{ctx, a}, b)
		if err != nil {
			return nil, err
		}
		if short.Gap(b).Kind == 0 {
			continue
		}
		guests, err := short.Affected(trialView{ctx, a}, b)
		if err != nil {
			return nil, err
		}
		for _, guest := range guests {
			all = append(all, taskrows.Gap{Gap: short.Gap(b), Landing: taskrows.Landing{Arrival: guest}})
		}
	}
	return all, nil
}

func (a *asking) misfitHelp(ctx context.Context, arrival marketplace.ID) (all []taskrows.Gap, err error) {
	args := []any{orNull(arrival), list(a.affairs(ctx).Orgs), a.now, a.now - taskrows.NewsDays*day, marketplace.LandingOn(a.today)}
	found, err := collect(ctx, a, misfitPairings, args,
		func(c *misfitCandidate) []any {
			return []any{&c.id, &c.volunteer, &c.changed, &c.edited, &c.last, &c.needs}
		})
	if err == nil {
		err = a.openNeeds(ctx, found)
	}
	if err != nil {
		return nil, err
	}
	view, everAway := trialView{ctx, a}, map[marketplace.ID]bool{}
	for _, c := range found {
		if _, known := everAway[c.volunteer]; !known {
			if everAway[c.volunteer], err = a.hasDaysAway(ctx, c.volunteer); err != nil {
				return nil, err
			}
		}
		if !c.changed && !everAway[c.volunteer] && c.needs.Heads(1) == 1 {
			continue
		}
		o, err := view.OfferOfPairing(c.id)
		if err != nil {
			return nil, err
		}
		if p, ok := o.PairingByID(c.id); ok {
			g, err := o.MisfitOf(view, p)
			if err != nil {
				return nil, err
			}
			all = append(all, taskrows.Gap{Gap: g, Landing: taskrows.Landing{Arrival: p.Facts.Arrival}})
		}
	}
	return all, nil
}

// hasDaysAway reports whether any version of a volunteer's profile has days away that are still to come.
func (a *asking) hasDaysAway(ctx context.Context, person marketplace.ID) (bool, error) {
	profiles, err := helpIndex{ctx, a}.Descriptions(person)
	return slices.ContainsFunc(profiles, func(e *marketplace.Entry) bool {
		f, ok := e.Fact.(*marketplace.VolunteerDescribed)
		return ok && slices.ContainsFunc(f.Away, func(r marketplace.Range) bool { return r.To > a.today })
	}), err
}

// openNeeds adds the encrypted needs of the guests whose records have been edited.
func (a *asking) openNeeds(ctx context.Context, found []misfitCandidate) error {
	var lasts []int64
	var edited []*misfitCandidate
	for i := range found {
		if c := &found[i]; c.edited {
			lasts, edited = append(lasts, c.last), append(edited, c)
		}
	}
	if len(edited) == 0 {
		return nil
	}
	opened, err := a.personalAll(ctx, lasts)
	if err != nil {
		return err
	}
	for i, c := range edited {
		c.needs |= marketplace.NeedsOf(opened[i])
	}
	return nil
}

// markMisfitArrivals gives a page of arrivals the gaps that their own pages show for a room or car that no longer fits.
func (a *asking) markMisfitArrivals(ctx context.Context, rows []marketplace.ArrivalRow) error {
	if !slices.ContainsFunc(rows, func(r marketplace.ArrivalRow) bool { return r.HasPickup || !r.Booking.IsZero() }) {
		return nil
	}
	misfits, err := a.misfits(ctx, marketplace.ID{})
	for _, g := range misfits {
		i := slices.IndexFunc(rows, func(r marketplace.ArrivalRow) bool { return r.Arrival == g.Arrival })
		switch {
		case i < 0:
		case !g.OfPickup():
			rows[i].BedGap = cmp.Or(rows[i].BedGap, g.Gap)
		default:
			ofDriver, err := one(ctx, a, `SELECT 1 FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
				WHERE p.id = ? AND p.state = {pairing: accepted} AND o.kind = {help: pickup}`, []any{g.About}, nil)
			if err != nil {
				return err
			}
			if ofDriver {
				rows[i].PickupGap = cmp.Or(rows[i].PickupGap, g.Gap)
			}
		}
	}
	return err
}

// markMisfitBookings marks, for the guests' leads, the bookings of a page whose rooms no longer fit. If the page is
// one arrival's, nobody else's bookings are checked.
func (a *asking) markMisfitBookings(ctx context.Context, rows []marketplace.BookingRow, arrival marketplace.ID) error {
	isAgreed := func(r marketplace.BookingRow) bool {
		return r.State.In(marketplace.StateAccepted, marketplace.StateConfirmed, marketplace.StateArrived)
	}
	if len(a.affairs(ctx).Orgs) == 0 || !slices.ContainsFunc(rows, isAgreed) {
		return nil
	}
	misfits, err := a.misfitRooms(ctx, arrival)
	for _, g := range misfits {
		if i := slices.IndexFunc(rows, func(r marketplace.BookingRow) bool { return r.Booking == g.About }); i >= 0 {
			rows[i].Gap = cmp.Or(rows[i].Gap, g.Gap)
		}
	}
	return err
}

// addMisfits keeps each arrival's gaps together.
func (a *asking) addMisfits(ctx context.Context, rows *taskrows.Rows) error {
	misfits, err := a.misfits(ctx, marketplace.ID{})
	for _, g := range slices.Backward(misfits) { // so that a room comes before a car
		at := slices.IndexFunc(rows.Gaps, func(other taskrows.Gap) bool { return other.Arrival == g.Arrival })
		if at < 0 {
			at = len(rows.Gaps)
		}
		rows.Gaps = slices.Insert(rows.Gaps, at, g)
	}
	return err
}
