package cards

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/payment"
)

// Repayments warns of what a host has to give back, or may have to once finance is told.
func Repayments(desk ui.Desk, rent payment.RentpaidAmounts) (all []fyne.CanvasObject) {
	rent = rent.Told()
	warn := func(title, text string, causes func(payment.Amount) bool) {
		i := slices.IndexFunc(rent, func(a payment.Amount) bool { return a.Pence < 0 && causes(a) })
		view := xwidget.NewButton(xwidget.Secondary, "View booking", func() { desk.Go(ui.ToID(ui.PageBooking, rent[i].Booking)) })
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, title, text, view))
	}
	if owed := rent.ToRecover(); owed > 0 {
		warn("You have "+payment.Pounds(owed)+" to repay to the trust",
			"The rent for a stay was reduced after it went to finance. Ask the recruitment lead how to repay it, or tell them if you already have.",
			func(a payment.Amount) bool { return a.State == payment.Sent && a.Recovery })
	}
	if unsent := rent.Total(payment.NotSent); unsent < 0 {
		warn("You may need to repay "+payment.Pounds(-unsent)+" to the trust",
			"Your rent was reduced after it was sent to finance. The trust will deduct this from other rent, or ask you to repay it.",
			func(a payment.Amount) bool { return a.State == payment.NotSent })
	}
	return all
}
