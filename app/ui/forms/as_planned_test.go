package forms_test

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func states(s *smallscheme.Scheme, guests ...core.ID) (all []string) {
	s.T.Helper()
	for _, id := range guests {
		guest := s.Arrival(id)
		all = append(all, fmt.Sprint(guest.Bookings[0].State, " ", guest.Pairings[0].State))
	}
	return all
}

func box(desk *uitest.Desk, words string) *xwidget.CheckBox {
	return uitest.Find(desk.LastDialog().Content, func(c *xwidget.CheckBox) bool { return strings.HasPrefix(c.Label, words) })
}

func TestOnlyWhatIsTickedIsRecordedAndUndone(t *testing.T) {
	s := smallscheme.New(t)
	var guests, bookings []core.ID
	for _, name := range []string{"Ada", "Bola", "Chi"} {
		guest := s.Guest(name, 1)
		s.Match(s.Offer(s.Member("Driver of "+name), core.OfferPickup), guest)
		guests, bookings = append(guests, guest), append(bookings, s.Book(s.Room(s.Member("Host of "+name)), guest, 1))
	}
	s.Do(s.Founder, safety.StopPlacements{Subject: s.Booking(bookings[2]).Room}) // so Chi's arrival is in doubt
	s.Now = s.Now.AddDate(0, 0, 2)
	desk := s.Desk(s.Founder)
	forms.OpenAsPlanned(desk, s.Founder.Store, asplanned.Arrival)
	test.Tap(box(desk, "Bola Example arrived"))
	uitest.Answer(t, desk, "Record as planned")
	expect.Equal(t, desk.Toasts, []string{"You have recorded 1 arrival and 1 pickup."})
	expect.Equal(t, states(s, guests...), []string{"arrived done", "confirmed accepted", "confirmed accepted"})
	expect.Equal(t, s.Booking(bookings[0]).ArrivedOn, s.Today()-1)

	desk.Undos[len(desk.Undos)-1]()
	expect.Equal(t, states(s, guests[0]), []string{"confirmed accepted"})
}

func TestWhatEndsALegalTaskIsNeverTickedInAdvance(t *testing.T) {
	s := smallscheme.New(t)
	ada := s.Book(s.Room(s.Member("Hana Host")), s.Guest("Ada", 1), 1)
	bola := s.MoveIn(s.Room(s.Member("Ivy Host")), s.Guest("Bola", 1))
	s.Do(s.Founder, bookings.MarkArrived{Booking: ada, On: s.Today() - 7})
	desk := s.Desk(s.Founder)
	forms.OpenAsPlanned(desk, s.Founder.Store, asplanned.Check)
	test.Tap(box(desk, "Bola Example was checked"))
	uitest.Answer(t, desk, "Record checks")
	expect.Len(t, s.Booking(ada).Fold.Checks, 0)
	expect.Len(t, s.Booking(bola).Fold.Checks, 1)

	s.Now = s.Now.AddDate(0, 0, 22)
	desk = s.Desk(s.Founder)
	forms.OpenAsPlanned(desk, s.Founder.Store, asplanned.Departure)
	uitest.Wants(t, desk.LastDialog().Content, "A right to rent check is missing.")
	expect.Equal(t, box(desk, "Ada Example left").Checked, false)
}
