package booking

import (
	"cmp"
	"context"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

const changeLabel = "Change"

// correctionForm asks what is wrong or has changed, and shows the nights and money before and after.
type correctionForm struct {
	*screen
	choice          *xwidget.Select
	wrong           *xwidget.Field
	agreed, readOut *xwidget.CheckBox
	parts           map[string]slipPart // by the label of their slip
	fields          []*xwidget.Field    // of all the parts
	inputs, outcome *fyne.Container
	call            *fyne.Container // what to tell the host, if it goes under the inputs

	previews  ui.Latest
	cautions  []string                // that outcome shows
	unchanged bookings.CorrectBooking // the last that would have saved nothing
	ends      core.Date               // before the change
	dismiss   func()
	next      command.Command // runs once the change is saved; may be nil
}

// change opens at the dates, which are what usually changes.
func (s *screen) change() { s.changeAt(datesSlip) }

// changeLeavingDate is change, with the cursor in the leaving date.
func (s *screen) changeLeavingDate() {
	if part, offered := s.changeAt(datesSlip).parts[datesSlip]; offered {
		dates := part.fields[0].Control.(*xwidget.DateRangeField)
		s.desk.Window().Canvas().Focus(dates.Leave.FocusTarget())
	}
}

// changeRent opens at the first of the slips about the rent.
func (s *screen) changeRent() {
	for _, slip := range s.slips() {
		if strings.HasPrefix(slip.label, rentSlip) {
			s.changeAt(slip.label)
			return
		}
	}
	s.changeAt("")
}

// changeAt starts with one slip chosen, if it is offered. If not, a lone slip is chosen.
func (s *screen) changeAt(first string) *correctionForm {
	slips := s.slips()
	f := s.newCorrection(slips)
	if len(slips) == 1 {
		first = slips[0].label
	}
	if _, offered := f.parts[first]; offered {
		f.choice.SetValue(first)
		f.chosen()
	}
	form := ui.ActForm{Title: "Change this booking", Verb: "Save change"}
	if first == datesSlip && s.can(core.ActPropose) {
		form.Example = bookings.ProposeChange{Booking: s.b.Booking, Dates: core.Range{From: s.b.Dates.From, To: s.b.Dates.To + 1}}
	}
	f.open(form)
	return f
}

func (s *screen) newCorrection(slips []slip) *correctionForm {
	f := &correctionForm{screen: s, parts: map[string]slipPart{}, inputs: xwidget.VBox(look.Space16), outcome: xwidget.VBox(look.Space8)}
	f.call = xwidget.VBox(look.Space8)
	var options []xwidget.Option
	for _, slip := range slips {
		f.parts[slip.label] = slip.build(f)
		options = append(options, xwidget.Option{Value: slip.label, Label: slip.label})
		f.fields = append(f.fields, f.parts[slip.label].fields...)
	}
	f.ends = cmp.Or(s.b.LeftOn, s.b.Dates.To)
	f.choice = f.withEndings(options)
	f.wrong = xwidget.NewField("What do you want to change?", "", f.choice)
	f.agreed = xwidget.NewCheckBox("The host has already agreed to this", func(bool) { f.preview() })
	f.readOut = xwidget.NewCheckBox("I have read this to the host", nil)
	return f
}

func (f *correctionForm) open(form ui.ActForm) {
	questions := xwidget.VBox(look.Space16, f.wrong.WithKey("slip"), f.inputs, f.call)
	form.Content, form.Fields = []fyne.CanvasObject{xwidget.Columns(2, 400, look.Space24, questions, f.outcome)}, f.fields
	form.Box = xwidget.WideBox(look.Space16)
	form.Cancel, form.Command, form.Done = "Cancel", f.command, f.saved
	f.dismiss = form.ShowClosable(f.desk)
	if dialog, ok := f.desk.Window().Canvas().Overlays().Top().(*xwidget.Dialog); ok {
		dialog.Grows = true // or the outcome would move the tick box from under the pointer
		dialog.Refresh()
	}
}

// saved says what is still to happen, and opens the booking that has taken this one's place, if there is one.
func (f *correctionForm) saved(command.Receipt) {
	if f.next != nil {
		f.desk.Act(f.next, "", nil)
	}
	if f.readOut.Checked {
		bookcall.RecordTerms(f.desk, f.data, f.id, 0, func() {})
	}
	ui.Load(f.desk.Work(), &f.previews, func(ctx context.Context) (bookings.BookingDetail, error) {
		return f.data.BookingDetail(ctx, f.id)
	}, func(d bookings.BookingDetail, _ error) {
		if next := d.Fold.Corrected.ReinstatedAs; !next.IsZero() {
			f.desk.Go(ui.ToID(ui.PageBooking, next))
		}
		toast := "Your change has been saved."
		if d.HasChange {
			toast += " The proposed change is waiting for an answer."
		} else if d.Fold.AwaitsCalendar() {
			toast += " The booking will be updated when the computer that manages the room’s calendar connects."
		}
		f.desk.Toast(toast, nil)
	})
	if f.choice.Value() == datesSlip {
		f.askWhereNext(f.ends)
	}
}

func (f *correctionForm) chosen() {
	part := f.parts[f.choice.Value()]
	f.agreed.SetChecked(false) // the host agreed to something else
	f.inputs.Objects = []fyne.CanvasObject{part.content}
	switch {
	case !part.needsHost || !f.b.mayAgree:
	case f.changesAlone():
		f.agreed.SetChecked(true)
		f.inputs.Add(paragraph(phonecall.OwnRoomChanges))
	default:
		f.inputs.Add(f.agreed)
	}
	f.preview()
}

// read returns the correction so far. With mark, it sets an error on a field that is not ready.
func (f *correctionForm) read(mark bool) (bookings.CorrectBooking, bool) {
	part, chosen := f.parts[f.choice.Value()]
	c := bookings.CorrectBooking{Booking: f.b.Booking, Agreed: part.needsHost && f.agreed.Checked}
	ready := chosen && part.fill(&c, mark)
	return c, ready
}

func (f *correctionForm) command() command.Command {
	c, ready := f.read(true)
	switch {
	case f.choice.Value() == "":
		f.wrong.SetError("Select what you want to change.")
	case ready && f.unchanged == c:
		f.wrong.SetError("You have not changed anything. Enter the new details.")
	case ready:
		f.next = f.extraNights(c)
		return caution.Shown(c, f.cautions...)
	}
	return nil
}

func (f *correctionForm) preview() {
	c, ready := f.read(false)
	f.readOut.SetChecked(false) // the figures are about to change
	pay := f.b.pay
	ui.Load(f.desk.Work(), &f.previews, func(ctx context.Context) (*phonecall.CorrectionPreview, error) {
		if !ready {
			return nil, nil
		}
		p, err := phonecall.PreviewAssumingArrival(ctx, f.data, c, pay)
		return &p, err
	}, func(p *phonecall.CorrectionPreview, err error) {
		f.outcome.Objects, f.call.Objects, f.cautions = nil, nil, nil
		switch {
		case err != nil:
			f.outcome.Add(xwidget.NewLiveText(xwidget.Strong, core.Sentence(err)))
		case p != nil:
			f.showOutcome(c, *p)
		}
		ui.RefreshDialog(f.desk)
	})
}

func (f *correctionForm) showOutcome(c bookings.CorrectBooking, p phonecall.CorrectionPreview) {
	if !p.Changes {
		f.unchanged = c
	}
	f.cautions = p.Cautions
	for _, warning := range p.Cautions {
		f.outcome.Add(xwidget.NewInsetText(warning))
	}
	if c.HasLeft {
		f.outcome.Add(paragraph("This records that " + f.guest() + " left on " + c.Dates.To.Long() + ". " +
			"The host will see this, so only save it once they have left safely."))
	}
	for _, note := range p.Notes {
		f.outcome.Add(paragraph(note))
	}
	f.outcome.Add(beforeAndAfter(p))
	if shares := p.NewShares(); c.Agreed && shares != nil && !f.changesAlone() && !c.Reinstate {
		column := f.call            // refunds can fill the other one
		if f.b.ArrivedOn.IsZero() { // the question about moving in can fill this one
			column = f.outcome
		}
		column.Add(bookcall.Script(notice.Script{Opening: "Say: “" + payment.AmendAgreement + "”", Rows: shares}))
		column.Add(f.readOut)
	}
}

// beforeAndAfter lists what would change, and is hidden if nothing would.
func beforeAndAfter(p phonecall.CorrectionPreview) fyne.CanvasObject {
	table := xwidget.VBox(0)
	line := func(label string, before, after fyne.CanvasObject) {
		table.Add(xwidget.TopRow(0, rowLabel(label), xwidget.Grow(xwidget.Columns(2, 90, look.Space8, before, after))))
	}
	line("", xwidget.NewText(xwidget.Caption, "Before"), xwidget.NewText(xwidget.Caption, "After"))
	for _, row := range p.Rows() {
		if row.After != row.Before {
			line(row.Label, xwidget.InColumn("Before", xwidget.NewText(xwidget.Body, row.Before)),
				xwidget.InColumn("After", xwidget.NewText(xwidget.Strong, row.After)))
		}
	}
	table.Hidden = len(table.Objects) == 1
	return table
}

// readCorrections finds out whether the booking has been reinstated, and whether the user can record the host's agreement.
func (s *screen) readCorrections(ctx context.Context, b *pageData) error {
	if id := b.Fold.Corrected.ReinstatedAs; !id.IsZero() {
		next, err := s.data.BookingDetail(ctx, id)
		b.reinstated = err == nil && (next.State.Open() || next.Agreed())
	}
	if b.Side != core.SideGuest {
		return nil
	}
	return s.data.WithView(ctx, func(v command.View) error {
		room := core.Room{Facts: b.room.Facts}
		forHost, _ := room.Sides(v.System(), &b.Fold, v.Actor(), core.DateOf(v.Now()))
		inPerson, err := members.AnswersInPerson(v, room.Facts.Host)
		b.mayAgree = forHost && !inPerson
		return err
	})
}

// rowLabel returns a fixed-width label, so that the values align.
func rowLabel(text string) fyne.CanvasObject {
	return container.NewGridWrap(fyne.NewSize(124, 22), xwidget.NewLine(xwidget.Muted, text))
}
