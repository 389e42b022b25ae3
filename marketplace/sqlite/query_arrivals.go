package sqlite

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Arrivals implements [query.Queries].
func (s *Store) Arrivals(ctx context.Context, f guests.ArrivalFilter) ([]guests.ArrivalRow, error) {
	var rows []guests.ArrivalRow
	err := s.ask(ctx, func(a *asking) error {
		w, err := a.whereArrivals(ctx, f)
		if err != nil {
			return err
		}
		limit, offset := page(f.Limit, f.Offset)
		if f.Sort == "name" {
			rows, err = a.arrivalsByName(ctx, w, f.Desc, limit, offset)
			return err
		}
		found, err := a.arrivalPage(ctx, w, arrivalOrder(f), a.orderArgs(f), limit, offset)
		if err != nil {
			return err
		}
		rows, err = a.arrivals(ctx, found)
		return err
	})
	return rows, err
}

// CountArrivals counts the rows of [Store.Arrivals].
func (s *Store) CountArrivals(ctx context.Context, f guests.ArrivalFilter) (int, error) {
	return get(ctx, s.ask, func(a *asking) (int, error) {
		return a.countArrivals(ctx, f)
	})
}

func (a *asking) countArrivals(ctx context.Context, f guests.ArrivalFilter) (n int, _ error) {
	w, err := a.whereArrivals(ctx, f)
	if err != nil {
		return 0, err
	}
	_, err = one(ctx, a, "SELECT count(*) FROM arrival a"+w.String(), w.args, &n)
	return n, err
}

func (a *asking) whereArrivals(ctx context.Context, f guests.ArrivalFilter) (where, error) {
	w := landingOn(core.Range{From: f.From, To: f.To})
	a.onlyOwnArrivals(&w)
	if f.Org != "" {
		w.and("a.org = ?", f.Org)
	}
	if f.Within7 {
		w.and("a.at >= ? AND a.at < ?", startOf(a.today), a.now+7*day) // Home lists today's arrivals until they move in
		a.stillToCome(&w)
	}
	if f.Within7 && !f.EveryOrg {
		w.and("(a.org IN list(?) OR a.pastoral = ?)", list(a.myOrgs()), orNull(a.me.Person))
	}
	if !f.Closed {
		w.and("a.closed = 0")
	}
	if f.WithoutBed || f.NeedsBed {
		if err := a.withoutBed(ctx, &w, f.NeedsBed); err != nil {
			return w, err
		}
	}
	if err := a.onlyWithTeam(ctx, &w, f); err != nil {
		return w, err
	}
	if strings.TrimSpace(f.Text) != "" {
		named, err := a.arrivalsNamed(ctx, f.Text)
		if err != nil {
			return w, err
		}
		if f.OrManager {
			managed, err := a.managedBy(ctx, w, f.Text)
			if err != nil {
				return w, err
			}
			named = append(named, managed...)
		}
		w.and(`(a.id IN ids(?)
			OR holds(concat_ws(' ', a.site, a.airport, a.staff_group, (SELECT t.value FROM text t WHERE t.entry = a.alias_entry AND t.field = {field: alias})), ?))`,
			list(named), f.Text)
	}
	return w, nil
}

// guestStateAt is bookingStateAt for one guest, who may have been taken off the booking.
const guestStateAt = `CASE WHEN p.left_on IS NULL THEN ` + bookingStateAt + `
	WHEN p.left_on = 0 THEN {booking: cancelled} ELSE {booking: ended_early} END`

// bedRank ranks a booking by how certain its bed is; 0 means no bed. Its argument is the time.
const bedRank = `CASE ` + guestStateAt + ` WHEN {booking: arrived} THEN 9 WHEN {booking: confirmed} THEN 8 WHEN {booking: accepted} THEN 7 WHEN {booking: conflict} THEN 6 WHEN {booking: requested} THEN 5 WHEN {booking: draft} THEN 4
	WHEN {booking: completed} THEN 3 WHEN {booking: ended_early} THEN 2 WHEN {booking: moved} THEN 1 ELSE 0 END`

// bestRank is the highest bedRank among an arrival's bookings.
const bestRank = `ifnull((SELECT max(` + bedRank + `) FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = a.id), 0)`

func arrivalOrder(f guests.ArrivalFilter) string {
	way := ""
	if f.Desc {
		way = " DESC"
	}
	switch f.Sort {
	case "bed":
		return bestRank + way + ", a.at" + way + ", a.id" + way
	case "group":
		return "a.staff_group" + way + ", a.at" + way + ", a.id" + way
	}
	return "a.at" + way + ", a.id" + way
}

