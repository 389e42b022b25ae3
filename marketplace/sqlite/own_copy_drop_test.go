package sqlite_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// ownRoom is a host with a room, a lead and the founder, all up to date.
type ownRoom struct {
	t                   *testing.T
	clock               *storetest.Clock
	founder, lead, host *sqlite.Store
	room                core.ID
}

func newOwnRoom(t *testing.T) *ownRoom {
	l := &ownRoom{t: t}
	l.founder, l.clock = storetest.Found(t)
	l.lead = storetest.Invite(t, l.founder, l.clock, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
	l.host = storetest.Invite(t, l.founder, l.clock, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	storetest.Exchange(t, l.founder, l.lead)
	storetest.Visit(t, l.host, l.founder)
	l.room = storetest.AddRoom(t, l.host, l.clock, 0)
	storetest.Visit(t, l.host, l.founder)
	storetest.Exchange(t, l.founder, l.lead)
	return l
}

// request asks for the same nights each time.
func (l *ownRoom) request(by *sqlite.Store) core.ID {
	from := core.DateOf(l.clock.Time) + 35
	return storetest.Do(l.t, by, bookings.RequestBooking{
		Room: l.room, Arrivals: []core.ID{storetest.AddArrival(l.t, by, l.clock, "RA2")}, Dates: core.Range{From: from, To: from + 28},
	}).Began[0]
}

func (l *ownRoom) hostHas(booking core.ID) bool {
	_, err := l.host.BookingDetail(l.t.Context(), booking)
	return err == nil
}

func TestARequestThatOnlyAHostHoldsIsDroppedOnceItCannotCome(t *testing.T) {
	l := newOwnRoom(t)
	lost := l.request(l.lead)
	storetest.Visit(t, l.host, l.lead)
	storetest.Do(t, l.host, bookings.AcceptBooking{Booking: lost})
	storetest.Visit(t, l.host, l.founder)
	expect.Equal(t, l.hostHas(lost), true, "a stale source drops nothing")

	storetest.Do(t, l.founder, members.RevokeDevice{Device: l.lead.Device(), Reason: core.ReasonLost})
	storetest.Visit(t, l.host, l.founder)
	expect.Equal(t, l.hostHas(lost), false)
	expect.Len(t, storetest.Must(l.host.Agenda(t.Context(), today.Query{Kind: "booking_missing", Limit: 5})).Tasks, 1)

	from := core.DateOf(l.clock.Time) + 35
	storetest.Do(t, l.host, rooms.OpenDates{Room: l.room, Ranges: []core.Range{{From: from, To: from + 28}}})
	storetest.Visit(t, l.host, l.founder)
	next := l.request(l.founder)
	storetest.Visit(t, l.host, l.founder)
	storetest.Do(t, l.host, bookings.AcceptBooking{Booking: next})
	storetest.Visit(t, l.host, l.founder)
	expect.Equal(t, storetest.Must(l.founder.BookingDetail(t.Context(), next)).State, core.StateAccepted)
}

func TestARestoredLeadDropsNoRequestThatAColleagueMayHold(t *testing.T) {
	l := newOwnRoom(t)
	backup := filepath.Join(t.TempDir(), "backup")
	expect.NoError(t, l.lead.Backup(t.Context(), backup, nil))
	booking := l.request(l.lead)
	storetest.Exchange(t, l.founder, l.lead)
	storetest.Visit(t, l.host, l.founder)
	expect.NoError(t, l.lead.Close())
	restored, _, err := sqlite.Restore(t.Context(), backup, l.lead.Dir(), sqlite.Restoring{Options: sqlite.Options{Now: l.clock.Now}})
	expect.NoError(t, err)
	t.Cleanup(storetest.Closing(t, restored))

	storetest.Visit(t, l.host, restored)
	expect.Equal(t, l.hostHas(booking), true)
}

func TestAnAnswerThatAssumesTooMuchChangesNothing(t *testing.T) {
	l := newOwnRoom(t)
	first := l.request(l.founder)
	early := storetest.AnswerTo(t, l.host, l.founder).Excerpt
	for i := range early.Logs {
		if items := early.Logs[i].Items; items[len(items)-1].Body != nil {
			items[len(items)-1].Body = nil
		}
	}
	_, err := l.host.TakeExcerpt(t.Context(), early)
	expect.Equal(t, errors.Is(err, sqlite.ErrOutOfStep), true, err)
	expect.Equal(t, l.hostHas(first), false)
}

func TestAHandOverWaitsAtTheSourceForTheOldKeepersLog(t *testing.T) {
	l := newOwnRoom(t)
	storetest.Do(t, l.host, rooms.HandKeeper{Room: l.room, To: l.lead.Device()})
	storetest.Visit(t, l.host, l.lead)
	storetest.Exchange(t, l.founder, l.lead)
	second := storetest.Must(sqlite.Join(t.Context(), t.TempDir(),
		storetest.Must(l.founder.Invite(t.Context(), members.InvitePerson{Person: storetest.PersonAt(t, l.lead)})), sqlite.Options{Now: l.clock.Now}))
	t.Cleanup(storetest.Closing(t, second))
	storetest.ExchangeAll(t, l.founder, second, l.lead)
	taken := l.request(l.founder)
	storetest.Exchange(t, l.founder, l.lead)
	storetest.Do(t, l.lead, bookings.AcceptBooking{Booking: taken, Via: core.ViaPhone})
	storetest.Exchange(t, l.lead, second)
	storetest.Do(t, second, rooms.HandKeeper{Room: l.room, To: l.host.Device()})
	carryLog(t, second, l.founder, second.Device()) // without the acceptance

	rival := l.request(l.founder)
	storetest.Visit(t, l.host, l.founder)
	storetest.Do(t, l.host, bookings.AcceptBooking{Booking: rival})
	expect.Equal(t, storetest.Must(l.host.BookingDetail(t.Context(), rival)).State, core.StateRequested, "she is not the keeper yet")
}

func TestUpgradingLeavesNoByteOfOtherPeoplesRecords(t *testing.T) {
	founder, clock := storetest.Found(t)
	hana := storetest.Invite(t, founder, clock, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	nora := storetest.Invite(t, founder, clock, t.TempDir(), "Nora Next", "RA2", core.RoleHost)
	storetest.ExchangeAll(t, founder, hana, nora)
	noras, noraID := storetest.AddRoom(t, nora, clock, 1), storetest.PersonAt(t, nora)
	storetest.Exchange(t, nora, hana)
	earlier := filepath.Join(hana.Dir(), "settle.db.before-2026-01-02T150405Z")
	expect.NoError(t, os.WriteFile(earlier, noras[:], 0o600))
	named := func() (times int) {
		for _, file := range storetest.Must(filepath.Glob(filepath.Join(hana.Dir(), "settle.db*"))) {
			content := storetest.Must(os.ReadFile(file))
			times += bytes.Count(content, noras[:]) + bytes.Count(content, noraID[:]) + bytes.Count(content, []byte("Nora Next"))
		}
		return times
	}

	storetest.Must(hana.TakeExcerpt(t.Context(), storetest.AnswerTo(t, hana, founder).Excerpt))
	expect.AtLeast(t, len(storetest.Must(hana.Heads(t.Context()))), 3, "the founder lacks Nora's room, so nothing goes")
	expect.AtLeast(t, named(), 2)

	storetest.Visit(t, hana, founder)
	expect.Equal(t, named(), 0)
	storetest.Must(founder.RoomDetail(t.Context(), noras))
}
