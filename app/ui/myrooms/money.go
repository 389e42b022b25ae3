package myrooms

import (
	"context"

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
	add("Not sent to finance yet", m.rent.Told().Total(rentpaid.NotSent))
	add("With finance, not marked as paid", m.rent.Total(rentpaid.Sent)+m.rent.ToRecover())
	on, sum := m.lastPayment()
	add("Paid on "+ownpage.Day(s.desk.Now(), on), sum)
	var link fyne.CanvasObject
	if s.onHome { // My rooms has it in the header
		link = buttonTo(s.desk, xwidget.Quiet, "Income and tax", taxRoute)
	}
	return parts.Card(parts.Head("Your money", "", link), parts.Figures(facts...))
}
