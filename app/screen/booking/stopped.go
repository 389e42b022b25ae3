package booking

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// readRehousing finds the other half of a move out of a stopped room.
func (s *screen) readRehousing(ctx context.Context, b *pageData) (err error) {
	if !b.feedback.ForGuest || !b.State.Open() {
		return nil
	}
	if b.stopped, err = safety.ReadAll(ctx, s.data, forms.StoppedBookings); err != nil || len(b.stopped) == 0 {
		return err
	}
	rows, err := s.data.Bookings(ctx, bookings.BookingFilter{Arrival: b.Arrival, Limit: 50, States: []core.BookingState{
		core.StateRequested, core.StateAccepted, core.StateConfirmed, core.StateArrived,
	}})
	for _, r := range rows {
		sameNights := r.Dates.From <= b.Dates.To && b.Dates.From <= r.Dates.To
		if r.Booking != s.id && sameNights && b.stopped[r.Booking] != b.Clearance.Stopped && r.State >= b.counterpart.State {
			b.counterpart = r
		}
	}
	if !b.counterpart.Booking.IsZero() && b.Gap.Kind == core.GapDouble { // a move needs 2 rooms for a while
		b.Gap = command.Gap{}
	}
	if err == nil && b.Clearance.Stopped && b.counterpart.Booking.IsZero() {
		b.nextStep, err = s.readNextStep(ctx)
	}
	return err
}

// readNextStep returns Home's task about this booking if the next bed must be arranged by phone, or has been.
func (s *screen) readNextStep(ctx context.Context) (*command.Task, error) {
	agenda, err := s.data.Agenda(ctx, today.Query{Kind: "move_guest", Limit: 100})
	for _, t := range agenda.Tasks {
		if ways := t.Ways(); t.About == s.id && len(ways) > 0 {
			if _, requests := ways[0].Do.(bookings.RequestBooking); !requests {
				return &t, err
			}
		}
	}
	return nil, err
}

// clearanceBanner warns of a stop or a missing approval, and leads from each step of a move to the next.
func (s *screen) clearanceBanner() (fyne.CanvasObject, bool) {
	other := s.b.counterpart
	switch {
	case s.b.Clearance.Stopped:
		return s.stoppedBanner(), true
	case s.b.State.In(agreed...) && other.State.In(agreed...):
		record := xwidget.NewButton(xwidget.Secondary, "Record move", func() { s.moveFrom(other.Booking) })
		return xwidget.NewBanner(xwidget.BannerWarning, "", "The guest is still booked into “"+other.RoomTitle+"”, which is not "+
			"available. Record the move once they have left.", record), true
	}
	return forms.ClearanceWarning(s.b.Clearance), s.b.Clearance.Warning() != ""
}

// agreed are the states from which a guest can move.
var agreed = []core.BookingState{core.StateConfirmed, core.StateArrived}

func (s *screen) stoppedBanner() fyne.CanvasObject {
	if !s.b.feedback.ForGuest && s.b.Side != core.SideGuest {
		return forms.ClearanceWarning(s.b.Clearance)
	}
	if t := s.b.nextStep; t != nil {
		return xwidget.NewBanner(xwidget.BannerError, t.Title, strings.TrimSpace(t.Detail+" "+t.Also),
			xwidget.VBox(2, ui.WayButtons(s.desk, t.Ways())...))
	}
	other := s.b.counterpart
	words, verb, do := "The guest needs another room.", "Find another room", s.offerRooms
	view := func() { s.desk.Go(ui.ToID(ui.PageBooking, other.Booking)) }
	switch {
	case other.Booking.IsZero() && len(s.b.MovedGuests) > 0 && !s.mayRehouse():
		return xwidget.NewBanner(xwidget.BannerError, command.NotAvailable, words+" Ask a lead at their trust to find one.")
	case other.Booking.IsZero():
	case other.State.In(agreed...) && other.Dates.From > max(s.today(), s.b.Dates.From):
		words = "The guest needs another room until " + other.Dates.From.Long() + ", when their next booking starts."
	case other.State == core.StateRequested:
		words, verb, do = "“"+other.RoomTitle+"” has been requested instead, but there is no answer yet.", "View new booking", view
	case other.State == core.StateAccepted:
		words, verb, do = "The host of “"+other.RoomTitle+"” has accepted.", "View new booking", view
	case s.b.State.In(agreed...) && (len(s.b.MovedGuests) == 0 || s.can(core.ActMove)):
		words, verb, do = "“"+other.RoomTitle+"” is booked. Record the move once the guest has left.", "Record move", s.move
	default:
		words, verb, do = "“"+other.RoomTitle+"” is booked instead.", "View new booking", view
	}
	if words += " Settle has not told this host"; !s.b.conversation.WithoutSettle || s.b.conversation.Unclaimed {
		words += ", but they can see your messages and any change to this booking"
	}
	return xwidget.NewBanner(xwidget.BannerError, command.NotAvailable, words+".", xwidget.NewButton(xwidget.Primary, verb, do))
}

// rehouse takes the next step of a move, for a route that asks for it.
func (s *screen) rehouse() {
	switch other := s.b.counterpart; {
	case !s.b.State.Open():
	case other.Booking.IsZero(), s.b.State.In(agreed...) && other.State.In(agreed...):
		s.move()
	}
}

// allowed returns the actions without a confirmation that would be refused.
func allowed(d *bookings.BookingDetail) []core.BookingAction {
	return slices.DeleteFunc(slices.Clone(d.Actions), func(a core.BookingAction) bool {
		return a == core.ActConfirm && d.Clearance.Barred() || a == core.ActSend && d.Clearance.Stopped
	})
}
