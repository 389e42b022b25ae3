package payments

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// questions is what an export asks about a month.
type questions struct {
	month      *payment.Month
	absent     []asplanned.Absent
	unrecorded []asplanned.Rent
	undecided  string // a warning about other stays
}

func (s *screen) readQuestions(then func(questions)) {
	q := questions{month: s.got.month}
	read := func(ctx context.Context) (_ questions, err error) {
		if q.undecided, err = asplanned.UndecidedWarning(ctx, s.data); err != nil {
			return q, err
		}
		if q.absent, err = asplanned.CheckOngoing(ctx, s.data, q.month); err != nil {
			return q, err
		}
		q.unrecorded, err = asplanned.CheckRent(ctx, s.data, q.month.Additions)
		return q, err
	}
	ui.LoadOrFail(s.desk, &s.checking, read, then)
}

// stayCheck is the list of stays that an export asks about, with its total.
type stayCheck struct {
	*screen
	questions
	chosen  map[core.ID]bool // the ticks that the user has changed
	dismiss func()

	asBooked []core.PaidAsBooked // the answers so far
	problem  string              // shown once

	total, deducted, toRecover *xwidget.Text
	deduction, recovery, list  *fyne.Container
}

func (s *screen) askAboutStays(q questions) {
	c := &stayCheck{screen: s, chosen: map[core.ID]bool{}, list: xwidget.VBox(0)}
	c.show(q)
	s.recheck = func() { s.readQuestions(c.show) }
	format := xwidget.NewSelect("", formats, nil)
	format.SetValue("xlsx")
	form := xwidget.WideBox(look.Space8)
	form.Objects = append(s.exportWarnings(q.month, false, q.undecided),
		xwidget.NewText(xwidget.Muted, "Settle will ask finance to pay for these nights, and record the list as sent."),
		xwidget.Inset(0, look.Space16, look.Space8, 0, c.list),
		xwidget.NewField("Format", formatHint, format))
	c.dismiss = s.desk.Dialog("Check "+q.month.Days.From.Time().Format("January")+"’s stays", form,
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary},
		ui.Verb{Text: "Export for finance", Kind: xwidget.Primary, Do: func() bool {
			return c.exportIfAnswered(format.Value())
		}})
}

func (c *stayCheck) exportIfAnswered(format string) bool {
	var chosen []core.PaidAsBooked
	for _, stay := range c.absent {
		if c.awaitsAnswer(stay) {
			c.problem = "Before you export, select “" + stay.Way.Label + "” or “Pay as booked” for " + stay.Guest + "."
			c.show(c.questions)
			return false
		}
		if stay.IsEmpty() {
			chosen = append(chosen, stay.AsBooked())
		}
	}
	bookings, _ := c.ticked()
	then, record := c.month.PayingAsBooked(chosen).AsPlanned(bookings)
	c.recheck = nil
	// A colleague's list may have arrived while the dialog was open.
	c.askAboutFirstList(then, func() { c.save(then, record, fileName(c.month), format, false) })
	return true
}

// awaitsAnswer is true again if the empty nights have changed since the user answered.
func (c *stayCheck) awaitsAnswer(stay asplanned.Absent) bool {
	return stay.IsEmpty() && !slices.Contains(c.asBooked, stay.AsBooked())
}

// show runs again after each change, because a stay can be corrected without closing the dialog.
func (c *stayCheck) show(q questions) {
	c.questions, c.list.Objects = q, nil
	if c.problem != "" {
		c.list.Add(xwidget.Inset(0, 0, look.Space8, 0, xwidget.NewBanner(xwidget.BannerError, "", c.problem)))
		c.problem = ""
	}
	others, otherStays := c.month.Balances().Total().ToPay, staysToPay(c.month)
	for _, stay := range c.absent {
		c.addAbsent(stay)
		others -= stay.Owed
		if stay.Owed > 0 {
			otherStays--
		}
	}
	if len(c.unrecorded) > 0 {
		c.addRow(xwidget.VBox(0, xwidget.NewText(xwidget.Strong, "Did these guests move in?"),
			xwidget.NewText(xwidget.Muted, "Exporting records that the ticked guests arrived. The others stay off this list.")))
	}
	// The doubtful ones come first, so that a long list cannot hide them.
	for _, doubtful := range []bool{true, false} {
		for _, stay := range c.unrecorded {
			if doubtful == (stay.Doubt != "") {
				c.addUnrecorded(stay)
			}
		}
	}
	if otherStays > 0 || others != 0 {
		c.addSum(xwidget.Body, plural.Of(otherStays, "other stay"), xwidget.NewLine(xwidget.Body, others.String()))
	}
	c.deducted, c.total = xwidget.NewLine(xwidget.Body, ""), xwidget.NewLine(xwidget.Strong, "")
	c.deduction = c.addSum(xwidget.Body, "Less rent that these hosts have already had", c.deducted)
	c.addSum(xwidget.Strong, "To pay for "+c.month.Name(), c.total)
	c.toRecover = xwidget.NewLine(xwidget.Strong, "")
	c.recovery = c.addSum(xwidget.Strong, "To recover", c.toRecover)
	c.addUp()
	if dialog := c.desk.Window().Canvas().Overlays().Top(); dialog != nil {
		dialog.Refresh()
	}
}

