package booking

import (
	"fmt"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/marketplace"
)

// changeCard shows a proposed change beside the current booking. It is nil if none is waiting for an answer.
func (s *screen) changeCard() fyne.CanvasObject {
	c, open := s.b.Fold.OpenChange(s.now())
	if !open {
		return nil
	}
	if request := s.b.room.RequestBehind(c); request != nil && request.State == marketplace.StateRequested {
		view := xwidget.NewButton(xwidget.Secondary, "View request", func() { s.desk.Go(ui.ToID(ui.PageBooking, request.ID)) })
		words := "There is a request for another guest to share this room from " + request.Dates.From.Long() + "."
		return xwidget.NewTitledCard("Another guest", xwidget.VBox(look.Space8, paragraph(words), xwidget.Row(0, view)))
	}
	mine := c.Facts.Side == s.b.Side
	line := func(label, is, would string) fyne.CanvasObject {
		t := xwidget.NewText(xwidget.Strong, would)
		if is == would {
			t = xwidget.NewText(xwidget.Muted, "No change")
		}
		return xwidget.Columns(3, 90, look.Space16, xwidget.NewText(xwidget.Muted, label),
			xwidget.InColumn("Current", xwidget.NewText(xwidget.Body, is)), xwidget.InColumn("Proposed", t))
	}
	total, rent := s.b.Total, s.b.Fold.TotalIf(c.Facts.Dates, c.Facts.Week, s.today())
	nights, newNights, week := s.b.WholeStay(), s.stayIf(c.Facts.Dates), s.b.Week.Week()
	if !c.RentFrom.IsZero() {
		nights, total = s.b.Fold.Counted(s.now())
		newNights, rent = s.b.Fold.After(c, s.today()).Counted(s.now())
		week = s.b.Fold.Rents()
	}
	who := "Guest’s proposed change"
	if c.Facts.Side == marketplace.SideHost {
		who = "Host’s proposed change"
	}
	if mine {
		who = "Your proposed change"
	}
	parts := xwidget.VBox(look.Space8, xwidget.Columns(3, 90, look.Space16, xwidget.NewText(xwidget.Caption, ""), xwidget.NewText(xwidget.Caption, "Current booking"), xwidget.NewText(xwidget.Caption, who)),
		xwidget.NewRule(),
		line("Nights", listing.Dates(nights), listing.Dates(newNights)),
		line("Rent", week, marketplace.RentFromNight(c.Facts.Week, c.RentFrom)),
		line("Total", total.String(), rent.String()))
	text := fmt.Sprintf("The booking will stay the same until the change is accepted. "+
		"The proposal will expire if there is no answer by %s.", standing.By(s.desk.Now(), c.Facts.Deadline))
	if c.RentFrom.IsZero() {
		text += s.rentFrom(c.Facts.Week)
	}
	parts.Add(xwidget.Inset(look.Space8, 0, look.Space8, 0, xwidget.NewText(xwidget.Muted, text)))
	parts.Add(s.changeButtons(c))
	news := who + ": " + listing.Dates(s.stayIf(c.Facts.Dates)) + ", " + c.Facts.Week.Week()
	return xwidget.NewTitledCard("Proposed change", xwidget.Announced(news, parts), xwidget.NewTag(look.Warning, standing.Left(s.desk.Now(), c.Facts.Deadline)))
}

// The buttons with which a lead records the host's answer.
const (
	hostSaidYes = "The host said yes"
	hostSaidNo  = "The host said no"
)

// answersForHost reports whether the user's answer to a change would be recorded as someone else's.
func (s *screen) answersForHost(c *marketplace.BookingChange) bool {
	mayAnswer := s.can(marketplace.ActAgree) || s.b.Side == marketplace.SideHost
	return c.Facts.Side == marketplace.SideGuest && mayAnswer && s.hasHost() && !s.isHost() && !s.isListedForMe()
}

