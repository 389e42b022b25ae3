package listroom

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// premisesPart asks what the room is part of and, where that changes, since when.
type premisesPart struct {
	stored         marketplace.Declaration
	offered        []marketplace.Premises
	which          *xwidget.Select
	since          *xwidget.DateField
	fWhich, fSince *xwidget.Field
}

func newPremisesPart(s *screen, changed func()) *premisesPart {
	p := &premisesPart{which: xwidget.NewSelect("Select", nil, func(xwidget.Option) { changed() }), since: xwidget.NewDateField(nil)}
	if s.room != nil {
		p.stored = s.room.Declared()
	}
	p.since.Now, p.since.Max = s.desk.Now, s.today().Time()
	p.fWhich = xwidget.NewField("What type of property is the room in?", "This affects whether the guest is a lodger or a tenant.", p.which)
	p.fSince = xwidget.NewField("When did the type of property change? (optional)", "Leave this blank if it has not "+
		"changed. The change will not affect the tax rules for nights before this date.", p.since)
	return p
}

func (p *premisesPart) chosen() marketplace.Premises {
	return marketplace.ParsePremises(p.which.Value())
}

// arrange offers the premises of a supply.
func (p *premisesPart) arrange(supply marketplace.Supply) {
	if offered := supply.Premises(); !slices.Equal(offered, p.offered) {
		p.offered = offered
		options := make([]xwidget.Option, len(offered))
		for i, v := range offered {
			options[i] = choice(v)
		}
		p.which.SetOptions(options)
	}
	p.fSince.Hidden = p.stored.Premises == marketplace.PremisesUnknown || p.chosen() == p.stored.Premises
}

func (p *premisesPart) write(a *answers) {
	p.arrange(a.Supply)
	p.which.SetValue(a.Declared.Premises.String())
}

func (p *premisesPart) read(a *answers) {
	a.Declared.Premises, a.Declared.Since = p.chosen(), p.stored.Since
	if !p.fSince.Hidden {
		a.Declared.Since = ui.DateIn(p.since)
	}
}

func (p *premisesPart) check(needed bool) {
	setError(p.fWhich, needed && p.chosen() == marketplace.PremisesUnknown, "Select the type of property.")
	_, err := p.since.Value()
	p.fSince.Check(err)
}

// cautions shows the legal notes that an answer triggers. Without any it takes no space.
type cautions struct{ box *fyne.Container }

func newCautions() cautions {
	c := cautions{xwidget.VBox(look.Space16)}
	c.show(nil)
	return c
}

func (c cautions) show(notes []marketplace.LawNote) {
	c.box.Objects, c.box.Hidden = nil, len(notes) == 0
	for _, n := range notes {
		c.box.Add(xwidget.NewInsetText(n.Text))
	}
}
