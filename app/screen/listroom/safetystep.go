package listroom

import (
	"cmp"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

// safetyStep asks all that a room needs before its first guest. A sign-up form has the same questions.
type safetyStep struct {
	s        *screen
	premises *premisesPart

	vouched                              *xwidget.TextField
	noGas, noBurner, furnished, consents *xwidget.CheckBox
	gas, smoke, co, wiring               *xwidget.DateField
	share                                *xwidget.CheckBox // the new dates, with the other rooms in the house

	fVouched, fGas, fSmoke, fCO, fWiring, fFurnished, fConsents *xwidget.Field
}

func (s *screen) pastDate() *xwidget.DateField {
	d := xwidget.NewDateField(nil)
	d.Now, d.Max = s.desk.Now, s.today().Time()
	return d
}

func newSafetyStep(s *screen) *safetyStep {
	changed := func(bool) { s.arrange() }
	f := &safetyStep{
		s: s, premises: newPremisesPart(s), vouched: line(),
		gas: s.pastDate(), smoke: s.pastDate(), co: s.pastDate(), wiring: s.pastDate(),
		noGas:     xwidget.NewCheckBox("There is no gas in the home", changed),
		noBurner:  xwidget.NewCheckBox("There is no fuel-burning boiler, stove or fire in any living space", changed),
		furnished: xwidget.NewCheckBox("It has a bed, a lamp and somewhere to keep clothes", nil),
		consents:  xwidget.NewCheckBox("Any lender, freeholder or landlord has agreed, and the insurer has been told", nil),
	}
	f.share = xwidget.NewCheckBox("", nil)
	f.share.Checked = true
	for _, date := range []*xwidget.DateField{f.gas, f.smoke, f.co, f.wiring} {
		date.OnDate = func(time.Time) { s.arrange() }
	}
	f.fSmoke = xwidget.NewField("Last smoke alarm test", "", f.smoke)
	if f.isUnreadable() {
		f.fSmoke.Hint = "The dates are saved, but you cannot read them here. Leave them all empty, or enter them all again."
	}
	f.fGas = xwidget.NewField("Last gas check", "By a Gas Safe registered engineer, in the last 12 months.", f.gas)
	f.fCO = xwidget.NewField("Last carbon monoxide alarm test", "Each room with a boiler or fire needs an alarm.", f.co)
	f.fWiring = xwidget.NewField("Last electrical check", "", f.wiring)
	f.fFurnished, f.fConsents = xwidget.NewField("Room is furnished", "", f.furnished), xwidget.NewField("Permission to let", "", f.consents)
	f.fVouched = xwidget.NewField("Who at work can confirm the host’s identity?", "For example, a line manager. Guests cannot see this name.", f.vouched)
	return f
}

// isUnreadable reports whether the dates were entered by someone else, such as a lead before the host joined.
func (f *safetyStep) isUnreadable() bool {
	d := f.s.room
	return d != nil && !d.Facts.Lacks().SafetyDates && d.SafetyAnswers().SmokeAlarm.IsZero()
}

func (f *safetyStep) content() fyne.CanvasObject {
	p := f.premises
	return xwidget.VBox(look.Space16, p.fWhich, p.fSince, p.fLodgers, p.law, p.fShared, f.fSmoke, f.fGas, f.noGas, f.fCO, f.noBurner, f.fWiring,
		f.share, f.fFurnished, f.fConsents, f.fVouched, p.fHalved)
}

func (f *safetyStep) fields() []*xwidget.Field {
	p := f.premises
	return []*xwidget.Field{p.fWhich, p.fSince, p.fShared, f.fSmoke, f.fGas, f.fCO, f.fWiring, f.fFurnished, f.fConsents, f.fVouched, p.fLodgers}
}

func (f *safetyStep) named(field string) *xwidget.Field {
	return map[string]*xwidget.Field{
		"name of who vouches": f.fVouched, "gas check": f.fGas, "smoke alarm test": f.fSmoke, "electrical check": f.fWiring,
		"carbon monoxide alarm test": f.fCO, "premises": f.premises.fWhich, "since": f.premises.fSince,
		"lodger_limit": f.premises.fLodgers, "shared": f.premises.fShared,
	}[field]
}

func (f *safetyStep) write(a *answers) {
	f.premises.write(a)
	f.vouched.SetText(a.VouchedBy)
	f.noGas.SetChecked(a.NoGas)
	f.noBurner.SetChecked(a.NoBurner)
	f.furnished.SetChecked(a.Furnished)
	f.consents.SetChecked(a.Declared.Consents)
	f.gas.SetValue(ui.DayOf(a.Gas))
	f.smoke.SetValue(ui.DayOf(a.Smoke))
	f.co.SetValue(ui.DayOf(a.CO))
	f.wiring.SetValue(ui.DayOf(a.Wiring))
}

// asksColleague reports whether nobody at the trust has to check who the host is.
func (f *safetyStep) asksColleague(a *answers) bool {
	if a.Supply != core.SupplyHome || f.s.approval.Required {
		return false
	}
	return f.s.room == nil && !a.Managed || f.s.room != nil && f.s.room.Owner.IsZero()
}

// trustVouches waits for the type of home and the permission, so that a listing stays incomplete until it has them.
func (f *safetyStep) trustVouches(a *answers) bool {
	declared := a.Declared.Consents && a.Declared.Premises != core.PremisesUnknown
	vouched := f.s.room != nil && f.s.room.Facts.Guards&core.Vouched != 0
	return a.Supply == core.SupplyHome && !f.asksColleague(a) && (declared || vouched || a.inOwnHome() && f.s.room == nil)
}

func (f *safetyStep) read(a *answers) {
	f.premises.read(a)
	a.NoGas, a.NoBurner, a.Furnished, a.Declared.Consents = f.noGas.Checked, f.noBurner.Checked, f.furnished.Checked, f.consents.Checked
	if a.VouchedBy = strings.TrimSpace(f.vouched.Text()); f.trustVouches(a) {
		a.VouchedBy = cmp.Or(a.VouchedBy, rooms.VouchedByTrust)
	}
	a.Gas, a.Smoke, a.CO, a.Wiring = ui.DateIn(f.gas), ui.DateIn(f.smoke), ui.DateIn(f.co), ui.DateIn(f.wiring)
	if a.NoGas {
		a.Gas = 0
	}
	if a.NoBurner {
		a.CO = 0
	}
}

func (f *safetyStep) arrange(a *answers) {
	f.premises.arrange(a)
	inHome := a.Supply == core.SupplyHome
	f.fVouched.Label = "Who at work can confirm " + a.whose() + " identity?"
	f.fVouched.Hidden = !f.asksColleague(a)
	f.fGas.Hidden, f.fCO.Hidden, f.fConsents.Hidden = a.NoGas, a.NoBurner, !inHome
	f.fWiring.Hidden = a.Wiring.IsZero() && !a.needsReport()
	if f.fWiring.Hint = "Enter the date on the electrician’s report."; inHome && a.Shared == core.SharedUnknown {
		f.fWiring.Hint = "This is not usually needed if the guest shares living space."
	}
	_, titles := f.otherRooms(a)
	f.share.Label, f.share.Hidden = "Also use these dates for "+plural.And(titles)+", at the same address", len(titles) == 0
	f.share.Refresh()
}

// otherRooms returns the changes that would give newly entered dates to the other rooms in the house, and their titles.
func (f *safetyStep) otherRooms(a *answers) (changes []command.Command, titles []string) {
	was := &f.s.was
	if a.safety() == was.safety() || a.Home != was.Home || a.Address != was.Address {
		return nil, nil
	}
	for i := range f.s.others {
		if change, ok := offering.ShareChecks(was.safety(), a.safety(), &f.s.others[i]); ok {
			changes, titles = append(changes, change), append(titles, "“"+f.s.others[i].Title+"”")
		}
	}
	return changes, titles
}

func (f *safetyStep) check(a *answers, how validation) {
	edited := a.safety() != f.s.was.safety()
	f.premises.check(how == forLive)
	setError(f.fFurnished, how == forLive && !a.Furnished, "Confirm that the room is furnished.")
	setError(f.fConsents, how == forLive && !a.Declared.Consents, "Confirm the permission to let the room.")
	needed := how == forLive
	if f.isUnreadable() {
		needed = edited
	}
	setError(f.fVouched, needed && a.VouchedBy == "", "Enter the name of someone who can confirm "+a.whose()+" identity.")
	for _, field := range []*xwidget.Field{f.fSmoke, f.fGas, f.fCO, f.fWiring} {
		on, err := field.Control.(*xwidget.DateField).Value()
		if field.Check(err) && on.IsZero() && needed && (field != f.fWiring || a.needsReport()) {
			field.SetError("Enter the date of the " + strings.ToLower(field.Label) + ".")
		}
	}
	if err := a.safety().CheckAge(a.needsReport(), f.s.today()); err != nil && how != forDraft {
		f.named(fieldOf(err)).SetError(core.Sentence(err))
	}
}
