package sqlite

import (
	"context"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

// Market returns who lacks a bed and which rooms can be requested, with the dormant rooms.
func (s *Store) Market(ctx context.Context) (m *cohort.Market, err error) {
	err = s.askAbout(ctx, visibility.Planning, func(a *asking) error {
		src := a.lookups(ctx)
		m = src.Market()
		m.AddDormant(src)
		return src.err
	})
	return m, err
}

// Market is read once in a query.
func (l *lookups) Market() *cohort.Market {
	if l.a.free == nil {
		l.a.free = cohort.ReadMarket(l)
	}
	return l.a.free
}

// The next few implement [cohort.Records].

func (l *lookups) MaybeWithoutBed() []cohort.Seeker {
	a := l.a
	plans, err := a.recheckAll(l.ctx)
	l.Keep(err)
	var w where
	w.and("a.closed = 0 AND a.arrival IN (SELECT arrival FROM gap WHERE kind = {gap: bed} AND ends > ? UNION ALL SELECT value FROM json_each(?))",
		a.today-core.UsualNights, planRows(plans, nil))
	found, err := a.arrivalPage(l.ctx, w, "a.at, a.id", nil, -1, 0)
	l.Keep(err)
	rows, err := a.arrivals(l.ctx, found)
	l.Keep(err)

	all := make([]cohort.Seeker, len(rows))
	for i, row := range rows {
		gaps, err := a.knownGaps(l.ctx, found[i], row.Arrival)
		l.Keep(err)
		all[i] = cohort.Seeker{ArrivalRow: row, Gaps: gaps}
	}
	return all
}

func (l *lookups) RequestedNights() map[core.ID][]core.Range {
	nights, err := l.a.requestedNights(l.ctx)
	l.Keep(err)
	return nights
}

func spotColumns(s *cohort.Spot) []column {
	return []column{{"id", &s.Room}, {"lat", &s.Cell.Lat}, {"lon", &s.Cell.Lon}}
}

func (l *lookups) LiveRooms() []cohort.Spot {
	return selectRows(l, spotColumns, "FROM room WHERE state = {room: live} AND lapses > ?", l.a.today)
}

func (l *lookups) DormantRooms() []cohort.Spot {
	return selectRows(l, spotColumns, "FROM room WHERE (state = {room: paused} OR state = {room: live} AND lapses <= ?) AND NOT host_left", l.a.today)
}

func (l *lookups) RoomsBookedIn(home core.ID) []core.ID {
	return l.ids("SELECT DISTINCT r.id FROM room r CROSS JOIN booking b ON b.room = r.room WHERE r.home = ? AND max(b.ends, b.held_to) > ?",
		home, l.a.today)
}

func (l *lookups) HostsAway() map[core.ID]core.Date {
	away, err := l.a.hostsAway(l.ctx, nil)
	l.Keep(err)
	return away
}

func (l *lookups) DaysAway(host core.ID) []core.Range {
	days, err := l.a.daysAway(l.ctx, host)
	l.Keep(err)
	return days
}

func (l *lookups) RoomName(title, outcode string, host core.ID) string {
	name, err := l.a.roomName(l.ctx, title, outcode, host)
	l.Keep(err)
	return name
}

// requestedNights returns, by arrival, the nights for which a host is being asked, in a call or by hand.
func (a *asking) requestedNights(ctx context.Context) (map[core.ID][]core.Range, error) {
	calls, err := a.openCalls(ctx)
	if err != nil {
		return nil, err
	}
	stopped, err := a.stoppedRooms(ctx)
	if err != nil {
		return nil, err
	}
	requested, called := map[core.ID][]core.Range{}, map[core.ID]bool{}
	for arrival, open := range calls {
		for _, s := range open {
			if s.State == bookings.CallAsking {
				requested[arrival] = append(requested[arrival], s.Nights)
			}
			for _, x := range s.Asks {
				called[x.Request] = true
			}
		}
	}
	err = a.each(ctx, `SELECT p.arrival, b.id, b.room, b.starts, b.ends FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN room r ON r.room = b.room AND r.state NOT IN ({room: suspended, retired}) AND NOT r.host_left
		WHERE b.state = {booking: requested} AND (b.deadline = 0 OR b.deadline >= ?) AND p.left_on IS NULL AND NOT `+isBlocked+`
			AND NOT `+givenAway,
		[]any{a.now}, func(scan scanner) error {
			var arrival, booking core.ID
			var room int64
			var nights core.Range
			err := scan(&arrival, &booking, &room, &nights.From, &nights.To)
			if !called[booking] && !stopped[room] {
				requested[arrival] = append(requested[arrival], nights)
			}
			return err
		})
	return requested, err
}

// hostsAway returns [core.Room.HostAwayUntil] by room. It also covers the other rooms of the same home or private host.
// If only is not nil, it reads no more than that room's answer needs.
func (a *asking) hostsAway(ctx context.Context, only *core.Room) (map[core.ID]core.Date, error) {
	query, args := `SELECT DISTINCT r.id FROM booking b CROSS JOIN room r ON r.room = b.room
		WHERE b.reason IN ({reason: host_unwell, home_repairs, host_unavailable}) AND b.ends > ?`, []any{a.today - core.HostRest}
	if only != nil {
		query += " AND (r.id = ? OR r.home = ? OR ifnull(r.host, r.owner) = ?)"
		args = append(args, only.ID, orNull(only.Facts.Home), orNull(only.HostPerson()))
	}
	rooms, err := a.ids(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	away := map[core.ID]core.Date{}
	for _, id := range rooms {
		r, err := trialView{ctx, a}.Room(id)
		if err != nil {
			return nil, err
		}
		same, err := a.ids(ctx, `SELECT id FROM room WHERE home = :home UNION SELECT id FROM room WHERE (host = :hostPerson OR owner = :hostPerson) AND supply = :supplyHome`,
			params{"home": orNull(r.Facts.Home), "hostPerson": orNull(r.HostPerson()), "supplyHome": core.SupplyHome})
		if err != nil {
			return nil, err
		}
		until := r.HostAwayUntil()
		for _, room := range append(same, id) {
			away[room] = max(away[room], until)
		}
	}
	return away, nil
}
