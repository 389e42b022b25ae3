package held_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/held"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

var (
	now     = time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC)
	options = sqlite.Options{Now: func() time.Time { return now }}
)

// world is a guest who has moved in with a host. The host is also a lead at the guest's trust.
type world struct {
	t                       *testing.T
	ref                     *assets.Reference
	all                     []*sqlite.Store
	coordinator, lead, host *sqlite.Store
	guest, booking          m.ID
}

func newWorld(t *testing.T) *world {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w := &world{t: t, ref: ref}
	founding := setup.Founding{System: "Trial", Person: "Cora Price", Org: "RA2", Roles: m.RoleCoordinator | m.RoleRegistrar, Rehearsal: true}
	w.coordinator = w.add(setup.Found(t.Context(), t.TempDir(), ref, founding, options))
	w.lead, w.host = w.join("Lee Okafor", m.RoleLead), w.join("Hana Holt", m.RoleLead|m.RoleHost)
	today := m.DateOf(now)
	w.guest = w.do(w.lead, m.RecordArrival{
		Facts:    m.ArrivalFacts{Org: "RA2", Group: "nurse", At: m.InstantOf(now), Airport: "LHR", Nights: 28},
		Personal: m.Personal{Given: "Anju", Family: "Kurian"},
	})
	area, _ := ref.AreaOf("GU1")
	home := w.do(w.host, m.AddHome{LodgerLimit: 1, Address: "14 Elm Road, Guildford"})
	room := w.do(w.host, m.ListRoom{
		Facts: m.RoomFacts{
			Home: home, HostOrg: "RA2", Supply: m.SupplyHome, Outcode: "GU1", Area: area.Area, Guests: 1, Shared: m.SharedYes, Guards: m.Furnished,
		},
		Words: m.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Declared: m.Declaration{Premises: m.MainHome, Consents: true},
		Safety: m.RoomSafety{VouchedBy: "HR", Gas: today, SmokeAlarm: today, COAlarm: today},
	})
	w.booking = w.do(w.lead, m.RequestBooking{Room: room, Arrivals: []m.ID{w.guest}, Dates: m.Range{From: today, To: today + 28}})
	w.do(w.host, m.AcceptBooking{Booking: w.booking})
	w.do(w.lead, m.ConfirmBooking{Booking: w.booking})
	w.do(w.lead, m.MarkArrived{Booking: w.booking})
	return w
}

func (w *world) add(s *sqlite.Store, err error) *sqlite.Store {
	expect.NoError(w.t, err)
	w.t.Cleanup(func() { expect.NoError(w.t, s.Close()) })
	w.all = append(w.all, s)
	w.share()
	return s
}

func (w *world) join(name string, roles m.Roles) *sqlite.Store {
	invitation, err := w.coordinator.Invite(w.t.Context(), m.InvitePerson{Name: name, Org: "RA2", Roles: roles})
	expect.NoError(w.t, err)
	return w.add(sqlite.Join(w.t.Context(), w.t.TempDir(), invitation, options))
}

// do runs a command, shares it, and returns the id that it created.
func (w *world) do(s *sqlite.Store, c m.Command) m.ID {
	w.t.Helper()
	receipt, err := s.Do(w.t.Context(), c)
	expect.NoError(w.t, err)
	w.share()
	return receipt.Began[0]
}

// share brings every computer up to date, including with what they write in response.
func (w *world) share() {
	for moved := true; moved; {
		moved = false
		for _, from := range w.all {
			for _, to := range w.all {
				moved = w.send(from, to) || moved
			}
		}
	}
}

func (w *world) send(from, to *sqlite.Store) bool {
	ctx := w.t.Context()
	has, err := from.Vector(ctx)
	expect.NoError(w.t, err)
	knows, err := to.Vector(ctx)
	expect.NoError(w.t, err)
	var runs []*oplog.Run
	for _, missing := range knows.Missing(has) {
		expect.NoError(w.t, from.Runs(ctx, missing, func(r *oplog.Run) error { runs = append(runs, r); return nil }))
	}
	if runs == nil {
		return false
	}
	taken, err := to.Append(ctx, runs...)
	expect.NoError(w.t, err)
	expect.Len(w.t, taken.Faults, 0)
	return true
}

// read returns the guest's record, and its file in JSON.
func (w *world) read(s *sqlite.Store) (*held.Record, string) {
	w.t.Helper()
	record, err := held.Read(w.t.Context(), s, w.ref, w.guest)
	expect.NoError(w.t, err)
	var file strings.Builder
	expect.NoError(w.t, record.Writer("copy.json")(&file))
	return record, file.String()
}
