package held_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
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
	guest, booking          core.ID
}

func newWorld(t *testing.T) *world {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w := &world{World: storetest.World{T: t, Now: now}, ref: ref}
	founding := setup.Founding{System: "Trial", Person: "Cora Price", Org: "RA2", Roles: core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	w.coordinator = w.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, options)).Store
	w.lead, w.host = w.join("Lee Okafor", core.RoleLead), w.join("Hana Holt", core.RoleLead|core.RoleHost)
	today := core.DateOf(now)
	w.guest = w.do(w.lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(now), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Anju", Family: "Kurian"},
	})
	area, _ := ref.AreaOf("GU1")
	home := w.do(w.host, rooms.AddHome{LodgerLimit: 1, Address: "14 Elm Road, Guildford"})
	room := w.do(w.host, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, HostOrg: "RA2", Supply: core.SupplyHome, Outcode: "GU1", Area: area.Area, Guests: 1, Shared: core.SharedYes, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Declared: core.Declaration{Premises: core.MainHome, Consents: true},
		Safety: rooms.RoomSafety{VouchedBy: "HR", Gas: today, SmokeAlarm: today, COAlarm: today},
	})
	w.booking = w.do(w.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{w.guest}, Dates: core.Range{From: today, To: today + 28}})
	w.do(w.host, bookings.AcceptBooking{Booking: w.booking})
	w.do(w.lead, bookings.ConfirmBooking{Booking: w.booking})
	w.do(w.lead, bookings.MarkArrived{Booking: w.booking})
	return w
}

func (w *world) join(name string, roles core.Roles) *sqlite.Store {
	invitation, err := w.coordinator.Invite(w.T.Context(), members.InvitePerson{Name: name, Org: "RA2", Roles: roles})
	expect.NoError(w.T, err)
	return w.Add(sqlite.Join(w.T.Context(), w.T.TempDir(), invitation, options)).Store
}

// do runs a command, shares it, and returns the id that it created.
func (w *world) do(s *sqlite.Store, c command.Command) core.ID {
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

func TestWhoMayNotHaveACopy(t *testing.T) {
	w := newWorld(t)
	invitation, err := w.coordinator.Invite(t.Context(), members.InvitePerson{Name: "Ruth Vale", Org: "RXX", Roles: core.RoleLead})
	expect.NoError(t, err)
	host, err := w.host.Me(t.Context())
	expect.NoError(t, err)
	for name, s := range map[string]*sqlite.Store{
		"another trust's lead": w.Add(sqlite.Join(t.Context(), t.TempDir(), invitation, options)).Store,
		"every other role":     w.join("Vic Stone", core.RoleHost|core.RoleVolunteer|core.RoleGuardian|core.RoleRegistrar),
	} {
		_, err := held.Read(t.Context(), s, w.ref, w.guest)
		expect.Equal(t, core.CodeOf(err), core.NotAllowed, name)
		_, err = held.ReadMember(t.Context(), s, w.ref, host.Person)
		expect.Equal(t, core.CodeOf(err), core.NotAllowed, name)
	}
}

func TestTypedTextStaysTextInACopy(t *testing.T) {
	record := &held.Record{Made: now, Sections: []held.Section{{Heading: "Your details", Items: []held.Item{{Label: "Note", Value: "=1+<b>ഒ"}}}}}
	for name, want := range map[string]string{"copy.csv": "'=1+<b>ഒ", "copy.html": "&lt;b&gt;ഒ", "copy.txt": "=1+<b>ഒ"} {
		file, err := saved(record, name)
		expect.NoError(t, err)
		expect.Contains(t, file, want)
	}
	_, err := saved(record, "copy.pdf")
	expect.Equal(t, core.CodeOf(err), core.Invalid, "a PDF would lose the letter")
}
