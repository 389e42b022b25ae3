package myrooms

import (
	"fyne.io/fyne/v2/layout"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// price is the card in which a host sets the rent under the cap in force.
type price struct {
	s      *roomPage
	card   *xwidget.Card
	meter  *xwidget.FairPriceMeter
	week   *xwidget.MoneyField
	field  *xwidget.Field
	set    *xwidget.Button
	atCap  *xwidget.Button
	effect *xwidget.Text
	was    core.Pence // as the field was last filled from what is stored
}

func newPrice(s *roomPage) *price {
	p := &price{s: s, meter: xwidget.NewFairPriceMeter("", 0, 0, 0), week: xwidget.NewMoneyField("a week")}
	p.week.OnChanged = func(string) { p.typed() }
	p.week.OnSubmitted = func(string) { p.save() }
	p.field = xwidget.NewField("Weekly rent", "", p.week)
	p.set = xwidget.NewButton(xwidget.Secondary, "Save rent", p.save)
	p.atCap = xwidget.NewButton(xwidget.Quiet, "", func() {
		p.week.SetPence(int64(s.d.CapWeek))
		p.field.SetError("")
		p.typed()
	})
	p.effect, p.set.Compact = xwidget.NewText(xwidget.Caption, ""), true
	beside := xwidget.Frame(xwidget.Edges{Right: xwidget.VBox(0, layout.NewSpacer(), xwidget.Inset(0, 0, 0, look.Space8, p.set))}, p.field)
	p.card = xwidget.NewTitledCard("Rent", xwidget.VBox(look.Space16, beside, p.meter, xwidget.Flow(0, p.atCap), p.effect))
	return p
}

func (p *price) touched() bool { return ui.PenceIn(p.week) != p.was }

// show shows the stored price, unless the user is typing another.
func (p *price) show(d *rooms.RoomDetail) {
	if !p.touched() || p.was != d.Week && ui.PenceIn(p.week) == d.Week {
		p.week.SetText("")
		if d.Week > 0 {
			p.week.SetPence(int64(d.Week))
		}
		p.field.SetError("")
	}
	p.was = d.Week
	p.effect.Content = "The rent for agreed bookings will not change."
	if d.AwaitsRent() {
		p.effect.Content = "Saving the rent will publish this room."
	}
	p.meter.Area, p.meter.Cap, p.meter.Average = d.Facts.Area, int64(d.CapWeek), int64(d.AvgWeek)
	p.meter.Hidden, p.field.Hint = d.NotCapped, ""
	if d.NotCapped {
		p.field.Hint = listing.NotCapped
	}
	p.typed()
}

func (p *price) typed() {
	p.meter.SetPrice(int64(ui.PenceIn(p.week)))
	p.atCap.Hidden = p.s.d.NotCapped || p.s.d.CapWeek <= 0 || ui.PenceIn(p.week) == p.s.d.CapWeek
	p.atCap.SetText("Set rent to the cap (" + p.s.d.CapWeek.String() + ")")
	if p.touched() {
		p.set.Enable()
	} else {
		p.set.Disable()
	}
	p.card.Refresh()
	p.s.page.Refresh()
}

// save sets the price and shows any error at the field.
func (p *price) save() {
	if _, err := p.week.Pence(); !p.field.Check(err) || !p.touched() {
		p.s.page.Refresh()
		return
	}
	week := ui.PenceIn(p.week)
	set := rooms.PriceRoom{Room: p.s.d.ID, Week: week, Publish: p.s.d.AwaitsRent()}
	p.s.desk.Try(set, "The rent is now "+week.Week()+".", func(command.Receipt) {
		p.field.SetError("")
		p.was = week
		p.s.load()
	}, func(err error) {
		p.field.SetError(core.Sentence(err))
		p.s.page.Refresh()
	})
}
