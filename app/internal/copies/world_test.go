package copies_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/oplog"
)

type computer = storetest.Computer

const (
	exposed  m.TaskKind = "room_exposed"
	toRemove m.TaskKind = "stopped_invited"
	toBook   m.TaskKind = "book_arranged_bed"
	toMove   m.TaskKind = "move_guest"
	needless m.TaskKind = "remove_computer"
)

// world is Cora, a coordinator and registrar, and Lea, whose guest Ada lands on 26 January 2027. Nora has a spare room
// and no computer.
type world struct {
	storetest.World
	cora, lea, hana *computer
	ada, noras      m.ID
	hanas, first    m.ID // Hana's room, and Ada's booking there
	nights          m.Range
}

// must is for calls that only fail if the test is broken.
func must[T any](answer T, err error) T {
	if err != nil {
		panic(err)
	}
	return answer
}

func newWorld(t *testing.T) *world {
	w := &world{World: storetest.World{T: t, Now: time.Date(2027, 1, 26, 9, 0, 0, 0, time.UTC), Tick: time.Second}}
	f := markettest.Founding(w.today())
	w.cora = w.Add(sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: f.System, Person: "Cora", Org: "RA2", Roles: m.RoleCoordinator | m.RoleRegistrar, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}, w.Options()))
	w.lea, w.nights = w.join("Lea", m.RoleLead), m.Range{From: w.today(), To: w.today() + 28}
	w.ada, w.noras = w.addGuest("Ada"), w.listFor(w.add("Nora", m.RoleHost), "4 Invented Road")
	return w
}

// withHana is a world in which Ada has slept 3 nights at Hana's, who uses Settle.
func withHana(t *testing.T, roles m.Roles) *world {
	t.Parallel()
	w := newWorld(t)
	w.hana = w.join("Hana", roles)
	w.hanas = w.list(w.hana, m.ID{}, "1 Mill Lane")
	w.first = w.book(w.hana, w.hanas, w.ada, w.nights)
	w.wait(3)
	w.Do(w.lea, m.MarkArrived{Booking: w.first, On: w.nights.From})
	return w
}

func (w *world) today() m.Date { return m.DateOf(w.Now) }
func (w *world) wait(days int) { w.Now = w.Now.AddDate(0, 0, days) }
func (w *world) rest() m.Range { return m.Range{From: w.today(), To: w.nights.To} }

func (w *world) join(name string, roles m.Roles) *computer {
	return w.Invite(w.cora, m.InvitePerson{Name: name, Org: "RA2", Roles: roles})
}

func (w *world) add(name string, roles m.Roles) m.ID {
	return m.PersonOf(w.Do(w.cora, m.InvitePerson{Name: name, Org: "RA2", Roles: roles}).Refs[0])
}

func (w *world) addGuest(name string) m.ID {
	return w.Do(w.lea, m.RecordArrival{
		Facts:    m.ArrivalFacts{Org: "RA2", Group: "nurse", At: m.InstantOf(w.Now.Add(time.Hour)), Airport: "LHR", Nights: 28},
		Personal: m.Personal{Given: name, Family: "Guest"},
	}).Began[0]
}

func (w *world) list(by *computer, owner m.ID, address string, changes ...func(*m.RoomFacts)) m.ID {
	w.T.Helper()
	checked := w.today() - 5
	home := w.Do(by, m.AddHome{LodgerLimit: 2, Address: address, For: owner}).Began[0]
	room := m.ListRoom{
		Facts: m.RoomFacts{
			Home: home, HostOrg: "RA2", Supply: m.SupplyHome, Outcode: "GU2", Area: "Guildford", Guests: 1,
			Shared: m.SharedYes, Guards: m.Furnished,
		},
		Words: m.RoomWords{Title: "Spare room"}, Week: 9001, Live: true, For: owner,
		Safety: m.RoomSafety{VouchedBy: "HR", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked},
	}
	for _, change := range changes {
		change(&room.Facts)
	}
	return w.Do(by, room).Began[0]
}

func (w *world) listFor(host m.ID, address string) m.ID {
	return w.list(w.lea, host, address)
}

func (w *world) book(host *computer, room, guest m.ID, nights m.Range) m.ID {
	w.T.Helper()
	id := w.Do(w.lea, m.RequestBooking{Room: room, Arrivals: []m.ID{guest}, Dates: nights}).Began[0]
	w.Do(host, m.AcceptBooking{Booking: id})
	w.Do(w.lea, m.ConfirmBooking{Booking: id})
	return id
}

func (w *world) stop()      { w.Do(w.lea, safety.StopPlacements{Subject: w.hana.Person}) }
func (w *world) leave()     { w.Do(w.lea, m.MarkLeft{Booking: w.first, On: w.today()}) }
func (w *world) move() m.ID { return w.book(w.lea, w.noras, w.ada, w.rest()) }

func (w *world) disconnect(person m.ID) {
	w.Online = slices.DeleteFunc(w.Online, func(c *computer) bool { return c.Person == person })
}

func (w *world) remove() {
	w.T.Helper()
	w.disconnect(w.hana.Person)
	w.Do(w.cora, safety.RemoveComputers{Subject: w.hana.Person})
}

func (w *world) tasks(c *computer, kind m.TaskKind) []m.Task {
	return must(c.Agenda(w.T.Context(), today.Query{Kind: kind, Every: true, Limit: 100})).Tasks
}

func (w *world) task(c *computer, kind m.TaskKind) *m.Task {
	w.T.Helper()
	all := w.tasks(c, kind)
	expect.Len(w.T, all, 1, kind)
	return &all[0]
}

// onHerPage returns the kinds of task on Ada's page.
func (w *world) onHerPage(c *computer) (kinds []m.TaskKind) {
	for _, t := range must(c.ArrivalDetail(w.T.Context(), w.ada)).Tasks {
		kinds = append(kinds, t.Kind)
	}
	return kinds
}

func (w *world) isWarned(c *computer) bool { return slices.Contains(w.onHerPage(c), exposed) }

// stores reports whether an entry is in a computer's file, whatever its pages show.
func (w *world) stores(c *computer, entry m.Ref) bool {
	return must(c.Vector(w.T.Context()))[oplog.DeviceID(entry.Device)] >= entry.Seq
}

func (w *world) refused(c *computer, command m.Command, code m.Code, words string) {
	w.T.Helper()
	_, err := c.Do(w.T.Context(), command)
	expect.Equal(w.T, m.CodeOf(err), code, err)
	expect.Contains(w.T, m.Sentence(err), words)
}
