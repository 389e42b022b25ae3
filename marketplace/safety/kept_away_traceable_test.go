package safety_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

type computer = storetest.Computer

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

func (w *world) stop()  { w.Do(w.lea, safety.StopPlacements{Subject: w.hana.Person}) }
func (w *world) leave() { w.Do(w.lea, bookings.MarkLeft{Booking: w.first, On: w.today()}) }
func (w *world) move()  { w.book(w.lea, w.noras, w.ada, w.rest()) }

func (w *world) tasks(c *computer, kind core.TaskKind) []command.Task {
	return must(c.Agenda(w.T.Context(), today.Query{Kind: kind, Every: true, Limit: 100})).Tasks
}

func (w *world) task(c *computer, kind core.TaskKind) *command.Task {
	w.T.Helper()
	all := w.tasks(c, kind)
	expect.Len(w.T, all, 1, kind)
	return &all[0]
}

func (w *world) refused(c *computer, command command.Command, code core.Code, words string) {
	w.T.Helper()
	_, err := c.Do(w.T.Context(), command)
	expect.Equal(w.T, core.CodeOf(err), code, err)
	expect.Contains(w.T, core.Sentence(err), words)
}

func (w *world) remove() {
	w.T.Helper()
	w.Online = slices.DeleteFunc(w.Online, func(c *computer) bool { return c == w.hana })
	w.Do(w.cora, members.RevokeDevice{Device: w.hana.Store.Device()})
}

func (w *world) request() bookings.RequestBooking {
	return bookings.RequestBooking{Room: w.noras, Arrivals: []core.ID{w.ada}, Dates: w.rest()}
}

func TestARequestIsOnlyRefusedIfAStoppedPersonWouldReceiveIt(t *testing.T) {
	const lead = core.RoleHost | core.RoleLead
	makeContact := func(w *world) {
		w.Do(w.lea, arrivals.NameTeam{Arrival: w.ada, Role: core.TeamPastoral, Person: w.hana.Person})
	}
	replaceContact := func(w *world) {
		w.Do(w.lea, arrivals.NameTeam{Arrival: w.ada, Role: core.TeamPastoral, Person: w.add("Pat", core.RoleVolunteer)})
	}
	inviteAgain := func(w *world) {
		must(w.cora.Invite(w.T.Context(), members.InvitePerson{Person: w.hana.Person, Until: core.InstantOf(w.Now.Add(time.Hour))}))
	}
	makeHost := func(w *world) {
		w.Do(w.cora, members.ChangeRoles{Person: w.hana.Person, Org: "RA2", Roles: core.RoleHost, AtOnce: true})
	}
	stop, remove := (*world).stop, (*world).remove
	type steps = []func(*world)
	for name, c := range map[string]struct {
		roles   core.Roles
		steps   steps
		refused bool
	}{
		"a host":                        {core.RoleHost, steps{stop}, false},
		"a host who is invited again":   {core.RoleHost, steps{stop, remove, inviteAgain}, false},
		"a lead who is not stopped":     {lead, nil, false},
		"a lead":                        {lead, steps{stop}, true},
		"a registrar":                   {core.RoleHost | core.RoleRegistrar, steps{stop}, true},
		"a guardian":                    {core.RoleHost | core.RoleGuardian, steps{stop}, true},
		"a former lead":                 {lead, steps{stop, makeHost}, false},
		"a lead without a computer":     {lead, steps{stop, remove}, false},
		"a lead who is invited again":   {lead, steps{stop, remove, inviteAgain}, true},
		"her pastoral contact":          {core.RoleHost, steps{makeContact, stop}, true},
		"her previous pastoral contact": {core.RoleHost, steps{makeContact, stop, replaceContact}, false},
	} {
		t.Run(name, func(t *testing.T) {
			w := withHana(t, c.roles)
			for _, step := range c.steps {
				step(w)
			}
			w.leave()
			if !c.refused {
				w.move()
				return
			}
			w.refused(w.lea, w.request(), core.Refused, "could trace")
			w.refused(w.lea, bookings.DraftBooking{Room: w.noras, Arrivals: []core.ID{w.ada}, Dates: w.rest()}, core.Refused, "could trace")
			w.book(w.lea, w.noras, w.addGuest("Bea"), w.rest())
		})
	}
}

func TestAComputerThatTheyAddedInALeadsNameCountsAsTheirs(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleRegistrar)
	w.stop()
	w.leave()
	added := w.Invite(w.hana, members.InvitePerson{Person: w.lea.Person})
	w.Online = []*computer{w.cora, w.lea}
	w.remove()
	w.refused(w.lea, w.request(), core.Refused, "Mark as arranged")
	w.Do(w.cora, members.RevokeDevice{Device: added.Store.Device()})
	w.move()
}

