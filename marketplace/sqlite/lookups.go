package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/visibility"
)

// lookups gives the features' rules their plain rows, from one query's snapshot. See [command.Lookups]. Each feature's
// part is in a lookups_ file. Check err after using it.
type lookups struct {
	ctx context.Context // of the query
	a   *asking
	err error // the first failure
}

func (a *asking) lookups(ctx context.Context) *lookups { return &lookups{ctx: ctx, a: a} }

// decide returns what a rule makes of a query's rows, unless a lookup has failed.
func decide[T any](ctx context.Context, a *asking, rule func(*lookups) T) (none T, _ error) {
	l := a.lookups(ctx)
	answer := rule(l)
	if l.err != nil {
		return none, l.err
	}
	return answer, nil
}

// answer is decide on a new snapshot.
func answer[T any](ctx context.Context, s *Store, rule func(*lookups) T) (T, error) {
	return get(ctx, s.ask, func(a *asking) (T, error) { return decide(ctx, a, rule) })
}

func (l *lookups) Keep(err error) {
	if l.err == nil {
		l.err = err
	}
}

// lookUp reads one row about a record.
func (l *lookups) lookUp(query string, id core.ID, dest ...any) {
	_, err := one(l.ctx, l.a, query, []any{id}, dest...)
	l.Keep(err)
}

// exists reports whether a query of one column has a row.
func (l *lookups) exists(query string, args ...any) bool {
	found, err := one(l.ctx, l.a, query, args, nil)
	l.Keep(err)
	return found
}

func (l *lookups) ids(query string, args ...any) []core.ID {
	all, err := l.a.ids(l.ctx, query, args...)
	l.Keep(err)
	return all
}

// entries returns the matching entries that a fold would read, in its order.
func (l *lookups) entries(where string, args ...any) []*core.Entry {
	all, err := entriesWhere(l.ctx, l.a.querier, where, args...)
	l.Keep(err)
	return foldable(all)
}

func (l *lookups) times(query string, args ...any) map[core.ID]core.Instant {
	all, err := collectMap[core.ID, core.Instant](l.ctx, l.a, query, args)
	l.Keep(err)
	return all
}

func (l *lookups) clock(query string, args ...any) (clock core.Clock) {
	_, err := one(l.ctx, l.a, query, args, &clock)
	l.Keep(err)
	return clock
}

// refOf and rowOf turn an entry's row into its ref, and back. Both keep zero.
func (l *lookups) refOf(row int64) core.Ref {
	ref, err := refOfRow(l.ctx, l.a.querier, row)
	l.Keep(err)
	return ref
}

func (l *lookups) rowOf(entry core.Ref) int64 {
	row, err := entryRow(l.ctx, l.a.querier, entry)
	l.Keep(err)
	return row
}

// selectRows is [collectRows] for a lookup.
func selectRows[T any](l *lookups, columnsOf func(*T) []column, rest string, args ...any) []T {
	all, err := collectRows(l.ctx, l.a, columnsOf, rest, args)
	l.Keep(err)
	return all
}

func (l *lookups) View() command.View { return trialView{l.ctx, l.a} }

func (l *lookups) Affairs() *core.Affairs { return l.a.affairs(l.ctx) }

func (l *lookups) Device() core.DeviceID { return l.a.self }

func (l *lookups) SeesAll(topic visibility.Topic) bool { return l.a.seesAll(topic) }

func (l *lookups) SharingRoute() computer.Route {
	standing, err := l.a.delivery(l.ctx)
	l.Keep(err)
	return standing.Route
}

func (l *lookups) PersonName(id core.ID) string {
	name, err := l.a.person(l.ctx, id)
	l.Keep(err)
	return name
}

func (l *lookups) OrgName(code string) string {
	name, err := l.a.org(l.ctx, code)
	l.Keep(err)
	return name
}

func (l *lookups) ArrivalName(id core.ID) string {
	name, err := l.a.newcomer(l.ctx, id)
	l.Keep(err)
	return name
}

