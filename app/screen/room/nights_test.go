package room_test

import (
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestNightsAreChosenInTheCalendar(t *testing.T) {
	q := newQuietRoom(t)
	w := q.open(q.undated())
	w.calendar().OnRange(on(2, 1).Time(), on(2, 9).Time())
	uitest.Wants(t, w.Page(), "1 February 2027 to 9 February 2027", "£109.71 for 8 nights", "Available on these nights")
	expect.Equal(t, w.Noted, []ui.Route{q.route().Set("leave", "2027-02-09")})
	w.calendar().OnRange(time.Time{}, time.Time{})
	uitest.Wants(t, w.Page(), "Select nights in the calendar")
	w.press(t, "Show 1 year")
	expect.Equal(t, w.calendar().Months, 12)
	w.press(t, "Show 2 months")
	expect.Equal(t, w.calendar().Months, 2)
}

func TestTheCalendarNamesOnlyGuestsWhomTheUserMayKnow(t *testing.T) {
	q := newQuietRoom(t)
	w := open(q.Scheme, q.fillCalendar(), q.route())
	uitest.Wants(t, w.Page(), "Available on these nights", "Someone else has requested some of these nights")
	for night, want := range map[core.Date]struct {
		state xwidget.NightState
		note  string
	}{
		on(2, 2):  {xwidget.NightFree, ""},
		on(2, 9):  {xwidget.NightFree, "Another lead has requested this night. The host has not answered yet."},
		on(2, 21): {xwidget.NightBlocked, ""},
		on(2, 25): {xwidget.NightFree, ""},
		on(4, 6):  {xwidget.NightBooked, "Jun Example, confirmed"},
	} {
		expect.Equal(t, w.calendar().State(night.Time()), want.state, night)
		expect.Equal(t, w.calendar().Note(night.Time()), want.note, night)
	}
	uitest.Wants(t, q.open(q.route()).Page(), "Some of these nights have been requested for Mei Lin.")
}

func TestNightsThatTheHostGaveUpAreNotShownAsAvailable(t *testing.T) {
	q := newQuietRoom(t)
	booking := q.Book(q.id, q.ngozi, fortnight.From-q.Today())
	q.Do(q.host, bookings.CancelBooking{Booking: booking, Reason: core.ReasonHostUnavailable})
	uitest.Lacks(t, q.open(q.route()).Page(), "Available on these nights")

	q.Do(q.host, rooms.OpenDates{Room: q.id, Ranges: []core.Range{q.Booking(booking).Dates}})
	page := q.open(q.route()).Page()
	uitest.Wants(t, page, "Host may be unavailable")
	uitest.Lacks(t, page, "Available on these nights")
}
