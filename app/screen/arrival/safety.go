package arrival

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// stayRecord is what the user may know about the safety of an arrival's beds.
type stayRecord struct {
	stopped  map[core.ID]bool // bookings in stopped rooms
	latest   core.ID          // the booking that the three questions are about
	feedback safety.Feedback  // on that booking
	warnings caution.Warnings
}

func readStay(ctx context.Context, data Data, d *arrivals.ArrivalDetail) (stayRecord, error) {
	return safety.ReadAll(ctx, data, func(v command.View) (r stayRecord, err error) {
		if r.stopped, err = forms.StoppedBookings(v); err != nil {
			return r, err
		}
		if r.warnings, err = caution.About(v, caution.OfGuest(d)); err != nil {
			return r, err
		}
		if r.latest = latestStay(d.Bookings, core.DateOf(v.Now())); !r.latest.IsZero() {
			r.feedback, err = safety.FeedbackOn(v, r.latest)
		}
		return r, err
	})
}

// latestStay returns the stay that the guest is in, or else the last to begin. One that is due counts, because arrivals
// are often recorded late.
func latestStay(stays []bookings.BookingRow, today core.Date) core.ID {
	var latest bookings.BookingRow
	for _, b := range stays {
		if b.State == core.StateArrived {
			return b.Booking
		}
		begun := !b.ArrivedOn.IsZero() || b.State == core.StateConfirmed && b.Dates.From <= today
		if begun && b.Dates.From >= latest.Dates.From {
			latest = b
		}
	}
	return latest.Booking
}

// safetyAction lets a pastoral contact report a problem, even before there is a booking.
func (s *screen) safetyAction() []fyne.CanvasObject {
	if s.journey.Team[core.TeamPastoral].Person != s.desk.Me().Person {
		return nil
	}
	return []fyne.CanvasObject{forms.ReportProblemButton(s.desk, s.data, safety.Report{Person: s.detail.Arrival}, false)}
}

// stayQuestions offers the three questions once a stay has begun, with the guest's last answers.
func (s *screen) stayQuestions() fyne.CanvasObject {
	if !s.stay.feedback.ForGuest {
		return nil
	}
	var words fyne.CanvasObject = xwidget.NewText(xwidget.Muted, "Ask in private whether they feel safe, how it is going and "+
		"whether they would do it again. The host never sees the answers.")
	for _, a := range slices.Backward(s.stay.feedback.Given) {
		if a.From == core.SideGuest && a.Guest == s.detail.Arrival && !a.Misfiled {
			stay := catchup.BookingsOf(&s.detail)(a.Booking)
			words = forms.CorrectableAnswers(s.desk, "Last answers about "+cmp.Or(stay.HostName, stay.RoomTitle), a)
			break
		}
	}
	button := func(label string, booking core.ID) fyne.CanvasObject {
		answers := safety.Answers{Booking: booking, From: core.SideGuest, Guest: s.detail.Arrival}
		return ui.CompactButton(xwidget.Secondary, label, func() { forms.AskSafetyQuestions(s.desk, s.data, answers, nil) })
	}
	var buttons []fyne.CanvasObject
	for _, home := range s.homesToChooseFrom() {
		buttons = append(buttons, button("Record answers about "+home.name, home.booking))
	}
	if buttons == nil {
		buttons = []fyne.CanvasObject{button("Record guest’s answers", s.stay.latest)}
	}
	return xwidget.Static(parts.Card(parts.Head("3 questions about their stay", "", buttons...), words))
}

func (s *screen) stoppedBeds(d arrivals.ArrivalDetail) (banners []fyne.CanvasObject) {
	for _, b := range d.Bookings {
		if s.stay.stopped[b.Booking] {
			banners = append(banners, xwidget.NewBanner(xwidget.BannerError, name(d)+" needs another room",
				"“"+b.RoomTitle+"” is not available. Settle has not told the host. "+command.AskBeforeContact,
				ui.CompactButton(xwidget.Secondary, "View booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, b.Booking)) })))
		}
	}
	return banners
}

func (s *screen) bookingWord(b bookings.BookingRow) string {
	if s.stay.stopped[b.Booking] {
		return unavailable.Label
	}
	return b.Words()
}

func pairingWord(p volunteers.PairingRow) string {
	if p.Clearance.Stopped {
		return unavailable.Label
	}
	if p.Consented {
		return standing.Word(standing.RequestUnsettled)
	}
	return standing.Word(p.State)
}

// problem is about their stay if they have one, so that a lead can report the host, who is then kept from reading it.
func (s *screen) problem(stay core.ID) safety.Report {
	for _, b := range s.detail.Bookings {
		if b.Booking == stay && s.desk.Me().Speaks(b.GuestOrg) {
			return safety.Report{Booking: stay}
		}
	}
	return safety.Report{Person: s.detail.Arrival}
}

type namedHome struct {
	name    string
	booking core.ID
}

// homesToChooseFrom returns nil unless the guest could be in more than one.
func (s *screen) homesToChooseFrom() (homes []namedHome) {
	call := catchup.Of(&s.journey, core.DayHeard, s.desk.Me().Person)
	for i, name := range call.HomeNames(catchup.BookingsOf(&s.detail)) {
		if booking := call.Homes[i].Stay.Booking; !booking.IsZero() {
			homes = append(homes, namedHome{name, booking})
		}
	}
	if len(homes) < 2 {
		return nil
	}
	return homes
}