func (a *asking) orderArgs(f guests.ArrivalFilter) []any {
	if f.Sort == "bed" {
		return []any{a.now}
	}
	return nil
}

// arrivalPage returns the row numbers of a page, in order.
func (a *asking) arrivalPage(ctx context.Context, w where, order string, orderArgs []any, limit, offset int) ([]int64, error) {
	args := append(append(slices.Clone(w.args), orderArgs...), limit, offset)
	return collectColumn[int64](ctx, a, "SELECT a.arrival FROM arrival a"+w.String()+" ORDER BY "+order+" LIMIT ? OFFSET ?", args)
}

// arrivalsByName returns a page sorted by name, using the alias where this device cannot read the name.
func (a *asking) arrivalsByName(ctx context.Context, w where, desc bool, limit, offset int) ([]guests.ArrivalRow, error) {
	type last struct {
		entry int64
		alias string
	}
	var all []namedRow
	var lasts []last
	if err := a.each(ctx, "SELECT a.arrival, a.id, a.last_entry, t.value FROM arrival a LEFT JOIN text t ON t.entry = a.alias_entry AND t.field = {field: alias}"+w.String(),
		w.args, func(scan scanner) error {
			var n namedRow
			var l last
			err := scan(&n.row, &n.id, &l.entry, &l.alias)
			all, lasts = append(all, n), append(lasts, l)
			return err
		}); err != nil {
		return nil, err
	}
	found, err := pageByName(ctx, all, desc, limit, offset, func(i int) (string, error) {
		fields, err := a.personal(ctx, lasts[i].entry)
		return cmp.Or(guests.NameIn(fields), lasts[i].alias), err
	})
	if err != nil {
		return nil, err
	}
	return a.arrivals(ctx, found)
}

// listedArrival is what is read for a whole page at once, to fill in its rows.
type listedArrival struct {
	row, last, bed int64
	hasArranged    bool
	fields         map[core.Field]string
}

// arrivalColumns takes the time twice. Someone who has moved into 2 rooms is in the later one, although their departure
// has not been recorded.
func arrivalColumns(r *guests.ArrivalRow, l *listedArrival) []column {
	return []column{
		{"a.id", &r.Arrival},
		{"a.org", &r.Org},
		{"a.site", &r.Site},
		{"a.staff_group", &r.Group},
		{"a.route", &r.Route},
		{"a.at", &r.At},
		{"a.airport", &r.Airport},
		{"a.nights", &r.Nights},
		{"a.needs", &r.Needs},
		{"a.budget", &r.Budget},
		{"a.closed", &r.Closed},
		{"a.last_entry", &l.last},
		{"t.value", &r.Alias},
		{"a.arrival", &l.row},
		{"a.arranged <> '' OR a.home_from > 0 AND a.home_from <= a.at / 86400 + max(a.nights, 1)", &l.hasArranged},
		{`(SELECT b.booking FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = a.id AND ` + bedRank + ` > 0 ORDER BY ` + bedRank + ` DESC, iif(b.state = {booking: arrived}, -b.starts, b.starts), b.id LIMIT 1)`, &l.bed},
	}
}

