package booking

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func (s *screen) openIfAsked() {
	first := s.first
	if first == "" {
		return
	}
	s.first = ""
	s.desk.Replace(ui.ToID(ui.PageBooking, s.id)) // so that Back does not ask again
	change, hasChange := s.b.Fold.OpenChange(s.now())
	switch _, guest := s.sides(); {
	case first == "correct" && len(s.slips()) > 0:
		s.changeAt("")
	case first == "change" && len(s.slips()) > 0:
		s.change()
		s.newDates = core.Range{}
	case first == "until" && len(s.slips()) > 0:
		s.changeLeavingDate()
	case first == "rent" && len(s.slips()) > 0:
		s.changeRent()
	case first == "payer" && s.b.pay.MayChange:
		forms.EditWhoPays(s.desk, s.b.pay)
	case first == "accept" && s.can(core.ActAccept) && !s.b.AwaitsGuest:
		s.accept()
	case first == "decline" && s.can(core.ActDecline):
		s.decline()
	case first == "agree" && hasChange && s.can(core.ActAgree):
		s.agree(change)
	case first == "refuse" && hasChange && s.can(core.ActRefuse):
		s.refuse(change.ID, change.Facts.Side == s.b.Side)
	case first == "ask":
		s.desk.Window().Canvas().Focus(s.message.FocusTarget())
	case first == "move":
		s.moveFrom(s.from)
	case first == "answers" && s.b.feedback.ForGuest:
		s.askGuest()
	case !guest:
	case first == "confirm" && s.b.State == core.StateAccepted && !s.b.Clearance.Barred():
		s.confirm()
	case first == "rehouse":
		s.rehouse()
	case first == "arrived" && s.b.ArrivedOn.IsZero() && slices.Contains(s.b.Actions, core.ActArrived):
		s.arrived()
	}
}

// confirm first shows the cautions. A lead who manages the room can enter its address in the same step.
func (s *screen) confirm() {
	if !s.b.movesFrom.IsZero() {
		s.moveFrom(s.b.movesFrom)
		return
	}
	confirm := caution.Shown(bookings.ConfirmBooking{Booking: s.b.Booking}, s.b.beforeConfirming...)
	q := ui.ActForm{
		Title: "Confirm this booking?", Verb: "Confirm", Cancel: "Go back",
		Toast:   "The booking for " + s.guest() + " is confirmed.",
		Content: []fyne.CanvasObject{paragraph("You are booking “" + s.b.RoomTitle + "”.")},
		Command: always(confirm), Example: confirm,
	}
	for _, warning := range s.b.beforeConfirming {
		q.Content = append(q.Content, xwidget.NewBanner(xwidget.BannerWarning, "", warning))
	}
	q.Content = append(q.Content, standing.Notes(s.b.warnings.Notes), s.toAgree())
	switch {
	case !s.lacks().Address:
		q.Content = append(q.Content, xwidget.NewInsetText("After you confirm, the arrival pack will include the address."))
	case s.b.room.Mine:
		s.askForAddress(&q)
	}
	q.Show(s.desk)
}

// askForAddress saves an address with the form's command.
func (s *screen) askForAddress(q *ui.ActForm) {
	address := xwidget.NewTextField("")
	address.MaxLength = core.MaxLine
	f := xwidget.NewField("Address (optional)", "If you know the address, enter it now, including the postcode", address)
	q.Content = append(q.Content, f.WithKey("address"))
	build := q.Command
	q.Command = func() command.Command {
		confirm := build()
		if text := strings.TrimSpace(address.Text()); text != "" && confirm != nil {
			give := rooms.GiveAddress{Rooms: []core.ID{s.b.Room}, Address: text}
			return command.Batch{Commands: []command.Command{give, confirm}}
		}
		return confirm
	}
}

// lacks is empty while the room has not reached this computer.
func (s *screen) lacks() core.RoomLacks {
	if s.b.room.ID.IsZero() {
		return core.RoomLacks{}
	}
	return s.b.room.Facts.Lacks()
}
