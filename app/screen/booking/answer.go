package booking

import (
	"fmt"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func paragraph(text string) fyne.CanvasObject { return xwidget.NewText(xwidget.Body, text) }

// withNights returns the dates of a stay for use inside a sentence.
func withNights(r core.Range) string {
	return r.String() + " (" + plural.Count(r.Nights(), "night", "nights") + ")"
}

// always wraps a command that needs no input.
func always(c command.Command) func() command.Command {
	return func() command.Command { return c }
}

// send sends a draft. It can be undone, so it asks nothing.
func (s *screen) send() {
	s.desk.Act(bookings.RequestBooking{Booking: s.b.Booking}, "The request has been saved. You now need to wait for "+
		s.host()+" to answer.", nil)
}

func (s *screen) withdraw() {
	body := "The host will no longer be able to accept this request. You can send a new request later."
	if s.b.State == core.StateDraft {
		body = "This request was never sent, so the host will not be told. You can send a new request later."
	}
	s.desk.Ask(ui.Question{
		Title: "Withdraw this request?", Body: body,
		Verb: "Withdraw request", Keep: "Go back", Destructive: true,
	}, func() {
		s.desk.Act(bookings.WithdrawBooking{Booking: s.b.Booking}, "The request has been withdrawn.", nil)
	})
}

// awaitsOwnAnswer reports whether a lead accepted for this host, who has chosen to answer in person.
func (s *screen) awaitsOwnAnswer() bool {
	return s.b.State != core.StateRequested && s.can(core.ActAccept)
}

// The reasons that each side may choose from.
var (
	declineReasons = []core.Reason{
		core.ReasonDatesNoLongerFree, core.ReasonNotSuitable, core.ReasonHostUnwell,
		core.ReasonHomeRepairs, core.ReasonPlansChanged, core.ReasonPrice, core.ReasonNotRecognised,
		core.ReasonSafety, core.ReasonOther,
	}
	hostReasons = []core.Reason{
		core.ReasonHostUnwell, core.ReasonHomeRepairs, core.ReasonPlansChanged,
		core.ReasonSafety, core.ReasonDatesNoLongerFree, core.ReasonOther,
	}
	guestReasons = []core.Reason{
		core.ReasonArrivalDelayed, core.ReasonArrivalCancelled, core.ReasonAlreadyPlaced,
		core.ReasonFoundOwnHome, core.ReasonNotSuitable, core.ReasonTooFar, core.ReasonPrice, core.ReasonSafety,
		core.ReasonPlansChanged, core.ReasonOther,
	}
	leaveReasons = []core.Reason{
		core.ReasonFoundOwnHome, core.ReasonPlansChanged, core.ReasonNotSuitable,
		core.ReasonTooFar, core.ReasonPrice, core.ReasonSafety, core.ReasonHostUnwell, core.ReasonHomeRepairs, core.ReasonOther,
	}
)

const whoSeesReason = "The host, the leads at both trusts and coordinators will see this reason, unless it is a safety concern."

// reasonField returns a field that takes one of several reasons.
func reasonField(label, hint string, reasons []core.Reason) (*xwidget.Select, *xwidget.Field) {
	choose := xwidget.NewSelect("Select a reason", reasonOptions(reasons), nil)
	return choose, xwidget.NewField(label, hint, choose).WithKey("reason")
}

func reasonOptions(reasons []core.Reason) []xwidget.Option {
	options := make([]xwidget.Option, len(reasons))
	for i, r := range reasons {
		options[i] = xwidget.Option{Value: r.String(), Label: r.Label()}
	}
	return options
}

// reasonIn returns the chosen reason, or sets an error on the field.
func reasonIn(choose *xwidget.Select, f *xwidget.Field) core.Reason {
	r, err := core.ParseReason(choose.Value())
	if err != nil {
		f.SetError("Select the reason that fits best.")
	}
	return r
}

func (s *screen) decline() {
	choose, why := reasonField("Reason", "The leads at both trusts and coordinators will see your reason. It will help them find another room.", declineReasons)
	explainSafety := s.explainSafety(choose, why, func() core.Side { return core.SideGuest })
	blocks, mayBlock := xwidget.NewText(xwidget.Body, blocksNights), s.b.room.Mine && len(s.b.room.NightsToBlock(&s.b.Fold, s.now())) > 0
	blocks.Hide()
	choose.OnChanged = func(xwidget.Option) {
		blocks.Hidden = !mayBlock || choose.Value() != core.ReasonDatesNoLongerFree.String()
		explainSafety()
	}
	ui.ActForm{
		Title: "Decline this request?", Verb: "Decline", Destructive: true, Cancel: "Go back", Toast: "You have declined " +
			"the request, so " + s.lead() + " will look for another room.",
		Content: []fyne.CanvasObject{listing.Declining(s.guest(), s.today()), why, blocks},
		Command: func() command.Command {
			return bookings.DeclineBooking{Booking: s.b.Booking, Reason: reasonIn(choose, why)}
		},
	}.Show(s.desk)
}

func (s *screen) release() {
	s.desk.Ask(ui.Question{
		Title: "Release these nights?", Body: "Other people will be able to request “" + s.b.RoomTitle + "” from " +
			s.b.Dates.String() + ". It is possible that " + s.lead() + " confirmed the booking in time while their computer was " +
			"offline. If this leads to a double booking, you will both be told.",
		Verb: "Release nights", Keep: "Go back", Destructive: true,
	}, func() {
		s.desk.Act(bookings.ReleaseBooking{Booking: s.b.Booking}, "The nights are available again.", nil)
	})
}

// cancel asks who cancels, where the user may speak for both sides, and why.
func (s *screen) cancel() {
	choose, why := reasonField("Reason", whoSeesReason, guestReasons)
	side := s.b.Side
	outcome := xwidget.NewText(xwidget.Body, s.cancelling(side))
	explainSafety := s.explainSafety(choose, why, func() core.Side {
		if side == core.SideHost {
			return core.SideGuest
		}
		return core.SideHost
	})
	explain := func() {
		if !s.b.Fold.ArrivalOverdue(s.today()) {
			outcome.SetContent(s.cancelling(side))
		}
		explainSafety()
	}
	choose.OnChanged = func(xwidget.Option) { explain() }
	who := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: core.SideGuest.String(), Label: "The guest or their lead", Note: s.orgs.Name(s.b.GuestOrg)},
		{Value: core.SideHost.String(), Label: "The host", Note: s.host()},
	}, func(o xwidget.Option) {
		side = core.SideGuest
		if o.Value == core.SideHost.String() {
			side = core.SideHost
		}
		choose.SetOptions(reasonOptions(reasonsOf(side)))
		explain()
	})
	who.SetValue(side.String())
	choose.SetOptions(reasonOptions(reasonsOf(side)))
	body := []fyne.CanvasObject{outcome}
	if host, guest := s.sides(); host && guest {
		body = append(body, xwidget.NewField("Who is cancelling?", "", who))
	}
	form := ui.ActForm{
		Title: "Cancel this booking?", Verb: "Cancel booking", Destructive: true, Cancel: "Go back", Toast: "The booking has been cancelled.",
		Content: append(body, why),
		Example: bookings.CancelBooking{Booking: s.b.Booking},
		Command: func() command.Command {
			return bookings.CancelBooking{Booking: s.b.Booking, Side: side, Reason: reasonIn(choose, why)}
		},
	}
	if s.b.Fold.ArrivalOverdue(s.today()) {
		form.Verb = "End booking"
		outcome.SetContent(s.withDeposit("If they never moved in, the booking will be cancelled."))
		form.Done = s.askHowItEnds
	}
	form.Show(s.desk)
}

