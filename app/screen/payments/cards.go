package payments

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// The months that can be chosen, counted from this one.
const monthsAhead, monthsBack = 3, 24

const everyMonth = "all"

func (s *screen) choices() fyne.CanvasObject {
	today := core.DateOf(s.desk.Now())
	var months, orgs []xwidget.Option
	chosen := s.got.month.Days.From.Time().Format(monthLayout)
	if s.hasEndedMonth() {
		months = append(months, xwidget.Option{Value: everyMonth, Label: "All months"})
	}
	if s.allMonths() {
		chosen = everyMonth
	}
	for i := monthsAhead; i >= -monthsBack; i-- {
		month := today.Time().AddDate(0, i, 1-today.Time().Day())
		months = append(months, xwidget.Option{Value: month.Format(monthLayout), Label: month.Format("January 2006")})
	}
	if !slices.ContainsFunc(months, func(o xwidget.Option) bool { return o.Value == chosen }) {
		months = append(months, xwidget.Option{Value: chosen, Label: s.got.month.Name()})
	}
	for _, o := range s.got.orgs {
		if o.Code == s.got.facts.Org || s.desk.Me().Speaks(o.Code) && o.ValidOn(today) {
			orgs = append(orgs, xwidget.Option{Value: o.Code, Label: o.NameText})
		}
	}
	field := func(width float32, question, key, value string, options []xwidget.Option) fyne.CanvasObject {
		choice := xwidget.Named(question, xwidget.NewSelect("", options, func(o xwidget.Option) {
			s.route = s.route.Set(key, o.Value)
			s.desk.Replace(s.route)
			s.load()
		}))
		choice.SetValue(value)
		return xwidget.Sized(width, choice)
	}
	trust := fyne.CanvasObject(xwidget.NewText(xwidget.Body, s.got.facts.OrgName))
	if len(orgs) > 1 {
		trust = field(400, "Trust", "org", s.got.facts.Org, orgs)
	}
	usual := button("Who usually pays", func() { s.desk.Go(s.route.Set("show", "default")) })
	if len(payment.Defaults(s.got.facts)) == 0 {
		usual = button("Set who usually pays", func() { forms.EditPaymentDefault(s.desk, s.got.facts) })
	}
	bar := xwidget.NewFilterBar(field(190, "Month", "month", chosen, months), trust, usual)
	bar.Always = 2
	return bar
}

func (s *screen) defaultCard() fyne.CanvasObject {
	lines, label := xwidget.VBox(look.Space8), "Change who usually pays"
	for _, d := range payment.Defaults(s.got.facts) {
		lines.Add(xwidget.NewText(xwidget.Body, payment.DescribeDefault(d)))
	}
	if len(lines.Objects) == 0 {
		label = "Set who usually pays"
		lines.Add(xwidget.NewText(xwidget.Body, "You have not recorded who usually pays the rent. "+
			"Once you do, arrival packs and agreements will show who pays."))
	}
	return xwidget.NewTitledCard("Who usually pays", lines, button(label, func() { forms.EditPaymentDefault(s.desk, s.got.facts) }))
}

func button(label string, pressed func()) fyne.CanvasObject {
	return ui.CompactButton(xwidget.Secondary, label, pressed)
}