func staysToPay(m *payment.Month) int {
	var bookings []core.ID
	for _, s := range m.Stays() {
		if s.ToPay > 0 && !slices.Contains(bookings, s.Booking) {
			bookings = append(bookings, s.Booking)
		}
	}
	return len(bookings)
}

func doubtTag(doubt string) fyne.CanvasObject {
	return xwidget.NewTag(look.Warning, strings.TrimSuffix(doubt, "."))
}

func (c *stayCheck) addAbsent(stay asplanned.Absent) {
	dates := stay.Nights.From.DayAndMonth() + " to " + (stay.Nights.To - 1).DayAndMonth()
	if stay.Owed == 0 {
		dates += ", already exported"
	} else if stay.IsEmpty() {
		dates = "Check " + stay.EmptyNights()
	}
	nights := xwidget.NewLine(xwidget.Muted, dates)
	words := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, stay.Who()), xwidget.Flow(look.Space8, nights, doubtTag(stay.Doubt)))
	for _, more := range []string{stay.Word.Excerpt, stay.Caution()} {
		if more != "" {
			words.Add(xwidget.NewText(xwidget.Muted, more))
		}
	}
	buttons := xwidget.VBox(0)
	for _, way := range stay.Ways() {
		buttons.Add(ui.CompactButton(xwidget.Quiet, way.Label, func() { c.follow(way) }))
	}
	if c.awaitsAnswer(stay) {
		buttons.Add(ui.CompactButton(xwidget.Quiet, "Pay as booked", func() {
			c.asBooked = append(c.asBooked, stay.AsBooked())
			c.show(c.questions)
		}))
	} else if stay.IsEmpty() {
		buttons.Add(xwidget.Flow(0, xwidget.NewTag(look.Success, "Paid as booked")))
	}
	c.addRow(xwidget.Row(look.Space16, xwidget.Grow(words), buttons, xwidget.NewLine(xwidget.Body, stay.Owed.String())))
}

func (c *stayCheck) follow(way command.Way) {
	switch command := way.Do.(type) {
	case arrivals.TickStep:
		forms.OpenGuestCall(c.desk, c.data, command.Arrival, command.Step)
		return
	case bookings.CorrectBooking, payment.ViewBooking: // these open the booking's page
		c.dismiss()
	}
	ui.WayButton(c.desk, way).OnTapped()
}

func (c *stayCheck) addUnrecorded(stay asplanned.Rent) {
	box := xwidget.NewCheckBox(stay.Who(), func(ticked bool) {
		c.chosen[stay.Booking] = ticked
		c.addUp()
	})
	box.Checked, box.Hint = c.isTicked(stay), "From "+stay.FirstNight.DayAndMonth()
	if stay.FirstNight > stay.Dates.From {
		box.Hint += ", when they were due to arrive. Booked from " + stay.Dates.From.DayAndMonth()
	}
	if stay.Earlier > 0 {
		box.Hint += ". Includes " + stay.Earlier.String() + " missing from earlier lists"
	}
	words := xwidget.VBox(0, box)
	if stay.Doubt != "" {
		words.Add(xwidget.Inset(0, 0, look.Space8, look.Space40, xwidget.Flow(0, doubtTag(stay.Doubt))))
	}
	c.list.Objects = append(c.list.Objects, xwidget.NewRule(),
		xwidget.Row(look.Space16, xwidget.Grow(words), xwidget.NewLine(xwidget.Body, stay.Owed.String())))
}

func (c *stayCheck) addRow(line fyne.CanvasObject) *fyne.Container {
	row := xwidget.VBox(0, xwidget.NewRule(), xwidget.Inset(look.Space8, 0, look.Space8, 0, line))
	c.list.Objects = append(c.list.Objects, row)
	return row
}

func (c *stayCheck) addSum(style xwidget.TextStyle, label string, amount *xwidget.Text) *fyne.Container {
	return c.addRow(xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(style, label)), amount))
}

func (c *stayCheck) isTicked(stay asplanned.Rent) bool {
	if ticked, changed := c.chosen[stay.Booking]; changed {
		return ticked
	}
	return stay.Doubt == ""
}

func (c *stayCheck) ticked() (bookings []core.ID, owed core.Pence) {
	for _, stay := range c.unrecorded {
		if c.isTicked(stay) {
			bookings = append(bookings, stay.Booking)
			owed += stay.Owed
		}
	}
	return bookings, owed
}

// addUp takes the total from the list itself, which deducts any overpayment from the same host's rent.
func (c *stayCheck) addUp() {
	bookings, owed := c.ticked()
	then, _ := c.month.AsPlanned(bookings)
	sum := then.Balances().Total()
	deducted := sum.ToPay - c.month.Balances().Total().ToPay - owed
	c.deduction.Hidden = deducted == 0
	c.total.Content, c.deducted.Content = sum.ToPay.String(), deducted.String()
	c.recovery.Hidden, c.toRecover.Content = sum.ToRecover == 0, sum.ToRecover.String()
	c.list.Refresh()
}
