package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

func TestOnlyANewFirmOrNameReplacesATaxi(t *testing.T) {
	for entered, want := range map[core.Personal]core.Personal{
		{TaxiFare: "Paid"}:   {Taxi: "Wey Cars", TaxiPhone: "01632 960123", TaxiFare: "Paid"},
		{Taxi: "Ace Cabs"}:   {Taxi: "Ace Cabs"},
		{MetBy: "Ada Price"}: {MetBy: "Ada Price"},
	} {
		p := core.Personal{Taxi: "Wey Cars", TaxiPhone: "01632 960123"}
		arrivals.AddingPickup(entered)(&p)
		expect.Equal(t, p, want)
	}
}

func TestEnteringNothingKeepsWhoMeetsThem(t *testing.T) {
	want := core.Personal{MetBy: "Ada Price", MetByPhone: "07700 900123"}
	p := want
	arrivals.AddingPickup(core.Personal{})(&p)
	expect.Equal(t, p, want)
}
