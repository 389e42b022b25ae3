package sqlite

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Bookings implements [query.Queries].
func (s *Store) Bookings(ctx context.Context, f bookings.BookingFilter) ([]bookings.BookingRow, error) {
	var rows []bookings.BookingRow
	err := s.ask(ctx, func(a *asking) error {
		w, err := a.whereBookings(ctx, f)
		if err != nil {
			return err
		}
		found, err := a.bookingPage(ctx, w, f)
		if err != nil {
			return err
		}
		if rows, err = a.bookings(ctx, found); err != nil {
			return err
		}
		for i := 0; i < len(rows) && err == nil; i++ {
			err = a.fillMisfit(ctx, &rows[i])
		}
		return err
	})
	return rows, err
}

// CountBookings implements [query.Queries].
func (s *Store) CountBookings(ctx context.Context, f bookings.BookingFilter) (int, error) {
	n := 0
	err := s.ask(ctx, func(a *asking) error {
		w, err := a.whereBookings(ctx, f)
		if err != nil {
			return err
		}
		_, err = one(ctx, a, "SELECT count(*) FROM booking b"+w.String(), w.args, &n)
		return err
	})
	return n, err
}

// shownStateAt is bookingStateAt, with BookingState.ForHost for the person in its first argument.
const shownStateAt = `iif(b.state = {booking: moved} AND ifnull(b.host, b.owner) = ?, CASE WHEN b.left_on = 0 THEN {booking: cancelled}
	WHEN b.left_on < b.ends THEN {booking: ended_early} ELSE {booking: completed} END, ` + bookingStateAt + `)`

// These mirror [bookings.ShownDates], so that a list is filtered and sorted by the dates that it shows.
const (
	stayBegan  = "b.arrived_on > 0 AND (b.left_on = 0 OR b.left_on > b.arrived_on)"
	stayedFrom = "iif(" + stayBegan + ", b.arrived_on, b.starts)"
	stayedTo   = "iif(" + stayBegan + ", ifnull(nullif(b.left_on, 0), max(b.ends, b.arrived_on + 1)), b.ends)"
)

func (a *asking) whereBookings(ctx context.Context, f bookings.BookingFilter) (where, error) {
	var w where
	a.noDraftsOfOthers(&w)
	a.onlyOwnBeds(&w)
	if len(f.States) > 0 {
		states := make([]int, len(f.States))
		for i, s := range f.States {
			states[i] = int(s)
		}
		w.and(shownStateAt+" IN list(?)", orNull(a.me.Person), a.now, list(states))
	}
	if !f.Room.IsZero() {
		w.and("b.room = record(?)", f.Room)
	}
	if !f.Arrival.IsZero() {
		w.and("b.booking IN (SELECT booking FROM booking_person WHERE arrival = ?)", f.Arrival)
	}
	if f.Mine {
		w.either(a.myBookings()...)
	}
	if f.GuestOrg != "" {
		w.and("b.guest_org = ?", f.GuestOrg)
	}
	if f.HostOrg != "" {
		w.and("b.host_org = ?", f.HostOrg)
	}
	if !f.From.IsZero() {
		w.and(stayedTo+" > ?", f.From)
	}
	if !f.To.IsZero() {
		w.and(stayedFrom+" < ?", f.To)
	}
	if f.Starts != (core.Range{}) {
		w.and("b.starts >= ? AND b.starts < ?", f.Starts.From, f.Starts.To)
	}
	if strings.TrimSpace(f.Text) != "" {
		if err := a.whereBookingText(ctx, &w, f.Text); err != nil {
			return w, err
		}
	}
	return w, nil
}

// noDraftsOfOthers hides drafts from everyone except their lead and that lead's organisation. A host must not see who
// might ask for their room.
func (a *asking) noDraftsOfOthers(w *where) {
	w.and("(b.state <> {booking: draft} OR b.lead = ? OR b.guest_org IN list(?))", a.me.Person, list(a.myOrgs()))
}

