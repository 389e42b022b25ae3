package listing

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// Instant holds the fields of a room's rules for automatic acceptance.
type Instant struct {
	on                       *xwidget.CheckBox
	who                      *xwidget.RadioGroup
	least, most, notice, gap *xwidget.NumberField
	fLeast, fMost            *xwidget.Field
	fNotice, fGap, fWho      *xwidget.Field
	when, root               *fyne.Container
	changed                  func()
}

// Whose guests.
const (
	instantOwn = "own"
	instantAny = "any"
)

// NewInstant returns the fields, all off. Changed is called when what is shown grew or shrank; it may be nil.
func NewInstant(changed func()) *Instant {
	v := &Instant{changed: changed}
	v.on = xwidget.NewCheckBox("Accept requests automatically", func(bool) { v.show() })
	v.on.Hint = "Settle accepts requests that meet these rules, so the host does not need to answer them."
	v.who = xwidget.NewRadioGroup([]xwidget.Option{{Value: instantOwn, Label: "Guests from the host’s organisation"}, {Value: instantAny, Label: "Guests from any organisation"}}, nil)
	v.who.SetValue(instantOwn)
	v.least, v.most = xwidget.NewNumberField(1, 1200), xwidget.NewNumberField(1, 1200)
	v.notice, v.gap = xwidget.NewNumberField(0, 366), xwidget.NewNumberField(0, 366)
	v.fWho = xwidget.NewField("Which guests can be accepted automatically?", "", v.who)
	v.fLeast = xwidget.NewField("Shortest stay in nights (optional)", "", v.least)
	v.fMost = xwidget.NewField("Longest stay in nights (optional)", "", v.most)
	v.fNotice = xwidget.NewField("Notice needed in days (optional)", "Enter how many days’ notice is needed before a guest arrives.", v.notice)
	v.fGap = xwidget.NewField("Gap between guests in days (optional)", "", v.gap)
	v.when = xwidget.VBox(look.Space16, v.fWho, xwidget.Columns(2, 200, look.Space16, v.fLeast, v.fMost), xwidget.Columns(2, 200, look.Space16, v.fNotice, v.fGap))
	v.root = xwidget.VBox(look.Space16, v.on, v.when)
	v.when.Hidden = true
	v.fWho.Key, v.fMost.Key, v.fNotice.Key, v.fGap.Key = "for", "nights", "notice", "gap"
	return v
}

// Content returns the fields.
func (v *Instant) Content() fyne.CanvasObject { return v.root }

// Fields returns each field, for a summary of what is wrong.
func (v *Instant) Fields() []*xwidget.Field {
	return []*xwidget.Field{v.fWho, v.fLeast, v.fMost, v.fNotice, v.fGap}
}

// Named returns the field that a refusal is about; nil for a name that is none of theirs.
func (v *Instant) Named(field string) *xwidget.Field {
	for _, f := range v.Fields() {
		if field != "" && f.Key == field {
			return f
		}
	}
	return nil
}

// Write fills the fields.
func (v *Instant) Write(r core.RoomRules) {
	put := func(n *xwidget.NumberField, value int) {
		n.SetText("")
		if value > 0 {
			n.SetValue(value)
		}
	}
	put(v.least, r.MinNights)
	put(v.most, r.MaxNights)
	put(v.notice, r.NoticeDays)
	put(v.gap, r.GapDays)
	v.who.SetValue(instantOwn)
	if r.For == core.InstantAny {
		v.who.SetValue(instantAny)
	}
	v.on.SetChecked(r.On)
	v.show()
}

// Read returns the rules in the fields. If they are off, the other fields are ignored.
func (v *Instant) Read() core.RoomRules {
	if !v.on.Checked {
		return core.RoomRules{}
	}
	number := func(n *xwidget.NumberField) int {
		if value, err := n.Value(); err == nil {
			return value
		}
		return 0
	}
	r := core.RoomRules{On: true, MinNights: number(v.least), MaxNights: number(v.most), NoticeDays: number(v.notice), GapDays: number(v.gap)}
	if v.who.Value() == instantAny {
		r.For = core.InstantAny
	}
	return r
}

// Check shows validation errors and reports whether there are none.
func (v *Instant) Check() bool {
	fine := true
	for _, f := range v.Fields() {
		f.SetError("")
	}
	if !v.on.Checked {
		return true
	}
	for f, n := range map[*xwidget.Field]*xwidget.NumberField{v.fLeast: v.least, v.fMost: v.most, v.fNotice: v.notice, v.fGap: v.gap} {
		if _, err := n.Value(); n.Text() != "" && !f.Check(err) {
			fine = false
		}
	}
	if r := v.Read(); fine && r.MaxNights > 0 && r.MinNights > r.MaxNights {
		v.fMost.SetError("The maximum number of nights cannot be less than the minimum. Change one of the numbers.")
		fine = false
	}
	return fine
}

func (v *Instant) show() {
	v.when.Hidden = !v.on.Checked
	v.root.Refresh()
	if v.changed != nil {
		v.changed()
	}
}