func (w *world) remindersToBook(c *computer) (count int) {
	for _, task := range must(c.Today(w.T.Context())).Tasks {
		if strings.Contains(task.Title+task.Detail, "so that its host is paid") {
			count++
		}
	}
	return count
}

func TestRemovingAStoppedPastoralContactLetsARoomBeRequested(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	pat := w.add("Pat", core.RoleVolunteer) // she has no computer
	w.Do(w.lea, arrivals.NameTeam{Arrival: w.ada, Role: core.TeamPastoral, Person: pat})
	w.Do(w.lea, safety.StopPlacements{Subject: pat})
	_, err := w.lea.Do(t.Context(), w.request())
	expect.Contains(t, core.Sentence(err), "Remove or replace the contact")
	w.Do(w.lea, command.WayIn(err).Do)
	w.move()
}

func TestAnOrdinaryArrangedBedNeedsNoReminder(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.Do(w.lea, arrivals.Arrange{Arrival: w.ada, Gap: core.GapBed, Nights: w.nights})
	expect.Equal(t, w.remindersToBook(w.lea), 0)
}

// Ada moves on 29 January, and the bed is booked on 1 February.
func TestTheHostOfAnArrangedBedIsPaidOnceItIsBooked(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleLead)
	w.Do(w.lea, payment.SetDefault{Org: "RA2", From: w.nights.From, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	w.stop()
	w.leave()
	request := w.request()
	_, err := w.lea.Do(t.Context(), request)
	w.Do(w.lea, command.WayIn(err).Do)
	expect.Len(t, must(w.lea.ArrivalDetail(t.Context(), w.ada)).Tasks, 0, "she has a bed")
	w.Do(w.lea, arrivals.Arrange{Arrival: w.ada, Gap: core.GapBed, Nights: request.Dates, Place: guests.OtherPlace{Address: "4 Invented Road"}})
	expect.Equal(t, w.remindersToBook(w.lea), 1)
	expect.Equal(t, w.remindersToBook(w.hana), 0)

	w.wait(3)
	book := bookings.BookCurrentStay{Room: w.noras, Arrivals: request.Arrivals, Nights: request.Dates, LivesThere: true}
	w.refused(w.lea, book, core.Refused, "Mark as arranged")
	w.Do(w.cora, members.ChangeRoles{Person: w.hana.Person, Org: "RA2", Roles: core.RoleHost, AtOnce: true})
	expect.Equal(t, w.remindersToBook(w.lea), 1)
	id := w.Do(w.lea, book).Began[0]
	expect.Equal(t, w.remindersToBook(w.lea), 0)
	expect.Len(t, must(w.lea.ArrivalDetail(t.Context(), w.ada)).Tasks, 0, "the booking replaces the arrangement")
	w.wait(30)
	w.Do(w.lea, bookings.MarkLeft{Booking: id, On: w.nights.To})
	for day, want := range map[core.Date]payment.Charge{w.nights.From: {Nights: 3, Owed: 3858}, w.nights.To: {Nights: 22, Owed: 28288}} {
		hosts := must(payment.ReadMonth(t.Context(), w.lea.Store, "RA2", day, w.today())).Hosts
		hosts = slices.DeleteFunc(hosts, func(h payment.Host) bool { return h.Name != "Nora" })
		expect.Len(t, hosts, 1)
		expect.Equal(t, hosts[0].Charge, want)
	}
}

func TestNoTaskOffersToRequestARoomThatCouldBeTraced(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleLead)
	w.stop()
	move := w.task(w.lea, "move_guest")
	w.leave()
	for _, task := range []*command.Task{move, &must(w.lea.ArrivalDetail(t.Context(), w.ada)).Tasks[0]} {
		expect.Contains(t, task.Detail+task.Also, "by phone")
		expect.Contains(t, task.Why, bookings.TraceWarning)
		expect.Equal(t, task.Ways()[0].Label, "Mark as arranged")
		for _, way := range task.Ways() {
			request, _ := way.Do.(bookings.RequestBooking)
			expect.Equal(t, request.Room, core.ID{})
		}
	}
}

func TestARoomThatIsListedAgainMayBeTheSameBed(t *testing.T) {
	w := withHana(t, core.RoleHost)
	again := w.listFor(w.hana.Person, "1 Mill Lane")
	expect.Len(t, must(w.lea.RoomDetail(t.Context(), again)).MaybeTaken, 0, "while she has a computer")
	w.remove()
	w.refused(w.lea, rooms.ReconfirmRoom{Room: w.hanas}, core.NotAllowed, "offer the room again")
	expect.Equal(t, must(w.lea.RoomDetail(t.Context(), again)).MaybeTaken, []core.Range{w.rest()})
	w.book(w.lea, again, w.addGuest("Bea"), w.rest())
	expect.Len(t, w.tasks(w.lea, "maybe_same_bed"), 2)
}
