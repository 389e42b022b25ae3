package myrooms

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/ownpage"
	"settle.example/settle/app/internal/parts"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

var taxRoute = ui.To(ui.PageMyRooms).Set("view", "tax")

// money is a host's income this tax year, and all their rent from trusts.
type money struct {
	year marketplace.HostYear
	rent rentpaid.Amounts
}

func readMoney(ctx context.Context, data Data, host marketplace.ID, today marketplace.Date) (m money, err error) {
	years, err := data.HostYears(ctx, marketplace.ID{})
	for _, y := range years {
		if y.From <= today && today < y.To {
			m.year = y
		}
	}
	if source, ok := data.(rentpaid.Source); ok && err == nil {
		m.rent, err = source.HostRent(ctx, host)
	}
	return m, err
}

// warnings say what the host has to give back, or may have to once finance is told.
func (m money) warnings(desk ui.Desk) (all []fyne.CanvasObject) {
	warn := func(title, text string, causes func(rentpaid.Amount) bool) {
		i := slices.IndexFunc(m.rent, func(a rentpaid.Amount) bool { return a.Pence < 0 && causes(a) })
		view := buttonTo(desk, xwidget.Secondary, "View booking", ui.ToID(ui.PageBooking, m.rent[i].Booking))
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, title, text, view))
	}
	if owed := m.rent.ToRecover(); owed > 0 {
		warn("You have "+payment.Pounds(owed)+" to repay to the trust",
			"The rent for a stay was reduced after it went to finance. Ask the recruitment lead how to repay it, or tell them if you already have.",
			func(a rentpaid.Amount) bool { return a.State == rentpaid.Sent && a.Recovery })
	}
	if unsent := m.rent.Total(rentpaid.NotSent); unsent < 0 {
		warn("You may need to repay "+payment.Pounds(-unsent)+" to the trust",
			"Your rent was reduced after it was sent to finance. The trust will deduct this from other rent, or ask you to repay it.",
			func(a rentpaid.Amount) bool { return a.State == rentpaid.NotSent })
	}
	return all
}

// lastPayment returns the latest day on which a trust paid the host, and how much.
func (m money) lastPayment() (on marketplace.Date, sum marketplace.Pence) {
	for _, a := range m.rent {
		switch {
		case a.State != rentpaid.Paid || a.Recovery || a.On.IsZero():
		case a.On > on:
			on, sum = a.On, a.Pence
		case a.On == on:
			sum += a.Pence
		}
	}
	return on, sum
}

func (s *hosting) moneyCard(m money) fyne.CanvasObject {
	facts := []parts.Fact{{Label: "Earned this tax year", Value: payment.Pounds(m.year.Earned + m.year.OtherEarned)}}
	add := func(label string, sum marketplace.Pence) {
		if sum > 0 {
			facts = append(facts, parts.Fact{Label: label, Value: payment.Pounds(sum)})
		}
	}
	add("Not sent to finance yet", m.rent.Total(rentpaid.NotSent))
	add("With finance, not marked as paid", m.rent.Total(rentpaid.Sent)+m.rent.ToRecover())
	on, sum := m.lastPayment()
	add("Paid on "+ownpage.Day(s.desk.Now(), on), sum)
	var link fyne.CanvasObject
	if s.onHome { // My rooms has it in the header
		link = buttonTo(s.desk, xwidget.Quiet, "Income and tax", taxRoute)
	}
	return parts.Card(parts.Head("Your money", "", link), parts.Figures(facts...))
}
