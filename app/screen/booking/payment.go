package booking

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func (s *screen) readPayment(ctx context.Context, b *pageData) (err error) {
	if b.pay, err = payment.ReadStay(ctx, s.data, &b.BookingDetail); err != nil || !b.pay.Recorded() {
		return err
	}
	b.rent, err = payment.ReadAmounts(ctx, s.data, &b.BookingRow)
	return err
}

// rows returns the dates, rent and payers, addressed to the user.
func (s *screen) rows() payment.Rows { return s.stay().Rows(s.reader()) }

func (s *screen) stay() payment.Stay {
	if s.b.pay.Booking.IsZero() {
		return payment.StayOf(bookings.PaymentFacts{}, &s.b.BookingDetail, nil)
	}
	return s.b.pay
}

func (s *screen) reader() payment.Reader {
	if s.isHost() {
		return payment.ToHost
	}
	return payment.ToStaff
}

func factOf(r payment.Row) parts.Fact {
	return parts.Fact{Label: r.Label, Value: r.Value, Detail: r.Detail}
}

// payerFact names the trust if it is not the host's, because a host would assume that their own pays.
func (s *screen) payerFact(rows payment.Rows, row payment.Row) parts.Fact {
	if row == rows.Trust && s.b.GuestOrg != s.b.HostOrg {
		row.Detail += ", paid by " + s.b.pay.Trust
	}
	return parts.FactsOfTerms(row)[0]
}

// payers says who pays and what has been paid, unless the stay will not happen.
func (s *screen) payers(rows payment.Rows) []fyne.CanvasObject {
	var payers []payment.Row
	if s.goesAhead() && s.b.State != core.StateConflict {
		payers = rows.Payers()
	}
	rent := s.b.rent
	noneSent := !slices.ContainsFunc(rent, func(a payment.Amount) bool { return a.State != payment.NotSent })
	var facts []parts.Fact
	for _, row := range payers {
		f := s.payerFact(rows, row)
		if row == rows.Trust && len(rent) > 0 && noneSent {
			f.Extra = xwidget.NewTag(look.Neutral, "Not sent to finance yet")
			rent = nil // the tag says it all
		}
		facts = append(facts, f)
	}
	if facts = append(facts, payments(rent)...); len(facts) == 0 {
		return nil
	}
	return []fyne.CanvasObject{xwidget.NewRule(), parts.Rows(facts...), parts.Sentences(cards.PlanFacts(s.b.plan.ToDo...)...)}
}

// payments adds up what the trust has paid, and gives every other amount a row.
func payments(rent payment.Amounts) (facts []parts.Fact) {
	if paid := rent.Total(payment.Paid); paid != 0 {
		facts = append(facts, parts.Fact{Label: "Trust has paid", Value: payment.Pounds(paid), Detail: lastPaid(rent)})
	}
	for _, a := range rent.ByMonth() {
		if a.State == payment.Paid {
			continue
		}
		f := parts.Fact{Label: a.Month.Time().Format("Jan 2006"), Value: payment.Pounds(a.Pence), Detail: a.Status()}
		if a.Pence < 0 {
			f.Value = "A reduction of " + payment.Pounds(-a.Pence)
		}
		facts = append(facts, f)
	}
	return facts
}

// lastPaid is empty unless every payment has a date.
func lastPaid(rent payment.Amounts) string {
	var days []core.Date
	for _, a := range rent {
		if a.State == payment.Paid && a.Pence > 0 {
			days = append(days, a.On)
		}
	}
	if len(days) == 0 || slices.Contains(days, 0) {
		return ""
	}
	return "last payment on " + slices.Max(days).Long()
}