func (s *screen) changeButtons(c *marketplace.BookingChange) fyne.CanvasObject {
	buttons := xwidget.Flow(look.Space8)
	add := func(applies bool, kind xwidget.ButtonKind, label string, do func()) {
		if applies {
			buttons.Add(xwidget.NewButton(kind, label, do))
		}
	}
	mine, forHost, mayRefuse := c.Facts.Side == s.b.Side, s.answersForHost(c), s.can(marketplace.ActRefuse)
	add(s.can(marketplace.ActAgree), xwidget.Primary, s.acceptance(c).Verb, func() { s.agree(c) })
	add(mayRefuse && forHost, xwidget.Secondary, hostSaidNo, func() { s.refuseForHost(c.ID) })
	add(mayRefuse && !forHost && !mine, xwidget.Secondary, "Decline change", func() { s.refuse(c.ID, false) })
	add(mayRefuse && mine, xwidget.Secondary, "Withdraw change", func() { s.refuse(c.ID, true) })
	return buttons
}

// acceptance words the dialog that accepts a change.
func (s *screen) acceptance(c *marketplace.BookingChange) ui.ActForm {
	if s.answersForHost(c) {
		return ui.ActForm{
			Title: "Has " + s.hostPerson() + " accepted this change?", Verb: hostSaidYes, Cancel: "Go back",
			Body: "This is recorded as the host’s answer, so only continue if they have told you.", Toast: "The host’s answer has been recorded.",
		}
	}
	return ui.ActForm{Title: "Accept this change?", Verb: "Accept change", Cancel: "Go back", Toast: "You have accepted the change."}
}

func (s *screen) refuseForHost(change marketplace.ID) {
	s.desk.Ask(ui.Question{
		Title: "Has " + s.hostPerson() + " declined this change?", Verb: hostSaidNo, Keep: "Go back",
		Body: "This is recorded as the host’s answer, so only continue if they have told you. The booking will stay the same.",
	}, func() {
		s.desk.Act(marketplace.AnswerChange{Booking: s.b.Booking, Change: change, ForHost: true}, "The host’s answer has been recorded.", nil)
	})
}

// rentFrom says when another rent begins, once nights of the stay are over.
func (s *screen) rentFrom(week marketplace.Pence) string {
	if week == s.b.Week || s.today() <= s.b.Dates.From {
		return ""
	}
	return " The new rent applies from the day it is agreed. The rent for earlier nights does not change."
}

func (s *screen) agree(c *marketplace.BookingChange) {
	form := s.acceptance(c)
	form.Content = []fyne.CanvasObject{paragraph(s.termsAfter(c))}
	for _, warning := range s.b.beforeAgreeing {
		form.Content = append(form.Content, xwidget.NewText(xwidget.Strong, warning))
	}
	if c.RentFrom.IsZero() {
		form.Toast += " The booking will be updated automatically when the computer that manages the room’s calendar receives the answer."
	}
	form.Command = always(caution.Shown(marketplace.AnswerChange{Booking: s.b.Booking, Change: c.ID, Agree: true}, s.b.beforeAgreeing...))
	form.Show(s.desk)
}

func (s *screen) termsAfter(c *marketplace.BookingChange) string {
	if c.RentFrom.IsZero() {
		terms := fmt.Sprintf("The stay will be from %s. The rent will be %s.", withNights(s.stayIf(c.Facts.Dates)), c.Facts.Week.Week())
		return terms + s.rentFrom(c.Facts.Week)
	}
	_, total := s.b.Fold.After(c, s.today()).Counted(s.now())
	return fmt.Sprintf("The rent will be %s. The total will be %s.", marketplace.RentFromNight(c.Facts.Week, c.RentFrom), total)
}

func (s *screen) refuse(change marketplace.ID, mine bool) {
	q := ui.Question{Title: "Decline this change?", Body: "The booking will stay the same. You can propose a different " +
		"change later.", Verb: "Decline change", Keep: "Go back"}
	toast := "You have declined the change, so the booking will stay the same."
	if mine {
		q = ui.Question{Title: "Withdraw your proposed change?", Body: "The booking will stay the same. " +
			"You can propose a different change later.", Verb: "Withdraw change", Keep: "Go back"}
		toast = "Your proposed change has been withdrawn."
	}
	s.desk.Ask(q, func() { s.desk.Act(marketplace.AnswerChange{Booking: s.b.Booking, Change: change}, toast, nil) })
}

// changesAlone reports whether a change needs nobody else's agreement.
func (s *screen) changesAlone() bool {
	return s.b.room.Facts.BelongsTo(s.b.GuestOrg)
}

// stayIf returns the whole stay if a change of dates is agreed.
func (s *screen) stayIf(dates marketplace.Range) marketplace.Range {
	return marketplace.BookingRow{Dates: dates, ArrivedOn: s.b.ArrivedOn}.WholeStay()
}
