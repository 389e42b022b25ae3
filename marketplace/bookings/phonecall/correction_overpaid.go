package phonecall

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// noteRepayments says what a correction does to rent that has been sent to finance, or that a guest may have paid.
func (p *CorrectionPreview) noteRepayments(v command.View, r *core.Room, c bookings.CorrectBooking, after payment.Stay) error {
	if p.Before.Rent == p.After.Rent && p.Before.Trust == p.After.Trust {
		return nil
	}
	rent, err := rentOf(v, r, c.Booking)
	if err != nil {
		return err
	}
	wasSent := slices.ContainsFunc(rent, func(a payment.Amount) bool { return a.State != payment.NotSent })
	over := p.Before.pay.Overpaid(after, rent, core.DateOf(v.Now()))
	switch {
	case over.ByFinance > 0:
		p.note("Finance has already been asked to pay " + over.ByFinance.String() + " too much. The next list of rent owed will correct this.")
		p.repayments = append(p.repayments, payment.Row{
			Label: "Overpaid", Value: payment.Pounds(over.ByFinance), Detail: "once finance has paid you", Note: payment.HowRecovered,
		})
	case wasSent:
		p.note("The next list of rent owed will include any difference for nights that have been sent to finance.")
	}
	if over.ByGuests == 0 || c.Week == 0 { // another payer or an early departure has its own words
		return nil
	}
	who, back, to := "guest has", " back.", "to your guest"
	if after.Shared() { // each sum is for the whole room
		who, back, to = "guests have", " back in total.", "in total to your guests"
	}
	p.note("If the " + who + " paid for the nights so far, they should get " + over.ByGuests.String() + back + " Check any rent paid in advance too.")
	if over.FromHost > 0 {
		refund := payment.Row{Label: "Refund", Value: payment.Pounds(over.FromHost), Detail: to + ", if they have paid for the nights so far"}
		p.repayments = append(p.repayments, refund)
	}
	return nil
}

// rentOf reads the books of the trust that pays, because a host's rent leaves out organisations' rooms.
func rentOf(v command.View, r *core.Room, booking core.ID) (payment.Amounts, error) {
	store, ok := command.ViewAs[payment.View](v)
	if !ok {
		return nil, nil
	}
	b, _ := r.BookingByID(booking)
	books, err := store.PaymentBooks(v.System().OrgOn(b.Facts.GuestOrg, core.DateOf(v.Now())))
	if err != nil {
		return nil, err
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return nil, err
	}
	return books.HostRent(r.ID, []*core.Room{r}, merges).Of(booking), nil
}
