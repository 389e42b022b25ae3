package myrooms

import (
	"context"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

var taxRoute = ui.To(ui.PageMyRooms).Set("view", "tax")

// money is a host's income this tax year, and all their rent from trusts.
type money struct {
	year payment.TaxYear
	rent payment.Amounts
}

func readMoney(ctx context.Context, data Data, host core.ID) (m money, err error) {
	if m.year, err = data.OwnYear(ctx); err != nil {
		return m, err
	}
	m.rent, err = data.HostRent(ctx, host)
	return m, err
}

// wasPaidBy reports whether a trust has the host's bank details: it has paid them, and no payment has come back.
func (m money) wasPaidBy(org string) (paid bool) {
	for _, a := range m.rent {
		if a.List.Org != org {
			continue
		}
		if a.Missed {
			return false
		}
		paid = paid || a.State == payment.Paid && !a.Recovery
	}
	return paid
}

// lastPayment says when a trust last paid the host, and how much. It is empty if none has.
func (m money) lastPayment(now time.Time) string {
	var on core.Date
	var sum core.Pence
	for _, a := range m.rent {
		switch {
		case a.State != payment.Paid || a.Recovery || a.On.IsZero():
		case a.On > on:
			on, sum = a.On, a.Pence
		case a.On == on:
			sum += a.Pence
		}
	}
	if sum <= 0 {
		return ""
	}
	return "Your last payment from a trust was " + payment.Pounds(sum) + " on " + cards.ShortDay(now, on) + "."
}

func (s *hosting) moneyCard(m money) fyne.CanvasObject {
	y := m.year
	facts := []parts.Fact{{Label: "Earned", Value: payment.Pounds(y.Earned())}}
	add := func(label string, sum core.Pence, detail string) {
		if sum != 0 {
			facts = append(facts, parts.Fact{Label: label, Value: payment.Pounds(sum), Detail: detail})
		}
	}
	add("Paid by the trust", y.Paid, "")
	add("With finance", y.Sent, "")
	add("Not with finance yet", y.NotSent, "")
	add("Charged to guests", y.FromGuests, "")
	add("Reductions", y.Reductions, "To be deducted or repaid")
	add("No payer recorded", y.NoPayer, "Ask the guest’s lead")
	add("Other", y.Other, "No record of payment to you")
	earlier := ""
	if y.Earlier > 0 {
		earlier = payment.Pounds(y.Earlier) + " for nights before 6 April is not marked as paid yet."
	}
	var link fyne.CanvasObject
	if s.onHome { // My rooms has it in the header
		link = buttonTo(s.desk, xwidget.Quiet, "Income and tax", taxRoute)
	}
	return parts.Card(parts.Head("Income this tax year", "", link), parts.Sum(facts...),
		cards.OptionalText(xwidget.Caption, earlier))
}
