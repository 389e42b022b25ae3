package sqlite

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// These implement [today.Records].

func (l *lookups) IsAgreementHidden(agreement core.ID) bool {
	return l.a.mask != nil && slices.Contains(l.a.mask.agreements, agreement)
}

func (l *lookups) ShownEntries(guest core.ID) []*core.Entry {
	entries, err := storeIndex{l.ctx, l.a}.ShownEntries(guest)
	l.Keep(err)
	return entries
}

func (l *lookups) LastOutingCall(guest core.ID, kind core.TaskKind, after core.Clock) (cause int64, found bool) {
	found, err := one(l.ctx, l.a, `SELECT n.cause FROM notice n CROSS JOIN entry e ON e.aggregate = n.statement
		WHERE n.about = ? AND n.kind = ? AND n.outcome = {notice: phoned} AND e.clock > ? ORDER BY e.clock DESC LIMIT 1`,
		[]any{guest, kind, after}, &cause)
	l.Keep(err)
	return cause, found
}

func (l *lookups) FoldedGuest(guest core.ID) *core.Arrival { return l.a.folded[guest] }

func (l *lookups) AgreedOutings() []today.AgreedOuting {
	columns := func(g *today.AgreedOuting) []column {
		return []column{
			{"p.id", &g.Pairing},
			{"p.arrival", &g.Arrival},
			{"o.id", &g.Of},
			{"o.volunteer", &g.Volunteer},
			{"o.kind", &g.Help},
			{"p.at", &g.At},
			{"v.at", &g.Landing},
			{"ifnull(v.org, p.guest_org)", &g.Org},
			{"p.state <> {pairing: accepted} OR o.volunteer_left", &g.Off},
		}
	}
	const lastAgreed = `(SELECT id FROM pairing WHERE arrival = p.arrival AND offer = p.offer
		AND (state = {pairing: accepted} OR state = {pairing: withdrawn} AND answered_at > 0 OR finished_on > 0)
		ORDER BY state = {pairing: accepted} DESC, asked_at DESC, id LIMIT 1)`
	return selectRows(l, columns, `FROM pairing p CROSS JOIN offer o ON o.offer = p.offer CROSS JOIN aggregate g ON g.subject = p.arrival
			LEFT JOIN arrival v ON v.arrival = g.id
		WHERE p.at > :now AND o.kind <> {help: pickup} AND ifnull(v.org, p.guest_org) IN list(:trusts)
			AND (v.closed = 0 OR p.arrival IN (SELECT id FROM colleague)) AND p.id = `+lastAgreed+` AND p.finished_on = 0
		ORDER BY p.at, p.id`, params{"now": l.a.now, "trusts": list(l.Affairs().Orgs)})
}

// otherBookings joins the other bookings n of the first guest of booking b.
const otherBookings = `booking_person p CROSS JOIN booking n ON n.booking = p.booking WHERE p.arrival = b.arrival AND p.booking <> b.booking`

// mayBeUncounted selects the bookings that were ended, replaced or postponed after their first night. A change does not
// keep the dates that it replaced. But a new first night is never past, so its answer is due within days of that night,
// and the guest will have landed before it.
const mayBeUncounted = `SELECT booking FROM booking WHERE state IN ({booking: cancelled, moved}) AND starts > :yearAgo AND arrived_on = 0
		AND ended_at + 3600 >= (starts + 1) * 86400
	UNION ALL SELECT booking FROM booking b WHERE state = {booking: confirmed} AND starts > :yearAgo AND starts < :today AND people = 1
		AND EXISTS (SELECT 1 FROM ` + otherBookings + ` AND n.starts < b.ends AND n.starts >= b.starts AND n.confirmed_at >= b.confirmed_at)
	UNION ALL SELECT b.booking FROM change c CROSS JOIN booking b ON b.booking = c.booking CROSS JOIN arrival g ON g.id = b.arrival
		WHERE c.state = {change: in_effect} AND c.starts > :yearAgo AND c.deadline < (c.starts + 9) * 86400
			AND g.at < min(c.starts * 86400 + 6 * 3600, c.deadline)`

func (l *lookups) MaybeUncounted() []today.MaybeUncounted {
	const (
		nextRoom = `(SELECT min(n.starts) FROM ` + otherBookings + `
			AND n.starts >= b.starts AND (n.state = {booking: confirmed} OR n.arrived_on <> n.left_on))`
		sleptElsewhere = `EXISTS (SELECT 1 FROM ` + otherBookings + ` AND p.left_on IS NULL AND n.arrived_on BETWEEN 1 AND b.starts
			AND iif(n.left_on > 0, n.left_on, n.ends) >= min(b.ends, iif(b.ended_at > 0, b.ended_at / 86400, b.ends)))`
	)
	columns := func(b *today.MaybeUncounted) []column {
		return []column{{"b.id", &b.Booking}, {"b.arrival", &b.Guest}, {"b.guest_org", &b.Org}, {"b.ended_at", &b.Ended}, {nextRoom, &b.NextRoom}}
	}
	return selectRows(l, columns, `FROM booking b WHERE b.booking IN (`+mayBeUncounted+`) AND b.guest_org IN list(:trusts)
			AND b.confirmed_at > 0 AND b.reinstated_until = 0 AND b.reason <> {reason: added_by_mistake} AND b.state <> {booking: no_show}
			AND NOT `+sleptElsewhere+` ORDER BY b.starts, b.id`,
		params{"trusts": list(l.Affairs().Orgs), "today": l.a.today, "yearAgo": l.a.today - 365})
}

