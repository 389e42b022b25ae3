package copies_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
)

func TestAGuestWhoSpeaksUpAfterMovingIsWarnedWhileSheStays(t *testing.T) {
	w := withHana(t, m.RoleHost|m.RoleLead)
	outsider := w.Invite(w.cora, m.InvitePerson{Name: "Otto", Org: "RXX", Roles: m.RoleLead})
	w.leave()
	next := w.move()
	w.Do(w.lea, m.MarkArrived{Booking: next})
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
	w.Do(w.lea, m.MarkLeft{Booking: next, On: w.today()})
	expect.Equal(t, w.isWarned(w.lea), false)
}

func TestABookingIsOnlySafeIfItsLeadHadHeardOfTheRemoval(t *testing.T) {
	for name, heard := range map[string]bool{"she had": true, "she was offline": false} {
		t.Run(name, func(t *testing.T) {
			w := withHana(t, m.RoleHost)
			w.stop()
			w.leave()
			if !heard {
				w.disconnect(w.lea.Person)
			}
			w.remove()
			w.wait(2)
			w.move()
			w.Online = []*computer{w.cora, w.lea}
			for _, reader := range []*computer{w.cora, w.lea, w.join("Max", m.RoleLead)} {
				expect.Equal(t, w.isWarned(reader), !heard)
			}
		})
	}
}

func TestADraftFromBeforeARemovalExposesItsRoom(t *testing.T) {
	w := withHana(t, m.RoleHost)
	w.stop()
	w.leave()
	draft := w.Do(w.lea, m.DraftBooking{Room: w.noras, Arrivals: []m.ID{w.ada}, Dates: w.rest()}).Began[0]
	w.remove()
	w.Do(w.lea, m.RequestBooking{Booking: draft})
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
			hana := w.add("Hana", m.RoleHost)
			first := w.book(w.lea, w.listFor(hana, "1 Mill Lane"), w.ada, w.nights)
			must(w.cora.Invite(t.Context(), m.InvitePerson{Person: hana, Until: m.InstantOf(w.Now.Add(time.Hour))}))
			w.Do(w.lea, safety.StopPlacements{Subject: hana})
			w.Do(w.lea, m.CancelBooking{Booking: first, Side: m.SideGuest, Reason: m.ReasonPlansChanged})
			c.first(w)
			c.then(w)
			expect.Equal(t, w.isWarned(w.lea), c.warned)
			expect.Len(t, w.tasks(w.cora, toRemove), 0)
		})
	}
}

func TestNoTaskOffersToRequestARoomThatCouldBeTraced(t *testing.T) {
	w := withHana(t, m.RoleHost)
	w.stop()
	move := w.task(w.lea, toMove)
	w.leave()
	for _, task := range []*m.Task{move, &must(w.lea.ArrivalDetail(t.Context(), w.ada)).Tasks[0]} {
		expect.AtMost(t, strings.Count(task.Detail+task.Also, "."), 2, task)
		expect.Contains(t, task.Detail+task.Also, "by phone")
		expect.Contains(t, task.Why, m.TraceWarning)
		expect.Equal(t, task.Ways()[0].Label, "Mark as arranged")
		for _, way := range task.Ways() {
			request, _ := way.Do.(m.RequestBooking)
			expect.Equal(t, request.Room, m.ID{})
		}
	}
}

func TestRemovingTheirComputers(t *testing.T) {
	w := withHana(t, m.RoleHost|m.RoleLead)
	w.Invite(w.cora, m.InvitePerson{Person: w.hana.Person})
	must(w.cora.Invite(t.Context(), m.InvitePerson{Person: w.hana.Person}))
	remove := safety.RemoveComputers{Subject: w.hana.Person}
	w.refused(w.cora, remove, m.Refused, "have not been stopped")
	w.stop()
	w.refused(w.lea, remove, m.NotAllowed, "Only a coordinator")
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
	w.refused(w.cora, remove, m.Refused, "no computers or invitations")
	expect.Equal(t, must(w.lea.ArrivalDetail(t.Context(), w.ada)).Traceable, false)
	expect.Len(t, w.tasks(w.cora, m.TaskKeeperGone), 0)

	w.Do(w.cora, safety.ResumePlacements{Subject: w.hana.Person, Note: "A misunderstanding."})
	expect.NoError(t, w.lea.WithView(t.Context(), func(v m.View) error {
		expect.Equal(t, v.System().Reachable(w.hana.Person), false)
		expect.Len(t, v.System().Removals(), 2)
		for _, r := range v.System().Removals() {
			expect.Equal(t, r.Reason, 0)
		}
		return nil
	}))
}