// askHowItEnds follows a cancellation that only recorded the arrival, which leaves the stay running.
func (s *screen) askHowItEnds(command.Receipt) {
	ui.LoadOrFail(s.desk, new(ui.Latest), s.read, func(b pageData) {
		if b.State != core.StateArrived || b.Clearance.Stopped { // a stop has its own task, and the host must not hear
			return
		}
		s.choose("When does the stay end?", "The room and its rent continue until "+b.Dates.To.Long()+", unless you record when "+s.guest()+
			" leaves. The host will see this.",
			option{"They have left", s.left}, option{"Change leaving date", s.change})
	})
}

func reasonsOf(side core.Side) []core.Reason {
	if side == core.SideHost {
		return hostReasons
	}
	return guestReasons
}

// withDeposit is for words about the end of the booking.
func (s *screen) withDeposit(text string) string {
	return strings.TrimSpace(text + " " + s.b.pay.DepositOnEnding(&s.b.BookingDetail))
}

const blocksNights = "These nights will be blocked in the room’s calendar, so that nobody is offered them."

// cancelling says what a cancellation by one side means.
func (s *screen) cancelling(by core.Side) string {
	text := "The nights will become available for other guests."
	holdsNights := s.b.State != core.StateConflict
	if by == core.SideHost && holdsNights && !bookings.ReturnsNights(&s.b.room.Room, &s.b.Fold) {
		text = blocksNights + " Open the room to unblock them, or to pause the listing if it will take no more guests."
	}
	text = s.withDeposit(text)
	if n := int(s.b.Dates.From - s.today()); n < 0 || n > 14 || s.b.Clearance.Stopped {
		return text
	}
	text = fmt.Sprintf("The stay starts %s. %s", standing.Day(s.today(), s.b.Dates.From), text)
	if by == s.b.Side { // otherwise the user is passing on what the other side has told them
		text += " " + s.phoneToo()
	}
	return text
}
