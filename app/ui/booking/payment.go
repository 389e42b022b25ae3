package booking

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

func (s *screen) readPayment(ctx context.Context, b *pageData) (err error) {
	if source, ok := s.data.(payment.Source); ok {
		b.pay, err = payment.Read(ctx, source, &b.BookingDetail)
	}
	if source, ok := s.data.(rentpaid.Source); ok && err == nil && b.pay.Recorded() {
		b.rent, err = rentpaid.OfStay(ctx, source, &b.BookingRow)
	}
	return err
}

// addPayment adds the card that says who pays, unless the stay will not happen.
func (s *screen) addPayment(to *fyne.Container) {
	pay := s.b.pay
	if pay.Booking.IsZero() || !s.b.State.Open() && !s.b.Agreed() || s.b.State == marketplace.StateNoShow {
		return
	}
	lines, summary := xwidget.VBox(look.Space4), pay.Summary()
	if s.isHost() {
		summary = pay.SummaryForHost()
	}
	for _, text := range summary {
		lines.Add(paragraph(text))
	}
	if payments := s.b.rent.Lines(); len(payments) > 0 {
		lines.Add(xwidget.NewText(xwidget.Strong, "Rent from the trust so far"))
		for _, text := range payments {
			lines.Add(paragraph(text))
		}
	}
	var actions []fyne.CanvasObject
	if pay.MayChange {
		actions = append(actions, compact("Change who pays", func() { standing.EditWhoPays(s.desk, pay) }))
	}
	to.Add(xwidget.NewTitledCard("Who pays", lines, actions...))
}
