package bookcall

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/notice"
)

// datesCall tells a host of a landing that no longer fits, and settles the dates in the same call.
type datesCall struct {
	*call
	*phonecall.Dates
	chosen  phonecall.DatesChoice
	refused bool
}

// Dates returns [ui.Options.CallAboutDates].
func Dates(source Data) func(ui.Desk, core.ID, func()) {
	var latest ui.Latest // so that a second press opens no second call
	return func(desk ui.Desk, booking core.ID, otherwise func()) {
		now := core.InstantOf(desk.Now())
		read := func(ctx context.Context) (*phonecall.Dates, error) {
			return phonecall.AskDates(ctx, source, booking, now)
		}
		ui.Load(desk.Work(), &latest, read, func(d *phonecall.Dates, err error) {
			if err != nil || d == nil { // the other page reports any error
				otherwise()
				return
			}
			if d.Outdated != nil {
				askToWithdraw(desk, d.Outdated, func() { Dates(source)(desk, booking, otherwise) })
				return
			}
			c := &datesCall{call: newCall(desk, source, d.Host.Who()), Dates: d}
			c.page = ui.ToID(ui.PageBooking, booking)
			c.about = d.Host.Guest + ": now due on " + d.Host.Lands.Date().Long() + ", but booked from " + d.Host.Dates.From.Long() + "."
			c.show()
		})
	}
}

// askToWithdraw is for a flight that has changed again before the host has answered.
func askToWithdraw(desk ui.Desk, change *core.BookingChange, then func()) {
	desk.Ask(ui.Question{
		Title: "Withdraw the dates that you proposed?", Verb: "Withdraw change", Keep: "Leave it open",
		Body: "The host is still being asked about " + change.Facts.Dates.String() + ". The guest now arrives on a different day.",
	}, func() {
		desk.Act(bookings.AnswerChange{Booking: change.Facts.Booking, Change: change.ID}, "", func(command.Receipt) { then() })
	})
}

func (c *datesCall) show() {
	title := phoneTitle(c.Host)
	if !c.MayAnswer {
		title = "Ask " + c.who + " about the dates"
	}
	parts := []fyne.CanvasObject{c.heading()}
	if rent := c.Host.FirstNight.ForHost(); c.refused && rent != "" {
		parts = append(parts, xwidget.NewText(xwidget.Strong, "If you cannot agree on dates, say: “"+rent+"”"))
	}
	other := quiet("Other dates", func() { c.desk.Go(ui.ChangeDates(c.Host.ID, c.chosen.Nights)) })
	find := quiet("Find another room", func() { c.desk.Go(c.page.Set("do", "rehouse")) })
	if len(c.Choices) == 0 {
		find.Kind = xwidget.Primary
		parts = append(parts, xwidget.NewText(xwidget.Body, "This room is not available for the new dates. The booking has not changed."))
		c.present(title, xwidget.Foot(xwidget.ButtonRow(find, other, c.closeButton("Later")), c.nextDriver()), parts...)
		return
	}
	yes := xwidget.NewButton(xwidget.Primary, "They said yes", c.agree)
	no := xwidget.NewButton(xwidget.Secondary, SaidNo, c.refuse)
	missed := xwidget.NewButton(xwidget.Secondary, NoAnswer, c.missed)
	ask := quiet(EmailInstead, c.ask)
	if c.Host.UsesSettle {
		ask.Text = "Ask in Settle instead"
	}
	if !c.MayAnswer {
		yes.OnTapped, no.Hidden, missed.Hidden = c.ask, true, true
	}
	find.Hidden, ask.Hidden = !c.refused, !c.MayAnswer || !canEmail(c.Host) && !c.Host.UsesSettle
	buttons := xwidget.Foot(c.problem, c.otherWays("Later", ask, other, find), xwidget.ButtonRow(yes, no, missed), c.nextDriver())
	c.present(title, buttons, append(parts, c.choices(yes), c.script)...)
}

