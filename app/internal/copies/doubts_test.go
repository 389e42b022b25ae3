package copies_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

const toCheck m.TaskKind = "check_moved_guest"

func TestAWithdrawnRequestStillExposesItsHome(t *testing.T) {
	w := withHana(t, m.RoleHost)
	w.stop()
	w.leave()
	mistake := w.Do(w.lea, m.RequestBooking{Room: w.noras, Arrivals: []m.ID{w.ada}, Dates: w.rest()}).Began[0]
	w.Do(w.lea, m.WithdrawBooking{Booking: mistake})
	w.remove()
	w.move()
	w.task(w.lea, exposed)
}

func TestTheArrangedBedIsNoRefugeFromItsOwnHost(t *testing.T) {
	w := withHana(t, m.RoleHost)
	moved := w.today()
	w.arrangeByPhone(3)
	w.Do(w.lea, m.MarkArrived{Booking: w.bookLate(), On: moved})
	expect.Equal(t, w.task(w.lea, toBook).Ways()[0].Label, "Keep the booking")
	w.wait(2)
	w.Do(w.lea, safety.StopPlacements{Subject: w.noras})
	expect.Contains(t, w.task(w.lea, toMove).Title, "needs to move")
	expect.Len(t, w.tasks(w.lea, toBook), 0)
	w.Do(w.lea, w.task(w.lea, toCheck).Ways()[0].Do)
	expect.Len(t, w.tasks(w.lea, toCheck), 0)
}

func TestALaterStopMayBeAboutTheArrangedBed(t *testing.T) {
	w := withHana(t, m.RoleHost|m.RoleLead)
	w.arrangeByPhone(1)
	expect.Len(t, w.tasks(w.lea, toCheck), 0)
	w.Do(w.cora, safety.StopPlacements{Subject: w.noras})
	expect.Contains(t, w.task(w.lea, toCheck).Title, "Nora")
}

func TestTheLeadHearsThatTheLateBookingWasDeclined(t *testing.T) {
	w := withHana(t, m.RoleHost)
	w.arrangeByPhone(3)
	asked := w.Do(w.lea, m.RequestBooking{Room: w.noras, Arrivals: []m.ID{w.ada}, Dates: w.rest()}).Began[0]
	w.Do(w.lea, m.DeclineBooking{Booking: asked})
	expect.Contains(t, w.task(w.lea, toBook).Title, "still have a bed")
}

func TestAStoppedHostCannotQuietlyLengthenTheStay(t *testing.T) {
	w := withHana(t, m.RoleHost)
	left := w.today()
	w.stop()
	w.leave()
	w.wait(30)
	expect.Len(t, w.tasks(w.lea, toCheck), 0)
	w.Do(w.hana, m.MarkLeft{Booking: w.first, On: w.nights.To})
	expect.Len(t, w.tasks(w.hana, toCheck), 0)
	correction := w.task(w.lea, toCheck).Ways()[0].Do.(m.MarkLeft)
	correction.On = left
	w.Do(w.lea, correction)
	expect.Len(t, w.tasks(w.lea, toCheck), 0)
}

func TestResumingSaysWhatTheGuestLoses(t *testing.T) {
	w := withHana(t, m.RoleHost)
	w.arrangeByPhone(1)
	warning := must(safety.Read(t.Context(), w.cora, safety.ResumeWarning, w.hana.Person))
	expect.Contains(t, warning, "protection of 1 guest")
	expect.Contains(t, warning, "not paid until it is booked")
}

func TestAfterTwoMovesEachHostGetsTheirOwnNights(t *testing.T) {
	w := withHana(t, m.RoleHost)
	first, omars := w.today(), w.listFor(w.add("Omar", m.RoleHost), "8 Sample Street")
	w.arrangeByPhone(3)
	second := w.today()
	w.Do(w.lea, m.Arrange{Arrival: w.ada, Gap: m.GapBed, Nights: w.rest()})
	w.wait(2)
	unbooked := func() string {
		return must(safety.ReadAll(t.Context(), w.lea, safety.UnbookedWarning("RA2", w.nights)))
	}
	expect.Contains(t, unbooked(), "2 beds")
	booking := w.book(w.lea, omars, w.ada, w.rest())
	atNoras := m.Range{From: first, To: second}
	expect.Contains(t, w.tasks(w.lea, toBook)[0].Detail, atNoras.String())
	w.Do(w.lea, w.tasks(w.lea, toBook)[1].Ways()[0].Do)
	expect.Equal(t, must(w.lea.BookingDetail(t.Context(), booking)).ArrivedOn, second)
	expect.Contains(t, w.task(w.lea, toBook).Detail, atNoras.String())
	w.Do(w.lea, m.NoteStay{Room: w.noras, Arrivals: []m.ID{w.ada}, Nights: atNoras})
	w.Do(w.lea, w.task(w.lea, toCheck).Ways()[0].Do)
	expect.Len(t, w.onHerPage(w.lea), 0)
	expect.Equal(t, unbooked(), "")
}
