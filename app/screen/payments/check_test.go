package payments_test

import (
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// unrecorded adds 2 stays at £10 a night whose arrivals nobody has recorded. The second has a change that is waiting.
func unrecorded(t *testing.T) (s *scheme, likely, doubtful core.ID) {
	t.Helper()
	s = booked(t).trustPays(0)
	_, likely = s.book("Ruth Adams", "Maria", 70_00)
	_, doubtful = s.book("Omar Shah", "Blessing", 70_00)
	s.completed()
	s.Do(s.Founder, bookings.ProposeChange{Booking: doubtful, Dates: core.Range{From: s.Today(), To: s.Today() + 10}})
	return s, likely, doubtful
}

// foundHome records that the first guest has had her own home since a night of her stay.
func (s *scheme) foundHome(from core.Date) {
	s.Do(s.Founder, arrivals.PlanNextHome{Arrival: s.guest, Home: core.NextHome{State: core.HomeFound, From: from}})
}

func TestExportingAsksOnceAboutUnrecordedStays(t *testing.T) {
	s, likely, doubtful := unrecorded(t)
	s.fallBehind()
	d, page := s.open(january.Set("do", "export"))
	uitest.Return(page)
	expect.Len(t, d.Dialogs, 1)
	form, export := d.Dialogs[0].Content, d.Dialogs[0].Verbs[1].Do
	uitest.Wants(t, form, "A colleague may have changed", "waiting for an answer", "1 other stay", "£242.86")
	first := uitest.All[*xwidget.CheckBox](form)[0]
	first.Tapped(nil)
	uitest.Wants(t, form, "£342.86")
	first.Tapped(nil)
	uitest.All[*xwidget.Select](form)[0].SetValue("csv")

	for _, d.Pick = range []string{"", filepath.Join(t.TempDir(), "missing", "rent.csv")} {
		export()
		expect.Equal(t, s.Booking(likely).State, core.StateConfirmed, "the save was cancelled, or failed")
		expect.Equal(t, s.month(nights.From).Progress().NotSent, 142_86)
	}
	d.Pick = filepath.Join(t.TempDir(), "rent.csv")
	export()
	file := contentOf(t, d.Pick)
	expect.Contains(t, file, "Guildford,10,142.86")
	expect.Contains(t, file, "Guildford,10,100.00")
	expect.Contains(t, file, "Guildford,0,0.00,0.00,100.00", "the doubtful stay is only shown as booked")
	expect.Equal(t, s.Booking(likely).ArrivedOn, nights.From)
	expect.Equal(t, s.Booking(doubtful).State, core.StateConfirmed)
	sent, err := s.month(nights.From).Copy()
	expect.NoError(t, err)
	expect.Equal(t, sent.List.Total(), 242_86)
}

func TestExportingAsksAboutARecordedStayUntilItIsCorrected(t *testing.T) {
	s, _, _ := unrecorded(t)
	s.foundHome(nights.From + 3)
	d, page := s.open(january.Set("do", "export"))
	form := d.Dialogs[0].Content
	uitest.Wants(t, form, "Their next home is from", "£242.86")
	uitest.All[*xwidget.CheckBox](form)[0].Tapped(nil)
	uitest.Button(form, "They have left").OnTapped()
	expect.Equal(t, d.Dialogs[1].Title, "Record that the guest has left")
	expect.Len(t, d.Done, 0, "nothing is recorded as a side effect")

	s.foundHome(nights.To)
	uitest.Return(page)
	expect.Len(t, uitest.All[*xwidget.Button](form), 0)
	uitest.Wants(t, form, "1 other stay", "£342.86") // the tick is kept
}

func TestAnEmptyRoomIsOnlyExportedOnceItIsPaidAsBooked(t *testing.T) {
	s := booked(t).trustPays(0).completed()
	s.foundHome(nights.From + 3)
	d, page := s.open(january.Set("do", "export"))
	form, export := d.Dialogs[0].Content, d.Dialogs[0].Verbs[1].Do
	uitest.All[*xwidget.Select](form)[0].SetValue("csv")
	d.Pick = filepath.Join(t.TempDir(), "rent.csv")
	expect.Equal(t, export(), false)
	uitest.Wants(t, form, "Before you export, select “They have left” or “Pay as booked”")
	expect.Equal(t, s.month(nights.From).Progress().NotSent, 142_86)

	uitest.Button(form, "Pay as booked").OnTapped()
	s.foundHome(nights.From + 2)
	uitest.Return(page)
	expect.Equal(t, export(), false, "another night is now known to be empty")

	uitest.Button(form, "Pay as booked").OnTapped()
	expect.Equal(t, export(), true)
	expect.Contains(t, contentOf(t, d.Pick), "Paid as booked")
	expect.Lacks(t, contentOf(t, d.Pick), "next home")
}
