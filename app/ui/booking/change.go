package booking

import (
	"errors"
	"fmt"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/ownroom"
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
	buttons := xwidget.Flow(look.Space8)
	if s.can(marketplace.ActAgree) {
		buttons.Add(xwidget.NewButton(xwidget.Primary, "Accept change", func() { s.agree(c) }))
	}
	if s.can(marketplace.ActRefuse) {
		label := "Decline change"
		if mine {
			label = "Withdraw change"
		}
		buttons.Add(xwidget.NewButton(xwidget.Secondary, label, func() { s.refuse(c.ID, mine) }))
	}
	parts.Add(buttons)
	news := who + ": " + listing.Dates(s.stayIf(c.Facts.Dates)) + ", " + c.Facts.Week.Week()
	return xwidget.NewTitledCard("Proposed change", xwidget.Announced(news, parts), xwidget.NewTag(look.Warning, standing.Left(s.desk.Now(), c.Facts.Deadline)))
}

// rentFrom says when another rent begins, once nights of the stay are over.
func (s *screen) rentFrom(week marketplace.Pence) string {
	if week == s.b.Week || s.today() <= s.b.Dates.From {
		return ""
	}
	return " The new rent applies from the day it is agreed. The rent for earlier nights does not change."
}

func (s *screen) agree(c *marketplace.BookingChange) {
	if !c.RentFrom.IsZero() {
		s.agreeRent(c)
		return
	}
	terms := fmt.Sprintf("The stay will be from %s. The rent will be %s.", withNights(s.stayIf(c.Facts.Dates)), c.Facts.Week.Week())
	body := []fyne.CanvasObject{paragraph(terms + s.rentFrom(c.Facts.Week))}
	for _, warning := range s.b.beforeAgreeing {
		body = append(body, xwidget.NewText(xwidget.Strong, warning))
	}
	ui.ActForm{
		Title: "Accept this change?", Verb: "Accept change", Cancel: "Not yet", Toast: "You have accepted " +
			"the change. The booking will be updated automatically when the computer that manages the room’s calendar " +
			"receives your answer.",
		Content: body,
		Command: always(caution.Shown(marketplace.AnswerChange{Booking: s.b.Booking, Change: c.ID, Agree: true}, s.b.beforeAgreeing...)),
	}.Show(s.desk)
}

func (s *screen) agreeRent(c *marketplace.BookingChange) {
	_, total := s.b.Fold.After(c, s.today()).Counted(s.now())
	body := fmt.Sprintf("The rent will be %s. The total will be %s.", marketplace.RentFromNight(c.Facts.Week, c.RentFrom), total)
	s.desk.Ask(ui.Question{Title: "Accept this rent?", Body: body, Verb: "Accept change", Keep: "Not yet"}, func() {
		s.desk.Act(marketplace.AnswerChange{Booking: s.b.Booking, Change: c.ID, Agree: true}, "The rent has been updated.", nil)
	})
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

// propose asks for new dates or a new rent.
func (s *screen) propose() {
	dates, rent := xwidget.NewDateRangeField(nil), xwidget.NewMoneyField("a week")
	dates.SetNow(s.desk.Now)
	dates.SetValue(s.b.Dates.From.Time(), s.b.Dates.To.Time())
	rent.SetPence(int64(s.b.Week))
	nights, price := xwidget.NewField("Nights", "", dates), xwidget.NewField("Rent", "You can enter a lower rent, or a "+
		"rent that was previously shown on this room’s listing.", rent)
	sum := xwidget.NewLiveText(xwidget.Muted, "")
	warning := xwidget.NewLiveText(xwidget.Strong, "")
	tell := func() {
		r, week, ok := s.proposed(dates, rent)
		unchecked := s.b.ExtensionWarning(r, s.today())
		sum.Hidden, warning.Hidden = !ok, unchecked == ""
		warning.SetContent(unchecked)
		sum.SetContent(fmt.Sprintf("The new total would be %s. The current total is %s.", s.b.Fold.TotalIf(r, week, s.today()), s.b.Total) + s.rentFrom(week))
	}
	dates.OnRange = func(time.Time, time.Time) { tell() }
	rent.OnChanged = func(string) { tell() }
	tell()
	q := ui.ActForm{
		Title: "Propose a change", Verb: "Propose change", Toast: "You have proposed " +
			"the change. You now need to wait for an answer.",
		Body:    "The booking will stay the same until the change is accepted.",
		Content: []fyne.CanvasObject{nights.WithKey("dates"), warning, price.WithKey("rent"), sum},
		Example: marketplace.ProposeChange{Booking: s.b.Booking, Dates: marketplace.Range{From: s.b.Dates.From, To: s.b.Dates.To + 1}},
		Command: func() marketplace.Command {
			_, _, err := dates.Value()
			_, wrong := rent.Pence()
			fine := nights.Check(err)
			if !price.Check(wrong) || !fine {
				return nil
			}
			r, week, ok := s.proposed(dates, rent)
			if !ok {
				nights.Check(errors.New("Enter both dates.")) //nolint:staticcheck // shown as it is
				return nil
			}
			change := marketplace.ProposeChange{Booking: s.b.Booking, Dates: r, Week: week, OwnRoom: s.changesAlone()}
			return caution.Shown(change, warning.Content)
		},
	}
	if s.changesAlone() {
		q.Title, q.Verb, q.Toast = "Change booking", "Save change", "Your change has been saved."
		q.Body = ownroom.Changes
	}
	q.Show(s.desk)
}

// proposed returns the form's values if they are valid.
func (s *screen) proposed(dates *xwidget.DateRangeField, rent *xwidget.MoneyField) (r marketplace.Range, week marketplace.Pence, ok bool) {
	from, to, err := dates.Value()
	pence, wrong := rent.Pence()
	r = marketplace.Range{From: ui.DateOf(from), To: ui.DateOf(to)}
	return r, marketplace.Pence(pence), err == nil && wrong == nil && r.Valid()
}

// stayIf returns the whole stay if a change of dates is agreed.
func (s *screen) stayIf(dates marketplace.Range) marketplace.Range {
	return marketplace.BookingRow{Dates: dates, ArrivedOn: s.b.ArrivedOn}.WholeStay()
}
