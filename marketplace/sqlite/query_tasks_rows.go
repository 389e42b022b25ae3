package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
)

// overtaken is true if booking b is a request for nights that are held or confirmed for someone else. It stays open, in case they
// cancel, but nobody should rely on it.
const overtaken = nightsAre + `({booking: accepted, confirmed, arrived})), 0)`

// givenAway is overtaken without the nights that are only held, because that booking may never be confirmed.
const givenAway = nightsAre + `({booking: confirmed, arrived})), 0)`

const nightsAre = `iif(b.state = {booking: requested}, EXISTS (SELECT 1 FROM booking z INDEXED BY booking_room WHERE z.room = b.room
	AND z.starts < b.ends AND z.held_to > b.starts
	AND NOT EXISTS (SELECT 1 FROM booking_person zp WHERE zp.booking = z.booking AND zp.arrival = b.arrival) AND z.state IN `

func taskBookingColumns(b *today.Booking) []column {
	return []column{
		{"b.id", &b.ID},
		{"b.arrival", &b.Arrival},
		{"b.host", &b.Host},
		{"b.host_org", &b.HostOrg},
		{"b.guest_org", &b.GuestOrg},
		{"b.state", &b.State},
		{"b.starts", &b.Dates.From},
		{"b.ends", &b.Dates.To},
		{"b.arrived_on", &b.ArrivedOn},
		{"b.left_on", &b.LeftOn},
		{"b.deadline", &b.Deadline},
		{"b.calendar_at", &b.PendingAt},
		{"b.news_at", &b.NewsAt},
		{"b.held_to > 0", &b.Held},
		{"r.state = {room: suspended}", &b.Suspended},
		{"r.host_left", &b.HostLeft},
		{"r.home IS NOT NULL", &b.HasHome},
		{"b.rtr_on IS NOT NULL", &b.NeedsCheck},
		{"b.rtr_on", &b.OldestCheck},
		{"b.disputed", &b.Disputed},
		{`iif(b.state = {booking: accepted},
				EXISTS (SELECT 1 FROM aggregate g CROSS JOIN call c ON c.arrival = g.id WHERE g.subject = b.arrival), 0)`, &b.InCall},
		{overtaken, &b.Overtaken},
		{`iif(b.state = {booking: arrived}, EXISTS (SELECT 1 FROM booking_person p CROSS JOIN aggregate g ON g.subject = p.arrival
				CROSS JOIN arrival v ON v.arrival = g.id WHERE p.booking = b.booking AND p.left_on IS NULL AND v.closed), 0)`, &b.GuestClosed},
		{"r.id", &b.Room},
		{"b.owner", &b.Owner},
		{"b.people > 1", &b.Shared},
	}
}