func (l *lookups) OverlapsOfHosts(hosts []core.ID) []today.Twin {
	columns := func(t *today.Twin) []column { return []column{{"b.id", &t.Booking}, {"c.id", &t.Other}} }
	return selectRows(l, columns, `FROM room x CROSS JOIN booking b ON b.room = x.room
			CROSS JOIN room y ON y.host = ifnull(x.host, x.owner) OR y.host IS NULL AND y.owner = ifnull(x.host, x.owner)
			CROSS JOIN booking c ON c.room = y.room
		WHERE ifnull(x.host, x.owner) IN ids(:hosts) AND y.room <> x.room
			AND b.state IN ({booking: confirmed, arrived}) AND c.state IN ({booking: confirmed, arrived})
			AND {booking: confirmed} IN (b.state, c.state) AND b.arrival <> c.arrival
			AND min(b.ends, c.ends) > max(b.starts, c.starts, :today) AND b.guest_org IN list(:trusts)
		ORDER BY c.starts, c.id`,
		params{"today": l.a.today, "trusts": list(l.Affairs().Orgs), "hosts": list(hosts)})
}

func (l *lookups) EditableListings() []today.ListingWords {
	columns := func(w *today.ListingWords) []column {
		return []column{
			{"r.id", &w.Room},
			{"r.home", &w.Home},
			{"r.supply = {supply: home}", &w.IsHome},
			{"group_concat(t.value, char(10))", &w.Text},
			{"r.sealed", &w.Sealed},
		}
	}
	return selectRows(l, columns, `FROM room r CROSS JOIN text t ON t.entry = r.text_entry
		WHERE r.room IN (SELECT room FROM room WHERE host = :me UNION ALL SELECT room FROM room WHERE host_org IN list(:trusts) AND host IS NULL)
		AND r.state <> {room: retired} GROUP BY r.room ORDER BY r.host IS NULL, r.supply <> {supply: home}, r.room`,
		params{"me": l.a.me.Person, "trusts": list(l.Affairs().Orgs)})
}

func (l *lookups) PrivateDetails(w *today.ListingWords) (address, doorNotes string) {
	fields, err := l.a.listingFields(l.ctx, w.Sealed)
	l.Keep(err)
	return l.AddressOf(w.Home), fields[core.FieldDoorNotes]
}

func (l *lookups) AddressOf(home core.ID) string {
	address, err := l.a.addressOf(l.ctx, home)
	l.Keep(err)
	return address
}

func (l *lookups) HasNoOwner(room core.ID) bool {
	return l.exists("SELECT 1 FROM room WHERE owner IS NULL AND room = record(?)", room)
}

func (l *lookups) PlanOf(guest core.ID) *arrivals.GuestPlan {
	plan, err := l.a.plan(l.ctx, guest)
	l.Keep(err)
	return cmp.Or(plan, &arrivals.GuestPlan{})
}

func (l *lookups) ChangedPlans() map[core.ID]*arrivals.GuestPlan {
	rechecked, err := l.a.recheckAll(l.ctx)
	l.Keep(err)
	plans := map[core.ID]*arrivals.GuestPlan{}
	for _, p := range rechecked {
		plans[p.arrival.ID] = &p.GuestPlan
	}
	return plans
}

// Displaced must follow ChangedPlans.
func (l *lookups) Displaced() []safety.Displaced { return l.a.plans.displaced }

func (l *lookups) FindRooms(search bookings.RoomSearch) []bookings.RoomHit {
	hits, err := l.a.findRooms(l.ctx, search)
	l.Keep(err)
	return hits
}

func (l *lookups) CancelledByHelpers() []today.Cancellation {
	all, err := collect(l.ctx, l.a, `SELECT id, ended_at FROM booking
			WHERE state = {booking: cancelled} AND ended_by = {side: host} AND starts >= :today - 1
		UNION ALL SELECT id, stopped_at FROM pairing WHERE stopped_at > 0 AND stopped_at <= :now + 86400 AND at > :now - 86400`,
		params{"today": l.a.today, "now": l.a.now}.Args(), func(c *today.Cancellation) []any { return []any{&c.ID, &c.At} })
	l.Keep(err)
	return all
}

func (l *lookups) OwnEntries(afterSeq uint64, afterTime core.Instant) []*core.Entry {
	log, err := deviceNumber(l.ctx, l.a, l.a.self)
	l.Keep(err)
	return l.entries("id BETWEEN :first AND :last AND outcome = {outcome: applied} AND (id > :afterRow OR instant(clock) > :afterTime)",
		params{"first": rowID(log, 1), "last": rowID(log, maxSeq), "afterRow": rowID(log, afterSeq), "afterTime": afterTime})
}

func (l *lookups) BookingOfChange(change core.ID) (booking core.ID) {
	l.lookUp("SELECT b.id FROM change c CROSS JOIN booking b ON b.booking = c.booking WHERE c.id = ?", change, &booking)
	return booking
}
