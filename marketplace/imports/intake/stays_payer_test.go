package intake_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestAListSaysWhoPays(t *testing.T) {
	const ana = "Guest,Host,From,To,Weekly rent,Who pays\nAna Lopez,Nora Field,2027-03-10,2027-04-10,70,"
	w := withHosts(t, false)
	w.paysFor(7)
	w.bring("stays", "stays.csv", ana+"Guest")
	expect.Equal(t, w.owed().Owed, 0)
	w.undo()
	expect.Equal(t, w.nights(), 0)
	for _, step := range []struct {
		payer, says string
		owed        core.Pence
	}{
		{"Trust", "", 70_00}, // the default's limit applies
		{"Guest?", "has not recorded who pays", 70_00},
		{"Guest", "Who pays is now “Guest”", 0},
		{"Trust", "Who pays is now “Trust”", 70_00},
	} {
		expect.Contains(t, w.bring("stays", "stays.csv", ana+step.payer), step.says)
		expect.Equal(t, w.owed().Owed, step.owed, step)
		expect.Equal(t, w.preview("stays", ana+step.payer).Unchanged, 1, step)
	}
	w.do(payment.Set{Booking: w.owed().Hosts[0].Lines[0].Booking, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	expect.Contains(t, w.bring("stays", "stays.csv", ana+"Trust"), "kept a different record of who pays")
	expect.Equal(t, w.owed().Owed, 0)
}