func (a *asking) readBookings(ctx context.Context, rows *today.Rows) (err error) {
	soon := a.today + max(bookings.RightToRentWindow(a.today), guests.BedAhead)
	correctable := a.today - 2*365
	rows.Bookings, err = collectRows(ctx, a, taskBookingColumns, `FROM booking b CROSS JOIN room r ON r.room = b.room WHERE b.booking IN (
			SELECT booking FROM booking WHERE state IN ({booking: requested, accepted})
				AND (deadline >= :now OR held_to > 0 OR consent_at > 0 OR arrived_on > 0)
			UNION ALL SELECT booking FROM booking WHERE state = {booking: confirmed} AND starts <= :soon
			UNION ALL SELECT booking FROM booking WHERE state IN ({booking: arrived, conflict})
			UNION ALL SELECT booking FROM booking WHERE state IN ({booking: expired, cancelled, no_show}) AND arrived_on > 0 AND left_on = 0
			UNION ALL SELECT booking FROM booking WHERE news_at > 0 AND news_at > :since
			UNION ALL SELECT booking FROM booking WHERE calendar_at > 0 AND ends > :correctable
			UNION ALL SELECT booking FROM booking WHERE state IN ({booking: cancelled, withdrawn, no_show, ended_early, moved})
				AND starts > :correctable AND held_to > max(left_on, :now / 86400)
			UNION ALL SELECT booking FROM booking WHERE disputed AND arrived_on > :correctable
			UNION ALL SELECT booking FROM change WHERE state = {change: open} AND deadline >= :now
			UNION ALL SELECT booking FROM room x CROSS JOIN booking y ON y.room = x.room WHERE x.host = :me
				AND (x.state = {room: suspended} OR y.state = {booking: confirmed}))
		AND (b.guest_org IN list(:trusts) OR b.host IN ids(:people) OR b.host IS NULL AND b.host_org IN list(:trusts)
			OR b.calendar_at > 0) ORDER BY b.news_at DESC`,
		params{
			"people":      list(a.affairs(ctx).People),
			"trusts":      list(a.affairs(ctx).Orgs),
			"now":         a.now,
			"soon":        soon,
			"since":       a.now - today.NewsDays*day,
			"me":          a.me.Person,
			"correctable": correctable,
		}.Args())
	if err != nil {
		return err
	}
	dues, err := a.lateDues(ctx, "b.state IN ({booking: confirmed, arrived})")
	if err != nil {
		return err
	}
	changes := map[core.ID][]today.Change{}
	err = a.each(ctx, `SELECT b.id, c.side, c.starts, c.ends, c.week, c.rent_from, c.deadline FROM change c CROSS JOIN booking b ON b.booking = c.booking
		WHERE c.state = {change: open} AND c.deadline >= ? ORDER BY c.deadline, c.id`, []any{a.now}, func(scan scanner) error {
		var id core.ID
		var c today.Change
		err := scan(&id, &c.By, &c.Dates.From, &c.Dates.To, &c.Week, &c.RentFrom, &c.Deadline)
		changes[id] = append(changes[id], c)
		return err
	})
	for i := range rows.Bookings {
		b := &rows.Bookings[i]
		b.Changes, b.Dues = changes[b.ID], dues[b.ID]
	}
	return err
}

func taskPairingColumns(p *today.Pairing) []column {
	return []column{
		{"p.id", &p.ID},
		{"p.arrival", &p.Arrival},
		{"o.volunteer", &p.Volunteer},
		{"o.kind", &p.Kind},
		{"p.state", &p.State},
		{"p.at", &p.At},
		{"p.deadline", &p.Deadline},
		{calledOffAt, &p.CalledOff},
		{"o.volunteer_left", &p.VolunteerLeft},
		{`iif(p.called_off > 0, EXISTS (SELECT 1 FROM pairing n WHERE n.offer = p.offer AND n.arrival = p.arrival
				AND n.id <> p.id AND n.asked_at >= p.called_off AND n.state IN ({pairing: accepted, done})), 0)`, &p.AcceptedAgain},
		{"o.id", &p.Offer},
		{"p.asked_at", &p.Asked},
		{"p.reason", &p.Reason},
		{"p.consent_at > 0", &p.Consented},
		{"p.noted_at > 0", &p.Noted},
		{turnHours, &p.TurnHours},
	}
}

func (a *asking) readPairings(ctx context.Context, rows *today.Rows) (err error) {
	rows.Pairings, err = collectRows(ctx, a, taskPairingColumns, `FROM offer o JOIN pairing p ON p.offer = o.offer
		WHERE o.volunteer IN ids(:people) AND (p.state = {pairing: accepted} OR max(p.deadline, p.at, p.called_off, p.finished_on * 86400) > :since)`,
		params{"people": list(a.affairs(ctx).People), "since": a.now - today.NewsDays*day}.Args())
	return err
}

