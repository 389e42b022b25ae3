package safety_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func TestAGuestWhoSpeaksUpAfterMovingIsWarnedWhileSheStays(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleLead)
	outsider := w.Invite(w.cora, members.InvitePerson{Name: "Otto", Org: "RXX", Roles: core.RoleLead})
	w.leave()
	next := w.move()
	w.Do(w.lea, bookings.MarkArrived{Booking: next})
	expect.Equal(t, w.isWarned(w.lea), false)
	w.stop()
	for _, told := range []*computer{w.lea, w.cora} {
		expect.Equal(t, w.task(told, exposed).Title, "Hana could find out where Ada Guest is staying")
	}
	for _, other := range []*computer{w.hana, outsider} {
		expect.Len(t, w.tasks(other, exposed), 0)
		expect.Equal(t, w.isWarned(other), false)
	}
	w.remove()
	w.wait(6)
	w.task(w.lea, exposed)
	w.wait(1)
	expect.Len(t, w.tasks(w.lea, exposed), 0)
	expect.Equal(t, w.isWarned(w.lea), true)
	w.Do(w.lea, bookings.MarkLeft{Booking: next, On: w.today()})
	expect.Equal(t, w.isWarned(w.lea), false)
}

func TestABookingIsOnlySafeIfItsLeadHadHeardOfTheRemoval(t *testing.T) {
	for name, heard := range map[string]bool{"she had": true, "she was offline": false} {
		t.Run(name, func(t *testing.T) {
			w := withHana(t, core.RoleHost)
			w.stop()
			w.leave()
			if !heard {
				w.disconnect(w.lea.Person)
			}
			w.remove()
			w.wait(2)
			w.move()
			w.Online = []*computer{w.cora, w.lea}
			for _, reader := range []*computer{w.cora, w.lea, w.join("Max", core.RoleLead)} {
				expect.Equal(t, w.isWarned(reader), !heard)
			}
		})
	}
}

func TestADraftFromBeforeARemovalExposesItsRoom(t *testing.T) {
	w := withHana(t, core.RoleHost)
	w.stop()
	w.leave()
	draft := w.Do(w.lea, bookings.DraftBooking{Room: w.noras, Arrivals: []core.ID{w.ada}, Dates: w.rest()}).Began[0]
	w.remove()
	w.Do(w.lea, bookings.RequestBooking{Booking: draft})
	w.task(w.lea, exposed)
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

func TestNoTaskOffersToRequestARoomThatCouldBeTraced(t *testing.T) {
	w := withHana(t, core.RoleHost)
	w.stop()
	move := w.task(w.lea, toMove)
	w.leave()
	for _, task := range []*command.Task{move, &must(w.lea.ArrivalDetail(t.Context(), w.ada)).Tasks[0]} {
		expect.AtMost(t, strings.Count(task.Detail+task.Also, "."), 2, task)
		expect.Contains(t, task.Detail+task.Also, "by phone")
		expect.Contains(t, task.Why, bookings.TraceWarning)
		expect.Equal(t, task.Ways()[0].Label, "Mark as arranged")
		for _, way := range task.Ways() {
			request, _ := way.Do.(bookings.RequestBooking)
			expect.Equal(t, request.Room, core.ID{})
		}
	}
}

func TestRemovingTheirComputers(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleLead)
	w.Invite(w.cora, members.InvitePerson{Person: w.hana.Person})
	must(w.cora.Invite(t.Context(), members.InvitePerson{Person: w.hana.Person}))
	remove := safety.RemoveComputers{Subject: w.hana.Person}
	w.refused(w.cora, remove, core.Refused, "have not been stopped")
	w.stop()
	w.refused(w.lea, remove, core.NotAllowed, "Only a coordinator")
	expect.Len(t, w.tasks(w.cora, toRemove), 0, "while Ada is in the house")
	expect.Contains(t, must(safety.Read(t.Context(), w.cora, safety.AttentionOf, nil)).Invited[0].Remove.Say, "still staying")

	w.leave()
	expect.Len(t, w.tasks(w.lea, toRemove), 0)
	way := w.task(w.cora, toRemove).Ways()[0]
	for _, words := range []string{"Hana will notice", "not shared will not count", "unable to work as a lead", "take over"} {
		expect.Contains(t, way.Say, words)
	}
	expect.Lacks(t, way.Say, "still staying")
	w.remove()
	w.refused(w.cora, remove, core.Refused, "no computers or invitations")
	expect.Equal(t, must(w.lea.ArrivalDetail(t.Context(), w.ada)).Traceable, false)
	expect.Len(t, w.tasks(w.cora, command.TaskKeeperGone), 0)

	w.Do(w.cora, safety.ResumePlacements{Subject: w.hana.Person, Note: "A misunderstanding."})
	expect.NoError(t, w.lea.WithView(t.Context(), func(v command.View) error {
		expect.Equal(t, v.System().Reachable(w.hana.Person), false)
		expect.Len(t, v.System().Removals(), 2)
		for _, r := range v.System().Removals() {
			expect.Equal(t, r.Reason, 0)
		}
		return nil
	}))
}

