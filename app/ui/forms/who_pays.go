package forms

import (
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// The answers to "Who pays the rent?".
const (
	payUnset  = "unset"
	payGuest  = "guest"
	payNights = "nights"
	payUntil  = "until"
	payAll    = "all"
)

// termsForm asks who pays, until when and to whom.
type termsForm struct {
	payer, to, when *xwidget.Select
	nights          *xwidget.NumberField
	until           *xwidget.DateField
	fields          map[string]*xwidget.Field // by the name that a refusal gives
	guestPart, box  *fyne.Container
	warning         fyne.CanvasObject // follows the fields
}

func newTermsForm(t core.PaymentTerms, unset string, withUntil bool) *termsForm {
	f := &termsForm{nights: xwidget.NewNumberField(1, core.MaxPaidNights), until: xwidget.NewDateField(nil)}
	f.warning = &fyne.Container{Hidden: true}
	payers := []xwidget.Option{{Value: payGuest, Label: "The guest"}, {Value: payNights, Label: "The trust for a set number of nights, then the guest"}}
	if withUntil {
		payers = append(payers, xwidget.Option{Value: payUntil, Label: "The trust until a set date, then the guest"})
	}
	payers = append(payers, xwidget.Option{Value: payAll, Label: "The trust for the whole stay"}, xwidget.Option{Value: payUnset, Label: unset})
	f.payer = xwidget.NewSelect("", payers, func(xwidget.Option) { f.showParts() })
	f.to = xwidget.NewSelect("", []xwidget.Option{{Value: "host", Label: "The host"}, {Value: "trust", Label: "The trust", Note: "which then pays the host"}}, nil)
	var whens []xwidget.Option
	for _, w := range payment.Frequencies {
		whens = append(whens, xwidget.Option{Value: w.Code, Label: w.Label})
	}
	f.when = xwidget.NewSelect("", whens, nil)
	f.fields = map[string]*xwidget.Field{
		"payer":  xwidget.NewField("Who pays the rent?", "", f.payer).WithKey("payer"),
		"nights": xwidget.NewField("Number of nights the trust pays for", "", f.nights).WithKey("nights"),
		"until":  xwidget.NewField("Last night the trust pays for", "", f.until).WithKey("until"),
	}
	f.guestPart = xwidget.Columns(2, 200, look.Space16, xwidget.NewField("Who does the guest pay?", "", f.to), xwidget.NewField("When do they pay?", "", f.when))
	f.box = xwidget.VBox(look.Space16, f.fields["payer"], f.fields["nights"], f.fields["until"], f.guestPart)
	f.fill(t)
	return f
}

func (f *termsForm) fill(t core.PaymentTerms) {
	f.to.SetValue(map[bool]string{false: "host", true: "trust"}[t.ViaTrust])
	f.when.SetValue(payment.Frequencies[t.When].Code)
	f.until.SetValue(ui.DayOf(t.Until))
	switch {
	case t.Payer == core.PayerUnset:
		f.payer.SetValue(payUnset)
	case t.Payer == core.PayerGuest:
		f.payer.SetValue(payGuest)
	case t.Nights > 0:
		f.payer.SetValue(payNights)
		f.nights.SetValue(t.Nights)
	case !t.Until.IsZero():
		f.payer.SetValue(payUntil)
	default:
		f.payer.SetValue(payAll)
	}
	f.showParts()
}

func (f *termsForm) showParts() {
	payer := f.payer.Value()
	f.fields["nights"].Hidden, f.fields["until"].Hidden = payer != payNights, payer != payUntil
	f.guestPart.Hidden = payer == payUnset || payer == payAll
	f.box.Refresh()
}

// terms returns false after marking a field that needs correcting.
func (f *termsForm) terms() (t core.PaymentTerms, ok bool) {
	f.clearErrors()
	t = core.PaymentTerms{Payer: core.PayerTrust, ViaTrust: f.to.Value() == "trust", When: payment.FrequencyOf(f.when.Value())}
	switch f.payer.Value() {
	case payUnset:
		return core.PaymentTerms{}, true
	case payAll:
		return core.PaymentTerms{Payer: core.PayerTrust}, true
	case payGuest:
		t.Payer = core.PayerGuest
	case payNights:
		var err error
		if t.Nights, err = f.nights.Value(); err != nil {
			f.fields["nights"].Check(err)
			return t, false
		}
	case payUntil:
		if t.Until = ui.DateIn(f.until); t.Until.IsZero() {
			f.fields["until"].SetError("Enter a date, like 10 February 2027.")
			return t, false
		}
	}
	return t, true
}

// ask shows the form with one more field. command returns nil after marking that field.
func (f *termsForm) ask(desk ui.Desk, title, name string, field *xwidget.Field, commandFor func(core.PaymentTerms) command.Command) {
	advice := xwidget.NewText(xwidget.Muted, "If you have already sent an arrival pack or agreement, send a new one after "+
		"you save this change.")
	ui.ActForm{
		Title: title, Verb: "Save", Cancel: "Cancel", Toast: "Your changes have been saved.",
		Content: []fyne.CanvasObject{f.box, field.WithKey(name), f.warning, advice},
		Command: func() command.Command {
			if terms, ok := f.terms(); ok {
				return commandFor(terms)
			}
			return nil
		},
	}.Show(desk)
}

func newStayTermsForm(stay payment.Stay) *termsForm {
	terms := stay.Terms
	if !stay.Own {
		terms = core.PaymentTerms{ViaTrust: terms.ViaTrust, When: terms.When} // kept if only the payer is changed
	}
	return newTermsForm(terms, "Use the trust’s default", true)
}

// WhoPaysQuestions returns the questions about who pays for one stay, for another form. read returns nil if an answer is
// missing, and with mark it says so at the field.
func WhoPaysQuestions(stay payment.Stay, changed func()) (questions fyne.CanvasObject, read func(mark bool) command.Command) {
	f := newStayTermsForm(stay)
	for _, choice := range []*xwidget.Select{f.payer, f.to, f.when} {
		choice.OnChanged = func(xwidget.Option) {
			f.showParts()
			changed()
		}
	}
	f.nights.OnChanged, f.until.OnDate = func(string) { changed() }, func(time.Time) { changed() }
	return f.box, func(mark bool) command.Command {
		terms, ok := f.terms()
		if ok {
			return stay.Change(terms, stay.Deposit)
		}
		if !mark {
			f.clearErrors()
		}
		return nil
	}
}

func (f *termsForm) clearErrors() {
	for _, field := range f.fields {
		field.SetError("")
	}
}

// EditWhoPays asks who pays for one stay, and about a deposit.
func EditWhoPays(desk ui.Desk, stay payment.Stay) {
	deposit := xwidget.NewMoneyField("")
	if stay.Deposit > 0 {
		deposit.SetPence(int64(stay.Deposit))
	}
	field := xwidget.NewField("Deposit (optional)", "Only enter a deposit if the host has asked the guest for one.", deposit)
	newStayTermsForm(stay).ask(desk, "Who pays for this stay", "deposit", field, func(t core.PaymentTerms) command.Command {
		if _, err := deposit.Pence(); err != nil && deposit.Text() != "" {
			field.Check(err)
			return nil
		}
		return stay.Change(t, ui.PenceIn(deposit))
	})
}

// FirstPaymentTerms returns the questions for a trust that has not said who usually pays. terms returns false after marking
// a field.
func FirstPaymentTerms() (questions fyne.CanvasObject, terms func() (core.PaymentTerms, bool)) {
	f := newTermsForm(core.PaymentTerms{When: core.WeeklyInAdvance}, "Not decided yet", false)
	return f.box, f.terms
}

// EditPaymentDefault asks who usually pays at a trust.
func EditPaymentDefault(desk ui.Desk, facts bookings.PaymentFacts) {
	const usualNights = 28
	terms := payment.DefaultOn(facts, core.DateOf(desk.Now())).Terms
	if terms.Payer == core.PayerUnset {
		terms = core.PaymentTerms{Payer: core.PayerTrust, Nights: usualNights}
	}
	from := xwidget.NewDateField(nil)
	hint := "These payment terms will be the default for anyone whose first night is on or after this date. " +
		"This includes guests who are already booked."
	start := payment.UsualStart(facts, core.DateOf(desk.Now()))
	isFirst := start == core.MinDate
	if isFirst {
		hint = "Leave this empty to cover all your guests, including those who have already moved in."
	} else {
		from.SetValue(ui.DayOf(start))
	}
	field := xwidget.NewField("Applies from", hint, from)
	form, replaces := newTermsForm(terms, "No default", false), xwidget.NewLiveText(xwidget.Strong, "")
	form.warning = replaces
	from.OnDate = func(time.Time) {
		later := payment.ReplacedDefaults(facts, ui.DateIn(from))
		words := ""
		if replaces.Hidden = len(later) == 0 || ui.DateIn(from).IsZero(); !replaces.Hidden {
			words = "This will replace your defaults from " + later[0].Long() + " onwards. To keep them, enter a later date."
		}
		replaces.SetContent(words)
	}
	from.OnDate(time.Time{})
	form.ask(desk, "Who usually pays the rent", "from", field, func(t core.PaymentTerms) command.Command {
		if ui.DateIn(from).IsZero() && (!isFirst || from.Text() != "") {
			field.SetError("Enter a date, like 1 February 2027.")
			return nil
		}
		return payment.SetDefault{Org: facts.Org, From: ui.DateIn(from), Terms: t}
	})
}
