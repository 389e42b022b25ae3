package listroom

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// premisesPart asks what the law depends on: what the room is part of, and who else lives or earns there.
type premisesPart struct {
	s       *screen
	stored  core.Declaration
	offered []core.Premises

	which   *xwidget.Select
	since   *xwidget.DateField
	shared  *xwidget.RadioGroup
	lodgers *xwidget.NumberField
	halved  *xwidget.CheckBox
	law     *fyne.Container

	fWhich, fSince, fShared, fLodgers, fHalved *xwidget.Field
}

func newPremisesPart(s *screen) *premisesPart {
	changed := func(xwidget.Option) { s.arrange() }
	p := &premisesPart{s: s, which: xwidget.NewSelect("Select", nil, changed), since: s.pastDate(), law: xwidget.VBox(look.Space16)}
	if s.room != nil {
		p.stored = s.room.Declared()
	}
	p.shared = xwidget.NewRadioGroup([]xwidget.Option{
		{Value: core.SharedYes.String(), Label: "The guest shares a kitchen, bathroom or living room"},
		{Value: core.SharedNo.String(), Label: "Nothing is shared"},
	}, changed)
	p.lodgers = xwidget.NewNumberField(1, core.NoLodgerLimit-1)
	p.lodgers.OnChanged = func(string) { s.arrange() }
	p.halved = xwidget.NewCheckBox("Someone else also gets rent from this home", nil)
	p.fWhich = xwidget.NewField("Type of home", "This affects whether the guest is a lodger or a tenant.", p.which)
	p.fSince = xwidget.NewField("When did the type of home change? (optional)",
		"The change will not affect the tax rules for nights before this date.", p.since)
	p.fShared = xwidget.NewField("Shared space", "", p.shared)
	p.fLodgers = xwidget.NewField("Maximum number of lodgers", "How many can stay at this address at the same time.", p.lodgers)
	p.fHalved = xwidget.NewField("Tax", "This halves the tax-free Rent a Room limit. Earlier tax years do not change.", p.halved)
	return p
}

func (p *premisesPart) chosen() core.Premises {
	return rooms.ParsePremises(p.which.Value())
}

func (p *premisesPart) offer(supply core.Supply) {
	if offered := supply.Premises(); !slices.Equal(offered, p.offered) {
		p.offered = offered
		options := make([]xwidget.Option, len(offered))
		for i, v := range offered {
			options[i] = choice(v)
		}
		p.which.SetOptions(options)
	}
}

func (p *premisesPart) hasChanged() bool {
	return p.stored.Premises != core.PremisesUnknown && p.chosen() != p.stored.Premises
}

func (p *premisesPart) arrange(a *answers) {
	p.offer(a.Supply)
	if p.fShared.Hint = ""; a.Supply == core.SupplyHome {
		p.fShared.Hint = "Only count space that " + a.whose() + " household also uses."
	}
	home, listed := homeIn(p.s.homes, a.Home)
	p.fSince.Hidden = !p.hasChanged()
	p.fLodgers.Hidden = p.s.room == nil || !listed || p.s.unfinished() && home.RoomCount < 2 && a.Guests < 2
	p.fHalved.Hidden = p.fLodgers.Hidden || a.Supply != core.SupplyHome
	showLaw(p.law, rooms.LawCautions(a.lawFacts(), p.chosen(), a.Lodgers, p.s.today()))
}

// showLaw shows the legal notes that an answer triggers. Without any, the box takes no space.
func showLaw(box *fyne.Container, notes []rooms.LawNote) {
	box.Objects, box.Hidden = nil, len(notes) == 0
	for _, n := range notes {
		box.Add(xwidget.NewInsetText(n.Text))
	}
}

func (p *premisesPart) write(a *answers) {
	p.offer(a.Supply)
	p.which.SetValue(a.Declared.Premises.String())
	if p.hasChanged() {
		p.since.SetValue(ui.DayOf(a.Declared.Since))
	}
	p.shared.SetValue(a.Shared.String())
	p.writeHome(a)
}

func (p *premisesPart) writeHome(a *answers) {
	writeNumber(p.lodgers, a.Lodgers)
	p.halved.SetChecked(a.Allowance == core.AllowanceShared)
}

func (p *premisesPart) read(a *answers) {
	if a.Declared.Premises, a.Declared.Since = p.chosen(), p.stored.Since; p.hasChanged() {
		a.Declared.Since = ui.DateIn(p.since)
	}
	for _, v := range []core.Shared{core.SharedYes, core.SharedNo} {
		if v.String() == p.shared.Value() {
			a.Shared = v
		}
	}
	if a.Lodgers, a.Allowance = number(p.lodgers), core.AllowanceFull; p.halved.Checked {
		a.Allowance = core.AllowanceShared
	}
}

func (p *premisesPart) check(needed bool) {
	setError(p.fWhich, needed && p.chosen() == core.PremisesUnknown, "Select the type of home.")
	setError(p.fShared, needed && p.shared.Value() == "", "Select whether any space is shared.")
	checkNumber(p.fLodgers, p.lodgers)
	_, err := p.since.Value()
	p.fSince.Check(err)
}
