package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

func TestTheOverviewDoesNotCountOnAStoppedDriver(t *testing.T) {
	h := newHome(t)
	h.listJourney(h.ada, 5)
	h.listJourney(otherID, 6)
	h.Safety.Displaced = []safety.Displaced{{Guests: []core.ID{h.ada}, Offer: h.w.Offer(h.sam.Offer())}}
	people := today.Overview(h, &h.Rows, today.OverviewFilter{})
	expect.Equal(t, people[0].Ready[arrivals.WantPickup].State, arrivals.ProvisionToCheck)
	expect.NotEqual(t, people[0].Ready[arrivals.WantBed].State, arrivals.ProvisionToCheck)
	expect.NotEqual(t, people[1].Ready[arrivals.WantPickup].State, arrivals.ProvisionToCheck)
}