// myBookings returns the alternative conditions for a booking to be the user's. They are its host or lead, or act for
// the guest's organisation, or for the organisation of a room without a host.
func (a *asking) myBookings() []where {
	if a.me.Person.IsZero() {
		return nil
	}
	var host, lead where
	host.and("b.host = ?", a.me.Person)
	lead.and("b.lead = ?", a.me.Person)
	all := []where{host, lead}
	if a.me.Roles != 0 {
		var pastoral where
		pastoral.and("b.booking IN (SELECT booking FROM booking_person WHERE arrival IN "+supported+")", a.me.Person, list(a.guestsGone))
		all = append(all, pastoral)
	}
	if orgs := a.myOrgs(); len(orgs) > 0 {
		var guest, org where
		guest.and("b.guest_org IN list(?)", list(orgs))
		org.and("b.host IS NULL AND b.host_org IN list(?)", list(orgs))
		all = append(all, guest, org)
	}
	return all
}

// whereBookingText finds text in the room's title, outcode and host, in aliases, and in the names that this device may
// open.
func (a *asking) whereBookingText(ctx context.Context, w *where, text string) error {
	named, err := a.arrivalsNamed(ctx, text)
	if err != nil {
		return err
	}
	mine, err := a.guestsNamed(ctx, text)
	if err != nil {
		return err
	}
	w.and(`unlikely(b.booking IN (SELECT q.booking FROM json_each(?) j JOIN booking_person q ON q.arrival = unhex(j.value))
		OR b.booking IN list(?)
		OR b.booking IN (SELECT q.booking FROM arrival g CROSS JOIN text t ON t.entry = g.alias_entry AND t.field = {field: alias}
			CROSS JOIN booking_person q ON q.arrival = g.id WHERE holds(concat_ws('', t.value), ?))
		OR ifnull(b.host, b.owner) IN (SELECT p.id FROM person p CROSS JOIN text n ON n.entry = p.name_entry AND n.field = {field: name} WHERE holds(concat_ws('', n.value), ?))
		OR b.room IN (SELECT r.room FROM room r LEFT JOIN text t ON t.entry = r.text_entry AND t.field = {field: title} WHERE holds(concat_ws(' ', t.value, r.outcode), ?)))`,
		list(named), list(mine), text, text, text)
	return nil
}

// guestsNamed returns the bookings of the user's rooms in which a guest's name matches text.
func (a *asking) guestsNamed(ctx context.Context, text string) ([]int64, error) {
	if a.me.Person.IsZero() {
		return nil, nil
	}
	type hosted struct {
		id         core.ID
		row, began int64
	}
	bookings, err := collect(ctx, a, "SELECT id, booking, began_entry FROM booking WHERE host = ?", []any{a.me.Person},
		func(b *hosted) []any { return []any{&b.id, &b.row, &b.began} })
	if err != nil {
		return nil, err
	}
	var named []int64
	for _, b := range bookings {
		fields, err := a.opened(ctx, b.began)
		if err != nil {
			return nil, err
		}
		current, err := a.presentGuests(ctx, b.id, guests.NamesIn(fields))
		if err != nil {
			return nil, err
		}
		if written.Holds(written.Fold(strings.Join(append(current, guests.NamesIn(fields)...), " ")), text) {
			named = append(named, b.row)
		}
	}
	return named, nil
}

// listedBooking is a booking's row, with what its texts are made from.
type listedBooking struct {
	bookings.BookingRow
	host, owner core.ID
	began       int64        // the entry that holds the guest's name
	change      core.Instant // the deadline of one that is open
}

