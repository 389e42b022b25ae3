package booking

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// changeCard shows a proposed change beside the current booking. It is nil if none is waiting for an answer.
func (s *screen) changeCard() fyne.CanvasObject {
	c, open := s.b.Fold.OpenChange(s.now())
	if !open {
		return nil
	}
	if request := s.b.room.RequestBehind(c); request != nil && request.State == core.StateRequested {
		view := xwidget.NewButton(xwidget.Secondary, "View request", func() { s.desk.Go(ui.ToID(ui.PageBooking, request.ID)) })
		words := "There is a request for another guest to share this room from " + request.Dates.From.Long() + "."
		return xwidget.NewTitledCard("Another guest", xwidget.VBox(look.Space8, paragraph(words), xwidget.Row(0, view)))
	}
	who := "Guest’s proposed change"
	if c.Facts.Side == core.SideHost {
		who = "Host’s proposed change"
	}
	if c.Facts.Side == s.b.Side {
		who = "Your proposed change"
	}
	expiry := xwidget.NewText(xwidget.Muted, "The booking will stay the same until the change is accepted. "+
		"The proposal will expire if there is no answer by "+standing.By(s.desk.Now(), c.Facts.Deadline)+".")
	news := who + ". " + payment.InSentences(s.proposal(c).Changed...)
	content := xwidget.Announced(news, xwidget.VBox(look.Space16, s.termsAfter(c), expiry, s.changeButtons(c)))
	return xwidget.NewTitledCard(who, content, xwidget.NewTag(look.Warning, standing.Left(s.desk.Now(), c.Facts.Deadline)))
}

func (s *screen) proposal(c *core.BookingChange) payment.Proposal {
	return s.stay().After(&s.b.Fold, c, s.today(), s.reader())
}

// termsAfter shows what a change alters, and who would then pay what.
func (s *screen) termsAfter(c *core.BookingChange) fyne.CanvasObject {
	p := s.proposal(c)
	var facts []parts.Fact
	for _, row := range p.InBrief() {
		facts = append(facts, s.payerFact(p.Rows, row))
	}
	return parts.Rows(facts...)
}

// The buttons with which a lead records the host's answer.
const (
	hostSaidYes = "The host said yes"
	hostSaidNo  = "The host said no"
)

// answersForHost reports whether the user's answer to a change would be recorded as someone else's.
func (s *screen) answersForHost(c *core.BookingChange) bool {
	mayAnswer := s.can(core.ActAgree) || s.b.Side == core.SideHost
	return c.Facts.Side == core.SideGuest && mayAnswer && s.hasHost() && !s.isHost() && !s.isListedForMe()
}

func (s *screen) changeButtons(c *core.BookingChange) fyne.CanvasObject {
	buttons := xwidget.Flow(look.Space8)
	add := func(applies bool, kind xwidget.ButtonKind, label string, do func()) {
		if applies {
			buttons.Add(xwidget.NewButton(kind, label, do))
		}
	}
	mine, forHost, mayRefuse := c.Facts.Side == s.b.Side, s.answersForHost(c), s.can(core.ActRefuse)
	add(s.can(core.ActAgree), xwidget.Primary, s.acceptance(c).Verb, func() { s.agree(c) })
	add(mayRefuse && forHost, xwidget.Secondary, hostSaidNo, func() { s.refuseForHost(c.ID) })
	add(mayRefuse && !forHost && !mine, xwidget.Secondary, "Decline change", func() { s.refuse(c.ID, false) })
	add(mayRefuse && mine, xwidget.Secondary, "Withdraw change", func() { s.refuse(c.ID, true) })
	return buttons
}

// acceptance words the dialog that accepts a change.
func (s *screen) acceptance(c *core.BookingChange) ui.ActForm {
	if s.answersForHost(c) {
		return ui.ActForm{
			Title: "Has " + s.hostPerson() + " accepted this change?", Verb: hostSaidYes, Cancel: "Go back",
			Body: "This is recorded as the host’s answer, so only continue if they have told you.", Toast: "The host’s answer has been recorded.",
		}
	}
	return ui.ActForm{Title: "Accept this change?", Verb: "Accept change", Cancel: "Go back", Toast: "You have accepted the change."}
}

func (s *screen) refuseForHost(change core.ID) {
	s.desk.Ask(ui.Question{
		Title: "Has " + s.hostPerson() + " declined this change?", Verb: hostSaidNo, Keep: "Go back",
		Body: "This is recorded as the host’s answer, so only continue if they have told you. The booking will stay the same.",
	}, func() {
		s.desk.Act(bookings.AnswerChange{Booking: s.b.Booking, Change: change, ForHost: true}, "The host’s answer has been recorded.", nil)
	})
}

func (s *screen) agree(c *core.BookingChange) {
	form := s.acceptance(c)
	form.Content = []fyne.CanvasObject{s.termsAfter(c)}
	if s.isHost() {
		form.Content = append(form.Content, paragraph(payment.AmendAgreement))
	}
	for _, warning := range s.b.beforeAgreeing {
		form.Content = append(form.Content, xwidget.NewText(xwidget.Strong, warning))
	}
	if c.RentFrom.IsZero() && s.b.room.Keeper != s.desk.Me().Device {
		form.Toast += " The booking will be updated automatically when the computer that manages the room’s calendar receives the answer."
	}
	form.Command = always(caution.Shown(bookings.AnswerChange{Booking: s.b.Booking, Change: c.ID, Agree: true}, s.b.beforeAgreeing...))
	form.Show(s.desk)
}

func (s *screen) refuse(change core.ID, mine bool) {
	q := ui.Question{Title: "Decline this change?", Body: "The booking will stay the same. You can propose a different " +
		"change later.", Verb: "Decline change", Keep: "Go back"}
	toast := "You have declined the change, so the booking will stay the same."
	if first := s.b.plan.FirstNight; first.Undecided && s.isHost() {
		q.Body = "The booked dates will stay the same, but your guest now arrives later. " + first.ForHost() +
			" Ask the recruitment lead if you want to be paid for the empty nights."
		toast = "You have declined the change."
	}
	if mine {
		q = ui.Question{Title: "Withdraw your proposed change?", Body: "The booking will stay the same. " +
			"You can propose a different change later.", Verb: "Withdraw change", Keep: "Go back"}
		toast = "Your proposed change has been withdrawn."
	}
	s.desk.Ask(q, func() { s.desk.Act(bookings.AnswerChange{Booking: s.b.Booking, Change: change}, toast, nil) })
}

// changesAlone reports whether a change needs nobody else's agreement.
func (s *screen) changesAlone() bool {
	return s.b.room.Facts.BelongsTo(s.b.GuestOrg)
}
