package sqlite

import (
	"cmp"
	"context"
	"math"
	"slices"

	"settle.example/settle/internal/assign"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// maxRoomsASite is how many of the rooms nearest to a place of work a proposal considers.
const maxRoomsASite = 2000

// Market returns who lacks a bed and which rooms can be requested. Rooms are folded, as they are for a request.
func (s *Store) Market(ctx context.Context) (m *cohort.Market, err error) {
	err = s.askAbout(ctx, visibility.Planning, func(a *asking) error {
		if m, err = a.market(ctx); err != nil {
			return err
		}
		return a.fillDormant(ctx, m)
	})
	return m, err
}

func (a *asking) market(ctx context.Context) (*cohort.Market, error) {
	if a.free != nil {
		return a.free, nil
	}
	m := &cohort.Market{Now: a.now, Homes: map[core.ID]assign.Home{}}
	var w where
	plans, err := a.recheckAll(ctx)
	if err != nil {
		return nil, err
	}
	w.and(`a.closed = 0 AND a.arrival IN (SELECT arrival FROM gap WHERE kind = ? AND ends > ?
		UNION ALL SELECT value FROM json_each(?))`,
		int(core.GapBed), a.today-core.UsualNights, planRows(plans, nil))
	found, err := a.arrivalPage(ctx, w, "a.at, a.id", nil, -1, 0)
	if err != nil {
		return nil, err
	}
	rows, err := a.arrivals(ctx, found)
	if err != nil {
		return nil, err
	}
	requested, err := a.requestedNights(ctx)
	if err != nil {
		return nil, err
	}
	for i, row := range rows {
		p := cohort.Person{ArrivalRow: row, Mine: a.actsFor(row.Org)}
		if err := a.fillMissing(ctx, &p, found[i], requested[row.Arrival]); err != nil {
			return nil, err
		}
		if len(p.Missing) > 0 {
			m.People = append(m.People, p)
		}
	}
	a.free = m
	return m, a.fillVacancies(ctx, m)
}

// fillMissing finds the nights of the person's bed gaps for which no host is being asked.
func (a *asking) fillMissing(ctx context.Context, p *cohort.Person, row int64, asked []core.Range) error {
	v := trialView{ctx, a}
	arrival, err := v.Arrival(p.Arrival)
	if err != nil {
		return err
	}
	opened, err := arrival.Opened(v.Opened)
	if err != nil {
		return err
	}
	p.Stay, p.Sealed = arrival.Facts.Stay(), len(opened) == 0
	ref, err := a.localReference(ctx)
	if err != nil {
		return err
	}
	p.Work = rooms.Workplace(ref, p.Site, p.Org)
	gaps, err := a.knownGaps(ctx, row, p.Arrival)
	for _, g := range gaps {
		if g.Kind != core.GapBed || !g.Holds.Has(a.now) || g.Cause == command.CauseNotCome || g.Cause == command.CauseStaying {
			continue
		}
		if a.now < g.Shows.Until {
			g.Nights = g.ToBook(&arrival.Facts)
		}
		g.Nights.From = max(g.Nights.From, a.today)
		p.Missing = append(p.Missing, g.Nights.Without(slices.Concat(asked, p.Missing)...)...)
		p.Moved = p.Moved || g.Cause == command.CauseMoved && !arrival.LandsSince.IsZero()
	}
	slices.SortFunc(p.Missing, func(x, y core.Range) int { return cmp.Compare(x.From, y.From) })
	return err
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

func (a *asking) fillVacancies(ctx context.Context, m *cohort.Market) error {
	near, err := a.roomsNear(ctx, m.People, isLive, maxRoomsASite)
	if err != nil {
		return err
	}
	overCap, err := a.overLocalCap(ctx, near)
	if err != nil {
		return err
	}
	away, err := a.hostsAway(ctx, nil)
	if err != nil {
		return err
	}
	avoided, err := safety.Guards{}.Avoided(trialView{ctx, a})
	if err != nil {
		return err
	}
	for _, id := range near {
		r, err := trialView{ctx, a}.Room(id)
		if err != nil {
			return err
		}
		clearance, err := command.RoomClearance(trialView{ctx, a}, r)
		if err != nil {
			return err
		}
		room := cohort.Room{
			Room: r, Free: bookings.Vacancies(r, a.sys, a.now), OverLocalCap: overCap[id], AwayUntil: away[id],
			Unapproved: clearance.Unapproved, Avoided: slices.Concat(avoided[r.HostPerson()], avoided[id]),
		}
		if room.Free, err = a.withoutUntold(ctx, r, room.Free); err != nil {
			return err
		}
		if clearance.Barred() && !clearance.Stopped {
			m.Unapproved = append(m.Unapproved, room)
		}
		if len(room.Free) == 0 || clearance.Barred() {
			continue
		}
		if r.Facts.NoticeDays > 0 {
			atOnce := *r
			atOnce.Facts.NoticeDays = 0
			room.Empty = bookings.Vacancies(&atOnce, a.sys, a.now)
		}
		if err := a.fillMarketWords(ctx, &room); err != nil {
			return err
		}
		warnings, err := caution.About(trialView{ctx, a}, caution.InList(id))
		if err != nil {
			return err
		}
		room.Warning = warnings.Titles()
		if warnings.WouldNotHostAgain() {
			room.AwayUntil = core.MaxDate
		}
		if room.DaysAway, err = a.daysAway(ctx, r.HostPerson()); err != nil {
			return err
		}
		if room.MaybeTaken, err = a.maybeTakenIn(ctx, m, r); err != nil {
			return err
		}
		m.Rooms = append(m.Rooms, room)
		if _, known := m.Homes[r.Facts.Home]; !known && !r.Facts.Home.IsZero() {
			if err := a.fillLodgers(ctx, m, r.Facts.Home); err != nil {
				return err
			}
		}
	}
	return nil
}

// maybeTakenIn includes the nights that the market already offers in another listing, so that a plan never uses both.
func (a *asking) maybeTakenIn(ctx context.Context, m *cohort.Market, r *core.Room) ([]core.Range, error) {
	index := storeIndex{ctx, a}
	if doubtful, err := index.mayBeListedTwice(r.HostPerson()); err != nil || !doubtful {
		return nil, err
	}
	nights, err := index.MaybeTaken(r.ID, r.HostPerson())
	for _, other := range m.Rooms {
		if a.mayShareBed(r, other.Room) {
			nights = append(nights, other.Free...)
		}
	}
	return nights, err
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

// roomsNear returns the rooms in a state in the order of their ids, leaving out those that are far from everybody's work.
func (a *asking) roomsNear(ctx context.Context, people []cohort.Person, state string, most int) (ids []core.ID, err error) {
	type spot struct {
		id   core.ID
		cell core.Cell
		km   float64
	}
	all, err := collect(ctx, a, "SELECT id, lat, lon FROM room WHERE "+state, []any{a.today},
		func(s *spot) []any { return []any{&s.id, &s.cell.Lat, &s.cell.Lon} })
	seen := map[string]bool{}
	for _, p := range people {
		if seen[p.Work.Code] {
			continue
		}
		seen[p.Work.Code] = true
		for i := range all {
			all[i].km = rooms.DistanceKM(all[i].cell, p.Work.Lat, p.Work.Lon)
		}
		slices.SortFunc(all, func(x, y spot) int { return cmp.Compare(x.km, y.km) })
		for _, s := range all[:min(len(all), most)] {
			ids = append(ids, s.id)
		}
	}
	slices.SortFunc(ids, func(x, y core.ID) int { return slices.Compare(x[:], y[:]) })
	return slices.Compact(ids), err
}

// fillLodgers adds a home's limit, and who stays or asks to stay in any of its rooms.
func (a *asking) fillLodgers(ctx context.Context, m *cohort.Market, id core.ID) error {
	f, err := a.fold(ctx, id, core.AggregateHome)
	if f.home == nil {
		return err
	}
	if !f.home.Facts.Limited() {
		m.Homes[id] = assign.Home{Limit: math.MaxInt32}
		return nil
	}
	home := assign.Home{Limit: f.home.Facts.LodgerLimit}
	rooms, err := a.ids(ctx, "SELECT DISTINCT r.id FROM room r CROSS JOIN booking b ON b.room = r.room WHERE r.home = ? AND max(b.ends, b.held_to) > ?", id, a.today)
	for _, room := range rooms {
		r, err := trialView{ctx, a}.Room(room)
		if err != nil {
			return err
		}
		for _, b := range r.Bookings {
			if nights := b.Claimed(a.now); nights.To > a.today {
				home.Taken = append(home.Taken, assign.Stay{From: int(nights.From), To: int(nights.To), People: len(b.Facts.People)})
			}
		}
	}
	m.Homes[id] = home
	return err
}

func (a *asking) fillMarketWords(ctx context.Context, r *cohort.Room) error {
	text, err := r.Words(trialView{ctx, a}.Text)
	if err != nil {
		return err
	}
	r.Household = rooms.HouseholdIn(text[core.FieldHousehold], r.Facts.Features)
	r.Title, err = a.roomName(ctx, text[core.FieldTitle], r.Facts.Outcode, r.HostPerson())
	return err
}
