package pack_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
)

// firstCard checks that the pack's first card has these texts in this order, and returns all of it.
func (w *world) firstCard(wanted ...string) string {
	w.t.Helper()
	p := w.pack()
	p.Phone = "07700 900100"
	card, _, _ := strings.Cut(text(p), "If you do not feel safe")
	rest := card
	for _, want := range wanted {
		expect.Contains(w.t, rest, want)
		_, rest, _ = strings.Cut(rest, want)
	}
	return card
}

func TestTheFirstCardFollowsThePlans(t *testing.T) {
	lands := landing(1, 14, 9)
	w := newWorld(t, lands)
	w.included = core.IncludesBills
	w.firstCard("No room is confirmed", "No driver", "900100", "Date not confirmed", "You pay\nNot confirmed")

	_, booking := w.confirmedBed(lands.Date())
	w.firstCard("No driver", "900100", "14 Elm Road", "You pay\nNot confirmed")

	w.helper("Dario Vale", core.OfferPickup)
	w.plan(core.DayStart, lands.Date()+4)
	w.do(payment.SetDefault{Org: "RA2", From: core.DateOf(now), Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 7}})
	w.firstCard("Dario will meet you", "14 Elm Road", "900100", "Monday 18 January", "£270 in total\nfor 21 nights from 21 January")

	w.now = landing(1, 14, 15).Time()
	w.firstCard("Dario will meet you")
	w.do(bookings.MarkArrived{Booking: booking, On: lands.Date()})
	expect.Lacks(t, w.firstCard("14 Elm Road", "900100"), "You land")
	expect.Contains(t, text(w.pack()), "Dario, 07700 900123")
}

func TestAHotelLeadsUntilTheMoveAndItsCostIsNotGuessed(t *testing.T) {
	lands := landing(1, 14, 9)
	w := newWorld(t, lands)
	w.included = core.IncludesBills
	w.do(payment.SetDefault{Org: "RA2", From: core.DateOf(now), Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	w.do(arrivals.Arrange{Arrival: w.arrival, Gap: core.GapBed, Nights: core.Range{From: lands.Date(), To: lands.Date() + 3}, Place: guests.OtherPlace{Address: "Invented Hotel"}})
	w.confirmedBed(lands.Date() + 3)
	card := w.firstCard("Invented Hotel", "Your next address", "£360", "your other nights")
	expect.Lacks(t, card, "Elm Road")
	expect.Lacks(t, card, "in total")
	expect.Contains(t, text(w.pack()), "You move on 17 January\nYour room, 17 January to 14 February\n14 Elm Road")

	w.now = landing(1, 17, 9).Time()
	expect.Lacks(t, w.firstCard("14 Elm Road"), "Invented Hotel")
}

func TestNoPickupIsMissedOnceTheGuestHasMovedIn(t *testing.T) {
	lands := landing(1, 14, 9)
	w := newWorld(t, lands)
	_, booking := w.confirmedBed(lands.Date())
	w.now = landing(1, 14, 15).Time()
	expect.Contains(t, missing(w.pack()), "Nobody has agreed to meet them")
	w.do(bookings.MarkArrived{Booking: booking, On: lands.Date()})
	expect.Lacks(t, missing(w.pack()), "Nobody has agreed to meet them")
}
