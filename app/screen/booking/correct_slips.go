package booking

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// slip is one answer to "What do you want to change?".
type slip struct {
	label string
	build func(*correctionForm) slipPart
}

// slipPart is the questions for one slip.
type slipPart struct {
	content   fyne.CanvasObject
	fields    []*xwidget.Field
	needsHost bool // they agree, or are told
	fill      func(c *bookings.CorrectBooking, mark bool) (ready bool)
}

const datesSlip, rentSlip = "The dates", "The rent"

// slips returns what this user can change or correct.
func (s *screen) slips() (all []slip) {
	host, guest := s.sides()
	offer := func(possible bool, label string, build func(*correctionForm) slipPart) {
		if possible && (host || guest) {
			all = append(all, slip{label, build})
		}
	}
	b, notLeft := &s.b, "The guest has not left"
	if b.Fold.Corrected.Removed && b.ArrivedOn == b.LeftOn {
		notLeft = "It was removed by mistake"
	}
	counts := b.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived) || b.ArrivedOn != b.LeftOn
	proposes := s.can(core.ActPropose)
	offer(proposes || counts || !b.ArrivedOn.IsZero(), datesSlip, (*correctionForm).dates)
	if proposes && s.newRentFrom() > cmp.Or(b.ArrivedOn, b.Dates.From) {
		from := "tonight"
		if s.newRentFrom() < s.today() {
			from = "the last night"
		}
		offer(true, rentSlip+", from "+from, (*correctionForm).newRent)
		offer(true, rentSlip+", from the start of the stay", (*correctionForm).rent)
	} else {
		offer(proposes || counts, rentSlip, (*correctionForm).rent)
	}
	offer(counts && b.pay.MayChange, "Who pays", (*correctionForm).payer)
	offer(s.can(core.ActUndoArrived), "The guest has not arrived yet", (*correctionForm).notArrived)
	offer(s.can(core.ActUndoLeft), notLeft, (*correctionForm).reopen)
	offer(s.can(core.ActUndoNoShow), "The guest has arrived or is still coming", (*correctionForm).reopen)
	offer(guest && b.Fold.IsCalledOff(), "It was "+b.State.String()+" by mistake", (*correctionForm).reinstate)
	offer(guest && counts, "This stay was entered by mistake", (*correctionForm).mistake)
	return all
}

// endings returns the ways in which this user can end the stay. Each has its own dialog.
func (s *screen) endings() (all []option) {
	offer := func(possible bool, label string, open func()) {
		if possible {
			all = append(all, option{label, open})
		}
	}
	offer(s.can(core.ActLeft) && !s.repeats(core.ActLeft), "The guest has left", s.left)
	offer(s.can(core.ActCancel), "Cancel the booking", s.cancel)
	offer(s.can(core.ActMove), "Move to another room", s.move)
	offer(s.b.State.In(agreed...) && s.mayRecordHotel(), "Move to a hotel or family", s.recordHotel)
	return all
}

// withEndings returns the list of what to change, with the endings after its first choice.
func (f *correctionForm) withEndings(options []xwidget.Option) *xwidget.Select {
	opens := map[string]func(){}
	for i, ending := range f.endings() {
		opens[ending.label] = ending.next
		options = slices.Insert(options, 1+i, xwidget.Option{Value: ending.label, Label: ending.label})
	}
	return xwidget.NewSelect("Select", options, func(o xwidget.Option) {
		if open, isEnding := opens[o.Value]; isEnding {
			f.dismiss()
			open()
			return
		}
		f.chosen()
	})
}

func (f *correctionForm) nightsField() (*xwidget.Field, func(*bookings.CorrectBooking, bool) bool) {
	input := xwidget.NewDateRangeField(nil)
	input.SetNow(f.desk.Now)
	agreed, _ := f.b.Fold.Agreed()
	if f.newDates.Valid() {
		agreed = f.newDates
	}
	input.SetValue(cmp.Or(f.b.ArrivedOn, agreed.From).Time(), cmp.Or(f.b.LeftOn, agreed.To).Time())
	input.OnRange = func(time.Time, time.Time) { f.preview() }
	nights := xwidget.NewField("Nights", "", input)
	return nights, func(c *bookings.CorrectBooking, mark bool) bool {
		from, to, err := input.Value()
		c.Dates = core.Range{From: ui.DateOf(from), To: ui.DateOf(to)}
		return err == nil || mark && nights.Check(err)
	}
}

