package intake_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/payment"
)

func (w *trust) owed() *payment.Month {
	return must(payment.ReadMonth(w.t.Context(), w.here, "RA2", core.DateOf(w.now), core.DateOf(w.now)))(w)
}

func (w *trust) paysFor(nights int) {
	w.do(payment.SetDefault{Org: "RA2", From: core.NewDate(2027, 1, 1), Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: nights}})
}

func TestAListCorrectsACurrentRentFromToday(t *testing.T) {
	const ana = stayHeadings + "Ana Lopez,Nora Field,2027-03-10,2027-04-10,"
	w := withHosts(t, false)
	w.paysFor(0)
	w.bring("stays", "stays.csv", ana+"70,")
	expect.Contains(t, w.bring("stays", "stays.csv", ana+"63,"), "Choose whether line 2")
	w.all = map[string]string{intake.AskReplace: "yes"}
	expect.Contains(t, w.bring("stays", "stays.csv", ana+"63,"), "only applies from today")
	expect.Equal(t, w.booked(), "Ana Lopez arrived 31 £63.00")
	expect.Equal(t, w.owed().Charge, payment.Charge{Nights: 10, Owed: 100_00, Booked: 108_00})
	expect.Equal(t, w.preview("stays", ana+"63,").Unchanged, 1)
}

func TestAListCorrectsTheHostOfABooking(t *testing.T) {
	for _, alwaysOn := range []bool{false, true} {
		list := func(ana, bea string) string {
			return stayHeadings + "Ana Lopez," + ana + ",2027-03-10,2027-04-10,70,\nBea Cruz," + bea + ",2027-05-01,2027-05-11,70,Confirmed"
		}
		w := withHosts(t, alwaysOn)
		w.paysFor(0)
		w.bring("stays", "stays.csv", list("Nora Field", "Omar Hill"))
		w.share()
		corrected := list("Omar Hill", "Nora Field")
		expect.Contains(t, w.bring("stays", "stays.csv", corrected), "Move to another room")
		expect.Equal(t, w.owed().Hosts[0].Name, "Nora Field")
		w.all = map[string]string{intake.AskReplace: "yes"}
		said := w.bring("stays", "stays.csv", corrected)
		w.share()
		expect.Len(t, w.owed().Hosts, 1, said)
		expect.Equal(t, w.owed().Hosts[0].Name, "Omar Hill", said)
		expect.Equal(t, w.nights(), 10)
		expect.Contains(t, w.booked(), "Bea Cruz cancelled 10 £70.00; Bea Cruz confirmed 10", said)
		expect.Equal(t, w.preview("stays", corrected).Unchanged, 2)
	}
}