func TestTheLastRegistrarIsNotRemoved(t *testing.T) {
	w := withHana(t, m.RoleHost|m.RoleRegistrar)
	w.Invite(w.cora, m.InvitePerson{Person: w.hana.Person})
	w.Do(w.cora, m.ChangeRoles{Person: w.cora.Person, Org: "RA2", Roles: m.RoleCoordinator})
	w.stop()
	w.refused(w.cora, safety.RemoveComputers{Subject: w.hana.Person}, m.Refused, "no Settle registrar")
	reg := w.join("Reg", m.RoleRegistrar)
	w.remove()
	advice := w.task(reg, m.TaskKeeperGone).Detail
	expect.Contains(t, advice, "ask whoever removed it")
	expect.Lacks(t, advice, "invite")
}

func TestAComputerThatTheyAddedInALeadsNameCountsAsTheirs(t *testing.T) {
	w := withHana(t, m.RoleHost|m.RoleRegistrar)
	w.stop()
	w.leave()
	added := w.Invite(w.hana, m.InvitePerson{Person: w.lea.Person})
	w.Online = []*computer{w.cora, w.lea}
	w.Do(w.cora, m.RevokeDevice{Device: w.hana.Store.Device()})
	w.move()
	expect.Contains(t, w.task(w.cora, toRemove).Title, "Whoever has Lea’s new computer")
	w.Do(w.cora, m.RevokeDevice{Device: added.Store.Device()})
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

func (w *world) bookLate() m.ID {
	request := w.task(w.lea, toBook).Ways()[0].Do.(m.RequestBooking)
	return w.book(w.lea, w.noras, request.Arrivals[0], request.Dates)
}

// Ada moves on 29 January, and the late booking is made on 1 February.
func TestBookingLateGivesTheSameNightsAndRentAsBookingAtOnce(t *testing.T) {
	for name, book := range map[string]func(*world) m.ID{
		"at once": func(w *world) m.ID {
			w.leave()
			id := w.move()
			w.Do(w.lea, m.MarkArrived{Booking: id})
			return id
		},
		"3 days late": func(w *world) m.ID {
			w.arrangeByPhone(3)
			id := w.bookLate()
			w.wait(1)
			expect.Equal(w.T, w.onHerPage(w.lea), []m.TaskKind{toBook})
			for _, task := range w.tasks(w.lea, "") {
				expect.NotEqual(w.T, task.Kind, m.TaskMarkArrived)
				expect.Lacks(w.T, task.Detail, "Cancel the booking")
			}
			w.Do(w.lea, w.task(w.lea, toBook).Ways()[0].Do)
			return id
		},
		"after the booked date was recorded as her arrival": func(w *world) m.ID {
			w.arrangeByPhone(3)
			id := w.bookLate()
			w.Do(w.lea, m.MarkArrived{Booking: id})
			w.Do(w.lea, w.task(w.lea, toBook).Ways()[0].Do)
			return id
		},
		"on the same day": func(w *world) m.ID {
			w.arrangeByPhone(0)
			id := w.bookLate()
			w.Do(w.lea, w.task(w.lea, toBook).Ways()[0].Do)
			w.Do(w.lea, m.MarkArrived{Booking: id})
			return id
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := withHana(t, m.RoleHost)
			w.Do(w.lea, payment.SetDefault{Org: "RA2", From: w.nights.From, Terms: m.PaymentTerms{Payer: m.PayerTrust}})
			id := book(w)
			expect.Len(t, w.onHerPage(w.lea), 0)
			w.wait(30)
			w.Do(w.lea, m.MarkLeft{Booking: id, On: w.nights.To})
			b := must(w.lea.BookingDetail(t.Context(), id)).Fold
			expect.Equal(t, b.WholeStay().Nights(), 25)
			expect.Equal(t, b.Total(), 32146)
			for day, want := range map[m.Date]payment.Amounts{w.nights.From: {Nights: 3, Owed: 3858}, w.nights.To: {Nights: 22, Owed: 28288}} {
				hosts := must(payment.ReadMonth(t.Context(), w.lea.Store, "RA2", day, w.today())).Hosts
				hosts = slices.DeleteFunc(hosts, func(h payment.Host) bool { return h.Name != "Nora" })
				expect.Len(t, hosts, 1)
				expect.Equal(t, hosts[0].Amounts, want)
			}
		})
	}
}