func TestTheLastRegistrarIsNotRemoved(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleRegistrar)
	w.Invite(w.cora, members.InvitePerson{Person: w.hana.Person})
	w.Do(w.cora, members.ChangeRoles{Person: w.cora.Person, Org: "RA2", Roles: core.RoleCoordinator})
	w.stop()
	w.refused(w.cora, safety.RemoveComputers{Subject: w.hana.Person}, core.Refused, "no Settle registrar")
	reg := w.join("Reg", core.RoleRegistrar)
	w.remove()
	advice := w.task(reg, command.TaskKeeperGone).Detail
	expect.Contains(t, advice, "ask whoever removed it")
	expect.Lacks(t, advice, "invite")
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

// arrangeByPhone follows the tasks until Hana's computer is removed, some days after Ada has left.
func (w *world) arrangeByPhone(days int) {
	w.stop()
	w.Do(w.lea, w.task(w.lea, toMove).Ways()[0].Do)
	w.leave()
	w.wait(days)
	expect.Len(w.T, w.tasks(w.lea, toBook), 0)
	w.remove()
}

func (w *world) bookLate() core.ID {
	request := w.task(w.lea, toBook).Ways()[0].Do.(bookings.RequestBooking)
	return w.book(w.lea, w.noras, request.Arrivals[0], request.Dates)
}

