package safety_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/oplog"
)

type computer = storetest.Computer

const (
	exposed  core.TaskKind = "room_exposed"
	toRemove core.TaskKind = "stopped_invited"
	toBook   core.TaskKind = "book_arranged_bed"
	toMove   core.TaskKind = "move_guest"
	needless core.TaskKind = "remove_computer"
)

// world is Cora, a coordinator and registrar, and Lea, whose guest Ada lands on 26 January 2027. Nora has a spare room
// and no computer.
type world struct {
	storetest.World
	cora, lea, hana *computer
	ada, noras      core.ID
	hanas, first    core.ID // Hana's room, and Ada's booking there
	nights          core.Range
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
		System: f.System, Person: "Cora", Org: "RA2", Roles: core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}, w.Options()))
	w.lea, w.nights = w.join("Lea", core.RoleLead), core.Range{From: w.today(), To: w.today() + 28}
	w.ada, w.noras = w.addGuest("Ada"), w.listFor(w.add("Nora", core.RoleHost), "4 Invented Road")
	return w
}

// withHana is a world in which Ada has slept 3 nights at Hana's, who uses Settle.
func withHana(t *testing.T, roles core.Roles) *world {
	t.Parallel()
	w := newWorld(t)
	w.hana = w.join("Hana", roles)
	w.hanas = w.list(w.hana, core.ID{}, "1 Mill Lane")
	w.first = w.book(w.hana, w.hanas, w.ada, w.nights)
	w.wait(3)
	w.Do(w.lea, bookings.MarkArrived{Booking: w.first, On: w.nights.From})
	return w
}

func (w *world) today() core.Date { return core.DateOf(w.Now) }
func (w *world) wait(days int)    { w.Now = w.Now.AddDate(0, 0, days) }
func (w *world) rest() core.Range { return core.Range{From: w.today(), To: w.nights.To} }

func (w *world) join(name string, roles core.Roles) *computer {
	return w.Invite(w.cora, members.InvitePerson{Name: name, Org: "RA2", Roles: roles})
}

func (w *world) add(name string, roles core.Roles) core.ID {
	return core.PersonOf(w.Do(w.cora, members.InvitePerson{Name: name, Org: "RA2", Roles: roles}).Refs[0])
}

func (w *world) addGuest(name string) core.ID {
	return w.Do(w.lea, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(w.Now.Add(time.Hour)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: name, Family: "Guest"},
	}).Began[0]
}

func (w *world) list(by *computer, owner core.ID, address string, changes ...func(*core.RoomFacts)) core.ID {
	w.T.Helper()
	checked := w.today() - 5
	home := w.Do(by, rooms.AddHome{LodgerLimit: 2, Address: address, For: owner}).Began[0]
	room := rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, HostOrg: "RA2", Supply: core.SupplyHome, Outcode: "GU2", Area: "Guildford", Guests: 1,
			Shared: core.SharedYes, Guards: core.Furnished,
		},
		Words: rooms.RoomWords{Title: "Spare room"}, Week: 9001, Live: true, For: owner,
		Safety: rooms.RoomSafety{VouchedBy: "HR", Gas: checked, SmokeAlarm: checked, COAlarm: checked, Electrical: checked},
	}
	for _, change := range changes {
		change(&room.Facts)
	}
	return w.Do(by, room).Began[0]
}

func (w *world) listFor(host core.ID, address string) core.ID {
	return w.list(w.lea, host, address)
}

func (w *world) book(host *computer, room, guest core.ID, nights core.Range) core.ID {
	w.T.Helper()
	id := w.Do(w.lea, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: nights}).Began[0]
	w.Do(host, bookings.AcceptBooking{Booking: id})
	w.Do(w.lea, bookings.ConfirmBooking{Booking: id})
	return id
}

func (w *world) stop()         { w.Do(w.lea, safety.StopPlacements{Subject: w.hana.Person}) }
func (w *world) leave()        { w.Do(w.lea, bookings.MarkLeft{Booking: w.first, On: w.today()}) }
func (w *world) move() core.ID { return w.book(w.lea, w.noras, w.ada, w.rest()) }

func (w *world) disconnect(person core.ID) {
	w.Online = slices.DeleteFunc(w.Online, func(c *computer) bool { return c.Person == person })
}

func (w *world) remove() {
	w.T.Helper()
	w.disconnect(w.hana.Person)
	w.Do(w.cora, safety.RemoveComputers{Subject: w.hana.Person})
}

func (w *world) tasks(c *computer, kind core.TaskKind) []command.Task {
	return must(c.Agenda(w.T.Context(), today.Query{Kind: kind, Every: true, Limit: 100})).Tasks
}

func (w *world) task(c *computer, kind core.TaskKind) *command.Task {
	w.T.Helper()
	all := w.tasks(c, kind)
	expect.Len(w.T, all, 1, kind)
	return &all[0]
}

// onHerPage returns the kinds of task on Ada's page.
func (w *world) onHerPage(c *computer) (kinds []core.TaskKind) {
	for _, t := range must(c.ArrivalDetail(w.T.Context(), w.ada)).Tasks {
		kinds = append(kinds, t.Kind)
	}
	return kinds
}

func (w *world) isWarned(c *computer) bool { return slices.Contains(w.onHerPage(c), exposed) }

// stores reports whether an entry is in a computer's file, whatever its pages show.
func (w *world) stores(c *computer, entry core.Ref) bool {
	return must(c.Vector(w.T.Context()))[oplog.DeviceID(entry.Device)] >= entry.Seq
}

func (w *world) refused(c *computer, command command.Command, code core.Code, words string) {
	w.T.Helper()
	_, err := c.Do(w.T.Context(), command)
	expect.Equal(w.T, core.CodeOf(err), code, err)
	expect.Contains(w.T, core.Sentence(err), words)
}

func TestAnInvitationIsACopyUntilItEnds(t *testing.T) {
	withdraw := func(w *world) { w.Do(w.cora, w.task(w.cora, toRemove).Ways()[0].Do) }
	expire := func(w *world) { w.Now = w.Now.Add(2 * time.Hour) }
	move := func(w *world) { w.move() }
	for name, c := range map[string]struct {
		first, then func(*world)
		warned      bool
	}{
		"withdrawn in time": {withdraw, move, false},
		"withdrawn late":    {move, withdraw, true},
		"expired in time":   {expire, move, false},
		"expired late":      {move, expire, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			hana := w.add("Hana", core.RoleHost)
			first := w.book(w.lea, w.listFor(hana, "1 Mill Lane"), w.ada, w.nights)
			must(w.cora.Invite(t.Context(), members.InvitePerson{Person: hana, Until: core.InstantOf(w.Now.Add(time.Hour))}))
			w.Do(w.lea, safety.StopPlacements{Subject: hana})
			w.Do(w.lea, bookings.CancelBooking{Booking: first, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
			c.first(w)
			c.then(w)
			expect.Equal(t, w.isWarned(w.lea), c.warned)
			expect.Len(t, w.tasks(w.cora, toRemove), 0)
		})
	}
}

func TestAComputerThatTheyAddedInALeadsNameCountsAsTheirs(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleRegistrar)
	w.stop()
	w.leave()
	added := w.Invite(w.hana, members.InvitePerson{Person: w.lea.Person})
	w.Online = []*computer{w.cora, w.lea}
	w.Do(w.cora, members.RevokeDevice{Device: w.hana.Store.Device()})
	w.move()
	expect.Contains(t, w.task(w.cora, toRemove).Title, "Whoever has Lea’s new computer")
	w.Do(w.cora, members.RevokeDevice{Device: added.Store.Device()})
	w.task(w.lea, exposed)
}
