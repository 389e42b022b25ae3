package booking

import (
	"context"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/internal/bookcall"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/correction"
	"settle.example/settle/internal/feature/ownroom"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

const (
	changeLabel  = "Change or extend"
	correctLabel = "Correct this booking"
)

// correctionForm asks what is wrong or has changed, and shows the nights and money before and after.
type correctionForm struct {
	*screen
	choice          *xwidget.RadioGroup
	wrong           *xwidget.Field
	agreed, readOut *xwidget.CheckBox
	parts           map[string]slipPart // by the label of their slip
	fields          []*xwidget.Field    // of all the parts
	inputs, outcome *fyne.Container

	previews  ui.Latest
	cautions  []string                   // that outcome shows
	unchanged marketplace.CorrectBooking // the last that would have saved nothing
	next      marketplace.Command        // runs once the change is saved; may be nil
}

// change opens at the dates, which are what usually changes.
func (s *screen) change() {
	f := s.newCorrection("What do you want to change?", []slip{{datesSlip, (*correctionForm).dates}, {"The rent", (*correctionForm).newRent}})
	f.choose(datesSlip)
	longer := marketplace.ProposeChange{Booking: s.b.Booking, Dates: marketplace.Range{From: s.b.Dates.From, To: s.b.Dates.To + 1}}
	f.open(ui.ActForm{Title: changeLabel, Verb: "Save change", Example: longer})
}

func (s *screen) correct(slips []slip) {
	f := s.newCorrection("What is wrong?", slips)
	if len(slips) < len(s.slips()) {
		f.wrong.Hint = "For the dates, use “" + changeLabel + "”."
	}
	if len(slips) == 1 {
		f.choose(slips[0].label)
	}
	f.open(ui.ActForm{Title: correctLabel, Verb: "Save correction"})
}

func (s *screen) newCorrection(question string, slips []slip) *correctionForm {
	f := &correctionForm{screen: s, parts: map[string]slipPart{}, inputs: xwidget.VBox(look.Space16), outcome: xwidget.VBox(look.Space4)}
	var options []xwidget.Option
	for _, slip := range slips {
		f.parts[slip.label] = slip.build(f)
		options = append(options, xwidget.Option{Value: slip.label, Label: slip.label})
		f.fields = append(f.fields, f.parts[slip.label].fields...)
	}
	f.choice = xwidget.NewRadioGroup(options, func(xwidget.Option) { f.chosen() })
	f.wrong = xwidget.NewField(question, "", f.choice)
	f.agreed = xwidget.NewCheckBox("The host has already agreed to this", func(bool) { f.preview() })
	f.readOut = xwidget.NewCheckBox("I have read this to the host", nil)
	return f
}

func (f *correctionForm) choose(label string) {
	f.choice.SetValue(label)
	f.chosen()
}

func (f *correctionForm) open(form ui.ActForm) {
	form.Content, form.Fields = []fyne.CanvasObject{f.wrong.WithKey("slip"), f.inputs, f.outcome}, f.fields
	form.Cancel, form.Command, form.Done = "Cancel", f.command, f.saved
	form.Show(f.desk)
	if dialog, ok := f.desk.Window().Canvas().Overlays().Top().(*xwidget.Dialog); ok {
		dialog.Grows = true // or the outcome would move the tick box from under the pointer
		dialog.Refresh()
	}
}

// saved says what is still to happen, and opens the booking that has taken this one's place, if there is one.
func (f *correctionForm) saved(marketplace.Receipt) {
	if f.next != nil {
		f.desk.Act(f.next, "", nil)
	}
	if source, ok := f.data.(notice.Source); ok && f.readOut.Checked {
		bookcall.RecordTerms(f.desk, source, f.id, 0, func() {})
	}
	ui.Load(f.desk.Work(), &f.previews, func(ctx context.Context) (marketplace.BookingDetail, error) {
		return f.data.BookingDetail(ctx, f.id)
	}, func(d marketplace.BookingDetail, _ error) {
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
}

func (f *correctionForm) chosen() {
	part := f.parts[f.choice.Value()]
	f.agreed.SetChecked(false) // the host agreed to something else
	f.inputs.Objects = []fyne.CanvasObject{part.content}
	switch {
	case !part.needsHost || !f.b.mayAgree:
	case f.changesAlone():
		f.agreed.SetChecked(true)
		f.inputs.Add(paragraph(ownroom.Changes))
	default:
		f.inputs.Add(f.agreed)
	}
	f.preview()
}

// read returns the correction so far. With mark, it sets an error on a field that is not ready.
func (f *correctionForm) read(mark bool) (marketplace.CorrectBooking, bool) {
	part, chosen := f.parts[f.choice.Value()]
	c := marketplace.CorrectBooking{Booking: f.b.Booking, Agreed: part.needsHost && f.agreed.Checked}
	ready := chosen && part.fill(&c, mark)
	return c, ready
}

func (f *correctionForm) command() marketplace.Command {
	c, ready := f.read(true)
	switch {
	case f.choice.Value() == "":
		f.wrong.SetError("Select what is wrong.")
	case ready && f.unchanged == c:
		f.wrong.SetError("You have not changed anything. Enter the new details.")
	case ready:
		f.next = f.extraNights(c)
		return caution.Shown(c, f.cautions...)
	}
	return nil
}

func (f *correctionForm) preview() {
	source, canPreview := f.data.(caution.Source)
	c, ready := f.read(false)
	f.readOut.SetChecked(false) // the figures are about to change
	pay := f.b.pay
	ui.Load(f.desk.Work(), &f.previews, func(ctx context.Context) (*correction.Preview, error) {
		if !ready || !canPreview {
			return nil, nil
		}
		p, err := correction.LoadAssumingArrival(ctx, source, c, pay)
		return &p, err
	}, func(p *correction.Preview, err error) {
		f.outcome.Objects, f.cautions = nil, nil
		switch {
		case err != nil:
			f.outcome.Add(xwidget.NewLiveText(xwidget.Strong, marketplace.Sentence(err)))
		case p != nil:
			f.showOutcome(c, *p)
		}
		if dialog := f.desk.Window().Canvas().Overlays().Top(); dialog != nil {
			dialog.Refresh()
		}
	})
}

func (f *correctionForm) showOutcome(c marketplace.CorrectBooking, p correction.Preview) {
	if !p.Changes {
		f.unchanged = c
	}
	f.cautions = p.Cautions
	for _, warning := range p.Cautions {
		f.outcome.Add(xwidget.NewInsetText(warning))
	}
	shares := p.NewShares()
	readsOut := c.Agreed && shares != nil && !f.changesAlone() && !c.Reinstate
	if c.Reinstate || readsOut { // a small screen must not cut off a recorded arrival, or the guest's new share
		for _, note := range p.Notes {
			f.outcome.Add(paragraph(note))
		}
		p.Notes = nil
	}
	if readsOut {
		f.outcome.Add(bookcall.Script(notice.Script{Opening: "Say: “" + payment.AmendAgreement + "”", Rows: shares}))
		f.outcome.Add(f.readOut)
	}
	caption := func(text string) fyne.CanvasObject { return xwidget.NewText(xwidget.Caption, text) }
	line := func(label string, before, after fyne.CanvasObject) {
		f.outcome.Add(xwidget.TopRow(0, rowLabel(label), xwidget.Grow(xwidget.Columns(2, 90, look.Space8, before, after))))
	}
	f.outcome.Add(xwidget.NewRule())
	line("", caption("Before"), caption("After"))
	for _, row := range p.Rows() {
		after := xwidget.NewText(xwidget.Strong, row.After)
		if row.After == row.Before {
			after = xwidget.NewText(xwidget.Muted, "No change")
		}
		line(row.Label, xwidget.InColumn("Before", xwidget.NewText(xwidget.Body, row.Before)), xwidget.InColumn("After", after))
	}
	for _, note := range p.Notes {
		f.outcome.Add(xwidget.NewText(xwidget.Muted, note))
	}
}

// readCorrections finds out whether the booking has been reinstated, and whether the user can record the host's agreement.
func (s *screen) readCorrections(ctx context.Context, b *pageData) error {
	if id := b.Fold.Corrected.ReinstatedAs; !id.IsZero() {
		next, err := s.data.BookingDetail(ctx, id)
		b.reinstated = err == nil && (next.State.Open() || next.Agreed())
	}
	source, ok := s.data.(caution.Source)
	if !ok || b.Side != marketplace.SideGuest {
		return nil
	}
	return source.WithView(ctx, func(v marketplace.View) error {
		room := marketplace.Room{Facts: b.room.Facts}
		forHost, _ := room.Sides(v.System(), &b.Fold, v.Actor(), marketplace.DateOf(v.Now()))
		inPerson, err := marketplace.AnswersInPerson(v, room.Facts.Host)
		b.mayAgree = forHost && !inPerson
		return err
	})
}

// rowLabel returns a fixed-width label, so that the values align.
func rowLabel(text string) fyne.CanvasObject {
	return container.NewGridWrap(fyne.NewSize(124, 22), xwidget.NewLine(xwidget.Muted, text))
}
