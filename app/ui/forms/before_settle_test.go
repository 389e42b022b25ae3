package forms_test

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/inherited"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestEverythingFromBeforeSettleIsConfirmedInOneForm(t *testing.T) {
	s := smallscheme.New(t)
	var stays []core.ID
	for _, name := range []string{"Ada", "Bola"} {
		guest := s.Guest(name, -20)
		nights := core.Range{From: s.Today() - 20, To: s.Today() + 30}
		s.Do(s.Founder, bookings.BookCurrentStay{Room: s.Room(s.Member("Host of " + name)), Arrivals: []core.ID{guest}, Nights: nights})
		stays = append(stays, s.Arrival(guest).Booking)
	}
	desk := s.Desk(s.Founder)
	forms.OpenBeforeSettle(desk, s.Founder.Store)
	expect.Equal(t, box(desk, "Host of Ada checked Ada Example’s right to rent on 16 December 2026").Checked, false)
	uitest.Answer(t, desk, "Save answers")
	uitest.Wants(t, desk.LastDialog().Content, "Select whether the steps were done")

	uitest.Choose(t, desk, "Yes, mark them as done")
	test.Tap(box(desk, "The hosts made all these checks"))
	uitest.Answer(t, desk, "Save answers")
	expect.Equal(t, s.Booking(stays[1]).Fold.Checks[0].On, s.Today()-20)

	forms.OpenBeforeSettle(desk, s.Founder.Store)
	expect.Equal(t, desk.Toasts, []string{"You have recorded your answer for 2 guests and 2 right to rent checks.", inherited.NobodyWaiting})
}