// bookingColumns takes the time twice.
func bookingColumns(r *listedBooking) []column {
	return []column{
		{"b.id", &r.Booking},
		{"r.id", &r.Room},
		{"t.value", &r.RoomTitle},
		{"r.outcode", &r.Outcode},
		{bookingStateAt, &r.State},
		{"b.starts", &r.Dates.From},
		{"b.ends", &r.Dates.To},
		{"b.week", &r.Week},
		{"b.people", &r.People},
		{"b.staff_group", &r.Group},
		{"b.guest_org", &r.GuestOrg},
		{"b.host_org", &r.HostOrg},
		{"b.host", &r.host},
		{"b.owner", &r.owner},
		{"b.deadline", &r.Deadline},
		{"b.arrived_on", &r.ArrivedOn},
		{"b.left_on", &r.LeftOn},
		{"b.arrival", &r.Arrival},
		{"r.photo", &r.Photo},
		{"b.rtr_seen", &r.RTRSeen},
		{"b.via", &r.Via},
		{"b.began_entry", &r.began},
		{bookingClashed, &r.Clashed},
		{"(SELECT min(c.deadline) FROM change c WHERE " + changeWaits + ")", &r.change},
	}
}

// bookingClashed mirrors [core.Booking.Clashed].
const bookingClashed = "ifnull(b.state = {booking: declined} AND b.reason = {reason: dates_no_longer_free} AND b.consent_at > 0, 0)"

// changeWaits mirrors [core.Booking.OpenChange]. Its argument is the time.
const changeWaits = `c.booking = b.booking AND c.state = {change: open} AND c.deadline >= ?
	AND (c.rent_from > 0 OR b.state IN ({booking: accepted, confirmed, arrived, conflict}))`

const bookingJoin = " CROSS JOIN room r ON r.room = b.room LEFT JOIN text t ON t.entry = r.text_entry AND t.field = {field: title}"

// bookings returns the rows of the bookings of those numbers.
func (a *asking) bookings(ctx context.Context, found []int64) ([]bookings.BookingRow, error) {
	listed, err := collectRows(ctx, a, bookingColumns, "FROM json_each(?) j CROSS JOIN booking b ON b.booking = j.value"+bookingJoin+" ORDER BY j.key",
		[]any{a.now, a.now, list(found)})
	rows := make([]bookings.BookingRow, len(listed))
	for i := 0; i < len(rows) && err == nil; i++ {
		rows[i], err = a.bookingRow(ctx, &listed[i])
	}
	if err == nil {
		err = a.fillMovesIn(ctx, rows, found)
	}
	for i := range rows {
		if err != nil {
			return nil, err
		}
		if err := a.fillBookingGap(ctx, &rows[i]); err != nil {
			return nil, err
		}
		if err := a.fillTurn(ctx, &rows[i]); err != nil {
			return nil, err
		}
		err = a.fillGuest(ctx, &rows[i], listed[i].began)
	}
	return rows, err
}

// bookingsWhere returns the matching bookings, the latest start first.
func (a *asking) bookingsWhere(ctx context.Context, w where) ([]bookings.BookingRow, error) {
	found, err := a.bookingPage(ctx, w, bookings.BookingFilter{})
	if err != nil {
		return nil, err
	}
	return a.bookings(ctx, found)
}

// bookingRow adds all but the guest's name.
func (a *asking) bookingRow(ctx context.Context, l *listedBooking) (r bookings.BookingRow, err error) {
	r = l.BookingRow
	hostPerson := cmp.Or(l.host, l.owner)
	if r.RoomTitle, err = a.roomName(ctx, r.RoomTitle, r.Outcode, hostPerson); err != nil {
		return r, err
	}
	if !a.me.Person.IsZero() && hostPerson == a.me.Person {
		r.State = r.State.ForHost(r.Dates, r.LeftOn)
	}
	r.HasChange = l.change > 0
	if r.Deadline < a.now {
		r.Deadline = 0
	}
	if r.HasChange && (r.Deadline == 0 || l.change < r.Deadline) {
		r.Deadline = l.change
	}
	r.Side = a.sideOf(l.host, r.HostOrg, r.GuestOrg)
	r.HostName, err = a.person(ctx, hostPerson)
	return r, err
}

