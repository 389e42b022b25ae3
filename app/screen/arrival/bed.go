package arrival

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
)

func (s *screen) bed() *need {
	d := &s.detail
	n := &need{icon: look.IconBed, label: "Bed", want: arrivals.WantBed, status: standing.BedOf(&d.ArrivalRow, s.desk.Now())}
	if s.stay.stopped[d.Booking] && d.BedGap.Cause != command.CauseUnavailable {
		n.status = unavailable
	}
	if d.Booking.IsZero() && n.isMet() && s.journey.Plan().PresentStay().When == arrivals.StayLeft {
		n.status = s.journey.BedElsewhere()
	}
	for _, b := range d.Bookings {
		if b.Booking == d.Booking || b.State.Open() {
			s.addBooking(n, b)
		}
	}
	if n.isBlank() && !n.isMet() && !d.BedArranged {
		n.say(xwidget.Body, s.roomWanted())
	}
	s.addArranged(n)
	neverSought := len(d.Bookings) == 0 && d.BedGap.All && d.BedGap.Cause == command.CauseNone
	s.addTasks(n, neverSought && !d.Traceable)
	if len(n.tasks) == 0 && !s.stay.stopped[d.Booking] {
		n.say(xwidget.Body, n.status.Note)
	}
	s.addChecks(n)
	s.addBedAdvice(n)
	s.addDue(n)
	if way, ok := s.wayToAddress(); ok && s.mayArrange() && !slices.Contains(s.travel.Codes(), "address") {
		n.urge(way.Label, s.follow(way))
	}
	switch {
	case !s.needsRoom() || n.searches || d.BedGap.Cause == command.CauseNotCome:
	case d.Traceable:
		if len(n.tasks) == 0 {
			n.say(xwidget.Body, "Arrange a bed by phone, without requesting or blocking the room in Settle.")
			arrange := arrivals.Arrange{Arrival: d.Arrival, Gap: core.GapBed, Nights: s.nightsToFind()}
			n.offer("Mark as arranged", s.follow(command.Way{Do: arrange}))
		}
		n.urge("Find a host to phone", s.findRoom)
	case n.isMet():
		n.offer("Find a room", s.findRoom)
	case n.status.State == arrivals.ProvisionMissing && d.BedGap.Kind == 0: // too far off to have a task
		arrange := arrivals.Arrange{Arrival: d.Arrival, Gap: core.GapBed, Nights: d.Seen().Facts.Wanted()}
		n.offer("Mark as arranged", s.follow(command.Way{Do: arrange}))
		n.urge("Find a room", s.findRoom)
	default:
		n.urge("Find a room", s.findRoom)
	}
	return n
}

func (s *screen) addBooking(n *need, b bookings.BookingRow) {
	state := s.bookingWord(b)
	if state == n.status.Label {
		state = ""
	}
	if !s.detail.Mine {
		b.HostName = ""
	}
	n.lines = append(n.lines, s.bookingLink(b))
	n.say(xwidget.Caption, dotted(stayWords(b), b.HostName, state))
	if b.State == core.StateAccepted && !s.stay.stopped[b.Booking] && s.mayArrange() {
		n.urge("Confirm booking", s.follow(command.Way{Do: bookings.ConfirmBooking{Booking: b.Booking}}))
	}
}

// firstBooking returns the earliest booking whose host is waiting for the guest, or zero.
func (s *screen) firstBooking() core.ID {
	var first bookings.BookingRow
	for _, b := range s.detail.Bookings {
		if b.State.In(core.StateAccepted, core.StateConfirmed) && b.Dates.From < cmp.Or(first.Dates.From, core.MaxDate) {
			first = b
		}
	}
	return first.Booking
}

func (s *screen) bookingLink(b bookings.BookingRow) fyne.CanvasObject {
	return xwidget.NewLink(cmp.Or(b.RoomTitle, "View booking"), func() { s.desk.Go(ui.ToID(ui.PageBooking, b.Booking)) })
}

func stayWords(b bookings.BookingRow) string {
	dates := bookings.ShownDates(b)
	return dates.From.Short() + " to " + dates.To.Short()
}

func (s *screen) roomWanted() string {
	var nights, budget string
	if s.detail.Nights > 0 {
		nights = plural.Of(s.detail.Nights, "night")
	}
	if s.detail.Budget > 0 {
		budget = "up to " + payment.Pounds(s.detail.Budget) + " a week"
	}
	return plural.Capital(commas(nights, budget))
}

// needsRoom reports whether the user should be offered a search for a room.
func (s *screen) needsRoom() bool {
	d := &s.detail
	return s.mayArrange() &&
		(d.Booking.IsZero() && (!d.BedArranged || d.BedGap.Kind != 0) || d.BedGap.Cause == command.CauseUnavailable)
}

// over reports whether the stay has ended.
func over(bed core.BookingState) bool {
	return bed.In(core.StateCompleted, core.StateEndedEarly, core.StateNoShow)
}

func (s *screen) nightsToFind() core.Range {
	d := &s.detail
	nights := guests.NightsToSearch(d.At, cmp.Or(d.Nights, core.UsualNights))
	if d.BedGap.Kind == core.GapBed && !d.BedGap.All {
		nights = d.BedGap.Nights
	}
	return (&command.Gap{Nights: nights}).Ahead(core.DateOf(s.desk.Now()))
}

func (s *screen) findRoom() { s.findRoomFor(s.nightsToFind()) }

func (s *screen) findRoomFor(nights core.Range) {
	d := &s.detail
	s.desk.Go(ui.To(ui.PageFind).Set("arrival", d.Arrival.String()).Set("arrive", nights.From.String()).
		Set("leave", nights.To.String()).Set("near", d.Site))
}
