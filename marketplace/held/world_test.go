package held_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/held"
	"settle.example/settle/marketplace/sqlite"
)

var (
	now     = time.Date(2027, time.March, 1, 9, 0, 0, 0, time.UTC)
	options = sqlite.Options{Now: func() time.Time { return now }}
)

// world is a guest who has moved in with a host. The host is also a lead at the guest's trust.
type world struct {
	storetest.World
	ref                     *assets.Reference
	coordinator, lead, host *sqlite.Store
	guest, booking          m.ID
}

func newWorld(t *testing.T) *world {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w := &world{World: storetest.World{T: t, Now: now}, ref: ref}
	founding := setup.Founding{System: "Trial", Person: "Cora Price", Org: "RA2", Roles: m.RoleCoordinator | m.RoleRegistrar, Rehearsal: true}
	w.coordinator = w.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, options)).Store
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

func (w *world) join(name string, roles m.Roles) *sqlite.Store {
	invitation, err := w.coordinator.Invite(w.T.Context(), m.InvitePerson{Name: name, Org: "RA2", Roles: roles})
	expect.NoError(w.T, err)
	return w.Add(sqlite.Join(w.T.Context(), w.T.TempDir(), invitation, options)).Store
}

// do runs a command, shares it, and returns the id that it created.
func (w *world) do(s *sqlite.Store, c m.Command) m.ID {
	w.T.Helper()
	receipt, err := s.Do(w.T.Context(), c)
	expect.NoError(w.T, err)
	w.Share()
	return receipt.Began[0]
}

// read returns the guest's record, and its file in JSON.
func (w *world) read(s *sqlite.Store) (*held.Record, string) {
	w.T.Helper()
	record, err := held.Read(w.T.Context(), s, w.ref, w.guest)
	expect.NoError(w.T, err)
	var file strings.Builder
	expect.NoError(w.T, record.Writer("copy.json")(&file))
	return record, file.String()
}
