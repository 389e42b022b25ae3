package booking

import (
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/safetyforms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

func (s *screen) openIfAsked() {
	first := s.first
	if first == "" {
		return
	}
	s.first = ""
	s.desk.Replace(ui.ToID(ui.PageBooking, s.id)) // so that Back does not ask again
	switch _, guest := s.sides(); {
	case !guest:
	case first == "confirm" && s.b.State == marketplace.StateAccepted && !s.b.Clearance.Barred():
		s.confirm()
	case first == "rehouse":
		s.rehouse()
	case first == "arrived" && s.b.ArrivedOn.IsZero() && slices.Contains(s.b.Actions, marketplace.ActArrived):
		s.arrived()
	}
}

func (s *screen) cautions() fyne.CanvasObject {
	return xwidget.NewBanner(xwidget.BannerWarning, "This room may not suit the guest", strings.Join(s.b.Cautions, " "))
}

// confirm first says what the room lacks. A lead who manages the room can enter its address in the same step.
func (s *screen) confirm() {
	lacks := s.lacks()
	q := question{
		title: "Confirm this booking?", verb: "Confirm", kind: xwidget.Primary, keep: "Not yet",
		toast: "The booking for " + s.guest() + " is confirmed.",
		body: []fyne.CanvasObject{
			paragraph(fmt.Sprintf("You are booking “%s” from %s. The rent is %s, or %s in total.", s.b.RoomTitle, withNights(s.b.Dates), s.b.Week.Week(), s.b.Total)),
		},
		command: always(marketplace.ConfirmBooking{Booking: s.b.Booking}),
	}
	if s.b.Clearance.Warning() != "" {
		q.body = append(q.body, safetyforms.Warning(s.b.Clearance))
	}
	if old := s.b.counterpart; !old.Booking.IsZero() && old.State.In(marketplace.StateConfirmed) && old.Dates.Overlaps(s.b.Dates) {
		q.body = append(q.body, paragraph("This also cancels the guest’s booking for “"+old.RoomTitle+"”. "+
			"Its host will see that the guest has another room."))
	}
	if len(s.b.Cautions) > 0 {
		q.body = append(q.body, s.cautions())
	}
	if ask := s.b.NeedsNow.Question(&s.b.room.Facts); ask != "" {
		q.body = append(q.body, xwidget.NewBanner(xwidget.BannerWarning, "", ask))
	}
	s.warnOfTenancy(&q)
	if warning := lacks.Warning(); warning != "" {
		q.body = append(q.body, xwidget.NewBanner(xwidget.BannerWarning, "", warning+" You will see a reminder on the Home "+
			"page until the missing details are added."))
	}
	switch {
	case !lacks.Address:
		q.body = append(q.body, xwidget.NewInsetText("After you confirm, you will be able to see the address and create "+
			"the arrival pack."))
	case s.b.room.Mine:
		s.askForAddress(&q)
	}
	s.ask(q)
}

func (s *screen) warnOfTenancy(q *question) {
	if s.b.Tenancy != "" {
		q.body = append(q.body, xwidget.NewBanner(xwidget.BannerWarning, "Get advice first", s.b.Tenancy))
	}
}

func (s *screen) askForAddress(q *question) {
	address := xwidget.NewTextField("")
	address.MaxLength = marketplace.MaxLine
	f := xwidget.NewField("Address (optional)", "If you know the address, enter it now, including the postcode", address)
	q.body, q.fields = append(q.body, f), []field{{"address", f}}
	q.command = func() (marketplace.Command, bool) {
		confirm := marketplace.ConfirmBooking{Booking: s.b.Booking}
		if text := strings.TrimSpace(address.Text()); text != "" {
			give := marketplace.GiveAddress{Rooms: []marketplace.ID{s.b.Room}, Address: text}
			return marketplace.Batch{Commands: []marketplace.Command{give, confirm}}, true
		}
		return confirm, true
	}
}

// lacks is empty while the room has not reached this computer.
func (s *screen) lacks() marketplace.RoomLacks {
	if s.b.room.ID.IsZero() {
		return marketplace.RoomLacks{}
	}
	return s.b.room.Facts.Lacks()
}

// missingAddress says why an open booking has no address, and what to do.
func (s *screen) missingAddress(confirmed bool) []fyne.CanvasObject {
	switch {
	case s.b.UnreadableAddress != "":
		return []fyne.CanvasObject{xwidget.NewInsetText(s.b.UnreadableAddress)}
	case s.b.Address != "" || !s.b.State.Open():
	case s.lacks().Address && s.b.room.Mine:
		enter := ui.WayButtons(s.desk, []marketplace.Way{marketplace.AddressWay(s.b.Room)})
		return []fyne.CanvasObject{paragraph("This room has no address yet."), xwidget.Row(0, enter...)}
	case s.lacks().Address && s.isListedForMe():
		return []fyne.CanvasObject{paragraph("You can enter your address once you have confirmed that this is your room.")}
	case s.lacks().Address:
		return []fyne.CanvasObject{paragraph("This room has no address yet. Ask the host, or a lead at their trust, to enter it.")}
	case confirmed && !s.isHost():
		return []fyne.CanvasObject{paragraph("This computer has not received the address yet. " +
			"If it is urgent, phone the host or a lead at their trust.")}
	}
	return nil
}