// listingsWithProblems only counts the rooms of an organisation beyond the first few, unless every one is wanted.
func (a *asking) listingsWithProblems(ctx context.Context, every bool) (all []today.Listings, err error) {
	policy, err := a.capRow(ctx)
	if err != nil {
		return nil, err
	}
	const (
		columns = "SELECT r.id, r.host_org, r.area, r.included, r.week, r.lapses FROM "
		own     = " WHERE r.state = {room: live} AND r.host = :me AND "
		managed = ` WHERE r.state = {room: live} AND (r.host IS NULL AND r.host_org IN list(:trusts)
			OR r.host <> :me AND r.host IN ids(:people) AND r.host_left = 0) AND `
		byHost = "room r INDEXED BY room_host"
	)
	fields := func(r *today.Listing) []any {
		return []any{&r.ID, &r.HostOrg, &r.Area, &r.Included, &r.Week, &r.Lapses}
	}
	limit := today.FewListings
	if every {
		limit = -1
	}
	args := params{
		"me":          a.me.Person,
		"people":      list(a.affairs(ctx).People),
		"trusts":      list(a.affairs(ctx).Orgs),
		"cap":         policy,
		"reconfirmBy": a.today + today.ReconfirmDays,
		"limit":       limit,
	}.Args()

	for _, q := range []struct {
		problem                         today.ListingProblem
		ownFrom, managedFrom, condition string
	}{
		{today.ListingIncomplete, byHost, "room r INDEXED BY room_pending", "r.pending = 1"},
		{today.ListingOverCap, roomsOverCap, roomsOverCap, "c.cap = :cap"},
		{today.ListingUnconfirmed, byHost, "room r INDEXED BY room_lapses", "r.lapses <= :reconfirmBy AND r.lapses <> r.checked_until + 1"},
	} {
		l, from := today.Listings{Problem: q.problem}, q.managedFrom+managed+q.condition
		l.Own, err = collect(ctx, a, columns+q.ownFrom+own+q.condition, args, fields)
		if err == nil && len(a.affairs(ctx).Orgs) > 0 {
			l.Managed, err = collect(ctx, a, columns+from+" LIMIT :limit", args, fields)
		}
		if l.ManagedCount = len(l.Managed); err == nil && l.ManagedCount == limit {
			_, err = one(ctx, a, "SELECT count(*) FROM "+from, args, &l.ManagedCount)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, l)
	}
	return all, nil
}

// readChecks reads the user's rooms whose safety checks expire soon, and their guests' rooms whose checks have expired.
func (a *asking) readChecks(ctx context.Context, rows *today.Rows) (err error) {
	const booked = `SELECT 1 FROM booking b WHERE b.room = r.room
		AND (b.state = {booking: arrived} OR b.state IN ({booking: accepted, confirmed}) AND b.ends > :today)`
	rows.Checks, err = collect(ctx, a, `SELECT r.id, r.host, r.host_org, r.checked_until,
			EXISTS (`+booked+` AND b.state = {booking: arrived}) FROM room r
		WHERE r.checked_until > 0 AND r.checked_until <= :today + :checkDays AND (r.state = {room: live} OR EXISTS (`+booked+`))
		AND (r.host_left = 0 OR EXISTS (`+booked+` AND b.state = {booking: arrived}))
		AND (r.host IN ids(:people) OR r.host IS NULL AND r.host_org IN list(:trusts)
			OR r.checked_until < :today AND EXISTS (`+booked+` AND b.guest_org IN list(:trusts)))`,
		params{
			"people":    list(a.affairs(ctx).People),
			"trusts":    list(a.affairs(ctx).Orgs),
			"today":     a.today,
			"checkDays": rooms.SafetyCheckAhead,
		}.Args(), func(c *today.ExpiringCheck) []any {
			return []any{&c.Room, &c.Host, &c.HostOrg, &c.Until, &c.Occupied}
		})
	return err
}

// readHomes reads the user's homes in use whose sealed address this device cannot open.
func (a *asking) readHomes(ctx context.Context, rows *today.Rows) error {
	return a.each(ctx, `SELECT h.id, h.last_entry FROM home h WHERE h.host = ?
		AND EXISTS (SELECT 1 FROM room r WHERE r.home = h.id AND r.state IN ({room: live, paused, suspended}))`,
		[]any{a.me.Person}, func(scan scanner) error {
			var h today.Home
			var entry int64
			if err := scan(&h.ID, &entry); err != nil {
				return err
			}
			fields, err := a.opened(ctx, entry)
			if err != nil || fields[core.FieldAddress] != "" {
				return err
			}
			h.Rooms, err = a.ids(ctx, "SELECT id FROM room WHERE home = ? AND host = ?", h.ID, a.me.Person)
			rows.Homes = append(rows.Homes, h)
			return err
		})
}

