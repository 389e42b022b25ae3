package booking_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestALeavingDateOfTodayOrEarlierRecordsTheDeparture(t *testing.T) {
	for name, c := range map[string]struct {
		daysSinceEntry int
		daysAgo        core.Date
	}{
		"entered today, left today":     {0, 0},
		"entered today, left last week": {0, 7},
		"entered last week, left today": {7, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := smallscheme.New(t)
			came := s.Today() - 27
			stay := s.Book(s.Room(s.Member("Ruth Adams")), s.Guest("Anju", -27), 0)
			s.Do(s.Founder, bookings.MarkArrived{Booking: stay, On: came})
			s.Now = s.Now.AddDate(0, 0, c.daysSinceEntry)
			left := s.Today() - c.daysAgo

			d := openChange(s, s.Founder, stay)
			dates := in[*xwidget.DateRangeField](t, d.LastDialog().Content)
			dates.SetValue(came.Time(), left.Time())
			dates.OnRange(came.Time(), left.Time())
			uitest.Wants(t, d.LastDialog().Content, "This records that Anju Example left on "+left.Long())
			submit(t, d, "Save change")

			b := s.Booking(stay)
			expect.Equal(t, []any{b.State, b.ArrivedOn, b.LeftOn}, []any{core.StateEndedEarly, came, left})
		})
	}
}

// dialogDesk puts a dialog in the window, so that its fields can take the focus.
type dialogDesk struct{ *uitest.Desk }

func (d dialogDesk) Dialog(title string, content fyne.CanvasObject, verbs ...ui.Verb) func() {
	d.Window().Canvas().Overlays().Add(content)
	return d.Desk.Dialog(title, content, verbs...)
}

func TestARouteStartsInTheLeavingDate(t *testing.T) {
	m := newHotelMove(t)
	d := dialogDesk{m.Desk(m.Founder)}
	d.Put(booking.New(d, m.Founder.Store, ui.ToID(ui.PageBooking, m.stay).Set("do", "until")))
	dates := in[*xwidget.DateRangeField](t, d.LastDialog().Content)
	expect.Equal(t, d.Window().Canvas().Focused() == dates.Leave.FocusTarget(), true)
}