func (l *lookups) Keeper(r *core.Room) command.KeeperRow {
	keeper, err := l.a.keeper(l.ctx, r.Keeper, r.Facts.Host)
	l.Keep(err)
	return keeper
}

func (l *lookups) Calls(arrival core.ID) []bookings.CallStatus {
	calls, err := l.a.callsOf(l.ctx, arrival)
	l.Keep(err)
	return calls
}

func (l *lookups) OpenCalls() map[core.ID][]bookings.CallStatus {
	calls, err := l.a.openCalls(l.ctx)
	l.Keep(err)
	return calls
}

func (l *lookups) RoomTitle(id core.ID) string {
	var title, outcode string
	var host core.ID
	l.lookUp(`SELECT t.value, r.outcode, ifnull(r.host, r.owner)
		FROM room r LEFT JOIN text t ON t.entry = r.text_entry AND t.field = {field: title}
		WHERE r.room = record(?)`, id, &title, &outcode, &host)
	return l.RoomName(title, outcode, host)
}

// requestEntry selects the entry that asked for a booking or pairing.
const requestEntry = "SELECT began_entry FROM booking WHERE id = ?1 UNION ALL SELECT asked_entry FROM pairing WHERE id = ?1"

func (l *lookups) GuestName(agreement, arrival core.ID) string {
	var entry int64
	l.lookUp(requestEntry, agreement, &entry)
	name, err := l.a.guest(l.ctx, entry, arrival)
	l.Keep(err)
	return name
}

func (l *lookups) Entered(id core.ID) core.Instant {
	var first core.Clock
	l.lookUp(`SELECT coalesce((SELECT clock FROM entry WHERE id = (`+requestEntry+`)),
		(SELECT min(clock) FROM entry WHERE aggregate = record(?1)))`, id, &first)
	return first.Instant()
}

func (l *lookups) Party(b *core.Booking) ([]string, core.Needs) {
	fields, err := l.View().Opened(b.Began)
	l.Keep(err)
	names, err := l.a.guestNames(l.ctx, b)
	l.Keep(err)
	return names, core.NeedsOf(fields)
}

func (l *lookups) ArrivalRow(id core.ID) guests.ArrivalRow {
	var row int64
	l.lookUp("SELECT record(?)", id, &row)
	rows, err := l.a.arrivals(l.ctx, []int64{row})
	if l.Keep(err); len(rows) == 0 {
		return guests.ArrivalRow{}
	}
	return rows[0]
}

func (l *lookups) BookingRow(id core.ID) bookings.BookingRow {
	var row int64
	l.lookUp("SELECT booking FROM booking WHERE id = ?", id, &row)
	rows, err := l.a.bookings(l.ctx, []int64{row})
	if l.Keep(err); len(rows) == 0 {
		return bookings.BookingRow{}
	}
	return rows[0]
}

func (l *lookups) CheckedBooking(id core.ID) (*core.Room, *core.Booking) {
	r, b, err := l.a.booking(l.ctx, id)
	if core.CodeOf(err) != core.NotFound { // one unreadable room must not hide every task
		l.Keep(err)
	}
	return r, b
}

func (l *lookups) Journey(id core.ID) *arrivals.Journey {
	j, err := l.a.journey(l.ctx, id, false)
	if core.CodeOf(err) == core.NotFound { // a pairing can get here before its arrival
		return nil
	}
	l.Keep(err)
	return &j
}

func (l *lookups) Booking(id core.ID) (*core.Room, *core.Booking) {
	r, b, err := l.a.keptBooking(l.ctx, id)
	l.Keep(err)
	return r, b
}

func (l *lookups) AddressKnown(booking core.ID) bool {
	_, b := l.Booking(booking)
	if b == nil {
		return true
	}
	shared, err := l.a.merged(l.ctx, []core.Ref{b.Consent, b.Accepted, b.WayIn})
	l.Keep(err)
	return shared[core.FieldAddress] != ""
}
