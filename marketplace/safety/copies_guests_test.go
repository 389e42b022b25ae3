package safety_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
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
