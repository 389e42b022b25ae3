package booking

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// accept shows the terms, and then records the host's acceptance. A lead may have received it by phone.
func (s *screen) accept() {
	q := ui.ActForm{
		Title: "Accept this guest?", Verb: "Accept", Cancel: "Not yet",
		Toast:   "You have accepted the request. Next, " + s.lead() + " needs to confirm the booking.",
		Command: always(bookings.AcceptBooking{Booking: s.b.Booking, OnlyIfRead: true}),
	}
	if s.b.Tenancy != "" {
		q.Content = append(q.Content, xwidget.NewBanner(xwidget.BannerWarning, "Get advice first", s.b.Tenancy))
	}
	q.Content = append(q.Content, s.toAgree())
	if s.b.Note != "" {
		q.Content = append(q.Content, xwidget.NewInsetText(standing.LeadsNote+s.b.Note))
	}
	switch {
	case s.isHost():
		s.explainToHost(&q)
	case s.hasHost():
		q.Title, q.Verb = "Did "+s.hostPerson()+" accept by phone?", "Record acceptance"
		q.Toast = "You have recorded that " + s.hostPerson() + " accepted by phone."
		q.Content = append(q.Content, paragraph("Read these details to the host first. "+s.whoGetsAddress("the host’s")))
		q.Command = always(bookings.AcceptBooking{Booking: s.b.Booking, Via: core.ViaPhone})
	default:
		q.Content = append(q.Content, paragraph(s.whoGetsAddress("the room’s")))
	}
	q.Show(s.desk)
}

// toAgree shows what accepting or confirming agrees to.
func (s *screen) toAgree() fyne.CanvasObject {
	rows := s.rows()
	facts := []parts.Fact{
		{Label: "Guest", Value: s.guest()},
		{Label: "Needs", Value: strings.Join(s.b.Needs.Labels(), ", ")},
		{Label: "Dates", Value: rows.Nights.String()},
		factOf(rows.Rent),
	}
	if rows.Trust.Value != rows.Total.Value && rows.Guest.Value != rows.Total.Value { // or else the payer's row gives it
		facts = append(facts, factOf(rows.Total))
	}
	rows.Trust.Note = strings.TrimSpace(strings.Join(s.b.pay.OnlyNightsStayed(), " ") + " " + rows.Trust.Note)
	for _, row := range rows.Payers() {
		facts = append(facts, s.payerFact(rows, row))
	}
	return parts.Rows(facts...)
}

// explainToHost says who gets the address, and what an acceptance on a second computer will wait for.
func (s *screen) explainToHost(q *ui.ActForm) {
	q.Content = append(q.Content, paragraph(s.whoGetsAddress("your")))
	if s.awaitsOwnAnswer() {
		q.Toast = "You have accepted the booking."
	} else if keeper := s.b.Turn.Keeper; keeper.Hosts && !keeper.Here {
		q.Toast = "Your answer has been saved. It will take effect when your other computer connects."
		q.Content = append(q.Content, paragraph("The nights will be held when your other computer connects. "+
			"If you cannot use that computer, accept and then select “Manage on this computer”."))
	}
	if s.b.AwaitsAddress {
		q.Content = append(q.Content, paragraph("This computer has not received your address yet, and will share it when it arrives. "+
			"You can also enter it again on the Home page."))
	}
}

func (s *screen) whoGetsAddress(whose string) string {
	details := "address and phone number"
	if s.b.DoorNotes != "" {
		details = "address, phone number and instructions for getting in"
	} else if s.b.Address == "" { // this computer cannot read them
		details = "address, phone number and any instructions for getting in"
	}
	return "The guest’s leads and the coordinators will get " + whose + " " + details + ", to give to the guest."
}
