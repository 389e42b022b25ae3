package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// taskSource implements today.Source on one query's snapshot. Check err after using it.
type taskSource struct {
	ctx context.Context // of the query
	a   *asking
	err error // the first failure
}

func (a *asking) taskSource(ctx context.Context) *taskSource { return &taskSource{ctx: ctx, a: a} }

func (s *taskSource) keep(err error) {
	if s.err == nil {
		s.err = err
	}
}

// lookUp reads one row about a record.
func (s *taskSource) lookUp(query string, id core.ID, dest ...any) {
	_, err := one(s.ctx, s.a, query, []any{id}, dest...)
	s.keep(err)
}

func (s *taskSource) View() command.View { return trialView{s.ctx, s.a} }

func (s *taskSource) SharingRoute() computer.Route {
	standing, err := s.a.delivery(s.ctx)
	s.keep(err)
	return standing.Route
}

func (s *taskSource) PersonName(id core.ID) string {
	name, err := s.a.person(s.ctx, id)
	s.keep(err)
	return name
}

func (s *taskSource) OrgName(code string) string {
	name, err := s.a.org(s.ctx, code)
	s.keep(err)
	return name
}

func (s *taskSource) ArrivalName(id core.ID) string {
	name, err := s.a.newcomer(s.ctx, id)
	s.keep(err)
	return name
}

func (s *taskSource) Keeper(r *core.Room) command.KeeperRow {
	keeper, err := s.a.keeper(s.ctx, r.Keeper, r.Facts.Host)
	s.keep(err)
	return keeper
}

func (s *taskSource) Calls(arrival core.ID) []bookings.CallStatus {
	calls, err := s.a.callsOf(s.ctx, arrival)
	s.keep(err)
	return calls
}

func (s *taskSource) OpenCalls() map[core.ID][]bookings.CallStatus {
	calls, err := s.a.openCalls(s.ctx)
	s.keep(err)
	return calls
}

func (s *taskSource) Market() *cohort.Market {
	market, err := s.a.market(s.ctx)
	s.keep(err)
	return market
}

func (s *taskSource) RoomTitle(id core.ID) string {
	var title, outcode string
	var host core.ID
	s.lookUp(`SELECT t.value, r.outcode, ifnull(r.host, r.owner)
		FROM room r LEFT JOIN text t ON t.entry = r.text_entry AND t.field = {field: title}
		WHERE r.room = record(?)`, id, &title, &outcode, &host)
	name, err := s.a.roomName(s.ctx, title, outcode, host)
	s.keep(err)
	return name
}

// requestEntry selects the entry that asked for a booking or pairing.
const requestEntry = "SELECT began_entry FROM booking WHERE id = ?1 UNION ALL SELECT asked_entry FROM pairing WHERE id = ?1"

func (s *taskSource) GuestName(agreement, arrival core.ID) string {
	var entry int64
	s.lookUp(requestEntry, agreement, &entry)
	name, err := s.a.guest(s.ctx, entry, arrival)
	s.keep(err)
	return name
}

func (s *taskSource) Entered(id core.ID) core.Instant {
	var first core.Clock
	s.lookUp(`SELECT coalesce((SELECT clock FROM entry WHERE id = (`+requestEntry+`)),
		(SELECT min(clock) FROM entry WHERE aggregate = record(?1)))`, id, &first)
	return first.Instant()
}

func (s *taskSource) Party(b *core.Booking) ([]string, core.Needs) {
	fields, err := s.View().Opened(b.Began)
	s.keep(err)
	names, err := s.a.guestNames(s.ctx, b)
	s.keep(err)
	return names, core.NeedsOf(fields)
}

func (s *taskSource) ArrivalRow(id core.ID) guests.ArrivalRow {
	var row int64
	s.lookUp("SELECT record(?)", id, &row)
	rows, err := s.a.arrivals(s.ctx, []int64{row})
	if s.keep(err); len(rows) == 0 {
		return guests.ArrivalRow{}
	}
	return rows[0]
}

func (s *taskSource) BookingRow(id core.ID) bookings.BookingRow {
	var row int64
	s.lookUp("SELECT booking FROM booking WHERE id = ?", id, &row)
	rows, err := s.a.bookings(s.ctx, []int64{row})
	if s.keep(err); len(rows) == 0 {
		return bookings.BookingRow{}
	}
	return rows[0]
}

func (s *taskSource) CheckedBooking(id core.ID) (*core.Room, *core.Booking) {
	r, b, err := s.a.booking(s.ctx, id)
	if core.CodeOf(err) != core.NotFound { // one unreadable room must not hide every task
		s.keep(err)
	}
	return r, b
}

func (s *taskSource) Journey(id core.ID) *arrivals.Journey {
	j, err := s.a.journey(s.ctx, id, false)
	if core.CodeOf(err) == core.NotFound { // a pairing can get here before its arrival
		return nil
	}
	s.keep(err)
	return &j
}

func (s *taskSource) Booking(id core.ID) (*core.Room, *core.Booking) {
	r, b, err := s.a.keptBooking(s.ctx, id)
	s.keep(err)
	return r, b
}

func (s *taskSource) AddressKnown(booking core.ID) bool {
	_, b := s.Booking(booking)
	if b == nil {
		return true
	}
	shared, err := s.a.merged(s.ctx, []core.Ref{b.Consent, b.Accepted, b.WayIn})
	s.keep(err)
	return shared[core.FieldAddress] != ""
}