// readLodgers reads a coordinator's from every trust, because a trust's only lead may be the host.
func (a *asking) readLodgers(ctx context.Context, rows *today.Rows) (err error) {
	if !a.me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil
	}
	rows.Lodgers, err = collect(ctx, a, `SELECT DISTINCT n.id, ifnull(b.host, b.owner), n.lead, n.pastoral, n.org
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking CROSS JOIN arrival n ON n.id = p.arrival
		WHERE b.state IN ({booking: confirmed, arrived}) AND b.ends >= :today AND ifnull(b.host, b.owner) IS NOT NULL
			AND p.left_on IS NULL AND n.closed = 0 AND (:isCoordinator OR n.org IN list(:trusts))`,
		params{
			"trusts":        list(a.affairs(ctx).Orgs),
			"today":         a.today,
			"isCoordinator": a.me.Roles.Has(core.RoleCoordinator),
		}.Args(),
		func(l *today.Lodger) []any { return []any{&l.Arrival, &l.Host, &l.Lead, &l.Pastoral, &l.Org} })
	if err != nil {
		return err
	}
	former, err := a.lodgersOfPastoralContacts(ctx)
	for _, l := range former {
		l.Pastoral, l.HasLeft = l.Host, true
		if !slices.ContainsFunc(rows.Lodgers, func(now today.Lodger) bool { return now.Arrival == l.Arrival && now.Host == l.Host }) {
			rows.Lodgers = append(rows.Lodgers, l)
		}
	}
	rows.Lodgers = slices.DeleteFunc(rows.Lodgers, func(l today.Lodger) bool { return a.mask.hides(l.Arrival) })
	return err
}

// lodgersOfPastoralContacts includes guests who have left, because that contact then hears no more of them.
func (a *asking) lodgersOfPastoralContacts(ctx context.Context) ([]today.Lodger, error) {
	return collect(ctx, a, `SELECT DISTINCT n.id, n.pastoral, n.lead, n.org
		FROM arrival n CROSS JOIN booking_person p ON p.arrival = n.id CROSS JOIN booking b ON b.booking = p.booking
		WHERE n.pastoral IS NOT NULL AND n.pastoral = ifnull(b.host, b.owner) AND b.confirmed_at > 0
			AND (b.arrived_on > 0 OR b.ended_at = 0 OR b.ended_at / 86400 > b.starts)
			AND n.at >= :landedSince AND n.closed = 0 AND (:isCoordinator OR n.org IN list(:trusts))`,
		params{
			"trusts":        list(a.affairs(ctx).Orgs),
			"landedSince":   startOf(a.today - guests.JourneyLasts),
			"isCoordinator": a.me.Roles.Has(core.RoleCoordinator),
		}.Args(),
		func(l *today.Lodger) []any { return []any{&l.Arrival, &l.Host, &l.Lead, &l.Org} })
}

// readLandings reads who lands from the start of today until 06:00 tomorrow, and has not moved in.
func (a *asking) readLandings(ctx context.Context, rows *today.Rows) (err error) {
	var w where
	w.and("a.at >= ? AND a.at < ? AND a.closed = 0", startOf(a.today), startOf(a.today+1)+day/4)
	w.and("(a.org IN list(?) OR a.pastoral = ?)", list(a.affairs(ctx).Orgs), a.me.Person)
	a.stillToCome(&w)
	rows.Landings, err = collect(ctx, a, "SELECT a.id, a.at FROM arrival a"+w.String()+" ORDER BY a.at, a.id", w.args,
		func(l *today.Landing) []any { return []any{&l.Arrival, &l.At} })
	rows.Landings = slices.DeleteFunc(rows.Landings, func(l today.Landing) bool { return slices.Contains(a.guestsGone, l.Arrival) })
	return err
}

func (a *asking) readUnled(ctx context.Context, rows *today.Rows) (err error) {
	if unled := a.affairs(ctx).Unled; len(unled) > 0 {
		rows.Unled, err = collect(ctx, a, `SELECT org, count(*), min(at) FROM arrival
			WHERE closed = 0 AND at >= ? AND (at > ? OR at = ?) AND org IN list(?) GROUP BY org`,
			[]any{startOf(a.today), a.now, core.LandingOn(a.today), list(unled)}, func(u *today.UnledOrg) []any { return []any{&u.Org, &u.Arrivals, &u.First} })
	}
	return err
}