func TestAHotelIsNotPaidToTheNextHost(t *testing.T) {
	w := withHana(t, m.RoleHost)
	w.arrangeByPhone(3)
	id := w.bookLate()
	w.Do(w.lea, w.task(w.lea, toBook).Ways()[1].Do)
	expect.Len(t, w.tasks(w.lea, toBook), 0)
	expect.Equal(t, must(w.lea.BookingDetail(t.Context(), id)).WholeStay(), w.rest())
}

func TestTheOfferToBookLasts14Days(t *testing.T) {
	w := withHana(t, m.RoleHost)
	w.arrangeByPhone(1)
	w.wait(13)
	w.task(w.lea, toBook)
	w.wait(1)
	expect.Len(t, w.tasks(w.lea, toBook), 0)
}

func TestABedWhoseNightsHavePassedIsRecordedAsAPastStay(t *testing.T) {
	w := withHana(t, m.RoleHost)
	nights := w.rest()
	w.arrangeByPhone(26)
	expect.Contains(t, w.task(w.lea, toBook).Detail, "Record a past stay")
	w.Do(w.lea, m.NoteStay{Room: w.noras, Arrivals: []m.ID{w.ada}, Nights: nights})
	expect.Len(t, w.tasks(w.lea, toBook), 0)
}

func TestAComputerThatNobodyNeedsIsATask(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	vic, eve := w.join("Vic", m.RoleVolunteer), w.join("Eve", m.RoleHost)
	w.Do(w.cora, m.ChangeRoles{Person: vic.Person, Org: "RA2"})
	w.Do(w.cora, m.ErasePerson{Person: eve.Person})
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
	w := withHana(t, m.RoleHost)
	again := w.listFor(w.hana.Person, "1 Mill Lane")
	expect.Len(t, must(w.lea.RoomDetail(t.Context(), again)).MaybeTaken, 0, "while she has a computer")
	w.disconnect(w.hana.Person)
	w.Do(w.cora, m.RevokeDevice{Device: w.hana.Store.Device()})
	w.refused(w.lea, m.ReconfirmRoom{Room: w.hanas}, m.NotAllowed, "offer the room again")
	expect.Equal(t, must(w.lea.RoomDetail(t.Context(), again)).MaybeTaken, []m.Range{w.rest()})
	w.book(w.lea, again, w.addGuest("Bea"), w.rest())
	expect.Len(t, w.tasks(w.lea, "maybe_same_bed"), 2)
}

func TestALateBookingNeedsNoNotice(t *testing.T) {
	w := withHana(t, m.RoleHost)
	w.noras = w.list(w.lea, w.add("Omar", m.RoleHost), "8 Sample Street", func(f *m.RoomFacts) { f.NoticeDays, f.MinNights = 2, 25 })
	isFoundFor := func(guest m.ID) bool {
		hits := must(w.lea.FindRooms(t.Context(), m.RoomSearch{For: []m.ID{guest}, Dates: w.rest()}))
		return slices.ContainsFunc(hits, func(h m.RoomHit) bool { return h.Room == w.noras })
	}
	w.arrangeByPhone(3)
	bea := w.addGuest("Bea")
	w.Do(w.lea, m.Arrange{Arrival: bea, Gap: m.GapBed, Nights: w.rest()})
	expect.Equal(t, isFoundFor(bea), false)
	w.refused(w.lea, m.RequestBooking{Room: w.noras, Arrivals: []m.ID{bea}, Dates: w.rest()}, m.Refused, "25 nights")
	expect.Equal(t, isFoundFor(w.ada), true)
	w.bookLate()
}