func (c *datesCall) choices(yes *xwidget.Button) fyne.CanvasObject {
	var options []xwidget.Option
	for _, choice := range c.Choices {
		options = append(options, xwidget.Option{Value: choice.Label, Label: choice.Label, Note: choice.Summary})
	}
	group := xwidget.NewRadioGroup(options, func(o xwidget.Option) {
		c.choose(c.Choices[slices.Index(options, o)], yes)
		refresh(c.desk, c.content)
	})
	group.SetValue(options[0].Value)
	c.choose(c.Choices[0], yes)
	return xwidget.Named("New dates", group)
}

func (c *datesCall) choose(choice phonecall.DatesChoice, yes *xwidget.Button) {
	c.chosen, c.shown = choice, choice.Warnings
	c.showScript(choice.Warnings, choice.Script)
	switch {
	case c.MayAnswer:
	case choice.Keeps:
		yes.SetText(choice.Label)
	default:
		yes.SetText("Ask the host")
	}
}

func (c *datesCall) nextDriver() fyne.CanvasObject {
	tell := quiet("Tell "+c.Driver+", the driver", func() { c.desk.Go(ui.VolunteerRequests().Set("text", c.Driver).Set("then", "back")) })
	next := xwidget.VBox(look.Space8, nextFor(givenName(c.Host.Guest, "the guest"), tell)...)
	next.Hidden = c.Driver == ""
	return next
}

func (c *datesCall) agree() {
	c.save(c.chosen.Yes, notSaved, func(command.Receipt) {
		c.close()
		RecordTerms(c.desk, c.source, c.Host.ID, c.Host.Lands, c.sayOutcome)
	})
}

// sayOutcome reads the booking, because another computer may have to check the nights.
func (c *datesCall) sayOutcome() {
	read := func(ctx context.Context) (bookings.BookingDetail, error) {
		return c.source.BookingDetail(ctx, c.Host.ID)
	}
	ui.LoadOrFail(c.desk, &c.latest, read, func(b bookings.BookingDetail) {
		words := "The booking is from " + b.Dates.String() + ", and " + c.who + " has been told."
		if b.Fold.AwaitsCalendar() {
			words = "Their answer has been saved. The dates will change when the computer that manages the room’s calendar connects."
		}
		c.desk.Toast(words, nil)
	})
}

// refuse changes no dates, but the host has now heard of the landing.
func (c *datesCall) refuse() {
	if c.busy {
		return
	}
	c.Choices = slices.DeleteFunc(c.Choices, func(choice phonecall.DatesChoice) bool { return choice.Label == c.chosen.Label })
	if !c.refused {
		RecordTerms(c.desk, c.source, c.Host.ID, c.Host.Lands, func() {})
	}
	if len(c.Choices) == 0 && c.Host.FirstNight.Undecided { // or the booking would look as if it only needed a call
		words := c.who + " said no to every choice of dates. Agree other dates, or find another room."
		c.desk.Act(diary.Add{About: c.Host.Sharers[0].Guest, Text: words, Due: core.DateOf(c.desk.Now())}, "", nil)
	}
	c.refused = true
	c.show()
}

func (c *datesCall) missed() {
	c.end("The dates have not changed. Home will remind you.")
	c.withNotice(c.Host.ID, func(n *notice.Notice) { c.desk.Act(n.NoAnswer(), "", nil) })
}

func (c *datesCall) ask() {
	c.save(c.chosen.Ask, notSaved, func(command.Receipt) {
		words := "The new dates have been proposed. The booking will not change until the host agrees."
		if c.chosen.Keeps {
			words = ui.DatesKept
		}
		c.end(words)
		if c.MayAnswer && !c.Host.UsesSettle {
			c.withNotice(c.Host.ID, c.writeEmail)
		}
	})
}

// RecordTerms saves [phonecall.ToldTerms]. If that fails, the host's call stays open.
func RecordTerms(desk ui.Desk, source notice.Source, booking core.ID, lands core.Instant, then func()) {
	now := core.InstantOf(desk.Now())
	read := func(ctx context.Context) (bookings.RecordNotices, error) {
		return phonecall.ToldTerms(ctx, source, booking, lands, now)
	}
	ui.LoadOrFail(desk, new(ui.Latest), read, func(told bookings.RecordNotices) {
		desk.Act(told, "", func(command.Receipt) { then() })
	})
}
