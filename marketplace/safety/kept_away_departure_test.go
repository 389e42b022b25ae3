package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestAStoppedHostCannotQuietlyLengthenTheStay(t *testing.T) {
	const toCheck core.TaskKind = "check_moved_guest"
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
