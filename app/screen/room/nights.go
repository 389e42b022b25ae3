package room

import (
	"time"

	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// nights is the card with the calendar: two months, or the whole year.
type nights struct {
	s          *screen
	card       *xwidget.Card
	calendar   *xwidget.OccupancyCalendar
	year       *xwidget.Button
	busy       []core.Busy
	positioned bool // the month of the stay was shown
}

const (
	fewMonths = 2
	allMonths = 12
)

func newNights(s *screen) *nights {
	n := &nights{s: s}
	n.calendar = xwidget.NewOccupancyCalendar(fewMonths, s.today().Time(), n.state)
	n.calendar.Note = n.note
	n.calendar.OnRange = func(from, to time.Time) {
		dates := core.Range{}
		if !from.IsZero() {
			dates = core.Range{From: core.NewDate(from.Date()), To: core.NewDate(to.Date())}
		}
		s.chooseNights(dates)
	}
	n.year = xwidget.NewButton(xwidget.Quiet, "Show 1 year", n.toggleYear)
	n.card = xwidget.NewTitledCard("Availability", n.calendar, n.year)
	return n
}

// toggleYear shows the whole year, or two months again.
func (n *nights) toggleYear() {
	if n.calendar.Months == fewMonths {
		n.calendar.Months = allMonths
		n.year.SetText("Show 2 months")
	} else {
		n.calendar.Months = fewMonths
		n.year.SetText("Show 1 year")
	}
	n.calendar.Refresh()
	n.s.page.Refresh()
}

// show updates the busy nights. The first call opens the stay's month, and selects the stay if it is free.
func (n *nights) show(d *rooms.RoomDetail, dates core.Range) {
	n.busy = d.Busy
	if !n.positioned && dates.Valid() {
		n.calendar.ShowMonth(dates.From.Time())
		if d.Free(dates) {
			n.calendar.SetRange(dates.From.Time(), dates.To.Time())
		}
	}
	n.positioned = true
	n.calendar.Refresh()
}

// at returns a night's calendar entry. A hold takes precedence over a request.
func (n *nights) at(night time.Time) (found core.Busy, ok bool) {
	date := core.NewDate(night.Date())
	for _, b := range n.busy {
		if date >= b.From && date < b.To && (!ok || n.stateOf(b) > n.stateOf(found)) {
			found, ok = b, true
		}
	}
	return found, ok
}

// stateOf returns a range's state. Requested nights stay free, because others may request them too.
func (n *nights) stateOf(b core.Busy) xwidget.NightState {
	switch {
	case b.Booking.IsZero():
		return xwidget.NightBlocked
	case b.State == core.StateRequested, b.State == core.StateConflict:
		return xwidget.NightFree
	case b.State == core.StateAccepted:
		return xwidget.NightHeld
	}
	return xwidget.NightBooked
}

func (n *nights) state(night time.Time) xwidget.NightState {
	b, ok := n.at(night)
	if !ok {
		return xwidget.NightFree
	}
	return n.stateOf(b)
}

// note says whose night it is, where the user may know, and who asks for it.
func (n *nights) note(night time.Time) string {
	b, ok := n.at(night)
	switch {
	case !ok || b.Booking.IsZero():
		return ""
	case b.State == core.StateRequested && b.Who != "":
		return "Requested for " + b.Who
	case b.State == core.StateRequested:
		return "Another lead has requested this night. The host has not answered yet."
	case b.Who != "":
		return b.Who + ", " + listing.Lower(standing.Word(b.State))
	}
	return ""
}