// Ada moves on 29 January, and the late booking is made on 1 February.
func TestBookingLateGivesTheSameNightsAndRentAsBookingAtOnce(t *testing.T) {
	for name, book := range map[string]func(*world) core.ID{
		"at once": func(w *world) core.ID {
			w.leave()
			id := w.move()
			w.Do(w.lea, bookings.MarkArrived{Booking: id})
			return id
		},
		"3 days late": func(w *world) core.ID {
			w.arrangeByPhone(3)
			id := w.bookLate()
			w.wait(1)
			expect.Equal(w.T, w.onHerPage(w.lea), []core.TaskKind{toBook})
			for _, task := range w.tasks(w.lea, "") {
				expect.NotEqual(w.T, task.Kind, command.TaskMarkArrived)
				expect.Lacks(w.T, task.Detail, "Cancel the booking")
			}
			w.Do(w.lea, w.task(w.lea, toBook).Ways()[0].Do)
			return id
		},
		"after the booked date was recorded as her arrival": func(w *world) core.ID {
			w.arrangeByPhone(3)
			id := w.bookLate()
			w.Do(w.lea, bookings.MarkArrived{Booking: id})
			w.Do(w.lea, w.task(w.lea, toBook).Ways()[0].Do)
			return id
		},
		"on the same day": func(w *world) core.ID {
			w.arrangeByPhone(0)
			id := w.bookLate()
			w.Do(w.lea, w.task(w.lea, toBook).Ways()[0].Do)
			w.Do(w.lea, bookings.MarkArrived{Booking: id})
			return id
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := withHana(t, core.RoleHost)
			w.Do(w.lea, payment.SetDefault{Org: "RA2", From: w.nights.From, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
			id := book(w)
			expect.Len(t, w.onHerPage(w.lea), 0)
			w.wait(30)
			w.Do(w.lea, bookings.MarkLeft{Booking: id, On: w.nights.To})
			b := must(w.lea.BookingDetail(t.Context(), id)).Fold
			expect.Equal(t, b.WholeStay().Nights(), 25)
			expect.Equal(t, nights.TotalRent(&b), 32146)
			for day, want := range map[core.Date]payment.Charge{w.nights.From: {Nights: 3, Owed: 3858}, w.nights.To: {Nights: 22, Owed: 28288}} {
				hosts := must(payment.ReadMonth(t.Context(), w.lea.Store, "RA2", day, w.today())).Hosts
				hosts = slices.DeleteFunc(hosts, func(h payment.Host) bool { return h.Name != "Nora" })
				expect.Len(t, hosts, 1)
				expect.Equal(t, hosts[0].Charge, want)
			}
		})
	}
}

func TestAHotelIsNotPaidToTheNextHost(t *testing.T) {
	w := withHana(t, core.RoleHost)
	w.arrangeByPhone(3)
	id := w.bookLate()
	w.Do(w.lea, w.task(w.lea, toBook).Ways()[1].Do)
	expect.Len(t, w.tasks(w.lea, toBook), 0)
	expect.Equal(t, must(w.lea.BookingDetail(t.Context(), id)).WholeStay(), w.rest())
}

func TestTheOfferToBookLasts14Days(t *testing.T) {
	w := withHana(t, core.RoleHost)
	w.arrangeByPhone(1)
	w.wait(13)
	w.task(w.lea, toBook)
	w.wait(1)
	expect.Len(t, w.tasks(w.lea, toBook), 0)
}

func TestABedWhoseNightsHavePassedIsRecordedAsAPastStay(t *testing.T) {
	w := withHana(t, core.RoleHost)
	nights := w.rest()
	w.arrangeByPhone(26)
	expect.Contains(t, w.task(w.lea, toBook).Detail, "Record a past stay")
	w.Do(w.lea, bookings.NoteStay{Room: w.noras, Arrivals: []core.ID{w.ada}, Nights: nights})
	expect.Len(t, w.tasks(w.lea, toBook), 0)
}

func TestAComputerThatNobodyNeedsIsATask(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	vic, eve := w.join("Vic", core.RoleVolunteer), w.join("Eve", core.RoleHost)
	w.Do(w.cora, members.ChangeRoles{Person: vic.Person, Org: "RA2"})
	w.Do(w.cora, amend.ErasePerson{Person: eve.Person})
	w.Online = []*computer{w.cora, w.lea}
	expect.Len(t, w.tasks(w.lea, needless), 0)
	expect.Contains(t, w.task(w.cora, needless).Title, "Vic has no role")
	w.Do(w.cora, w.task(w.cora, needless).Ways()[0].Do)
	w.wait(13)
	expect.Len(t, w.tasks(w.cora, needless), 0)
	w.wait(1)
	expect.Contains(t, w.task(w.cora, needless).Title, "A member has been erased")
}

func TestARoomThatIsListedAgainMayBeTheSameBed(t *testing.T) {
	w := withHana(t, core.RoleHost)
	again := w.listFor(w.hana.Person, "1 Mill Lane")
	expect.Len(t, must(w.lea.RoomDetail(t.Context(), again)).MaybeTaken, 0, "while she has a computer")
	w.disconnect(w.hana.Person)
	w.Do(w.cora, members.RevokeDevice{Device: w.hana.Store.Device()})
	w.refused(w.lea, rooms.ReconfirmRoom{Room: w.hanas}, core.NotAllowed, "offer the room again")
	expect.Equal(t, must(w.lea.RoomDetail(t.Context(), again)).MaybeTaken, []core.Range{w.rest()})
	w.book(w.lea, again, w.addGuest("Bea"), w.rest())
	expect.Len(t, w.tasks(w.lea, "maybe_same_bed"), 2)
}

func TestALateBookingNeedsNoNotice(t *testing.T) {
	w := withHana(t, core.RoleHost)
	w.noras = w.list(w.lea, w.add("Omar", core.RoleHost), "8 Sample Street", func(f *core.RoomFacts) { f.NoticeDays, f.MinNights = 2, 25 })
	isFoundFor := func(guest core.ID) bool {
		hits := must(w.lea.FindRooms(t.Context(), bookings.RoomSearch{For: []core.ID{guest}, Dates: w.rest()}))
		return slices.ContainsFunc(hits, func(h bookings.RoomHit) bool { return h.Room == w.noras })
	}
	w.arrangeByPhone(3)
	bea := w.addGuest("Bea")
	w.Do(w.lea, arrivals.Arrange{Arrival: bea, Gap: core.GapBed, Nights: w.rest()})
	expect.Equal(t, isFoundFor(bea), false)
	w.refused(w.lea, bookings.RequestBooking{Room: w.noras, Arrivals: []core.ID{bea}, Dates: w.rest()}, core.Refused, "25 nights")
	expect.Equal(t, isFoundFor(w.ada), true)
	w.bookLate()
}