// sideOf is this person's side of a booking, by the domain's rule.
func (a *asking) sideOf(host core.ID, hostOrg, guestOrg string) core.Side {
	if a.me.Person.IsZero() {
		return core.SideNone
	}
	room := core.Room{Facts: core.RoomFacts{Host: host, HostOrg: hostOrg}}
	booking := core.Booking{Facts: core.BookingFacts{GuestOrg: guestOrg}}
	return room.SideOf(a.sys, &booking, a.me, a.today)
}

// Orders of a list of bookings; each ? is the time.
const (
	// byState sorts by lifecycle. Conflicts come after current stays and before ended ones.
	byState = "CASE " + bookingStateAt + " WHEN {booking: conflict} THEN {booking: arrived} + 0.5 ELSE " + bookingStateAt + " END"
	// byNext sorts by when action is next needed: conflicts first, then by deadline or else by the day of arrival or
	// departure. Ended bookings come last. A day is 86,400 seconds.
	byNext = "CASE " + bookingStateAt + ` WHEN {booking: conflict} THEN 0 ELSE ifnull(
		(SELECT min(d) FROM (SELECT b.deadline AS d WHERE b.deadline >= ? UNION ALL SELECT c.deadline FROM change c WHERE ` + changeWaits + `)),
		CASE ` + bookingStateAt + ` WHEN {booking: arrived} THEN b.ends * 86400 WHEN {booking: draft} THEN b.starts * 86400 WHEN {booking: requested} THEN b.starts * 86400 WHEN {booking: accepted} THEN b.starts * 86400
			WHEN {booking: confirmed} THEN b.starts * 86400 ELSE 1e15 END) END`
	byRoom = `(SELECT lower(ifnull(nullif(t.value, ''), 'Room in ' || r.outcode)) FROM room r LEFT JOIN text t ON t.entry = r.text_entry AND t.field = {field: title}
		WHERE r.room = b.room)`
)

// bookingPage returns the row numbers of a page, in the order that the filter asks for.
func (a *asking) bookingPage(ctx context.Context, w where, f bookings.BookingFilter) ([]int64, error) {
	limit, offset := page(f.Limit, f.Offset)
	column, desc := "b.starts", f.Desc
	switch f.Sort {
	case "guest":
		return a.bookingsByGuest(ctx, w, f.Desc, limit, offset)
	case "dates":
		column = stayedFrom
	case "room":
		column = byRoom
	case "rent":
		column = "b.week"
	case "state":
		column = byState
	case "next":
		column = byNext
	case "":
		desc = true
	}
	way := ""
	if desc {
		way = " DESC"
	}
	args := slices.Clone(w.args)
	for range strings.Count(column, "?") {
		args = append(args, a.now)
	}
	query := "SELECT b.booking FROM booking b" + w.String() + " ORDER BY " + column + way + ", b.starts" + way + ", b.id" + way + " LIMIT ? OFFSET ?"
	return collectColumn[int64](ctx, a, query, append(args, limit, offset))
}

// bookingsByGuest returns a page in the order of the guests' names.
func (a *asking) bookingsByGuest(ctx context.Context, w where, desc bool, limit, offset int) ([]int64, error) {
	type party struct {
		began   int64
		arrival core.ID
	}
	var all []namedRow
	var parties []party
	if err := a.each(ctx, "SELECT b.booking, b.id, b.began_entry, b.arrival FROM booking b"+w.String(), w.args, func(scan scanner) error {
		var n namedRow
		var p party
		err := scan(&n.row, &n.id, &p.began, &p.arrival)
		all, parties = append(all, n), append(parties, p)
		return err
	}); err != nil {
		return nil, err
	}
	return pageByName(ctx, all, desc, limit, offset, func(i int) (string, error) {
		return a.guest(ctx, parties[i].began, parties[i].arrival)
	})
}
