package taxiform

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestOnlyANewFirmReplacesATaxi(t *testing.T) {
	for entered, want := range map[m.Personal]m.Personal{
		{TaxiFare: "Paid"}: {Taxi: "Wey Cars", TaxiPhone: "01632 960123", TaxiFare: "Paid"},
		{Taxi: "Ace Cabs"}: {Taxi: "Ace Cabs"},
	} {
		p := m.Personal{Taxi: "Wey Cars", TaxiPhone: "01632 960123"}
		Add(m.ID{1}, entered).(m.EditPersonal).Edit(&p)
		expect.Equal(t, p, want)
	}
}