func (a *asking) arrivals(ctx context.Context, found []int64) ([]guests.ArrivalRow, error) {
	rows := make([]guests.ArrivalRow, 0, len(found))
	listed, lasts := make([]listedArrival, 0, len(found)), make([]int64, 0, len(found))
	var r guests.ArrivalRow
	var l listedArrival
	const from = `FROM json_each(?) j CROSS JOIN arrival a ON a.arrival = j.value
		LEFT JOIN text t ON t.entry = a.alias_entry AND t.field = {field: alias} ORDER BY j.key`
	err := eachRow(ctx, a, arrivalColumns(&r, &l), from, []any{a.now, a.now, list(found)}, func() error {
		rows, listed, lasts = append(rows, r), append(listed, l), append(lasts, l.last)
		return nil
	})
	if err != nil {
		return nil, err
	}
	opened, err := a.personalAll(ctx, lasts)
	if err != nil {
		return nil, err
	}
	if a.plans.stored, err = storedGaps(ctx, a, found); err != nil {
		return nil, err
	}
	own, err := a.ownColumns(ctx, found)
	if err != nil {
		return nil, err
	}
	for i := range rows {
		listed[i].fields = opened[i]
		rows[i].Own = own[listed[i].row]
		if err := a.fillArrival(ctx, &rows[i], listed[i]); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// orPassedOn returns an arrival's opened fields or, if they have no name, any that were shared with the user later.
func (a *asking) orPassedOn(ctx context.Context, fields map[core.Field]string, id core.ID, last int64) (_ map[core.Field]string, err error) {
	if guests.NameIn(fields) == "" {
		fields, err = a.personal(ctx, last)
	}
	if err == nil && len(fields) == 0 {
		return a.pastoralCopy(ctx, id)
	}
	return fields, err
}

// fillArrival adds the values from other tables to a row: name, bed, pickup and buddy.
func (a *asking) fillArrival(ctx context.Context, r *guests.ArrivalRow, l listedArrival) (err error) {
	fields, err := a.orPassedOn(ctx, l.fields, r.Arrival, l.last)
	if err != nil {
		return err
	}
	r.Personal = guests.PersonalOf(fields)
	r.Ref = r.Personal.Reference
	if r.Alias == "" { // erased, or not here yet
		r.Alias = (&core.ArrivalFacts{Group: r.Group, At: r.At, Airport: r.Airport}).Alias()
	}
	whole := core.ArrivalFacts{Group: r.Group, Route: r.Route, Needs: r.Needs}.Unsealed(fields)
	r.Group, r.Route, r.Needs = whole.Group, whole.Route, whole.Needs
	if r.Name = guests.NameIn(fields); r.Name == "" {
		r.Name = r.Alias
	}
	if r.Closed {
		f, err := a.fold(ctx, r.Arrival, core.AggregateArrival)
		if err != nil {
			return err
		}
		if f.arrival != nil {
			r.JoinedTo = f.arrival.JoinedTo
		}
	}
	if l.bed != 0 {
		var outcode string
		var host core.ID
		var shared bool
		var ends, left core.Date
		var w where
		w.and("b.booking = ? AND p.arrival = ?", l.bed, r.Arrival)
		a.onlyOwnBeds(&w)
		columns := []column{
			{"b.id", &r.Booking},
			{guestStateAt, &r.BedState},
			{"b.starts", &r.BedFrom},
			{"b.ends", &ends},
			{"b.left_on", &left},
			{"r.id", &r.BedRoom},
			{"t.value", &r.BedTitle},
			{"r.outcode", &outcode},
			{"ifnull(b.host, b.owner)", &host},
			{"b.people > 1", &shared},
		}
		found, err := oneRow(ctx, a, columns, "FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking"+bookingJoin+w.String(),
			append([]any{a.now}, w.args...))
		if err != nil {
			return err
		}
		if r.BedState == core.StateArrived && shared && core.LandsFrom(r.At) > a.now { // only the others have come
			r.BedState = core.StateConfirmed
		}
		if host == a.me.Person { // a host can also be a lead
			r.BedState = r.BedState.ForHost(core.Range{From: r.BedFrom, To: ends}, left)
		}
		if found {
			if r.BedTitle, err = a.roomName(ctx, r.BedTitle, outcode, host); err != nil {
				return err
			}
		}
	}
	if r.Traceable, err = (safety.Guards{}).Traceable(trialView{ctx, a}, r.Arrival); err != nil {
		return err
	}
	if r.Reported, err = (safety.Guards{}).Reported(trialView{ctx, a}, r.Arrival); err != nil {
		return err
	}
	if err := a.fillArrivalGaps(ctx, r, l); err != nil {
		return err
	}
	// Much quicker than the next queries, which sort.
	if paired, err := one(ctx, a, "SELECT 1 FROM pairing WHERE arrival = ?", []any{r.Arrival}, nil); !paired {
		return err
	}
	if r.Pickup, r.HasPickup, err = a.pairedAs(ctx, r.Arrival, core.OfferPickup); err != nil {
		return err
	}
	r.Buddy, r.HasBuddy, err = a.pairedAs(ctx, r.Arrival, core.OfferBuddy)
	return err
}

// pairedAs returns the state of the arrival's best pairing of a kind: accepted, then done or ended, then asked. ok is
// false if there is none of these.
func (a *asking) pairedAs(ctx context.Context, arrival core.ID, kind core.OfferKind) (state core.PairingState, ok bool, err error) {
	ok, err = one(ctx, a, `SELECT p.state FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		WHERE p.arrival = :arrival AND o.kind = :kind AND (p.state IN ({pairing: accepted, done, ended}) OR p.state = {pairing: asked} AND p.deadline >= :now)
		ORDER BY CASE p.state WHEN {pairing: accepted} THEN 0 WHEN {pairing: done} THEN 1 WHEN {pairing: ended} THEN 2 ELSE 3 END, p.asked_at DESC, p.id LIMIT 1`,
		params{"arrival": arrival, "kind": kind, "now": a.now}.Args(), &state)
	return state, ok, err
}

// ArrivalDetail implements [query.Queries].
func (s *Store) ArrivalDetail(ctx context.Context, id core.ID) (arrivals.ArrivalDetail, error) {
	var d arrivals.ArrivalDetail
	err := s.ask(ctx, func(a *asking) error {
		if err := a.requireArrival(ctx, id); err != nil {
			return err
		}
		return a.readArrival(ctx, id, &d)
	})
	return d, err
}

func (a *asking) readArrival(ctx context.Context, id core.ID, d *arrivals.ArrivalDetail) error {
	var row int64
	found, err := one(ctx, a, "SELECT arrival FROM arrival WHERE arrival = record(?)", []any{id}, &row)
	if err != nil {
		return err
	}
	if !found {
		return notHere("arrival")
	}
	rows, err := a.arrivals(ctx, []int64{row})
	if err != nil {
		return err
	}
	d.ArrivalRow = rows[0]
	d.Mine = a.actsFor(d.Org)
	if err := a.fillArrivalDetail(ctx, d); err != nil || !d.Mine {
		return err
	}
	return a.fillArrivalTasks(ctx, row, d)
}

func (a *asking) fillArrivalDetail(ctx context.Context, d *arrivals.ArrivalDetail) error {
	f, err := a.fold(ctx, d.Arrival, core.AggregateArrival)
	if err != nil {
		return err
	}
	if f.arrival == nil {
		return notHere("arrival")
	}
	fields, err := f.arrival.OpenedBy(a.me, a.open(ctx))
	if err != nil {
		return err
	}
	d.Languages = f.arrival.Facts.Unsealed(fields).Languages
	p := guests.PersonalOf(fields)
	d.Given, d.Family, d.Email, d.Phone, d.Flight, d.Terminal, d.Note = p.Given, p.Family, p.Email, p.Phone, p.Flight, p.Terminal, p.Note
	d.Arranged, d.Erased, d.Home = f.arrival.Arranged, f.arrival.Erased, f.arrival.NextHome()
	a.fillMove(d, f.arrival)
	if d.OtherStays, err = guests.OtherStaysOf(f.arrival, a.open(ctx)); err != nil {
		return err
	}
	var with where
	with.and("b.booking IN (SELECT booking FROM booking_person WHERE arrival = ?)", d.Arrival)
	a.onlyOwnBeds(&with)
	if d.Bookings, err = a.bookingsWhere(ctx, with); err != nil {
		return err
	}
	if err := a.ownShares(ctx, d); err != nil {
		return err
	}
	if d.Pairings, err = a.pairings(ctx, volunteers.PairingFilter{Arrival: d.Arrival}); err != nil {
		return err
	}
	return a.fillLastingWishes(ctx, d.Pairings)
}

// pickupMayBeAhead is true of an arrival who has yet to land. It is also true if they came up to 60 days
// early, and a pickup outside Settle is still arranged for today or later.
const pickupMayBeAhead = `at > :now - 60 * 86400 AND (at > :now - 86400 OR lands_since > 0
	AND CAST(substr(arranged, nullif(instr(char(10) || arranged, char(10) || {gap: pickup} || ' '), 0) + 2) AS INTEGER) >= :today)`

// OutdatedPickups returns the user's guests whose taxi or colleague expects another flight.
func (s *Store) OutdatedPickups(ctx context.Context) (all []guests.ArrivalRow, err error) {
	err = s.ask(ctx, func(a *asking) error {
		guests, err := a.ids(ctx, `SELECT id FROM arrival WHERE org IN list(:trusts) AND `+pickupMayBeAhead+`
			AND arranged <> '' AND max(lands_since, airport_since) > 0`,
			params{"trusts": list(a.affairs(ctx).Orgs), "now": a.now, "today": a.today})
		if err != nil {
			return err
		}
		src := a.lookups(ctx)
		for _, guest := range guests {
			if row := src.ArrivalRow(guest); !row.PickupGap.Expected.IsZero() && !row.Personal.MakesOwnWay() {
				all = append(all, row)
			}
		}
		return src.err
	})
	return all, err
}
