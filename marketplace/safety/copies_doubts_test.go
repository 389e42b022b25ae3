package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

const toCheck core.TaskKind = "check_moved_guest"

func TestAWithdrawnRequestStillExposesItsHome(t *testing.T) {
	w := withHana(t, core.RoleHost)
	w.stop()
	w.leave()
	mistake := w.Do(w.lea, bookings.RequestBooking{Room: w.noras, Arrivals: []core.ID{w.ada}, Dates: w.rest()}).Began[0]
	w.Do(w.lea, bookings.WithdrawBooking{Booking: mistake})
	w.remove()
	w.move()
	w.task(w.lea, exposed)
}

func TestTheArrangedBedIsNoRefugeFromItsOwnHost(t *testing.T) {
	w := withHana(t, core.RoleHost)
	moved := w.today()
	w.arrangeByPhone(3)
	w.Do(w.lea, bookings.MarkArrived{Booking: w.bookLate(), On: moved})
	expect.Equal(t, w.task(w.lea, toBook).Ways()[0].Label, "Keep the booking")
	w.wait(2)
	w.Do(w.lea, safety.StopPlacements{Subject: w.noras})
	expect.Contains(t, w.task(w.lea, toMove).Title, "needs to move")
	expect.Len(t, w.tasks(w.lea, toBook), 0)
	w.Do(w.lea, w.task(w.lea, toCheck).Ways()[0].Do)
	expect.Len(t, w.tasks(w.lea, toCheck), 0)
}

func TestALaterStopMayBeAboutTheArrangedBed(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleLead)
	w.arrangeByPhone(1)
	expect.Len(t, w.tasks(w.lea, toCheck), 0)
	w.Do(w.cora, safety.StopPlacements{Subject: w.noras})
	expect.Contains(t, w.task(w.lea, toCheck).Title, "Nora")
}

func TestTheLeadHearsThatTheLateBookingWasDeclined(t *testing.T) {
	w := withHana(t, core.RoleHost)
	w.arrangeByPhone(3)
	asked := w.Do(w.lea, bookings.RequestBooking{Room: w.noras, Arrivals: []core.ID{w.ada}, Dates: w.rest()}).Began[0]
	w.Do(w.lea, bookings.DeclineBooking{Booking: asked})
	expect.Contains(t, w.task(w.lea, toBook).Title, "still have a bed")
}

func TestAStoppedHostCannotQuietlyLengthenTheStay(t *testing.T) {
	w := withHana(t, core.RoleHost)
	left := w.today()
	w.stop()
	w.leave()
	w.wait(30)
	expect.Len(t, w.tasks(w.lea, toCheck), 0)
	w.Do(w.hana, bookings.MarkLeft{Booking: w.first, On: w.nights.To})
	expect.Len(t, w.tasks(w.hana, toCheck), 0)
	correction := w.task(w.lea, toCheck).Ways()[0].Do.(bookings.MarkLeft)
	correction.On = left
	w.Do(w.lea, correction)
	expect.Len(t, w.tasks(w.lea, toCheck), 0)
}

func TestResumingSaysWhatTheGuestLoses(t *testing.T) {
	w := withHana(t, core.RoleHost)
	w.arrangeByPhone(1)
	warning := must(safety.Read(t.Context(), w.cora, safety.ResumeWarning, w.hana.Person))
	expect.Contains(t, warning, "protection of 1 guest")
	expect.Contains(t, warning, "not paid until it is booked")
}

func TestAfterTwoMovesEachHostGetsTheirOwnNights(t *testing.T) {
	w := withHana(t, core.RoleHost)
	first, omars := w.today(), w.listFor(w.add("Omar", core.RoleHost), "8 Sample Street")
	w.arrangeByPhone(3)
	second := w.today()
	w.Do(w.lea, arrivals.Arrange{Arrival: w.ada, Gap: core.GapBed, Nights: w.rest()})
	w.wait(2)
	unbooked := func() string {
		return must(safety.ReadAll(t.Context(), w.lea, safety.UnbookedWarning("RA2", w.nights)))
	}
	expect.Contains(t, unbooked(), "2 beds")
	booking := w.book(w.lea, omars, w.ada, w.rest())
	atNoras := core.Range{From: first, To: second}
	expect.Contains(t, w.tasks(w.lea, toBook)[0].Detail, atNoras.String())
	w.Do(w.lea, w.tasks(w.lea, toBook)[1].Ways()[0].Do)
	expect.Equal(t, must(w.lea.BookingDetail(t.Context(), booking)).ArrivedOn, second)
	expect.Contains(t, w.task(w.lea, toBook).Detail, atNoras.String())
	w.Do(w.lea, bookings.NoteStay{Room: w.noras, Arrivals: []core.ID{w.ada}, Nights: atNoras})
	w.Do(w.lea, w.task(w.lea, toCheck).Ways()[0].Do)
	expect.Len(t, w.onHerPage(w.lea), 0)
	expect.Equal(t, unbooked(), "")
}
