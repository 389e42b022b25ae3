package export_test

import (
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var march = time.Date(2037, 3, 20, 9, 0, 0, 0, time.UTC)

// system is a real store with a clock that the test moves.
type system struct {
	*sqlite.Store
	t   testing.TB
	now time.Time
	all map[string]string // the answers for all rows
}

func found(t testing.TB, now time.Time) *system {
	t.Setenv("SETTLE_KEYRING", "off")
	s := &system{t: t, now: now}
	s.Store = must(setup.Found(t.Context(), t.TempDir()+"/data", must(assets.Builtin()), setup.Founding{
		System: "Trial", Person: "Ann Example", Org: "RA2", Roles: core.RoleCoordinator | core.RoleRegistrar | core.RoleLead, Rehearsal: true,
	}, sqlite.Options{Now: func() time.Time { return s.now }}))
	t.Cleanup(func() { expect.NoError(t, s.Close()) })
	return s
}

func (s *system) plan(kind intake.Kind, name, text string) *intake.Plan {
	return must(kind.Plan(s.t.Context(), s.Store, intake.List{
		Table:   must(intake.ReadList(name, []byte(text), "", kind.Columns)),
		Answers: intake.Answers{Org: "RA2", Today: s.now, Reference: must(assets.Builtin()), All: s.all},
	}))
}

// load imports a list that must have no rejected rows.
func (s *system) load(kind intake.Kind, name, text string) *intake.Plan {
	s.t.Helper()
	p := s.plan(kind, name, text)
	if must(p.Apply(s.t.Context(), s.Store, nil)).Rejected > 0 {
		s.t.Fatalf("%s has rejected rows: %v\n%s", name, p.Refusals(), text)
	}
	return p
}

func (s *system) undo(name string) intake.Undone {
	s.t.Helper()
	for _, l := range must(intake.Imports(s.t.Context(), s)) {
		if l.File == name {
			return must(l.Undo(s.t.Context(), s.Store, nil))
		}
	}
	s.t.Fatalf("%s cannot be undone", name)
	return intake.Undone{}
}

func (s *system) do(c command.Command) command.Receipt { return must(s.Do(s.t.Context(), c)) }

func (s *system) total() nights.Row {
	return append(must(s.Nights(s.t.Context(), nights.Filter{})), nights.Row{})[0]
}

func (s *system) arrivals() []guests.ArrivalRow {
	return must(s.Arrivals(s.t.Context(), guests.ArrivalFilter{}))
}

func (s *system) bookings() []bookings.BookingRow {
	return must(s.Bookings(s.t.Context(), bookings.BookingFilter{}))
}
func (s *system) rooms() []rooms.RoomRow { return must(s.Rooms(s.t.Context(), rooms.RoomFilter{})) }

const hosts = `Host name,Email,Title,Postcode,Address,Weekly rent,Sleeps,Minimum stay
Nora Field,nora@example.org,Garden room,GU2 7XX,1 Test Lane,70,2,5
Omar Hale,omar@example.org,Loft,GU1 3AA,2 Test Lane,84.10,2,5
Priya Lane,priya@example.org,Loft,GU1 3AB,3 Test Lane,92.50,2,5
`

func withRooms(t testing.TB, now time.Time) *system {
	s := found(t, now)
	s.load(intake.People, "hosts.csv", hosts)
	s.load(intake.Rooms, "rooms.csv", hosts)
	return s
}