func (f *correctionForm) dates() slipPart {
	nights, fill := f.nightsField()
	choose, why := reasonField("Why did they leave early?", whoSeesReason, leaveReasons)
	f.explainSafety(choose, why, func() core.Side { return core.SideHost })
	was := f.b.Fold.Reason
	if slices.Contains(leaveReasons, was) {
		choose.SetValue(was.String())
	}
	why.Hidden = f.b.LeftOn.IsZero() || f.b.LeftOn >= f.b.Dates.To
	return slipPart{
		content: xwidget.VBox(look.Space16, nights, why), fields: []*xwidget.Field{nights.WithKey("dates")}, needsHost: true,
		fill: func(c *bookings.CorrectBooking, mark bool) bool {
			if reason, err := core.ParseReason(choose.Value()); err == nil && reason != was && !why.Hidden {
				c.Reason = &reason
			}
			ready := fill(c, mark)
			c.HasLeft = ready && f.isDeparture(c.Dates.To)
			agreed, _ := f.b.Fold.Agreed()
			if f.b.ArrivedOn.IsZero() && c.Dates.From == agreed.From { // or it would overwrite an arrival that this dialog records
				c.Dates.From = 0
			}
			return ready
		},
	}
}

// isDeparture reports whether a leaving date means that the guest has gone. The booked date does not, as the form starts with it.
func (s *screen) isDeparture(leaving core.Date) bool {
	agreed, _ := s.b.Fold.Agreed()
	isStaying := s.b.State == core.StateArrived
	isBooked := leaving == agreed.To || leaving == s.b.Dates.To
	return isStaying && !isBooked && !leaving.IsZero() && leaving <= s.today()
}

func (f *correctionForm) rent() slipPart { return f.rentQuestions("Weekly rent", 0) }

// newRent starts tonight, so that the nights already slept keep their rent.
func (f *correctionForm) newRent() slipPart {
	return f.rentQuestions("New rent", f.newRentFrom())
}

func (s *screen) newRentFrom() core.Date { return min(s.today(), s.b.Dates.To-1) }

func (f *correctionForm) rentQuestions(label string, notBefore core.Date) slipPart {
	amount, day := xwidget.NewMoneyField("a week"), xwidget.NewDateField(nil)
	_, week := f.b.Fold.Agreed()
	amount.SetPence(int64(week))
	day.Now = f.desk.Now
	day.Min, day.Max = cmp.Or(f.b.ArrivedOn, f.b.Dates.From).Time(), (cmp.Or(f.b.LeftOn, f.b.Dates.To) - 1).Time()
	day.SetValue(max(ui.DateOf(day.Min), notBefore).Time())
	amount.OnChanged, day.OnDate = func(string) { f.preview() }, func(time.Time) { f.preview() }
	rent, from := xwidget.NewField(label, "", amount), xwidget.NewField("From the night of", "", day)
	return slipPart{
		content: xwidget.Columns(2, 200, look.Space16, rent, from), fields: []*xwidget.Field{rent.WithKey("rent"), from.WithKey("from")}, needsHost: true,
		fill: func(c *bookings.CorrectBooking, mark bool) bool {
			pence, badRent := amount.Pence()
			if badRent == nil && pence == 0 {
				badRent = core.Errorf(core.Invalid, "The rent cannot be £0. If the host has waived it, enter £0.01.")
			}
			night, badDay := day.Value()
			if mark {
				rent.Check(badRent)
				from.Check(badDay)
			}
			c.Week, c.From = core.Pence(pence), ui.DateOf(night)
			return badRent == nil && badDay == nil
		},
	}
}

func (f *correctionForm) payer() slipPart {
	questions, read := forms.WhoPaysQuestions(f.b.pay, f.preview)
	return slipPart{content: questions, fill: func(c *bookings.CorrectBooking, mark bool) bool {
		c.Pays = read(mark)
		return c.Pays != nil
	}}
}

// explained is the part for a slip that needs no more answers.
func explained(text string, set func(*bookings.CorrectBooking)) slipPart {
	return slipPart{content: paragraph(text), fill: func(c *bookings.CorrectBooking, _ bool) bool {
		set(c)
		return true
	}}
}

func (*correctionForm) notArrived() slipPart {
	return explained("The booking will go back to confirmed, and its nights will still be held. "+
		"No nights will be counted until you record the arrival again.", func(c *bookings.CorrectBooking) { c.NotArrived = true })
}

func (f *correctionForm) reopen() slipPart {
	return explained("The booking will continue until "+f.b.Dates.To.Long()+", as long as its nights are still available.",
		func(c *bookings.CorrectBooking) { c.Reinstate = true })
}

func (f *correctionForm) reinstate() slipPart {
	nights, fill := f.nightsField()
	text := paragraph("Settle will book the room again, with the same rent, deposit and payment terms.")
	return slipPart{
		content: xwidget.VBox(look.Space16, text, nights), fields: []*xwidget.Field{nights.WithKey("dates")}, needsHost: true,
		fill: func(c *bookings.CorrectBooking, mark bool) bool {
			c.Reinstate = true
			return fill(c, mark)
		},
	}
}

func (f *correctionForm) mistake() slipPart {
	part := explained("Its nights and rent will no longer count. Its history and any incident will be kept.",
		func(c *bookings.CorrectBooking) { c.Mistake = true })
	part.needsHost = !f.b.ArrivedOn.IsZero() // before that, it is a cancellation
	return part
}
